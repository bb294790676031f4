/** The worker thread in which `startNode` runs a Raft node. It loads library code only. */
import { workerData } from "node:worker_threads";
import { realEnvironment } from "../src/lib/node/environment.ts";
import { serveNode } from "../src/lib/node/worker/serve-node.ts";

serveNode(workerData, realEnvironment);
