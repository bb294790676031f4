/** Deploys three nats-servers that sync every write, and calls a key-value bucket with three replicas through `nats`. */
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { jetStream, jetStreamConfigOf, natsServerProgram } from "../peers/jetstream.ts";
import { freePorts, isInstalled, until } from "../peers/scratch.ts";
import { HEALTHY_MS_MAX, MEMBERS, Members, type System } from "./system.ts";

const BUCKET = "bench";
const API = { timeout: 1_000 };

/** The copy of `nats` in the bundles lacks JetStream, so the installed package is loaded. */
const loadNats = (): typeof import("nats") => createRequire(import.meta.url)("nats");

export const jetstream: System = {
  absent: async () =>
    isInstalled("nats") ? jetStream({ syncAlways: true }).absent() : "the package nats is not installed",
  async connect(servers) {
    const connection = await loadNats().connect({ servers });
    const bucket = await connection.jetstream().views.kv(BUCKET, { replicas: MEMBERS });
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
  async deploy(folder) {
    const routes = await freePorts(2 * MEMBERS);
    const addresses = routes.splice(MEMBERS).map((port) => `127.0.0.1:${port}`);
    const commands = addresses.map((address, index) => {
      const file = join(folder, `s${index}.conf`);
      writeFileSync(file, `listen: "${address}"\n${jetStreamConfigOf(index, routes, folder, true)}`);
      return [natsServerProgram() ?? "nats-server", "-c", file];
    });
    const members = new Members(commands);
    /** Creates the bucket if it does not exist. Resolves to null unless all its replicas are current. */
    async function inspect(): Promise<{ index: number; version: string } | null> {
      const connection = await loadNats().connect({ servers: addresses, reconnect: false });
      try {
        const bucket = await connection.jetstream(API).views.kv(BUCKET, { replicas: MEMBERS, ...API });
        const { leader = "", replicas = [] } = (await bucket.status()).streamInfo.cluster ?? {};
        if (leader === "" || replicas.filter(({ current }) => current).length < MEMBERS - 1) return null;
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
      otherPids: [],
      retriesItself: false,
      leader: async () => (await healthy()).index,
      address: (member) => addresses[member] ?? "",
      connect: (member) => jetstream.connect(addresses[member] ?? ""),
      close: () => members.close(),
    };
  },
};
