/**
 * Logs in to one NATS server. The `nats` client speaks the protocol over a socket from `socket.ts` and ends with that
 * socket: it does not dial, ping or reconnect.
 */
import { type ConnectionOptions, credsAuthenticator, type NatsConnection, nkeyAuthenticator } from "nats";
import { codeOf, reasonOf } from "../errors.ts";
import { realClock } from "../platform/real-clock.ts";
import { WAIT_MS_MAX } from "../raft/core/types.ts";
import { connectOver, unwrittenBytesOf } from "./adapter.ts";
import type { NatsClientConnection } from "./client-connection.ts";
import { readSecrets } from "./credentials.ts";
import { endpointText, isTlsCode, LoginRefused, serverErrorIn, tlsReason } from "./diagnosis.ts";
import type { Dialed } from "./dialer.ts";
import { isSeed } from "./nkeys.ts";
import type { NatsAddress, NatsOptions } from "./options.ts";
import { type GreetedSocket, listenForRefusal, openSocket, type ServerAddress, type SocketTls } from "./socket.ts";
import { withTimeout } from "./staggered-race.ts";

/** An error during the login is short, and is the last thing that the server sends. */
const LOGIN_TEXT_KEPT = 4096;
/**
 * A server that expects TLS first gets this share of the timeout to fall back, so that the reason is
 * known before the time is up.
 */
const FALLBACK_SHARE = 0.8;

export interface OwnConnection extends Dialed {
  readonly client: NatsClientConnection;
  /** The server's host and port. The client does not know them, because it gets a connected socket. */
  readonly server: string;
  bytesReceived(): number;
  /** Whether the operating system has taken all that was published. */
  isDrained(): boolean;
  /** Resolves if the same address greets a new socket within the timeout. */
  probe(signal: AbortSignal): Promise<void>;
}

/** The connection type of `nats` 2.x. Options take the wider `NatsClientConnection`. */
export type Nats2Connection = NatsConnection;

/**
 * Returns the function that opens a connection and logs in. Its promise rejects with `LoginRefused` if the server
 * answers but one side does not accept the other.
 * @throws GraftError INVALID_OPTION if the credentials contradict each other, or a file is unusable
 */
export function prepareLogin(
  options: NatsOptions,
  { credentials, tls: isRequired }: NatsAddress,
  timeoutMs: number,
): (address: ServerAddress, signal: AbortSignal) => Promise<OwnConnection> {
  const { nkeySeed, creds, tlsPem } = readSecrets(options, isSeed);
  const handshakeFirst = options.tls?.handshakeFirst === true;
  const tls: SocketTls = {
    use: isRequired ? "always" : options.tls === null ? "ifRequired" : "ifOffered",
    handshakeFirst,
    fallbackWaitMs: timeoutMs * FALLBACK_SHARE,
    options: () => ({ ...options.tls, ...tlsPem() }),
  };
  const clientOptions: ConnectionOptions = {
    ...credentials,
    ...(nkeySeed === null ? {} : { authenticator: nkeyAuthenticator(nkeySeed) }),
    ...(creds === null ? {} : { authenticator: credsAuthenticator(creds) }),
    name: options.name,
    noEcho: true,
    noAsyncTraces: true,
    reconnect: false,
    resolve: false,
    timeout: WAIT_MS_MAX,
    pingInterval: WAIT_MS_MAX,
  };
  return async (address, signal) => {
    try {
      const greeted = await openSocket(address, tls, signal);
      const client = await logIn(greeted, clientOptions, signal).catch(async (error: unknown) => {
        // A write to a server that has hung up fails before the server's reason is read.
        const isReset = codeOf(error) === "EPIPE" || codeOf(error) === "ECONNRESET";
        throw (isReset ? await listenForRefusal(address, tls, signal) : null) ?? error;
      });
      return {
        client,
        server: endpointText(address.host, address.port),
        isShuttingDown: client.info?.ldm === true,
        bytesReceived: () => greeted.socket.bytesRead,
        isDrained: () => greeted.socket.writableLength === 0 && unwrittenBytesOf(client) === 0,
        probe: (parent) =>
          withTimeout({ clock: realClock, timeoutMs, parent }, async (probing) => {
            (await openSocket(address, tls, probing)).socket.destroy();
          }),
        close: () => void client.close(),
      };
    } catch (error) {
      const code = codeOf(error);
      if (!isTlsCode(code)) throw error;
      throw new LoginRefused(tlsReason(code, reasonOf(error), options.tls?.certFile !== undefined));
    }
  };
}

/** The client recognises only errors about credentials during a login, so the server's answer is read here as well. */
async function logIn(
  greetedSocket: GreetedSocket,
  options: ConnectionOptions,
  signal: AbortSignal,
): Promise<NatsConnection> {
  const { socket } = greetedSocket;
  let text = "";
  let failure: unknown;
  const onData = (chunk: Buffer): void => {
    text = (text + chunk.toString("latin1")).slice(-LOGIN_TEXT_KEPT);
    if (serverErrorIn(text) !== null) socket.destroy();
  };
  const onError = (error: Error): void => {
    failure ??= error;
    socket.destroy();
  };
  const abort = (): void => void socket.destroy();
  socket.on("data", onData).on("error", onError);
  signal.addEventListener("abort", abort);
  try {
    signal.throwIfAborted();
    if (socket.destroyed) throw new Error("the server closed the connection");
    return await connectOver(greetedSocket, options);
  } catch (error) {
    socket.destroy();
    throw serverErrorIn(text) ?? failure ?? error;
  } finally {
    socket.off("data", onData).off("error", onError);
    signal.removeEventListener("abort", abort);
  }
}
