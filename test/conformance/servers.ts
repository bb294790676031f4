/**
 * The servers against which the conformance tests run. The embedded broker is always tested. Debian's nats-server and a
 * current one are tested if the machine has them. `.ci/run` builds the current one into `.ci/cache`, from the module
 * that is pinned in `.ci/nats-server/go.mod`. GRAFT_NATS_SERVER names another executable.
 */
import { fileURLToPath } from "node:url";
import { findNatsServer, openAccounts, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { repeats } from "../support/repeats.ts";

export interface TestServer {
  readonly port: number;
  readonly url: string;
  close(): Promise<void>;
}

/** The limits that can be configured on every kind of server. */
export interface ServerLimits {
  readonly payloadBytesMax?: number;
  readonly pendingBytesMax?: number;
  readonly pingIntervalMs?: number;
  readonly pingsOutMax?: number;
  readonly connectionsMax?: number;
}

export interface ServerKind {
  readonly name: string;
  readonly embedded: boolean;
  readonly missing: boolean;
  /** The path of the nats-server, or null for the embedded broker. */
  readonly executable: string | null;
  start(port?: number, limits?: ServerLimits): Promise<TestServer>;
}

const BUILT = fileURLToPath(new URL("../../.ci/cache", import.meta.url));

const onPath = await findNatsServer();
export const currentNatsServer = process.env.GRAFT_NATS_SERVER ?? (await findNatsServer(BUILT));

export const natsServerMissing = onPath === null;
export const skipNote = natsServerMissing ? " (skipped: no nats-server on PATH)" : "";

/** Returns the limits as lines of nats-server's configuration. */
function limitLines(limits: ServerLimits): string {
  const { payloadBytesMax, pendingBytesMax, pingIntervalMs, pingsOutMax, connectionsMax } = limits;
  const lines = {
    max_payload: payloadBytesMax,
    max_pending: pendingBytesMax,
    ping_interval: pingIntervalMs === undefined ? undefined : `"${pingIntervalMs}ms"`,
    ping_max: pingsOutMax,
    max_connections: connectionsMax,
  };
  return Object.entries(lines)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}: ${value}\n`]))
    .join("");
}

const real = (name: string, executable: string | null, whereMissing: string): ServerKind => ({
  name: executable === null ? `${name} (skipped: ${whereMissing})` : name,
  embedded: false,
  missing: executable === null,
  executable,
  start: (port = 0, limits = {}) =>
    startNatsServer({
      port,
      configuration: limitLines(limits) + openAccounts(),
      ...(executable === null ? {} : { executable }),
    }),
});

export const SERVER_KINDS: readonly ServerKind[] = [
  {
    name: "the embedded broker",
    embedded: true,
    missing: false,
    executable: null,
    start: (port = 0, limits = {}) => startBroker({ port, ...limits }),
  },
  real("nats-server", onPath, "none on PATH"),
  real("a current nats-server", currentNatsServer, "neither GRAFT_NATS_SERVER nor .ci/cache/nats-server is there"),
];

/** The kinds of server without the embedded broker. */
export const REAL_SERVERS = SERVER_KINDS.filter(({ embedded }) => !embedded);

/** The servers for slow tests: the newest installed nats-server, or every nats-server under `npm run soak`. */
export const SAMPLED_SERVERS = REAL_SERVERS.toSorted((a, b) => Number(b.missing) - Number(a.missing)).slice(
  -repeats(1, REAL_SERVERS.length),
);
