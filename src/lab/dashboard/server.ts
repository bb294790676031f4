/**
 * The HTTP server of the dashboard, for browsers on this host.
 *
 * The server listens only on loopback. Without the secret from the address, a client gets only the empty page and its
 * labels. A page of another site gets nothing, whatever name it resolves to this host (DNS rebinding). A slow reader
 * skips states, which are sent again anyway, and is disconnected before too many lines are buffered for it.
 *
 *     GET   /, /page.css, /page.js    the page
 *     GET   /lessons.html             the lessons, which are a replay file and know nothing of the cluster
 *     GET   /labels                   the page's labels, in the language of the command: {language, labels}
 *     GET   /stream                   needs the secret: one JSON object per line, while the cluster runs
 *     GET   /stream?trace             the same, with the messages of `protocol.ts` added
 *     POST  /command                  needs the secret: one prompt command, whose answer arrives in the stream
 *     POST  /command?lang=zh          the same, answered in that language
 *     POST  /action                   needs the secret: one `PageAction` as JSON
 *
 * The secret is the fragment of the address, which browsers never send. The script passes it as `Authorization:
 * Bearer`.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Language } from "../../i18n/language.ts";
import { parseLanguageTag } from "../../i18n/language-tag.ts";
import { invalidOption, reasonOf } from "../../lib/errors.ts";
import { parseAction } from "./actions.ts";
import { readAsset } from "./assets.ts";
import { FIELD_BYTES_MAX, type PageAction, type PageMessage } from "./protocol.ts";

export interface DashboardOptions {
  /** 0 selects a free port. */
  readonly port: number;
  readonly language: string;
  /** The translated labels of the page, by key. */
  readonly labels: Readonly<Record<string, string>>;
  /** Called with true when the first browser connects, and with false when the last one disconnects. */
  readonly onWatched: (isWatched: boolean) => void;
  readonly onCommand: (line: string, language?: Language) => void;
  /** Like `onWatched`, for the browsers that have requested the trace. */
  readonly onTraced: (isTraced: boolean) => void;
  /** Returns the messages that a browser receives first when it requests the trace. */
  readonly greeting: () => readonly PageMessage[];
  readonly onAction: (action: PageAction) => void;
}

/**
 * A browser that connects later receives the recent messages of type `line`, and the latest message of each other type.
 */
export interface DashboardMessage {
  readonly type: string;
}

export interface Dashboard {
  /** The address, including the secret. */
  readonly url: string;
  broadcast(message: DashboardMessage): void;
  /** Sends a message to the browsers that have requested the trace. */
  trace(message: PageMessage): void;
  /** Forgets the messages so far, and ends the stream of every browser, which then loads the page again. */
  startAfresh(): void;
  /** Ends the stream of every browser and stops listening. */
  close(): Promise<void>;
}

const HOST = "127.0.0.1";
const SECRET_BYTES = 16;
/** The largest action is a write. JSON spells a control character in six bytes, and the rest of the action is short. */
const ACTION_BYTES_MAX = 6 * (FIELD_BYTES_MAX.key + FIELD_BYTES_MAX.value) + 1024;
const LINES_MAX = 200;
/** The limit of unread bytes for one browser. */
const BACKLOG_BYTES_MAX = 4 * 1024 * 1024;

const LESSONS_PATH = "/lessons.html";

const PAGE: Readonly<Record<string, readonly [file: string, type: string]>> = {
  "/": ["page.html", "text/html"],
  "/page.css": ["page.css", "text/css"],
  "/page.js": ["page.js", "text/javascript"],
  [LESSONS_PATH]: ["lessons.html", "text/html"],
};

const HEADERS = {
  "content-security-policy":
    "default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "cache-control": "no-store",
};

/** @throws GraftError INVALID_OPTION if the port is not available */
export async function openDashboard(options: DashboardOptions): Promise<Dashboard> {
  const dashboard = new DashboardServer(options);
  await dashboard.listen();
  return dashboard;
}

class DashboardServer implements Dashboard {
  readonly #options: DashboardOptions;
  readonly #server = createServer((request, response) => this.#answer(request, response));
  readonly #secret = randomBytes(SECRET_BYTES).toString("hex");
  readonly #pages = new Set<ServerResponse>();
  /** The pages that have requested the trace. */
  readonly #tracing = new Set<ServerResponse>();
  readonly #latest = new Map<string, string>();
  #lines: string[] = [];

  constructor(options: DashboardOptions) {
    this.#options = options;
  }

