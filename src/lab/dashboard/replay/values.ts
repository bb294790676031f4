/** Reads the values that a scenario writes from the entries of the log, so that a log's cell can show `x = 1`. */
import type { Entry } from "../../../lib/raft/core/entry.ts";
import { decodeEnvelope } from "../../../lib/raft/driver/apply/envelope.ts";
import { isKvFormat } from "../../../lib/raft/ports/store.ts";
import { decodeCommand } from "../../../lib/store/keys/format.ts";

const SHOWN_LENGTH_MAX = 14;
/** No character has more bytes in UTF-8. */
const CHARACTER_BYTES_MAX = 4;

/** Cuts a text to the length that the page has room for. */
export function shortened(text: string): string {
  const characters = [...text.slice(0, 2 * SHOWN_LENGTH_MAX + 1)];
  return characters.slice(0, SHOWN_LENGTH_MAX).join("") + (characters.length > SHOWN_LENGTH_MAX ? "…" : "");
}

/** Returns the beginning of the value that an entry puts, or null if the entry is not a plain put. */
export function putValueOf(entry: Entry): string | null {
  const envelope = entry.type === "command" ? decodeEnvelope(entry.command) : null;
  if (envelope?.type !== "propose" || !isKvFormat(envelope.command)) return null;
  const command = decodeCommand(envelope.command);
  if (command?.type !== "put") return null;
  return shortened(new TextDecoder().decode(command.value.subarray(0, CHARACTER_BYTES_MAX * (SHOWN_LENGTH_MAX + 1))));
}
