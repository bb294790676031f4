/**
 * Checks State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other
 * server will ever apply a different log entry for the same index" (Figure 3). The check goes further: all state
 * machines must execute the same commands at the same indexes, skip the same duplicates of a session, and return the
 * same results. It therefore detects a session that one server kept and another lost.
 */
import { crc32 } from "node:zlib";
import type { Index } from "../../lib/raft/core/types.ts";
import type { ReportViolation } from "./server-view.ts";

const UNKNOWN = -1;

interface Executed {
  /** null if the index was skipped. */
  readonly command: Uint8Array | null;
  readonly result: Uint8Array;
  readonly by: string;
}

export class StateMachineSafety {
  readonly #report: ReportViolation;
  /** executed[i] is what was executed at index i. */
  readonly #executed: (Executed | undefined)[] = [];
  /** The last index that each instance has executed or skipped. */
  readonly #reached = new Map<string, Index>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** Yields every command that any server executed, in log order. */
  *commands(): Iterable<{ readonly index: Index; readonly command: Uint8Array; readonly result: Uint8Array }> {
    for (const [index, executed] of this.#executed.entries())
      if (executed !== undefined && executed.command !== null)
        yield { index, command: executed.command, result: executed.result };
  }

  executes(instance: string, index: Index, command: Uint8Array, result: Uint8Array): void {
    const reached = this.#reached.get(instance) ?? 0;
    if (reached !== UNKNOWN && index <= reached) this.#report(`${instance} executes ${index} after ${reached}`);
    if (reached !== UNKNOWN) this.#skip(instance, reached + 1, index);
    this.#compare(index, { command, result, by: instance });
    this.#reached.set(instance, index);
  }

  /**
   * Records that the state machine restored a snapshot. The next executed index reveals how far the snapshot reached.
   */
  restored(instance: string): void {
    this.#reached.set(instance, UNKNOWN);
  }

  /** Records that the instance has applied all entries up to `index`. */
  applied(instance: string, index: Index): void {
    const reached = this.#reached.get(instance) ?? 0;
    if (reached === UNKNOWN || index <= reached) return;
    this.#skip(instance, reached + 1, index + 1);
    this.#reached.set(instance, index);
  }

  #skip(instance: string, from: Index, to: Index): void {
    for (let index = from; index < to; index++) this.#compare(index, { command: null, result: NOTHING, by: instance });
  }

  #compare(index: Index, executed: Executed): void {
    const known = this.#executed[index];
    if (known === undefined) {
      this.#executed[index] = executed;
      return;
    }
    const same = Buffer.compare(known.command ?? NOTHING, executed.command ?? NOTHING) === 0;
    if (same && Buffer.compare(known.result, executed.result) === 0) return;
    this.#report(`${executed.by} ${textOf(executed)} at ${index}, and ${known.by} ${textOf(known)}`);
  }
}

const NOTHING = new Uint8Array();

const textOf = ({ command, result }: Executed): string =>
  command === null
    ? "executed nothing"
    : `executed ${crc32(command).toString(16)} with the result ${crc32(result).toString(16)}`;
