/**
 * Formats the core's events and effects as readable lines, in English or Chinese. The names of messages and roles are
 * not translated. A command is shown by its position and size.
 */
import { SIMULATOR_EN } from "../../../i18n/en/simulator.ts";
import type { Language } from "../../../i18n/language.ts";
import { createTranslator } from "../../../i18n/messages.ts";
import { SIMULATOR_ZH } from "../../../i18n/zh/simulator.ts";
import type { Answer, Effect, RoleStatus } from "../../../lib/raft/core/effect.ts";
import type { Entry } from "../../../lib/raft/core/entry.ts";
import type { Event } from "../../../lib/raft/core/event.ts";
import type { Body, Message } from "../../../lib/raft/core/message.ts";
import type { Configuration, HardState, LogPosition, Member, NodeId } from "../../../lib/raft/core/types.ts";

const translatorFor = createTranslator({ en: SIMULATOR_EN, zh: SIMULATOR_ZH });

const position = ({ index, term }: LogPosition): string => `${index}:t${term}`;
const ids = (members: readonly Member[]): string => members.map(({ id }) => id).join(",");
const ms = (at: number): string => at.toFixed(3);

/** Formats the lines of one node in one language. */
export class CoreText {
  readonly #node: NodeId;
  readonly #translate: ReturnType<typeof translatorFor>;

  constructor(node: NodeId, language: Language) {
    this.#node = node;
    this.#translate = translatorFor(language);
  }

  event(event: Event): string {
    const node = this.#node;
    switch (event.type) {
      case "receive":
        return this.#translate("receives", { node, from: event.message.from.id, what: messageText(event.message) });
      case "wake":
        return this.#translate("wakes", { node });
      case "persisted":
        return this.#translate("persisted", { node, write: event.writeId });
      case "diskSpace":
        return this.#translate(event.isFull ? "diskFull" : "diskHasSpace", { node });
      case "propose":
        return this.#translate("propose", { node, count: event.proposals.length });
      case "readIndex":
        return this.#translate("readIndex", { node, count: event.requestIds.length });
      case "applied":
        return this.#translate("applied", { node, index: event.index });
      case "changeMembers": {
        const { change } = event;
        const member = change.type === "add" ? change.member.id : change.id;
        return this.#translate("changeMembers", { node, change: change.type, member });
      }
      case "snapshotSaved":
      case "snapshotReceived":
        return this.#translate(event.type, { node, position: position(event.snapshot.last) });
      case "dropEntries":
        return this.#translate("dropEntries", { node, index: event.index });
      case "snapshotChunkSaved":
        return this.#translate("snapshotChunkSaved", { node, position: position(event.last), bytes: event.offset });
      case "peerGone":
        return this.#translate("peerGone", { node, peer: event.id });
      case "connectionEnded":
        return this.#translate("connectionEnded", { node, connection: event.connection });
      case "transferLeadership":
        return this.#translate("transferLeadership", { node, successor: event.to ?? this.#translate("anyNode") });
      default:
        return this.#translate(event.type, { node });
    }
  }

  effect(effect: Effect): string {
    switch (effect.type) {
      case "send":
        return this.#translate("sends", { to: this.#to(effect.message), what: messageText(effect.message) });
      case "persist":
        return this.#persist(effect);
      case "answer":
        return this.#translate("answers", { request: effect.requestId, what: answerText(effect.answer) });
      case "apply":
        return this.#translate("applies", { what: entriesText(effect.entries) });
      case "sendSnapshot":
        return this.#translate("sendsChunk", { to: effect.to, position: position(effect.last), bytes: effect.offset });
      case "saveSnapshotChunk": {
        const { last, offset, data } = effect.chunk;
        return this.#translate("savesChunk", { position: position(last), from: offset, upTo: offset + data.length });
      }
      case "restoreSnapshot":
        return this.#translate("restores", { position: position(effect.snapshot.last) });
      case "compactLog":
        return this.#translate("compacts", { position: position(effect.base) });
      case "setLease": {
        const { lease } = effect;
        if (lease === null) return this.#translate("noLease");
        return this.#translate("lease", { from: ms(lease.fromMs), upTo: ms(lease.untilMs) });
      }
      case "announce": {
        const { from, to, cause } = effect;
        return this.#translate("becomes", { from: this.#status(from), to: this.#status(to), cause });
      }
      case "probePeer":
        return this.#translate("probes", { peer: effect.to });
      case "reportLoss":
        return this.#translate("lostEntries", { peer: effect.member, index: effect.index });
      case "wakeAt":
        return Number.isFinite(effect.atMs)
          ? this.#translate("nextDeadline", { at: ms(effect.atMs) })
          : this.#translate("noDeadline");
    }
  }

