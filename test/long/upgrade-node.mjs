/** Runs one node of any version as a process. The parent calls the node's methods over IPC (see upgrade-cluster.ts). */
const { library, options } = JSON.parse(process.argv[2]);
const { startNode } = await import(library);

const plain = (error) => ({ code: error?.code, message: error?.message ?? String(error), values: error?.values });
const fail = (error) => process.send({ type: "failed", error: plain(error) }, () => process.exit(1));

process.on("disconnect", () => process.exit(0));
try {
  const node = await startNode({ ...options, onLog: (line) => process.send({ type: "log", line }) });
  node.on("error", fail);
  process.on("message", async ({ id, method, args }) => {
    try {
      process.send({ type: "result", id, value: await node[method](...args) });
    } catch (error) {
      process.send({ type: "result", id, error: plain(error) });
    }
  });
  process.send({ type: "started" });
} catch (error) {
  fail(error);
}
