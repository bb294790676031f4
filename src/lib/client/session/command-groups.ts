/**
 * Sends the first attempts of consecutive commands for the store as one request, a *group*, and gives each command its
 * own answer.
 *
 * Invariant: a group is not atomic, so the response to one command says nothing about the others. Only the outcome of
 * the whole request, such as a timeout, is shared, and only by the commands that have no answer yet.
 */
import { freeIfLarge } from "../../platform/large-buffers.ts";
import type { Target } from "../../raft/ports/client-listener.ts";
import { encodeGroup, GROUP_ITEM_OVERHEAD_BYTES, GROUP_OVERHEAD_BYTES } from "../../wire/client-batches.ts";
import type { ClientProposal } from "../../wire/proposal.ts";
import {
  type AttemptDeps,
  classify,
  type Failure,
  GARBLED,
  NOT_SENT,
  type Outcome,
  refusal,
  reported,
} from "./attempts.ts";
import type { SentAttempt } from "./reachability.ts";
import type { RequestOutcome } from "./transport.ts";

/** A group times out at the deadline of its first command, so the others' deadlines may be only this much later. */
const DEADLINE_GAP_MS_MAX = 50;

const SETTLED = Promise.resolve();

interface Member {
  readonly proposal: ClientProposal;
  readonly target: Target;
  readonly sequence: number;
  readonly failure: Failure;
  readonly deadlineMs: number;
}

/** The commands of the next request. A single one is sent as it is. */
export interface Gathered<Command> {
  readonly first: Command;
  readonly commands: Command[];
  bytesLeft: number;
}

interface GroupAttempt<Command> {
  readonly first: Command;
  readonly clientId: number;
  readonly floor: number;
  readonly timeoutMs: number;
  readonly attempt: SentAttempt;
  /** Each command is passed once, to this function or to `onError`. */
  readonly onAnswer: (command: Command, answer: Outcome | Failure) => void;
  /** Receives the error of a transport that has sent nothing. */
  readonly onError: (command: Command, error: unknown) => void;
  readonly postponedToMs: (command: Command) => number;
}

const bytesOf = ({ proposal }: Member): number => proposal.command.length + GROUP_ITEM_OVERHEAD_BYTES;

export class CommandGroups {
  readonly #deps: AttemptDeps;
  /** The count of leader announcements when a leader last refused a group, as one of the previous release does. */
  #refusedAt: number | null = null;

  constructor(deps: AttemptDeps) {
    this.#deps = deps;
  }

  /** Whether the command may be sent in a group. Call this and the next two methods before it gets its sequence. */
  accepts({ proposal, target, sequence, failure }: Member): boolean {
    const { groupBytesMax = 0, leaderAnnouncements } = this.#deps.transport;
    const isPlain = target !== "machine" && proposal.hooks === undefined && proposal.lifetimeRule === undefined;
    const isNew = sequence === 0 && failure === NOT_SENT;
    return isPlain && isNew && 2 * proposal.command.length < groupBytesMax && this.#refusedAt !== leaderAnnouncements;
  }

