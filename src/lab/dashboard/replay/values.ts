/** Turns the keys and values that a scenario writes into the short texts of the page, such as `x = 1`. */
import type { Entry } from "../../../lib/raft/core/entry.ts";
import { decodeEnvelope } from "../../../lib/service/apply/envelope.ts";
import { isKvFormat } from "../../../lib/service/ports/store.ts";
import type { ByteString } from "../../../lib/store/keys/bytes.ts";
import { decodeCommand } from "../../../lib/store/keys/format.ts";

const SHOWN_LENGTH_MAX = 14;
/** No character has more bytes in UTF-8. */
const CHARACTER_BYTES_MAX = 4;

/** Cuts a text to the length that the page has room for. */
export function shortened(text: string): string {
  const characters = [...text.slice(0, 2 * SHOWN_LENGTH_MAX + 1)];
  return characters.slice(0, SHOWN_LENGTH_MAX).join("") + (characters.length > SHOWN_LENGTH_MAX ? "…" : "");
}

/** Cuts off the beginning of a long key, because keys tend to differ at their ends. */
export function shortenedKey(key: string): string {
  const characters = [...key];
  return (characters.length > SHOWN_LENGTH_MAX ? "…" : "") + characters.slice(-SHOWN_LENGTH_MAX).join("");
}

export const shortenedValue = (value: Uint8Array): string =>
  shortened(new TextDecoder().decode(value.subarray(0, CHARACTER_BYTES_MAX * (SHOWN_LENGTH_MAX + 1))));

/** Returns the key and the value that an entry puts, or null if the entry is not a plain put. */
export function putIn(entry: Entry): { readonly key: ByteString; readonly value: Uint8Array } | null {
  const envelope = entry.type === "command" ? decodeEnvelope(entry.command) : null;
  if (envelope?.type !== "propose" || !isKvFormat(envelope.command)) return null;
  const command = decodeCommand(envelope.command);
  return command?.type === "put" ? command : null;
}
