/** Receives the log lines of a node or a client, which are in English. A pino logger fits this interface. */
export interface Logger {
  debug(values: object, message: string): void;
  info(values: object, message: string): void;
  warn(values: object, message: string): void;
  error(values: object, message: string): void;
}
