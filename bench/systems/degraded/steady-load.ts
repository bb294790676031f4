/** The clients of the degraded benchmark: one puts at a steady rate, whatever the answers, and one holds a lock. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { within } from "../../../src/lib/platform/deadline.ts";
import { pause } from "../../clusters/waits.ts";
import type { StoreClient } from "../deployed/system.ts";
import { keyName } from "../peers/peer.ts";

const PUTS_PER_SECOND = 60;
/** A put that takes longer has failed. */
export const PUT_MS_MAX = 10_000;
const VALUE = randomBytes(4000);
const KEY_COUNT = 500;

/**
 * Puts until the puts that start in `seconds` after `afterSeconds` have ended, and returns their times, with null for a
 * failed put. Each put starts on schedule, so a slow system gets the same load as a fast one.
 */
export async function measureSteadyPuts(
  client: Pick<StoreClient, "put">,
  afterSeconds: number,
  seconds: number,
): Promise<(number | null)[]> {
  const first = Math.round(afterSeconds * PUTS_PER_SECOND);
  const count = Math.round(seconds * PUTS_PER_SECOND);
  const startedMs = performance.now();
  const putsMs: (number | null)[] = [];
  for (let number = 0; putsMs.length < count; number += 1) {
    const waitMs = startedMs + (1000 * number) / PUTS_PER_SECOND - performance.now();
    if (waitMs > 0) await pause(waitMs);
    const took = timedPut(client, keyName(number % KEY_COUNT));
    if (number >= first && number < first + count) void took.then((ms) => putsMs.push(ms));
  }
  return putsMs;
}

async function timedPut(client: Pick<StoreClient, "put">, key: string): Promise<number | null> {
  const startedMs = performance.now();
  const answered = client.put(key, VALUE).then(
    () => performance.now() - startedMs,
    () => null,
  );
  const outcome = await within(answered, PUT_MS_MAX);
  return outcome === "late" ? null : outcome;
}

/** Takes a lock and never releases it. Resolves to the signal that aborts if the lock is lost. */
export const holdLock = (client: StoreClient): Promise<AbortSignal> =>
  new Promise((resolve, reject) => {
    const hold = async (lost: AbortSignal): Promise<void> => {
      resolve(lost);
      await once(lost, "abort");
    };
    client.withLock?.("held", hold).catch(reject);
  });
