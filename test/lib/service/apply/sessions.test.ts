import fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { ClientRequest } from "../../../../src/lib/service/ports/client-listener.ts";
import type { StateMachine } from "../../../../src/lib/service/ports/state-machine.ts";
import { Store } from "../../../../src/lib/store/store.ts";

/** The session limits that released versions use. Changing these defaults would change how stored logs are applied. */
const SESSIONS_MAX = 10_000;
const RESULTS_BYTES_MAX = 64 * 1024 * 1024;

/** A state machine that records every command, so that any difference between two replicas shows. */
class Recorder implements StateMachine {
  lines: string[] = [];

  apply(command: Uint8Array, index: number): Uint8Array {
    this.lines.push(`${index}:${new TextDecoder().decode(command)}`);
    return new TextEncoder().encode(`#${this.lines.length}`);
  }

  query(): Uint8Array {
    return new TextEncoder().encode(this.lines.join());
  }

  snapshot(): Iterable<Uint8Array> {
    return [new TextEncoder().encode(JSON.stringify(this.lines))];
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.lines = JSON.parse((await joined(chunks)).toString());
  }
}

async function joined(chunks: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  return Buffer.concat(parts);
}

async function* cutInto(bytes: Buffer, size: number) {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

type Proposal = Exclude<ClientRequest, { type: "read" }>;

const propose = (clientId: number, sequence: number, text: string): Proposal => ({
  type: "propose",
  clientId,
  sequence,
  command: new TextEncoder().encode(text),
});

function rig() {
  const machine = new Recorder();
  const sessions = new Sessions(machine, new Store());
  const apply = (request: Proposal, index: number) => {
    const response = sessions.apply(encodeEnvelope(request), index);
    return response.type === "ok"
      ? { index: response.index, result: new TextDecoder().decode(response.result) }
      : { code: response.code, mayHaveExecuted: response.mayHaveExecuted };
  };
  return { machine, sessions, apply };
}

describe("a client session", () => {
  test("is created by a registration entry, whose index is the client's id", () => {
    const { apply } = rig();
    expect(apply({ type: "register" }, 7)).toEqual({ index: 7, result: "" });
    expect(apply(propose(7, 1, "a"), 8)).toEqual({ index: 8, result: "#1" });
  });

  test("is not created by a command with an unknown client id, which gets SESSION_EXPIRED", () => {
    const { apply, machine, sessions } = rig();
    for (const sequence of [1, 2])
      expect(apply(propose(7, sequence, "a"), 8)).toEqual({ code: "SESSION_EXPIRED", mayHaveExecuted: true });
    expect([machine.lines, sessions.count]).toEqual([[], 0]);
  });

  test("answers a retry with the first result and the log index of the first attempt", () => {
    const { apply, machine } = rig();
    apply({ type: "register" }, 1);
    expect(apply(propose(1, 1, "a"), 2)).toEqual({ index: 2, result: "#1" });
    expect(apply(propose(1, 1, "a"), 3)).toEqual({ index: 2, result: "#1" });
    expect(machine.lines).toEqual(["2:a"]);
  });

  test("returns a command's stored result from outcomeOf(), or null if the command has not been executed yet", () => {
    const { apply, sessions } = rig();
    apply({ type: "register" }, 1);
    const done = apply(propose(1, 2, "b"), 3);
    expect(sessions.outcomeOf(1, 2)).toMatchObject({ type: "ok", index: 3, result: new TextEncoder().encode("#1") });
    expect(done).toEqual({ index: 3, result: "#1" });
    expect(sessions.outcomeOf(1, 1)).toMatchObject({ code: "INVALID_REQUEST", mayHaveExecuted: true });
    expect([sessions.outcomeOf(1, 3), sessions.outcomeOf(2, 1), sessions.outcomeOf(0, 0)]).toEqual([null, null, null]);
  });

  test("refuses a command whose sequence number is below the latest executed one, even if that command was never executed", () => {
    const { apply, machine } = rig();
    apply({ type: "register" }, 1);
    apply(propose(1, 3, "c"), 2);
    expect(apply(propose(1, 2, "b"), 3)).toEqual({ code: "INVALID_REQUEST", mayHaveExecuted: true });
    expect(machine.lines).toEqual(["2:c"]);
  });

  test("expires when it is the least recently used one and the session limit is exceeded", () => {
    const { apply, sessions } = rig();
    for (let index = 1; index <= SESSIONS_MAX; index += 1) apply({ type: "register" }, index);
    apply(propose(1, 1, "alive"), SESSIONS_MAX + 1);
    apply({ type: "register" }, SESSIONS_MAX + 2);
    expect(sessions.count).toBe(SESSIONS_MAX);
    expect(apply(propose(2, 1, "x"), SESSIONS_MAX + 3)).toMatchObject({ code: "SESSION_EXPIRED" });
    expect(apply(propose(1, 2, "x"), SESSIONS_MAX + 4)).toMatchObject({ result: "#2" });
    expect(apply(propose(3, 1, "x"), SESSIONS_MAX + 5)).toMatchObject({ result: "#3" });
  });

  test.each([
    ["executed", 1],
    ["superseded", 0],
  ])("counts as recently used after a retry of a command that was %s", (_, past) => {
    const { apply } = rig();
    for (let index = 1; index <= SESSIONS_MAX; index += 1) apply({ type: "register" }, index);
    const last = SESSIONS_MAX + 1;
    apply(propose(1, 2, "x"), last);
    for (let index = 2; index <= SESSIONS_MAX; index += 1) apply(propose(index, 1, "x"), last + index);
    apply(propose(1, 1 + past, "x"), 3 * last);
    apply({ type: "register" }, 3 * last + 1);
    expect(apply(propose(1, 3, "x"), 3 * last + 2)).toHaveProperty("result");
    expect(apply(propose(2, 2, "x"), 3 * last + 3)).toMatchObject({ code: "SESSION_EXPIRED" });
  });

  test("expires at the same log entry on a node that was restored from a snapshot as on a node that applied the whole log", async () => {
    const one = rig();
    const restored = rig();
    for (let index = 1; index <= SESSIONS_MAX; index += 1) one.apply({ type: "register" }, index);
    // Use every session except the third, which then is the least recently used one.
    const others = Array.from({ length: SESSIONS_MAX }, (_, at) => SESSIONS_MAX - at).filter(
      (id) => id !== 1 && id !== 3,
    );
    for (const [at, client] of [1, ...others].entries()) one.apply(propose(client, 1, "x"), SESSIONS_MAX + 1 + at);
    await restored.sessions.restore(one.sessions.snapshot());
    for (const { apply } of [one, restored]) {
      apply(propose(SESSIONS_MAX, 2, "x"), 3 * SESSIONS_MAX);
      for (let count = 1; count <= 3; count += 1) apply({ type: "register" }, 3 * SESSIONS_MAX + count);
    }
    for (const [client, isThere] of [
      [3, false],
      [1, false],
      [SESSIONS_MAX - 1, false],
      [SESSIONS_MAX, true],
      [SESSIONS_MAX - 2, true],
      [2, true],
    ] as const)
      for (const { apply } of [one, restored])
        expect(apply(propose(client, 3, "x"), 4 * SESSIONS_MAX + client)).toHaveProperty(isThere ? "result" : "code");
  });

  test("expires when the cached results exceed their byte limit, also on a node restored from a snapshot", async () => {
    const large = new Uint8Array(RESULTS_BYTES_MAX / 4);
    const machine = { apply: () => large, query: () => large, snapshot: () => [], restore: async () => undefined };
    const one = new Sessions(machine, new Store());
    const restored = new Sessions(machine, new Store());
    for (let client = 1; client <= 5; client += 1) one.apply(encodeEnvelope({ type: "register" }), client);
    const execute = (sessions: Sessions, index: number, client: number, sequence: number) =>
      expect(sessions.apply(encodeEnvelope(propose(client, sequence, "x")), index).type).toBe("ok");
    for (const client of [1, 2, 3, 4]) execute(one, 10 + client, client, 1);
    execute(one, 20, 1, 2);
    await restored.restore(one.snapshot());
    for (const sessions of [one, restored]) {
      expect(sessions.count).toBe(5);
      execute(sessions, 30, 5, 1);
      expect([1, 2, 3, 4, 5].filter((client) => sessions.outcomeOf(client, 1) !== null)).toEqual([1, 3, 4, 5]);
    }
  });

  test.each([
    ["a client's id", 2 ** 53, 1],
    ["a sequence", 1, 2 ** 53],
    ["a sequence", 1, 0],
  ])("refuses a command with %s that is out of range", (_, clientId, sequence) => {
    const { sessions, machine } = rig();
    sessions.apply(encodeEnvelope({ type: "register" }), 1);
    const envelope = Buffer.alloc(18, 2);
    envelope.writeBigUInt64BE(BigInt(clientId), 1);
    envelope.writeBigUInt64BE(BigInt(sequence), 9);
    expect(sessions.apply(envelope, 2)).toMatchObject({ type: "error", code: "INVALID_REQUEST" });
    expect(machine.lines).toEqual([]);
  });

  test("is optional: a command without a session is executed each time it is sent", () => {
    const { apply, machine } = rig();
    apply(propose(0, 0, "a"), 1);
    apply(propose(0, 0, "a"), 2);
    expect(machine.lines).toEqual(["1:a", "2:a"]);
  });

  test("keeps a copy of the result, so the state machine may reuse its buffer", () => {
    const buffer = Buffer.from("first");
    const machine = Object.assign(new Recorder(), { apply: () => buffer });
    const sessions = new Sessions(machine, new Store());
    sessions.apply(encodeEnvelope({ type: "register" }), 1);
    sessions.apply(encodeEnvelope(propose(1, 1, "a")), 2);
    buffer.write("other");
    const again = sessions.apply(encodeEnvelope(propose(1, 1, "a")), 3);
    expect(again.type === "ok" && Buffer.from(again.result).toString()).toBe("first");
  });
});

/**
 * Generates logs in which each client sends its commands in order, and copies of old commands can appear at any time.
 */
const history = fc
  .array(fc.record({ client: fc.integer({ min: 1, max: 3 }), isRetry: fc.boolean(), back: fc.nat(4) }), {
    maxLength: 40,
  })
  .map((steps) => {
    const last = new Map<number, number>();
    return steps.map(({ client, isRetry, back }) => {
      const sequence = last.get(client) ?? 0;
      if (isRetry && sequence > 0) return { client, sequence: Math.max(1, sequence - back), isFirst: false };
      last.set(client, sequence + 1);
      return { client, sequence: sequence + 1, isFirst: true };
    });
  });

const requestOf = ({ client, sequence }: { client: number; sequence: number }): Proposal =>
  propose(client, sequence, `${client}/${sequence}`);

const REGISTERED = 3;

function registered() {
  const made = rig();
  for (let index = 1; index <= REGISTERED; index += 1) made.apply({ type: "register" }, index);
  return made;
}

describe("exactly-once execution of client commands", () => {
  test("the state machine sees each command once and in order, despite duplicated and delayed copies", () => {
    fc.assert(
      fc.property(history, (steps) => {
        const noisy = registered();
        const plain = registered();
        for (const [at, step] of steps.entries()) {
          noisy.apply(requestOf(step), REGISTERED + 1 + at);
          if (step.isFirst) plain.apply(requestOf(step), REGISTERED + 1 + at);
        }
        expect(noisy.machine.lines).toEqual(plain.machine.lines);
      }),
    );
  });

  test("restoring a snapshot at any point, in chunks of any size, changes no answer and no state", async () => {
    await fc.assert(
      fc.asyncProperty(history, fc.nat(40), fc.integer({ min: 1, max: 30 }), async (steps, when, cut) => {
        const through = registered();
        let other = registered();
        for (const [at, step] of steps.entries()) {
          if (at === when) {
            const bytes = await joined(through.sessions.snapshot());
            other = rig();
            await other.sessions.restore(cutInto(bytes, cut));
            expect(await joined(other.sessions.snapshot())).toEqual(bytes);
          }
          const index = REGISTERED + 1 + at;
          expect(other.apply(requestOf(step), index)).toEqual(through.apply(requestOf(step), index));
        }
        expect(await joined(other.sessions.snapshot())).toEqual(await joined(through.sessions.snapshot()));
      }),
    );
  });
});

describe("a snapshot of the sessions", () => {
  test("holds the state at the time of the call, not later changes", async () => {
    const { apply, sessions } = registered();
    const expected = await joined(sessions.snapshot());
    const chunks = sessions.snapshot();
    apply(propose(1, 1, "later"), 9);
    apply({ type: "register" }, 10);
    expect(await joined(chunks)).toEqual(expected);
  });

  test("is written in chunks of bounded size when the cached results are large", async () => {
    const machine = Object.assign(new Recorder(), { apply: () => new Uint8Array(20_000) });
    const sessions = new Sessions(machine, new Store());
    for (let index = 1; index <= 20; index += 1) sessions.apply(encodeEnvelope({ type: "register" }), index);
    for (let index = 1; index <= 20; index += 1) sessions.apply(encodeEnvelope(propose(index, 1, "a")), 20 + index);
    const lengths: number[] = [];
    for await (const { length } of sessions.snapshot()) lengths.push(length);
    expect(Math.max(...lengths)).toBeLessThan(100_000);
    expect(lengths.length).toBeLessThan(10);
  });

  test("is restored without repeated copying, however small its chunks are", async () => {
    const { sessions } = registered();
    const bytes = await joined(sessions.snapshot());
    const concat = vi.spyOn(Buffer, "concat");
    await rig().sessions.restore(cutInto(bytes, 1));
    const copied = concat.mock.results.reduce((sum, { value }) => sum + (Buffer.isBuffer(value) ? value.length : 0), 0);
    concat.mockRestore();
    expect(copied).toBeLessThan(3 * bytes.length);
  });

  test("is refused with SNAPSHOT_UNREADABLE if it is truncated or has the wrong format version", async () => {
    const { sessions } = registered();
    const bytes = await joined(sessions.snapshot());
    const refused = { code: "SNAPSHOT_UNREADABLE" };
    for (const end of [0, 3, 5, 40])
      await expect(rig().sessions.restore(cutInto(bytes.subarray(0, end), 7))).rejects.toMatchObject(refused);
    bytes.writeUInt8(2);
    await expect(rig().sessions.restore(cutInto(bytes, 7))).rejects.toMatchObject(refused);
  });
});

test("an entry of an unknown kind gives an error and does not reach the state machine", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 30 }), (noise) => {
      fc.pre(![3, 4, 5, 6, 8, 9].includes(noise[0] ?? 0) && !(noise[0] === 1 && noise.length === 1));
      const { machine, sessions } = rig();
      const response = sessions.apply(noise, 1);
      expect(response).toMatchObject({ type: "error", code: expect.stringMatching(/INVALID_REQUEST|SESSION_EXPIRED/) });
      expect(machine.lines).toEqual([]);
    }),
  );
});

describe("commands that encodeEnvelope has encoded as log entries", () => {
  test("keep their bytes when many more commands of various sizes are encoded afterwards", () => {
    const commands = Array.from({ length: 2000 }, (_, at) => new Uint8Array((at * 37) % 9000).fill(at));
    const envelopes = commands.map((command) => {
      const given = command.slice();
      const envelope = encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: given });
      given.fill(255);
      return envelope;
    });
    for (const [at, envelope] of envelopes.entries())
      expect(Buffer.compare(envelope.subarray(1), commands[at] ?? new Uint8Array())).toBe(0);
  });
});

test.each([
  ["outside of a session", 0, 0],
  ["in a session", 7, 1],
])(
  "encodeEnvelope copies a command %s, so later changes to the caller's buffer do not change the log entry",
  (_, clientId, sequence) => {
    const command = new Uint8Array([1, 2, 3]);
    const envelope = encodeEnvelope({ type: "propose", clientId, sequence, command });
    const before = [...envelope];
    command.fill(9);
    expect([...envelope]).toEqual(before);
  },
);
