/**
 * Membership changes by joint consensus (§6; thesis 4).
 *
 * Invariants:
 * - Only one change is in progress at a time, and none starts while `commitIndex` < `leader.firstIndex`, that is,
 *   before the leader has committed an entry of its own term (Ongaro, 2015).
 * - A change of `voters` goes through a joint configuration, in which `voters` and `outgoing` each need a majority. The
 *   leader appends the new configuration alone only after the joint one is committed.
 * - A new member starts in `learners` and becomes a voter once it has caught up, so it never delays a commit.
 * - A responsive voter is removed only if a majority of the remaining voters responds. Otherwise neither this change
 *   nor any later one could be committed. A response does not prove that a voter can store an entry, so the driver
 *   checks that before it submits a removal (`driver/handovers/removal-checks.ts`).
 * - A leader that is not in the new `voters` steps down when that configuration is committed.
 */

import { isDown } from "./contact.ts";
import type { Refusal } from "./effect.ts";
import { type Entry, entryBytes } from "./entry.ts";
import type { MemberChange } from "./event.ts";
import { canServe } from "./extensions/apply-lag.ts";
import { raiseFeatureLevel } from "./extensions/feature-level.ts";
import { changeLease } from "./extensions/lease-change.ts";
import { configurationAt, configurationIndex, lastPosition } from "./log.ts";
import { newProgress } from "./progress.ts";
import { allMembers } from "./quorum.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "./state.ts";
import { hasSentTimeoutNow, stepDown } from "./transfer.ts";
import { answer, appendToLog, refuse, type Turn } from "./turn.ts";
import { type Configuration, isJoint, type Member, type NodeId, sameMember } from "./types.ts";

export function changeMembers(turn: Turn, requestId: number, change: MemberChange): void {
  const { state } = turn;
  const { role } = state;
  if (role.name !== "leader") return refuse(turn, requestId, "notLeader");
  const refusal = refusalOf(state, role, change, turn.nowMs);
  if (refusal !== null) return refuse(turn, requestId, refusal);
  const index = appendConfiguration(turn, role, applyChange(configurationIn(state), change));
  answer(turn, requestId, { type: "accepted", index, term: state.term });
}

/**
 * Appends an entry that changes nothing, and shows which voters can store a configuration. A no-op is smaller, and may
 * still fit on a full disk.
 */
export function repeatConfiguration(turn: Turn): void {
  const { state } = turn;
  const { role } = state;
  if (role.name !== "leader" || refusalOfAnyChange(state, role) !== null) return;
  appendConfiguration(turn, role, configurationIn(state));
}

function refusalOfAnyChange(state: ServerState, leader: Leader): Refusal | null {
  if (state.commitIndex < leader.firstIndex) return "noOwnCommitYet";
  if (isChangingSettings(state)) return "changingSettings";
  if (!isSettled(state)) return "changeUnderWay";
  if (leader.transfer !== null) return "transferring";
  return null;
}

export function refusalOf(state: ServerState, leader: Leader, change: MemberChange, nowMs: number): Refusal | null {
  const general = refusalOfAnyChange(state, leader);
  if (general !== null) return general;
  const configuration = configurationIn(state);
  const members = allMembers(configuration);
  if (change.type === "add" && members.some((member) => sameMember(member, change.member))) return "alreadyMember";
  if (change.type === "remove" && !members.some(({ id }) => id === change.id)) return "unknownMember";
  if (without(configuration.voters, idOf(change)).length === 0) return "lastVoter";
  return isNeeded(state, leader, idOf(change), nowMs) ? "tooFewAnswer" : null;
}

/** Returns true if `id` is a responsive voter without which no majority of the remaining voters would respond. */
function isNeeded(state: ServerState, leader: Leader, id: NodeId, nowMs: number): boolean {
  const { voters } = configurationIn(state);
  const answering = voters.filter((voter) => {
    const progress = progressOf(leader, voter);
    return progress === undefined ? sameMember(voter, state.self) : !isDown(state, progress, nowMs);
  });
  const staying = without(answering, id).length;
  return staying < answering.length && staying <= without(voters, id).length / 2;
}

/** The same limit applies when a cluster is formed. */
const MEMBERS_MAX = 99;

/**
 * Returns true if a process that asks to join may become a member under its id. While a member with that id still
 * responds, the process was started by mistake and must not replace the running member.
 */
export function mayJoin(state: ServerState, { id }: Member, nowMs: number): boolean {
  const { role, self } = state;
  if (role.name !== "leader" || id === self.id) return false;
  const progress = role.progress.get(id);
  if (progress === undefined) return allMembers(configurationIn(state)).length < MEMBERS_MAX;
  return isDown(state, progress, nowMs);
}

export const idOf = (change: MemberChange): NodeId => (change.type === "add" ? change.member.id : change.id);

