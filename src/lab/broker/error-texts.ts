/**
 * The error texts of the NATS protocol. They match nats-server's exactly, because clients distinguish errors by their
 * text. The broker also sends `parserError` and `headersNotSupported`, which the protocol documentation lists, in cases
 * where nats-server closes the connection silently.
 */
export const ERROR_TEXTS = {
  unknownOperation: "Unknown Protocol Operation",
  parserError: "Parser Error",
  controlLineTooLong: "maximum control line exceeded",
  payloadTooLarge: "Maximum Payload Violation",
  invalidSubject: "Invalid Subject",
  invalidPublishSubject: "Invalid Publish Subject",
  headersNotSupported: "message headers not supported",
  noRespondersNeedsHeaders: "no responders requires headers support",
  staleConnection: "Stale Connection",
  tooManyConnections: "maximum connections exceeded",
  tooManySubscriptions: "maximum subscriptions exceeded",
} as const;

export const publishViolation = (subject: string): string => `Permissions Violation for Publish to "${subject}"`;

/** Why a connection ended, as reported in disconnect events. */
export type CloseReason =
  | "Client Closed"
  | "Protocol Violation"
  | "Maximum Control Line Exceeded"
  | "Maximum Message Payload Exceeded"
  | "Maximum Connections Exceeded"
  | "No Responders Requires Headers"
  | "Slow Consumer (Pending Bytes)"
  | "Stale Connection"
  | "Read Error"
  | "Write Error"
  | "Server Shutdown";
