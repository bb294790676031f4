/**
 * One client process of the coordination workload: the production client on a simulated host, from its start to its
 * death. It reports its pauses and its death to the checkers.
 */

import { type Graft, graftOver } from "../../../../lib/client/graft.ts";
import { abortablePause } from "../../../../lib/platform/signals.ts";
import { DRIFT_MAX } from "../../../../lib/raft/core/types.ts";
import { DEFAULT_NAMESPACE } from "../../../../lib/service/ports/store.ts";
import type { CoordinationEvent } from "../../../checkers/coordination/events.ts";
import type { Rng } from "../../../rng.ts";
import type { ActivityDeps, WorkloadProcess } from "../../../workload/activity.ts";
import type { SimulatedBroker } from "../../environment/broker.ts";
import type { EventLoop } from "../../environment/event-loop.ts";
import { QUIET } from "../../environment/node.ts";
import { SimulatedProcess } from "../../environment/process.ts";
import type { StoreRecorder } from "./store-record.ts";

export interface ProcessDeps {
  readonly loop: EventLoop;
  readonly broker: SimulatedBroker;
  readonly namespace: string;
  readonly ttlMs: number;
  readonly callTimeoutMs: number;
  readonly record: (event: CoordinationEvent) => void;
}

/** The simulator's own activities can also see the process and the store from the inside. */
export interface SimulatedActivityDeps extends ActivityDeps {
  readonly process: ClientProcess;
  readonly store: StoreRecorder;
}

export class ClientProcess extends SimulatedProcess implements WorkloadProcess {
  /** The name of the host, by which link rules find the process. */
  readonly hostName: string;
  readonly name: string;
  readonly graft: Graft;
  readonly releasesOnDisconnect: boolean;
  readonly #deps: ProcessDeps;
  #count = 0;
  #stops = 0;
  #closingMs: number | null = null;
  isClosing = false;
  /** Called when `close` has returned, with the time that it took on the process's clock. */
  onClosed: (tookMs: number) => void = () => undefined;
  /**
   * No further fault of clients hits the process, because that could repair the damage of the
   * last one before it is seen.
   */
  isSpared = false;
  /** Writes a second ephemeral key, if the process has a first one. */
  writeStatus: () => void = () => undefined;
  working = 0;
  busyUntilMs = 0;

  constructor(hostName: string, number: number, rng: Rng, deps: ProcessDeps) {
    const { broker, namespace, ttlMs, callTimeoutMs } = deps;
    super(broker, hostName, rng, { clockRate: 1 + rng.pick([-DRIFT_MAX, 0, DRIFT_MAX]) });
    this.hostName = hostName;
    this.name = `${hostName}#${number}`;
    this.#deps = deps;
    this.releasesOnDisconnect = rng.chance(0.2);
    this.graft = graftOver({
      ...this.clientDeps,
      ...(namespace === DEFAULT_NAMESPACE ? {} : { namespace }),
      name: this.name,
      ttlMs,
      callTimeoutMs,
      releaseOnDisconnect: this.releasesOnDisconnect,
      // The workload's terms can be short enough for the client's warning, which would otherwise reach the terminal.
      logger: QUIET,
    });
  }

  newId(): string {
    this.#count += 1;
    return `${this.name}-${this.#count}`;
  }

  sleep(forMs: number, signal: AbortSignal = new AbortController().signal): Promise<void> {
    return abortablePause(this.host.clock, forMs, signal);
  }

  /** Closes the client, and then exits. */
  close(): void {
    this.isClosing = true;
    this.host.input(async () => {
      const { clock } = this.host;
      this.#closingMs ??= clock.nowMs();
      await this.graft.close();
      this.onClosed(clock.nowMs() - this.#closingMs);
      this.kill();
    });
  }

  override kill(noticedMs?: number, isSilent?: boolean): void {
    this.#record("killed");
    super.kill(noticedMs, isSilent);
  }

  /**
   * Stops the process for `forMs`. Returns false if it is stopped already. If the whole host sleeps, the monotonic
   * clock stands still, so the client may rely on a lost claim for one more TTL. Only fencing protects that time.
   */
  pause(forMs: number, isAsleep: boolean): boolean {
    const { loop, ttlMs } = this.#deps;
    if (this.host.isPaused) return false;
    if (isAsleep) this.host.suspend();
    else this.host.pause();
    this.#record("paused");
    this.#stops += 1;
    const resumed = (): void => {
      this.#stops -= 1;
      if (this.#stops === 0) this.#record("resumed");
    };
    loop.after(forMs, () => {
      this.host.resume();
      if (isAsleep) this.host.clock.at(this.host.clock.nowMs() + ttlMs, resumed);
      else resumed();
    });
    return true;
  }

  #record(type: "paused" | "resumed" | "killed"): void {
    this.#deps.record({ type, atMs: this.#deps.loop.nowMs, client: this.name });
  }
}
