/**
 * Formats a command for the user to paste into a shell, and reads such a command back. `shell-quote` and `shlex` do not
 * serve: they print control characters as they are, and read `$HOME/keys` or `~/keys` differently from a shell.
 */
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

/** The parts that a word consists of. A shell takes each of them literally. */
const WORD_PART = new RegExp(
  [
    /(?<blanks>[ \t]+)/,
    /(?<bare>[^ \t'"\\$`;&|<>()*?#~]+)/,
    /'(?<singleQuoted>[^']*)'/,
    /"(?<doubleQuoted>[^"\\$`]*)"/,
    /\\(?<escaped>.)/,
    /\$'(?<octalBytes>(?:\\[0-3][0-7]{2})+)'/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gy",
);

/**
 * Splits a line into words, as the inverse of `shellCommand`. Returns null if a shell would do more than remove quotes,
 * for example expand a variable or redirect the output.
 */
export function shellWords(line: string): string[] | null {
  const words: string[] = [];
  let isInWord = false;
  let end = 0;
  for (const { 0: part, groups = {} } of line.matchAll(WORD_PART)) {
    const { blanks, bare, singleQuoted, doubleQuoted, escaped, octalBytes = "" } = groups;
    if (blanks === undefined) {
      const start = isInWord ? words.pop() : "";
      words.push(start + (bare ?? singleQuoted ?? doubleQuoted ?? escaped ?? textOfOctal(octalBytes)));
    }
    isInWord = blanks === undefined;
    end += part.length;
  }
  return end === line.length ? words : null;
}

function textOfOctal(escapes: string): string {
  const bytes = (escapes.match(/\d{3}/g) ?? []).map((digits) => Number.parseInt(digits, 8));
  return Buffer.from(bytes).toString();
}
