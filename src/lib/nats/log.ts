/** Logs a transport event for the operator. Callers never pass credentials, and log each fact only once. */
export type TransportLog = (message: string, values: Readonly<Record<string, string | number>>) => void;

export const noLog: TransportLog = () => {};

/** Keys come from peers, and a peer could invent new keys without end. */
const KEYS_PER_MESSAGE_MAX = 64;

export type OnceLog = (message: string, key: string, values: Readonly<Record<string, string | number>>) => void;

/** Returns a log that writes each combination of message and key only once. */
export function onceLog(log: TransportLog): OnceLog {
  const keysByMessage = new Map<string, Set<string>>();
  return (message, key, values) => {
    const loggedKeys = keysByMessage.get(message) ?? new Set();
    if (loggedKeys.has(key) || loggedKeys.size >= KEYS_PER_MESSAGE_MAX) return;
    keysByMessage.set(message, loggedKeys.add(key));
    log(message, values);
  };
}