  hardState({ term, votedFor }: HardState): string {
    return this.#translate("voted", { term, vote: votedFor?.id ?? this.#translate("noVote") });
  }

  #status({ role, term, leader }: RoleStatus): string {
    return role === "follower" && leader !== null
      ? this.#translate("followerOf", { role, leader, term })
      : this.#translate("roleInTerm", { role, term });
  }

  #persist({ writeId, hardState, entries, restartFrom, release }: Extract<Effect, { type: "persist" }>): string {
    const clauses = hardState === null ? [] : [this.hardState(hardState)];
    if (restartFrom !== null) clauses.push(this.#translate("beginsAfter", { position: position(restartFrom) }));
    if (entries.length > 0) clauses.push(entriesText(entries));
    const what = clauses.length === 0 ? this.#translate("nothing") : clauses.join("; ");
    const held = release.map((message) =>
      this.#translate("holds", { to: this.#to(message), what: messageText(message) }),
    );
    return this.#translate("writes", { write: writeId, what }) + held.join("");
  }

  #to({ to }: Message): string {
    return to ?? this.#translate("all");
  }
}

/** Formats a message with the protocol's own names, which are not translated. */
export const messageText = ({ term, body }: Message): string => `t${term} ${bodyText(body)}`;

function bodyText(body: Body): string {
  switch (body.type) {
    case "preVoteRequest":
      return `${body.type} t${body.nextTerm}, last ${position(body.last)}`;
    case "preVoteResponse":
      return `${body.type} t${body.nextTerm}, granted=${body.granted}`;
    case "voteRequest":
      return `${body.type} last ${position(body.last)}, transfer=${body.transfer}`;
    case "voteResponse":
      return `${body.type} granted=${body.granted}, early=${body.early}${body.waivesLease ? ", waivesLease" : ""}`;
    case "heartbeat":
      return `${body.type} round=${body.round}, commit=${body.commitIndex}`;
    case "heartbeatAck":
      return `${body.type} round=${body.round}, verified=${body.verifiedIndex}, match=${body.matchIndex}`;
    case "appendEntries":
      return `${body.type} prev ${position(body.prev)}, ${entriesText(body.entries)}, commit=${body.commitIndex}`;
    case "appendAck":
      return `${body.type} match=${body.matchIndex}`;
    case "appendRefusal":
      return `${body.type} prev=${body.prevIndex}, hint ${position(body.hint)}`;
    case "installSnapshot":
      return `${body.type} ${position(body.last)}, bytes ${body.offset}+${body.data.length}/${body.totalBytes}`;
    case "snapshotAck":
      return `${body.type} last=${body.lastIndex}, offset=${body.offset}, installed=${body.installed}`;
    case "readIndexRequest":
      return `${body.type} ${body.requestId}`;
    case "readIndexResponse":
      return `${body.type} ${body.requestId}, index=${body.index}`;
    case "timeoutNow":
      return body.type;
  }
}

function entryText(entry: Entry): string {
  if (entry.type === "command") return `${position(entry)} command(${entry.command.length})`;
  if (entry.type === "noOp") return `${position(entry)} noOp`;
  return `${position(entry)} [${configurationText(entry.configuration)}]`;
}

const configurationText = ({ voters, outgoing, learners }: Configuration): string =>
  `${ids(voters)}${outgoing.length > 0 ? ` / ${ids(outgoing)}` : ""}${learners.length > 0 ? ` + ${ids(learners)}` : ""}`;

/** Formats a list of entries. A long list is shortened to its first and last entries. */
function entriesText(entries: readonly Entry[]): string {
  const [first] = entries;
  const last = entries.at(-1);
  if (first === undefined || last === undefined) return "[]";
  if (entries.length <= 4) return entries.map(entryText).join("; ");
  return `${entryText(first)} … ${entryText(last)}`;
}

function answerText(answer: Answer): string {
  switch (answer.type) {
    case "accepted":
      return `accepted ${position(answer)}`;
    case "readAt":
      return `readAt ${answer.index}`;
    case "refused":
      return `refused ${answer.refusal}`;
    default:
      return answer.type;
  }
}
