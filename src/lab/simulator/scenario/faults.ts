/** Injects a scenario's faults into the simulator. Each fault takes full effect at the instant of its line. */

import type { DiskFault, Fault } from "../../faults/fault.ts";
import { mayTakeDown, nodesOf, split, takesDown } from "../../faults/kinds-of-fault.ts";
import { planFor } from "../../faults/node-plan.ts";
import { UnsupportedAction } from "../../scenario/backend.ts";
import { diskError, unstickDisk } from "../environment/disk.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { SimulatedClient } from "../workloads/key-client.ts";
import type { ScriptEnvironment } from "./environment.ts";
import { beginNetworkFault } from "./network.ts";
import type { ScriptRequests } from "./requests.ts";

/** The default duration of a clog or a disconnect. */
const CLOGGED_MS = 1_000;
/** The time that a client needs to notice a disconnect. */
const NOTICED_MS = 1;
const REPLACE_AGAIN_MS = 2_000;
const LOAD_KEYS = 5;
const THINK_MS = 100;
const CALL_TIMEOUT_MS = 3_000;

export class ScriptFaults {
  readonly #environment: ScriptEnvironment;
  readonly #requests: ScriptRequests;
  /** The faults that keep a node down or affect its disk or clock. Each names one node. */
  readonly #active = new Set<Fault<string>>();
  #clients: SimulatedClient[] = [];
  #clientCount = 0;

  constructor(environment: ScriptEnvironment, requests: ScriptRequests) {
    this.#requests = requests;
    this.#environment = environment;
  }

  /** With `forMs`, the fault is undone after that time. */
  async perform(fault: Fault<string>, forMs?: number): Promise<void> {
    this.#environment.trace.write(`scenario: ${JSON.stringify(fault)}`);
    this.#remember(fault, forMs);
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
        return this.#each(fault.nodes, (node) => corrupt(node, fault.file));
      case "broker":
        return this.#environment.broker.restart(fault.downMs);
      case "ofClient":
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
      case "link":
      case "block": {
        const end = beginNetworkFault(this.#environment, fault);
        if (forMs !== undefined) this.#environment.loop.after(forMs, end);
        return;
      }
      case "heal":
        this.#environment.conditions.clear();
        return this.#environment.interceptor.heal();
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

  #remember(fault: Fault<string>, forMs: number | undefined): void {
    if (!takesDown(fault) && !["disk", "drift", "jump"].includes(fault.type)) return;
    for (const name of nodesOf(fault)) if (this.#node(name).isUp) this.#forgetCrashes(name);
    for (const part of split(fault)) {
      this.#active.add(part);
      if (forMs !== undefined) this.#environment.loop.after(forMs, () => this.#undo(part));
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
      files.failOperation = ({ type, path }) =>
        type === "write" && path.endsWith(".new") ? diskError("ENOSPC") : null;
    else if (how.type === "failsFsync") files.failOperation = ({ type }) => (type === "sync" ? diskError("EIO") : null);
    else mend(node);
  }

  #load(count: number): void {
    for (const client of this.#clients) client.end();
    const { history, rng, nodes } = this.#environment;
    const keys = Array.from({ length: LOAD_KEYS }, (_, at) => `load-${at + 1}`);
    this.#clients = Array.from({ length: count }, () => {
      this.#clientCount += 1;
      const name = `load${this.#clientCount}`;
      const shared = { environment: this.#environment, history, nodes, keys };
      const times = { thinkMs: THINK_MS, callTimeoutMs: CALL_TIMEOUT_MS };
      return new SimulatedClient({ ...shared, ...times, name, rng: rng.fork(name) });
    });
  }

  /** Undoes a fault of one node, as far as no other active fault has the same effect. */
  #undo(fault: Fault<string>): void {
    if (!this.#active.delete(fault)) return;
    const [name = ""] = nodesOf(fault);
    const node = this.#node(name);
    const others = [...this.#active].filter((other) => nodesOf(other).includes(name));
    const { clockRate, disk } = planFor(name, others);
    if (fault.type === "jump") node.setWall(-fault.ms);
    if (fault.type === "drift") node.setClockRate(clockRate);
    if (fault.type === "disk" && disk?.type !== "stuck") mend(node);
    if (fault.type === "disk" && disk !== null) this.#disk(node, disk);
    if (!mayTakeDown(fault) || others.some(takesDown)) return;
    if (fault.type === "wipe") void this.#replace(name);
    else this.#environment.cluster.start(node);
  }

  /** Tries until there is a leader that accepts the change. */
  async #replace(node: string): Promise<void> {
    const { type } = await this.#requests.admit(node);
    if (type === "refused") this.#environment.loop.after(REPLACE_AGAIN_MS, () => void this.#replace(node));
  }

  /** Forgets the faults that kept a node down before it was restarted. */
  #forgetCrashes(name: string): void {
    for (const fault of this.#active) if (takesDown(fault) && nodesOf(fault).includes(name)) this.#active.delete(fault);
  }

  #intercept(fault: Extract<Fault<string>, { type: "hold" | "release" | "deliver" | "drop" | "duplicate" }>): void {
    const { interceptor } = this.#environment;
    if (fault.type === "release") return interceptor.release();
    if (fault.type === "hold") return interceptor.hold(fault.filter);
    if (interceptor[fault.type](fault.filter) === 0) throw new UnsupportedAction("no matching message is held");
  }
}

function mend({ disk, files }: SimulatedNode): void {
  files.failOperation = null;
  disk.slowMs = 0;
  unstickDisk(disk);
}

/** Flips one bit in the middle of the written data of the snapshot, or of the first log segment. */
function corrupt({ id, name, isUp, files }: SimulatedNode, file: "log" | "snapshot"): void {
  if (isUp) throw new UnsupportedAction(`${name} is running, and a bit can be flipped only while it is down`);
  const pattern = file === "log" ? /^segment-.*\.log$/ : /^snapshot\.dat$/;
  const found = files.names(`/data/${id}`).find((one) => pattern.test(one));
  if (found === undefined) throw new UnsupportedAction(`${name} has no ${file}`);
  const path = `/data/${id}/${found}`;
  const bytes = files.contents(path);
  const at = Math.floor(bytes.findLastIndex((byte) => byte !== 0) / 2);
  files.corrupt(path, at, Uint8Array.of((bytes[at] ?? 0) ^ 1));
}
