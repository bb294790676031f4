/** A node's answer to the operator's verb `delays`: its timeouts, and the worst delays that it has recently seen. */
import { type NodeId, type Timing, WAIT_MS_MAX } from "../../raft/core/types.ts";
import { objectIn } from "../../wire/json.ts";
import { isNumber, listOf, orNull, shaped } from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";

export interface FollowerDelay {
  readonly node: NodeId;
  readonly rttMs: number;
  /**
   * The worst of those round trips in which another follower answered first, or null. Only these can show that the
   * follower is slow: while it alone answers, the delay may as well be the leader's.
   */
  readonly laggingRttMs: number | null;
}

/** A delay is null if the node has too few samples of it. Only a leader samples round trips. */
export interface NodeDelays {
  readonly setting: Omit<Timing, "earlyStartStepMs"> & { readonly leaseMs: number };
  readonly coveredMs: number;
  readonly rttMs: number | null;
  /** The worst round trip to each follower. */
  readonly followers: readonly FollowerDelay[];
  readonly syncMs: number | null;
  readonly pauseMs: number | null;
}

const isSpan = (value: unknown): value is number => isNumber(value) && value >= 0;
const isWait = (value: unknown): value is number => isNumber(value) && value > 0 && value <= WAIT_MS_MAX;

const isDelays = shaped<NodeDelays>({
  setting: shaped<NodeDelays["setting"]>({
    electionTimeoutMinMs: isWait,
    electionTimeoutMaxMs: isWait,
    heartbeatMs: isWait,
    leaseMs: isSpan,
  }),
  coveredMs: isSpan,
  rttMs: orNull(isSpan),
  followers: listOf(shaped<FollowerDelay>({ node: isName, rttMs: isSpan, laggingRttMs: orNull(isSpan) })),
  syncMs: orNull(isSpan),
  pauseMs: orNull(isSpan),
});

/** A node that belongs to no cluster yet has no delays. */
export const encodeDelays = (delays: NodeDelays | undefined): Uint8Array =>
  Buffer.from(JSON.stringify({ type: "delays", ...delays }));

/** Returns null for any other message. */
export function delaysFrom(bytes: Uint8Array): NodeDelays | null {
  const { type, ...delays } = objectIn(bytes) ?? {};
  return type === "delays" && isDelays(delays) ? delays : null;
}
