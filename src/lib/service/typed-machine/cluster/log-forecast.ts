/**
 * Predicts the typed state at the end of the leader's log. Sessions decide which entries are executed, and a client's
 * commands for the store share its session. So the forecast also advances copies of the sessions that the entries use.
 *
 * The results of the store are not known here, and the total size of all results is not predicted. A session that
 * reaches a limit through them skips a command, and the forecast turns out wrong when that command is applied.
 */
import type { Index } from "../../../raft/core/types.ts";
import { type CommandEnvelope, commandIn, type ProposeRequest } from "../../apply/envelope.ts";
import { Session } from "../../apply/session.ts";
import type { Sessions } from "../../apply/sessions.ts";
import type { OutcomeRun } from "../outcomes.ts";

/** What commands add to the state is in memory twice while a forecast lasts, so it ends after this much. */
const COST_BYTES_MAX = 16 * 1024 * 1024;
const COMMAND_OVERHEAD_BYTES = 256;

const UNKNOWN_RESULT = new Uint8Array();

export class LogForecast {
  readonly run: OutcomeRun;
  /** Set when an entry that the forecast has counted on was not executed, or may not be. */
  isWrong = false;
  readonly #applied: Sessions;
  readonly #sessions = new Map<number, Session>();
  #registrationIndex: Index = 0;
  #costBytes = 0;

  constructor(run: OutcomeRun, applied: Sessions) {
    this.run = run;
    this.#applied = applied;
  }

  get isUsable(): boolean {
    return !this.isWrong && this.#costBytes < COST_BYTES_MAX;
  }

  /** Whether the command will be executed if it is appended now. */
  isNext({ clientId, sequence, pipelining }: ProposeRequest): boolean {
    if (sequence === 0) return true;
    const applied = this.#applied.sessionOf(clientId);
    if (applied === undefined) return false;
    const session = this.#sessions.get(clientId) ?? new Session(applied.sequence, [...applied.results], 0);
    this.#sessions.set(clientId, session);
    const floor = pipelining?.floor ?? sequence;
    session.forgetBelow(floor);
    return session.isNext(sequence, floor);
  }

  /**
   * Takes the entry at `index` into account, with its `result` if it was tried. Returns whether it is a
   * command that will be executed.
   */
  add(envelope: CommandEnvelope | null, index: Index, result?: Uint8Array): boolean {
    if (envelope?.type === "register") this.#registrationIndex = index;
    const command = commandIn(envelope);
    if (command === null || !this.isNext(command)) return false;
    this.#sessions.get(command.clientId)?.executed(command.sequence, { index, bytes: result ?? UNKNOWN_RESULT });
    this.#costBytes += COMMAND_OVERHEAD_BYTES + (result === undefined ? 0 : command.command.length + result.length);
    return true;
  }

  /**
   * Whether newer sessions may displace the command's session before the entry at `index`. Each entry
   * uses at most one session.
   */
  mayExpire({ clientId }: ProposeRequest, index: Index, appliedIndex: Index): boolean {
    const { count, limit } = this.#applied.occupancy;
    const usedAt = this.#applied.sessionOf(clientId)?.usedAt ?? index;
    const registrationsMax = Math.max(0, this.#registrationIndex - appliedIndex);
    return count + registrationsMax > limit && index - usedAt > limit;
  }
}
