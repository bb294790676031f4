/**
 * The window of a client's commands or of its reads. Renewals of the client's lease share the line, and wait behind what is in flight.
 *
 * Slow answers alone do not say whether the time is spent on a line or on a disk, so the window also pings the leader:
 * - A ping in front of a large message gives the delay that an empty one would have. The leader's part of that delay lags
 *   behind a change, so the ping is repeated while that may hold the client back.
 * - A ping beside very slow answers shows a queue on the line. A probe drains only this client's data, so clients that share a line
 *   would otherwise take each other's queue for the base delay, and lengthen it with every probe.
 */
import { BATCHED_PATH, type Flight, FlowWindow } from "../../platform/flow-window.ts";
import type { AttemptDeps } from "./attempts.ts";

const WINDOW = { ...BATCHED_PATH, targetMs: 40, bytesMin: 8 * 1024, bytesMax: 4 * 1024 * 1024 };

/** A ping that takes longer than this has waited in a queue. The window then covers at most twice this time. */
const LINE_DELAY_MS_MAX = 350;
const PING_INTERVAL_MS = 400;

export class ClientWindow extends FlowWindow {
  readonly #deps: AttemptDeps;
  #roundTripMs = 0;
  #commitMs = 0;
  readonly #nextPingMs = { empty: Number.NEGATIVE_INFINITY, busy: Number.NEGATIVE_INFINITY };

  constructor(deps: AttemptDeps) {
    super({ ...WINDOW, latencyMs: () => this.#roundTripMs + this.#commitMs });
    this.#deps = deps;
  }

  override send(bytes: number, nowMs: number): Flight {
    if (this.isEmpty && Math.max(bytes, this.messageBytes) > WINDOW.smallBytesMax && this.delayMs > WINDOW.targetMs / 4)
      void this.#ping("empty", nowMs);
    return super.send(bytes, nowMs);
  }

  override acknowledge(flight: Flight, nowMs: number, bytes?: number): void {
    if (this.needsEstimate) void this.#ping("busy", nowMs);
    super.acknowledge(flight, nowMs, bytes);
    if (nowMs - flight.sentAtMs > LINE_DELAY_MS_MAX) void this.#ping("busy", nowMs);
  }

  async #ping(path: "empty" | "busy", nowMs: number): Promise<void> {
    if (nowMs < this.#nextPingMs[path]) return;
    this.#nextPingMs[path] = nowMs + PING_INTERVAL_MS;
    const commitMs = (await this.#deps.transport.pingLeader?.()) ?? null;
    if (commitMs === null) return;
    const tookMs = this.#deps.clock.nowMs() - nowMs;
    this.#commitMs = commitMs;
    if (path === "empty") this.#roundTripMs = tookMs;
    this.estimateChanged();
    // A queue that the cap has shortened would return without it, so only slow commits lift the cap.
    if (tookMs > LINE_DELAY_MS_MAX) this.allowedMsMax = 2 * LINE_DELAY_MS_MAX;
    else if (WINDOW.gain * commitMs > this.allowedMsMax) this.allowedMsMax = Number.POSITIVE_INFINITY;
  }
}
