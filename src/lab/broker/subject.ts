/**
 * Checks the syntax of NATS subjects. A subject is a list of tokens separated by dots. The token `*` matches any one
 * token, and a final `>` matches one or more tokens.
 */

/** Returns whether a client may subscribe to `subject`: no token is empty, and `>` appears only at the end. */
export function isPattern(subject: string): boolean {
  const tokens = subject.split(".");
  return tokens.every((token, i) => token !== "" && (token !== ">" || i === tokens.length - 1));
}

/** Returns whether `subject` has no empty token and no wildcard. */
export const isLiteral = (subject: string): boolean =>
  subject.split(".").every((token) => token !== "" && token !== "*" && token !== ">");

/** Whether a subscription to `pattern` can match more than one subject. */
export const hasWildcard = (pattern: string): boolean => !isLiteral(pattern);
