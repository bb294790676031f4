/** Evaluates a scenario condition against one view of the cluster. The evaluation keeps no state between views. */

import type { Filter } from "../faults/fault.ts";
import { MESSAGE_KINDS } from "../faults/message-kinds.ts";
import type { ClusterView, HeldMessage, ScenarioAnswer, ScenarioNode } from "./backend.ts";
import type { Compare, ScenarioCondition, ScenarioRole, TermName, WriteAnswer } from "./language/syntax.ts";

/** Resolves the names in a condition. */
export interface Bindings {
  /** @throws UnresolvedName if the name refers to no node */
  node(name: string): string;
  term(name: TermName): number;
  /**
   * Returns the answer to the last write to `key`: undefined if there was no write, null if the write is still pending.
   */
  answer(key: string): ScenarioAnswer | null | undefined;
}

/** Thrown when a name such as `leader` or `follower` currently refers to no node. */
export class UnresolvedName extends Error {
  readonly node: string;

  constructor(node: string) {
    super(`there is no ${node}`);
    this.name = "Unnamed";
    this.node = node;
  }
}

export const leaderOf = ({ nodes }: ClusterView): ScenarioNode | undefined =>
  nodes.filter(({ role, isRival }) => role === "leader" && isRival !== true).sort((a, b) => b.term - a.term)[0];

/** Returns the highest term of the running nodes, or null if none runs. */
export function highestTerm({ nodes }: ClusterView): number | null {
  const running = nodes.filter(({ isRunning, isRival }) => isRunning && isRival !== true);
  return running.length === 0 ? null : Math.max(...running.map(({ term }) => term));
}

/** A condition about the nodes. `clients/named-clients.ts` evaluates the others. */
export type ClusterCondition = Exclude<ScenarioCondition, { readonly type: "ofClients" }>;

export function holds(condition: ClusterCondition, view: ClusterView, bindings: Bindings): boolean {
  try {
    return isTrue(condition, view, bindings);
  } catch (error) {
    if (error instanceof UnresolvedName) return false;
    throw error;
  }
}

function isTrue(condition: ClusterCondition, view: ClusterView, bindings: Bindings): boolean {
  const nodeOf = (name: string): ScenarioNode => found(view, bindings.node(name));
  const reporter = reporterOf(condition);
  if (reporter !== null && !nodeOf(reporter).isRunning) return false;
  switch (condition.type) {
    case "led":
      return (leaderOf(view) !== undefined) === condition.is;
    case "leader":
      return isLeader(view, bindings.node(condition.node), condition.compare);
    case "term": {
      const term = condition.node === null ? highestTerm(view) : nodeOf(condition.node).term;
      return term !== null && compares(term, condition.compare, bindings.term(condition.term));
    }
    case "role":
      return plays(nodeOf(condition.node), condition.role) === condition.is;
    case "applied":
      return condition.node === null ? allApplied(view) : hasApplied(view, nodeOf(condition.node));
    case "commit":
      return compares(nodeOf(condition.node).commitIndex, condition.compare, condition.index);
    case "entry":
      return hasEntry(nodeOf(condition.node), condition, view, bindings);
    case "stopped":
      return isStopped(nodeOf(condition.node), condition.code);
    case "member":
      return isMember(nodeOf(condition.node), condition.as) === condition.is;
    case "vote":
      return hasVoted(condition, view, bindings) === condition.is;
    case "forming":
      return isForming(nodeOf(condition.node), condition.how, bindings.node(condition.other));
    case "crossed":
      return nodeOf(condition.node).isCrossed === condition.is;
    case "leases":
      return view.nodes.filter(({ hasLease, isRival }) => hasLease && isRival !== true).length === condition.count;
    case "lease":
      return nodeOf(condition.node).hasLease === condition.is;
    case "snapshot":
      return nodeOf(condition.node).snapshotIndex > 0 === condition.is;
    case "held":
      return isHeld(condition.filter, view, bindings) === condition.is;
    case "answered":
      return answers(bindings.answer(condition.key), condition.answer);
  }
}

/**
 * Returns the node whose own state the condition reads, or null. The state of a node that is down cannot be read, so
 * such a condition is then false, and so is its opposite.
 */
