/**
 * A client process on a real connection to NATS. It shares the thread of its caller, but all its timers and messages
 * pass through one gate, so it can be paused and killed by itself. After a pause, timers run before messages, as they
 * do in Node's event loop.
 */
import { connectNats, type NatsOptions } from "../../../lib/nats/connection.ts";
import type { NatsLink } from "../../../lib/nats/link.ts";
import type { Clock, Timer, WallClock } from "../../../lib/platform/clock.ts";
import { realClock } from "../../../lib/platform/real-clock.ts";
import { FaultyLink } from "../../faults/faulty-link.ts";
import { GatedLink } from "../../faults/gated-link.ts";
import type { ScenarioProcess } from "../../workload/clients/process.ts";

export interface LiveProcessOptions {
  readonly cluster: string;
  readonly nats: NatsOptions;
  readonly random: () => number;
}

type Phase = "timer" | "input";
type ConnectionFault = "clogged" | "disconnected";

export class LiveClientProcess implements ScenarioProcess {
  readonly cluster: string;
  readonly random: () => number;
  readonly link: NatsLink;
  readonly #faulty: FaultyLink;
  /** The active faults of the connection, each under the timer that ends it. */
  readonly #faults = new Map<Timer, ConnectionFault>();
  readonly #timers = new Set<Timer>();
  readonly #waiting: Record<Phase, (() => void)[]> = { timer: [], input: [] };
  #state: "running" | "paused" | "dead" = "running";

  private constructor({ cluster, random }: LiveProcessOptions, faulty: FaultyLink) {
    this.cluster = cluster;
    this.random = random;
    this.#faulty = faulty;
    this.link = new GatedLink(faulty, { input: (callback) => this.input(callback), output: (send) => send() });
  }

  /** @throws GraftError NATS_UNREACHABLE, NATS_REFUSED */
  static async start(options: LiveProcessOptions): Promise<LiveClientProcess> {
    const { cluster: clusterName, nats, random } = options;
    const connect = (): Promise<NatsLink> => connectNats(nats);
    const deps = { clusterName, nodeId: "client", connect, codec: () => null, random };
    return new LiveClientProcess(options, new FaultyLink(deps, await connect()));
  }

  readonly clock: Clock & WallClock = {
    nowMs: realClock.nowMs,
    wallMs: realClock.wallMs,
    at: (atMs, callback) => this.#timer(atMs, callback),
    afterInput: (callback) => realClock.afterInput(() => this.input(callback)),
  };

  input(callback: () => void): void {
    this.#run("input", callback);
  }

  pause(): void {
    if (this.#state === "running") this.#state = "paused";
  }

  resume(): void {
    if (this.#state !== "paused") return;
    this.#state = "running";
    for (const phase of ["timer", "input"] as const)
      for (const callback of this.#waiting[phase].splice(0)) this.#run(phase, callback);
  }

  async kill(): Promise<void> {
    if (this.#state === "dead") return;
    this.#state = "dead";
    for (const timer of [...this.#timers, ...this.#faults.keys()]) timer.cancel();
    await this.#faulty.close();
  }

  clog(forMs: number): void {
    this.#begin("clogged", forMs);
  }

  disconnect(forMs: number): void {
    this.#begin("disconnected", forMs);
  }

  #begin(fault: ConnectionFault, forMs: number): void {
    if (this.#state === "dead") return;
    const timer = realClock.at(realClock.nowMs() + forMs, () => {
      this.#faults.delete(timer);
      this.#applyFaults();
    });
    this.#faults.set(timer, fault);
    this.#applyFaults();
  }

  #applyFaults(): void {
    const active = new Set(this.#faults.values());
    this.#faulty.setFaults({ links: [], clogged: active.has("clogged"), disconnected: active.has("disconnected") });
  }

  #run(phase: Phase, callback: () => void): void {
    if (this.#state === "running") callback();
    else if (this.#state === "paused") this.#waiting[phase].push(callback);
  }

  #timer(atMs: number, callback: () => void): Timer {
    if (this.#state === "dead") return { cancel: () => undefined };
    // A timer that is no longer in the set has been cancelled, perhaps while it waited for the end of a pause.
    const fire = (): void => void (this.#timers.delete(timer) && callback());
    const timer = realClock.at(atMs, () => this.#run("timer", fire));
    this.#timers.add(timer);
    return {
      cancel: () => {
        this.#timers.delete(timer);
        timer.cancel();
      },
    };
  }
}
