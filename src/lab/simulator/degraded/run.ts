/**
 * Simulates a steady load, far below the capacity of any line, while disks, links and CPUs change their speed. Writers put at a fixed
 * rate without waiting for answers. Another client holds a lock and reads.
 */

import { onAbort } from "../../../lib/client/calls/signals.ts";
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { type LoadClient, times } from "../../greedy/load-client.ts";
import { Rng } from "../../scenario/rng.ts";
import { LoadRun } from "../load-run.ts";
import type { SimulatedNode } from "../node.ts";
import type { SimulationOptions } from "../verdict.ts";
import { commitMs, type DegradedPlan, drawPlan, durationMs, type Episode, putMsMax, settlingMs } from "./plan.ts";
import { progressProblem, type TimedCall } from "./progress.ts";

const CLIENT_HOST = "clients";
/** The lines carry 1 Gbit/s. */
const NODE_RATE = 125_000_000;
const WARM_UP_MS = 1000;
const GET_INTERVAL_MS = 500;
const THROTTLING_PERIOD_MS = 100;
/** Writers raise `callTimeoutMs` to this many syncs, as docs/timing.md advises. */
const SYNCS_PER_CALL_TIMEOUT = 6;

export class DegradedRun extends LoadRun {
  readonly #puts: TimedCall[] = [];
  readonly #gets: TimedCall[] = [];
  readonly #plan: DegradedPlan;
  readonly #rng: Rng;
  #episode: Episode | null = null;
  /** An election takes several syncs, which can outlast calls and claims. */
  #hasKilledLeader = false;

  /** `changes` replaces parts of the plan that the seed draws. */
  constructor(options: SimulationOptions, changes: Partial<DegradedPlan> = {}) {
    const rng = new Rng(`degraded seed ${options.seed}`);
    super(options, { rng, scale: rng.fork("scale"), nodeRate: NODE_RATE });
    this.#plan = { ...drawPlan(options.seed, rng.fork("plan")), ...changes };
    this.#rng = rng.fork("load");
  }

  protected async runLoad(): Promise<void> {
    const { episodes } = this.#plan;
    this.trace.write(`degraded: ${JSON.stringify(this.#plan)}`);
    const holder = this.connect(CLIENT_HOST, this.newHost());
    if (!(await this.finishes(this.#hold(holder), CALL_TIMEOUT_MS))) this.report("claims", "the lock was not granted");
    this.#repeat("the reader", this.#gets, GET_INTERVAL_MS, () => holder.get("absent"));
    this.#startWriters();
    await this.phases.pass(WARM_UP_MS, () => false);
    for (const [at, episode] of episodes.entries())
      if (this.checkers.violations.length === 0) await this.#runEpisode(episode, episodes[at - 1]);
  }

  /** Resolves when the client holds its lock, which it never releases. */
  #hold(client: LoadClient): Promise<void> {
    return new Promise((resolve, reject) => {
      const work = async (lost: AbortSignal): Promise<void> => {
        resolve();
        const reason = await new Promise((onLost) => onAbort(lost, onLost));
        if (!this.#hasKilledLeader) this.report("claims", `the lock was lost: ${reasonOf(reason)}`);
      };
      client.withLock("lock", work).catch(reject);
    });
  }

  #startWriters(): void {
    const { episodes, writers, putsPerSecond, valueBytes } = this.#plan;
    const syncMs = Math.max(...episodes.map(({ slow, of, ms }) => (slow === "disk" && of !== "follower" ? ms : 0)));
    const callTimeoutMs = Math.max(CALL_TIMEOUT_MS, SYNCS_PER_CALL_TIMEOUT * syncMs);
    const value = new Uint8Array(valueBytes);
    for (const name of times(writers, (at) => `writer ${at + 1}`)) {
      const client = this.connect(CLIENT_HOST, this.newHost(), { callTimeoutMs });
      this.#repeat(name, this.#puts, (1000 * writers) / putsPerSecond, () => client.put(name, value));
    }
  }

  #repeat(client: string, calls: TimedCall[], intervalMs: number, call: () => Promise<unknown>): void {
    const timed = { client, startMs: this.loop.nowMs, tookMs: Number.POSITIVE_INFINITY };
    calls.push(timed);
    call().then(
      () => {
        timed.tookMs = this.loop.nowMs - timed.startMs;
        this.operations += 1;
      },
      (error: unknown) => {
        if (!this.#hasKilledLeader) this.report("progress", `a call of ${client} failed: ${reasonOf(error)}`);
      },
    );
    this.loop.after(intervalMs * this.#rng.between(0.5, 1.5), () => this.#repeat(client, calls, intervalMs, call));
  }

  async #runEpisode(episode: Episode, previous: Episode | undefined): Promise<void> {
    const fromMs = this.loop.nowMs + settlingMs(episode, previous);
    const termBefore = this.#term;
    this.#begin(episode);
    await this.phases.pass(durationMs(episode, previous), () => false);
    if (episode.isSpike) return;
    const period = { fromMs, untilMs: this.loop.nowMs };
    const getMs = episode.slow === "disk" ? 0 : commitMs(episode);
    const problem =
      progressProblem(this.#puts, { ...period, msMax: putMsMax(episode) }) ??
      progressProblem(this.#gets, { ...period, msMax: { median: 3 * getMs + 50, longest: 5 * getMs + 400 } });
    if (problem !== null) this.report("progress", problem);
    // A disk that is slower than the others, or still busy with a slow sync, is a reason to hand over once.
    const reasons = Number(episode.slow === "disk" && episode.of === "leader") + Number(previous?.slow === "disk");
    if (!episode.killsLeader && this.#term > termBefore + reasons)
      this.report("stable leader", `the term went from ${termBefore} to ${this.#term}`);
  }

  get #term(): number {
    return Math.max(...this.cluster.nodes.map(({ state }) => state?.term ?? 0));
  }

  #begin(episode: Episode): void {
    const { slow, of, ms, killsLeader } = episode;
    const { nodes, leader } = this.cluster;
    const followers = nodes.filter((node) => node !== leader);
    const chosen = {
      all: nodes,
      leader: leader === null ? [] : [leader],
      follower: followers.slice(0, 1),
      clients: [],
    };
    const victims: readonly SimulatedNode[] = chosen[of];
    this.#episode = episode;
    this.trace.write(`episode ${JSON.stringify(episode)}`);
    if (slow !== "nothing") this.faults[`slow ${slow}`] = (this.faults[`slow ${slow}`] ?? 0) + 1;
    this.conditions.extraHopMs.set(CLIENT_HOST, of === "clients" ? ms / 2 : 0);
    for (const node of nodes) {
      const slowPart = victims.includes(node) ? slow : "nothing";
      node.disk.slowMs = slowPart === "disk" ? ms : 0;
      this.conditions.extraHopMs.set(node.id, slowPart === "link" ? ms / 2 : 0);
      if (slowPart === "cpu")
        this.loop.after(this.#rng.unit() * THROTTLING_PERIOD_MS, () => this.#throttle(node, episode));
    }
    if (!killsLeader || nodes.length < 3) return;
    this.#hasKilledLeader = true;
    leader?.die("kill");
  }

  /** Stops the process for a part of each period, as a CPU quota does. */
  #throttle(node: SimulatedNode, episode: Episode): void {
    if (this.#episode !== episode) return;
    node.host?.pause();
    this.loop.after(episode.ms, () => node.host?.resume());
    this.loop.after(THROTTLING_PERIOD_MS, () => this.#throttle(node, episode));
  }
}
