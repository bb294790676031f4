/**
 * Injects a scenario's faults into a live cluster. Faults are forced, because a scenario may break the quorum on
 * purpose. A fault that cannot be applied to real workers is refused with a reason.
 */

import { isGraftError } from "../../../lib/errors.ts";
import { within } from "../../../lib/platform/deadline.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Formation } from "../../../lib/raft/ports/storage.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Fault, ScenarioFault } from "../../faults/fault.ts";
import { isLiveFault } from "../../faults/kinds-of-fault.ts";
import { INTERRUPTION_MS, UnsupportedAction } from "../backend.ts";
import type { LiveClients } from "./clients.ts";
import type { LiveView } from "./view.ts";

export interface LiveFaultsDeps {
  readonly cluster: Cluster;
  readonly view: LiveView;
  readonly clients: LiveClients;
  /** The formation with which a new data folder is initialized. */
  readonly formation: Formation;
}

const AT_ONCE_MS = 50;

export class LiveFaults {
  readonly #deps: LiveFaultsDeps;
  readonly #wiped = new Set<NodeId>();

  constructor(deps: LiveFaultsDeps) {
    this.#deps = deps;
  }

  /** Resolves once the fault is in force. @throws UnsupportedAction */
  async perform(fault: ScenarioFault<string>, forMs = lifetimeMs(fault)): Promise<void> {
    const { clients } = this.#deps;
    if (fault.type === "clients") return clients.load(fault.count);
    if (fault.type === "powerLoss") return this.perform({ type: "crash", nodes: fault.nodes }, forMs);
    if (!isLiveFault(fault)) throw new UnsupportedAction(`${fault.type} needs the simulator`);
    if (fault.type === "restart") return this.#restart(fault.nodes);
    if (fault.type === "wipe" && forMs === null) for (const id of fault.nodes) this.#wiped.add(id);
    const injected = this.#inject(fault, forMs);
    // A broker restart resolves only when the broker is back, and the scenario continues meanwhile.
    if (fault.type === "broker") await within(injected, AT_ONCE_MS);
    else await injected;
  }

  #restart(nodes: readonly NodeId[]): void {
    const { nodeIds } = this.#deps.cluster;
    const nonMember = nodes.find((id) => !nodeIds.includes(id));
    if (nonMember !== undefined)
      throw new UnsupportedAction(`${nonMember} has not been added: this cluster has ${nodeIds.join(", ")}`);
    for (const id of nodes) void this.start(id);
  }

  async #inject(fault: Fault<string>, forMs: number | null): Promise<void> {
    try {
      await this.#deps.cluster.inject(fault, { force: true, forMs });
    } catch (error) {
      throw isGraftError(error) ? new UnsupportedAction(error.message) : error;
    }
  }

  /** Starts a stopped node on its current disk. If the node refuses to start, the view shows the error code. */
  async start(id: NodeId): Promise<void> {
    const { cluster, view, formation } = this.#deps;
    const node = cluster.node(id);
    if (node.running) return;
    view.starting(id);
    try {
      if (this.#wiped.delete(id)) await node.join(formation);
      else await node.restart();
    } catch (error) {
      view.refused(id, isGraftError(error) ? error.code : "NODE_STOPPED");
    }
  }
}

/**
 * Returns the fault's own duration. Without one, a clog or a disconnect gets a default, and other faults last until
 * they are undone.
 */
function lifetimeMs(fault: ScenarioFault<string>): number | null {
  const forMs = "forMs" in fault ? fault.forMs : null;
  return forMs ?? (fault.type === "clog" || fault.type === "disconnect" ? INTERRUPTION_MS : null);
}
