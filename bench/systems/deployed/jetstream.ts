/** Deploys nats-servers, and calls a key-value bucket with a replica on each through `nats`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { freePorts, isInstalled, natsServerProgram, until } from "../../clusters/scratch.ts";
import { loadNats } from "./broker.ts";
import { HEALTHY_MS_MAX, MEMBERS, Members, type System } from "./system.ts";

const BUCKET = "bench";
const MINOR_WITH_SYNC = 10;
const API = { timeout: 1_000 };

export const jetStreamSystem = (syncAlways: boolean): System => ({
  absent: () => absence(syncAlways),
  async connect(servers) {
    const connection = await loadNats().connect({ servers });
    const bucket = await connection.jetstream().views.kv(BUCKET);
    return {
      put: (key, value) => bucket.put(key, value),
      get: (key) => bucket.get(key),
      /** Watches one key, and does not resume: no benchmark asks JetStream for more. */
      async *watch(key, _, signal) {
        const entries = await bucket.watch({ key });
        signal.addEventListener("abort", () => entries.stop());
        for await (const { value, revision } of entries) yield { values: [value], cursor: `${revision}` };
      },
      close: () => connection.close(),
    };
  },
  async deploy(folder, _route, size = MEMBERS) {
    const routes = await freePorts(2 * size);
    const addresses = routes.splice(size).map((port) => `127.0.0.1:${port}`);
    const commands = addresses.map((address, index) => {
      const file = join(folder, `s${index}.conf`);
      writeFileSync(file, `listen: "${address}"\n${configurationOf(index, routes, folder, syncAlways)}`);
      return [natsServerProgram() ?? "nats-server", "-c", file];
    });
    const members = new Members(commands);
    /** Creates the bucket if it does not exist. Resolves to null unless all its replicas are current. */
    async function inspect(): Promise<{ index: number; version: string } | null> {
      const connection = await loadNats().connect({ servers: addresses, reconnect: false });
      try {
        const bucket = await connection.jetstream(API).views.kv(BUCKET, { replicas: size, ...API });
        const { leader = "", replicas = [] } = (await bucket.status()).streamInfo.cluster ?? {};
        if (leader === "" || replicas.filter(({ current }) => current).length < size - 1) return null;
        return { index: Number(leader.slice(1)), version: connection.info?.version ?? "" };
      } finally {
        await connection.close();
      }
    }
    const healthy = () =>
      until("JetStream's election", HEALTHY_MS_MAX, () => {
        members.checkAlive();
        return inspect().catch(() => null);
      });
    return {
      title: `JetStream ${(await healthy()).version}`,
      members,
      retriesItself: false,
      leader: async () => (await healthy()).index,
      address: (member) => addresses[member] ?? "",
      connect: (member) => this.connect(addresses[member] ?? ""),
      close: () => members.close(),
    };
  },
});

async function absence(syncAlways: boolean): Promise<string | null> {
  if (!isInstalled("nats")) return "the package nats is not installed";
  const executable = natsServerProgram();
  if (executable === null) return "there is no nats-server on PATH";
  if (!syncAlways) return null;
  const server = await startNatsServer({ executable });
  await server.close();
  const [major = 0, minor = 0] = server.version.split(".").map(Number);
  if (major > 2 || minor >= MINOR_WITH_SYNC) return null;
  return `nats-server ${server.version} cannot sync each write (from 2.${MINOR_WITH_SYNC} on)`;
}

function configurationOf(own: number, routes: readonly number[], folder: string, syncAlways: boolean): string {
  const others = routes.filter((_, i) => i !== own).map((port) => `"nats://127.0.0.1:${port}"`);
  return `server_name: "s${own}"
cluster { name: "bench", listen: "127.0.0.1:${routes[own]}", routes: [${others.join(", ")}] }
jetstream { store_dir: ${JSON.stringify(`${folder}/s${own}`)}, max_file_store: 8GB${syncAlways ? ", sync_interval: always" : ""} }
`;
}
