/**
 * Reads a file that holds a secret. People pass the secret itself by mistake, as with `NATS_CREDS="$(cat user.creds)"`
 * or a Kubernetes `secretKeyRef`, so the error repeats the name of a missing file only if that name looks like one.
 */
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { invalidOption } from "../errors.ts";
import { readKeyFile } from "./text-file.ts";

const HIDDEN = "(hidden)";

/**
 * Several lines, a PEM header, a long word such as a seed or a key in hex, or base64 with its slashes,
 * which Windows turns around.
 */
const CONTENT = /[\r\n]|-----|[A-Za-z\d]{32}|^(?=.*[A-Z])(?=.*\d)[\w+/\\=-]{40,}$/;

/**
 * Works like `readKeyFile`.
 * @throws GraftError INVALID_OPTION
 */
export function readSecretFile(option: string, file: string): string {
  if (!CONTENT.test(missingPartOf(file))) return readKeyFile(option, file);
  const reason = "there is no such file, and the value looks like a secret";
  throw invalidOption(option, HIDDEN, "the path of an existing file, not its content", { file: HIDDEN, reason });
}

/**
 * Returns what follows the longest part of the path that exists. The value may have been resolved
 * against the working directory.
 */
function missingPartOf(file: string | URL): string {
  if (typeof file !== "string") return "";
  let existing = file;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  return existing === "." ? file : file.slice(existing.length);
}