/** Returns true if the latest configuration is committed and not joint. */
const isSettled = (state: ServerState): boolean =>
  !isJoint(configurationIn(state)) && configurationIndex(state.log) <= state.commitIndex;

/**
 * Returns true if the uncommitted configuration leaves the members as they are. It changes a setting, such as the
 * feature level, or repeats the previous configuration.
 */
function isChangingSettings({ log, commitIndex }: ServerState): boolean {
  const index = configurationIndex(log);
  if (index <= commitIndex) return false;
  const before = configurationAt(log, index - 1);
  const after = configurationAt(log, index);
  return (["voters", "outgoing", "learners"] as const).every((list) => sameMembers(before[list], after[list]));
}

const sameMembers = (some: readonly Member[], others: readonly Member[]): boolean =>
  some.length === others.length && some.every((one) => others.some((other) => sameMember(one, other)));

const without = (members: readonly Member[], id: NodeId): Member[] => members.filter((member) => member.id !== id);

function applyChange(before: Configuration, change: MemberChange): Configuration {
  const { voters, learners } = before;
  const id = idOf(change);
  const learning = change.type === "add" ? [...without(learners, id), change.member] : without(learners, id);
  return transitionTo(before, without(voters, id), learning);
}

/**
 * Returns the next configuration on the way to these members: a joint one if the voters change, otherwise the final
 * one.
 */
function transitionTo(before: Configuration, voters: readonly Member[], learners: readonly Member[]): Configuration {
  const same = sameMembers(before.voters, voters);
  return { ...before, voters, outgoing: same ? [] : before.voters, learners };
}

/**
 * Appends a configuration, which takes effect at once: "a server always uses the latest configuration in its log" (§6).
 */
function appendConfiguration(turn: Turn, leader: Leader, configuration: Configuration): number {
  const { state, nowMs } = turn;
  const { index } = lastPosition(state.log);
  const entry: Entry = { type: "configuration", index: index + 1, term: state.term, configuration };
  appendToLog(turn, [entry]);
  leader.uncommittedBytes += entryBytes(entry);
  const others = allMembers(configuration).filter(({ id }) => id !== state.self.id);
  for (const member of others)
    if (progressOf(leader, member) === undefined) leader.progress.set(member.id, newProgress(member, index, nowMs));
  for (const id of leader.progress.keys()) if (!others.some((other) => other.id === id)) leader.progress.delete(id);
  return index + 1;
}

/** Starts the next stage of a change once the latest configuration is committed. */
export function advanceMembership(turn: Turn, leader: Leader): void {
  const { state } = turn;
  const configuration = configurationIn(state);
  if (state.commitIndex < leader.firstIndex || configurationIndex(state.log) > state.commitIndex) return;
  if (isJoint(configuration)) {
    // The target of a TimeoutNow would lack the new entry and lose its election. The next leader completes the change.
    if (hasSentTimeoutNow(state)) return;
    appendConfiguration(turn, leader, { ...configuration, outgoing: [] });
    return;
  }
  if (!configuration.voters.some((voter) => sameMember(voter, state.self))) return stepDown(turn, leader, "removed");
  if (leader.transfer !== null) return;
  // The raise comes first, because a configuration of level 1 cannot store a change of the lease.
  const settings = raiseFeatureLevel(state, leader) ?? changeLease(state, leader, turn.nowMs);
  if (settings === null) promote(turn, leader, configuration);
  else appendConfiguration(turn, leader, settings);
}

/**
 * Promotes one learner that has caught up. Two conditions must hold.
 *
 * The learner is less than an election timeout behind (thesis 4.2.1): it has every entry that the log held when the
 * oldest remembered heartbeat round was sent. A limit counted in entries would not do, because network latency alone
 * would keep the learner out for as long as clients write. Only committed entries count, because on slow disks the
 * voters lack the others too.
 *
 * The learner's log also holds the configuration that added it. Otherwise a learner that replaces a lost incarnation of
 * its id would still find the old incarnation among the voters, and would refuse to vote (`mayVote` in `vote.ts`). It
 * would count towards the size of every majority and help to form none.
 */
function promote(turn: Turn, leader: Leader, configuration: Configuration): void {
  const { voters, learners } = configuration;
  const { log } = turn.state;
  const sent = leader.rounds[0]?.lastIndex ?? lastPosition(log).index;
  const held = Math.min(sent, turn.state.commitIndex);
  const ready = learners.find((learner) => {
    const progress = progressOf(leader, learner);
    if (progress === undefined || !canServe(progress)) return false;
    // Only a heartbeat acknowledgement shows whether the learner has applied the entries that it has stored.
    if (progress.answeredRound === 0) return false;
    return progress.mode === "stream" && progress.matchIndex >= Math.max(held, configurationIndex(log));
  });
  if (ready === undefined) return;
  appendConfiguration(turn, leader, transitionTo(configuration, [...voters, ready], without(learners, ready.id)));
}
