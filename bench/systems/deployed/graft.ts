/** Deploys graft-ts as a user does: three `graft node` processes, a broker, and `connect`. */

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { type LoadClient, loadClientOf } from "../../../src/lab/workload/greedy/load-client.ts";
import { connect } from "../../../src/lib/client/connect.ts";
import { VERSION } from "../../../src/lib/platform/version.ts";
import { BENCH_PROGRAM, CLUSTER } from "../../clusters/program.ts";
import { until } from "../../clusters/scratch.ts";
import type { BenchBroker } from "../../harness/arguments.ts";
import { brokerAbsence, type DeployedBroker, deployBroker } from "./broker.ts";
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

/** A line that `graft node --json` prints. */
interface NodeLine {
  readonly type: string;
  readonly node?: string;
  readonly term?: number;
}

/** `released` is the entry file of another release, whose nodes and client then run instead of this one's. */
export const graftSystem = (kind: BenchBroker, released: string | null = null): System => ({
  absent: async () => brokerAbsence(kind),
  deploy: async (...place) => deployGraft(await deployBroker(kind), released, ...place),
  connect: (servers) => connectGraft(released, servers),
});

export async function connectGraft(released: string | null, servers: string): Promise<LoadClient> {
  const release: { connect: typeof connect } =
    released === null ? { connect } : await import(pathToFileURL(released).href);
  return loadClientOf(await release.connect({ cluster: CLUSTER, servers }));
}

const nameOf = (released: string | null): string =>
  released === null ? `graft-ts ${VERSION}` : `released ${createRequire(released)("../package.json").version}`;

async function deployGraft(
  broker: DeployedBroker,
  released: string | null,
  folder: string,
  route: Route = DIRECT,
  size: number = MEMBERS,
  launcher: Launcher = () => [],
): Promise<Deployment> {
  const program = join(dirname(released ?? BENCH_PROGRAM), "node.js");
  const ids = Array.from({ length: size }, (_, index) => `n${index + 1}`);
  const ports = await Promise.all(ids.map((_, member) => route(member, Number(new URL(broker.url).port))));
  // `execArgv` passes `--cpu-prof` on to the nodes.
  const commands = ids.map((id, member) => [
    ...launcher(member),
    process.execPath,
    ...process.execArgv,
    program,
    "--json",
    "--size",
    `${size}`,
    "--name",
    CLUSTER,
    "--id",
    id,
    "--data",
    join(folder, id),
    "--nats",
    `nats://127.0.0.1:${ports[member]}`,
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
    title: `${nameOf(released)}, ${broker.title}`,
    members,
    broker,
    retriesItself: true,
    leader: () =>
      until("the election of graft-ts", HEALTHY_MS_MAX, async () => {
        members.checkAlive();
        const [leader, ...others] = new Set(members.pids.map((pid) => leaders.get(pid)));
        return leader === undefined || others.length > 0 ? null : ids.indexOf(leader);
      }),
    term: async () => newestTerm,
    address: () => broker.url,
    connect: () => connectGraft(released, broker.url),
    async close() {
      await members.close();
      await broker.close();
    },
  };
}
