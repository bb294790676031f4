/**
 * The NATS handshake: the broker sends INFO, and the client replies with CONNECT.
 *
 * `readConnect` never throws. It ignores unknown fields, and refuses the whole CONNECT if a field has the wrong type.
 * Omitted fields keep their previous values, as in nats-server.
 */
import { randomBytes } from "node:crypto";
import { jsonOrUndefined } from "../../lib/platform/json.ts";

/** The newest nats-server version whose client protocol the broker implements. */
export const BROKER_VERSION = "2.10.0-graft";

export interface ServerIdentity {
  readonly id: string;
  readonly name: string;
}

export interface ServerInfo extends ServerIdentity {
  readonly host: string;
  readonly port: number;
  readonly payloadBytesMax: number;
}

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const BASE62 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

const randomText = (alphabet: string, length: number): string => {
  let text = "";
  for (const byte of randomBytes(length)) text += alphabet[byte % alphabet.length];
  return text;
};

/** Returns a random id in nats-server's format: `N` and 55 base-32 characters. */
export const newServerId = (): string => `N${randomText(BASE32, 55)}`;

/** Returns a random id in the format of a NUID. */
export const newEventId = (): string => randomText(BASE62, 22);

export function infoLine(server: ServerInfo, clientId: number, clientIp: string): string {
  const info = {
    server_id: server.id,
    server_name: server.name,
    version: BROKER_VERSION,
    proto: 1,
    host: server.host,
    port: server.port,
    headers: true,
    max_payload: server.payloadBytesMax,
    client_id: clientId,
    client_ip: clientIp,
  };
  return `INFO ${JSON.stringify(info)} \r\n`;
}

export interface ConnectFields {
  readonly verbose: boolean;
  readonly pedantic: boolean;
  readonly echo: boolean;
  readonly headers: boolean;
  readonly noResponders: boolean;
  readonly name: string;
  readonly lang: string;
  readonly version: string;
}

/** The options of a client that has not sent CONNECT. They are nats-server's defaults. */
export const BEFORE_CONNECT: ConnectFields = {
  verbose: true,
  pedantic: true,
  echo: true,
  headers: false,
  noResponders: false,
  name: "",
  lang: "",
  version: "",
};

/** Merges a CONNECT into the previous options `before`. Returns null if the CONNECT is invalid. */
export function readConnect(json: string, before: ConnectFields): ConnectFields | null {
  const fields = parseObject(json);
  if (fields === null) return null;
  const flag = (name: string, fallback: boolean) => booleanField(fields[name], fallback);
  const text = (name: string, fallback: string) => stringField(fields[name], fallback);
  const verbose = flag("verbose", before.verbose);
  const pedantic = flag("pedantic", before.pedantic);
  const echo = flag("echo", before.echo);
  const headers = flag("headers", before.headers);
  const noResponders = flag("no_responders", before.noResponders);
  const name = text("name", before.name);
  const lang = text("lang", before.lang);
  const version = text("version", before.version);
  if (verbose === null || pedantic === null || echo === null || headers === null || noResponders === null) return null;
  if (name === null || lang === null || version === null) return null;
  return { verbose, pedantic, echo, headers, noResponders, name, lang, version };
}

function parseObject(json: string): Readonly<Record<string, unknown>> | null {
  const value = jsonOrUndefined(json);
  if (value === null) return {};
  return typeof value === "object" && !Array.isArray(value) ? { ...value } : null;
}

const booleanField = (value: unknown, fallback: boolean): boolean | null =>
  typeof value === "boolean" ? value : absent(value, fallback);

const stringField = (value: unknown, fallback: string): string | null =>
  typeof value === "string" ? value : absent(value, fallback);

const absent = <T>(value: unknown, fallback: T): T | null => (value === undefined || value === null ? fallback : null);
