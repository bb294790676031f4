/**
 * The lasting faults of one simulated node: those that keep it down or paused, and those of its disk and its clock.
 * They combine as on a live cluster (`faults/node-plan.ts`), and those of the disk and the clock outlast a restart.
 */
import { syncError, writeError } from "../../faults/disk-errors.ts";
import type { ScenarioFault } from "../../faults/fault.ts";
import { takesDown } from "../../faults/kinds-of-fault.ts";
import { type DiskCondition, syncDelayMs } from "../../faults/node-faults.ts";
import { NO_FAULTS, planFor } from "../../faults/node-plan.ts";
import { SlowLink } from "../../faults/slow-link.ts";
import type { FaultTimers } from "../../faults/timers.ts";
import type { SimulatedNode } from "../environment/node.ts";

const halts = ({ type }: ScenarioFault<string>): boolean => type === "pause" || type === "suspend";

export class SimulatedNodeFaults {
  /** Whether the node's disk has been wiped since the node last ran. */
  hasLostDisk = false;
  readonly #node: SimulatedNode;
  readonly #syncs: SlowLink;
  #active: readonly ScenarioFault<string>[] = [];
  /** The plan that the node's current instance follows. */
  #applied = NO_FAULTS;
  /** Whether the disk has refused an operation while the latest instance was starting. */
  #hasRefusedStart = false;

  constructor(node: SimulatedNode, timers: FaultTimers) {
    this.#node = node;
    this.#syncs = new SlowLink(timers);
    node.disk.syncLink = this.#syncs;
    node.onOpen = () => {
      this.hasLostDisk = false;
      this.#hasRefusedStart = false;
      this.#applied = NO_FAULTS;
      this.end((fault) => takesDown(fault) || halts(fault));
    };
  }

  get isHeldDown(): boolean {
    return this.#active.some(takesDown);
  }

  /** Whether a fault of the disk has made the node's latest start fail. The process may not have exited yet. */
  get hasFailedToStart(): boolean {
    return this.#hasRefusedStart && this.#node.driver === null;
  }

  /** `fault` must name only this node. The caller takes the node down, if the fault says so. */
  begin(fault: ScenarioFault<string>): void {
    this.#active = [...this.#active, fault];
    this.hasLostDisk ||= fault.type === "wipe";
    this.#apply();
  }

  /** Ends the matching faults, and returns them. */
  end(which: (fault: ScenarioFault<string>) => boolean): readonly ScenarioFault<string>[] {
    const ended = this.#active.filter(which);
    this.#active = this.#active.filter((fault) => !which(fault));
    if (ended.some(halts) && !this.#has("suspend")) this.#node.resume();
    this.#apply();
    return ended;
  }

  resume(): void {
    this.end(halts);
  }

  #has(type: ScenarioFault<string>["type"]): boolean {
    return this.#active.some((fault) => fault.type === type);
  }

  #apply(): void {
    const node = this.#node;
    const plan = planFor(node.name, this.#active);
    if (plan.clockRate !== this.#applied.clockRate) node.setClockRate(plan.clockRate);
    if (plan.wallAheadMs !== this.#applied.wallAheadMs) node.setWall(plan.wallAheadMs - this.#applied.wallAheadMs);
    this.#applied = plan;
    this.#setDisk(plan.disk);
    if (this.#has("suspend") && node.host?.isSuspended === false) node.suspend();
    if (this.#has("pause")) node.host?.pause();
  }

  #setDisk(disk: DiskCondition): void {
    this.#node.files.failOperation = ({ type, path, data }) => {
      const errorOfSync = type === "sync" || type === "syncFolder" ? syncError(disk) : null;
      const error = data === undefined ? errorOfSync : writeError(disk, path, data);
      this.#hasRefusedStart ||= error !== null && this.#node.driver === null;
      return error;
    };
    this.#syncs.setDelay(syncDelayMs(disk));
  }
}
