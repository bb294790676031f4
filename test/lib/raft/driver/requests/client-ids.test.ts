import { describe, expect, test } from "vitest";
import { encodeRegistration } from "../../../../../src/lib/raft/driver/apply/envelope.ts";
import { Sessions } from "../../../../../src/lib/raft/driver/apply/sessions.ts";
import { ClientIds } from "../../../../../src/lib/raft/driver/requests/client-ids.ts";
import type { ClientResponse } from "../../../../../src/lib/raft/ports/client-listener.ts";
import { Store } from "../../../../../src/lib/store/store.ts";
import { JournalMachine } from "../journal-machine.ts";
import { heartbeatAck, type Rig, readyLeader, settledLeader, statusOf, TIMING, utf8 } from "../rig.ts";

const clusterOf = (clusterId: string): Promise<Rig> => settledLeader({ size: 1, clusterId });

function answerTo(rig: Rig, request: Parameters<Rig["request"]>[0]): ClientResponse | undefined {
  const { answers } = rig.request(request);
  rig.clock.settle();
  if (rig.storage.writing) rig.sync();
  return answers[0];
}

function registered(rig: Rig): number {
  const answer = answerTo(rig, { type: "register" });
  return answer?.type === "ok" ? answer.index : 0;
}

const put = (clientId: number, sequence: number, text: string) =>
  ({ type: "propose", clientId, sequence, command: utf8(text) }) as const;

describe("a client that outlives its cluster", () => {
  test("gets SESSION_EXPIRED from a newly formed cluster, and does not affect that cluster's clients", async () => {
    const old = registered(await clusterOf("first"));
    const next = await clusterOf("second");
    const young = registered(next);
    expect(answerTo(next, put(old, 6, "of the old one"))).toMatchObject({ code: "SESSION_EXPIRED" });
    expect(answerTo(next, put(young, 1, "of the young one"))).toMatchObject({ type: "ok" });
    expect(next.machine.journal).toEqual(["of the young one"]);
  });
});

describe("client ids across a restore from a backup", () => {
  const NEW = statusOf();

  /**
   * Returns a single-node cluster with the same cluster id and log on every call, like two restores of one backup.
   * Entry 2 raises its feature level, which enables random client ids.
   */
  async function restored(): Promise<Rig> {
    const rig = await settledLeader({ size: 1, preferences: NEW });
    rig.sync();
    return rig;
  }

  test("a client from before the restore does not share a session with the client that registers at the same log index afterwards", async () => {
    const before = await restored();
    const after = await restored();
    const web = registered(before);
    const job = registered(after);
    expect(after.state.appliedIndex).toBe(before.state.appliedIndex);
    expect(answerTo(after, put(job, 1, "of job"))).toMatchObject({ type: "ok" });
    expect(answerTo(after, put(web, 1, "of web"))).toMatchObject({ code: "SESSION_EXPIRED" });
    expect(after.machine.journal).toEqual(["of job"]);
  });

  test("a leader that is about to enable random client ids refuses registrations until it can give out a random id", async () => {
    const rig = await readyLeader({ preferences: NEW });
    const refusal = { code: "NOT_LEADER", mayHaveExecuted: false };
    expect(answerTo(rig, { type: "register" })).toMatchObject(refusal);
    for (const id of ["n2", "n3"]) rig.receive(id, 1, { ...heartbeatAck(1), status: NEW });
    expect(answerTo(rig, { type: "register" })).toMatchObject(refusal);
    rig.acknowledge("n2", 1, 2);
    const { answers } = rig.request({ type: "register" });
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 3);
    expect(answers[0]?.type === "ok" && answers[0].index).toBeGreaterThanOrEqual(2 ** 52);
  });

  test("while a member runs release 0.1, the leader registers clients in that release's log format, without a random id", async () => {
    const rig = await readyLeader({ preferences: NEW });
    rig.receive("n2", 1, heartbeatAck(1));
    answerTo(rig, { type: "register" });
    expect(rig.state.log.entries.at(-1)).toMatchObject({ command: Uint8Array.of(1) });
  });

  test("the leader falls back to non-random client ids when a member has not reported its version for an election timeout", async () => {
    const rig = await readyLeader({ preferences: NEW });
    for (let round = 1; round <= 11; round++) {
      rig.receive("n2", 1, { ...heartbeatAck(round), status: NEW });
      rig.clock.pass(TIMING.heartbeatMs);
    }
    answerTo(rig, { type: "register" });
    expect(rig.state.log.entries.at(-1)).toMatchObject({ command: Uint8Array.of(1) });
  });
});

describe("a client's id", () => {
  test.each(["0", "f"])(
    "is a safe integer that maps to the client's session, even if the random generator returns only the hex digit %s",
    (digit) => {
      const ids = new ClientIds("c", () => digit.repeat(32));
      expect(Number.isSafeInteger(ids.draw())).toBe(true);
      expect(ids.sessionIdOf(ids.draw())).toBe(ids.draw());
    },
  );

  test("identifies no session if it is below the range of ids that this cluster gives out", () => {
    const ids = new ClientIds("c", () => "");
    expect([1, 7].map((id) => ids.sessionIdOf(id))).toEqual([null, null]);
  });

  test("is not given to a second client while it is in use", () => {
    const sessions = new Sessions(new JournalMachine(), new Store());
    expect(sessions.apply(encodeRegistration(2 ** 52), 1)).toMatchObject({ type: "ok", index: 2 ** 52 });
    expect(sessions.apply(encodeRegistration(2 ** 52), 2)).toMatchObject({ code: "OVERLOADED" });
  });
});
