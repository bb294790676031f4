/** Tests that members detect a replica whose state machine has diverged, and never accuse a correct one. */
import { beforeEach, describe, expect, test } from "vitest";
import {
  ResultDigests,
  RING_ENTRIES,
} from "../../../../../src/lib/operations/diagnostics/divergence/result-digests.ts";
import { encodeOutcomeEnvelope, encodePartEnvelope } from "../../../../../src/lib/service/apply/envelope.ts";
import type { DigestReport } from "../../../../../src/lib/service/ports/divergence.ts";
import type { StateMachine } from "../../../../../src/lib/service/ports/state-machine.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { byteStringOf } from "../../../../../src/lib/store/keys/bytes.ts";
import { encodeCommand } from "../../../../../src/lib/store/keys/format.ts";
import { decodeDigestReport, encodeDigestReport } from "../../../../../src/lib/wire/digest-report.ts";
import { entriesOf } from "../../../service/typed-machine/logged-outcomes.ts";
import { Replicas } from "./replicas.ts";

/**
 * Returns a counter that adds 1 for each command, but adds `zone` for the command "local", so that replicas with
 * different zones diverge. Each command returns the sum, or nothing if `isSilent` is set.
 */
function counter(zone: number, { isSilent = false, hasCanonicalSnapshots = false, padding = "" } = {}) {
  let sum = 0;
  const machine = {
    snapshots: 0,
    hasCanonicalSnapshots,
    apply(command: Uint8Array) {
      sum += Buffer.from(command).toString() === "local" ? zone : 1;
      return Buffer.from(isSilent ? "" : String(sum));
    },
    query: () => Buffer.from(String(sum)),
    snapshot() {
      machine.snapshots += 1;
      return [Buffer.from(`${sum}${padding}`)];
    },
    async restore(chunks: AsyncIterable<Uint8Array>) {
      for await (const chunk of chunks) sum = Number(Buffer.from(chunk).toString());
    },
  };
  return machine satisfies StateMachine;
}

const typed = (zone: number): TypedMachine =>
  new TypedMachine(
    defineMachine({
      initial: () => ({ sum: 0 }),
      commands: {
        local(state) {
          state.sum += zone;
        },
        fail() {
          throw new Error(`the wording of version ${zone}`);
        },
      },
      queries: {},
    }),
  );

const CANONICAL = { isSilent: true, hasCanonicalSnapshots: true };
const PUT = encodeCommand({ type: "put", key: byteStringOf("k"), value: Buffer.from("v") });

let cluster: Replicas;
beforeEach(() => {
  cluster = new Replicas();
});

const startAll = <T>(zones: number[], machine: (zone: number) => (T & StateMachine) | null) =>
  zones.map((zone, at) => cluster.start(`n${at + 1}`, machine(zone)));

function expectEverywhere(divergences: object[]): void {
  expect(cluster.alarms.length).toBeGreaterThan(0);
  for (const alarms of cluster.alarms) expect(alarms).toMatchObject(divergences);
}

async function divergeAt(index: number, zones = [1, 1, 8]) {
  const replicas = startAll(zones, counter);
  cluster.commit("same", index - 1);
  cluster.commit("local");
  await cluster.pass();
  return replicas;
}

describe("command results that differ between replicas", () => {
  test("make every member report the diverged node and the first differing index, once", async () => {
    const replicas = startAll([1, 1, 8], counter);
    cluster.commit("same", 4320);
    cluster.commit("local", 3000);
    await cluster.pass(2);
    expectEverywhere([{ node: "n3", kind: "results", index: 4321, differsFrom: ["n1", "n2"], isOutvoted: true }]);
    cluster.commit("local", 100);
    await cluster.pass(10);
    for (const { errors } of replicas)
      expect(errors).toEqual([expect.stringContaining("n3 has diverged: its result of entry 4321 differs")]);
  });

  test("are found after a single command", async () => {
    await divergeAt(1);
    expectEverywhere([{ node: "n3", index: 1 }]);
  });

  test("are blamed on the two nodes in the minority of a five-node cluster", async () => {
    await divergeAt(7, [8, 1, 1, 8, 1]);
    expectEverywhere([
      { node: "n1", isOutvoted: true },
      { node: "n4", isOutvoted: true },
    ]);
  });

  test("are reported for both nodes if neither has a majority", async () => {
    await divergeAt(7, [1, 8]);
    expectEverywhere([
      { node: "n1", isOutvoted: false },
      { node: "n2", isOutvoted: false },
    ]);
  });

  test("are found by a member that applies the entries late", async () => {
    const [, late] = startAll([1, 8], counter);
    if (late === undefined) throw new Error("n2 is missing");
    late.isPaused = true;
    cluster.commit("local", 5);
    await cluster.pass();
    expectEverywhere([]);
    cluster.stop("n1");
    late.isPaused = false;
    await cluster.pass();
    expectEverywhere([{ index: 1 }, { index: 1 }]);
  });
});

