/** The worker thread in which a rescue applies a node's log to a state machine module. */
import { parentPort } from "node:worker_threads";
import { expose } from "comlink";
import nodeEndpoint from "comlink/dist/umd/node-adapter.js";
import { performRescue } from "../src/lib/node/restore/rescue-thread.ts";
import { installErrorTransfer } from "../src/lib/node/worker/error-transfer.ts";

if (parentPort === null) throw new Error("this file must run in a worker thread");
installErrorTransfer();
expose(performRescue, nodeEndpoint(parentPort));
