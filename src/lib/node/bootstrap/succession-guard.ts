/**
 * Keeps an old cluster and its restored successor from running together. Both serve the same subjects, so clients would
 * write to either, and two old members that return are still a majority of the old cluster.
 *
 * Before a member starts, it asks on the formation subject who runs under its cluster's name. That subject is signed
 * with the cluster key and open under every server configuration, and members of all versions answer there. The cluster
 * ids tell which of two clusters replaces the other (`wire/lineage.ts`).
 *
 * Invariants:
 * - A successor does not start while a node of the old cluster answers, unless other members of
 *   the successor already run.
 * - A successor that has never run tells nobody its id, so a restore under a name that is in use stops nothing.
 * - An old member stops if it hears the successor while it starts, or while it has no leader.
 * - A member that is past its start and has a leader only logs the conflict, because the other
 *   cluster may be a stray copy.
 * - An old member that has heard the successor run gets a verdict, which keeps its folder stopped
 *   (`storage/verdict-file.ts`). So does a second restore: a folder that has never run, and hears another successor of
 *   the cluster that it was restored from. Either would otherwise take over as soon as the running cluster restarts.
 * - An old member that hears a successor's question while it asks does not start. The sender may be a stray copy, which
 *   the other old members keep from ever serving. So the member goes on asking, and gets its verdict only if the
 *   successor then runs. A member that runs while it asks cannot wait for that, and gets the verdict at once.
 */

import { GraftError } from "../../errors.ts";
import type { NatsLink } from "../../nats/link.ts";
import { noLog } from "../../nats/log.ts";
import { hasNoResponders } from "../../nats/no-responders.ts";
import { formationSubject } from "../../nats/subjects.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import type { Logger } from "../../platform/log.ts";
import type { Member, NodeId, Term, Timing } from "../../raft/core/types.ts";
import { type FolderVerdict, verdictError } from "../../storage/verdict-file.ts";
import { createFormationCodec } from "../../wire/formation-codec.ts";
import type { FormationMessage, FormationTransport } from "../../wire/formation-types.ts";
import { hasNeverRun, isRestored, supersedes } from "../../wire/lineage.ts";
import type { KeySource } from "../../wire/signature.ts";
import { clusterExists } from "./formation-driver.ts";
import { ANNOUNCE_PERIOD_MS, RESTARTING } from "./formation-peers.ts";
import { LinkFormationTransport } from "./formation-transport.ts";

/** A restored cluster asks this many times, and any other once, unless a member of its own answers sooner. */
const RESTORED_QUESTIONS = 4;
/**
 * A member counts as starting for this long. The members of a successor announce themselves at least once in that time.
 */
export const STARTING_MS = 5_000;
/** A member that has heard a successor's question asks this many times, so that the successor has time to start. */
const QUESTIONS_BESIDE_SUCCESSOR = STARTING_MS / ANNOUNCE_PERIOD_MS;
/** A running member that has heard a successor gets this many election timeouts to find a leader. */
const LEADERLESS_TIMEOUTS = 4;
/** The cluster id in the question of a successor that has never run. */
const UNDISCLOSED = "undisclosed";

/** Whether the node asks who runs under its cluster's name, and whether its start waits for the answers. */
export type GuardMode = "listen" | "askFirst" | "askWhileRunning";

export interface SuccessionDeps {
  readonly clusterName: string;
  readonly clusterId: string;
  readonly self: Member;
  /** The term that the node has stored. */
  readonly term: Term;
  readonly folder: string;
  /** The id of the cluster from which the folder was restored or rescued, or null. */
  readonly restoredFrom: string | null;
  readonly timing: Timing;
  readonly link: NatsLink;
  readonly keys: KeySource;
  readonly clock: Clock;
  readonly log: Logger;
  readonly hasLeader: () => boolean;
  /**
   * Called at most once, with CLUSTER_SUPERSEDED, OLD_CLUSTER_RUNNING or CLUSTER_EXISTS. The node must stop, and store
   * the verdict if there is one.
   */
  readonly onConflict: (error: GraftError, verdict: FolderVerdict | null) => void;
}

