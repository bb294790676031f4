/**
 * Records everything that a replay shows of a simulated scenario. Unlike the live dashboard it neither samples nor
 * prunes, because a gap would draw a state that the cluster never had. It stops altogether when it is full.
 *
 * Invariant: every event has a later time than the one before. Virtual time stands still while code runs, so the
 * recorder moves events of one instant a microsecond apart.
 */

import type { EntryView, NodeView, TraceRecord } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Effect } from "../../../lib/raft/core/effect.ts";
import type { Event } from "../../../lib/raft/core/event.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import type { LogPosition } from "../../../lib/raft/core/types.ts";
import type { StepTracer } from "../../../lib/raft/ports/step-recorder.ts";
import type { ScenarioFault } from "../../faults/fault.ts";
import type { ScenarioAnswer, ScenarioRequest } from "../../scenario/backend.ts";
import type { ObservedNode } from "../../simulator/environment/instance.ts";
import type { ScenarioObserver } from "../../simulator/scenario/observer.ts";
import { decisionOf, responseIn } from "./decisions.ts";
import { FaultLog } from "./faults.ts";
import { CLIENT_END, type Decision, type SentRequest, type ShownEntry } from "./format.ts";
import { MembershipLog, shownConfiguration } from "./members.ts";
import { changesMembers, receiverOf, shownRequest } from "./requests.ts";
import { AppliedStateLog } from "./states.ts";
import { TransitLog } from "./transits.ts";
import { putIn, shortened, shortenedValue } from "./values.ts";

/** The limit of states, messages and requests together. */
export const REPLAY_EVENTS_MAX = 40_000;

/** The events that report a change of a node's state machine or of its snapshot. */
const STATE_EVENTS: ReadonlySet<Event["type"]> = new Set(["applied", "snapshotSaved", "snapshotReceived"]);

/** Returns a text that changes with everything in the view except the time that is left of a timer. */
const stateKeyOf = (view: NodeView): string =>
  JSON.stringify({ ...view, timerMs: view.timerMs !== null, leaseMs: view.leaseMs !== null });

const keyOf = ({ term, index }: LogPosition): string => `${term}.${index}`;

export class ReplayRecorder implements ScenarioObserver {
  readonly records: TraceRecord[] = [];
  readonly transits = new TransitLog();
  readonly faults = new FaultLog();
  readonly requests: SentRequest[] = [];
  readonly memberships = new MembershipLog();
  readonly states = new AppliedStateLog();
  /** False while an expectation runs, because its reads are no part of the story. */
  showsRequests = true;
  readonly #entries = new Map<string, EntryView>();
  /** What a node's view does not say about an entry, under the same key as that entry. */
  readonly #details = new Map<string, Pick<ShownEntry, "value" | "configuration">>();
  /** The node id of each process that has started, by the name of the process. */
  readonly #ids = new Map<string, string>();
  /** The last recorded state of each process that runs. */
  readonly #latest = new Map<string, { readonly view: NodeView; readonly atMs: number }>();
  /** The decision behind each response. A response may wait for the disk before it is sent. */
  readonly #decisions = new WeakMap<Message, Decision>();
  #nowMs: () => number = () => 0;
  #micros = 0;

