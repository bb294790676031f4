/**
 * Finds out whether a schema's message quotes a JSON value, as those of Valibot, ArkType and Yup do. A message may
 * shorten a string or change its case, so each of its words counts that occurs anywhere in the value. The words that
 * schemas use themselves do not, and neither do the names of the schema's fields.
 */

/** A shorter word occurs in a value by chance. */
const WORD_CHARACTERS_MIN = 4;
/** A longer message counts as a quote without a search. */
const MESSAGE_CHARACTERS_MAX = 400;

const SCHEMA_WORDS = new Set(
  `address array boolean character characters date defined element elements email empty equal exactly expected field
  final format from greater have input integer invalid item items least length less long match missing more most must
  negative null number object option pattern positive received record required short should small string than that this
  time type undefined unknown valid value values with`.split(/\s+/),
);

/** `part` is the part of the value that the message is about. Only there does a very short text or number count. */
export type IsQuote = (message: string, part: unknown) => boolean;

export function quoteFinder(value: unknown, fieldNames: ReadonlySet<string>): IsQuote {
  const scalars = scalarsOf(value, fieldNames);
  const all = scalars.join("\n");
  const long = scalars.filter((scalar) => scalar.length >= WORD_CHARACTERS_MIN);
  return (given, part) => {
    if (given.length > MESSAGE_CHARACTERS_MAX) return true;
    const message = given.toLowerCase();
    const words = message.match(/[\p{L}\p{N}]+/gu) ?? [];
    if (words.some((word) => word.length >= WORD_CHARACTERS_MIN && !SCHEMA_WORDS.has(word) && all.includes(word)))
      return true;
    const spaced = withSpaces(message);
    const isWhole = (scalar: string): boolean => message.includes(scalar) && spaced.includes(withSpaces(scalar));
    const rest = message.replace(/[a-z]+/g, (word) => (SCHEMA_WORDS.has(word) ? " " : word));
    return long.some((scalar) => rest.includes(scalar)) || scalarsOf(part, fieldNames).some(isWhole);
  };
}

const withSpaces = (text: string): string => ` ${text} `.replace(/[^a-z\d]+/g, " ");

/** Returns the strings, the numbers and the keys of the dictionaries in a value, in lower case. */
function scalarsOf(value: unknown, fieldNames: ReadonlySet<string>): string[] {
  const parts = [value];
  for (const part of parts)
    if (typeof part === "object" && part !== null)
      for (const [name, inner] of Object.entries(part)) {
        parts.push(inner);
        if (!Array.isArray(part) && !fieldNames.has(name)) parts.push(name);
      }
  return parts
    .filter((part) => typeof part === "string" || typeof part === "number")
    .map((part) => String(part).toLowerCase())
    .filter((scalar) => scalar !== "" && !SCHEMA_WORDS.has(scalar));
}
