/**
 * A client process on a real connection to NATS. It shares the thread of its caller, but all its timers and messages
 * pass through one gate, so it can be paused and killed by itself. After a pause, timers run before messages, as they do
 * in Node's event loop.
 */
import { connectNats, type NatsOptions } from "../../../lib/nats/connection.ts";
import { realClock } from "../../../lib/platform/real-clock.ts";
import type { Clock, Timer, WallClock } from "../../../lib/raft/ports/clock.ts";
import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../../lib/raft/ports/nats-link.ts";
import { FaultyLink } from "../../faults/faulty-link.ts";
import type { ScenarioProcess } from "../clients/process.ts";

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
  /** The timer that ends each active fault of the connection. */
  readonly #faults = new Map<ConnectionFault, Timer>();
  readonly #timers = new Set<Timer>();
  readonly #waiting: Record<Phase, (() => void)[]> = { timer: [], input: [] };
  #state: "running" | "paused" | "dead" = "running";

  private constructor({ cluster, random }: LiveProcessOptions, faulty: FaultyLink) {
    this.cluster = cluster;
    this.random = random;
    this.#faulty = faulty;
    this.link = new GatedLink(faulty, this);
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

  get isRunning(): boolean {
    return this.#state === "running";
  }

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
    for (const timer of [...this.#timers, ...this.#faults.values()]) timer.cancel();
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
    const end = (): void => {
      this.#faults.delete(fault);
      this.#applyFaults();
    };
    this.#faults.get(fault)?.cancel();
    this.#faults.set(fault, realClock.at(realClock.nowMs() + forMs, end));
    this.#applyFaults();
  }

  #applyFaults(): void {
    const [clogged, disconnected] = [this.#faults.has("clogged"), this.#faults.has("disconnected")];
    this.#faulty.setFaults({ links: [], clogged, disconnected });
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

/** Delivers everything that a link reports as input of a process. */
class GatedLink implements NatsLink {
  readonly #inner: NatsLink;
  readonly #process: LiveClientProcess;

  constructor(inner: NatsLink, process: LiveClientProcess) {
    this.#inner = inner;
    this.#process = process;
  }

  get servers(): readonly string[] {
    return this.#inner.servers;
  }

  get isUp(): boolean {
    return this.#inner.isUp;
  }

  get connection(): string {
    return this.#inner.connection;
  }

  get payloadBytesMax(): number {
    return this.#inner.payloadBytesMax;
  }

  publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    return this.#inner.publish(subject, bytes, reply);
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription {
    const receive = (frame: LinkFrame): void => {
      // The bytes are a view of the socket's buffer, so a frame that has to wait needs a copy.
      const { subject, reply, isNoResponders, bytes } = frame;
      const kept = this.#process.isRunning ? frame : { subject, reply, isNoResponders, bytes: Uint8Array.from(bytes) };
      this.#process.input(() => onFrame(kept));
    };
    return this.#inner.subscribe(subject, receive, (reason) => this.#process.input(() => onRefused(reason)), queue);
  }

  newInbox(): string {
    return this.#inner.newInbox();
  }

  async flush(): Promise<void> {
    await this.#inner.flush().finally(() => new Promise<void>((resolve) => this.#process.input(resolve)));
  }

  watch(watcher: LinkWatcher): void {
    const process = this.#process;
    this.#inner.watch({
      onDown: (reason) => process.input(() => watcher.onDown?.(reason)),
      onUp: () => process.input(() => watcher.onUp?.()),
      onPublicationRefused: (subject, reason) => process.input(() => watcher.onPublicationRefused?.(subject, reason)),
      onKeptOut: (reason) => process.input(() => watcher.onKeptOut?.(reason)),
    });
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}
