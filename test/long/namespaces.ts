/**
 * Hosts that each have a network namespace of their own, joined by a bridge in one more namespace.
 *
 * Nothing is changed in the namespace of the test, and it has no route to the hosts. The namespaces have no names, so
 * the kernel removes each, with its links and nftables rules, when its last process ends. Every process is killed when
 * the test ends or its process dies.
 */
import { type ChildProcess, execFile, type StdioOptions, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { missingTools, SYSTEM_PATH } from "../support/tools.ts";

const env = { PATH: SYSTEM_PATH };
const execute = promisify(execFile);

function whyUnavailable(): string | null {
  const missing = missingTools("unshare", "nsenter", "setpriv", "ip", "nft");
  if (missing !== null) return missing;
  const script =
    "ip link add name hub type bridge && ip link add name one type veth peer name two && nft add table ip t";
  const { status, stderr } = spawnSync("unshare", ["--net", "sh", "-c", script], { env, encoding: "utf8" });
  return status === 0 ? null : `network namespaces cannot be made here: ${stderr.trim()}`;
}

/** The reason why this host cannot create network namespaces, or null if it can. */
export const namespacesUnavailable = whyUnavailable();

function spawnUntilTestEnds(command: readonly string[], stdio: StdioOptions): ChildProcess {
  const child = spawn("setpriv", ["--pdeathsig", "KILL", ...command], { env, stdio });
  const closed = once(child, "close");
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await closed;
  });
  return child;
}

class Namespace {
  /** The process that keeps the namespace alive. */
  readonly pid: number;

  private constructor(pid: number) {
    this.pid = pid;
  }

  static async create(): Promise<Namespace> {
    const holder = spawnUntilTestEnds(["unshare", "--net", "sh", "-c", "echo; exec cat"], ["pipe", "pipe", "inherit"]);
    // Wait for the first output of the `unshare` process. Until then it may still be in the test's own network
    // namespace.
    if (holder.stdout === null || holder.pid === undefined) throw new Error("unshare did not start");
    await once(holder.stdout, "data");
    return new Namespace(holder.pid);
  }

  spawn(command: readonly string[], stdio: StdioOptions): ChildProcess {
    return spawnUntilTestEnds(["nsenter", ...this.#entering(command)], stdio);
  }

  async run(...command: readonly string[]): Promise<string> {
    return (await execute("nsenter", this.#entering(command), { env })).stdout;
  }

  #entering(command: readonly string[]): string[] {
    return ["--target", String(this.pid), "--net", "--", ...command];
  }
}

export interface Host {
  readonly name: string;
  readonly address: string;
  readonly namespace: Namespace;
}

/** Returns one host for each name. The addresses are from a range that is reserved for documentation. */
export async function createHosts(names: readonly string[]): Promise<Host[]> {
  const hub = await Namespace.create();
  await hub.run("sh", "-ec", "ip link add name hub type bridge; ip link set dev hub up");
  return Promise.all(
    names.map(async (name, at) => {
      const address = `192.0.2.${at + 1}`;
      const namespace = await Namespace.create();
      const link = `ip link add name ${name} type veth peer name eth0 netns ${namespace.pid}`;
      await hub.run("sh", "-ec", `${link}; ip link set dev ${name} master hub up`);
      await namespace.run("sh", "-ec", `ip address add ${address}/24 dev eth0; ip link set eth0 up; ip link set lo up`);
      return { name, address, namespace };
    }),
  );
}

let partitions = 0;

/** Silently drops all packets between the two sides. Returns the function that ends the partition. */
export async function partition(one: readonly Host[], other: readonly Host[]): Promise<() => Promise<unknown>> {
  partitions += 1;
  const name = `table ip partition${partitions}`;
  const drop = (side: readonly Host[], from: readonly Host[]): Promise<string>[] => {
    const rule = `ip saddr { ${from.map(({ address }) => address).join(", ")} } drop`;
    const table = `${name} { chain input { type filter hook input priority 0; ${rule}; }; }`;
    return side.map(({ namespace }) => namespace.run("nft", table));
  };
  await Promise.all([...drop(one, other), ...drop(other, one)]);
  return () => Promise.all([...one, ...other].map(({ namespace }) => namespace.run("nft", `delete ${name}`)));
}
