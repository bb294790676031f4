/**
 * Gives the coordination checkers what the clients saw and what the store really did in one namespace. It also checks
 * the things that only a simulation can know: that every grant, acknowledgement and fenced write agrees with the log.
 */
import { ClientOutcomes, type ExecutedWrite } from "../../../checkers/client-outcomes.ts";
import { CoordinationCheckers } from "../../../checkers/coordination/coordination-checkers.ts";
import type { CoordinationEvent, SeenChange } from "../../../checkers/coordination/events.ts";
import { withoutLostEvents } from "../../../checkers/coordination/rollbacks.ts";
import { KvHistory } from "../../../checkers/history.ts";
import { FENCED_PREFIX, fenceOf } from "../../../workload/claim-activities.ts";
import type { Checkers } from "../../environment/checkers.ts";
import type { EventLoop } from "../../environment/event-loop.ts";
import type { Trace } from "../../environment/trace.ts";
import { LIFETIME_PREFIX } from "./lifetime-activity.ts";
import { MEMBER_PREFIX } from "./member-activity.ts";
import { type RecordedClaim, StoreRecorder } from "./store-record.ts";

export class Evidence {
  readonly store: StoreRecorder;
  readonly puts = new KvHistory();
  readonly #loop: EventLoop;
  readonly #trace: Trace;
  readonly #checkers: Checkers;
  readonly #events: CoordinationEvent[] = [];
  readonly #writes: ExecutedWrite[] = [];

  constructor(loop: EventLoop, trace: Trace, checkers: Checkers, namespace: string) {
    this.#loop = loop;
    this.#trace = trace;
    this.#checkers = checkers;
    this.store = new StoreRecorder(() => loop.nowMs, namespace);
    this.store.onChanges = (changes) => this.#written(changes);
    this.store.onDeletion = (revision) => this.record({ type: "namespace-deleted", atMs: loop.nowMs, revision });
    this.store.onClaims = () => this.#checkForDeadlock();
    checkers.onExecuted.push((executed) => this.store.executes(executed));
  }

  record(event: CoordinationEvent): void {
    this.#events.push(event);
    this.#trace.write(JSON.stringify({ ...event, atMs: undefined }));
  }

  /** Records that what the store did from `fromMs` until now was undone. */
  rollBack(fromMs: number): void {
    this.record({ type: "rolled-back", atMs: this.#loop.nowMs, fromMs });
    this.puts.rollBack(fromMs, this.#loop.nowMs);
  }

  /** Runs the checks that need the complete history. */
  finish(): void {
    const { slewRateMax } = this.#checkers;
    const checkers = new CoordinationCheckers({ areAllWritesReported: true, slewRateMax });
    const events = withoutLostEvents(this.#events);
    for (const event of [...events, ...this.#fatesOfClaims(events)]) checkers.record(event);
    for (const { checker, what } of checkers.violations()) this.#checkers.report(checker, what);
    // The client puts the value of such a key again under each new lease.
    const isMember = ({ key }: { readonly key: string }): boolean => key.startsWith(MEMBER_PREFIX);
    const keptValues = new Set(
      this.#events.flatMap((event) =>
        event.type === "put" && event.key.startsWith(LIFETIME_PREFIX) ? event.value : [],
      ),
    );
    new ClientOutcomes((what) => this.#checkers.report("told truth", what)).finish(
      this.puts.operations().filter((put) => !isMember(put)),
      this.#writes.filter((write) => !isMember(write) && !keptValues.has(write.value)),
    );
  }

  #written(changes: readonly SeenChange[]): void {
    this.record({ type: "written", atMs: this.#loop.nowMs, changes });
    for (const { key, value, revision } of changes) {
      if (value === null) continue;
      this.#writes.push({ key, value, revision });
      if (!key.startsWith(FENCED_PREFIX)) continue;
      // This holds for claims from the time that a rollback has undone, too.
      const { client, lock, token } = fenceOf(value);
      if (this.store.granted(client, lock, token)?.endedMs !== Number.POSITIVE_INFINITY)
        this.#checkers.report("fencing", `${client} wrote at ${revision} without holding ${lock} with token ${token}`);
    }
  }

  /**
   * The oldest waiter is the first in all its queues, so only a holder may keep it waiting. Work that does not
   * nest then ends the wait.
   */
  #checkForDeadlock(): void {
    const claims = this.store.claims.filter(({ endedMs }) => endedMs === Number.POSITIVE_INFINITY);
    const oldest = claims.find(({ token }) => token === 0);
    const held = new Set(claims.flatMap(({ token, locks }) => (token === 0 ? [] : locks)));
    if (oldest === undefined || oldest.locks.some((lock) => held.has(lock))) return;
    this.#checkers.report("deadlock", `${oldest.client} waits for ${oldest.locks.join(" and ")}, which nobody holds`);
  }

  /** Finds each grant in the log, and returns when the claims ended there and in which order they were queued. */
  #fatesOfClaims(events: readonly CoordinationEvent[]): CoordinationEvent[] {
    const requests = new Map(events.flatMap((event) => (event.type === "requested" ? [[event.claim, event]] : [])));
    const ids = new Map<RecordedClaim, string>();
    for (const event of events) {
      if (event.type !== "granted") continue;
      const { client = "", lock = "" } = requests.get(event.claim) ?? {};
      const recorded = this.store.granted(client, lock, event.token);
      if (recorded !== null) ids.set(recorded, event.claim);
      else
        this.#checkers.report(
          "told truth",
          `${event.claim} got ${lock} with token ${event.token}, which is not in the log`,
        );
    }
    const { claims } = this.store;
    const names = new Set(claims.flatMap(({ locks }) => locks));
    const queues = [...names].map((name) => claims.filter(({ locks }) => locks.includes(name)));
    const atMs = this.#loop.nowMs;
    return [
      ...[...ids].map(([{ endedMs }, claim]) => ({ type: "revoked" as const, atMs: endedMs, claim })),
      ...queues.map((queue) => ({ type: "queue" as const, atMs, claims: queue.flatMap((one) => ids.get(one) ?? []) })),
    ];
  }
}
