/**
 * A node as its supervisor sees it, over all its lives. Law: one life at a time; what is asked of a node that is down is
 * refused with NODE_STOPPED, and never hangs.
 */
import type { MemberChange } from "../core/event.ts";
import type { Member, NodeId } from "../core/types.ts";
import type { NodeReport } from "../driver/report.ts";
import type { StateHash } from "../driver/state-hash.ts";
import { GraftError, shownValue } from "../errors.ts";
import type { ClientRequest, ClientResponse } from "../ports/client-door.ts";
import type { FormationAsked } from "../ports/formation.ts";
import type { Formation } from "../ports/storage.ts";
import { checkedChange, checkedRequest, checkFile, checkTarget, checkTransferable } from "./arguments.ts";
import { requireLog } from "./data-folder.ts";
import type { LeadOptions, RunOptions, Work } from "./lead.ts";
import { type LifeEnd, NodeLife, type NodeLifeOptions } from "./node-life.ts";
import type { NodeEvent, OpenedNode, PlainError } from "./node-protocol.ts";
import { withinMs } from "./within.ts";

export interface NodeHooks {
  /** In the order in which the node told them. */
  onEvent(node: NodeId, event: NodeEvent): void;
  /** Of a node that had started, once its worker is gone. */
  onStopped(node: NodeId, error: PlainError | null, end: LifeEnd): void;
  /** Once it is aborted, no other life begins: whoever asks for one gets its reason. */
  readonly ending?: AbortSignal;
}

const CLOSE_MS = 5_000;

export class NodeHandle {
  readonly id: NodeId;
  readonly #options: NodeLifeOptions;
  readonly #natsServers: () => Promise<readonly string[]>;
  readonly #hooks: NodeHooks;
  #life: NodeLife;
  /** The life that somebody has asked to end. */
  #dismissed: NodeLife | null = null;
  #dismissals = 0;
  /** Why no other life begins any more. */
  #retiredFor: GraftError | null = null;
  /** The latest start: whoever wants one that is under way waits for it as well. */
  #starting: Promise<unknown> = Promise.resolve();

  /** The present one, or the last. */
  protected get life(): NodeLife {
    return this.#life;
  }

  /** Spawns the worker at once. */
  constructor(options: NodeLifeOptions, natsServers: () => Promise<readonly string[]>, hooks: NodeHooks) {
    checkTransferable("nats", options.security);
    this.id = options.nodeId;
    this.#options = options;
    this.#natsServers = natsServers;
    this.#hooks = hooks;
    this.#life = this.#spawn();
  }

  /** Whether its worker lives. */
  get running(): boolean {
    return !this.#life.over;
  }

  /** How often somebody has asked for its end: a start that was asked for before the latest time counts no more. @internal */
  get dismissals(): number {
    return this.#dismissals;
  }

  /** It goes down on request, or has: nobody but who asks for it starts it again. @internal */
  get isDismissed(): boolean {
    return this.#dismissed === this.#life;
  }

  /**
   * Whether this node holds the lease of the lead at this moment: no other node of the cluster does then, as far as clocks drift
   * by no more than 1%. Answered without asking the node, and false also where that hangs.
   */
  isLeader(): boolean {
    return this.#life.leads.isLeader();
  }

  /**
   * Waits until this node holds the lease, then calls `work` once. See `RaftNode.lead`.
   * @throws GraftError INVALID_OPTION; NODE_STOPPED if the node stops before it leads; the reason of `signal` if that aborts first
   */
  lead<T>(work: Work<T>, options?: LeadOptions): Promise<T> {
    return this.#life.leads.lead(work, options);
  }

  /**
   * Calls `work` whenever this node holds the lease, until `signal` aborts or the node stops. See `RaftNode.run`. After a restart
   * of the node, call it again.
   */
  run(work: Work<unknown>, options?: RunOptions): Promise<void> {
    return this.#life.leads.run(work, options);
  }

  /** For the supervisor, which would rather not wake it. @internal */
  get restedMs(): number {
    return this.#life.restedMs;
  }

  /** @throws GraftError NODE_STOPPED */
  report(): Promise<NodeReport> {
    return this.#life.call((api) => api.report());
  }

  /** Asks this very node, whether it leads or not. @throws GraftError NODE_STOPPED: what was asked may yet be done */
  async ask(request: ClientRequest): Promise<ClientResponse> {
    const checked = checkedRequest(request);
    return this.#life.call<ClientResponse>(async (api) => api.ask(checked));
  }

