/**
 * Notices the causes of two known limits of the product, and reports them to the progress checker. It only observes, so
 * the run of a seed stays the same.
 */
import { TOO_LATE } from "../../../lib/node/server/flow/read-scheduler.ts";
import type { Transfer } from "../../../lib/raft/core/state.ts";
import { createCallerCodec } from "../../../lib/wire/client-codec.ts";
import { CLIENT_HOST, delaysOf, type Episode } from "../faults/episodes.ts";
import type { FaultyMinority } from "../faults/minority.ts";
import { BYSTANDER } from "../workloads/bystander.ts";
import type { WorkloadDeps } from "../workloads/workload.ts";

const CODEC = createCallerCodec();

/**
 * A read's time on the leader counts from its arrival, and includes the wait until a mass expiry has been applied. So
 * the read can be too late when it enters the queue, and the leader refuses it. The bystander is the only reader on its
 * host.
 */
export function watchReadsBehindExpiry({ environment, progress }: WorkloadDeps): void {
  environment.checkers.onBacklogSlice.push((instance) => {
    if (instance === environment.cluster.leader?.instance) progress.leaderWorksOnExpiry();
  });
  environment.onDelivery.push((to, bytes) => {
    if (to === CLIENT_HOST && isTooLate(bytes)) progress.getRefusedAsLate(BYSTANDER);
  });
}

function isTooLate(bytes: Uint8Array): boolean {
  const decoded = CODEC.decodeResponse(bytes);
  return decoded.ok && decoded.response.type === "error" && decoded.response.message === TOO_LATE.message;
}

/**
 * A leader counts a follower as alive for an election timeout after its last answer. So it may offer leadership to a
 * node of higher priority that has just failed, and then refuses writes until that transfer times out.
 */
export class FailedOffers {
  readonly #deps: WorkloadDeps;
  readonly #minority: FaultyMinority | null;
  /** The shortest election timeout on the slowest clock. */
  readonly #timeoutMs: number;
  /** A node's last answer may arrive after its failure, and `poll` sees an offer only some time after it began. */
  readonly #marginMs: number;
  #latest: Transfer | null = null;

  /** `poll` must be called every `pollMs`. */
  constructor(deps: WorkloadDeps, episode: Episode, minority: FaultyMinority | null, pollMs: number) {
    const { timing, driftMax } = deps.setup;
    const { networkMs, spikeMs } = delaysOf(deps.setup, episode);
    this.#deps = deps;
    this.#minority = minority;
    this.#timeoutMs = timing.electionTimeoutMinMs / (1 - driftMax);
    this.#marginMs = networkMs + spikeMs + pollMs;
  }

  poll(): void {
    const state = this.#deps.environment.cluster.leader?.state;
    if (state?.role.name !== "leader") return;
    const { transfer, progress } = state.role;
    if (transfer === null || transfer === this.#latest) return;
    this.#latest = transfer;
    const isByPriority = (progress.get(transfer.to)?.priority ?? 0) > state.priority;
    const failedForMs = this.#minority?.failedForMs(transfer.to) ?? null;
    const hasJustFailed = failedForMs !== null && failedForMs < this.#timeoutMs + this.#marginMs;
    if (isByPriority && hasJustFailed) this.#deps.progress.offeredToFailedNode(this.#timeoutMs);
  }
}
