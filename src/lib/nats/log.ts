/** What a transport has to say to an operator. Law: no credentials, and nothing that is not new: each fact once. */
export type TransportLog = (message: string, values: Readonly<Record<string, string | number>>) => void;

export const noLog: TransportLog = () => {};

/** Of each kind. Facts are told by peers, and a peer may invent new ones for ever. */
const KEYS_PER_MESSAGE_MAX = 64;

export type OnceLog = (message: string, key: string, values: Readonly<Record<string, string | number>>) => void;

/** A log that says each (message, key) once. */
export function onceLog(log: TransportLog): OnceLog {
  const keysByMessage = new Map<string, Set<string>>();
  return (message, key, values) => {
    const loggedKeys = keysByMessage.get(message) ?? new Set();
    if (loggedKeys.has(key) || loggedKeys.size >= KEYS_PER_MESSAGE_MAX) return;
    keysByMessage.set(message, loggedKeys.add(key));
    log(message, values);
  };
}
