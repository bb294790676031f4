/** Formats a command for the user to paste into a shell. */
import { printable } from "../../i18n/text-width.ts";

/** The shell reads each word back as it is, and the text holds no control character. */
export const shellCommand = (words: readonly string[]): string => words.map(shellWord).join(" ");

const shellWord = (word: string): string =>
  /^[\w./:@%+,-]+$/.test(word) ? word : `'${[...word].map(withinQuotes).join("")}'`;

/** A character that cannot stand between single quotes ends them, and opens them again after its escape. */
function withinQuotes(character: string): string {
  if (character === "'") return "'\\''";
  if (printable(character) === character) return character;
  const bytes = [...Buffer.from(character)].map((byte) => `\\${byte.toString(8).padStart(3, "0")}`);
  return `'$'${bytes.join("")}''`;
}
