/** Deploys graft-ts as a user does: three `graft node` processes, a nats-server without any configuration, and `connect`. */
import { dirname, join } from "node:path";
import { VERSION } from "../../src/cli/version.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { loadClientOf } from "../../src/lab/greedy/load-client.ts";
import { connect } from "../../src/lib/client/connect.ts";
import { natsServerProgram, until } from "../peers/scratch.ts";
import { BENCH_PROGRAM, CLUSTER } from "../program.ts";
import {
  type Deployment,
  DIRECT,
  HEALTHY_MS_MAX,
  type Launcher,
  MEMBERS,
  Members,
  type Route,
  type System,
} from "./system.ts";

const NODE_PROGRAM = join(dirname(BENCH_PROGRAM), "node.js");
const IDS = Array.from({ length: MEMBERS }, (_, index) => `n${index + 1}`);

/** A line that `graft node --json` prints. */
interface NodeLine {
  readonly type: string;
  readonly node?: string;
  readonly term?: number;
}

export const graftSystem: System = {
  absent: async () => (natsServerProgram() === null ? "there is no nats-server on PATH" : null),
  deploy: (folder, route, _size, launcher) => deployGraft(folder, route, launcher),
  connect: async (servers) => loadClientOf(await connect({ cluster: CLUSTER, servers })),
};

async function deployGraft(folder: string, route: Route = DIRECT, launcher: Launcher = () => []): Promise<Deployment> {
  const server = await startNatsServer({ executable: natsServerProgram() ?? "nats-server", configuration: "" });
  const ports = await Promise.all(IDS.map((_, member) => route(member, Number(new URL(server.url).port))));
  // `execArgv` passes `--cpu-prof` on to the nodes.
  const commands = IDS.map((id, member) => [
    ...launcher(member),
    ...[process.execPath, ...process.execArgv, NODE_PROGRAM, "--json"],
    ...["--name", CLUSTER, "--id", id, "--data", join(folder, id), "--nats", `nats://127.0.0.1:${ports[member]}`],
  ]);
  /** Maps the id of a process to the leader that it has reported last. */
  const leaders = new Map<number | undefined, string | undefined>();
  let newestTerm = 0;
  const members: Members = new Members(commands, (index, line) => {
    const { type, node, term = 0 } = JSON.parse(line) as NodeLine;
    newestTerm = Math.max(newestTerm, term);
    if (type === "leaderChange") leaders.set(members.pids[index], node);
  });
  return {
    title: `graft-ts ${VERSION}, nats-server ${server.version}`,
    members,
    otherPids: [server.pid],
    retriesItself: true,
    leader: () =>
      until("the election of graft-ts", HEALTHY_MS_MAX, async () => {
        members.checkAlive();
        const [leader, ...others] = new Set(members.pids.map((pid) => leaders.get(pid)));
        return leader === undefined || others.length > 0 ? null : IDS.indexOf(leader);
      }),
    term: async () => newestTerm,
    address: () => server.url,
    connect: () => graftSystem.connect(server.url),
    async close() {
      await members.close();
      await server.close();
    },
  };
}
