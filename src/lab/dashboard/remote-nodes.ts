/**
 * Puts what the nodes of a running cluster report on one time line, and finds their leaders and silences.
 *
 * Each node has a clock of its own. As in NTP, its offset is taken from the request with the shortest round trip, so
 * events on two nodes may swap places if they are closer together than half of that round trip.
 */

import type { TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import type { TraceReply } from "../../lib/operations/operator/trace.ts";
import type { Feed } from "./feed.ts";

interface RemoteNode {
  /** The time of the node's latest record, or null if the node counts as silent. */
  seenAtMs: number | null;
  tracedAtMs: number;
  clock: { readonly offsetMs: number; readonly roundTripMs: number; readonly atMs: number } | null;
}

/** A node that has not answered a trace request for this long is shown as silent. */
const SILENT_MS = 1000;
/** The uncertainty of a clock's offset grows by this share of its age. */
const DRIFT = 0.0002;
const NODES_MAX = 128;

export class RemoteNodes {
  readonly #feed: Feed;
  readonly #nodes = new Map<string, RemoteNode>();

  constructor(feed: Feed) {
    this.#feed = feed;
  }

  /** The node whose store is shown: the leader if it answers, or else any node that does. */
  storeSource(nowMs: number): string | null {
    const traced = [...this.#nodes].flatMap(([id, { tracedAtMs }]) => (nowMs - tracedAtMs < SILENT_MS ? [id] : []));
    const leader = this.#feed.leaderships.at(-1)?.leader;
    return traced.find((id) => id === leader) ?? traced[0] ?? null;
  }

  addTrace(reply: TraceReply, nowMs: number): void {
    const node = this.#node(reply.id);
    if (node === null) return;
    this.#feed.observed(nowMs);
    const offsetMs = offsetOf(node, reply, nowMs);
    const records = reply.records.map((record) => ({ ...record, atMs: Math.min(nowMs, record.atMs + offsetMs) }));
    node.tracedAtMs = nowMs;
    this.#add(node, records, nowMs);
    this.#feed.record([], reply.entries);
    this.#feed.measure(reply.measurements);
    if (reply.store) this.#feed.set({ type: "store", node: reply.id, prefix: reply.prefix, store: reply.store });
    for (const id of reply.members) this.#node(id);
    if (records.at(-1)?.view?.role === "leader") this.#forgetAllBut(reply.members, nowMs);
  }

  /** Marks the nodes that have stopped answering, from their last record on. `sinceMs` is when the requests began. */
  findSilent(nowMs: number, sinceMs: number): void {
    for (const [id, node] of this.#nodes) {
      if (node.seenAtMs === null || nowMs - Math.max(sinceMs, node.seenAtMs) < SILENT_MS) continue;
      this.#feed.record([{ atMs: node.seenAtMs, node: id, status: "down", isKey: true }]);
      this.#feed.leaderLost(id, Math.max(sinceMs, node.seenAtMs));
      node.seenAtMs = null;
    }
  }

  #add(node: RemoteNode, records: readonly TraceRecord[], nowMs: number): void {
    const isFirstSight = node.seenAtMs === null && !this.#feed.hasLeaderships;
    node.seenAtMs = records.at(-1)?.atMs ?? nowMs;
    this.#feed.record(records);
    for (const { node: id, view, atMs } of records) {
      // A node that leads at first sight was elected before the dashboard attached.
      if (view?.role === "leader") this.#feed.leaderElected(id, view.term, isFirstSight ? 0 : atMs);
      else if (view !== undefined) this.#feed.leaderLost(id, atMs);
    }
  }

  /** A node is silent until it has answered. Returns null if there are too many nodes. */
  #node(id: string): RemoteNode | null {
    if (!this.#nodes.has(id) && this.#nodes.size < NODES_MAX) {
      this.#nodes.set(id, { seenAtMs: null, tracedAtMs: Number.NEGATIVE_INFINITY, clock: null });
      this.#feed.record([{ atMs: 0, node: id, status: "down" }]);
    }
    return this.#nodes.get(id) ?? null;
  }

  #forgetAllBut(members: readonly string[], nowMs: number): void {
    for (const [id, { seenAtMs }] of this.#nodes) {
      if (seenAtMs !== null || members.includes(id)) continue;
      this.#nodes.delete(id);
      this.#feed.record([{ atMs: nowMs, node: id, status: "removed", isKey: true }]);
    }
  }
}

/** Returns what must be added to the node's times. An offset that this reply rules out is from before a restart. */
function offsetOf(node: RemoteNode, { sentAtMs, nowMs: nodeMs }: TraceReply, nowMs: number): number {
  const measured = { offsetMs: (sentAtMs + nowMs) / 2 - nodeMs, roundTripMs: nowMs - sentAtMs, atMs: nowMs };
  const known = node.clock;
  const knownErrorMs = known === null ? 0 : known.roundTripMs + DRIFT * (nowMs - known.atMs);
  const isKnownBetter =
    known !== null &&
    knownErrorMs < measured.roundTripMs &&
    Math.abs(known.offsetMs - measured.offsetMs) <= measured.roundTripMs;
  node.clock = isKnownBetter ? known : measured;
  return node.clock.offsetMs;
}
