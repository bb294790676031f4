/**
 * Chaos that a person has asked for: on the command line, at the prompt, or on the page.
 *
 * Law: one at a time, whoever asked for it, since two would judge each other's faults; what has begun is ended, judged and told, also
 * where the cluster is about to end.
 */
import { randomInt } from "node:crypto";
import { SEED_MAX } from "../../cli/args/flags.ts";
import type { ChaosNote } from "../../cli/commands/chaos-text.ts";
import type { RunningCluster } from "../../cli/environment.ts";
import { formatSpan } from "../../i18n/format.ts";
import type { Say } from "../../i18n/messages.ts";
import type { ChaosReport } from "../chaos/report.ts";
import type { ChaosOptions } from "../chaos/run-chaos.ts";
import type { PromptCommand } from "./prompt-command.ts";

type Asked = Extract<PromptCommand, { type: "chaosOn" }>;

interface Running {
  readonly asked: Asked;
  readonly seed: number;
  readonly sinceMs: number;
  readonly ending: AbortController;
  readonly ended: Promise<void>;
}

export interface ChaosParts {
  readonly cluster: Pick<RunningCluster, "chaos">;
  readonly say: Say;
  readonly nowMs: () => number;
  readonly tell: (note: ChaosNote) => void;
  readonly fail: (error: unknown) => void;
}

/** Tells of all but its end. What else is on its timeline is told as events of the cluster. */
export function toldChaos(
  cluster: ChaosParts["cluster"],
  options: ChaosOptions & { readonly seed: number },
  tell: ChaosParts["tell"],
): Promise<ChaosReport> {
  const { level, seed } = options;
  tell({ type: "chaosBegins", level, seed });
  return cluster.chaos({
    ...options,
    onTimeline(entry) {
      if (entry.type === "calm") tell({ type: "chaosCalm" });
      if (entry.type === "violation") tell({ type: "chaosViolation", checker: entry.checker, what: entry.what });
    },
  });
}

/** By cluster: each place where commands are taken has a desk of its own. */
const running = new WeakMap<ChaosParts["cluster"], Running>();

/** Ends what goes on in this cluster, whoever asked for it. Resolves once its verdict is told. */
export async function endChaos(cluster: ChaosParts["cluster"]): Promise<void> {
  const current = running.get(cluster);
  current?.ending.abort();
  await current?.ended;
}

export class ChaosDesk {
  readonly #parts: ChaosParts;

  constructor(parts: ChaosParts) {
    this.#parts = parts;
  }

  get #running(): Running | null {
    return running.get(this.#parts.cluster) ?? null;
  }

  begin(asked: Asked): string[] {
    const { say, nowMs } = this.#parts;
    if (this.#running !== null) return [say("prompt.chaosAlready", { level: this.#running.asked.level })];
    const seed = asked.seed ?? randomInt(SEED_MAX);
    const ending = new AbortController();
    const ended = this.#run(asked, seed, ending.signal);
    running.set(this.#parts.cluster, { asked, seed, ending, sinceMs: nowMs(), ended });
    return [];
  }

  end(): string[] {
    const { say } = this.#parts;
    if (this.#running === null) return [say("prompt.chaosNone")];
    this.#running.ending.abort();
    return [say("prompt.chaosEnds")];
  }

  status(): string[] {
    if (this.#running === null) return [];
    const { asked, seed, sinceMs } = this.#running;
    const time = formatSpan(this.#parts.nowMs() - sinceMs);
    return [this.#parts.say("prompt.chaosRuns", { level: asked.level, seed, time })];
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** As `endChaos`. */
  close(): Promise<void> {
    return endChaos(this.#parts.cluster);
  }

  async #run({ level, forMs }: Asked, seed: number, signal: AbortSignal): Promise<void> {
    const { cluster, tell, fail } = this.#parts;
    const lasting = forMs === null ? {} : { durationMs: forMs };
    try {
      tell({ type: "chaosEnded", report: await toldChaos(cluster, { level, seed, signal, ...lasting }, tell) });
    } catch (error) {
      fail(error);
    } finally {
      running.delete(cluster);
    }
  }
}
