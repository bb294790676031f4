/**
 * Encodes results. The clients that one change wakes are served one after another, and share the bytes
 * of the first one's result.
 */
import { type Change, type StoreResult, storeResults, type WatchResult } from "../../../wire/store-codec.ts";

export function createResultEncoder(): (result: StoreResult) => Uint8Array {
  let last: { readonly watch: WatchResult; readonly bytes: Uint8Array } | null = null;
  return (result) => {
    const { watch } = result;
    const hasOnlyChanges = watch?.changes?.length && watch.moreEntries === undefined;
    if (!hasOnlyChanges) return storeResults.encode(result);
    if (last === null || !isSameResult(last.watch, watch)) last = { watch, bytes: storeResults.encode(result) };
    return last.bytes;
  };
}

const isSameResult = (a: WatchResult, b: WatchResult): boolean =>
  a.cursor?.history === b.cursor?.history &&
  a.cursor?.position === b.cursor?.position &&
  a.cursor?.digest === b.cursor?.digest &&
  a.moreChanges === b.moreChanges &&
  a.changes?.length === b.changes?.length &&
  (a.changes ?? []).every((change, at) => isSameChange(change, b.changes?.[at]));

/** Values are the history's own arrays, so their bytes need no comparison. */
const isSameChange = (a: Change, b: Change | undefined): boolean =>
  a.revision === b?.revision &&
  a.key === b?.key &&
  a.position === b?.position &&
  a.kind === b?.kind &&
  a.value === b?.value;
