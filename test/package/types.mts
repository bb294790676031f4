/** The package's declarations, compiled with the strictest settings, once as an ES module and once as CommonJS. */
import { type Cluster, GraftError, type NatsConnection, runChaos, startNode } from "graft-ts";
import { startCluster } from "graft-ts/lab";

export async function useBothEntries(connection: NatsConnection): Promise<void> {
  const cluster: Cluster = await startCluster({ size: 3 });
  await runChaos(cluster, { level: "brutal" });
  await startNode({ cluster: { name: "jobs", size: 3 }, dataDir: "n1", thread: "same", nats: { connection } });
  // @ts-expect-error The size is a number. This fails if the declarations have decayed to `any`.
  await startCluster({ size: "3" });
}

export const codeOf = (error: unknown): string | null => (error instanceof GraftError ? error.code : null);
