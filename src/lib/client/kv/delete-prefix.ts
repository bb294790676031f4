/** Deletes the keys of a prefix, with one command after another (`DeletePrefix` in proto/store.proto). */
import { GraftError, lastReasonOf } from "../../errors.ts";
import type { DeletePrefix } from "../../wire/store-messages.ts";
import type { Result } from "../calls/store-access.ts";
import type { CallOptions } from "../session/arguments.ts";

/** The options of `Kv.deletePrefix`. */
export interface DeletePrefixOptions extends CallOptions {
  /** Called after each step, with the number of keys that have been deleted so far. */
  readonly onProgress?: ((deleted: number) => void) | undefined;
}

/**
 * Returns the number of deleted keys. The first step is sent before this returns, so it keeps its place
 * among the client's writes.
 */
export async function deleteInSteps(
  prefix: string,
  send: (step: DeletePrefix) => Promise<Result>,
  onProgress: DeletePrefixOptions["onProgress"],
): Promise<number> {
  let { deletion } = await send({ prefix });
  let deleted = 0;
  try {
    while (deletion !== null) {
      const { count, more, after, beforeRevision } = deletion;
      deleted += count;
      onProgress?.(deleted);
      if (!more) break;
      ({ deletion } = await send({ prefix, after, beforeRevision }));
    }
    return deleted;
  } catch (cause) {
    const reason = `at least ${deleted} keys under ${prefix} were deleted before the call failed: ${lastReasonOf(cause)}`;
    throw new GraftError("UNCERTAIN", `the outcome is not known: ${reason}`, { reason, deleted }, { cause });
  }
}
