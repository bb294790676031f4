/** Connects `graft-cluster` to the real process and the lab. The dashboard, chaos and the client load on first use. */

import type { ChaosOptions } from "../../../lab/chaos/run-chaos.ts";
import { startChecked } from "../../../lab/cluster/cluster.ts";
import { tuneGarbageCollection } from "../../../lab/cluster/memory.ts";
import { checkOptions, SIZE_DEFAULT } from "../../../lab/cluster/options.ts";
import type { ClusterCommandEnvironment } from "../../environment.ts";
import { suspendGroup, thisProcess } from "../../framework/this-process.ts";
import { isInBackground } from "../../inherited/background.ts";
import { isInputPipeOrFile } from "../../inherited/redirection.ts";
import { Keyboard } from "../../terminal/keyboard.ts";

export const clusterEnvironment = (): ClusterCommandEnvironment => ({
  ...thisProcess,
  // Windows has no background jobs.
  stdin: process.platform === "win32" ? process.stdin : new Keyboard(),
  openScript: () => (isInputPipeOrFile() ? process.stdin : null),
  isInBackground,
  suspend: suspendGroup,
  onExit: (callback) => process.on("exit", callback),
  async openPage(options) {
    const { openDashboard } = await import("../../../lab/dashboard/server.ts");
    return openDashboard(options);
  },
  async startCluster(options, output) {
    tuneGarbageCollection(options.size ?? SIZE_DEFAULT);
    const cluster = await startChecked({ ...checkOptions(options), output });
    return Object.assign(cluster, {
      lab: cluster,
      async chaos(chaosOptions: ChaosOptions) {
        const { runChaosQuietly } = await import("../../../lab/chaos/run-chaos.ts");
        return runChaosQuietly(cluster, chaosOptions);
      },
      async keyValue(callTimeoutMs: number) {
        const { connectKv } = await import("../../../lib/client/session/connect.ts");
        const { nats } = await cluster.access();
        return connectKv({ ...nats, name: "graft-prompt", cluster: cluster.name, callTimeoutMs });
      },
    });
  },
});
