/** Tests how soon and how often members compare their states, under each kind of load. */
import { beforeEach, describe, expect, test, vi } from "vitest";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { byteStringOf } from "../../../../../src/lib/store/keys/bytes.ts";
import { encodeCommand } from "../../../../../src/lib/store/keys/format.ts";
import { Replicas } from "./replicas.ts";

const SWEEP = '{"command":"sweep"}';
const BUY = '{"command":"buy"}';

/** A state of this size may be hashed every 10 s, or every 16,384 entries. */
const MEGABYTE = 1_000_000;
const PAUSE_MS = 10_000;
const STRIDE = 16_384;

/** Returns a typed state machine whose command `buy` adds `price`, and returns the same on every member. */
function shop(price: number, bytes = MEGABYTE) {
  const machine = new TypedMachine(
    defineMachine({
      initial: () => ({ sum: 0, padding: " ".repeat(bytes) }),
      commands: {
        buy(state) {
          state.sum += price;
        },
        sweep: () => 0,
      },
      queries: {},
    }),
  );
  return Object.assign(machine, { hashes: vi.spyOn(machine, "snapshot").mock.calls });
}

/** Presents a typed state machine as one of bytes. Its member then hashes only when a member of 0.12.0 would. */
const asBytes = (machine: TypedMachine) => ({
  hasCanonicalSnapshots: true,
  apply: (command: Uint8Array) => machine.apply(command),
  query: (query: Uint8Array) => machine.query(query),
  snapshot: () => machine.snapshot(),
  restore: (chunks: AsyncIterable<Uint8Array>) => machine.restore(chunks),
});

let cluster: Replicas;
beforeEach(() => {
  cluster = new Replicas();
});

/** Starts the members n1, n2 and so on, whose intervals end at different times. */
async function startAll(machines: Parameters<Replicas["start"]>[1][], snapshotBytes = machines.map(() => MEGABYTE)) {
  for (const [at, machine] of machines.entries()) {
    cluster.start(`n${at + 1}`, machine, { snapshotBytes: snapshotBytes[at] });
    await cluster.wait(700);
  }
}

/** Commits `count` commands every `everyMs` for `forMs`. */
async function load({ count = 1, everyMs = 1000, forMs = 0, command = SWEEP as string | Uint8Array }) {
  for (let passedMs = 0; passedMs < forMs; passedMs += everyMs) {
    cluster.commit(command, count);
    await cluster.wait(everyMs);
  }
}

const named = () => cluster.alarms.map((alarms) => alarms.map(({ node }) => node).join());

describe("a state that differs under a slow, steady load", () => {
  test("is found within 8 s if it is small, and the alarm names a changed handler as a cause", async () => {
    await startAll([shop(1, 0), shop(1, 0)], [0, 0]);
    const { errors } = cluster.start("n3", shop(2, 0));
    await load({ everyMs: 400, forMs: 20_000 });
    cluster.commit(BUY);
    await load({ everyMs: 400, forMs: 8_000 });
    expect(named()).toEqual(["n3", "n3", "n3"]);
    expect(errors).toEqual([
      expect.stringMatching(/--state-machine.*that a deployment has changed.*not deterministic/),
    ]);
  });

  test.each([
    [1, 100],
    [1, 1000],
    [1, 2500],
    [1, 3000],
    [1, 4000],
    [1, 7000],
    [7, 1500],
    [8, 3000],
    [50, 500],
  ])("of %i entries every %i ms is found within four pauses, at one digest for each pause", async (count, everyMs) => {
    const machines = [shop(1), shop(1), shop(2)];
    await startAll(machines);
    await load({ count, everyMs, forMs: 8 * PAUSE_MS });
    expect(named()).toEqual(["", "", ""]);
    cluster.commit(BUY);
    await load({ count, everyMs, forMs: 4 * PAUSE_MS });
    expect(named()).toEqual(["n3", "n3", "n3"]);
    for (const { hashes } of machines) expect(hashes.length).toBeLessThanOrEqual(12);
  });

  test("is found by members that choose different powers of two", async () => {
    const machines = [shop(1), shop(1), shop(2)];
    await startAll(machines, [MEGABYTE, MEGABYTE, 2 * MEGABYTE]);
    cluster.commit(BUY);
    await load({ everyMs: 100, forMs: 55_000 });
    expect(named()).toEqual(["n3", "n3", "n3"]);
    expect(machines.map(({ hashes }) => hashes.length)).toEqual([4, 4, 2]);
  });

  test("is found in the built-in store", async () => {
    const [first] = ["n1", "n2", "n3"].map((id) => cluster.start(id, null));
    first?.store.state.keys.set(byteStringOf("other"), Buffer.from("w"), 1);
    const command = encodeCommand({ type: "put", key: byteStringOf("k"), value: Buffer.from("v") });
    await load({ command, everyMs: 400, forMs: 8_000 });
    expect(named()).toEqual(["n1", "n1", "n1"]);
  });

  test("is found within 8 s if the load ends just after a digest, without waiting for the pause", async () => {
    const machine = shop(1);
    await startAll([machine, shop(1), shop(2)]);
    await load({ forMs: 33_000 });
    expect(machine.hashes).toHaveLength(2);
    cluster.commit(BUY);
    await cluster.wait(8000);
    expect(named()).toEqual(["n3", "n3", "n3"]);
  });

  test("is found soon after a member has replayed its log with a changed handler", async () => {
    await startAll([shop(1), shop(1), shop(1)]);
    cluster.commit(BUY);
    cluster.commit(SWEEP, 5000);
    await load({ forMs: 45_000 });
    const changed = shop(2);
    cluster.start("n3", changed, { snapshotBytes: MEGABYTE });
    cluster.commit(SWEEP);
    expect(changed.hashes).toHaveLength(0);
    await load({ forMs: 3 * PAUSE_MS });
    expect(named()).toEqual(["n3", "n3", "n3"]);
  });
});

