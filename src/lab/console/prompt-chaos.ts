/**
 * Starts and stops chaos for a user: from the command line, the prompt or the dashboard.
 *
 * Only one chaos run is active per cluster, because each run would be checked against the other's faults. A run that
 * has started is always ended, checked and reported, even if the cluster is about to stop.
 */
import { randomInt } from "node:crypto";
import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import type { ChaosReport } from "../chaos/report.ts";
import type { ChaosOptions } from "../chaos/run-chaos.ts";
import type { ChaosNote } from "./chaos-text.ts";
import { type PromptCommand, SEED_MAX } from "./prompt-command.ts";
import type { RunningCluster } from "./running-cluster.ts";

type ChaosRequest = Extract<PromptCommand, { type: "chaosOn" }>;

interface Running {
  readonly request: ChaosRequest;
  readonly seed: number;
  readonly sinceMs: number;
  readonly ending: AbortController;
  readonly ended: Promise<void>;
}

export interface ChaosControlDeps {
  readonly cluster: Pick<RunningCluster, "chaos">;
  readonly translate: Translate;
  readonly nowMs: () => number;
  readonly emit: (note: ChaosNote) => void;
  readonly fail: (error: unknown) => void;
}

/**
 * Runs chaos and emits its notes, except for `chaosEnded`. The other entries of its timeline appear as cluster events.
 */
export function runReportedChaos(
  cluster: ChaosControlDeps["cluster"],
  options: ChaosOptions & { readonly seed: number },
  emit: ChaosControlDeps["emit"],
): Promise<ChaosReport> {
  const { level, seed } = options;
  emit({ type: "chaosBegins", level, seed });
  return cluster.chaos({
    ...options,
    onTimeline(entry) {
      if (entry.type === "calm") emit({ type: "chaosCalm" });
      if (entry.type === "violation") emit({ type: "chaosViolation", checker: entry.checker, what: entry.what });
    },
  });
}

/**
 * The active run of each cluster. It is shared because the prompt and the dashboard each have their own `ChaosControl`.
 */
const running = new WeakMap<ChaosControlDeps["cluster"], Running>();

/** Ends the cluster's chaos run, wherever it was started. Resolves after its verdict has been emitted. */
export async function endChaos(cluster: ChaosControlDeps["cluster"]): Promise<void> {
  const current = running.get(cluster);
  current?.ending.abort();
  await current?.ended;
}

export class ChaosControl {
  readonly #deps: ChaosControlDeps;

  constructor(deps: ChaosControlDeps) {
    this.#deps = deps;
  }

  get #running(): Running | null {
    return running.get(this.#deps.cluster) ?? null;
  }

  begin(request: ChaosRequest): string[] {
    const { translate, nowMs } = this.#deps;
    if (this.#running !== null) return [translate("prompt.chaosAlready", { level: this.#running.request.level })];
    const seed = request.seed ?? randomInt(SEED_MAX);
    const ending = new AbortController();
    const ended = this.#run(request, seed, ending.signal);
    running.set(this.#deps.cluster, { request, seed, ending, sinceMs: nowMs(), ended });
    return [];
  }

  end(): string[] {
    const { translate } = this.#deps;
    if (this.#running === null) return [translate("prompt.chaosNone")];
    this.#running.ending.abort();
    return [translate("prompt.chaosEnds")];
  }

  status(): string[] {
    if (this.#running === null) return [];
    const { request, seed, sinceMs } = this.#running;
    const { translate, nowMs } = this.#deps;
    const time = formatSpan(nowMs() - sinceMs, translate.language);
    return [translate("prompt.chaosRuns", { level: request.level, seed, time })];
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Calls `endChaos` for this cluster. */
  close(): Promise<void> {
    return endChaos(this.#deps.cluster);
  }

  async #run({ level, forMs }: ChaosRequest, seed: number, signal: AbortSignal): Promise<void> {
    const { cluster, emit, fail } = this.#deps;
    const lasting = forMs === null ? {} : { durationMs: forMs };
    try {
      emit({ type: "chaosEnded", report: await runReportedChaos(cluster, { level, seed, signal, ...lasting }, emit) });
    } catch (error) {
      fail(error);
    } finally {
      running.delete(cluster);
    }
  }
}