describe("replica states that differ although all command results are equal", () => {
  test("are found in a typed state machine once the log is idle", async () => {
    startAll([1, 8, 1], typed);
    cluster.commit('{"command":"local"}', 3);
    await cluster.pass();
    expectEverywhere([{ node: "n2", kind: "state", index: 3 }]);
  });

  test("are found under constant load if the state machine sets hasCanonicalSnapshots", async () => {
    startAll([1, 1, 8], (zone) => counter(zone, CANONICAL));
    for (let interval = 0; interval < 5; interval += 1) {
      cluster.commit("local", 500);
      await cluster.pass(1);
    }
    expectEverywhere([{ node: "n3", kind: "state", index: 1024 }]);
  });

  test("are found in the built-in store", async () => {
    const [first] = startAll([1, 1, 1], () => null);
    cluster.commit(PUT);
    first?.store.state.keys.set(byteStringOf("k"), Buffer.from("w"), 1);
    await cluster.pass();
    expectEverywhere([{ node: "n1", kind: "state", index: 1 }]);
  });
});

describe("no divergence alarm is raised", () => {
  test("by differing snapshots if the state machine does not set hasCanonicalSnapshots", async () => {
    const machines = [" ", "  ", "   "].map((padding) => counter(1, { padding }));
    for (const [at, machine] of machines.entries()) cluster.start(`n${at + 1}`, machine);
    cluster.commit("same", 3000);
    await cluster.pass();
    expectEverywhere([]);
    expect(machines.map(({ snapshots }) => snapshots)).toEqual([0, 0, 0]);
  });

  test("when replicas of a typed state machine reject a command with different error messages", async () => {
    startAll([1, 1, 8], typed);
    cluster.commit('{"command":"fail"}');
    await cluster.pass();
    expectEverywhere([]);
  });

  test("by a restart, a join or an installed snapshot", async () => {
    const machine = () => counter(1, { hasCanonicalSnapshots: true });
    const [first, second] = startAll([1, 1, 1], machine);
    if (first === undefined || second === undefined) throw new Error("a replica is missing");
    cluster.commit("same", 700);
    second.isPaused = true;
    cluster.commit("same", 700);
    await cluster.install(first, second);
    second.isPaused = false;
    cluster.start("n3", machine());
    await cluster.install(first, cluster.start("n4", machine()));
    cluster.commit("same", 700);
    await cluster.pass();
    expectEverywhere([]);
  });

  test("while a replica is in the middle of restoring a snapshot", async () => {
    const [first, second] = startAll([1, 1], () => counter(1, CANONICAL));
    if (first === undefined || second === undefined) throw new Error("a replica is missing");
    cluster.commit("same");
    second.host.awaitRestore();
    second.store.state.keys.set(byteStringOf("from the snapshot"), Buffer.from("v"), 9);
    await cluster.pass();
    expectEverywhere([]);
  });

  test.each([
    ["another cluster", { clusterId: "other" }],
    ["a process that is no member", { isMember: false }],
    ["a process without the cluster key", { keys: [Buffer.alloc(32, 2)] }],
  ])("by differing digests that come from %s", async (_, options) => {
    const keys = [Buffer.alloc(32, 1)];
    const members = ["n1", "n2"].map((id) => cluster.start(id, counter(1), { keys }));
    cluster.start("n3", counter(8), { keys, ...options });
    cluster.commit("local");
    await cluster.pass();
    for (const { errors } of members) expect(errors).toEqual([]);
  });
});

describe("a divergence alarm", () => {
  test("persists after the diverged node restarts from its own snapshot", async () => {
    const [, , odd] = await divergeAt(5);
    if (odd === undefined) throw new Error("n3 is missing");
    await cluster.install(odd, cluster.start("n3", counter(1)));
    await cluster.pass(10);
    expectEverywhere([{ node: "n3", index: 5, isOutvoted: true }]);
  });

  test("ends when the diverged node has applied the log again with the right results", async () => {
    await divergeAt(5);
    cluster.start("n3", counter(1));
    await cluster.pass();
    expectEverywhere([]);
  });

  test("ends when the diverged node is replaced", async () => {
    const [first] = await divergeAt(5);
    if (first === undefined) throw new Error("n1 is missing");
    await cluster.install(first, cluster.start("n3", counter(1), { incarnation: "second" }));
    await cluster.pass(2);
    expectEverywhere([]);
  });

  test("about differing states ends when the states are equal again", async () => {
    const [first] = startAll([1, 1, 1], () => null);
    first?.store.state.keys.set(byteStringOf("other"), Buffer.from("w"), 1);
    cluster.commit(PUT);
    await cluster.pass();
    expectEverywhere([{ node: "n1" }]);
    first?.store.state.keys.set(byteStringOf("other"), null, 1);
    cluster.commit(PUT);
    await cluster.pass();
    expectEverywhere([]);
  });
});

