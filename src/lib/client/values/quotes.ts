/**
 * Finds out whether a schema's message quotes a JSON value, as those of Valibot, ArkType and Yup do. A message may
 * shorten a string or change its case, so any few characters in a row count. The names of fields do not.
 */

const RUN_CHARACTERS = 4;
/** A longer message counts as a quote without a search. */
const MESSAGE_CHARACTERS_MAX = 400;

/** `text` must be valid JSON. */
export function quoteFinder(text: string): (message: string) => boolean {
  const scalars = scalarsOf(JSON.parse(text));
  const all = scalars.join("\n");
  const short = [...new Set(scalars.filter((scalar) => scalar !== "" && scalar.length < RUN_CHARACTERS))];
  return (given) => {
    if (given.length > MESSAGE_CHARACTERS_MAX) return true;
    const message = given.toLowerCase();
    for (let end = RUN_CHARACTERS; end <= message.length; end += 1)
      if (all.includes(message.slice(end - RUN_CHARACTERS, end))) return true;
    const words = wordsOf(message);
    return short.some((scalar) => message.includes(scalar) && words.includes(wordsOf(scalar)));
  };
}

const wordsOf = (text: string): string => ` ${text} `.replace(/[^a-z\d]+/g, " ");

/** Returns the strings and numbers of a value, in lower case. */
function scalarsOf(value: unknown): string[] {
  const parts = [value];
  for (const part of parts)
    if (typeof part === "object" && part !== null) for (const inner of Object.values(part)) parts.push(inner);
  return parts
    .filter((part) => typeof part === "string" || typeof part === "number")
    .map((part) => String(part).toLowerCase());
}
