/**
 * Detects that this node runs twice, because its data folder was copied and both copies were started
 * (docs/internals/architecture.md, rule 8).
 *
 * Each run of a process has a random `boot` id. A frame with this node's id and incarnation but another boot id comes
 * from a duplicate node or from a previous run, whose frames a congested network may deliver at any time. Only a live
 * duplicate can reply, so:
 *
 * - The node answers a foreign boot id with a presence frame that names that boot id, at most once every 50 ms.
 * - If a presence frame in this node's name names this node's boot id, its sender was alive after this run started.
 *   That sender is a duplicate.
 * - A node that finds a duplicate sends three more presence frames (the farewell), 60 ms apart. Any one of them informs
 *   the duplicate.
 *
 * So both duplicates find out, and a delayed frame of a previous run is never mistaken for a duplicate. Such a frame
 * causes one presence frame, which gets no reply. If frames are lost, the next frame from either side restarts the
 * exchange.
 */
import type { Clock, Timer } from "../../platform/clock.ts";

export const PRESENCE_GAP_MS = 50;
export const FAREWELL_GAP_MS = 60;
const FAREWELLS = 3;

export interface DuplicateWatchOptions {
  readonly clock: Clock;
  /** `answers` is the boot id of the frame that the presence frame replies to. */
  readonly publishPresence: (answers: string) => void;
  /** Called at most once. */
  readonly onDuplicate: () => void;
}

export class DuplicateWatch {
  readonly #options: DuplicateWatchOptions;
  #presenceAtMs = Number.NEGATIVE_INFINITY;
  #timer: Timer | null = null;
  #farewellsLeft = 0;
  #found = false;
  #stopped = false;
  #onSilent: () => void = () => {};
  /** The foreign boot id that was received last. */
  #foreignBoot = "";

  constructor(options: DuplicateWatchOptions) {
    this.#options = options;
  }

  /**
   * Handles a frame with this node's id and incarnation but another boot id. `namesUs` is true if the frame replies to
   * this run.
   */
  handleForeignBoot(boot: string, namesUs: boolean): void {
    if (this.#found || this.#stopped) return;
    this.#foreignBoot = boot;
    if (namesUs) this.#handleDuplicate();
    else this.#answer();
  }

  /** Records a presence frame that the caller published itself. */
  presencePublished(): void {
    this.#presenceAtMs = this.#options.clock.nowMs();
  }

  /** Stops the watch after any farewell has been sent. Nothing is published or called once the promise resolves. */
  async silent(): Promise<void> {
    if (this.#farewellsLeft > 0) {
      await new Promise<void>((resolve) => {
        this.#onSilent = resolve;
      });
    }
    this.stop();
  }

  /** Stops immediately, even during a farewell. */
  stop(): void {
    this.#stopped = true;
    this.#farewellsLeft = 0;
    this.#timer?.cancel();
    this.#timer = null;
    this.#onSilent();
  }

  /** A delayed reply names the latest boot id only. A duplicate will send again, and a previous run needs no reply. */
  #answer(): void {
    if (this.#timer !== null) return;
    const dueMs = this.#presenceAtMs + PRESENCE_GAP_MS;
    if (dueMs <= this.#options.clock.nowMs()) this.#publish();
    else this.#schedule(dueMs, () => this.#publish());
  }

  #handleDuplicate(): void {
    this.#found = true;
    this.#timer?.cancel();
    this.#farewellsLeft = FAREWELLS;
    this.#sendFarewell();
    this.#options.onDuplicate();
  }

  #sendFarewell(): void {
    this.#publish();
    this.#farewellsLeft -= 1;
    if (this.#farewellsLeft === 0) this.#onSilent();
    else this.#schedule(this.#presenceAtMs + FAREWELL_GAP_MS, () => this.#sendFarewell());
  }

  #schedule(atMs: number, action: () => void): void {
    this.#timer = this.#options.clock.at(atMs, () => {
      this.#timer = null;
      action();
    });
  }

  #publish(): void {
    this.#options.publishPresence(this.#foreignBoot);
    this.presencePublished();
  }
}
