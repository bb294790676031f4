/**
 * A node of protocol `raft` in the caller's own thread. Law: it is the node that a worker would run, with the same parts; but it
 * shares this thread, so what blocks this blocks its heartbeats. It can use a connection that the application holds.
 */
import { performance } from "node:perf_hooks";
import type { Cause, RoleStatus } from "../core/effect.ts";
import type { MemberChange } from "../core/event.ts";
import type { WhyUpdate } from "../diagnostics/leader-change/history.ts";
import type { StateHash } from "../driver/apply/state-hash.ts";
import type { NodeReport } from "../driver/report.ts";
import { GraftError } from "../errors.ts";
import { withinMs } from "../platform/within.ts";
import type { FormationRequest, FormationWait } from "../ports/formation.ts";
import type { Formation } from "../ports/storage.ts";
import { checkedChange, checkFile, checkTarget } from "./arguments.ts";
import type { NodeOptions } from "./environment.ts";
import { LeaseCell, newLeaseBuffer } from "./lease-cell.ts";
import { type LeadOptions, LeaseGuard, type RunOptions, type Work } from "./lease-guard.ts";
import { type OpenNode, openNode, openNodeOver } from "./open-node.ts";
import type { NodeEngine, RaftNats } from "./raft-node.ts";
import { openWithMachineCheck } from "./state-machine-module.ts";

export interface EngineHooks {
  onAnnounce(from: RoleStatus, to: RoleStatus, cause: Cause): void;
  onWait(on: FormationWait): void;
  onWhy(update: WhyUpdate): void;
  /** Of a node that had started. */
  onStopped(error: GraftError | null): void;
}

type OwnThreadOptions = Omit<NodeOptions, "observer"> & { readonly drainMs: number };
type Started = Awaited<ReturnType<OpenNode["start"]>>;
type Forming = Awaited<ReturnType<OpenNode["openFormation"]>>;

const CLOSE_MS = 5_000;

export class SameThreadEngine implements NodeEngine {
  readonly #options: OwnThreadOptions;
  readonly #nats: RaftNats;
  readonly #hooks: EngineHooks;
  readonly #word = new LeaseCell(newLeaseBuffer());
  readonly #leads: LeaseGuard;
  #node: OpenNode | null = null;
  #forming: Forming | null = null;
  #driver: Started | null = null;
  #isOver = false;

  constructor(options: OwnThreadOptions, nats: RaftNats, hooks: EngineHooks) {
    this.#options = options;
    this.#nats = nats;
    this.#hooks = hooks;
    this.#leads = new LeaseGuard(options.nodeId, this.#word, options.drainMs);
  }

  async open(): Promise<Pick<OpenNode, "formation" | "latest">> {
    const observer: NodeOptions["observer"] = {
      // Abort listeners run after the driver has finished its step, because they may call the node again.
      work: this.#word.work.forDriver(this.#options.drainMs, () => queueMicrotask(() => this.#leads.poll())),
      onLease: (lease) => {
        this.#word.write(lease, () => performance.now());
        this.#leads.poll();
      },
      onAnnounce: ({ from, to, cause }) => this.#hooks.onAnnounce(from, to, cause),
      onWhy: (update) => this.#hooks.onWhy(update),
      onStopped: (error) => this.#over(error),
    };
    const options = { ...this.#options, observer };
    const node = await openWithMachineCheck(options.folder, options.createStateMachine !== undefined, () =>
      "connection" in this.#nats ? openNodeOver(options, this.#nats.connection) : openNode(options),
    );
    if (this.#isOver) {
      await node.close();
      throw this.#stopped();
    }
    this.#node = node;
    return { formation: node.formation, latest: node.latest };
  }

  async formAmongOthers(asked: FormationRequest): Promise<Formation> {
    const { onWait } = this.#hooks;
    const forming = await this.#opened().openFormation({ ...asked, onWait: (on) => onWait(on) });
    this.#forming = forming;
    if (this.#isOver) forming.close();
    return forming.run();
  }

  async start(): Promise<void> {
    this.#driver = await this.#opened().start();
  }

  isLeader(): boolean {
    return this.#leads.isLeader();
  }

  lead<T>(work: Work<T>, options?: LeadOptions): Promise<T> {
    return this.#leads.lead(work, options);
  }

  run(work: Work<unknown>, options?: RunOptions): Promise<void> {
    return this.#leads.run(work, options);
  }

  drain(): Promise<void> {
    return this.#leads.drain();
  }

  async report(): Promise<NodeReport> {
    return this.#running().report();
  }

  async transferLeadership(to: string | null): Promise<void> {
    checkTarget(to);
    return this.#leads.exemptingCaller(() => this.#running().transferLeadership(to));
  }

  async changeMembers(change: MemberChange, timeoutMs = 60_000): Promise<void> {
    const checked = checkedChange(change, timeoutMs);
    return this.#leads.changingMembers(checked, () => this.#running().changeMembers(checked, timeoutMs));
  }

  async stateHash(): Promise<StateHash> {
    return this.#running().stateHash();
  }

  async dumpRecording(file: string | null): Promise<string> {
    checkFile(file);
    return this.#running().dumpRecording(file);
  }

  async leave(timeoutMs: number): Promise<void> {
    if (this.#forming === null || this.#isOver) throw this.#stopped();
    return this.#forming.leave(timeoutMs);
  }

  async close(): Promise<void> {
    if (this.#isOver) return;
    const drained = this.#leads.drain();
    const handedOver = this.#handOver().catch(() => undefined);
    await drained;
    await withinMs(CLOSE_MS, handedOver);
    await this.stop();
  }

  async stop(): Promise<void> {
    this.#forming?.close();
    if (this.#driver !== null) return this.#driver.close();
    this.#isOver = true;
    this.#leads.close();
    await this.#node?.close();
  }

  #over(error: GraftError | null): void {
    this.#isOver = true;
    this.#forming?.close();
    this.#leads.close(error);
    this.#hooks.onStopped(error);
  }

  async #handOver(): Promise<void> {
    return this.#running().transferLeadership(null, "shutdown");
  }

  #opened(): OpenNode {
    if (this.#node === null || this.#isOver) throw this.#stopped();
    return this.#node;
  }

  #running(): Started {
    if (this.#driver === null || this.#isOver) throw this.#stopped();
    return this.#driver;
  }

  #stopped(): GraftError {
    const { nodeId: node } = this.#options;
    return new GraftError("NODE_STOPPED", `${node} is not running`, { node });
  }
}