  /** Begins a snapshot of what it has applied; the report tells when it is durable. @throws GraftError NODE_STOPPED */
  takeSnapshot(): Promise<void> {
    return this.#life.call((api) => api.takeSnapshot());
  }

  /**
   * Drains the `lead()` work, then hands leadership to `to` or to the best-placed voter. See `RaftNode.transferLeadership`.
   * @throws GraftError NOT_LEADER, UNKNOWN_NODE, NOT_A_VOTER, NODE_STOPPED, or TIMED_OUT where nobody took over: it may lead still.
   */
  async transferLeadership(to: NodeId | null = null): Promise<void> {
    checkTarget(to);
    const life = this.#life;
    return life.leads.exemptingCaller(() => life.call((api) => api.transferLeadership(to, "request")));
  }

  /**
   * Changes the members of the cluster that this node leads: adds one that runs already, removes one, or replaces one (an
   * `add` of its id under another incarnation). Resolves once that is committed, and an added member votes. `timeoutMs`:
   * default 60,000. `Cluster.add`, `.remove` and `.replace` see to the nodes themselves as well.
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, INVALID_OPTION:
   * nothing was changed; UNCERTAIN or NODE_STOPPED: it may yet commit.
   */
  async changeMembers(change: MemberChange, timeoutMs = 60_000): Promise<void> {
    const checked = checkedChange(change, timeoutMs);
    const life = this.#life;
    return life.leads.changingMembers(checked, () => life.call((api) => api.changeMembers(checked, timeoutMs)));
  }

  /** Its cluster, with the latest configuration that it knows. @throws GraftError NODE_STOPPED */
  formation(): Promise<Formation> {
    return this.#life.call((api) => api.formation());
  }

  /** What its state machine holds, as one value: equal on nodes that have applied the same. @throws GraftError NODE_STOPPED */
  stateHash(): Promise<StateHash> {
    return this.#life.call((api) => api.stateHash());
  }

  /**
   * Writes what this node has done lately to `file`, where none may be yet, or under a new name in its data folder (or that of
   * the option `record`); resolves to the path.
   * @throws GraftError NOT_RECORDING, RECORDING_NOT_WRITTEN, NODE_STOPPED
   */
  async dumpRecording(file: string | null = null): Promise<string> {
    checkFile(file);
    return this.#life.call((api) => api.dumpRecording(file));
  }

  /** Terminates the worker: nothing is flushed, nobody is told. A node that is down is left so. */
  async crash(): Promise<void> {
    await this.#dismiss().terminate();
  }

