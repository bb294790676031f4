/**
 * Chooses which NATS server to try, and when. Attempts overlap, so a dead address costs a fraction of a second,
 * and every login gets the whole timeout however many addresses there are. A server that refuses the login is
 * tried less and less often.
 */
import { isIP } from "node:net";
import { type Backoff, backoffMs } from "../platform/backoff.ts";
import type { Clock } from "../platform/clock.ts";
import { endpointOf, endpointText, LoginRefused } from "./diagnosis.ts";
import type { ServerAddress } from "./socket.ts";
import { staggeredRace, withTimeout } from "./staggered-race.ts";

const STAGGER_MS_MAX = 250;
/** All attempts of a race start within this share of the timeout. */
const STAGGER_SHARE = 0.25;
/** Each wait is a random time between half of its value and all of it, so that nodes do not retry simultaneously. */
const RETRY_WAIT_MS = 150;
const LEAVING_RETRY_WAIT_MS = 1000;
const REFUSED_WAIT: Backoff = { firstMs: 500, maxMs: 5000 };
const RECONNECT_TIMEOUT_MIN_MS = 250;
const DISCOVERED_SERVERS_MAX = 256;

export interface Dialed {
  /** The server is in lame duck mode. */
  readonly isShuttingDown: boolean;
  close(): void;
}

export interface DialerOptions<Connection> {
  /** URLs without credentials. */
  readonly servers: readonly string[];
  readonly timeoutMs: number;
  readonly clock: Clock;
  /** Returns the IP addresses of a host. */
  resolve(host: string): Promise<readonly string[]>;
  /** Rejects with `LoginRefused` if the server answers but refuses the login. */
  logIn(address: ServerAddress, signal: AbortSignal): Promise<Connection>;
}

interface Server {
  readonly host: string;
  readonly port: number;
  /** The host name for TLS. A discovered IP address inherits it from the server that announced it. */
  readonly tlsName: string | undefined;
  readonly isDiscovered: boolean;
  /** Refused logins since the last accepted one. */
  refusals: number;
  notBeforeMs: number;
}

interface Search {
  readonly retryWaitMs: number;
  accepts(connection: Dialed): boolean;
  onRefused(refusal: LoginRefused): void;
}

export class Dialer<Connection extends Dialed> {
  readonly #options: DialerOptions<Connection>;
  #servers: Server[] = [];
  #current: Server | undefined;

  constructor(options: DialerOptions<Connection>) {
    this.#options = options;
    for (const url of options.servers) this.#add(url, false);
  }

