/**
 * Changing the members by joint consensus (§6; thesis 4).
 *
 * Laws: one change at a time, and none before the leader has committed in its own term (Ongaro, 2015). A change of voters
 * goes through a configuration in which the old and the new both need a majority; the new stands alone only when that is
 * committed. A new member first learns, and votes once it has caught up, so that it never holds up a commit. Nobody is
 * removed who is needed: a majority of those that stay has to answer, or neither this change nor any other would ever be done.
 * A leader that is not in the new configuration steps down when that is committed.
 */

import { canServe } from "./apply-lag.ts";
import type { Refusal } from "./effect.ts";
import { type Entry, entryBytes } from "./entry.ts";
import type { MemberChange } from "./event.ts";
import { raiseFeatureLevel } from "./feature-level.ts";
import { changeLease } from "./lease-change.ts";
import { configurationAt, configurationIndex, lastPosition } from "./log.ts";
import { newProgress } from "./progress.ts";
import { allMembers } from "./quorum.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "./state.ts";
import { stepDown } from "./transfer.ts";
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

export function refusalOf(state: ServerState, leader: Leader, change: MemberChange, nowMs: number): Refusal | null {
  const configuration = configurationIn(state);
  if (state.commitIndex < leader.firstIndex) return "noOwnCommitYet";
  if (isChangingSettings(state)) return "changingSettings";
  if (!isSettled(state)) return "changeUnderWay";
  if (leader.transfer !== null) return "transferring";
  const members = allMembers(configuration);
  if (change.type === "add" && members.some((member) => sameMember(member, change.member))) return "alreadyMember";
  if (change.type === "remove" && !members.some(({ id }) => id === change.id)) return "unknownMember";
  if (without(configuration.voters, idOf(change)).length === 0) return "lastVoter";
  return isNeeded(state, leader, idOf(change), nowMs) ? "tooFewAnswer" : null;
}

/** Who is silent for less has not gone down, however short the timeouts are: it was kept from its core, or collects garbage. */
const DOWN_AFTER_MS_MIN = 1_000;

const downAfterMs = ({ timing }: ServerState): number => Math.max(timing.electionTimeoutMaxMs, DOWN_AFTER_MS_MIN);

/** Whoever is down may go, and whoever answers if a majority of those that stay does so, too. */
function isNeeded(state: ServerState, leader: Leader, id: NodeId, nowMs: number): boolean {
  const { voters } = configurationIn(state);
  const answering = voters.filter((voter) => {
    const answeredMs = progressOf(leader, voter)?.answeredMs ?? Number.NEGATIVE_INFINITY;
    return sameMember(voter, state.self) || nowMs - answeredMs <= downAfterMs(state);
  });
  const staying = without(answering, id).length;
  return staying < answering.length && staying <= without(voters, id).length / 2;
}

/** As many as a cluster may be formed of. */
const MEMBERS_MAX = 99;

/**
 * Whether a process that asks for it by itself may be a member under its id. Not while whoever has that id answers: it was started
 * by mistake then, and must not push out a member that runs.
 */
export function mayJoin(state: ServerState, { id }: Member, nowMs: number): boolean {
  const { role, self } = state;
  if (role.name !== "leader" || id === self.id) return false;
  const progress = role.progress.get(id);
  if (progress === undefined) return allMembers(configurationIn(state)).length < MEMBERS_MAX;
  return nowMs - progress.answeredMs > downAfterMs(state);
}

export const idOf = (change: MemberChange): NodeId => (change.type === "add" ? change.member.id : change.id);

/** Committed, and not on the way to another. */
const isSettled = (state: ServerState): boolean =>
  !isJoint(configurationIn(state)) && configurationIndex(state.log) <= state.commitIndex;

/** Whether the uncommitted configuration changes a setting, such as the feature level, and leaves the members as they are. */
function isChangingSettings({ log, commitIndex }: ServerState): boolean {
  const index = configurationIndex(log);
  if (index <= commitIndex) return false;
  const [before, after] = [configurationAt(log, index - 1), configurationAt(log, index)];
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

/** Joint where the voters change; at once where they stay. */
function transitionTo(before: Configuration, voters: readonly Member[], learners: readonly Member[]): Configuration {
  const same = sameMembers(before.voters, voters);
  return { ...before, voters, outgoing: same ? [] : before.voters, learners };
}

/** In force from now on: "a server always uses the latest configuration in its log" (§6). */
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

/** The next stage of a change, once the last one is committed. */
export function advanceMembership(turn: Turn, leader: Leader): void {
  const { state } = turn;
  const configuration = configurationIn(state);
  if (state.commitIndex < leader.firstIndex || configurationIndex(state.log) > state.commitIndex) return;
  if (isJoint(configuration)) {
    appendConfiguration(turn, leader, { ...configuration, outgoing: [] });
    return;
  }
  if (!configuration.voters.some((voter) => sameMember(voter, state.self))) return stepDown(turn, leader, "removed");
  if (leader.transfer !== null) return;
  const settings = raiseFeatureLevel(state, leader) ?? changeLease(state, leader, turn.nowMs);
  if (settings === null) promote(turn, leader, configuration);
  else appendConfiguration(turn, leader, settings);
}

/**
 * Once the learner is less than an election timeout behind (thesis 4.2.1): it has all that the log held when the oldest round was
 * sent that is remembered. Counted in entries, the way that an answer takes would keep it out for as long as clients write.
 *
 * And not before its own log holds the configuration that made it one. One that replaces a lost incarnation of its id
 * would still find that one among the voters, take itself for a member without a disk, and vote for nobody (`vote`): counted
 * in each majority, and of use to none.
 */
function promote(turn: Turn, leader: Leader, configuration: Configuration): void {
  const { voters, learners } = configuration;
  const { log, preferences } = turn.state;
  const held = leader.rounds[0]?.lastIndex ?? lastPosition(log).index;
  const ready = learners.find((learner) => {
    const progress = progressOf(leader, learner);
    if (progress === undefined || !canServe(progress)) return false;
    // Only the answer to a heartbeat says whether the learner has applied what it has stored.
    if (preferences !== undefined && progress.answeredRound === 0) return false;
    return progress.mode === "stream" && progress.matchIndex >= Math.max(held, configurationIndex(log));
  });
  if (ready === undefined) return;
  appendConfiguration(turn, leader, transitionTo(configuration, [...voters, ready], without(learners, ready.id)));
}
