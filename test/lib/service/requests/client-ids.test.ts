import { describe, expect, test } from "vitest";
import { encodeRegistration } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { ClientIds } from "../../../../src/lib/service/requests/client-ids.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { JournalMachine } from "../../raft/driver/journal-machine.ts";
import { levelOneClientId, type Rig, settledLeader, utf8 } from "../../raft/driver/rig.ts";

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
  /** Returns a single-node cluster with the same cluster id and log on every call, like two restores of one backup. */
  const restored = (): Promise<Rig> => clusterOf("same");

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

  test("that was issued at feature level 1 maps to the index of its registration, in its own cluster only", () => {
    expect(new ClientIds("c-id", () => "").sessionIdOf(levelOneClientId(7))).toBe(7);
    expect(new ClientIds("other", () => "").sessionIdOf(levelOneClientId(7))).not.toBe(7);
  });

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
