/** Says why a text file was refused, for a message that already names the file. */
import { isGraftError } from "../lib/errors.ts";
import { unreadableReason } from "../lib/platform/text-file.ts";
import type { Translate } from "./messages.ts";

export function unreadableClause(translate: Translate, error: unknown): string {
  const line = isGraftError(error) ? error.values.garbledLine : undefined;
  return line === undefined ? unreadableReason(error) : translate("file.garbled", { line });
}
