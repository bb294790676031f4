/** Asks whether any node of a cluster runs, whatever its role. `node/server/roll-call.ts` answers. */
import type { NatsLink } from "../../nats/link.ts";
import type { Clock } from "../../platform/clock.ts";
import { encodeRollCall } from "../../wire/listener-events.ts";
import type { RequestOutcome } from "./transport.ts";

/** How long the nodes have to answer. */
export const ROLL_CALL_ROUND_MS = 500;

export interface RollCallDeps {
  readonly link: NatsLink;
  readonly clock: Clock;
  /** Sends a request to the discovery subject. */
  readonly ask: (bytes: Uint8Array, timeoutMs: number) => Promise<RequestOutcome>;
}

/** Resolves with true if no node of the cluster has answered, although the connection works. */
export async function isRollCallUnanswered({ link, clock, ask }: RollCallDeps, clusterId: string): Promise<boolean> {
  const endsAtMs = clock.nowMs() + ROLL_CALL_ROUND_MS;
  const { kind } = await ask(encodeRollCall(clusterId), ROLL_CALL_ROUND_MS);
  // A request that NATS has refused times out at once, and proves nothing.
  if (kind !== "timedOut" || clock.nowMs() < endsAtMs) return false;
  // The answer to a ping follows all answers that are in transit.
  return await link.flush().then(
    () => true,
    () => false,
  );
}
