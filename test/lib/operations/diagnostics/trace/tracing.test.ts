/** A node is traced only for an observer that keeps collecting, and at a cost that does not grow with the load. */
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
  /** Whether a step and a message make the node do any work for a trace. */
  const isWorking = (): boolean => {
    const { reads } = time;
    receive();
    tracing.sent(ack);
    return time.reads > reads;
  };
  return { state, store, viewer, tracing, time, nowMs, observer, receive, isWorking };
}

test("tracing begins with the first collection, and ends when the collections do", () => {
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

test("the trace of a node's start ends at its first applied entry, and waits for the observer", () => {
  const { state, tracing, observer, receive, isWorking } = traced();
  tracing.traceStart(observer("a"));
  receive();
  append(state.log, [{ type: "noOp", index: 1, term: 1 }]);
  state.appliedIndex = 1;
  receive();
  expect(isWorking()).toBe(false);
  expect(tracing.collect(observer("a"), REQUEST)?.records.map(({ view }) => view?.applied)).toEqual([0, 1, 1]);
});

test("a flood of messages is sampled, but a change of term within it is recorded", () => {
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

test("each observer gets all records, and their number is limited", () => {
  const { tracing, observer, receive } = traced();
  const all = Array.from({ length: OBSERVERS_MAX }, (_, at) => observer(`o${at}`));
  for (const one of all) tracing.collect(one, REQUEST);
  receive();
  for (const one of all) expect(tracing.collect(one, REQUEST)?.records[0]?.received?.kind).toBe("appendAck");
  expect(tracing.collect(observer("another"), REQUEST)).toBeNull();
});

test("a view names the first entry of each term, and shows a bounded part of the store", () => {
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
    { key: "键/0", text: `${"值".repeat(120)}…`, bytes: 27_000, revision: 1 },
  ]);
  expect(viewer.store("b").keys).toMatchObject([{ text: null, bytes: 1 }]);
});

test("the operator's verb answers a request, and refuses a malformed one", () => {
  const { tracing, nowMs } = traced();
  const replies: Uint8Array[] = [];
  const ask = (query: object) =>
    traceHandler(() => tracing, { nowMs })(Buffer.from(JSON.stringify(query)), (bytes) => replies.push(bytes) > 0);
  ask({ observer: "a", sentAtMs: 5, storeOf: "n1", prefix: "" });
  expect(replies.map(traceFrom)).toMatchObject([
    { id: "n1", sentAtMs: 5, members: ["n1", "n2"], store: { keyCount: 0 } },
  ]);
  expect(() => ask({ observer: "a b" })).toThrow(expect.objectContaining({ code: "INVALID_REQUEST" }));
  expect(traceFrom(Buffer.from('{"type":"trace","id":"n1","records":[null]}'))).toBeNull();
});
