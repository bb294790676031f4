/**
 * Runs one node in its own process, for the benchmarks that need real processes. The node reports when it leads and
 * when it holds its lease, with times from a clock that all processes share. It exits when its parent disconnects.
 */
import { once } from "node:events";
import { isCampaignRole } from "../../src/lab/timing/trial.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { CLUSTER } from "./program.ts";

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
  | { readonly type: "campaigns" | "leads" | "leased" | "workEnded"; readonly term: number; readonly sharedMs: number }
  | { readonly type: "report"; readonly report: OwnNodeReport };

/** Reads the host's monotonic clock. */
export const sharedMs = (): number => Number(process.hrtime.bigint()) / 1e6;

export async function runOwnNode({ id, dataDir, servers, nodes }: OwnNodeOptions): Promise<void> {
  const send = (message: OwnNodeMessage): void => void process.send?.(message, () => undefined);
  process.on("disconnect", () => process.exit(0));
  // Only the parent ends this process.
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, () => undefined);
  const cluster = { name: CLUSTER, size: nodes };
  const node = await startNode({ cluster, nats: { servers }, dataDir, id, logLevel: "silent" });
  const leads = (term: number): void => send({ type: "leads", term, sharedMs: sharedMs() });
  node.on("stateChange", ({ to, term }) => {
    if (isCampaignRole(to)) send({ type: "campaigns", term, sharedMs: sharedMs() });
    if (to === "leader") leads(term);
  });
  node.on("error", () => process.exit(1));
  process.on("message", async (request: "report" | "transfer") => {
    if (request === "transfer") return node.transferLeadership();
    const { role, term, leader, connected, lastIndex, appliedIndex } = await node.report();
    const holdsLease = node.isLeader();
    send({ type: "report", report: { role, term, leader, connected, lastIndex, appliedIndex, holdsLease } });
  });
  send({ type: "started" });
  if (node.state === "leader") leads(node.term);
  for (;;)
    await node.lead(async ({ signal, fencingToken: term }) => {
      send({ type: "leased", term, sharedMs: sharedMs() });
      await once(signal, "abort");
      send({ type: "workEnded", term, sharedMs: sharedMs() });
    });
}
