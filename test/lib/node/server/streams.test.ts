/** Tests the leader's side of streams: reads that stay open, and to which the leader pushes changes or lock grants. */
import { expect, test } from "vitest";
import { DECISIONS_MAX } from "../../../../src/lib/node/server/coordinator/grant-streams.ts";
import { atOnce, type Enqueue, isLastResponse, NOT_LEADER } from "../../../../src/lib/service/ports/client-listener.ts";
import { claimsIn, countOfClaims, rangesOf } from "../../../../src/lib/wire/claim-ranges.ts";
import { type StoreQuery, storeQueries, storeResults } from "../../../../src/lib/wire/store-codec.ts";
import { leaseId, StoreLeader } from "./store-leader.ts";

function open(leader: StoreLeader, query: StoreQuery, { creditBytes = 1_000_000, enqueue = atOnce } = {}) {
  const stream = { bytes: [] as Uint8Array[], ends: 0, results: () => stream.bytes.map(storeResults.decode) };
  const options = { waitMs: 500, isLinearizable: true, creditBytes, enqueue };
  const read = leader.coordinator.open(storeQueries.encode(query), options, (response) => {
    if (response.type === "ok") stream.bytes.push(response.result);
    if (isLastResponse(response)) stream.ends += 1;
  });
  expect(read.needsQuorum).toBe(true);
  read.serve();
  return stream;
}

function watchOf(leader: StoreLeader, ...prefixes: string[]): StoreQuery {
  return { watchMany: { prefixes, after: [leader.read("default", { watch: {} }).result?.watch?.cursor ?? {}] } };
}

const keysIn = (stream: ReturnType<typeof open>) =>
  stream.results().map((result) => result?.watch?.changes.map(({ key }) => key));

const awaiting = (waiting: number[]): StoreQuery => ({ awaitClaim: { leaseId: leaseId("waiter"), claim: 1, waiting } });

/** Returns a leader on which the client "waiter" has `count` requests queued for a lock. `release` frees that lock. */
function queued(count: number) {
  const leader = new StoreLeader();
  const lease = { id: leaseId("waiter") };
  leader.claim("default", "owner");
  leader.execute("default", { grantLease: { ...lease, ttlMs: 1000 } });
  for (let claim = 1; claim <= count; claim++)
    leader.execute("default", { acquireLocks: { lease, claim, names: ["job"], limit: 10_000 } });
  return { leader, lease, release: () => leader.execute("default", { revokeLease: { id: leaseId("owner") } }) };
}

test("watch streams that get the same changes share one encoded buffer, and a stream with other changes gets its own result", () => {
  const leader = new StoreLeader();
  const streams = [["a"], ["a", "c"], ["b"]].map((prefixes) => open(leader, watchOf(leader, ...prefixes)));
  leader.execute("default", { transaction: { writes: [{ key: "a" }, { key: "b" }] } });
  expect(streams.map(keysIn)).toEqual([[["a"]], [["a"]], [["b"]]]);
  expect(streams[0].bytes[0]).toBe(streams[1].bytes[0]);
});

test("changes that happen while a watch stream waits for its turn to send are delivered together in one message", () => {
  const leader = new StoreLeader();
  const turns: (() => void)[] = [];
  const stream = open(leader, watchOf(leader, ""), { enqueue: (serve) => turns.push(serve) });
  for (const keys of ["ab", "c"]) {
    for (const key of keys) leader.put("default", key);
    expect(turns).toHaveLength(1);
    turns.pop()?.();
  }
  expect([keysIn(stream), stream.ends]).toEqual([[["a", "b"], ["c"]], 0]);
});

test("a watch stream ends once it has sent the number of bytes that the client allowed, or when its time is up", () => {
  const leader = new StoreLeader();
  const streams = [0, 1000, 100_000].map((creditBytes) => open(leader, watchOf(leader, ""), { creditBytes }));
  for (const key of "abcde") leader.put("default", key);
  expect(streams.map(({ bytes, ends }) => `${bytes.length} ${ends}`)).toEqual(["1 1", "3 1", "5 0"]);
  leader.pass(600);
  expect([streams[2].ends, leader.coordinator.watcherCount]).toEqual([1, 0]);
});

test("a watch stream that is opened when the limit on watchers is reached gets the changes so far, and then ends", () => {
  const leader = new StoreLeader();
  leader.execute("default", { setLimits: { limits: [{ name: "watchers", value: 1 }] } });
  const query = watchOf(leader, "");
  leader.put("default", "a");
  const streams = [open(leader, query), open(leader, query)];
  expect(streams.map((stream) => `${keysIn(stream)} ${stream.ends}`)).toEqual(["a 0", "a 1"]);
});

test("a stream of lock grants ends if the grants do not fit into one result, and the next request gets the rest", () => {
  const { leader, release } = queued(DECISIONS_MAX + 2);
  const first = open(leader, awaiting([0, DECISIONS_MAX + 2]));
  release();
  expect([first.results().map((result) => result?.decisions?.claims.length), first.ends]).toEqual([
    [0, DECISIONS_MAX],
    1,
  ]);
  const [rest] = open(leader, awaiting([DECISIONS_MAX, 2])).results();
  expect(rest?.decisions?.claims.map(({ token }) => token)).toEqual([leader.index, leader.index]);
});

test("a client that acquires a free lock gets no extra message on the stream that tells it of granted locks", () => {
  const { leader, lease } = queued(1);
  const stream = open(leader, awaiting([0, 1]));
  leader.execute("default", { acquire: { lease, claim: 2, name: "free" } });
  leader.execute("default", { release: { lease, claim: 2 } });
  expect(stream.bytes).toHaveLength(1);
});

test("a stream of lock grants ends exactly once, whether it is refused, is replaced by a newer stream, or loses its leader", () => {
  const { leader, release } = queued(1);
  const refuse: Enqueue = (_, respond) => respond(NOT_LEADER);
  const streams = [open(leader, awaiting([0, 1]), { enqueue: refuse })];
  release();
  streams.push(open(leader, awaiting([0, 1])), open(leader, awaiting([0, 1])));
  expect(streams.map(({ ends }) => ends)).toEqual([1, 1, 0]);
  leader.term = null;
  leader.poll();
  expect(streams.map(({ ends }) => ends)).toEqual([1, 1, 1]);
});

test.each([[[7]], [[0, 50_001]], [[0, 2 ** 60]]])(
  "a request for a stream of lock grants is refused if its list of waiting claims is malformed or too large: %j",
  (waiting) => {
    expect(open(queued(1).leader, awaiting(waiting)).results()).toMatchObject([
      { refusal: { name: "the number of waiting claims", allowed: "1 to 50000" } },
    ]);
  },
);

test("rangesOf encodes consecutive claim ids as one range, and claimsIn decodes them again", () => {
  const ids = [1, 2, 3, 7, 9, 10];
  const ranges = rangesOf(ids);
  expect([ranges, countOfClaims(ranges), claimsIn(ranges)]).toEqual([[0, 3, 3, 1, 1, 2], 6, ids]);
});
