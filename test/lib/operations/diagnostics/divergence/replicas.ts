/** Replicas that apply one log and compare their digests over an in-memory NATS, in virtual time. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { comparedState } from "../../../../../src/lib/operations/diagnostics/divergence/compared-state.ts";
import { INTERVAL_MS } from "../../../../../src/lib/operations/diagnostics/divergence/digest-schedule.ts";
import { DivergenceMonitor } from "../../../../../src/lib/operations/diagnostics/divergence/monitor.ts";
import { createEventBus } from "../../../../../src/lib/operations/diagnostics/leader-change/event-bus.ts";
import type { Entry } from "../../../../../src/lib/raft/core/entry.ts";
import type { Member } from "../../../../../src/lib/raft/core/types.ts";
import { encodeEnvelope } from "../../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../../src/lib/service/apply/sessions.ts";
import { StateMachineHost } from "../../../../../src/lib/service/apply/state-machine-host.ts";
import type { Divergence } from "../../../../../src/lib/service/ports/divergence.ts";
import type { StateMachine } from "../../../../../src/lib/service/ports/state-machine.ts";
import { PendingProposals } from "../../../../../src/lib/service/requests/pending-proposals.ts";
import { isRejection } from "../../../../../src/lib/service/typed-machine/format.ts";
import { typedMachineOf } from "../../../../../src/lib/service/typed-machine/recognition.ts";
import { Store } from "../../../../../src/lib/store/store.ts";
import { MemoryNats } from "../../../../support/memory-nats.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";

const STEP_MS = 100;

export interface Replica {
  readonly host: StateMachineHost;
  readonly store: Store;
  readonly monitor: DivergenceMonitor;
  readonly errors: string[];
  isPaused: boolean;
}

export interface ReplicaOptions {
  readonly incarnation?: string;
  readonly clusterId?: string;
  readonly keys?: readonly Uint8Array[];
  /** If false, the configuration does not list the replica. */
  readonly isMember?: boolean;
  /** The size of the latest snapshot, from which a member estimates the size of its state. */
  readonly snapshotBytes?: number;
}

export class Replicas {
  readonly clock = new VirtualClock();
  readonly nats = new MemoryNats(this.clock);
  readonly members = new Map<string, Member>();
  readonly #replicas = new Map<string, Replica>();
  readonly #log: Entry[] = [];

  /** Starts a replica with an empty state. It replaces any earlier replica with the same id. */
  start(id: string, own: StateMachine | null, options: ReplicaOptions = {}): Replica {
    const { incarnation = "first", clusterId = "c", keys = [], isMember = true, snapshotBytes = 0 } = options;
    const { clock } = this;
    this.stop(id);
    const self = { id, incarnation };
    if (isMember) this.members.set(id, self);
    const store = new Store();
    const errors: string[] = [];
    const ignore = (): void => undefined;
    const monitor = new DivergenceMonitor({
      clusterId,
      self,
      configuration: () => ({ voters: [...this.members.values()], outgoing: [], learners: [] }),
      state: comparedState(store, own, { latest: { bytes: snapshotBytes } }),
      isRejection: typedMachineOf(own) === null ? undefined : isRejection,
      bus: createEventBus({ link: this.nats.connect(), clusterName: "c", nodeId: id, log: ignore }),
      keys: () => keys,
      clock,
      log: { debug: ignore, info: ignore, warn: ignore, error: (_, message) => errors.push(message) },
    });
    const proposals = new PendingProposals(0, () => 1);
    const host = new StateMachineHost(new Sessions(own, store), proposals, 0, { nowMs: () => 0 }, null, monitor);
    const replica = { host, store, monitor, errors, isPaused: false };
    this.#replicas.set(id, replica);
    monitor.start();
    return replica;
  }

  stop(id: string): void {
    this.#replicas.get(id)?.monitor.close();
    this.#replicas.delete(id);
  }

  /** Commits `count` copies of a command. */
  commit(command: Uint8Array | string, count = 1): void {
    this.commitEnvelope(
      encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: Buffer.from(command) }),
      count,
    );
  }

  commitEnvelope(envelope: Uint8Array, count = 1): void {
    for (let left = count; left > 0; left -= 1)
      this.#log.push({ type: "command", index: this.#log.length + 1, term: 1, command: envelope });
    this.#catchUp();
  }

  /** Installs the current state of `from` in `to`. */
  install(from: Replica, to: Replica): Promise<void> {
    to.host.awaitRestore();
    return to.host.restore(from.host.appliedIndex, from.host.snapshot());
  }

  async pass(intervals = 4): Promise<void> {
    this.#catchUp();
    for (let steps = intervals * 4; steps > 0; steps -= 1) {
      await nextTurn();
      this.clock.pass(INTERVAL_MS / 4);
    }
  }

  /** Lets `ms` pass in steps that are short enough for a digest to be finished soon. */
  async wait(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= STEP_MS) {
      await nextTurn();
      this.clock.pass(Math.min(leftMs, STEP_MS));
    }
  }

  /** Returns the divergences that each running replica reports. */
  get alarms(): (readonly Divergence[])[] {
    return [...this.#replicas.values()].map(({ monitor }) => monitor.divergences);
  }

  #catchUp(): void {
    for (const { host, isPaused } of this.#replicas.values())
      for (let at = host.appliedIndex; !isPaused && at < this.#log.length; at += 10_000)
        host.apply(this.#log.slice(at, at + 10_000));
  }
}
