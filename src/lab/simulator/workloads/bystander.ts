/**
 * The modest client of every run. It writes, reads, watches and holds a lock, and tells the progress
 * checker how long each takes.
 */

import { type Grant, remainingMsOf } from "../../../lib/client/claims/work.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { LEASE_TTL_MS } from "../../../lib/client/lease/lease-ttl.ts";
import { onAbort } from "../../../lib/platform/signals.ts";
import { waitBounds } from "../../checkers/progress.ts";
import { CLIENT_HOST, delaysOf, FULL_SPEED, patientTimeoutMs } from "../faults/episodes.ts";
import { Loops, type Workload } from "./workload.ts";

export const BYSTANDER = "bystander";
/** A short lease is lost in less virtual time than the default one. */
const TTL_MS_MIN = 1500;

export class BystanderWorkload extends Loops implements Workload {
  #graft: Graft | null = null;
  #written = 0;
  #watched = 0;
  /** The acknowledged puts that the watch has not shown. */
  readonly #unseen = new Map<number, () => void>();

  start(): void {
    const { environment, setup, progress, rng } = this.deps;
    const { put, get } = waitBounds({ ...delaysOf(setup, FULL_SPEED), loadMs: 0 });
    const isSlowed = setup.episodes.some(({ ms }) => ms > 0);
    const { electionTimeoutMaxMs } = setup.timing;
    const ttlMs = Math.ceil(
      Math.max(isSlowed ? LEASE_TTL_MS : TTL_MS_MIN, 3 * get.longest, put.longest, electionTimeoutMaxMs),
    );
    const graft = environment.connect(CLIENT_HOST, { ttlMs, callTimeoutMs: patientTimeoutMs(setup) });
    const pauseMs = (): number =>
      rng.between(0.5, 1.5) * (progress.isMeasuring ? put.longest / 2 : Math.max(400, electionTimeoutMaxMs));
    this.#graft = graft;
    void this.repeat("the bystander's put", () => this.#put(graft), pauseMs);
    void this.repeat(
      "the bystander's get",
      () => graft.kv.get(BYSTANDER).then(progress.begin(BYSTANDER, "get")),
      pauseMs,
    );
    void this.repeat("the bystander's watch", () => this.#watch(graft));
    void this.repeat("the bystander's lock", () => graft.locks.request(BYSTANDER, (grant) => this.#hold(grant, ttlMs)));
  }

  override stop(): void {
    super.stop();
    if (this.#graft !== null) void this.attempt("the bystander's close", this.#graft.close());
  }

  async #put({ kv }: Graft): Promise<void> {
    const { progress } = this.deps;
    const number = ++this.#written;
    await kv.put(BYSTANDER, String(number)).then(progress.begin(BYSTANDER, "put"));
    this.#unseen.set(number, progress.begin(BYSTANDER, "watch"));
    this.#seen(this.#watched);
  }

  async #watch({ kv }: Graft): Promise<void> {
    for await (const batch of kv.watch({ prefix: BYSTANDER }))
      for (const entry of batch.type === "reset" ? batch.entries : batch.changes.filter((one) => one.type === "put"))
        this.#seen(Number(entry.string()));
  }

  #seen(watched: number): void {
    this.#watched = watched;
    for (const [number, end] of this.#unseen) if (number <= watched && this.#unseen.delete(number)) end();
  }

  async #hold(grant: Grant, ttlMs: number): Promise<void> {
    const { environment, progress } = this.deps;
    const cancel = onAbort(grant.lost, (reason) => {
      if (this.isStopped) return;
      const what = `the bystander lost its lock: ${String(reason)}`;
      if (this.deps.setup.mayFail) progress.lost(what);
      else environment.report("progress", what);
    });
    while (!grant.signal.aborted) {
      const renewed = progress.begin(BYSTANDER, "renewal");
      const beforeMs = remainingMsOf(grant);
      await environment.sleep(ttlMs / 10);
      if (remainingMsOf(grant) > Math.max(beforeMs, 0.7 * ttlMs)) renewed();
    }
    cancel();
  }
}
