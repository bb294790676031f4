/**
 * A log entry that removes many keys or lock claims is applied in slices, over several turns of the event loop. The
 * unfinished part is the backlog. No read may see the state in between.
 */
import { expect, test } from "vitest";
import { DEFERRED_READS_MAX, READS_FIRST_MS } from "../../../../src/lib/node/server/coordinator/deferred-reads.ts";
import { POLL_PROBES_MAX } from "../../../../src/lib/node/server/coordinator/presence.ts";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import { StateMachineHost } from "../../../../src/lib/service/apply/state-machine-host.ts";
import { atOnce, type ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { PendingProposals } from "../../../../src/lib/service/requests/pending-proposals.ts";
import { SLICE_STEPS } from "../../../../src/lib/store/backlog.ts";
import type { Store } from "../../../../src/lib/store/store.ts";
import {
  type ExtendedCommand,
  extendedCommands,
  type LoggedStoreCommand,
  loggedCommands,
  type StoreQuery,
  storeQueries,
  storeResults,
} from "../../../../src/lib/wire/store-codec.ts";
import { leaseId, StoreLeader, snapshotOf } from "./store-leader.ts";

const COUNT = 400;
const OWNER = { id: leaseId("owner") };
const OTHER = { id: leaseId("other") };
const keyOf = (at: number): string => String(at).padStart(100, "k");

/**
 * Returns a leader with the namespace `shop`, in which the lease OWNER has many ephemeral keys and holds a lock, and
 * the lease OTHER has many requests waiting for that lock.
 */
function crowded() {
  const leader = new StoreLeader();
  leader.create("shop");
  leader.read("shop", { watch: {} });
  leader.claim("shop", "owner");
  leader.execute("shop", { grantLease: { ...OTHER, ttlMs: 1000 } });
  for (let at = 1; at <= COUNT; at += 1) {
    leader.execute("shop", {
      transaction: { lease: OWNER, writes: [{ key: keyOf(at), ephemeral: true, ttlMs: 5000 }] },
    });
    leader.execute("shop", { acquireLocks: { lease: OTHER, claim: at, names: ["job"], limit: COUNT } });
  }
  const { store } = leader;
  return { leader, store, state: store.namespaces.get("shop")?.state ?? expect.unreachable() };
}

const byClient = (command: ExtendedCommand) => (store: Store) =>
  store.applyExtendedCommand(extendedCommands.encode(command), 9000, "shop");
const byLeader = (command: LoggedStoreCommand) => (store: Store) =>
  store.applyLoggedCommand(loggedCommands.encode(command), 9000);
const expiry = (...expiredLeases: string[]) =>
  byLeader({ namespaceCommand: { namespace: "shop", id: 1, command: { elapsedMs: 9000, expiredLeases } } });
const revoke = byClient({ revokeLease: OWNER });

test.each<[string, (store: Store) => Uint8Array]>([
  ["closing a client with many keys", revoke],
  ["closing a client with many claims", byClient({ revokeLease: OTHER })],
  ["a release that admits many waiters", byClient({ release: { lease: OWNER, claim: 1 } })],
  ["an eviction", byLeader({ evictClient: { namespace: "shop", leaseId: OWNER.id, now: true } })],
  ["the expiry of a lease", expiry(OWNER.id)],
  ["the start and end of many TTLs", (store) => Buffer.concat([expiry()(store), expiry()(store), revoke(store)])],
  [
    "a deletion",
    (store) =>
      Buffer.concat([
        byLeader({ deleteNamespace: { namespace: "shop", id: 1 } })(store),
        expiry(OWNER.id, OTHER.id)(store),
      ]),
  ],
])("the store applies %s in small slices, with the same result and state as in a single step", (_, apply) => {
  const { store, state } = crowded();
  const { store: reference } = crowded();
  const backlog = store.deferLongWork();
  expect(apply(store)).toEqual(apply(reference));
  expect(backlog.has("shop")).toBe(true);
  while (!backlog.isEmpty()) {
    const before = state.keys.size + state.queues.waiterCount;
    backlog.runSlice();
    expect(before - state.keys.size - state.queues.waiterCount).toBeLessThanOrEqual(SLICE_STEPS);
  }
  expect(snapshotOf(store).equals(snapshotOf(reference))).toBe(true);
});

test("the ephemeral keys of a revoked lease are removed in sorted order, as in earlier releases", () => {
  const { store, state } = crowded();
  revoke(store);
  const removed = Array.from(state.history?.after(COUNT) ?? [], ({ changes }) => changes[0]?.key);
  expect(removed).toEqual(Array.from({ length: COUNT }, (_, at) => keyOf(at + 1)).sort());
});

test.each<[string, (store: Store) => Uint8Array]>([
  ["snapshot", snapshotOf],
  ["command", byClient({ increment: { key: keyOf(9), by: 1 } })],
])("when a large log entry is only partly applied, the store finishes it before it handles a %s", (_, use) => {
  const { store } = crowded();
  const { store: reference } = crowded();
  store.deferLongWork();
  for (const each of [store, reference]) revoke(each);
  expect(Buffer.compare(use(store), use(reference))).toBe(0);
});

test("while a long entry is partly applied, lease renewals and other namespaces are served, and no read sees half of the change", () => {
  const { leader, store } = crowded();
  const held = leader.read("shop", { awaitClaim: { leaseId: OTHER.id, claim: 1 } }, 1000);
  store.deferLongWork();
  revoke(store);
  const read = (namespace: string, query: StoreQuery) => {
    const answers: ClientResponse[] = [];
    const options = { namespace, waitMs: 0, isLinearizable: true, enqueue: atOnce };
    leader.coordinator.open(storeQueries.encode(query), options, (answer) => answers.push(answer)).serve();
    const [answer] = answers;
    if (answer?.type !== "ok") return answer;
    return storeResults.decode(answer.result)?.refusal ? "refused" : "served";
  };
  const deferred = [open(leader, { listKeys: {} }), open(leader, { watch: {} })];
  expect([OWNER, OTHER].map((lease) => read("shop", { renewLease: { lease } }))).toEqual(["refused", "served"]);
  expect(read("default", { countKeys: {} })).toBe("served");
  leader.poll();
  expect([held.response, ...deferred]).toEqual([null, [], []]);
  store.backlog.finish();
  leader.poll();
  expect(held.result?.claim?.token).toBe(9000);
  expect(deferred).toMatchObject([[{ type: "ok" }], [{ type: "ok" }]]);
  expect(storeResults.decode(deferred[1][0].result).watch.entries).toEqual([]);
});

function open(leader, query, enqueue = atOnce) {
  const answers = [];
  const options = { namespace: "shop", waitMs: 0, isLinearizable: true, enqueue };
  leader.coordinator.open(storeQueries.encode(query), options, (answer) => answers.push(answer)).serve();
  return answers;
}

function busy() {
  const { leader, store } = crowded();
  store.deferLongWork();
  revoke(store);
  return leader;
}

test("reads that wait for a partly applied entry are limited in number, and get NOT_LEADER when leadership ends", () => {
  const leader = busy();
  const reads = Array.from({ length: DEFERRED_READS_MAX + 1 }, () => open(leader, { countKeys: {} }));
  expect(reads.flat()).toMatchObject([{ code: "OVERLOADED" }]);
  leader.nowMs += 700;
  expect(leader.coordinator.readWaitMs).toBe(700);
  leader.term = null;
  leader.poll();
  expect([reads[0], leader.coordinator.readWaitMs]).toMatchObject([[{ code: "NOT_LEADER" }], 0]);
});

test("after applying a large log entry, the leader lets waiting reads run before it proposes a command of its own", () => {
  const leader = busy();
  const turns = [];
  const answers = open(leader, { countKeys: {} }, (serve) => turns.push(serve));
  leader.nowMs += 2000;
  leader.store.backlog.finish();
  expect([leader.poll(), turns.length]).toEqual([0, 1]);
  leader.nowMs += READS_FIRST_MS;
  expect(leader.poll()).toBe(1);
  // The command that the leader has just issued is only partly applied too, so the read must wait again.
  turns.shift()();
  expect(answers).toEqual([]);
  leader.store.backlog.finish();
  leader.poll();
  turns.shift()();
  expect(answers).toMatchObject([{ type: "ok" }]);
});

test("while a long entry is partly applied, a command of another namespace is applied, and a command of the same namespace waits", () => {
  const { store, state } = crowded();
  let nowMs = 0;
  // Make each slice of the long entry take one millisecond.
  const runSlice = store.backlog.runSlice.bind(store.backlog);
  store.backlog.runSlice = () => {
    nowMs += 1;
    runSlice();
  };
  const host = new StateMachineHost(new Sessions(null, store), new PendingProposals(0, () => 1), 0, {
    nowMs: () => nowMs,
  });
  const entry = (index: number, namespace: string, command: ExtendedCommand) => {
    const pipelining = { floor: 0, target: "extended" } as const;
    const request = {
      type: "propose",
      clientId: 0,
      sequence: 0,
      command: extendedCommands.encode(command),
      pipelining,
      namespace,
    } as const;
    return { type: "command", index, term: 1, command: encodeEnvelope(request) } as const;
  };
  const put = { transaction: { writes: [{ key: keyOf(9) }] } };
  host.apply([entry(1, "shop", { revokeLease: OWNER }), entry(2, "default", put), entry(3, "shop", put)]);
  expect([host.appliedIndex, nowMs, state.isBusy]).toEqual([2, 5, true]);
  for (; host.hasBacklog; host.apply([])) host.beginTurn();
  expect(host.appliedIndex, "reads come before the next entry").toBe(2);
  for (; host.isBehind; host.apply([])) host.beginTurn();
  expect([host.appliedIndex, state.keys.size]).toEqual([3, 1]);
});

test("the leader limits how many lock holders it checks for liveness in one step", () => {
  const leader = new StoreLeader();
  for (let at = 0; at <= COUNT; at += 1) {
    const lease = { id: leaseId(`c${at}`) };
    leader.execute("default", { grantLease: { ...lease, ttlMs: 1000, presence: `_INBOX.${at}` } });
    leader.execute("default", { acquire: { lease, claim: 1, name: "job", limit: COUNT } });
  }
  expect(new Set(leader.probed.splice(0)).size).toBe(COUNT);
  leader.nowMs += 100;
  leader.poll();
  expect(leader.probed).toHaveLength(POLL_PROBES_MAX);
});
