/** The HTTP server of `graft node --listen`, and the start of a node that has one. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { codeOf, invalidOption, isGraftError } from "../../../lib/errors.ts";
import { createProbes, type Probes } from "../../../lib/operations/probes/probes.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import { formatListenAddress, type ListenAddress } from "./listen-address.ts";

export interface ProbeServer {
  readonly probes: Probes;
  readonly url: string;
  close(): void;
}

/** Probes and scrapers keep few connections, and send their whole request at once. */
const CONNECTIONS_MAX = 256;
const REQUEST_MS = 10_000;

const RETRY_MS = 1000;

/** @throws GraftError INVALID_OPTION if the address cannot be used */
export async function serveProbes(address: ListenAddress, language: Language): Promise<ProbeServer> {
  const { createServer } = await import("node:http");
  const probes = createProbes();
  const timeouts = { requestTimeout: REQUEST_MS, headersTimeout: REQUEST_MS, connectionsCheckingInterval: REQUEST_MS };
  const server = createServer(timeouts, probes.handler);
  server.maxConnections = CONNECTIONS_MAX;
  server.listen({ port: address.port, ...(address.host === null ? {} : { host: address.host }) });
  try {
    await once(server, "listening");
  } catch (error) {
    const allowed = translatorFor(language)("node.listenUnusable", { reason: codeOf(error) });
    throw invalidOption("--listen", formatListenAddress(address), allowed);
  }
  // A connection that cannot be accepted, for lack of file descriptors for example, must not end the node.
  server.on("error", () => undefined);
  const { address: host, port } = server.address() as AddressInfo;
  return {
    probes,
    url: `http://${formatListenAddress({ host, port })}`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

/**
 * Repeats `start` for as long as no NATS server answers, and calls `onWait` after the first failure. A process that
 * exited instead would fail its liveness probe because of NATS.
 */
export async function startWhenNatsAnswers<Node>(
  start: () => Promise<Node>,
  { timers }: Pick<StoppableEnvironment, "timers">,
  signal: AbortSignal,
  onWait: (servers: string) => void,
): Promise<Node> {
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await start();
    } catch (error) {
      if (!isGraftError(error) || error.code !== "NATS_UNREACHABLE") throw error;
      signal.throwIfAborted();
      if (isFirst) onWait(String(error.values.servers));
    }
    await new Promise<void>((resolve) => {
      const end = (): void => {
        cancel();
        signal.removeEventListener("abort", end);
        resolve();
      };
      const cancel = timers.after(RETRY_MS, end);
      signal.addEventListener("abort", end);
    });
    signal.throwIfAborted();
  }
}
