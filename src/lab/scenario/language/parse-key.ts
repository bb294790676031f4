/**
 * Parses `put`, `get` and `delete`. Their keys and values are free text: a value is either quoted
 * or the rest of the line.
 */
import { type ExpectedKind, ParseError, type TokenCursor } from "./cursor.ts";

export type KeyCommand =
  | { readonly type: "put"; readonly key: string; readonly value: string }
  | { readonly type: "get" | "delete"; readonly key: string };

/** Matches the key after the command, bare or quoted, and the rest of the line. */
const KEYED = /^\S+\s*(?:"(?<quoted>[^"]*)"|(?<bare>[^\s"]\S*))?(?<rest>.*)$/su;

/** Removes a comment, whose `#` follows a space outside quotes. */
export const withoutComment = (line: string): string => line.replace(/("[^"]*")|\s[#＃].*/gsu, "$1");

/**
 * Consumes the command, which must be the next token, and the rest of the line. `line` is the part
 * of that line that counts.
 */
export function needKeyCommand(cursor: TokenCursor, type: KeyCommand["type"], line: string): KeyCommand {
  const { quoted, bare, rest = "" } = KEYED.exec(line.slice(cursor.next.column - 1))?.groups ?? {};
  const key = quoted ?? bare ?? "";
  if (key === "") failAt(cursor, line.length - rest.length, "key");
  const after = rest.trim();
  const afterAt = line.length - rest.trimStart().length;
  cursor.skipRest();
  if (type !== "put") return after === "" ? { type, key } : failAt(cursor, afterAt, "end");
  if (after === "") failAt(cursor, afterAt, "value");
  return { type, key, value: /^"(?<inside>[^"]*)"$/su.exec(after)?.groups?.inside ?? after };
}

/** Throws a ParseError for the word that begins at the offset `at`. */
export function failAt({ line, text }: TokenCursor, at: number, kind: ExpectedKind): never {
  const found = /^\S*/u.exec(text.slice(at))?.[0] ?? "";
  const column = found === "" ? text.trimEnd().length + 1 : at + 1;
  throw new ParseError({ line, column, text, expected: [{ type: "kind", kind }], found });
}