export class SuccessionGuard {
  readonly #deps: SuccessionDeps;
  readonly #transport: FormationTransport;
  readonly #isFirstStart: boolean;
  /** The nodes of other clusters that forbid this node's start. Two clusters may use the same node ids. */
  #rivals: { readonly node: NodeId; readonly clusterId: string }[] = [];
  /** A member of a successor that was starting too. */
  #startingSuccessor: NodeId | null = null;
  #mode: GuardMode = "listen";
  /** Ends the questions. It is null while the node is not asking. */
  #stopAsking: (() => void) | null = null;
  #startingUntilMs = Number.POSITIVE_INFINITY;
  #leaderlessTimer: Timer | null = null;
  #hasLogged = false;
  #isClosed = false;

  constructor(deps: SuccessionDeps) {
    this.#deps = deps;
    this.#isFirstStart = hasNeverRun(deps.clusterId, deps.term);
    this.#transport = new LinkFormationTransport({ ...deps, nodeId: deps.self.id, log: noLog });
  }

  /**
   * Listens until `close`. If it asks, it resolves only once the others have had time to answer. It never rejects,
   * because the rest of the start reports a failure of NATS.
   */
  async start(mode: GuardMode): Promise<void> {
    this.#mode = mode;
    const asks = mode !== "listen";
    const isAlone = asks && (await this.#isAlone());
    const isListening = await this.#transport
      .start((message) => this.#receive(message), ignore)
      .then(
        () => true,
        () => false,
      );
    if (isListening && asks && !isAlone) await this.#ask();
    this.#startingUntilMs = this.#deps.clock.nowMs() + STARTING_MS;
  }

  close(): void {
    this.#isClosed = true;
    this.#stopAsking?.();
    this.#leaderlessTimer?.cancel();
    this.#transport.close();
  }

  get #question(): FormationMessage {
    const { self, clusterId } = this.#deps;
    const proposer = { id: self.id, incarnation: RESTARTING };
    const body = { type: "bound", clusterId: this.#isFirstStart ? UNDISCLOSED : clusterId, proposer } as const;
    return { from: self, size: 0, leaseMs: 0, body };
  }

  /** A node need not wait for answers if nobody listens. This must be checked before the node itself subscribes. */
  async #isAlone(): Promise<boolean> {
    const { link, keys, clock, clusterName, self } = this.#deps;
    if (!link.isUp) return false;
    const bytes = createFormationCodec(clusterName, keys).encode(this.#question);
    const checking = hasNoResponders(link, formationSubject(clusterName, self.id), bytes).catch(() => false);
    return (await within(checking, ANNOUNCE_PERIOD_MS, clock)) === true;
  }

  async #ask(): Promise<void> {
    const { clock } = this.#deps;
    const stopped = new Promise<void>((resolve) => {
      this.#stopAsking = resolve;
    });
    for (let asked = 0; asked < this.#questionCount && !this.#isClosed; asked += 1) {
      this.#transport.send(this.#question);
      if ((await within(stopped, ANNOUNCE_PERIOD_MS, clock)) !== "late") break;
    }
    this.#stopAsking = null;
    if (this.#startingSuccessor !== null) this.#stop(successorStarting(this.#deps, this.#startingSuccessor), null);
    if (this.#rivals.length > 0) this.#refuseStart();
  }

  get #questionCount(): number {
    if (this.#startingSuccessor !== null) return QUESTIONS_BESIDE_SUCCESSOR;
    return isRestored(this.#deps.clusterId) ? RESTORED_QUESTIONS : 1;
  }

  #receive({ from, body }: FormationMessage): void {
    const { clusterId: own } = this.#deps;
    if (body.type === "bound" && body.proposer.incarnation === RESTARTING) {
      // Both nodes are starting. The old one gives way, whichever of them asked first.
      if (this.#stopAsking === null) return;
      if (supersedes(body.clusterId, own)) this.#heardStartingSuccessor(from.id);
      else if (this.#isSecondRestoreBeside(body.clusterId))
        this.#rivals.push({ node: from.id, clusterId: body.clusterId });
      else if (supersedes(own, body.clusterId) && !this.#isFirstStart) this.#transport.send(this.#question);
    }
    if (body.type !== "formed") return;
    if (body.clusterId === own) this.#heardOwnCluster();
    else if (supersedes(body.clusterId, own)) this.#heardSuccessor(from.id);
    else if (this.#stopAsking !== null && (this.#isFirstStart || supersedes(own, body.clusterId)))
      this.#rivals.push({ node: from.id, clusterId: body.clusterId });
    else if (supersedes(own, body.clusterId))
      this.#logOnce(from.id, "a node of the cluster that this one replaced is running: stop it, or writes may be lost");
  }

  /** The cluster already runs, so refusing this member would only weaken it. */
  #heardOwnCluster(): void {
    this.#rivals = [];
    this.#stopAsking?.();
    this.#stopAsking = null;
  }

  /** A node that already runs stops at once, because its answers would refuse the successor's start. */
  #heardStartingSuccessor(successor: NodeId): void {
    if (this.#mode === "askFirst") this.#startingSuccessor = successor;
    else this.#stopForGood("CLUSTER_SUPERSEDED", successor);
  }

  #heardSuccessor(successor: NodeId): void {
    const { clock, hasLeader, timing } = this.#deps;
    if (clock.nowMs() < this.#startingUntilMs) return this.#stopForGood("CLUSTER_SUPERSEDED", successor);
    this.#logOnce(
      successor,
      "a restored cluster runs under this cluster's name: stop one of the two, or writes may be lost",
    );
    if (hasLeader()) return;
    this.#leaderlessTimer ??= clock.at(clock.nowMs() + LEADERLESS_TIMEOUTS * timing.electionTimeoutMaxMs, () => {
      this.#leaderlessTimer = null;
      if (!hasLeader()) this.#stopForGood("CLUSTER_SUPERSEDED", successor);
    });
  }

  #logOnce(other: NodeId, message: string): void {
    if (!this.#hasLogged) this.#deps.log.error({ other }, message);
    this.#hasLogged = true;
  }

  /** Whether this folder has never run, and the cluster `other` has already replaced the one that it comes from. */
  #isSecondRestoreBeside(other: string): boolean {
    const { restoredFrom } = this.#deps;
    return this.#isFirstStart && restoredFrom !== null && supersedes(other, restoredFrom);
  }

  /** Only a second restore is refused for good. Any other folder starts by itself once its rivals have stopped. */
  #refuseStart(): void {
    const { clusterName: cluster, clusterId } = this.#deps;
    const firstRestore = this.#rivals.filter((rival) => this.#isSecondRestoreBeside(rival.clusterId));
    if (firstRestore.length > 0) return this.#stopForGood("OLD_CLUSTER_RUNNING", namesOf(firstRestore));
    const isReplacing = this.#rivals.some((rival) => supersedes(clusterId, rival.clusterId));
    this.#stop((isReplacing ? oldClusterRunning : clusterExists)(cluster, namesOf(this.#rivals)), null);
  }

  #stopForGood(code: FolderVerdict["code"], nodes: string): void {
    const { clusterId, clusterName, self, folder } = this.#deps;
    const verdict = { clusterId, code, nodes };
    this.#stop(verdictError(verdict, { clusterName, nodeId: self.id }, folder), verdict);
  }

  #stop(error: GraftError, verdict: FolderVerdict | null): void {
    if (this.#isClosed) return;
    this.close();
    this.#deps.onConflict(error, verdict);
  }
}

const namesOf = (rivals: readonly { readonly node: NodeId }[]): string =>
  [...new Set(rivals.map(({ node }) => node))].sort().join(", ");

function oldClusterRunning(cluster: string, nodes: string): GraftError {
  const advice = "stop those nodes or lock them out. If this is a copy for a test, restore it under another name";
  const message = `the cluster ${cluster} that this one replaces is still running (${nodes}): ${advice}`;
  return new GraftError("OLD_CLUSTER_RUNNING", message, { cluster, nodes });
}

function successorStarting({ clusterName: cluster, self, folder }: SuccessionDeps, successor: NodeId): GraftError {
  const advice = `If that is a stray copy, stop it and start ${self.id} again`;
  const message = `${self.id} does not start, because ${successor} is starting a cluster that a restore or a rescue has made to replace ${cluster}. ${advice}`;
  const values = { cluster, node: self.id, successor, folder, reason: "successorStarting" };
  return new GraftError("CLUSTER_SUPERSEDED", message, values);
}

const ignore = (): void => undefined;
