/** Injects a scenario's faults into the simulator. Each fault takes full effect at the instant of its line. */

import { UnsupportedAction } from "../scenario/backend.ts";
import type { DiskFault, Fault, FaultLink, LinkCondition } from "../scenario/language/syntax.ts";
import { cutLink } from "./link-conditions.ts";
import type { SimulatedNode } from "./node.ts";
import { CLUSTER_NAME, type ScriptEnvironment } from "./script-environment.ts";
import { SimulatedClient } from "./workload.ts";

/** The default duration of a clog or a disconnect. */
const CLOGGED_MS = 1_000;
/** The time that a client needs to notice a disconnect. */
const NOTICED_MS = 1;
const LOAD_KEYS = 5;
const THINK_MS = 100;
const CALL_TIMEOUT_MS = 3_000;

export class ScriptFaults {
  readonly #environment: ScriptEnvironment;
  #clients: SimulatedClient[] = [];
  #clientCount = 0;

  constructor(environment: ScriptEnvironment) {
    this.#environment = environment;
  }

  async perform(fault: Fault<string>): Promise<void> {
    this.#environment.trace.write(`scenario: ${JSON.stringify(fault)}`);
    switch (fault.type) {
      case "pause":
      case "suspend":
      case "clog":
      case "disconnect":
        return this.#each(fault.nodes, (node) => this.#forAWhile(node, fault.type, fault.forMs));
      case "rival":
        return this.#environment.addRival(fault.as);
      case "copy":
        return this.#copy(fault.node, fault.as);
      case "drift":
        return this.#node(fault.node).setClockRate(fault.rate);
      case "jump":
        return this.#node(fault.node).setWall(fault.ms);
      case "disk":
        return this.#each(fault.nodes, (node) => this.#disk(node, fault.how));
      case "corrupt":
        return this.#corrupt(fault.nodes, fault.file);
      case "broker":
        return this.#environment.broker.restart(fault.downMs);
      case "slowLoop":
      case "tornWrite":
      case "brokerStop":
      case "brokerPause":
        throw new UnsupportedAction(`the simulator does not support ${fault.type}`);
      case "clients":
        return this.#load(fault.count);
      case "cut":
      case "partition":
      case "isolate":
      case "heal":
      case "link":
        return this.#network(fault);
      case "block":
      case "hold":
      case "release":
      case "deliver":
      case "drop":
      case "duplicate":
        return this.#intercept(fault);
      default:
        return this.#each(fault.nodes, (node) => this.#fate(node, fault.type));
    }
  }

  #each(names: readonly string[], perform: (node: SimulatedNode) => void): void {
    for (const name of names) perform(this.#node(name));
  }

