/**
 * Runs nodes of the Go library graft, or ours, as processes that report their elections in JSON lines.
 *
 * Both kinds are measured the same way. The leader's process is killed with SIGKILL, and the time runs until another
 * node reports that it leads. The killed node then restarts from its saved state, and the cluster settles before the
 * next trial.
 */
import { execFile } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type NatsServer, startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { idleCorePercent } from "../../clusters/idle-cpu.ts";
import { cpuUsOfOther, findProgram, Scratch, ServerProcess } from "../../clusters/scratch.ts";

export interface Timeouts {
  readonly minMs: number;
  readonly maxMs: number;
  readonly heartbeatMs: number;
}

/** These are the constants of the Go library, and also our defaults. */
export const DEFAULT_TIMEOUTS: Timeouts = { minMs: 500, maxMs: 1000, heartbeatMs: 100 };
export const SHORT_TIMEOUTS: Timeouts = { minMs: 12, maxMs: 24, heartbeatMs: 3 };

const LIBRARY = "github.com/nats-io/graft";
const START_MS_MAX = 30_000;
const SETTLE_MS = 1_500;

/** Describes how to start one kind of node. */
export interface ElectionKind {
  readonly name: string;
  absent(): string | null;
  /** Builds the program if necessary, and returns a function that gives each node's command line. */
  prepare(timeouts: Timeouts, folder: string): Promise<NodeStarter>;
}

export interface StartedNode {
  readonly program: string;
  readonly args: readonly string[];
}

export type NodeStarter = (place: {
  readonly number: number;
  readonly nodes: number;
  readonly url: string;
}) => StartedNode;

const root = (path: string): string =>
  fileURLToPath(new URL(import.meta.url.endsWith(".ts") ? `../../../${path}` : `../${path}`, import.meta.url));

/** Also searches Go's default install location, which is often not on PATH. */
const findGo = (): string | null => findProgram("go", ["/usr/local/go/bin"]);

/** Both kinds of node need a nats-server. */
const withoutServer = (): string | null =>
  findProgram("nats-server") === null ? "there is no nats-server on PATH" : null;

export const goGraft: ElectionKind = {
  name: "Go graft",
  absent: () => (findGo() === null ? "there is no Go on PATH" : withoutServer()),
  async prepare(timeouts, folder) {
    const program = join(folder, "gonode");
    await buildGoNode(program, timeouts, folder);
    return ({ number, nodes, url }) => {
      const state = join(folder, `n${number}.go`);
      return { program, args: ["-name", "bench", "-size", `${nodes}`, "-nats", url, "-state", state] };
    };
  },
};

export const graftTs: ElectionKind = {
  name: "graft-ts",
  absent: withoutServer,
  async prepare({ minMs, maxMs, heartbeatMs }, folder) {
    return ({ number, nodes, url }) => {
      const place = ["--name", "bench", "--size", `${nodes}`, "--nats", url, "--data", join(folder, `n${number}`)];
      const timing = ["--election-timeout", `${minMs}-${maxMs}`, "--heartbeat", `${heartbeatMs}`];
      return {
        program: process.execPath,
        args: [root("dist/node.js"), ...place, ...timing, "--json", "--log-level", "error"],
      };
    };
  },
};

/** The library's timeouts are constants, so the node is built from a copy with edited constants. */
async function buildGoNode(program: string, timeouts: Timeouts, folder: string): Promise<void> {
  const go = findGo();
  if (go === null) throw new Error("there is no Go on PATH");
  const cwd = root("test/interop/gonode");
  const run = promisify(execFile);
  // `go list` returns the module's folder only after a download.
  await run(go, ["mod", "download", LIBRARY], { cwd });
  const { stdout } = await run(go, ["list", "-m", "-f", "{{.Dir}}", LIBRARY], { cwd });
  const copy = join(folder, "graft");
  copySources(stdout.trim(), copy);
  const constants = join(copy, "const.go");
  writeFileSync(constants, withTimeouts(readFileSync(constants, "utf8"), timeouts));
  const modules = join(folder, "gonode.mod");
  writeFileSync(modules, `${readFileSync(join(cwd, "go.mod"), "utf8")}\nreplace ${LIBRARY} => ${copy}\n`);
  writeFileSync(join(folder, "gonode.sum"), readFileSync(join(cwd, "go.sum")));
  await run(go, ["build", `-modfile=${modules}`, "-o", program, "."], { cwd });
}

/** Copies contents without permissions, because the files in Go's module cache are read-only. */
function copySources(from: string, to: string): void {
  mkdirSync(to);
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) copySources(source, target);
    else writeFileSync(target, readFileSync(source));
  }
}

