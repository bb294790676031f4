/**
 * Runs one node in its own process, for the benchmarks that need real processes. The node reports when it leads and when it
 * holds its lease, with times from a clock that all processes share. It exits when its parent disconnects.
 */
import { encodeCommand } from "../src/lib/kv/format.ts";
import { startNode } from "../src/lib/node/start-node.ts";
import { type CallRates, measureCalls, VALUE } from "./coordination-calls.ts";
import { CLUSTER } from "./harness.ts";

export interface OwnNodeOptions {
  readonly id: string;
  readonly dataDir: string;
  readonly servers: readonly string[];
  readonly nodes: number;
}

export interface OwnNodeReport {
  readonly role: string;
  readonly term: number;
  readonly leader: string | null;
  readonly connected: boolean;
  readonly lastIndex: number;
  readonly appliedIndex: number;
  readonly holdsLease: boolean;
}

export type OwnNodeMessage =
  | { readonly type: "started" }
  | { readonly type: "leads" | "leased"; readonly term: number; readonly sharedMs: number }
  | { readonly type: "rates"; readonly rates: CallRates }
  | { readonly type: "report"; readonly report: OwnNodeReport };

/** Reads the host's monotonic clock. */
export const sharedMs = (): number => Number(process.hrtime.bigint()) / 1e6;

export async function runOwnNode({ id, dataDir, servers, nodes }: OwnNodeOptions): Promise<void> {
  const send = (message: OwnNodeMessage): void => void process.send?.(message, () => undefined);
  process.on("disconnect", () => process.exit(0));
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, () => undefined); // Only the parent ends this process.
  const cluster = { name: CLUSTER, size: nodes };
  const node = await startNode({ cluster, nats: { servers }, dataDir, id, logLevel: "silent" });
  const leads = (term: number): void => send({ type: "leads", term, sharedMs: sharedMs() });
  node.on("stateChange", ({ to, term }) => {
    if (to === "leader") leads(term);
  });
  node.on("error", () => process.exit(1));
  const propose = (key: string) => node.propose(encodeCommand({ type: "put", key, value: VALUE }));
  process.on("message", async (request: "report" | "measure") => {
    if (request === "measure") return send({ type: "rates", rates: await measureCalls(propose) });
    const { role, term, leader, connected, lastIndex, appliedIndex } = await node.report();
    const holdsLease = node.isLeader();
    send({ type: "report", report: { role, term, leader, connected, lastIndex, appliedIndex, holdsLease } });
  });
  send({ type: "started" });
  if (node.state === "leader") leads(node.term);
  for (;;)
    await node.lead(({ signal, fencingToken: term }) => {
      send({ type: "leased", term, sharedMs: sharedMs() });
      return new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve(), { once: true }));
    });
}
