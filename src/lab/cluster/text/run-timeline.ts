/**
 * The text of `Cluster.timeline`: what happened in a run, in the lines that `graft cluster` prints.
 *
 * Whatever repeats without telling anything new is left out or shares a line, so that it cannot push the faults out of
 * the limited number of entries. That applies to campaigns, to the errors from one place in a handler, and to the
 * claims that a client loses together.
 */
import { formatSpan } from "../../../i18n/format.ts";
import type { Language } from "../../../i18n/language.ts";
import { type Translate, translatorFor } from "../../../i18n/messages.ts";
import { printable } from "../../../i18n/text-width.ts";
import type { GraftEvents } from "../../../lib/client/monitor/monitor.ts";
import type { Index, NodeId, Term } from "../../../lib/raft/core/types.ts";
import type { ClientWrite } from "../clients/failing-writes.ts";
import type { ClusterEvent } from "../events.ts";
import type { HandlerError } from "../lab-protocol.ts";
import { eventLine, noteLine } from "./event-line.ts";
import { FailedElections, isFailedCandidacy } from "./failed-elections.ts";
import { spansText } from "./span.ts";

const ENTRIES_MAX = 1000;
/**
 * A client's losses share a line if they follow its first one within this time, and the line names this many of them.
 */
const LOSSES_MS = 100;
const LOSSES_NAMED_MAX = 5;
/** The line of a failed transaction names this many of its keys. */
const KEYS_NAMED_MAX = 5;
/** The lines of a stack begin where the text of a line does. */
const INDENT = " ".repeat(10);

/** Says what a wait is waiting for. `time` is how long it has lasted. */
export type WaitText = (translate: Translate, time: string) => string;

type Entry = { readonly atMs: number } & (
  | { readonly type: "event"; readonly event: Exclude<ClusterEvent, { type: "clusterStopped" }> }
  | { readonly type: "note"; readonly text: (translate: Translate) => string }
  | { readonly type: "handlerError"; readonly node: NodeId; readonly error: HandlerError; readonly place: string }
  | ({ readonly type: "losses"; readonly client: string } & Losses)
);

interface Losses {
  readonly first: GraftEvents["claimLost"];
  readonly names: string[];
  count: number;
}

export class RunTimeline {
  readonly #beganMs = performance.now();
  readonly #entries: Entry[] = [];
  readonly #waits = new Set<{ readonly sinceMs: number; readonly text: WaitText }>();
  /** The line of the elections that have failed since the last leader was elected. */
  #failed: { readonly elections: FailedElections; readonly entry: Entry } | null = null;
  #electedTerm: Term = 0;
  #dropped = 0;
  #isClosing = false;