  #node(name: string): SimulatedNode {
    const node = this.#environment.node(name);
    if (node === undefined) throw new UnsupportedAction(`there is no node ${name}`);
    return node;
  }

  #fate(node: SimulatedNode, type: "crash" | "restart" | "stop" | "wipe" | "resume" | "powerLoss"): void {
    const { cluster } = this.#environment;
    if (type === "crash") node.die("kill");
    else if (type === "powerLoss") node.die("power", () => 0);
    else if (type === "stop") node.close();
    else if (type === "resume") node.resume();
    else if (type === "restart") cluster.start(node);
    else {
      node.die("power", () => 0);
      node.replaceDisk();
    }
  }

  #forAWhile(node: SimulatedNode, type: "pause" | "suspend" | "clog" | "disconnect", forMs: number | null): void {
    const { loop } = this.#environment;
    if (type === "clog") return node.link?.clog(forMs ?? CLOGGED_MS);
    if (type === "disconnect") return node.link?.lose(NOTICED_MS, forMs ?? CLOGGED_MS);
    const { host } = node;
    if (type === "pause") host?.pause();
    else node.suspend();
    if (forMs === null) return;
    loop.after(forMs, () => {
      if (node.host === host) node.resume();
    });
  }

  async #copy(name: string, as: string): Promise<void> {
    const { cluster } = this.#environment;
    cluster.start(await this.#environment.copy(this.#node(name), as));
  }

  #disk(node: SimulatedNode, how: DiskFault): void {
    const { disk, files } = node;
    if (how.type === "slow") disk.slowMs = how.ms;
    else if (how.type === "stuck") disk.stuck ??= [];
    else if (how.type === "full")
      files.failOperation = ({ type, path }) => failing(type === "write" && path.endsWith(".new"), "ENOSPC");
    else if (how.type === "failsFsync") files.failOperation = ({ type }) => failing(type === "sync", "EIO");
    else mend(node);
  }

  /** Flips one bit in the middle of the written data. */
  async #corrupt(names: readonly string[], file: "log" | "snapshot"): Promise<void> {
    for (const name of names) {
      const node = this.#node(name);
      if (node.isUp) throw new UnsupportedAction(`${name} is running, and a bit can be flipped only while it is down`);
      const path = await pathOf(node, file);
      if (path === null) throw new UnsupportedAction(`${name} has no ${file}`);
      const bytes = node.files.contents(path);
      const at = Math.floor(bytes.findLastIndex((byte) => byte !== 0) / 2);
      node.files.corrupt(path, at, Uint8Array.of((bytes[at] ?? 0) ^ 1));
    }
  }

  #load(count: number): void {
    for (const client of this.#clients) client.end();
    const { rng, loop, broker, trace, history, nodes, checkers } = this.#environment;
    const keys = Array.from({ length: LOAD_KEYS }, (_, at) => `load-${at + 1}`);
    const onBug = (error: unknown): void => checkers.report("client", `a client threw ${String(error)}`);
    this.#clients = Array.from({ length: count }, () => {
      this.#clientCount += 1;
      const name = `load${this.#clientCount}`;
      const shared = { loop, broker, trace, history, nodes, keys, clusterName: CLUSTER_NAME, onBug };
      const times = { thinkMs: THINK_MS, callTimeoutMs: CALL_TIMEOUT_MS };
      return new SimulatedClient({ ...shared, ...times, name, rng: rng.fork(name) });
    });
    for (const client of this.#clients) client.start();
  }

  #network(fault: Extract<Fault<string>, { type: "cut" | "partition" | "isolate" | "heal" | "link" }>): void {
    const { conditions: setCondition, interceptor } = this.#environment;
    switch (fault.type) {
      case "heal":
        setCondition.clear();
        return interceptor.heal();
      case "cut":
        return this.#cut(this.#pairs(fault.links));
      case "link":
        return this.#setCondition(this.#pairs(fault.links), fault.weather);
      case "isolate":
        return this.#cut(
          this.#pairs(
            fault.nodes.flatMap((one) => [
              { from: one, to: null },
              { from: null, to: one },
            ]),
          ),
        );
      case "partition":
        return this.#cut(between(fault.sides));
    }
  }

  #cut(pairs: readonly Pair[]): void {
    for (const [from, to] of pairs) this.#environment.conditions.begin(cutLink(from, to));
  }

  #setCondition(pairs: readonly Pair[], how: LinkCondition): void {
    const { interceptor, conditions: setCondition } = this.#environment;
    if (how.type === "corrupt") throw new UnsupportedAction("the simulator does not support corrupted frames");
    for (const [from, to] of pairs) {
      const usual = { from, to, loss: 0, duplication: 0, reordering: 0, reorderMs: 0 };
      if (how.type === "delay") interceptor.delay({ from, to, minMs: how.minMs, maxMs: how.maxMs });
      else if (how.type === "reorder") setCondition.begin({ ...usual, reordering: 1, reorderMs: how.maxMs });
      else setCondition.begin({ ...usual, [how.type === "drop" ? "loss" : "duplication"]: how.chance });
    }
  }

  /** Expands links into pairs of nodes. The clients' links are not affected. */
  #pairs(links: readonly FaultLink<string>[]): Pair[] {
    const all = this.#environment.nodes.map(({ name }) => name);
    const ends = (name: string | null): readonly string[] => (name === null ? all : [name]);
    return links.flatMap(({ from, to }) =>
      ends(from).flatMap((one) => ends(to).flatMap((other): Pair[] => (one === other ? [] : [[one, other]]))),
    );
  }

  #intercept(
    fault: Extract<Fault<string>, { type: "block" | "hold" | "release" | "deliver" | "drop" | "duplicate" }>,
  ): void {
    const { interceptor } = this.#environment;
    if (fault.type === "release") return interceptor.release();
    if (fault.type === "block" || fault.type === "hold") return interceptor[fault.type](fault.filter);
    if (interceptor[fault.type](fault.filter) === 0) throw new UnsupportedAction("no matching message is held");
  }
}

type Pair = readonly [from: string, to: string];

const between = (sides: readonly (readonly string[])[]): Pair[] =>
  sides.flatMap((side) =>
    sides.flatMap((other) => (side === other ? [] : side.flatMap((a) => other.map((b): Pair => [a, b])))),
  );

const failing = (does: boolean, code: string): Error | null =>
  does ? Object.assign(new Error(`${code}: simulated`), { code }) : null;

function mend({ disk, files }: SimulatedNode): void {
  files.failOperation = null;
  disk.slowMs = 0;
  const waiting = disk.stuck ?? [];
  disk.stuck = null;
  for (const goOn of waiting) goOn();
}

/** Returns the path of the snapshot or of the first log segment, or null if there is none. */
async function pathOf(node: SimulatedNode, file: "log" | "snapshot"): Promise<string | null> {
  const folder = `/data/${node.id}`;
  const names = await node.files.list(folder);
  const name = names.find((one) => (file === "log" ? /^segment-.*\.log$/ : /^snapshot\.dat$/).test(one));
  return name === undefined ? null : `${folder}/${name}`;
}
