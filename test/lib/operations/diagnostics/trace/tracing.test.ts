/**
 * Tests that a node records a trace only while an observer keeps fetching it, at a cost that does not grow with load.
 */
import { expect, test } from "vitest";
import { OBSERVERS_MAX, Tracing } from "../../../../../src/lib/operations/diagnostics/trace/tracing.ts";
import { createViewer } from "../../../../../src/lib/operations/diagnostics/trace/viewer.ts";
import { traceFrom, traceHandler } from "../../../../../src/lib/operations/operator/trace.ts";
import { append } from "../../../../../src/lib/raft/core/log.ts";
import type { Message } from "../../../../../src/lib/raft/core/message.ts";
import { initialState } from "../../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../../../src/lib/raft/core/types.ts";
import { byteStringOf } from "../../../../../src/lib/store/keys/bytes.ts";
import { Store } from "../../../../../src/lib/store/store.ts";

const REQUEST = { originMs: 0, storePrefix: null };
const peer = { id: "n2", incarnation: "b" };
const ack: Message = { from: peer, to: "n1", term: 1, body: { type: "appendAck", matchIndex: 1 } };

function traced() {
  const self = { id: "n1", incarnation: "a" };
  const configuration = configurationOfVoters([self, peer]);
  const hardState = { term: 1, votedFor: null };
  const state = initialState({ self, configuration, hardState, timing: DEFAULT_TIMING, seed: 1 });
  const time = { ms: 0, reads: 0 };
  const nowMs = (): number => {
    time.reads += 1;
    return time.ms;
  };
  const store = new Store();
  const viewer = createViewer({ state, store, clock: { nowMs }, leaseDeadlineMs: () => null });
  const tracing = new Tracing(state, viewer);
  const observer = (id: string) => ({ id, nowMs, keepMs: 1000 });
  const receive = (): void => tracing.stepped({ type: "receive", message: ack });
  /** Returns whether the node is tracing, judged by whether it reads the clock when it receives and sends a message. */
  const isWorking = (): boolean => {
    const { reads } = time;
    receive();
    tracing.sent(ack);
    return time.reads > reads;
  };
  return { state, store, viewer, tracing, time, nowMs, observer, receive, isWorking };
}

test("a node starts tracing when an observer first fetches records, and stops when the observer leaves or stops fetching", () => {
  const { tracing, time, observer, isWorking } = traced();
  expect(isWorking()).toBe(false);
  tracing.collect(observer("a"), REQUEST);
  expect(isWorking()).toBe(true);
  tracing.stop(observer("a"));
  expect(isWorking()).toBe(false);
  tracing.collect(observer("a"), REQUEST);
  time.ms = 1001;
  isWorking();
  expect(isWorking()).toBe(false);
});

test("a trace of a node's start-up ends at the first applied entry, and is kept until the observer fetches it", () => {
  const { state, tracing, observer, receive, isWorking } = traced();
  tracing.traceStart(observer("a"));
  receive();
  append(state.log, [{ type: "noOp", index: 1, term: 1 }]);
  state.appliedIndex = 1;
  receive();
  expect(isWorking()).toBe(false);
  expect(tracing.collect(observer("a"), REQUEST)?.records.map(({ view }) => view?.applied)).toEqual([0, 1, 1]);
});

test("a trace keeps only samples of a flood of messages, but always records a change of term", () => {
  const { state, tracing, observer, receive } = traced();
  tracing.collect(observer("a"), REQUEST);
  for (let count = 0; count < 10_000; count += 1) {
    if (count === 5000) state.term = 2;
    receive();
  }
  const records = tracing.collect(observer("a"), REQUEST)?.records ?? [];
  expect(records.length).toBeLessThan(12);
  expect(records.filter(({ isKey }) => isKey).map(({ view }) => view?.term)).toEqual([1, 2]);
});

test("a trace times syncs and the gaps between heartbeats, and dates its records from the observer's origin", () => {
  const { state, tracing, time, observer } = traced();
  const heartbeat = { ...ack, body: { type: "heartbeat" } } as Message;
  tracing.collect(observer("a"), REQUEST);
  for (const [ms, written, durable] of [
    [100, 1, 0],
    [104, 1, 1],
    [200, 2, 1],
    [230, 2, 2],
  ]) {
    time.ms = ms;
    Object.assign(state, { writeId: written, durableWriteId: durable });
    tracing.stepped({ type: "receive", message: heartbeat });
  }
  const trace = tracing.collect(observer("a"), { ...REQUEST, originMs: 30 });
  expect(trace?.measurements).toMatchObject({
    sync: { count: 2, sumMs: 34, maxMs: 30 },
    heartbeatGap: { count: 3, sumMs: 130, maxMs: 96 },
  });
  expect(trace?.records.at(-1)?.atMs).toBe(200);
});

