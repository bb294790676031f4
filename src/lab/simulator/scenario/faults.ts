/** Injects a scenario's faults into the simulator. Each fault takes full effect at the instant of its line. */

import { bitFlipIn, fileToCorrupt } from "../../faults/bit-flip.ts";
import type { ScenarioFault } from "../../faults/fault.ts";
import { mayTakeDown, nodesOf, preventsStart, split, type TypeIn, takesDown } from "../../faults/kinds-of-fault.ts";
import { INTERRUPTION_MS, UnsupportedAction } from "../../scenario/backend.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { SimulatedClient } from "../workloads/key-client.ts";
import type { ScenarioEnvironment } from "./environment.ts";
import { beginNetworkFault } from "./network.ts";
import { SimulatedNodeFaults } from "./node-faults.ts";
import type { ScenarioRequests } from "./requests.ts";

/**
 * How long the line after a `restart` waits for a node that is still stopping. A pause or a stuck disk can hold up a
 * simulated stop. The node counts as running meanwhile, whereas a live node would already be down.
 */
const STOP_MS_MAX = 10_000;
const POLL_MS = 5;
const REPLACE_AGAIN_MS = 2_000;
const LOAD_KEYS = 5;
const THINK_MS = 100;
const CALL_TIMEOUT_MS = 3_000;

export class ScenarioFaults {
  readonly #environment: ScenarioEnvironment;
  readonly #requests: ScenarioRequests;
  readonly #nodeFaults = new Map<SimulatedNode, SimulatedNodeFaults>();
  #clients: SimulatedClient[] = [];
  #clientCount = 0;

  constructor(environment: ScenarioEnvironment, requests: ScenarioRequests) {
    this.#requests = requests;
    this.#environment = environment;
  }