  get entries(): ShownEntry[] {
    return [...this.#entries].map(([key, entry]) => ({ ...entry, ...this.#details.get(key) }));
  }

  get isFull(): boolean {
    return this.records.length + this.transits.all.length + this.requests.length >= REPLAY_EVENTS_MAX;
  }

  /** Returns the time for a new event. Once the recorder is full, that time no longer follows the run. */
  tick(): number {
    this.#micros = Math.max(this.#micros + 1, this.isFull ? 0 : Math.round(this.#nowMs() * 1000));
    return this.#micros / 1000;
  }

  begin(nowMs: () => number): void {
    this.#nowMs = nowMs;
  }

  nodeStarted(name: string, id: string, node: ObservedNode): StepTracer {
    this.#ids.set(name, id);
    if (!this.isFull) this.faults.nodeStarted(name, this.tick());
    return {
      stepped: (event, effects) => this.#stepped(name, node, event, effects),
      sent: (message) => this.#sent(name, message),
    };
  }

  nodeEnded(name: string): void {
    this.#latest.delete(name);
    if (this.isFull) return;
    const atMs = this.tick();
    this.records.push({ atMs, node: name, status: "down", isKey: true });
    this.states.nodeEnded(name, atMs);
  }

  fault(fault: ScenarioFault<string>, forMs: number | null): void {
    if (this.isFull) return;
    this.faults.add(fault, this.tick(), forMs);
    if (fault.type === "wipe") for (const node of fault.nodes) this.#wiped(node);
  }

  hold(message: Message, to: string, isHeld: boolean): void {
    if (this.isFull) return;
    if (isHeld) this.transits.held(message, to, this.tick());
    else this.transits.released(message, to, this.tick());
  }

  request(request: ScenarioRequest): (answer: ScenarioAnswer) => void {
    const shown = shownRequest(request);
    if (shown === null || !this.showsRequests || this.isFull) return () => undefined;
    const node = receiverOf(request);
    const sent = { ...shown, node: changesMembers(request) ? this.#leader() : node, sentMs: this.tick() };
    const at = this.requests.push(sent) - 1;
    const message = { kind: "client", term: 0, index: 0, request: shown } as const;
    if (node !== null) {
      const arrivedMs = this.#latest.has(node) ? this.tick() : null;
      this.transits.add({ ...message, from: CLIENT_END, to: node }, sent.sentMs, arrivedMs);
    }
    return (answer) => {
      if (this.isFull) return;
      const ok = answer.type === "done";
      if (node !== null && this.#latest.has(node))
        this.transits.add({ ...message, from: node, to: CLIENT_END, ok }, this.tick(), this.tick());
      const result = ok && request.type === "read" && { value: answer.value && shortened(answer.value) };
      this.requests[at] = { ...sent, answer: { atMs: this.tick(), type: answer.type, ...result } };
    };
  }

  /** Returns the running leader with the highest term. */
  #leader(): string | null {
    const leaders = [...this.#latest].filter(([, { view }]) => view.role === "leader");
    return leaders.sort(([, a], [, b]) => b.view.term - a.view.term)[0]?.[0] ?? null;
  }

  #stepped(name: string, node: ObservedNode, event: Event, effects: readonly Effect[]): void {
    if (this.isFull) return;
    const atMs = this.tick();
    const { viewer, store } = node;
    const state = node.state();
    const view = viewer.view();
    const before = this.#latest.get(name);
    const hasEffect = before === undefined || stateKeyOf(before.view) !== stateKeyOf(view);
    if (event.type === "receive") {
      const response = responseIn(effects);
      const decision = decisionOf(event.message, response, name, before?.view ?? view, view);
      if (response !== undefined && decision !== undefined) this.#decisions.set(response, decision);
      this.transits.arrived(event.message, name, atMs, { hasEffect, ...(decision && { decision }) });
    }
    if (state !== null) {
      this.#noteDetails(effects, state);
      if (before === undefined || STATE_EVENTS.has(event.type))
        this.states.update(name, store.namespaces.default.state.keys, state, atMs);
      // A leader that commits its own removal steps down in the same step.
      const hasLed = view.role === "leader" || (before?.view.role === "leader" && before.view.term === view.term);
      // A node of a rival cluster, or a copy of a node, has a name that differs from its id.
      if (hasEffect && hasLed && name === state.self.id) this.memberships.update(state, atMs);
    }
    if (!hasEffect && !hasNewDeadline(before.view, view, atMs - before.atMs)) return;
    this.#latest.set(name, { view, atMs });
    this.records.push({ atMs, node: name, view });
    if (hasEffect) for (const entry of viewer.entries()) this.#entries.set(keyOf(entry), entry);
  }

  #noteDetails(effects: readonly Effect[], { log }: ServerState): void {
    for (const entry of effects.flatMap((effect) => (effect.type === "persist" ? effect.entries : []))) {
      const put = putIn(entry);
      if (put !== null) this.#details.set(keyOf(entry), { value: shortenedValue(put.value) });
      // The leader has the entry first. A new node would not know the configuration before it.
      if (entry.type === "configuration" && !this.#details.has(keyOf(entry)))
        this.#details.set(keyOf(entry), { configuration: shownConfiguration(entry, log) });
    }
  }

  #sent(name: string, message: Message): void {
    if (this.isFull) return;
    const atMs = this.tick();
    for (const [receiver, id] of this.#ids)
      if (receiver !== name && (message.to ?? id) === id)
        this.transits.sent(message, name, receiver, atMs, this.#decisions.get(message));
  }

  /** A node that is down is shown with its last state, which must not keep the log of an erased disk. */
  #wiped(node: string): void {
    const last = this.records.findLast((record) => record.node === node && record.view !== undefined)?.view;
    if (last === undefined) return;
    const view = { ...last, term: 0, votedFor: null, base: 0, last: 0, commit: 0, applied: 0, terms: [] };
    const atMs = this.tick();
    this.records.push({ atMs, node, status: "down", view });
    this.states.diskWiped(node, atMs);
  }
}

/** A view rounds its times to milliseconds, so a smaller difference means the same deadline. */
function hasNewDeadline(before: NodeView, view: NodeView, elapsedMs: number): boolean {
  const hasMoved = (wasMs: number | null, isMs: number | null): boolean =>
    wasMs !== null && isMs !== null && Math.abs(Math.max(0, wasMs - elapsedMs) - isMs) > 1;
  return hasMoved(before.timerMs, view.timerMs) || hasMoved(before.leaseMs, view.leaseMs);
}