describe("the divergence monitor", () => {
  test("hashes a large state only rarely, under load and on an idle log", async () => {
    const machine = counter(1, { ...CANONICAL, padding: " ".repeat(4_000_000) });
    cluster.start("n1", machine);
    cluster.start("n2", null, {}).isPaused = true;
    for (let round = 0; round < 4; round += 1) {
      cluster.commit("same", 5000);
      await cluster.pass(3);
    }
    expect(machine.snapshots).toBe(1);
    await cluster.pass(10);
    expect(machine.snapshots).toBe(2);
  });

  test("sends no message in an idle cluster, and leaves no timer when it is closed", async () => {
    startAll([1, 1, 1], counter);
    cluster.commit("same");
    await cluster.pass();
    let messages = 0;
    const count = (): number => ++messages;
    cluster.nats.connect().subscribe(">", count, count);
    await cluster.pass(10);
    expect(messages).toBe(0);
    for (const id of cluster.members.keys()) cluster.stop(id);
    expect(cluster.clock.alarms).toBe(0);
  });
});

test("ResultDigests gives no digest for entries that have dropped out of its ring buffer", () => {
  const digests = new ResultDigests();
  for (let index = 1; index <= RING_ENTRIES + 10; index += 1) digests.add(index, 7);
  const fresh = new ResultDigests();
  for (let index = 12; index <= 20; index += 1) fresh.add(index, 7);
  expect(digests.digestOf({ from: 11, to: 20 })).toBeNull();
  expect(digests.digestOf({ from: 12, to: 20 })).toBe(fresh.digestOf({ from: 12, to: 20 }));
});

describe("a node's report of its digests", () => {
  const member = { id: "n".repeat(64), incarnation: "i".repeat(64) };
  const index = Number.MAX_SAFE_INTEGER;
  const largest: DigestReport = {
    clusterId: "c".repeat(64),
    member,
    results: { from: index - 31, to: index, step: 1, digests: Array(32).fill(2 ** 32 - 1) },
    states: Array(16).fill({ part: "machine", index, digest: "f".repeat(16) }),
    differences: Array(16).fill({ peer: member, kind: "results", index }),
  };

  test("stays below 8 KiB even at its largest, and decodes unchanged", () => {
    const event = encodeDigestReport(largest, []);
    expect(JSON.stringify(event).length).toBeLessThan(8192);
    expect(decodeDigestReport(event, [])).toEqual(largest);
  });

  test("is ignored if it is malformed or of another version", () => {
    const wrong = [
      { results: { from: 1, to: index, step: 1, digests: [1] } },
      { results: { from: 1, to: 1, step: 0, digests: [] } },
      { states: [null] },
      { differences: [{ peer: { id: "a\nb", incarnation: "i" }, kind: "state", index }] },
    ];
    for (const fields of wrong)
      expect(decodeDigestReport(encodeDigestReport({ ...largest, ...fields } as DigestReport, []), [])).toBeNull();
    expect(decodeDigestReport({ ...encodeDigestReport(largest, []), version: 2 }, [])).toBeNull();
  });

  test("has the same digests for the same log in every release, so that an upgrade raises no false alarm", async () => {
    async function digestsOf(own: StateMachine | null, commands: readonly (string | Uint8Array)[]) {
      const replicas = new Replicas();
      const reports: DigestReport[] = [];
      replicas.nats.connect().subscribe(
        ">",
        ({ bytes }) => reports.push(decodeDigestReport(JSON.parse(Buffer.from(bytes).toString()), [])),
        () => undefined,
      );
      replicas.start("n1", own);
      replicas.members.set("n2", { id: "n2", incarnation: "first" });
      for (const command of commands) replicas.commit(command);
      await replicas.pass();
      const digests = reports.flatMap(({ results, states }) => [
        results?.digests.join(),
        ...states.map(({ digest }) => digest),
      ]);
      return [...new Set(digests.filter((digest) => digest !== undefined))];
    }
    const local = '{"command":"local"}';
    expect(await digestsOf(null, [PUT, local])).toEqual(["4180438743,3675837175", "5f402099196f8295"]);
    expect(await digestsOf(typed(1), ["{}", local])).toEqual([
      "804215951,954041199",
      "abe74d9bc39a86ff",
      "ab3ababdd2bd0567",
    ]);
  });
});

test("the alarm about a typed state machine ends with the first outcome, which makes the states equal", async () => {
  const adding = (step: number) =>
    new TypedMachine(defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => (state.n += step) } }));
  const machines = [1, 1, 8].map(adding);
  for (const [at, machine] of machines.entries()) cluster.start(`n${at + 1}`, machine);
  cluster.commit('{"command":"add"}', 3);
  await cluster.pass();
  expectEverywhere([{ node: "n3" }]);

  const { parts, last } = entriesOf(machines[0].firstOutcome(1));
  for (const part of parts) cluster.commitEnvelope(encodePartEnvelope(part));
  cluster.commitEnvelope(encodeOutcomeEnvelope({ clientId: 0, sequence: 0 }, last));
  await cluster.pass();
  expectEverywhere([]);
});
