/**
 * Runs a node of protocol `raft` in the caller's thread, where it can use a connection that the application owns.
 * Anything that blocks this thread also blocks the node's heartbeats.
 */

import type { NodeSample } from "../operations/probes/sample.ts";
import { within } from "../platform/deadline.ts";
import { queueMicrotask } from "../platform/timers.ts";
import type { MemberChange } from "../raft/core/event.ts";
import type { NodeReport } from "../raft/driver/report.ts";
import type { Formation } from "../raft/ports/storage.ts";
import type { StateHash } from "../service/apply/state-hash.ts";
import type { FormationRequest } from "../wire/formation-types.ts";
import { checkedChange, checkFile, checkTarget } from "./arguments.ts";
import { LeaseCell, newLeaseBuffer } from "./lease-cell.ts";
import { LeaseGuard } from "./lease-guard.ts";
import type { NodeEngine } from "./raft-node.ts";
import { NodeRuntime, type RuntimeDeps, type RuntimeObserver, type RuntimeSettings } from "./runtime.ts";
import type { OpenedNode } from "./worker/protocol.ts";

/** What `startNode` observes of an engine, in either thread mode. */
export type EngineHooks = Required<Pick<RuntimeObserver, "onAnnounce" | "onWait" | "onWhy" | "onStopped">>;

export interface SameThreadDeps extends Pick<RuntimeDeps, "environment" | "log"> {
  readonly natsServers: readonly string[];
  readonly hooks: EngineHooks;
}

/** After the drain, `close` waits at most this long for the hand-over. */
const HAND_OVER_MS = 5_000;

export class SameThreadEngine implements NodeEngine {
  readonly #natsServers: readonly string[];
  readonly guard: LeaseGuard;
  readonly #runtime: NodeRuntime;

  constructor(settings: RuntimeSettings, { environment, log, natsServers, hooks }: SameThreadDeps) {
    const lease = new LeaseCell(newLeaseBuffer());
    const guard = new LeaseGuard(settings.nodeId, lease, settings.drainMs);
    const observer: RuntimeObserver = {
      ...hooks,
      onLeaseChange: () => guard.poll(),
      // Abort listeners run after the driver has finished its step, because they may call the node again.
      onDrainChange: () => queueMicrotask(() => guard.poll()),
      onStopped: (error) => {
        guard.close(error);
        hooks.onStopped(error);
      },
    };
    this.#natsServers = natsServers;
    this.guard = guard;
    this.#runtime = new NodeRuntime(settings, { environment, lease, log, observer });
  }

  open(): Promise<OpenedNode> {
    return this.#runtime.open(this.#natsServers);
  }

  formAmongOthers(request: FormationRequest): Promise<Formation> {
    return this.#runtime.formAmongOthers(request);
  }

  start(): Promise<void> {
    return this.#runtime.start();
  }

  async report(): Promise<NodeReport> {
    return this.#runtime.report();
  }

  async sample(): Promise<NodeSample | null> {
    return this.#runtime.sample();
  }

  async transferLeadership(to: string | null): Promise<void> {
    checkTarget(to);
    return this.guard.exemptingCaller(() => this.#runtime.transferLeadership(to, "request"));
  }

  async changeMembers(change: MemberChange, timeoutMs = 60_000): Promise<void> {
    const checked = checkedChange(change, timeoutMs);
    return this.guard.changingMembers(checked, () => this.#runtime.changeMembers(checked, timeoutMs));
  }

  stateHash(): Promise<StateHash> {
    return this.#runtime.stateHash();
  }

  async dumpRecording(file: string | null): Promise<string> {
    checkFile(file);
    return this.#runtime.dumpRecording(file);
  }

  leave(timeoutMs: number): Promise<void> {
    return this.#runtime.leave(timeoutMs);
  }

  async shutDown(): Promise<void> {
    const drained = this.guard.drain();
    const handedOver = this.#runtime.transferLeadership(null, "shutdown").catch(() => undefined);
    await drained;
    await within(handedOver, HAND_OVER_MS);
    await this.stop();
  }

  stop(): Promise<void> {
    return this.#runtime.close();
  }
}
