/**
 * Raises an alarm when members that have applied the same log hold different replicas, which Raft itself cannot notice.
 *
 * Each member periodically publishes the digests of its new results and states, and every other member compares them
 * with its own. A member that finds different results answers with finer digests of that range, and so does its peer in
 * turn, until both know the first entry. Reports also list the differences that their sender has found, so every member
 * can tell which one is odd.
 *
 * The alarm only reports. Stopping a member could cost the quorum, and the majority is not always right.
 *
 * Alarms are kept only in memory. A member cannot compare the results of entries that it received in a snapshot.
 */

import type { Clock, Timer } from "../../../platform/clock.ts";
import type { Logger } from "../../../platform/log.ts";
import { type Configuration, type Index, type Member, type NodeId, sameMember } from "../../../raft/core/types.ts";
import type { ClientResponse } from "../../../service/ports/client-listener.ts";
import type {
  ApplyObserver,
  Difference,
  Divergence,
  RangeDigests,
  StateDigest,
} from "../../../service/ports/divergence.ts";
import {
  DIFFERENCES_MAX,
  decodeDigestReport,
  encodeDigestReport,
  STATE_DIGESTS_MAX,
} from "../../../wire/digest-report.ts";
import type { KeySource } from "../../../wire/signature.ts";
import type { EventBus } from "../event-bus.ts";
import { describeDivergence } from "./alarm.ts";
import type { ComparedState } from "./compared-state.ts";
import { INTERVAL_MS } from "./digest-schedule.ts";
import { PeerComparison } from "./peer-comparison.ts";
import { hashOfResponse, ResultDigests } from "./result-digests.ts";
import { StateDigests } from "./state-digests.ts";

/** Each report reaches every member, so the time between two reports grows in a large cluster. */
const INTERVAL_MS_PER_MEMBER = 250;

/** An alarm waits this long for the other members' findings. Otherwise it would first name both members of a pair. */
const SETTLE_MS = 500;

/** A member repeats its differences in each interval. They are forgotten after this many intervals of silence. */
const SILENT_INTERVALS_MAX = 5;

export interface DivergenceDeps {
  readonly clusterId: string;
  readonly self: Member;
  /** Returns the latest configuration. */
  configuration(): Pick<Configuration, "voters" | "outgoing" | "learners">;
  readonly state: ComparedState;
  /** Whether a result is a rejection whose wording may differ between members. All such results count as equal. */
  readonly isRejection?: ((result: Uint8Array) => boolean) | undefined;
  readonly bus: EventBus;
  readonly keys: KeySource;
  readonly clock: Clock;
  readonly log: Logger;
}

interface Peer {
  readonly comparison: PeerComparison;
  /** The differences in the peer's last report. */
  differences: readonly Difference[];
  silentIntervals: number;
}

export class DivergenceMonitor implements ApplyObserver {
  readonly #deps: DivergenceDeps;
  readonly #results = new ResultDigests();
  readonly #states: StateDigests;
  readonly #peers = new Map<NodeId, Peer>();
  #divergences: readonly Divergence[] = [];
  /** The last index whose result has been published. */
  #reportedIndex: Index = 0;
  /** The last applied index when the previous interval ended. */
  #previousIndex: Index = 0;
  #interval: Timer | null = null;
  #settling: Timer | null = null;
  #isClosed = false;

  constructor(deps: DivergenceDeps) {
    this.#deps = deps;
    this.#states = new StateDigests(deps.state, deps.clock, () => this.#members.length > 1);
  }

  /** The members that are odd, as far as this node knows. This node may be one of them. */
  get divergences(): readonly Divergence[] {
    return this.#divergences;
  }

