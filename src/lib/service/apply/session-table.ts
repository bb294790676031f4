/**
 * The sessions of one namespace. The least recently used session expires when the table exceeds a limit of that
 * namespace, so no namespace can make the sessions of another expire.
 */
import type { SessionLimits } from "../ports/store.ts";
import type { Session } from "./session.ts";
import type { SessionCopy } from "./snapshot-sections.ts";

export class SessionTable {
  /** The sessions by client id. */
  readonly #sessions: Map<number, Session>;
  /** The total size of the sessions' results. */
  #resultsBytes = 0;
  /**
   * The sessions as they were last sorted, the least recently used last. Keeping them sorted would add
   * a cost to every command.
   */
  #candidates: { readonly clientId: number; readonly usedAt: number }[] = [];

  constructor(sessions: Map<number, Session> = new Map()) {
    this.#sessions = sessions;
    for (const { bytes } of sessions.values()) this.#resultsBytes += bytes;
  }

  get size(): number {
    return this.#sessions.size;
  }

  get(clientId: number): Session | undefined {
    return this.#sessions.get(clientId);
  }

  add(clientId: number, session: Session, limits: SessionLimits): void {
    this.#sessions.set(clientId, session);
    this.resized(session.bytes, limits);
  }

  /**
   * Notes that a session's results have grown, and evicts sessions until both limits hold. The most
   * recently used one stays.
   */
  resized(growthBytes: number, limits: SessionLimits): void {
    this.#resultsBytes += growthBytes;
    while (this.#exceeds(limits)) this.#evictCandidate();
  }

  /** Returns the sessions as they are now, the least recently used first. */
  copy(): SessionCopy[] {
    return this.#sorted().map(([clientId, { sequence, results }]) => ({ clientId, sequence, results: [...results] }));
  }

  #exceeds({ sessions, resultBytes }: SessionLimits): boolean {
    return this.size > 1 && (this.size > sessions || this.#resultsBytes > resultBytes);
  }

  /** A candidate that was used after the sorting is newer than all the other candidates, so it is passed over. */
  #evictCandidate(): void {
    if (this.#candidates.length === 0)
      this.#candidates = this.#sorted()
        .map(([clientId, { usedAt }]) => ({ clientId, usedAt }))
        .reverse();
    const { clientId = 0, usedAt } = this.#candidates.pop() ?? {};
    const session = this.#sessions.get(clientId);
    if (session === undefined || session.usedAt !== usedAt) return;
    this.#resultsBytes -= session.bytes;
    this.#sessions.delete(clientId);
  }

  #sorted(): [number, Session][] {
    return [...this.#sessions].sort(([, a], [, b]) => a.usedAt - b.usedAt);
  }
}