/** @throws Error if the source lacks one of the expected constants. */
export function withTimeouts(source: string, { minMs, maxMs, heartbeatMs }: Timeouts): string {
  const values = { MIN_ELECTION_TIMEOUT: minMs, MAX_ELECTION_TIMEOUT: maxMs, HEARTBEAT_INTERVAL: heartbeatMs };
  return Object.entries(values).reduce((text, [name, ms]) => {
    const line = new RegExp(`^(\\s*${name}\\s*=).*$`, "m");
    if (!line.test(text)) throw new Error(`graft has no constant ${name}`);
    return text.replace(line, `$1 ${ms} * time.Millisecond`);
  }, source);
}

/** Waits for a restarted node to warm up, because it takes CPU from the others meanwhile. */
export const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, SETTLE_MS));

interface Line {
  readonly type?: string;
  readonly to?: string;
}

interface RunningNode {
  readonly process: ServerProcess;
  leads: boolean;
  readonly started: Promise<void>;
}

/** A cluster of processes of one kind, with its own nats-server. */
export class ElectionCluster {
  readonly #scratch: Scratch;
  readonly #server: NatsServer;
  readonly #starter: NodeStarter;
  readonly #nodes: RunningNode[] = [];
  #onLeader: (leader: RunningNode, atMs: number) => void = () => {};

  private constructor(scratch: Scratch, server: NatsServer, starter: NodeStarter) {
    this.#scratch = scratch;
    this.#server = server;
    this.#starter = starter;
  }

  static async start(kind: ElectionKind, timeouts: Timeouts, nodes: number): Promise<ElectionCluster> {
    const scratch = new Scratch();
    const starter = await kind.prepare(timeouts, scratch.path);
    const server = await startNatsServer();
    const cluster = new ElectionCluster(scratch, server, starter);
    try {
      for (let number = 0; number < nodes; number += 1) cluster.#nodes.push(cluster.#spawn(number, nodes));
      await Promise.all(cluster.#nodes.map(({ started }) => started));
      await cluster.#ledBy();
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** Returns the ms from killing the leader until another node reports that it leads. */
  async failOver(): Promise<number> {
    const number = await this.#ledBy();
    const leader = this.#nodes[number];
    if (leader === undefined) throw new Error("there is no leader");
    const elected = this.#nextLeader(leader);
    const startedMs = performance.now();
    await leader.process.kill();
    const tookMs = (await elected) - startedMs;
    const node = this.#spawn(number, this.#nodes.length);
    this.#nodes[number] = node;
    await node.started;
    return tookMs;
  }

  /** Returns the CPU use of the idle nodes, in percent of a core. */
  idlePercent(forMs: number): Promise<number> {
    return idleCorePercent(forMs, () => this.#nodes.reduce((sum, { process }) => sum + cpuUsOfOther(process.pid), 0));
  }

  async close(): Promise<void> {
    await Promise.all(this.#nodes.map(({ process }) => process.kill()));
    await this.#server.close();
    this.#scratch.remove();
  }

  #spawn(number: number, nodes: number): RunningNode {
    const { program, args } = this.#starter({ number, nodes, url: this.#server.url });
    let begun: () => void = () => {};
    const started = new Promise<void>((resolve, reject) => {
      const late = setTimeout(() => reject(new Error(`a node did not start: ${node.process.output}`)), START_MS_MAX);
      late.unref();
      begun = () => {
        clearTimeout(late);
        resolve();
      };
    });
    started.catch(() => undefined); // The code that awaits `started` handles the rejection.
    const node: RunningNode = {
      process: new ServerProcess(program, args, (text) => {
        const line = JSON.parse(text) as Line;
        if (line.type === "nodeStarted") begun();
        if (line.type !== "stateChange") return;
        node.leads = line.to?.toLowerCase() === "leader";
        if (node.leads) this.#onLeader(node, performance.now());
      }),
      leads: false,
      started,
    };
    return node;
  }

  /** Waits for a leader other than `than`, whose last output may still arrive. */
  #nextLeader(than: RunningNode | null = null): Promise<number> {
    return new Promise((resolve, reject) => {
      const late = setTimeout(() => reject(new Error("no leader was elected")), START_MS_MAX);
      this.#onLeader = (leader, atMs) => {
        if (leader === than) return;
        clearTimeout(late);
        resolve(atMs);
      };
    });
  }

  async #ledBy(): Promise<number> {
    for (;;) {
      const number = this.#nodes.findIndex(({ leads, process }) => leads && process.alive);
      if (number >= 0) return number;
      await this.#nextLeader();
    }
  }
}