  begin<Command extends Member>(first: Command): Gathered<Command> {
    const bytesMax = this.accepts(first) ? (this.#deps.transport.groupBytesMax ?? 0) : 0;
    return { first, commands: [first], bytesLeft: bytesMax - GROUP_OVERHEAD_BYTES - bytesOf(first) };
  }

  /** Returns false if the command needs another request. */
  add<Command extends Member>(gathered: Gathered<Command>, command: Command): boolean {
    const { first, commands, bytesLeft } = gathered;
    const isAlike = command.target === first.target && command.deadlineMs - first.deadlineMs <= DEADLINE_GAP_MS_MAX;
    if (bytesOf(command) > bytesLeft || !isAlike || !this.accepts(command)) return false;
    commands.push(command);
    gathered.bytesLeft -= bytesOf(command);
    return true;
  }

  /** The commands must have consecutive sequences. */
  send<Command extends Member>(commands: readonly Command[], group: GroupAttempt<Command>): void {
    const { first, clientId, floor, timeoutMs, attempt, onAnswer, onError } = group;
    const { transport } = this.#deps;
    const { leaderAnnouncements } = transport;
    const { sequence, deadlineMs } = first;
    const extended = first.target === "extended";
    const bytes = encodeGroup({
      clientId,
      sequence,
      floor,
      extended,
      commands: commands.map(({ proposal }) => proposal.command),
    });
    const waiting = new Waiting(commands, onAnswer);
    const takePush = (reply: Uint8Array): boolean => this.#deliver(reply, waiting, attempt) && !waiting.isEmpty;
    const postponedToMs = (): number => group.postponedToMs(waiting.all()[0] ?? first);
    const onEnd = (reply: RequestOutcome): void => {
      freeIfLarge(bytes, GROUP_OVERHEAD_BYTES + commands.length * GROUP_ITEM_OVERHEAD_BYTES);
      if (waiting.isEmpty) return;
      // A route that carries only one reply has not shown it to `takePush`.
      const isPartial = reply.kind === "reply" && this.#deliver(reply.bytes, waiting, attempt);
      const failure = isPartial
        ? GARBLED
        : this.#failureOfAll(classify(this.#deps, reply, attempt), leaderAnnouncements);
      for (const command of waiting.all()) onAnswer(command, failure);
    };
    transport
      .propose(bytes, timeoutMs, { deadlineMs, postponedToMs, takePush, isGroup: true })
      .then(onEnd, (error: unknown) => {
        for (const command of commands) onError(command, error);
      });
  }

  /** Answers the commands that a response names. Returns false if `bytes` name none. */
  #deliver<Command>(bytes: Uint8Array, waiting: Waiting<Command>, attempt: SentAttempt): boolean {
    const decoded = this.#deps.codec.decodeResponse(bytes);
    if (!decoded.ok || decoded.inGroup === undefined) return false;
    this.#deps.activity?.timing.note(decoded.electionTimeoutMaxMs);
    const { response, inGroup } = decoded;
    const first = reported(this.#deps, response.type === "ok" ? response : refusal(response), attempt);
    const answers = [first];
    if ("result" in first)
      for (const result of inGroup.nextResults) answers.push({ index: first.index + answers.length, result });
    waiting.answer(inGroup.position, answers);
    return true;
  }

  /**
   * A leader that finds the whole request invalid has not read its commands. They count as unsent, and no group is sent
   * until the next leader announces itself.
   */
  #failureOfAll(answer: Outcome | Failure, announcements: number): Failure {
    if ("result" in answer) return GARBLED;
    if (answer.code !== "INVALID_REQUEST") return answer;
    this.#refusedAt = announcements;
    return answer.inDoubt ? GARBLED : NOT_SENT;
  }
}

/** The commands of a group that have no answer yet. */
class Waiting<Command> {
  /** A command that has its answer is replaced by null. */
  readonly #commands: (Command | null)[];
  readonly #onAnswer: (command: Command, answer: Outcome | Failure) => void;
  #count: number;

  constructor(commands: readonly Command[], onAnswer: (command: Command, answer: Outcome | Failure) => void) {
    this.#commands = [...commands];
    this.#onAnswer = onAnswer;
    this.#count = commands.length;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  all(): Command[] {
    return this.#commands.filter((command) => command !== null);
  }

  /** Answers the commands from `position` on. A second answer to a command is ignored. */
  answer(position: number, answers: readonly (Outcome | Failure)[]): void {
    const commands = this.#commands.slice(position, position + answers.length);
    this.#commands.fill(null, position, position + answers.length);
    for (const command of commands) if (command !== null) this.#count -= 1;
    // The answer to a single command passes through a promise, and these must not overtake it.
    void SETTLED.then(() => {
      for (const [at, command] of commands.entries())
        if (command !== null) this.#onAnswer(command, answers[at] ?? GARBLED);
    });
  }
}