test("each observer of a trace gets all records, and the number of observers is limited", () => {
  const { tracing, observer, receive } = traced();
  const all = Array.from({ length: OBSERVERS_MAX }, (_, at) => observer(`o${at}`));
  for (const one of all) tracing.collect(one, REQUEST);
  receive();
  for (const one of all) expect(tracing.collect(one, REQUEST)?.records[0]?.received?.kind).toBe("appendAck");
  expect(tracing.collect(observer("another"), REQUEST)).toBeNull();
});

test("a trace's summary of a node shows where each term begins in the log, and at most 50 of the store's keys", () => {
  const { state, store, viewer } = traced();
  append(
    state.log,
    [1, 1, 1, 3, 4, 4].map((term, at) => ({ type: "noOp", index: at + 1, term })),
  );
  expect(viewer.view().terms).toEqual([
    [1, 1],
    [4, 3],
    [5, 4],
  ]);
  for (let at = 0; at < 200; at += 1) store.state.keys.set(byteStringOf(`键/${at}`), Buffer.from("值".repeat(9000)), 1);
  store.state.keys.set("binary", Uint8Array.of(0xff), 1);
  const { keys, keyCount } = viewer.store("键/");
  expect([keyCount, keys.length, keys[0]]).toEqual([
    201,
    50,
    { key: "键/0", text: `${"值".repeat(120)}…`, isCut: true, bytes: 27_000, revision: 1 },
  ]);
  expect(viewer.store("键/1").keys.slice(0, 2)).toMatchObject([
    { text: "值".repeat(9000), isCut: false },
    { isCut: true },
  ]);
  expect(viewer.store("b").keys).toMatchObject([{ text: null, bytes: 1 }]);
});

test("a trace lists the records of jobs after all other keys, and alone if the prefix selects them", () => {
  const { store, viewer } = traced();
  const runs = Array.from({ length: 60 }, (_, at) => `_graft/runs/a/${100 + at}`);
  for (const key of ["Z", "_a", "_graft/键", "_graft0", "config", ...runs])
    store.state.keys.set(byteStringOf(key), Uint8Array.of(), 1);
  const listed = (prefix: string) => viewer.store(prefix).keys.map(({ key }) => key);
  expect(listed("")).toEqual(["Z", "_a", "_graft0", "config", ...runs.slice(0, 46)]);
  expect(listed("_g")).toEqual(["_graft0", ...runs.slice(0, 49)]);
  expect(listed("_graft/runs/a/15")).toEqual(runs.slice(50));
  expect([listed("c"), listed("Z")]).toEqual([["config"], ["Z"]]);
});

test("a trace's summary of a node shows the time left of its election timer, its lease and a client's lease", () => {
  const { state, store } = traced();
  Object.assign(state.role, { electionDeadlineMs: 1612 });
  Object.assign(state, { lease: { fromMs: 900, untilMs: 1250 } });
  store.state.leases.add({ id: "l".repeat(16), ttlMs: 9000, client: "web" } as never, 1);
  const viewer = createViewer({ state, store, clock: { nowMs: () => 1000 }, leaseDeadlineMs: () => 7500 });
  expect(viewer.view()).toMatchObject({ timerMs: 612, leaseMs: 250 });
  expect(viewer.store("").leases).toEqual([{ client: "web", ttlMs: 9000, leftMs: 6500 }]);
});

test("the handler of the operator's trace request answers a valid request, and refuses a malformed one", () => {
  const { tracing, nowMs } = traced();
  const replies: Uint8Array[] = [];
  const ask = (query: object) =>
    traceHandler(() => ({ tracing, clusterId: "c1" }), { nowMs })(
      Buffer.from(JSON.stringify(query)),
      (bytes) => replies.push(bytes) > 0,
    );
  ask({ observer: "a", sentAtMs: 5, storeOf: "n1", prefix: "" });
  expect(replies.map(traceFrom)).toMatchObject([
    { id: "n1", sentAtMs: 5, members: ["n1", "n2"], store: { keyCount: 0 } },
  ]);
  expect(() => ask({ observer: "a b" })).toThrow(expect.objectContaining({ code: "INVALID_REQUEST" }));
  expect(traceFrom(Buffer.from('{"type":"trace","id":"n1","records":[null]}'))).toBeNull();
});
