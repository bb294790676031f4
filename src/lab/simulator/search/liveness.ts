/**
 * The phase in which a majority is sound, while the load and the conditions of an episode stay. The bystander must
 * first be served again, and from then on each of its calls must end within a bound. A change of leader or members
 * starts this over, a few times at most.
 */
import { type WaitBounds, waitBounds } from "../../checkers/progress.ts";
import { beginEpisode, delaysOf, type Episode, FULL_SPEED, settlingMs } from "../faults/episodes.ts";
import { BYSTANDER } from "../workloads/bystander.ts";
import type { Workload, WorkloadDeps } from "../workloads/workload.ts";
import { FailedOffers, watchReadsBehindExpiry } from "./known-limits.ts";

const POLL_MS = 50;
/** Under load the check outlasts the period in which a flow window probes. */
const MEASURED_MS = { idle: 1000, loaded: 5000 };
/** The largest surge takes about a minute of the slowest link. */
const SURGE_MS_MAX = 180_000;

/**
 * Resolves to the longest time until the bystander was served again. `count` receives each kind of fault that occurs.
 */
export async function checkLiveness(
  deps: WorkloadDeps,
  workloads: readonly Workload[],
  count: (kind: string) => void,
): Promise<number> {
  const { environment, setup } = deps;
  const liveness = new Liveness(deps, workloads);
  if (setup.workloads.includes("massExpiry")) watchReadsBehindExpiry(deps);
  if (setup.workloads.includes("greedy")) count(`greedy ${setup.greedy.kind}`);
  for (const [at, episode] of setup.episodes.entries()) {
    environment.trace.write(`episode ${JSON.stringify(episode)}`);
    if (episode.slow !== "nothing") count(`slow ${episode.slow}`);
    if (episode.minority) count(`minority ${episode.minority}`);
    const { operatorDone, minority, end } = beginEpisode(deps, episode);
    const offers = new FailedOffers(deps, episode, minority, POLL_MS);
    let isOver = false;
    const checking = episode.isSpike
      ? environment.sleep(200 + episode.ms)
      : operatorDone.then(() => liveness.check(episode, offers, setup.episodes[at - 1]));
    void checking.then(() => {
      isOver = true;
    });
    await environment.pass(Infinity, () => isOver);
    end();
  }
  beginEpisode(deps, FULL_SPEED);
  return liveness.outageMs;
}

class Liveness {
  outageMs = 0;
  readonly #deps: WorkloadDeps;
  readonly #workloads: readonly Workload[];
  readonly #loadMs: number;
  #surges: "due" | "running" | "over" = "due";

  constructor(deps: WorkloadDeps, workloads: readonly Workload[]) {
    this.#deps = deps;
    this.#workloads = workloads;
    this.#loadMs = workloads.reduce((sum, { delayMs = 0 }) => sum + delayMs, 0);
  }

  async check(episode: Episode, offers: FailedOffers, previous = FULL_SPEED): Promise<void> {
    const { environment, setup, progress } = this.#deps;
    const { cluster } = environment;
    const bounds = waitBounds({ ...delaysOf(setup, episode), loadMs: this.#loadMs });
    const termBefore = cluster.term;
    await environment.sleep(settlingMs(episode, previous));
    // Each node that returns may have a higher priority than the leader, or a new disk.
    for (let changes = 0; !(await this.#measure(bounds, offers, await this.#recover(bounds, offers))); changes++)
      if (changes >= setup.nodes) return environment.report("stable leader", "the leader keeps changing");
    if (setup.hasFaults) return;
    const slow = this.#loadMs === 0 ? progress.slow(bounds) : null;
    if (slow !== null) environment.report("progress", slow);
    // A disk that is slower than the others, or still busy with a slow sync, is a reason to hand over once.
    const reasons = Number(episode.slow === "disk" && episode.of === "leader") + Number(previous.slow === "disk");
    if (!episode.minority && cluster.term > termBefore + reasons)
      environment.report("stable leader", `the term went from ${termBefore} to ${cluster.term}`);
  }

  get #leadership(): string {
    const { leader } = this.#deps.environment.cluster;
    return JSON.stringify([
      leader?.instance,
      leader?.state?.term,
      leader?.state?.log.configurations.at(-1)?.configuration,
    ]);
  }

  /** Waits until one leadership has served each kind of call, and resolves to that leadership. */
  async #recover(bounds: WaitBounds, offers: FailedOffers): Promise<string> {
    const { environment, setup, progress } = this.#deps;
    // The last fault may last 16 election timeouts. Elections and the client's longest retry timeouts follow.
    const limitMs = Math.round(15_000 + 25 * setup.timing.electionTimeoutMaxMs + 5 * bounds.put.longest);
    for (let waitedMs = 0, leadership = ""; ; waitedMs += POLL_MS) {
      if (leadership !== this.#leadership) progress.restart(false);
      leadership = this.#leadership;
      offers.poll();
      this.outageMs = Math.max(this.outageMs, waitedMs);
      const kind = progress.unserved(BYSTANDER);
      if (kind === null) return leadership;
      if (waitedMs > limitMs) environment.report("progress", `a sound majority has served no ${kind} in ${limitMs} ms`);
      await environment.sleep(POLL_MS);
    }
  }

  async #surge(): Promise<void> {
    if (this.#surges !== "due") return;
    this.#surges = "running";
    await Promise.all(this.#workloads.map((workload) => workload.surge?.()));
    this.#surges = "over";
  }

  /** Resolves to false if `leadership` has ended first. */
  async #measure(bounds: WaitBounds, offers: FailedOffers, leadership: string): Promise<boolean> {
    const { environment, progress } = this.#deps;
    const { loop } = environment;
    const fromMs = loop.nowMs;
    let untilMs = fromMs + (this.#loadMs > 0 ? MEASURED_MS.loaded : MEASURED_MS.idle) + bounds.put.longest;
    environment.trace.write("the bystander is served");
    progress.restart(true);
    void this.#surge();
    while (loop.nowMs < untilMs || progress.isWaitingSince(untilMs)) {
      await environment.sleep(POLL_MS);
      if (leadership !== this.#leadership) return false;
      offers.poll();
      // The last messages of a surge may still be queued when it ends.
      if (this.#surges === "running") untilMs = Math.max(untilMs, loop.nowMs + bounds.get.longest);
      const isStuck = this.#surges === "running" && loop.nowMs > fromMs + SURGE_MS_MAX;
      const problem = isStuck ? `a surge of load has not ended in ${SURGE_MS_MAX} ms` : progress.late(bounds);
      if (problem !== null) environment.report("progress", problem);
    }
    return true;
  }
}
