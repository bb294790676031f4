/** A state machine that injects a fault into its own thread when a query names its node, as in "n1 pause 1500". */
import { Worker, workerData } from "node:worker_threads";

/** A fault begins after this delay, so that the answer to the query is sent first. */
const ANSWER_MS = 20;

const still = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

function busy(ms) {
  const untilMs = performance.now() + ms;
  while (performance.now() < untilMs);
}

/** For `ms` milliseconds, `disk` intercepts each sync that the node sends to an I/O thread, and calls `instead`. */
const { postMessage } = Worker.prototype;
function disk(instead, ms) {
  Worker.prototype.postMessage = function (call, ...rest) {
    const send = () => postMessage.call(this, call, ...rest);
    const syncs = call[0] === "fdatasync" || (call[0] === "write" && call[4]);
    return syncs ? instead(this, send) : send();
  };
  setTimeout(() => {
    Worker.prototype.postMessage = postMessage;
  }, ms).unref();
}

const EIO = { error: { code: "EIO", message: "EIO: sabotage" } };

const harm = {
  slow: (ms) => disk((_, send) => setTimeout(send, ms), ms),
  fail: () => disk((thread) => setImmediate(() => thread.emit("message", EIO)), 1_000),
  pause: (ms) => still(ms),
  block: (ms) => busy(ms),
  throw: () => {
    const error = new TypeError("sabotage");
    error.code = "SABOTAGED";
    throw error;
  },
  reject: () => {
    void Promise.reject(new RangeError("nobody waits for this"));
  },
  exit: () => process.exit(7),
  disconnect: () => {
    for (const handle of process._getActiveHandles()) if (handle.constructor.name === "Socket") handle.destroy();
  },
};

export const createStateMachine = () => ({
  apply: (command) => command,
  query(query) {
    const [node, what, ms] = Buffer.from(query).toString().split(" ");
    // An overload blocks the thread inside the query. All other faults begin after the query has been answered.
    if (what === "overload") busy(node === workerData.nodeId ? Number(ms) : 0);
    else if (node === workerData.nodeId) setTimeout(() => harm[what](Number(ms)), ANSWER_MS);
    return Buffer.from(workerData.nodeId);
  },
  snapshot: () => [],
  restore: async () => undefined,
});
