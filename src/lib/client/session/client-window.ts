/**
 * The flow window (`platform/flow-window.ts`) of a client's commands or of its reads. It keeps little data in flight,
 * because the renewals of the client's lease share the connection and wait behind that data.
 *
 * Slow answers alone do not show whether the time is spent in the network or on a disk, so the window also pings the
 * leader:
 * - A ping just before a large message measures the delay that an empty message would have. The ping's answer carries
 *   the leader's estimate of the time for a commit, which is added to that delay. The estimate lags behind changes, so
 *   the ping is repeated while an outdated estimate may hold the client back.
 * - A ping during very slow answers detects a queue in the network. The window's own probe drains only this client's
 *   data. Clients that share a link would therefore mistake each other's queue for the base delay, and lengthen that
 *   queue with every probe.
 */
import { BATCHED_PATH, type Flight, FlowWindow } from "../../platform/flow-window.ts";
import type { AttemptDeps } from "./attempts.ts";

const WINDOW = { ...BATCHED_PATH, targetMs: 40, bytesMin: 8 * 1024, bytesMax: 4 * 1024 * 1024 };

/**
 * A ping that takes longer than this has waited in a queue. The window is then capped at the data that the connection
 * carries in twice this time.
 */
const LINK_DELAY_MS_MAX = 350;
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
    if (nowMs - flight.sentAtMs > LINK_DELAY_MS_MAX) void this.#ping("busy", nowMs);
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
    // A fast ping does not lift the cap, which may be all that keeps the queue short. Only slow commits lift the cap.
    if (tookMs > LINK_DELAY_MS_MAX) this.allowedMsMax = 2 * LINK_DELAY_MS_MAX;
    else if (WINDOW.gain * commitMs > this.allowedMsMax) this.allowedMsMax = Number.POSITIVE_INFINITY;
  }
}
