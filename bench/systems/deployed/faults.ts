/**
 * Measures the longest wait of a client that writes one value after another while the leader's process gets a signal.
 */
import { within } from "../../../src/lib/platform/deadline.ts";
import { pause } from "../../clusters/waits.ts";
import { type Deployment, HEALTHY_MS_MAX, MEMBERS } from "./system.ts";

/** If the client does not retry by itself, the writer repeats a put that is unanswered for this long. */
const ATTEMPT_MS = 100;
const AFTER_ERROR_MS = 5;
/** The writer runs for one to two times this long before the signal, so a restarted member has caught up. */
const BEFORE_MS = 500;
/** A trial ends this long after its longest wait, but not before a leader that got SIGTERM has exited. */
const STEADY_MS = 300;

/** Returns the longest time between two acknowledged puts, in ms. The member is restarted afterwards. */
export async function longestWait(deployment: Deployment, signal: NodeJS.Signals, value: Buffer): Promise<number> {
  const leader = await deployment.leader();
  // A client of the leader itself would also have to reconnect.
  const client = await deployment.connect((leader + 1) % MEMBERS);
  async function write(): Promise<void> {
    for (const deadlineMs = performance.now() + HEALTHY_MS_MAX; performance.now() < deadlineMs; ) {
      const put = client.put("failover", value).then(
        () => true,
        () => pause(AFTER_ERROR_MS),
      );
      if ((await (deployment.retriesItself ? put : within(put, ATTEMPT_MS))) === true) return;
    }
    throw new Error(`${deployment.title} acknowledged no write for ${HEALTHY_MS_MAX} ms after ${signal}`);
  }
  try {
    const signalAtMs = performance.now() + BEFORE_MS * (1 + Math.random());
    while (performance.now() < signalAtMs) await write();
    let answeredMs = performance.now();
    let steadySinceMs = answeredMs;
    let longestMs = 0;
    deployment.members.signal(leader, signal);
    while (answeredMs - steadySinceMs < STEADY_MS) {
      await write();
      const waitMs = performance.now() - answeredMs;
      answeredMs += waitMs;
      if (waitMs > longestMs || (signal === "SIGTERM" && deployment.members.isAlive(leader)))
        steadySinceMs = answeredMs;
      longestMs = Math.max(longestMs, waitMs);
    }
    await deployment.members.restart(leader);
    return longestMs;
  } finally {
    await client.close();
  }
}