  start(): void {
    if (this.#isClosed) return;
    this.#deps.bus.listen((from, event) => this.#receive(from, event));
    this.#beginInterval();
  }

  applied(index: Index, response: ClientResponse | null): void {
    const isBlank = response === null || (response.type === "ok" && this.#deps.isRejection?.(response.result) === true);
    this.#results.add(index, isBlank ? 0 : hashOfResponse(response));
    this.#states.applied(index);
  }

  restoring(): void {
    this.#states.restoring();
  }

  close(): void {
    this.#isClosed = true;
    this.#interval?.cancel();
    this.#settling?.cancel();
    this.#states.close();
  }

  #beginInterval(): void {
    const { clock } = this.#deps;
    const intervalMs = Math.max(INTERVAL_MS, this.#members.length * INTERVAL_MS_PER_MEMBER);
    this.#interval = clock.at(clock.nowMs() + intervalMs, () => this.#endInterval());
  }

  #endInterval(): void {
    this.#beginInterval();
    const { last } = this.#results;
    if (last === this.#previousIndex) void this.#hashIdleState(last);
    this.#previousIndex = last;
    for (const [id, peer] of this.#peers) {
      peer.silentIntervals += 1;
      if (peer.silentIntervals > SILENT_INTERVALS_MAX) peer.differences = [];
      if (this.#isMember(peer.comparison.peer)) this.#compare(peer.comparison);
      else this.#peers.delete(id);
    }
    this.#report();
    this.#judgeSoon();
  }

  /**
   * Reports the digest at once, because the other members can follow only until the next entry is applied. A state
   * machine of bytes waits for the next report, so that a short gap does not make all members block in `snapshot`.
   */
  async #hashIdleState(index: Index): Promise<void> {
    await this.#states.idleAt(index, "self");
    if (this.#deps.state.isWrittenInChunks && this.#states.hasNew && !this.#isClosed) this.#report();
  }

  /** Publishes what is new since the last report, and repeats the differences. */
  #report(): void {
    const { last } = this.#results;
    const results = this.#results.divide({ from: this.#reportedIndex + 1, to: last });
    const states = this.#states.takeNew().slice(-STATE_DIGESTS_MAX);
    const hasNews = results !== null || states.length > 0 || this.#ownDifferences().length > 0;
    if (hasNews && this.#publish(results, states)) this.#reportedIndex = last;
  }

  #receive(from: NodeId, event: unknown): void {
    const { clusterId, self, keys } = this.#deps;
    const report = this.#isClosed || from === self.id ? null : decodeDigestReport(event, keys());
    if (report === null || report.clusterId !== clusterId) return;
    if (report.member.id !== from || !this.#isMember(report.member)) return;
    const known = this.#peers.get(from)?.comparison;
    const comparison = known && sameMember(known.peer, report.member) ? known : new PeerComparison(report.member);
    this.#peers.set(from, { comparison, differences: report.differences, silentIntervals: 0 });
    comparison.receive(report);
    for (const { index } of report.states) void this.#states.idleAt(index, "peer");
    this.#compare(comparison);
    this.#judgeSoon();
  }

  /** Tells the other members at once of a new finding. */
  #compare(comparison: PeerComparison): void {
    const before = comparison.difference?.index;
    comparison.ignoreUpTo(this.#deps.state.replacedAt?.() ?? 0);
    const narrowed = comparison.compareResults(this.#results);
    comparison.compareStates(this.#states);
    if (narrowed !== null) this.#publish(this.#results.divide(narrowed), []);
    else if (comparison.difference?.index !== before) this.#publish(null, []);
  }

  #publish(results: RangeDigests | null, states: readonly StateDigest[]): boolean {
    const { clusterId, self: member, bus, keys } = this.#deps;
    const differences = this.#ownDifferences().slice(0, DIFFERENCES_MAX);
    return bus.emit(encodeDigestReport({ clusterId, member, results, states, differences }, keys()));
  }

  #ownDifferences(): Difference[] {
    return [...this.#peers.values()].flatMap(({ comparison }) => comparison.difference ?? []);
  }

  get #members(): Member[] {
    const { voters, outgoing, learners } = this.#deps.configuration();
    return [...voters, ...outgoing, ...learners];
  }

  #isMember(member: Member): boolean {
    return this.#members.some((other) => sameMember(member, other));
  }

  #differingPairs(): DifferingPair[] {
    const pairsOf = (finder: Member, differences: readonly Difference[]): DifferingPair[] =>
      differences
        .filter(({ peer }) => this.#isMember(finder) && this.#isMember(peer))
        .map(({ peer, kind, index }) => ({ nodes: [finder.id, peer.id], kind, index }));
    return [
      ...pairsOf(this.#deps.self, this.#ownDifferences()),
      ...[...this.#peers.values()].flatMap(({ comparison, differences }) => pairsOf(comparison.peer, differences)),
    ];
  }

  #judgeSoon(): void {
    if (this.#settling !== null || (this.#divergences.length === 0 && this.#differingPairs().length === 0)) return;
    const { clock } = this.#deps;
    this.#settling = clock.at(clock.nowMs() + SETTLE_MS, () => {
      this.#settling = null;
      this.#judge();
    });
  }

  #judge(): void {
    const { log } = this.#deps;
    const before = this.#divergences;
    this.#divergences = oddNodes(this.#differingPairs());
    for (const divergence of this.#divergences)
      if (!before.some((old) => describeDivergence(old) === describeDivergence(divergence)))
        log.error({ divergence }, describeDivergence(divergence));
    for (const { node } of before)
      if (!this.#divergences.some((divergence) => divergence.node === node))
        log.info({ member: node }, `the replica of ${node} is no longer reported as diverged`);
  }
}

interface DifferingPair extends Pick<Difference, "kind" | "index"> {
  readonly nodes: readonly [NodeId, NodeId];
}

/**
 * Decides which members to name, given the pairs of members that differ. Of each pair, the odd one is the member that
 * differs from more members. If both differ from equally many, both are named.
 *
 * A pair may be listed twice, because each side reports it. The result is sorted by node.
 */
function oddNodes(pairs: readonly DifferingPair[]): Divergence[] {
  const opponents = new Map<NodeId, Set<NodeId>>();
  for (const { nodes } of pairs) {
    const [a, b] = nodes;
    opponents.set(a, (opponents.get(a) ?? new Set<NodeId>()).add(b));
    opponents.set(b, (opponents.get(b) ?? new Set<NodeId>()).add(a));
  }
  const earliestFirst = pairs.toSorted((a, b) => a.index - b.index || a.kind.localeCompare(b.kind));
  return [...opponents.keys()].sort().flatMap((node) => {
    const differsFrom = [...(opponents.get(node) ?? [])].sort();
    const fewest = Math.min(...differsFrom.map((other) => opponents.get(other)?.size ?? 0));
    const first = earliestFirst.find(({ nodes }) => nodes.includes(node));
    if (first === undefined || differsFrom.length < fewest) return [];
    return { node, kind: first.kind, index: first.index, differsFrom, isOutvoted: differsFrom.length > fewest };
  });
}
