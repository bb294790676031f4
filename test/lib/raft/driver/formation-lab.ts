/**
 * Simulates cluster formation and checks its invariants. The nodes can crash, and the network can lose, duplicate and
 * reorder messages.
 */

import {
  type CommittedMembership,
  type FormationEffect,
  type FormationEvent,
  type FormationState,
  type FormationStatus,
  formationWakesAtMs,
  initialFormation,
  stepFormation,
} from "../../../../src/lib/node/bootstrap/formation.ts";
import type { Configuration, Member } from "../../../../src/lib/raft/core/types.ts";
import type { Formation } from "../../../../src/lib/raft/ports/storage.ts";
import type { FormationAim, FormationMessage, FormationWait } from "../../../../src/lib/wire/formation-types.ts";

export type Action =
  | { readonly type: "deliver"; readonly to: number; readonly which: number; readonly keep: boolean }
  | { readonly type: "lose"; readonly to: number; readonly which: number }
  | { readonly type: "save"; readonly node: number }
  | { readonly type: "wake"; readonly node: number; readonly afterMs: number }
  | { readonly type: "crash"; readonly node: number; readonly written: boolean }
  | { readonly type: "wipe"; readonly node: number }
  | { readonly type: "start"; readonly node: number };

export interface LabNode {
  readonly id: string;
  run: number;
  disk: FormationStatus;
  /** The node's state in the formation protocol, or null while the node is down. */
  state: FormationState | null;
  inbox: FormationMessage[];
  outcome: FormationEffect | null;
  waits: FormationWait | null;
  /** The membership that this node has committed, if it differs from that of the others. */
  knows: CommittedMembership | null;
}

const OUTCOMES: ReadonlySet<FormationEffect["type"]> = new Set(["formed", "full", "duplicateId", "removed"]);
const LEASE_MS = 300;
const INBOX_MAX = 60;
const CALM_STEP_MS = 125;

export class FormationLab {
  readonly nodes: LabNode[];
  readonly #size: number;
  nowMs = 0;
  #ids = 0;
  /** Every formation that any node has stored, including those on disks that were wiped since. */
  readonly formed: { readonly by: string; readonly formation: Formation }[] = [];

  /** The configuration that the members have committed since the formation, or null if Raft is not running. */
  configuration: Configuration | null = null;
  /** The log index of the entry that committed `configuration`. */
  changeIndex = 0;

  /** The join requests that the members have received. */
  readonly requested: Member[] = [];

  /** The invariant violations that were found in single steps. */
  readonly broken: string[] = [];

  constructor(starters: number, size: number) {
    this.#size = size;
    this.nodes = Array.from({ length: starters }, (_, i) => ({
      id: `n${i + 1}`,
      run: 1,
      disk: { type: "free" },
      state: null,
      inbox: [],
      outcome: null,
      waits: null,
      knows: null,
    }));
  }

  do(action: Action): void {
    const node = this.at("to" in action ? action.to : action.node);
    switch (action.type) {
      case "deliver":
      case "lose": {
        const at = action.which % Math.max(1, node.inbox.length);
        const message = node.inbox[at];
        if (message === undefined) return;
        if (action.type === "lose" || !action.keep) node.inbox.splice(at, 1);
        if (action.type === "deliver") this.#step(node, { type: "receive", message });
        return;
      }
      case "save":
        return this.#saved(node);
      case "wake":
        this.nowMs += action.afterMs;
        return this.#step(node, { type: "wake" });
      case "crash":
        if (action.written && node.state?.saving) this.#write(node, node.state.saving);
        node.state = null;
        return;
      case "wipe":
        node.state = null;
        node.run += 1;
        node.disk = { type: "free" };
        return;
      case "start":
        this.start(node);
    }
  }

  at(index: number): LabNode {
    const node = this.nodes[index % this.nodes.length];
    if (node === undefined) throw new Error("a lab has nodes");
    return node;
  }

  start(node: LabNode, aim: FormationAim = "form"): void {
    if (node.state !== null) return;
    node.outcome = null;
    node.waits = null;
    const self = { id: node.id, incarnation: `${node.id}-${node.run}` };
    node.state = initialFormation(self, { size: this.#size, leaseMs: LEASE_MS, aim }, node.disk);
    this.#step(node, { type: "wake" });
  }

  /** Runs for `ms` without faults: messages arrive in order and every write succeeds. Crashed nodes stay down. */
  calm(ms: number): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs; this.nowMs += CALM_STEP_MS) {
      for (const node of this.nodes)
        if (node.state !== null && formationWakesAtMs(node.state) <= this.nowMs) this.#step(node, { type: "wake" });
      for (let busy = true, rounds = 0; busy; rounds++) {
        if (rounds > 1_000) throw new Error("the nodes keep answering each other while no time passes");
        busy = false;
        for (const node of this.nodes) {
          busy ||= node.state !== null && (node.state.saving !== null || node.inbox.length > 0);
          this.#saved(node);
          for (const message of node.inbox.splice(0)) this.#step(node, { type: "receive", message });
        }
      }
    }
  }

