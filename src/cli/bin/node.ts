/**
 * `graft-node`: one node as a process of its own. Law: this file only connects `cli/` to the process it runs in; it decides
 * nothing.
 */

import { startNode } from "../../lib/node/start-node.ts";
import { startRaftNode } from "../../lib/node/start-raft-node.ts";
import { runNodeCommand } from "../commands/node.ts";
import { exitWith, thisProcess } from "../this-process.ts";

void runNodeCommand({
  ...thisProcess,
  async startNode({ raft, name, size, isSizeGiven, nats, dataDir, id, timing }, { signal, onWait, onWhy }) {
    const own = { cluster: { name, size }, nats, dataDir, timing, ...(id === null ? {} : { id }) };
    if (raft === null) return startNode({ protocol: "graft", ...own });
    const { clusterKeyFile, ...more } = raft;
    const key = clusterKeyFile === null ? {} : { clusterKeyFile };
    const cluster = isSizeGiven ? { name, size } : { name };
    const node = await startRaftNode({ ...own, cluster, ...more, ...key, signal, onWait }, size);
    return node.on("why", onWhy);
  },
}).then(exitWith);