  /**
   * Starts a node that is down again, on its data; one that is still going down, as soon as it is. Resolves once it runs, and has no
   * effect on one that does.
   * @throws what its folder or NATS has to say; NODE_STOPPED where somebody asks for its end meanwhile
   */
  async restart(): Promise<void> {
    const dismissals = this.#dismissals;
    if (this.isDismissed) await this.#life.ended;
    else if (this.#life.ends) await stopped(this.#life);
    if (dismissals !== this.#dismissals) throw stoppedAgain(this.id);
    if (!this.running) {
      // A node that may not start any more reports that instead.
      if (this.#retiredFor === null && this.#hooks.ending?.aborted !== true) requireLog(this.#options.folder);
      this.#live();
      this.#starting = this.#orTerminate(async () => {
        await this.open();
        await this.start();
      });
    }
    await this.#starting;
  }

  /** Starts on an empty folder as one of the cluster, but not yet as its member; a node that is down gets another life. @internal */
  async join(formation: Formation): Promise<Member> {
    if (!this.running) this.#live();
    const joining = this.#orTerminate(async () => {
      const { incarnation } = await this.open();
      await this.form(formation);
      await this.start();
      return { id: this.id, incarnation };
    });
    this.#starting = joining;
    return joining;
  }

  /** Removes a node that was started by `startNode` from its cluster. See `RaftNode.close`. @internal */
  async leave(timeoutMs: number): Promise<void> {
    const life = this.#life;
    const left = life.call((api) => api.leave(timeoutMs));
    await Promise.race([life.leads.drain(), left]);
    if ((await withinMs(timeoutMs + CLOSE_MS, left)) !== "late") return;
    const reason = "its worker does not answer";
    throw new GraftError("UNCERTAIN", `${this.id} may still be a member: ${reason}`, { node: this.id, reason });
  }

  /**
   * Stops the node gracefully: it drains its `lead()` work, and a leader then hands over. Has no effect on a node that is down.
   * @throws GraftError CLUSTER_SUPERVISED for `leave`, and the node keeps running: use `Cluster.remove`
   */
  async close(options?: { readonly leave?: boolean }): Promise<void> {
    if (options?.leave) {
      const { clusterName: cluster } = this.#options;
      const message = `one program runs all nodes of the cluster ${cluster}: call cluster.remove("${this.id}")`;
      throw new GraftError("CLUSTER_SUPERVISED", message, { cluster });
    }
    const life = this.#dismiss();
    const drained = life.leads.drain();
    // The worker is asked at once and times the drain itself, so the hand-over is on time even if this thread blocks.
    const handedOver = life.call((api) => api.transferLeadership(null, "shutdown")).catch(() => undefined);
    await drained;
    await withinMs(CLOSE_MS, handedOver);
    // Not whichever life there is by now: somebody may have ended this one, and begun another.
    await stopped(life);
  }

  /** Drains the `lead()` work, then stops the node without a hand-over. */
  async stop(): Promise<void> {
    const life = this.#dismiss();
    await life.leads.drain();
    await stopped(life);
  }

  /** The first step of a stop. See `LeadDesk.drain`. @internal */
  drain(): Promise<void> {
    return this.#life.leads.drain();
  }

  /** From now on no other life begins: whoever asks for one gets `reason`. @internal */
  retire(reason: GraftError): void {
    this.#retiredFor = reason;
  }

  /** This and what follows are the steps of a start, for whoever takes them one by one: `restart` takes them all. @internal */
  async open(): Promise<OpenedNode> {
    const servers = await this.#natsServers();
    return this.#life.call((api) => api.open(servers));
  }

  /** @internal */
  form(formation: Formation): Promise<void> {
    return this.#life.call((api) => api.form(formation));
  }

  /** Before a new cluster of this size is formed. @throws GraftError CLUSTER_EXISTS @internal */
  refuseSecondCluster(size: number, leaseMs: number): Promise<void> {
    return this.#life.call((api) => api.refuseSecondCluster(size, leaseMs));
  }

  /** Agrees with other processes on being a cluster; resolves to it once this node is of one. @internal */
  formAmongOthers(asked: FormationAsked): Promise<Formation> {
    return this.#life.call((api) => api.formAmongOthers(asked));
  }

  /** No effect on a node that runs. @internal */
  start(): Promise<void> {
    return this.#life.call((api) => api.start());
  }

  #dismiss(): NodeLife {
    this.#dismissals += 1;
    this.#dismissed = this.#life;
    return this.#life;
  }

  /** Of the present life: a crash may end it meanwhile, and somebody else begin the next. */
  async #orTerminate<T>(begin: () => Promise<T>): Promise<T> {
    const life = this.#life;
    try {
      return await begin();
    } catch (error) {
      await life.terminate();
      throw error;
    }
  }

  /** Another life has begun. */
  protected begun(): void {}

  #live(): void {
    this.#hooks.ending?.throwIfAborted();
    if (this.#retiredFor !== null) throw this.#retiredFor;
    this.#life = this.#spawn();
    this.begun();
  }

  #spawn(): NodeLife {
    let hasStarted = false;
    const life = new NodeLife(this.#options, (event) => {
      if (event.type === "started") hasStarted = true;
      this.#hooks.onEvent(this.id, event);
    });
    void life.ended.then((error) => {
      if (hasStarted) this.#hooks.onStopped(this.id, error, life.end);
    });
    return life;
  }
}

async function stopped(life: NodeLife): Promise<void> {
  if (life.over) return;
  const closed = life.call((api) => api.close()).catch(() => undefined);
  const ended = closed.then(() => life.ended);
  if ((await withinMs(CLOSE_MS, ended)) === "late") await life.terminate();
}

const stoppedAgain = (node: string): GraftError =>
  new GraftError("NODE_STOPPED", `${node} was stopped again before it could start`, { node });

export const unknownNode = (node: string, known: readonly string[]): GraftError =>
  new GraftError("UNKNOWN_NODE", `there is no node ${shownValue("id", node)}: this cluster has ${known.join(", ")}`, {
    node: String(shownValue("id", node)),
    known: known.join(", "),
  });
