/** What one run of an application leaves behind: its story, its tally and its first failure. */
import type { ClaimRequest } from "../../../lib/client/values/claim-request.ts";
import { invalidOption } from "../../../lib/errors.ts";
import type { Clock } from "../../../lib/platform/clock.ts";
import { WAIT_MS_MAX } from "../../../lib/raft/core/types.ts";
import { LockKind } from "../../../lib/wire/store-messages.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import { assertionIn, ErrorOrigins, errorLineOf, errorTextOf, isProgrammingError } from "./blame.ts";
import { digestOf } from "./digest.ts";
import type { SimulateSettings } from "./options.ts";
import { type CallOutcome, type FailureReason, isFaultEvent, type StoryEvent } from "./story.ts";
import { emptyTally, type Tally } from "./tally.ts";

export interface RunFailure {
  readonly reason: FailureReason;
  readonly who: string;
  readonly cause?: unknown;
  /** Describes a failure that has no cause. */
  readonly detail?: string;
  readonly holding?: readonly string[];
}

/** By this time of the event loop, the cluster has a leader and the application starts. */
export const APPLICATION_START_MS = 3000;

const TEXT_LENGTH_MAX = 200;
const OUTCOME_LENGTH_MAX = 100;
/**
 * Beyond this many events, only the faults and `ALWAYS_KEPT` are recorded. Their number is bounded by the length of the
 * run, because faults are planned and a restart takes time.
 */
const EVENTS_MAX = 200_000;
const ALWAYS_KEPT: readonly StoryEvent["type"][] = ["starts", "wakes", "stopped", "wokenDead", "allStop", "fails"];
const POLL_MS = 20;

export class RunRecord {
  readonly environment: SimulatedEnvironment;
  readonly settings: SimulateSettings;
  readonly events: StoryEvent[] = [];
  readonly tally: Tally = { ...emptyTally(), seeds: 1 };
  /** The processes of this run, by the clock that their clients use. */
  readonly processes = new Map<Clock, { onResume(): void }>();
  /** The TTLs of the clients' leases, and the time limits of their calls. */
  readonly clientLimitsMs = new Set<number>();
  readonly errors = new ErrorOrigins();
  failure: RunFailure | null = null;
  /** True from the last stop of the replicas on. */
  isEnding = false;
  /** When `check` returned, or null. */
  checkedAtMs: number | null = null;
  /** The event that marks where the record became full. */
  #full: StoryEvent | null = null;
  /** What the first call of `connect` has named. */
  #store: Readonly<Record<"cluster" | "namespace", unknown>> | undefined;
  readonly #starts = new Map<string, number>();
  /** For each exclusive claim, whether its latest holder still relies on it. */
  readonly #holders = new Map<string, { readonly isValid: () => boolean; readonly mayEndUnnoticed: boolean }>();

  constructor(environment: SimulatedEnvironment, settings: SimulateSettings) {
    this.environment = environment;
    this.settings = settings;
  }

  /** The time since the start of the application. */
  get nowMs(): number {
    return this.environment.loop.nowMs - APPLICATION_START_MS;
  }

  get wallMs(): number {
    return Math.floor(this.settings.startAt + this.nowMs);
  }

  /**
   * True once time has passed since `check` returned. The run then goes on only for the assertions that `check` has not
   * awaited, so what else the application does must not change the verdict.
   */
  get isAfterCheck(): boolean {
    return this.checkedAtMs !== null && this.nowMs > this.checkedAtMs;
  }