  /** With `forMs`, the fault is undone after that time. */
  async perform(fault: ScenarioFault<string>, forMs?: number): Promise<void> {
    const { trace, broker } = this.#environment;
    trace.write(`scenario: ${JSON.stringify(fault)}`);
    switch (fault.type) {
      case "pause":
      case "suspend":
        return this.#begin(fault, fault.forMs ?? undefined);
      case "resume":
        return this.#each(fault.nodes, (node) => this.#faultsOf(node).resume());
      case "clog":
        return this.#each(fault.nodes, ({ name }) => broker.clogHost(name, fault.forMs ?? INTERRUPTION_MS));
      case "disconnect":
        return this.#each(fault.nodes, ({ name }) => broker.disconnectHost(name, fault.forMs ?? INTERRUPTION_MS));
      case "rival":
        return this.#environment.addRival(fault.as);
      case "copy":
        return this.#copy(fault.node, fault.as);
      case "drift":
      case "jump":
        return this.#begin(fault, forMs);
      case "disk":
        if (fault.how.type !== "well") return this.#begin(fault, forMs);
        return this.#each(fault.nodes, (node) => this.#end(node, ({ type }) => type === "disk"));
      case "corrupt":
        return this.#each(fault.nodes, (node) => corrupt(node, fault.file));
      case "broker":
        return broker.restart(fault.downMs);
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
      case "block":
      case "hold": {
        const end = beginNetworkFault(this.#environment, fault);
        if (forMs !== undefined) this.#environment.loop.after(forMs, end);
        return;
      }
      case "heal":
        this.#environment.conditions.clear();
        broker.sites.heal();
        return this.#environment.interceptor.heal();
      case "release":
      case "deliver":
      case "drop":
      case "duplicate":
        return this.#intercept(fault);
      case "restart":
        return this.#restart(fault.nodes.map((name) => this.#node(name)));
      case "crash":
      case "stop":
      case "powerLoss":
      case "wipe": {
        const { type } = fault;
        this.#begin(fault, forMs);
        return this.#each(fault.nodes, (node) => takeDown(node, type));
      }
    }
    return fault satisfies never;
  }

  #begin(fault: ScenarioFault<string>, forMs: number | undefined): void {
    for (const part of split(fault))
      this.#each(nodesOf(part), (node) => {
        this.#faultsOf(node).begin(part);
        if (forMs !== undefined) this.#environment.loop.after(forMs, () => this.#end(node, (one) => one === part));
      });
  }

  /** Starts the nodes that are down. One that is still stopping is started once it has stopped, however late. */
  async #restart(nodes: readonly SimulatedNode[]): Promise<void> {
    const haveStopped = (): boolean => !nodes.some(({ isStopping }) => isStopping);
    if (!haveStopped()) await this.#environment.pass(STOP_MS_MAX, haveStopped);
    for (const node of nodes)
      if (node.isStopping) this.#end(node, takesDown);
      else this.#environment.cluster.start(node);
  }

  /** Ends the matching faults of a node, and brings the node back if they have taken it down or prevented its start. */
  #end(node: SimulatedNode, which: (fault: ScenarioFault<string>) => boolean): void {
    const faults = this.#faultsOf(node);
    const hasKeptDown = (fault: ScenarioFault<string>): boolean =>
      mayTakeDown(fault) || (faults.hasFailedToStart && preventsStart(fault, node.name));
    if (faults.end(which).some(hasKeptDown)) this.#bringBack(node);
  }

  /** Starts a node once it has stopped, unless another fault keeps it down. A wiped node is replaced. */
  #bringBack(node: SimulatedNode): void {
    const { isHeldDown, hasLostDisk, hasFailedToStart } = this.#faultsOf(node);
    if (isHeldDown) return;
    if (node.isStopping || (hasFailedToStart && node.isUp))
      this.#environment.loop.after(POLL_MS, () => this.#bringBack(node));
    else if (hasLostDisk) void this.#replace(node.name);
    else this.#environment.cluster.start(node);
  }

  #faultsOf(node: SimulatedNode): SimulatedNodeFaults {
    const faults = this.#nodeFaults.get(node) ?? new SimulatedNodeFaults(node, this.#environment.loop.timers);
    this.#nodeFaults.set(node, faults);
    return faults;
  }

  #each(names: readonly string[], perform: (node: SimulatedNode) => void): void {
    for (const name of names) perform(this.#node(name));
  }

  #node(name: string): SimulatedNode {
    const node = this.#environment.node(name);
    if (node === undefined) throw new UnsupportedAction(`there is no node ${name}`);
    return node;
  }

  async #copy(name: string, as: string): Promise<void> {
    const { cluster } = this.#environment;
    cluster.start(await this.#environment.copy(this.#node(name), as));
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

  /** Tries until there is a leader that accepts the change. */
  async #replace(node: string): Promise<void> {
    const { type } = await this.#requests.admit(node);
    if (type === "refused") this.#environment.loop.after(REPLACE_AGAIN_MS, () => void this.#replace(node));
  }

  #intercept(fault: Extract<ScenarioFault<string>, { type: "release" | "deliver" | "drop" | "duplicate" }>): void {
    const { interceptor } = this.#environment;
    if (fault.type === "release") return interceptor.release();
    if (interceptor[fault.type](fault.filter) === 0) throw new UnsupportedAction("no matching message is held");
  }
}

function takeDown(node: SimulatedNode, type: TypeIn<"down">): void {
  switch (type) {
    case "stop":
      // A node that is still starting has no driver to close.
      return node.driver === null ? node.die("kill") : node.close();
    case "crash":
      return node.die("kill");
    case "powerLoss":
      return node.die("power", () => 0);
    case "wipe":
      node.die("power", () => 0);
      return node.replaceDisk();
  }
  return type satisfies never;
}

function corrupt({ id, name, isUp, files }: SimulatedNode, file: "log" | "snapshot"): void {
  if (isUp) throw new UnsupportedAction(`${name} is running, and a bit can be flipped only while it is down`);
  const found = fileToCorrupt(files.names(`/data/${id}`), file);
  if (found === undefined) throw new UnsupportedAction(`${name} has no ${file}`);
  const path = `/data/${id}/${found}`;
  const flip = bitFlipIn(files.contents(path));
  if (flip === null) throw new UnsupportedAction(`the ${file} of ${name} is empty`);
  files.corrupt(path, flip.position, flip.bytes);
}
