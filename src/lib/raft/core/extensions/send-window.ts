/**
 * Flow control: limits the bytes that a leader has in flight to one follower.
 *
 * Entries, snapshot chunks and heartbeats share one connection, so every byte in flight delays the next heartbeat. The
 * window holds what the link carries in one round trip plus `targetMs`. That keeps the link busy and delays a heartbeat
 * by about `targetMs`.
 *
 * The window starts small and follows two measurements, each taken once per round trip:
 * - The time until data is acknowledged gives a lower bound for the link's throughput. This measurement can only grow
 *   the window.
 * - The round trip of a heartbeat shows the queue on the link. Only this measurement shrinks the window, because a
 *   heartbeat, unlike an acknowledgement of data, does not wait for the follower's disk.
 *
 * Entries that the follower has received wait only for its disk, and no longer count against the window.
 *
 * The round trip of the idle link is a minimum that is renewed by probing, as in BBR (`platform/flow-window.ts`).
 *
 * The window decides when data is sent and never what is committed, so a wrong estimate costs only time.
 */
import type { Timing } from "../types.ts";

export const WINDOW_BYTES_MIN = 4 * 1024;
export const WINDOW_BYTES_INITIAL = 16 * 1024;
export const WINDOW_BYTES_MAX = 1024 * 1024;

/** The follower receives nothing else while one message arrives, so a message takes only a part of the window. */
const MESSAGES_PER_WINDOW = 4;

/** Smaller messages would spend too much of the link on their headers. */
const MESSAGE_BYTES_MIN = 2 * 1024;

/**
 * A rate limiter lets a short burst through at full speed, so one measurement grows the window by at most this factor.
 */
const GROWTH_MAX = 4;

/** For the same reason, a message is at most twice as large as the data that was measured. */
const EXTRAPOLATION_MAX = 2 * MESSAGES_PER_WINDOW;

/** Shorter delays are caused by scheduling and garbage collection as often as by the link. */
const TARGET_MS_MIN = 50;

/**
 * The windows of all followers probe at multiples of this time, because each would otherwise measure
 * the queue of the others.
 */
const PROBE_INTERVAL_MS = 2000;

/** The first heartbeat of a probe may still wait behind data. */
const PROBE_HEARTBEATS = 2;

/** Data whose acknowledgement is being timed. */
interface TimedData {
  /** The log index or snapshot offset at which the data ends. */
  readonly end: number;
  /** The bytes in flight when it was sent, its own included. */
  readonly bytes: number;
  /** The last heartbeat round sent before it. */
  readonly round: number;
  readonly sentAtMs: number;
}

/** A heartbeat whose acknowledgement is being timed. */
interface TimedHeartbeat {
  readonly round: number;
  readonly sentAtMs: number;
  /** The data that was in flight ahead of it. */
  readonly bytesAhead: number;
  readonly isBehindOneMessage: boolean;
}

export interface SendWindow {
  /** No further message is sent while this many bytes are in flight. */
  limitBytes: number;
  /** The round trip of a heartbeat on the idle link, or null before the first measurement. */
  idleRoundTripMs: number | null;
  data: TimedData | null;
  heartbeat: TimedHeartbeat | null;
  /** The shortest round trip since the last probe. Unlike `idleRoundTripMs`, it is never a guess. */
  baseRoundTripMs?: number;
  /** Present while heartbeats take longer than on the idle link. From `atMs` on, the window is held at its minimum. */
  probe?: { readonly atMs: number; shortestMs: number; heartbeatsLeft: number | null };
}

export const newWindow = (): SendWindow => ({
  limitBytes: WINDOW_BYTES_INITIAL,
  idleRoundTripMs: null,
  data: null,
  heartbeat: null,
});

/** The bytes that may be in flight. */
export const windowBytes = ({ probe, limitBytes }: SendWindow): number =>
  probe?.heartbeatsLeft ? WINDOW_BYTES_MIN : limitBytes;

/** The size of one message. An entry that is larger travels alone. */
export const messageBytes = (window: SendWindow): number =>
  Math.max(MESSAGE_BYTES_MIN, Math.floor(windowBytes(window) / MESSAGES_PER_WINDOW));

/** The delay that queued data may add to a heartbeat. */
const targetMs = ({ heartbeatMs }: Timing): number => Math.max(heartbeatMs, TARGET_MS_MIN);

/**
 * Starts again after a loss. NATS loses messages when a connection ends, and the next connection
 * may be slower or longer.
 */
export function restartWindow(window: SendWindow): void {
  window.limitBytes = Math.min(window.limitBytes, WINDOW_BYTES_INITIAL);
  window.idleRoundTripMs = null;
  window.data = null;
}