  /**
   * Tries each server once, within the timeout. Up to `lookupMs` of the wait for a server's addresses are not counted.
   * Rejects with a `LoginRefused` if there was one, else with the last error. `cancel` ends all attempts.
   */
  async connect(lookupMs = 0, cancel?: AbortSignal): Promise<Connection> {
    const { clock, timeoutMs, resolve } = this.#options;
    const startMs = clock.nowMs();
    let refusal: LoginRefused | undefined;
    const onRefused = (error: LoginRefused): void => {
      refusal ??= error;
    };
    const attempt = async (server: Server, parent: AbortSignal): Promise<Connection> => {
      const leftMs = Math.round(startMs + timeoutMs - clock.nowMs());
      const ips = await resolve(server.host);
      return withTimeout({ clock, timeoutMs: leftMs, parent }, (signal) => this.#logIn(server, ips, signal, onRefused));
    };
    try {
      return await withTimeout({ clock, timeoutMs: timeoutMs + lookupMs, parent: cancel }, (signal) =>
        this.#raceServers(signal, attempt),
      );
    } catch (error) {
      throw refusal ?? error;
    }
  }

  /** Tries until a server accepts the login. Resolves with null once `signal` aborts. */
  reconnect(signal: AbortSignal, onRefused: (reason: string) => void): Promise<Connection | null> {
    return this.#search(signal, {
      retryWaitMs: RETRY_WAIT_MS,
      accepts: () => true,
      onRefused: ({ message }) => onRefused(message),
    });
  }

  /**
   * Like `reconnect`, for a server that is not shutting down. The current address is tried too:
   * it may be a load balancer.
   */
  findOther(signal: AbortSignal): Promise<Connection | null> {
    return this.#search(signal, {
      retryWaitMs: LEAVING_RETRY_WAIT_MS,
      accepts: ({ isShuttingDown }) => !isShuttingDown,
      onRefused: () => {},
    });
  }

  /** Takes the addresses (host:port) that the current server announces. The configured servers are never dropped. */
  learn(addresses: readonly string[]): void {
    const urls = addresses.slice(0, DISCOVERED_SERVERS_MAX).map((address) => `nats://${address}`);
    const announced = new Set(
      urls.filter((url) => URL.canParse(url.replace("nats:", "http:"))).map((url) => this.#add(url, true)),
    );
    this.#servers = this.#servers.filter(
      (server) => !server.isDiscovered || server === this.#current || announced.has(server),
    );
  }

  /** Inserts a new server at a random position, which spreads the clients over the servers. */
  #add(url: string, isDiscovered: boolean): Server {
    const { host, port } = endpointOf(url);
    const known = this.#servers.find((server) => server.host === host && server.port === port);
    if (known !== undefined) return known;
    const tlsName = isIP(host) === 0 ? host : this.#current?.tlsName;
    const server: Server = { host, port, tlsName, isDiscovered, refusals: 0, notBeforeMs: 0 };
    this.#servers.splice(Math.floor(Math.random() * (this.#servers.length + 1)), 0, server);
    // The name is resolved now, so that its addresses are known when a reconnect needs them.
    this.#options.resolve(host).catch(() => {});
    return server;
  }

  #search(signal: AbortSignal, search: Search): Promise<Connection | null> {
    const found = this.#raceServers(signal, (server, attempt, startNext) =>
      this.#keepTrying(server, search, attempt, startNext),
    );
    return found.catch((error: unknown) => (signal.aborted ? null : Promise.reject(error)));
  }

  async #keepTrying(server: Server, search: Search, parent: AbortSignal, startNext: () => void): Promise<Connection> {
    const { clock } = this.#options;
    const timeoutMs = Math.max(this.#options.timeoutMs, RECONNECT_TIMEOUT_MIN_MS);
    for (;;) {
      if (server.notBeforeMs > clock.nowMs()) {
        startNext();
        await this.#sleepUntil(server.notBeforeMs, parent);
      }
      parent.throwIfAborted();
      server.notBeforeMs = clock.nowMs() + jittered(search.retryWaitMs);
      const connection = await withTimeout({ clock, timeoutMs, parent }, async (signal) =>
        this.#logIn(server, await this.#options.resolve(server.host), signal, search.onRefused),
      ).catch(() => null);
      if (connection !== null && search.accepts(connection)) return connection;
      connection?.close();
      startNext();
    }
  }

  /** The server that was used last is tried last. */
  async #raceServers(
    signal: AbortSignal,
    attempt: (server: Server, signal: AbortSignal, startNext: () => void) => Promise<Connection>,
  ): Promise<Connection> {
    const servers = this.#servers.toSorted((a, b) => Number(a === this.#current) - Number(b === this.#current));
    const winner = await staggeredRace(servers, {
      ...this.#pace(servers.length),
      signal,
      attempt: async (server, ...rest) => ({ server, connection: await attempt(server, ...rest) }),
      discard: ({ connection }) => connection.close(),
    });
    this.#current = winner.server;
    return winner.connection;
  }

  /** Races the IP addresses of one server. */
  async #logIn(
    server: Server,
    ips: readonly string[],
    signal: AbortSignal,
    onRefused: Search["onRefused"],
  ): Promise<Connection> {
    const { clock, logIn } = this.#options;
    const { host, port, tlsName } = server;
    let isRefused = false;
    const attempt = (ip: string, attemptSignal: AbortSignal): Promise<Connection> =>
      logIn({ ip, host, port, tlsName }, attemptSignal).catch((error: unknown) => {
        if (!(error instanceof LoginRefused) || attemptSignal.aborted) throw error;
        isRefused = true;
        error.server = endpointText(host, port);
        onRefused(error);
        throw error;
      });
    try {
      const discard = (late: Connection): void => late.close();
      const connection = await staggeredRace(ips, { ...this.#pace(ips.length), signal, attempt, discard });
      server.refusals = 0;
      return connection;
    } catch (error) {
      if (isRefused) {
        const waitMs = backoffMs(REFUSED_WAIT, server.refusals);
        server.refusals += 1;
        server.notBeforeMs = clock.nowMs() + jittered(waitMs);
      }
      throw error;
    }
  }

  #pace(candidates: number): { readonly clock: Clock; readonly staggerMs: number } {
    const { clock, timeoutMs } = this.#options;
    return { clock, staggerMs: Math.min(STAGGER_MS_MAX, (timeoutMs * STAGGER_SHARE) / candidates) };
  }

  /** Resolves early if `signal` aborts. */
  #sleepUntil(atMs: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const wake = (): void => {
        timer.cancel();
        signal.removeEventListener("abort", wake);
        resolve();
      };
      const timer = this.#options.clock.at(atMs, wake);
      signal.addEventListener("abort", wake);
    });
  }
}

const jittered = (ms: number): number => ms * (0.5 + Math.random() / 2);
