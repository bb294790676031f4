// Uses all entries of the installed package. `npm run check:package` copies this folder into a new project.
const assert = require("node:assert/strict");

module.exports = async function usePackage(graft, lab, clientEntry) {
  assert.equal(clientEntry.GraftError, graft.GraftError);
  for (const name of ["GraftError", "KvClient"]) assert.equal(graft[name].name, name);
  // An error from the lab is an instance of the class that the main entry exports.
  await assert.rejects(async () => lab.startCluster({ size: -1 }), graft.GraftError);
  const counter = graft.defineMachine({
    initial: () => ({ sum: 0 }),
    commands: { add: (state, n) => (state.sum += n) },
  });
  assert.deepEqual(counter.initial(), { sum: 0 });
  for (const { startCluster } of [graft, lab]) {
    const cluster = await startCluster({ size: 3, logLevel: "error" });
    try {
      await cluster.waitForLeader();
      const { nats } = await cluster.access();
      const { client, close } = await graft.connectKv({ ...nats, name: "package", cluster: cluster.name });
      await client.put("greeting", Buffer.from("hello"));
      assert.equal(Buffer.from((await client.get("greeting")).value).toString(), "hello");
      await close();
    } finally {
      await cluster[Symbol.asyncDispose]();
    }
  }
};
