/**
 * A simulated client that makes many puts at once, so that they travel in groups. Each put has a key of its own, and
 * its outcome enters the history. The revisions must follow the order of the calls.
 */

import { kvOver } from "../../../lib/client/session/connect.ts";
import type { KvClient } from "../../../lib/client/session/kv-client.ts";
import { sharedController } from "../../../lib/platform/signals.ts";
import { answersFrom } from "../../../lib/wire/client-batches.ts";
import { createCallerCodec } from "../../../lib/wire/client-codec.ts";
import type { KvHistory, KvOutcome } from "../../checkers/history.ts";
import type { Rng } from "../../rng.ts";
import { outcomeOfError } from "../../workload/client-call.ts";
import { times } from "../../workload/greedy/load-client.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import { SimulatedProcess } from "../environment/process.ts";
import type { FaultTools } from "../faults/tools.ts";

const NAME = "burst";
/** The window of an idle leader admits about half of these, and the others wait in its queue. */
const PUTS_MAX = 64;
const GIVEN_UP = new Error("the caller has given up");
const CODEC = createCallerCodec();

const holdsFailure = (bytes: Uint8Array): boolean =>
  (answersFrom(bytes) ?? []).some(({ response }) => {
    const decoded = CODEC.decodeResponse(response);
    return decoded.ok && decoded.response.type === "error";
  });

export class BurstClient {
  readonly #environment: SimulatedEnvironment;
  readonly #history: KvHistory;
  readonly #rng: Rng;
  readonly #process: SimulatedProcess;
  readonly #client: KvClient;
  #puts = 0;
  /** Aborts the puts of the burst that is under way. */
  #burst: AbortController | null = null;

  constructor(environment: SimulatedEnvironment, history: KvHistory, rng: Rng, callTimeoutMs: number) {
    this.#environment = environment;
    this.#history = history;
    this.#rng = rng;
    this.#process = new SimulatedProcess(environment.broker, NAME, rng);
    this.#client = kvOver({ ...this.#process.clientDeps, callTimeoutMs }).client;
    // A false "not executed" shows only if the caller gives up before a retry has found the result.
    environment.onDelivery.push((to, bytes) => {
      if (to === NAME && holdsFailure(bytes) && rng.chance(0.5))
        this.#process.host.inputAfter(1, () => this.#burst?.abort(GIVEN_UP));
    });
  }

  /** Often the leader then hands over, so that it keeps the first commands of a group and refuses the others. */
  burst(tools: FaultTools): string | null {
    if (this.#burst !== null) return null;
    const burst = sharedController();
    this.#burst = burst;
    const count = 2 + this.#rng.below(PUTS_MAX - 1);
    this.#process.host.inputAfter(0, () => void this.#putAll(count, burst.signal));
    if (this.#rng.chance(0.6))
      tools.set({
        node: null,
        messageType: "appendEntries",
        within: 0.01,
        run: (leader) => leader.transferLeadership(null),
      });
    return `of ${count} puts`;
  }

  async #putAll(count: number, signal: AbortSignal): Promise<void> {
    const outcomes = await Promise.all(times(count, () => this.#put(signal)));
    this.#burst = null;
    const revisions = outcomes.flatMap((outcome) => (outcome.type === "done" ? [outcome.revision ?? 0] : []));
    if (!this.#history.hasRollbacks && revisions.some((revision, at) => revision <= (revisions[at - 1] ?? 0)))
      this.#environment.report("client", `the puts of a burst were executed out of order: at ${revisions.join(", ")}`);
  }

  async #put(signal: AbortSignal): Promise<KvOutcome> {
    const environment = this.#environment;
    const key = `b${++this.#puts}`;
    const id = this.#history.begin(NAME, key, { type: "put", value: key }, environment.loop.nowMs);
    const onBug = (error: unknown): void => environment.report("client", `a client threw ${String(error)}`);
    const outcome = await this.#client.put(key, key, { signal }).then(
      (revision): KvOutcome => ({ type: "done", revision }),
      (error: unknown): KvOutcome =>
        error === GIVEN_UP ? { type: "refused", code: "ABORTED" } : outcomeOfError(error, onBug),
    );
    this.#history.end(id, outcome, environment.loop.nowMs);
    return outcome;
  }
}
