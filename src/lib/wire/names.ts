/**
 * Validates names: cluster names and ids, node ids, incarnations, boot ids, and the names of NATS connections.
 *
 * Every name that appears in a subject or identifies a sender matches one pattern. The pattern allows no dot, space or
 * wildcard, so a name is always exactly one token of a subject.
 */

export const ID_BYTES_MAX = 64;

/**
 * Says for each character code whether a name may contain it. A table is faster than a regular expression, and every
 * frame has names.
 */
const ALLOWED: readonly boolean[] = Array.from({ length: 128 }, (_, code) =>
  /[A-Za-z0-9_-]/.test(String.fromCharCode(code)),
);

/** A name is a string of 1 to 64 letters, digits, _ or -. */
export function isName(text: unknown): text is string {
  if (typeof text !== "string" || text.length === 0 || text.length > ID_BYTES_MAX) return false;
  for (let at = 0; at < text.length; at += 1) if (ALLOWED[text.charCodeAt(at)] !== true) return false;
  return true;
}

const GO_CLUSTER_LENGTH_MAX = 255;

/**
 * Checks a cluster name for nats-io/graft, which puts the name into subjects unchanged. The name may have several
 * tokens, but no token may be empty or contain a space or a wildcard.
 */
export const isGoCluster = (text: unknown): text is string =>
  typeof text === "string" &&
  text.length <= GO_CLUSTER_LENGTH_MAX &&
  /^[^\s\p{Cc}.*>]+(\.[^\s\p{Cc}.*>]+)*$/u.test(text);

export const CONNECTION_BYTES_MAX = 96;

/** A connection name has 1 to 96 printable ASCII characters and no spaces. It never becomes part of a subject. */
export function isConnection(text: unknown): text is string {
  if (typeof text !== "string" || text.length === 0 || text.length > CONNECTION_BYTES_MAX) return false;
  for (let at = 0; at < text.length; at += 1)
    if (text.charCodeAt(at) <= 0x20 || text.charCodeAt(at) >= 0x7f) return false;
  return true;
}

export function checkedConnection(text: string): string {
  if (!isConnection(text)) throw new TypeError(`not the name of a connection: ${JSON.stringify(text)}`);
  return text;
}

export function checkedName(name: string, what = "a token of a subject"): string {
  if (!isName(name)) throw new TypeError(`${what} is not a name: ${JSON.stringify(name)}`);
  return name;
}
