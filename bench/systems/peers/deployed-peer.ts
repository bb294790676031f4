/**
 * Lets the commit benchmark drive any system of `deployed/`, through that system's own Node client. All
 * connections go to the leader.
 */
import { times } from "../../../src/lab/workload/greedy/load-client.ts";
import { cpuUsOf, Scratch } from "../../clusters/scratch.ts";
import { DIRECT, type System, serverPidsOf } from "../deployed/system.ts";
import { filledValue, keyName, type PeerKind } from "./peer.ts";

export const deployedPeer = (name: string, system: System): PeerKind => ({
  name,
  absent: system.absent,
  async start({ nodes, connections, valueBytes }) {
    const scratch = new Scratch();
    const deployment = await system.deploy(scratch.path, DIRECT, nodes);
    const leader = await deployment.leader();
    const clients = await Promise.all(times(connections, () => deployment.connect(leader)));
    const value = filledValue(valueBytes);
    return {
      name,
      canRead: system.rows?.includes("gets") ?? true,
      connections: clients.map((client) => ({
        put: (key, done) => void client.put(keyName(key), value).then(() => done(null), done),
        get: (key, done) =>
          void client
            .get(keyName(key))
            .then((found) => done(found === null ? new Error(`${name} has no ${keyName(key)}`) : null), done),
      })),
      cpuUs: () => cpuUsOf(serverPidsOf(deployment)),
      async close() {
        await Promise.all(clients.map((client) => client.close()));
        await deployment.close();
        scratch.remove();
      },
    };
  },
});