describe("the state is hashed", () => {
  test("only at the multiples of the stride during a burst that follows a slow load", async () => {
    const machine = shop(1);
    await startAll([machine, shop(1), shop(2)]);
    await load({ forMs: 50_000 });
    const before = machine.hashes.length;
    cluster.commit(BUY);
    await load({ count: STRIDE / 16, everyMs: 100, forMs: 3200 });
    expect(machine.hashes.length - before).toBe(2);
    await cluster.wait(3000);
    expect(named()).toEqual(["n3", "n3", "n3"]);
  });

  test("never under a slow load if the state machine is one of bytes, whose snapshot may block", async () => {
    const machines = [shop(1), shop(1)];
    await startAll(machines.map(asBytes));
    await load({ forMs: 60_000 });
    expect(machines.map(({ hashes }) => hashes.length)).toEqual([0, 0]);
  });

  test("at most once in the first second of a burst, however small it is", async () => {
    const machine = shop(1, 0);
    await startAll([machine, shop(1, 0)], [0, 0]);
    await load({ forMs: 19_000 });
    const before = machine.hashes.length;
    await load({ count: 32, everyMs: 100, forMs: 900 });
    expect(machine.hashes.length - before).toBe(1);
  });

  test("by a state machine of bytes only in the short gaps that its own member notices", async () => {
    const machines = [shop(1, 0), shop(1, 0), shop(1, 0)];
    await startAll(machines.map(asBytes), [0, 0, 0]);
    await load({ everyMs: 2500, forMs: 50_000 });
    for (const { hashes } of machines) expect(hashes.length).toBeLessThanOrEqual(20 / 4);
  });

  test("never under a slow load by a member that is alone", async () => {
    const machine = shop(1);
    await startAll([machine]);
    await load({ forMs: 60_000 });
    expect(machine.hashes).toHaveLength(0);
  });
});

describe("a member that hashes only at the stride and on an idle log", () => {
  test.each([6000, 8000, 12_000, 25_000])("is still compared if a batch arrives every %i ms", async (everyMs) => {
    await startAll([shop(1), shop(1), asBytes(shop(2))]);
    await load({ count: 10, everyMs, forMs: 60_000 });
    cluster.commit(BUY);
    await load({ count: 10, everyMs, forMs: 2 * PAUSE_MS });
    expect(named()).toEqual(["n3", "n3", "n3"]);
  });

  test("is compared at a multiple of the stride that it replays long after the others", async () => {
    await startAll([shop(1, 0), shop(1, 0), shop(1, 0)], [0, 0, 0]);
    cluster.commit(BUY, 1024);
    await load({ forMs: 200_000 });
    cluster.start("n3", asBytes(shop(2, 0)));
    await load({ forMs: 5000 });
    for (const alarms of cluster.alarms) expect(alarms).toMatchObject([{ node: "n3", index: 1024 }]);
  });
});