  #saved(node: LabNode): void {
    const saving = node.state?.saving ?? null;
    if (saving === null) return;
    this.#write(node, saving);
    this.#step(node, { type: "saved" });
  }

  #write(node: LabNode, stance: FormationStatus): void {
    this.#checkLetGo(node, stance);
    if (stance.type === "formed") this.#checkAllBound(node, stance.formation.clusterId);
    node.disk = stance;
    if (stance.type === "formed") this.formed.push({ by: `${node.id}-${node.run}`, formation: stance.formation });
  }

  /**
   * Checks that a node does not withdraw its acceptance of a proposed cluster while the proposer still pursues it, or
   * after that cluster has formed. It may withdraw if the proposal can never complete, because one of the proposed
   * members belongs to another cluster.
   */
  #checkLetGo({ id, disk }: LabNode, next: FormationStatus): void {
    if (disk.type !== "bound") return;
    const { clusterId, proposer, members } = disk.proposal;
    const after =
      next.type === "formed" ? next.formation.clusterId : next.type === "bound" ? next.proposal.clusterId : "";
    if (after === clusterId) return;
    const holder = this.nodes.find((node) => `${node.id}-${node.run}` === proposer.incarnation)?.disk;
    const isHeld = holder?.type === "proposing" && holder.proposal.clusterId === clusterId;
    const isFormed = this.formed.some(({ formation }) => formation.clusterId === clusterId);
    const isDead = this.formed.some(
      ({ by, formation }) => formation.clusterId !== clusterId && members.some(({ incarnation }) => incarnation === by),
    );
    if (isFormed || (isHeld && !isDead)) this.broken.push(`${id} took back its yes to ${clusterId}`);
  }

  /**
   * Checks that a proposer forms the cluster only when every member has stored its acceptance. Members whose disks were
   * wiped since are skipped.
   */
  #checkAllBound({ id, disk }: LabNode, clusterId: string): void {
    if (disk.type !== "proposing") return;
    for (const { id: member, incarnation } of disk.proposal.members) {
      const other = this.nodes.find((node) => `${node.id}-${node.run}` === incarnation);
      if (member === id || other === undefined) continue;
      const isBound = other.disk.type === "bound" && other.disk.proposal.clusterId === clusterId;
      if (!isBound) this.broken.push(`${id} formed ${clusterId} without the yes of ${member}`);
    }
  }

  /** Checks that a message agrees with what its sender has on disk. */
  #checkSent({ id, disk, state }: LabNode, { body }: FormationMessage): void {
    if (body.type === "abandoned") {
      const held = disk.type === "proposing" ? disk.proposal.clusterId : "";
      const isFormed = this.formed.some(({ formation }) => formation.clusterId === body.clusterId);
      if (held === body.clusterId || isFormed) this.broken.push(`${id} said that ${body.clusterId} is over`);
    } else if (body.type !== (disk.type === "free" && state?.aim === "join" ? "joining" : disk.type))
      this.broken.push(`${id} said ${body.type} and is ${disk.type}`);
  }

  #step(node: LabNode, event: FormationEvent): void {
    if (node.state === null) return;
    this.#ids += 1;
    const { nowMs, configuration, changeIndex: index } = this;
    const membership = node.knows ?? (configuration === null ? null : { index, configuration });
    const moment = { nowMs, freshId: `c${this.#ids}`, membership };
    const effects = stepFormation(node.state, event, moment);
    for (const effect of effects) {
      if (effect.type === "send") {
        this.#checkSent(node, effect.message);
        this.#broadcast(node, effect.message);
      }
      if (OUTCOMES.has(effect.type)) node.outcome = effect;
      if (effect.type === "admit") this.requested.push(effect.member);
      if (effect.type === "waits") node.waits = effect.on;
    }
  }

  #broadcast(from: LabNode, message: FormationMessage): void {
    for (const node of this.nodes) {
      if (node === from) continue;
      node.inbox.push(message);
      if (node.inbox.length > INBOX_MAX) node.inbox.shift();
    }
  }
}

/** Returns a description of the first broken invariant of cluster formation, or null if all hold. */
export function brokenInvariant({ formed, broken }: FormationLab): string | null {
  if (broken[0] !== undefined) return broken[0];
  for (const one of formed) {
    const { clusterId, configuration } = one.formation;
    const members = configuration.voters.map(({ incarnation }) => incarnation);
    if (!members.includes(one.by)) return `${one.by} formed ${clusterId}, whose members are ${members.join(" ")}`;
    for (const other of formed) {
      const others = other.formation.configuration.voters.map(({ incarnation }) => incarnation);
      const same = other.formation.clusterId === clusterId;
      if (same && others.join() !== members.join())
        return `${clusterId} is of ${members.join(" ")} and ${others.join(" ")}`;
      const both = members.find((member) => others.includes(member));
      if (!same && both !== undefined) return `${both} is of ${clusterId} and of ${other.formation.clusterId}`;
    }
  }
  return null;
}