  /** Returns the generator for the next process of that name. */
  rngFor(name: string): Rng {
    const start = (this.#starts.get(name) ?? 0) + 1;
    this.#starts.set(name, start);
    return this.environment.rng.fork(`${name}#${start}`);
  }

  /** A call may have no time limit. */
  noteClientLimit(limitMs: number): void {
    if (limitMs <= WAIT_MS_MAX) this.clientLimitsMs.add(limitMs);
  }

  async waitWhile(limitMs: number, condition: () => boolean): Promise<void> {
    for (let ms = 0; condition() && ms < limitMs; ms += POLL_MS) await this.environment.sleep(POLL_MS);
  }

  /** A digest of a large value is expensive, so only the runs that repeat a failure get one. */
  digestOf(value: unknown): string {
    return this.settings.isForStory ? digestOf(value) : "";
  }

  /** Returns the event, or null if the story is over or has no room for it. */
  tell(who: string, type: StoryEvent["type"], { text = "", ...details }: Partial<StoryEvent> = {}): StoryEvent | null {
    if (this.failure !== null || (this.isAfterCheck && type !== "fails")) return null;
    if (this.events.length >= EVENTS_MAX && !ALWAYS_KEPT.includes(type) && !isFaultEvent({ type, ...details })) {
      this.#countOmitted();
      return null;
    }
    const digest = details.digest ?? this.digestOf(text);
    const event = { atMs: this.nowMs, who, type, text: text.slice(0, TEXT_LENGTH_MAX), ...details, digest };
    this.events.push(event);
    return event;
  }

  #countOmitted(): void {
    if (this.#full === null) {
      this.#full = { atMs: this.nowMs, who: "test", type: "recordFull", text: String(EVENTS_MAX) };
      this.events.push(this.#full);
    }
    this.#full.omitted = (this.#full.omitted ?? 0) + 1;
  }

  /**
   * Adds to the event of a call how the call has ended. The text of a large result is expensive, so only the runs that
   * repeat a failure call `describe`.
   */
  tellOutcome(
    event: StoryEvent | null,
    kind: Pick<CallOutcome, "type" | "meaning">,
    value: unknown,
    describe: () => string,
  ): void {
    if (event === null || this.failure !== null || !this.settings.isForStory) return;
    const text = describe();
    const shown = text.length > OUTCOME_LENGTH_MAX ? `${text.slice(0, OUTCOME_LENGTH_MAX)}…` : text;
    event.outcome = { ...kind, text: shown, digest: digestOf(value), afterMs: this.nowMs - event.atMs };
  }

  /** Ends the run, unless the failure no longer counts. */
  fail(reason: FailureReason, who: string, details: Partial<RunFailure> = {}): void {
    if (this.failure !== null) return;
    if (this.isAfterCheck && !countsAfterCheck(who, details.cause)) {
      // Such an error may have come before an assertion, as when a key that should exist is null.
      if (who === "check" && isProgrammingError(details.cause))
        this.tally.errorAfterCheck ??= errorLineOf(errorTextOf(details.cause));
      return;
    }
    this.tell(who, "fails", { holding: details.holding ?? [] });
    this.failure = { reason, who, ...details };
    this.environment.report("application", reason);
  }

  readonly isLocked = (name: string): boolean => this.#holders.get(`${LockKind.LOCK}${name}`)?.isValid() === true;

  /**
   * Two holders at once would break the application's checks through no fault of its own. With `mayEndUnnoticed`, as
   * under `releaseOnDisconnect`, the claim may pass on while its holder still relies on it.
   */
  checkExclusion(request: ClaimRequest, isValid: () => boolean, mayEndUnnoticed: boolean): void {
    const { kind, name: first, otherNames = [], limit } = request;
    if (limit !== undefined) return;
    for (const name of [first, ...otherNames]) {
      const previous = this.#holders.get(`${kind}${name}`);
      if (previous?.isValid() && !previous.mayEndUnnoticed)
        this.environment.report("exclusion", `${name} has two holders`);
      this.#holders.set(`${kind}${name}`, { isValid, mayEndUnnoticed });
    }
  }

  /**
   * The simulated cluster has one store, which stands for any cluster and namespace. The keys of a
   * second one would mix with it.
   * @throws GraftError INVALID_OPTION
   */
  checkOneStore(cluster: string, namespace: string | undefined): void {
    const given = { cluster, namespace };
    this.#store ??= given;
    for (const option of ["cluster", "namespace"] as const)
      if (given[option] !== this.#store[option])
        throw invalidOption(
          option,
          given[option],
          `${this.#store[option]}, because a simulation has only one ${option}`,
        );
  }
}

/**
 * The nodes may still be applying what `check` has written, so their failures count. The assertion of a fake does not,
 * because a fake that watches the replicas would only notice that they have stopped.
 */
const countsAfterCheck = (who: string, cause: unknown): boolean =>
  who === "check" ? assertionIn(cause) !== undefined : who === "cluster" || who === "stateMachine";
