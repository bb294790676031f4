/**
 * Receives the log lines of a node or a client, which are in English. The values come first and the message second, as
 * in pino. A logger that takes the message first, such as winston, needs an adapter.
 */
export interface Logger {
  debug(values: object, message: string): void;
  info(values: object, message: string): void;
  warn(values: object, message: string): void;
  error(values: object, message: string): void;
}
