/**
 * Runs one guided story at a time on the real cluster, a step for each click.
 *
 * Invariant: however a story ends, the faults that it injected are healed and its clients are closed before the next
 * story begins.
 *
 * A story's sentences hold only for the cluster that it has set up, so it stops if anybody else changes that cluster.
 */
import { failureMessage } from "../../i18n/error-message.ts";
import { pageTranslatorFor } from "../../i18n/page-messages.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import { inBothLanguages } from "./feed.ts";
import type { Scene, StoryMessage, StoryName } from "./protocol.ts";
import { isRecording, STORIES } from "./stories.ts";
import { type StoryDeps, StoryFailure, StoryTools } from "./story-tools.ts";

interface Run {
  readonly name: StoryName;
  readonly tools: StoryTools;
  readonly steps: AsyncGenerator<Scene, void>;
  readonly ending: AbortController;
}

const NO_STORY: StoryMessage = { type: "story", name: null, step: 0, scene: null, isBusy: false, failure: null };

export class StoryRunner {
  readonly #deps: StoryDeps;
  #run: Run | null = null;
  #shown = NO_STORY;
  /** Resolves when the previous story has been cleaned up. */
  #idle: Promise<unknown> = Promise.resolve();

  constructor(deps: StoryDeps) {
    this.#deps = deps;
  }

  begin(name: StoryName): void {
    this.end();
    const ending = new AbortController();
    const tools = new StoryTools(this.#deps, ending.signal);
    this.#run = { name, ending, tools, steps: STORIES[name](tools) };
    this.#show({ ...NO_STORY, name });
    this.next();
  }

  /** Does nothing while a step is running, so that an impatient click does not skip the next one. */
  next(): void {
    if (this.#run !== null && !this.#shown.isBusy) void this.#advance(this.#run);
  }

  end(): void {
    this.#cleanUp();
    this.#show(NO_STORY);
  }

  event(event: ClusterEvent): void {
    if (this.#run?.tools.isUnplanned(event)) this.interrupt();
  }

  /** Stops a story that acts on the cluster, because the cluster has been changed. */
  interrupt(): void {
    if (this.#run !== null && !isRecording(this.#run.name)) this.#fail(new StoryFailure("story.failed.changed"));
  }

  async #advance(run: Run): Promise<void> {
    this.#show({ ...this.#shown, isBusy: true });
    try {
      await this.#idle;
      const next = await run.steps.next();
      if (run !== this.#run) return;
      if (next.done) this.end();
      else this.#show({ ...this.#shown, step: this.#shown.step + 1, scene: next.value, isBusy: false });
    } catch (error) {
      if (run === this.#run) this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.#cleanUp();
    const failure = inBothLanguages((language) =>
      error instanceof StoryFailure ? pageTranslatorFor(language)(error.key) : failureMessage(language, error),
    );
    this.#show({ ...this.#shown, scene: null, isBusy: false, failure });
  }

  /** Ending the generator runs its `finally` blocks, after the step that is under way. */
  #cleanUp(): void {
    const run = this.#run;
    this.#run = null;
    run?.ending.abort();
    // An event may arrive while another caller injects a fault, so the story's fault ends only after that call.
    this.#idle = this.#idle.then(() => run?.steps.return()).catch(() => undefined);
  }

  #show(message: StoryMessage): void {
    // Each step sets the filter again, because the user may have changed it. The filter ends with the steps.
    const { scene } = this.#shown;
    if (message.scene !== scene && (message.scene?.prefix ?? scene?.prefix) !== undefined)
      this.#deps.filterStore(message.scene?.prefix ?? "");
    this.#shown = message;
    this.#deps.feed.set(message);
  }
}
