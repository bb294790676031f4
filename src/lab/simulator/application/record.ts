/** What one run of an application leaves behind: its story, its counts, its first failure, and a fingerprint that shows whether it repeats. */
import { crc32 } from "node:zlib";
import type { ClaimRequest } from "../../../lib/client/versions/claim-commands.ts";
import { LockKind } from "../../../lib/wire/store-messages.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { SimulateSettings } from "./options.ts";
import type { FailureReason, StoryEvent } from "./story.ts";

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
const EVENTS_MAX = 200_000;

/** A module that has kept the real `randomUUID` makes other ids in each run. That matters only if it changes anything else. */
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g;

export class RunRecord {
  readonly environment: SimulatedEnvironment;
  readonly settings: SimulateSettings;
  readonly events: StoryEvent[] = [];
  readonly counts = { seeds: 1, faults: 0, lostClaims: 0, uncertainWrites: 0 };
  failure: RunFailure | null = null;
  fingerprint = 0;
  readonly #starts = new Map<string, number>();
  /** For each exclusive claim, whether its latest holder still relies on it. */
  readonly #holders = new Map<string, () => boolean>();

  constructor(environment: SimulatedEnvironment, settings: SimulateSettings) {
    this.environment = environment;
    this.settings = settings;
    environment.checkers.onExecuted.push(({ command }) => this.note(Buffer.from(command).toString("latin1")));
  }

  /** The time since the start of the application. */
  get nowMs(): number {
    return this.environment.loop.nowMs - APPLICATION_START_MS;
  }

  get wallMs(): number {
    return Math.floor(this.settings.startAt + this.nowMs);
  }

  /** Returns the generator for the next process of that name. */
  rngFor(name: string): Rng {
    const start = (this.#starts.get(name) ?? 0) + 1;
    this.#starts.set(name, start);
    return this.environment.rng.fork(`${name}#${start}`);
  }

  /** Adds something that must be the same in a second run. */
  note(text: string): void {
    this.fingerprint = crc32(`${this.nowMs} ${text.replace(UUID, "")}`, this.fingerprint);
  }

  tell(who: string, type: StoryEvent["type"], { text = "", ...details }: Partial<StoryEvent> = {}): void {
    if (this.failure !== null) return;
    // Only the first line counts, because the stack of a logged error differs between runs.
    this.note(`${who} ${type} ${text.split("\n", 1)}`);
    if (this.events.length < EVENTS_MAX || type === "fails")
      this.events.push({ atMs: this.nowMs, who, type, text: text.slice(0, TEXT_LENGTH_MAX), ...details });
  }

  /** Ends the run. */
  fail(reason: FailureReason, who: string, details: Partial<RunFailure> = {}): void {
    if (this.failure !== null) return;
    this.tell(who, "fails", { holding: details.holding ?? [] });
    this.failure = { reason, who, ...details };
    this.environment.report("application", reason);
  }

  readonly isLocked = (name: string): boolean => this.#holders.get(`${LockKind.LOCK}${name}`)?.() === true;

  /** Two holders at once would break the application's checks through no fault of its own. */
  checkExclusion({ kind, name: first, otherNames = [], limit }: ClaimRequest, isValid: () => boolean): void {
    if (limit !== undefined) return;
    for (const name of [first, ...otherNames]) {
      if (!this.settings.client.releaseOnDisconnect && this.#holders.get(`${kind}${name}`)?.())
        this.environment.report("exclusion", `${name} has two holders`);
      this.#holders.set(`${kind}${name}`, isValid);
    }
  }
}