  observe(event: ClusterEvent): void {
    if (event.type === "clusterStopped") return;
    if (event.type === "stateChange" && isFailedCandidacy(event)) return this.#electionFailed(event.node, event.term);
    if (event.type === "leaderChange") this.#electionWon(event.term);
    if (event.type === "stateChange" && (event.from !== "leader" || event.to === "stopped")) return;
    const isFailure = event.type === "nodeStopped" && event.error !== null;
    if (this.#isClosing && !isFailure) return;
    const term = electedTermOf(event);
    if (term === null) return this.#add({ atMs: this.#nowMs, type: "event", event });
    // A leader change has one line, which gets the latest explanation.
    const line = event.type === "why" ? { ...event, why: { ...event.why, final: true }, refined: false } : event;
    const at = this.#entries.findLastIndex((entry) => entry.type === "event" && electedTermOf(entry.event) === term);
    const earlier = this.#entries[at];
    if (earlier === undefined) this.#add({ atMs: this.#nowMs, type: "event", event: line });
    else if (event.type === "why" && !(event.refined && event.why.cause === "unknown"))
      this.#entries[at] = { atMs: earlier.atMs, type: "event", event: line };
  }

  #electionFailed(candidate: NodeId, term: Term): void {
    if (term <= this.#electedTerm || this.#isClosing) return;
    if (this.#failed === null) {
      const elections = new FailedElections();
      const entry: Entry = { atMs: this.#nowMs, type: "note", text: (translate) => elections.text(translate) };
      this.#failed = { elections, entry };
      this.#add(entry);
    }
    this.#failed.elections.add(candidate, term);
  }

  #electionWon(term: Term): void {
    this.#electedTerm = Math.max(this.#electedTerm, term);
    if (this.#failed === null) return;
    const { elections, entry } = this.#failed;
    this.#failed = null;
    elections.won(term);
    const at = this.#entries.indexOf(entry);
    if (elections.isEmpty && at >= 0) this.#entries.splice(at, 1);
  }

  /** Records that the node has replaced its log with a snapshot from the leader, which ends at `index`. */
  snapshotInstalled(node: NodeId, index: Index): void {
    this.#note((translate) => translate("timeline.snapshotInstalled", { node, index }));
  }

  /** Records a fault that is done at once, and therefore causes no event. */
  faultHit(fault: string): void {
    this.#note((translate) => translate("line.faultBegan", { fault: printable(fault) }));
  }

  /** Records the write that `failNextWrite` has hit. */
  writeFailed(client: string, write: ClientWrite, executed: boolean): void {
    const key = executed ? "timeline.writeFailed.executed" : "timeline.writeFailed.notExecuted";
    this.#note((translate) => printable(translate(key, { client, write: writeText(translate, write) })));
  }

  handlerThrew(node: NodeId, error: HandlerError): void {
    const place = `${error.handler} ${error.stack.split("\n").find((line) => line.startsWith("    at "))}`;
    if (this.#entries.some((entry) => entry.type === "handlerError" && entry.place === place)) return;
    this.#add({ atMs: this.#nowMs, type: "handlerError", node, error, place });
  }

  claimLost(client: string, loss: GraftEvents["claimLost"]): void {
    const atMs = this.#nowMs;
    const last = this.#entries.at(-1);
    if (last?.type !== "losses" || last.client !== client || atMs - last.atMs > LOSSES_MS)
      return this.#add({ atMs, type: "losses", client, first: loss, names: [loss.name], count: 1 });
    last.count += 1;
    if (last.names.length < LOSSES_NAMED_MAX) last.names.push(loss.name);
  }

  /** Shows a wait at the end of the timeline until it settles. A test runner often gives up before the wait does. */
  async waiting<T>(text: WaitText, wait: Promise<T>): Promise<T> {
    const pending = { sinceMs: this.#nowMs, text };
    this.#waits.add(pending);
    try {
      return await wait;
    } finally {
      this.#waits.delete(pending);
    }
  }

  /** Keeps the waits that closing ends. The stops of the nodes that follow are left out. */
  close(): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    for (const entry of this.#pendingWaits()) this.#add(entry);
    this.#waits.clear();
    this.#note((translate) => translate("timeline.closed"));
  }

  /** Returns the last `count` entries, or by default all. */
  text(language: Language, count = Number.POSITIVE_INFINITY): string {
    const entries = [...this.#entries, ...this.#pendingWaits()];
    const shown = entries.slice(-count);
    const omitted = this.#dropped + entries.length - shown.length;
    const head = omitted === 0 ? [] : [INDENT + translatorFor(language)("timeline.omitted", { count: omitted })];
    return [...head, ...shown.map((entry) => entryText(language, entry))].join("\n");
  }

  get #nowMs(): number {
    return performance.now() - this.#beganMs;
  }

  #pendingWaits(): Entry[] {
    const atMs = this.#nowMs;
    return [...this.#waits].map(({ sinceMs, text }) => ({
      atMs,
      type: "note",
      text: (translate) => text(translate, formatSpan(atMs - sinceMs, translate.language)),
    }));
  }

  #note(text: (translate: Translate) => string): void {
    this.#add({ atMs: this.#nowMs, type: "note", text });
  }

  #add(entry: Entry): void {
    if (this.#entries.push(entry) <= ENTRIES_MAX) return;
    this.#entries.shift();
    this.#dropped += 1;
  }
}

function electedTermOf(event: ClusterEvent): number | null {
  if (event.type === "why") return event.why.term;
  return event.type === "leaderChange" ? event.term : null;
}

function entryText(language: Language, entry: Entry): string {
  const translate = translatorFor(language);
  const line = (text: string): string => spansText(noteLine(text, entry.atMs), false);
  switch (entry.type) {
    case "event": {
      const { event, atMs } = entry;
      // The stack of APPLY_FAILED has its own entry.
      const hasStack = event.type === "nodeStopped" && event.error?.code !== "APPLY_FAILED";
      return spansText(eventLine(language, event, atMs), false) + indented(hasStack ? event.error?.stack : undefined);
    }
    case "note":
      return line(entry.text(translate));
    case "handlerError": {
      const { handler, stack } = entry.error;
      return (
        line(translate("timeline.handlerThrew", { node: entry.node, handler: printable(handler) })) + indented(stack)
      );
    }
    case "losses":
      return line(lossesText(translate, printable(entry.client), entry));
  }
}

function writeText(translate: Translate, write: ClientWrite): string {
  if (write.type === "prefix") return translate("timeline.write.prefix", { prefix: write.prefix });
  if (write.type === "command")
    return write.name === null
      ? translate("timeline.write.bytes")
      : translate("timeline.write.command", { name: write.name });
  const { keys } = write;
  if (keys.length === 0) return translate("timeline.write.noKeys");
  const names = keys.slice(0, KEYS_NAMED_MAX).join(", ") + (keys.length > KEYS_NAMED_MAX ? ", …" : "");
  return translate("timeline.write.keys", { names });
}

function lossesText(translate: Translate, client: string, { first, names, count }: Losses): string {
  const { reason } = first.cause.values;
  const hasOwnText = reason === "notRenewed" || reason === "disconnected" || reason === "unconfirmed";
  const cause = translate(hasOwnText ? `timeline.loss.${reason}` : "timeline.loss.ended");
  const listed = printable(names.join(", ")) + (count > names.length ? ", …" : "");
  if (count > 1) return translate("timeline.claimsLost", { client, count, names: listed, cause });
  return translate("timeline.claimLost", { client, name: listed, cause });
}

const indented = (stack: string | undefined): string =>
  (stack?.split("\n") ?? []).map((line) => `\n${INDENT}${printable(line)}`).join("");