function reporterOf(condition: ClusterCondition): string | null {
  switch (condition.type) {
    case "term":
    case "applied":
    case "commit":
    case "entry":
    case "snapshot":
    case "crossed":
      return condition.node;
    default:
      return null;
  }
}

function found({ nodes }: ClusterView, id: string): ScenarioNode {
  const node = nodes.find((one) => one.id === id);
  if (node === undefined) throw new UnresolvedName(id);
  return node;
}

/** Without a leader, both `leader = id` and `leader != id` are false. */
function isLeader(view: ClusterView, id: string, compare: "=" | "!="): boolean {
  const leader = leaderOf(view);
  return leader !== undefined && (leader.id === id) === (compare === "=");
}

const COMPARISONS: Readonly<Record<Compare, (a: number, b: number) => boolean>> = {
  "=": (a, b) => a === b,
  "!=": (a, b) => a !== b,
  ">": (a, b) => a > b,
  "<": (a, b) => a < b,
  ">=": (a, b) => a >= b,
  "<=": (a, b) => a <= b,
};

const compares = (a: number, compare: Compare, b: number): boolean => COMPARISONS[compare](a, b);

function plays({ isRunning, role }: ScenarioNode, wanted: ScenarioRole): boolean {
  switch (wanted) {
    case "running":
      return isRunning;
    case "down":
      return !isRunning;
    case "leading":
      return role === "leader";
    case "following":
      return role === "follower";
    case "campaigning":
      return role === "candidate" || role === "preCandidate";
  }
}

const isForming = ({ boundTo, waitsFor }: ScenarioNode, how: "bound" | "waits", other: string): boolean =>
  how === "bound" ? boundTo === other : waitsFor.includes(other);

const hasApplied = ({ committedIndex }: ClusterView, { appliedIndex }: ScenarioNode): boolean =>
  appliedIndex >= committedIndex;

/** A log begins at index 1, although index 0 has a term. */
function hasEntry(
  { id }: ScenarioNode,
  { index, term, is }: Extract<ScenarioCondition, { type: "entry" }>,
  view: ClusterView,
  bindings: Bindings,
): boolean {
  const actual = view.termAt?.(id, index) ?? null;
  const isThere = index > 0 && actual !== null && (term === null || actual === bindings.term(term));
  return isThere === is;
}

function allApplied(view: ClusterView): boolean {
  const voters = view.nodes.filter(
    ({ isRunning, isRival, membership }) => isRunning && isRival !== true && membership === "voter",
  );
  return voters.length > 0 && voters.every((node) => hasApplied(view, node));
}

const isStopped = ({ isRunning, stopCode }: ScenarioNode, code: string | null): boolean =>
  !isRunning && stopCode !== null && (code === null || stopCode === code);

const isMember = ({ membership }: ScenarioNode, as: "voter" | "learner" | "member"): boolean =>
  as === "member" ? membership !== "none" : membership === as;

function hasVoted(
  { voter, candidate, term }: Extract<ScenarioCondition, { type: "vote" }>,
  { votes }: ClusterView,
  bindings: Bindings,
): boolean {
  const by = bindings.node(voter);
  const inTerm = bindings.term(term);
  const forWhom = candidate === null ? null : bindings.node(candidate);
  return votes.some((one) => one.voter === by && one.term === inTerm && (forWhom ?? one.candidate) === one.candidate);
}

function isHeld({ kind, from, to }: Filter<string>, { held }: ClusterView, bindings: Bindings): boolean {
  const filter = {
    kind,
    from: from === null ? null : bindings.node(from),
    to: to === null ? null : bindings.node(to),
  };
  return held.some((message) => passes(filter, message));
}

/** Returns whether the message matches the filter. */
export function passes({ kind, from, to }: Filter<string>, message: HeldMessage): boolean {
  const isOfKind = kind === null || MESSAGE_KINDS[kind]?.includes(message.type) === true;
  return isOfKind && (from ?? message.from) === message.from && (to ?? message.to) === message.to;
}

function answers(answer: ScenarioAnswer | null | undefined, wanted: WriteAnswer): boolean {
  if (answer === undefined) return false;
  switch (wanted) {
    case "acknowledged":
      return answer?.type === "done";
    case "unacknowledged":
      return answer?.type !== "done";
    case "refused":
      return answer?.type === "refused";
    case "unknown":
      return answer?.type === "unknown";
    case "unanswered":
      return answer === null;
  }
}
