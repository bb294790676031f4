/**
 * Deploys three independent Redis servers that write nothing to disk, and locks through `redlock`
 * with its default settings.
 */
import { createRequire } from "node:module";
import type { Redis } from "ioredis";
import { findProgram, freePorts, isInstalled, until } from "../../clusters/scratch.ts";
import { HEALTHY_MS_MAX, MEMBERS, Members, type System } from "./system.ts";

const LOCK_TTL_MS = 5000;

/** The package does not export its types to ES modules. */
type Redlock = new (
  clients: Redis[],
) => { acquire(names: string[], ttlMs: number): Promise<{ release(): Promise<unknown> }> };

const load = createRequire(import.meta.url);
const redisProgram = (): string | null => findProgram("redis-server");
const noStore = (): never => {
  throw new Error("redlock only locks");
};

/** An address lists the ports of all servers. */
export const redlockSystem: System = {
  rows: ["fleet-locks", "lock-latency"],
  async absent() {
    if (redisProgram() === null) return "there is no redis-server on PATH";
    return isInstalled("redlock") ? null : "the package redlock is not installed";
  },
  async connect(address) {
    const Client: typeof Redis = load("ioredis");
    const clients = address.split(",").map((port) => new Client(Number(port), "127.0.0.1"));
    const redlock = new (load("redlock").default as Redlock)(clients);
    const never = new AbortController().signal;
    return {
      put: noStore,
      get: noStore,
      watch: noStore,
      async withLock(name, work) {
        const lock = await redlock.acquire([name], LOCK_TTL_MS);
        await work(never);
        await lock.release();
      },
      close: async () => void (await Promise.all(clients.map((client) => client.quit()))),
    };
  },
  async deploy(folder) {
    const ports = await freePorts(MEMBERS);
    const command = [redisProgram() ?? "redis-server", "--bind", "127.0.0.1", "--save", "", "--dir", folder];
    let version = "";
    let ready = 0;
    const members = new Members(
      ports.map((port) => [...command, "--port", `${port}`]),
      (_, line) => {
        version = /Redis version=([\d.]+)/.exec(line)?.[1] ?? version;
        if (line.includes("Ready to accept connections")) ready += 1;
      },
    );
    await until("the start of Redis", HEALTHY_MS_MAX, async () => {
      members.checkAlive();
      return ready === MEMBERS || null;
    });
    return {
      title: `redlock on Redis ${version}`,
      members,
      retriesItself: true,
      leader: async () => 0,
      address: () => ports.join(),
      connect: () => redlockSystem.connect(ports.join()),
      close: () => members.close(),
    };
  },
};
