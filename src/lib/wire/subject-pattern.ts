/** Matches subjects against wildcard patterns (NATS documentation, "Subject-based messaging"). */

/** Both arguments are lists of tokens. In `pattern`, `*` matches one token, and a final `>` matches one or more. */
export function matches(pattern: readonly string[], subject: readonly string[]): boolean {
  for (let at = 0; at < pattern.length; at++) {
    if (pattern[at] === ">") return subject.length > at;
    if (subject[at] === undefined || (pattern[at] !== "*" && pattern[at] !== subject[at])) return false;
  }
  return pattern.length === subject.length;
}
