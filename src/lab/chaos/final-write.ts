/**
 * Checks that a healed cluster accepts a write. No other check would notice a cluster that refuses all writes, because
 * its history is linearizable. The write is not part of the history or of `operations`.
 */

import { connectKv } from "../../lib/client/session/connect.ts";
import type { KvClient } from "../../lib/client/session/kv-client.ts";
import { type ErrorCode, isGraftError, reasonOf } from "../../lib/errors.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { abortable, abortablePause } from "../../lib/platform/signals.ts";

export interface FinalWriteDeps {
  readonly cluster: string;
  readonly nats: NatsAccess;
  /** Keeps the key apart from those of earlier runs on the same cluster. */
  readonly run: string;
  /** Aborted when the cluster is closed. */
  readonly closed: AbortSignal;
}

const CALL_TIMEOUT_MS = 4_000;
const RETRY_MS = 100;

/**
 * A correct cluster gives these refusals for as long as its store is full, its memory alarm is raised, or NATS forbids
 * the user to write. Healing ends none of those.
 */
const LASTING_REFUSALS: readonly ErrorCode[] = ["LIMIT_EXCEEDED", "NATS_REFUSED"];

/**
 * Writes a new key, with retries until the deadline. Returns null if the cluster works, and otherwise the last error.
 * Rejects if the cluster is closed meanwhile.
 */
export async function finalWriteFailure(deps: FinalWriteDeps, deadlineMs: number): Promise<string | null> {
  for (;;) {
    const failure = await writeOnce(deps).then(() => null, failureOf);
    deps.closed.throwIfAborted();
    if (failure === null || performance.now() > deadlineMs) return failure;
    await abortablePause(realClock, RETRY_MS, deps.closed);
  }
}

function failureOf(error: unknown): string | null {
  if (!isGraftError(error)) return reasonOf(error);
  return LASTING_REFUSALS.includes(error.code) ? null : `${error.code}: ${error.message}`;
}

async function writeOnce({ cluster, nats, run, closed }: FinalWriteDeps): Promise<void> {
  const { client, close } = await connectKv({ ...nats, name: "chaos-writer", cluster, callTimeoutMs: CALL_TIMEOUT_MS });
  await abortable(putAndDelete(client, `chaos-${run}-final`), closed).finally(close);
}

/** The key is deleted again, so that a run without clients leaves the keys of the store as they were. */
async function putAndDelete(client: KvClient, key: string): Promise<void> {
  await client.put(key, Buffer.from("written"));
  await client.delete(key);
}