  async listen(): Promise<void> {
    const { port } = this.#options;
    this.#server.listen(port, HOST);
    try {
      await once(this.#server, "listening");
    } catch (error) {
      throw invalidOption("dashboard", port, `a free port (${reasonOf(error)})`);
    }
    // The dashboard must not keep the process alive.
    this.#server.unref();
  }

  get url(): string {
    return `http://${HOST}:${this.#port}/#${this.#secret}`;
  }

  broadcast(message: DashboardMessage): void {
    const line = lineOf(message);
    const isLine = message.type === "line";
    if (isLine) this.#lines = [...this.#lines, line].slice(-LINES_MAX);
    else this.#latest.set(message.type, line);
    for (const page of this.#pages) if (isLine || !page.writableNeedDrain) this.#write(page, line);
  }

  trace(message: PageMessage): void {
    if (this.#tracing.size === 0) return;
    const line = lineOf(message);
    for (const page of this.#tracing) if (!isFarBehind(page) || !isRoutine(message)) this.#write(page, line);
  }

  startAfresh(): void {
    this.#latest.clear();
    this.#lines = [];
    for (const page of this.#pages) page.destroy();
  }

  async close(): Promise<void> {
    const pages = [...this.#pages];
    // A running command may still broadcast. Writing to an ended response would crash the process, so forget them
    // first.
    this.#pages.clear();
    this.#tracing.clear();
    for (const page of pages) page.end();
    this.#server.close();
    this.#server.closeIdleConnections();
  }

  get #port(): number {
    const address = this.#server.address() as AddressInfo | null;
    return address?.port ?? this.#options.port;
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
    const status = this.#refusal(request);
    if (status !== null) return void response.writeHead(status).end();
    const { method, url = "" } = request;
    const file = PAGE[url];
    // A replay file has its script inline, and brings a stricter policy of its own.
    if (url === LESSONS_PATH) response.setHeader("content-security-policy", "frame-ancestors 'none'");
    if (method === "GET" && file !== undefined) return sendFile(response, file);
    if (method === "GET" && url === "/labels") return this.#sendLabels(response);
    const [path, search] = url.split("?");
    const query = new URLSearchParams(search);
    if (method === "GET" && path === "/stream") return this.#follow(response, query.has("trace"));
    if (method === "POST" && path === "/command") return void this.#command(request, response, query.get("lang") ?? "");
    if (method === "POST" && path === "/action") return void this.#action(request, response);
    response.writeHead(404).end();
  }

  /** Returns the HTTP status that rejects the request, or null if the request is allowed. */
  #refusal({ url, headers }: IncomingMessage): number | null {
    const names = [HOST, "localhost"];
    // Browsers omit the default port.
    const hosts = [...names.map((name) => `${name}:${this.#port}`), ...(this.#port === 80 ? names : [])];
    const { host = "", origin, authorization = "" } = headers;
    if (!hosts.includes(host)) return 421;
    if (origin !== undefined && origin !== `http://${host}`) return 403;
    const isOpen = url === "/labels" || PAGE[url ?? ""] !== undefined;
    return isOpen || equalsInConstantTime(authorization, `Bearer ${this.#secret}`) ? null : 401;
  }

  #sendLabels(response: ServerResponse): void {
    const { language, labels } = this.#options;
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ language, labels }));
  }

  #follow(response: ServerResponse, withTrace: boolean): void {
    // The connection ends with the cluster, so it is never reused.
    response.writeHead(200, { "content-type": "application/x-ndjson", connection: "close" });
    for (const line of [...this.#latest.values(), ...this.#lines]) response.write(line);
    this.#pages.add(response);
    if (this.#pages.size === 1) this.#options.onWatched(true);
    response.on("close", () => {
      this.#pages.delete(response);
      if (this.#pages.size === 0) this.#options.onWatched(false);
    });
    if (withTrace) this.#followTrace(response);
  }

  #followTrace(response: ServerResponse): void {
    response.write(this.#options.greeting().map(lineOf).join(""));
    this.#tracing.add(response);
    if (this.#tracing.size === 1) this.#options.onTraced(true);
    response.on("close", () => {
      this.#tracing.delete(response);
      if (this.#tracing.size === 0) this.#options.onTraced(false);
    });
  }

  #write(page: ServerResponse, line: string): void {
    if (page.writableLength > BACKLOG_BYTES_MAX) page.destroy();
    else page.write(line);
  }

  async #command(request: IncomingMessage, response: ServerResponse, languageTag: string): Promise<void> {
    const line = await bodyOf(request, response, FIELD_BYTES_MAX.command);
    if (line === null) return;
    response.writeHead(204).end();
    this.#options.onCommand(line, parseLanguageTag(languageTag) ?? undefined);
  }

  async #action(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await bodyOf(request, response, ACTION_BYTES_MAX);
    if (body === null) return;
    const action = parseAction(body);
    response.writeHead(action === null ? 400 : 204).end();
    if (action !== null) this.#options.onAction(action);
  }
}

const lineOf = (message: DashboardMessage): string => `${JSON.stringify(message)}\n`;

/** A page that misses a key record would lose an election, or go on showing a node that is down. */
const isRoutine = (message: PageMessage): boolean =>
  message.type === "trace" && !message.records.some(({ isKey }) => isKey);

const isFarBehind = (page: ServerResponse): boolean => page.writableLength > BACKLOG_BYTES_MAX / 2;

/** Returns null if the browser has disconnected, or if the body is too long and has been refused. */
async function bodyOf(request: IncomingMessage, response: ServerResponse, bytesMax: number): Promise<string | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of request) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes <= bytesMax) continue;
      response.writeHead(413).end();
      return null;
    }
  } catch {
    return null;
  }
  return Buffer.concat(chunks).toString("utf8");
}

function sendFile(response: ServerResponse, [file, type]: readonly [string, string]): void {
  response.writeHead(200, { "content-type": `${type}; charset=utf-8` }).end(readAsset(file));
}

/** The time that this takes does not reveal where the strings differ. */
function equalsInConstantTime(given: string, expected: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(expected);
  return a.length === b.length && timingSafeEqual(a, b);
}
