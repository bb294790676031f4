/** Decides when a follower probes its silent leader. A probe that finds no subscriber is a hint (`hint.ts`). */
import type { Follower } from "../state.ts";
import type { Turn } from "../turn.ts";

/** A silence is suspicious when it lasts this many times as long as the gap between the leader's last two messages. */
const SUSPICIOUS_GAPS = 4;

/**
 * Returns when to probe the leader if no further message arrives. An idle leader is probed when its heartbeat is half
 * an interval late. A busy leader, whose last messages were `gapMs` apart, is probed sooner, because clients are
 * waiting. A probe needs a NATS connection.
 */
export function probeDueMs({ state, nowMs }: Turn, gapMs = Number.POSITIVE_INFINITY): number {
  if (state.connection === "") return Number.POSITIVE_INFINITY;
  const { heartbeatMs, earlyStartStepMs } = state.timing;
  return nowMs + Math.min(1.5 * heartbeatMs, Math.max(earlyStartStepMs, SUSPICIOUS_GAPS * gapMs));
}

/** Probes a leader that has been silent for a while. Silence proves nothing; only a "no responders" reply is a hint. */
export function probeLeader(turn: Turn, role: Follower): void {
  if (role.leader === null) return;
  const { timing, leaderContactAtMs } = turn.state;
  // A killed process keeps its connection until its memory is freed, so an early probe is soon repeated.
  const silentMs = turn.nowMs - leaderContactAtMs;
  const pauseMs = Math.max(timing.earlyStartStepMs, silentMs / 2, 1);
  role.probeAtMs = turn.nowMs + Math.min(timing.heartbeatMs / 2, pauseMs);
  turn.effects.push({ type: "probePeer", to: role.leader.id });
}