/** Times `data`, unless earlier data is being timed. Of messages that leave together, the last one is timed. */
export function timeData(window: SendWindow, data: TimedData): void {
  if (window.data === null || window.data.sentAtMs === data.sentAtMs) window.data = data;
}

/** The follower has acknowledged everything up to `end`, a log index or a snapshot offset. */
export function dataAcknowledged(window: SendWindow, end: number, nowMs: number, timing: Timing): void {
  const { data } = window;
  if (data === null || end < data.end) return;
  window.data = null;
  const idleMs = window.idleRoundTripMs ?? 0;
  const tookMs = Math.max(nowMs - data.sentAtMs, 1);
  const factor = (idleMs + targetMs(timing)) / tookMs;
  // On a long link the factor stays close to 1 however fast the link is. The window doubles there until a queue forms.
  const hasQueued = tookMs - idleMs > targetMs(timing) / 4;
  grow(window, data.bytes * Math.min(hasQueued ? factor : Math.max(factor, 2), EXTRAPOLATION_MAX));
}

/** Finds out whether slow heartbeats mean a queue or a longer link. Call this before `heartbeatAcknowledged`. */
export function probeIdleLink(window: SendWindow, round: number, nowMs: number, timing: Timing): void {
  const { heartbeat } = window;
  if (heartbeat?.round !== round) return;
  const tookMs = nowMs - heartbeat.sentAtMs;
  window.baseRoundTripMs = Math.min(window.baseRoundTripMs ?? tookMs, tookMs);
  if (tookMs - window.baseRoundTripMs <= targetMs(timing) / 8) {
    delete window.probe;
    return;
  }
  const atMs = Math.round(nowMs / PROBE_INTERVAL_MS + 1) * PROBE_INTERVAL_MS;
  window.probe ??= { atMs, shortestMs: tookMs, heartbeatsLeft: null };
  const { probe } = window;
  probe.shortestMs = Math.min(probe.shortestMs, tookMs);
  if (nowMs < probe.atMs) return;
  probe.heartbeatsLeft = probe.heartbeatsLeft === null ? PROBE_HEARTBEATS : probe.heartbeatsLeft - 1;
  if (probe.heartbeatsLeft > 0) return;
  window.baseRoundTripMs = probe.shortestMs;
  window.idleRoundTripMs = probe.shortestMs;
  delete window.probe;
}

/** The follower has answered the heartbeat of `round`. */
export function heartbeatAcknowledged(window: SendWindow, round: number, nowMs: number, timing: Timing): void {
  const { heartbeat, data } = window;
  if (heartbeat === null || round < heartbeat.round) return;
  window.heartbeat = null;
  if (round > heartbeat.round) return; // The timed heartbeat or its answer was lost.
  const target = targetMs(timing);
  const tookMs = nowMs - heartbeat.sentAtMs;
  const idleMs = Math.min(window.idleRoundTripMs ?? tookMs, tookMs);
  window.idleRoundTripMs = idleMs;
  if (tookMs - idleMs > target) return heartbeatWasLate(window, heartbeat, tookMs, idleMs + target);
  // A prompt heartbeat close behind unacknowledged data shows that the data waits for the
  // follower's disk, not for the link.
  const isCloseBehind = data !== null && data.round < round && heartbeat.sentAtMs - data.sentAtMs <= target;
  if (isCloseBehind && tookMs - idleMs <= target / 4) grow(window, 2 * data.bytes);
}

function heartbeatWasLate(window: SendWindow, heartbeat: TimedHeartbeat, tookMs: number, allowedMs: number): void {
  const { bytesAhead, isBehindOneMessage } = heartbeat;
  // If the leader could not have sent less, the link may have become longer. The next quick
  // heartbeat corrects a wrong guess.
  if (bytesAhead <= WINDOW_BYTES_MIN || isBehindOneMessage || window.limitBytes === WINDOW_BYTES_MIN)
    window.idleRoundTripMs = allowedMs;
  if (bytesAhead <= WINDOW_BYTES_MIN) return;
  const carriedBytes = Math.floor((bytesAhead * allowedMs) / tookMs);
  window.limitBytes = Math.max(WINDOW_BYTES_MIN, Math.min(window.limitBytes, carriedBytes));
}

function grow(window: SendWindow, bytes: number): void {
  const grownBytes = Math.min(Math.floor(bytes), GROWTH_MAX * window.limitBytes, WINDOW_BYTES_MAX);
  window.limitBytes = Math.max(window.limitBytes, grownBytes);
}
