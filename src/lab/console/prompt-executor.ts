/**
 * Executes prompt commands against a running cluster.
 *
 * Every outcome becomes an answer: `execute` never throws, and only `quit` stops the cluster. A slow command either
 * times out or is reported as still running, and other commands can run in the meantime.
 */
import { isUtf8 } from "node:buffer";
import { failureMessage } from "../../i18n/error-message.ts";
import { formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { quorumClause } from "../../i18n/quorum-clause.ts";
import { clipText, printable, shortenText } from "../../i18n/text-width.ts";
import { whySentence } from "../../i18n/why-sentence.ts";
import { type GraftError, isGraftError } from "../../lib/errors.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import type { CancellableTimers } from "../dashboard/cancellable-timers.ts";
import { isOfNode, lifetimeOf } from "../faults/kinds-of-fault.ts";
import { faultText } from "../faults/write-fault.ts";
import { UnresolvedName } from "../scenario/conditions.ts";
import type { NodeName } from "../scenario/language/syntax.ts";
import { type NodeRoster, oneIn, resolvedFault, severalIn } from "../scenario/resolve.ts";
import { faultAnswer } from "./fault-answer.ts";
import { faultStatusLine, type SeenFault } from "./fault-watch.ts";
import { logLines, stateLines } from "./inspection-text.ts";
import type { ChaosControl } from "./prompt-chaos.ts";
import type { PromptCommand } from "./prompt-command.ts";
import { commandHelpLines, promptHelpLines, sidesLines, tableHelpLines } from "./prompt-text.ts";
import { isPromptKeyword } from "./prompt-tokens.ts";
import { placesOf, type RunningCluster, type RunningClusterNode } from "./running-cluster.ts";
import { whyLines } from "./why-text.ts";

export interface PromptAnswer {
  readonly ok: boolean;
  readonly lines: readonly string[];
}

export interface PromptExecutorDeps {
  readonly cluster: RunningCluster;
  readonly language: Language;
  readonly timers: CancellableTimers;
  readonly chaos: ChaosControl;
  readonly faults: () => readonly SeenFault[];
  /** Returns the width that is available for an answer. */
  readonly columns: () => number;
  readonly quit: () => void;
  /** True on the dashboard, where a command may come from a click. Advice then names the controls of the page. */
  readonly isOnPage?: boolean;
}

/** The timeout of a key-value command. */
const KEY_VALUE_MS = 5_000;
/** The timeout of a node's report. A healthy node answers much sooner. */
const REPORT_MS = 500;
/** How long `why` waits for an election and its explanation. This covers the default election timeouts. */
const EXPLANATION_MS = 1_500;
const EXPLANATION_POLL_MS = 20;
const KEY_COLUMNS_MAX = 80;
const VALUE_COLUMNS_MAX = 200;
/** The most keys that `keys` prints. */
const LISTED_KEYS_MAX = 50;

type KeyValue = Awaited<ReturnType<RunningCluster["keyValue"]>>;

export class PromptExecutor {
  readonly #deps: PromptExecutorDeps;
  readonly #translate: Translate;
  #keyValue: Promise<KeyValue> | null = null;
  /** The callbacks that wait for the next leader. */
  #leaderWaiters: ((node: string) => void)[] = [];
  /** The term of the latest leader that was observed. */
  #term = 0;
  /** True while a typed fault is being injected. Its answer reports the fault, so views need not print the event. */
  isInjecting = false;

  constructor(deps: PromptExecutorDeps) {
    this.#deps = deps;
    this.#translate = translatorFor(deps.language);
  }

  async execute(command: PromptCommand): Promise<PromptAnswer> {
    try {
      return { ok: true, lines: await this.#perform(command) };
    } catch (error) {
      return { ok: false, lines: this.#failure(command, error) };
    }
  }

  observe(event: ClusterEvent): void {
    if (event.type !== "leaderChange") return;
    this.#term = event.term;
    for (const resolve of this.#leaderWaiters.splice(0)) resolve(event.node);
  }

  async close(): Promise<void> {
    const opened = this.#keyValue;
    this.#keyValue = null;
    await opened?.then((connection) => connection.close()).catch(() => undefined);
  }

  async #perform(command: PromptCommand): Promise<string[]> {
    const { cluster, chaos, columns, quit, isOnPage } = this.#deps;
    const translate = this.#translate;
    switch (command.type) {
      case "status":
        return this.#status();
      case "show":
      case "log":
        return this.#inspect(command.type, this.#idOf(command.node));
      case "why":
        return this.#why(command.all);
      case "help":
        if (command.about === "table") return tableHelpLines(translate);
        return command.about !== null && isPromptKeyword(command.about)
          ? commandHelpLines(translate, command.about, isOnPage, placesOf(cluster).sites)
          : promptHelpLines(translate, columns(), isOnPage);
      case "fault":
        return [await this.#fault(command)];
      case "heal":
        return [await this.#heal()];
      case "healNode":
        return this.#healNode(this.#idOf(command.node));
      case "healFault":
        return [await this.#healFault(command.id)];
      case "keys":
        return this.#keys(command.prefix);
      case "put":
      case "get":
      case "delete":
        return [await this.#keyCommand(command)];
      case "transfer":
        return [await this.#transfer(command.node)];
      case "add":
        return [await this.#add(command.node)];
      case "remove": {
        const node = this.#idOf(command.node);
        await cluster.remove(node);
        return [translate("prompt.removed", { node })];
      }
      case "replace": {
        const node = this.#idOf(command.node);
        await cluster.replace(node);
        return [translate("prompt.replaced", { node })];
      }
      case "chaosOn":
        return chaos.begin(command);
      case "chaosOff":
        return chaos.end();
      case "quit":
        quit();
        return [];
    }
  }

  async #fault({ fault, forMs, force }: Extract<PromptCommand, { type: "fault" }>): Promise<string> {
    const { cluster } = this.#deps;
    const resolved = resolvedFault(
      fault,
      (name) => this.#idOf(name),
      (name) => this.#idsOf(name),
      placesOf(cluster),
    );
    await this.#quietly(() => cluster.inject(resolved, { force, ...(forMs === null ? {} : { forMs }) }));
    return faultAnswer(this.#translate, resolved, forMs ?? lifetimeOf(resolved), this.#deps.isOnPage === true);
  }

  /** Sets `isInjecting` around the call. `inject` emits `faultBegan` synchronously, before the fault takes effect. */
  #quietly(inject: () => Promise<void>): Promise<void> {
    this.isInjecting = true;
    try {
      return inject();
    } finally {
      this.isInjecting = false;
    }
  }

  async #heal(): Promise<string> {
    const { cluster } = this.#deps;
    const count = cluster.faults.length;
    await cluster.heal();
    return count === 0 ? this.#translate("prompt.noFaults") : this.#translate("prompt.healed", { count });
  }

  async #healNode(node: string): Promise<string[]> {
    const { cluster } = this.#deps;
    const translate = this.#translate;
    const count = cluster.faults.filter(({ fault }) => isOfNode(fault, node)).length;
    await cluster.node(node).heal();
    const healed = translate(count === 0 ? "prompt.noFaultsOf" : "prompt.healedNode", { node, count });
    const remaining = this.#faultLines().map((line) => `  ${line}`);
    return remaining.length === 0 ? [healed] : [healed, translate("prompt.stillActive"), ...remaining];
  }

  async #healFault(id: number): Promise<string> {
    const { cluster } = this.#deps;
    const active = cluster.faults.find((one) => one.id === id);
    if (active === undefined) throw new RefusedError(this.#translate("prompt.noSuchFault", { id }));
    await cluster.endFault(active);
    return this.#translate("prompt.healedFault", { id, fault: faultText(active.fault) });
  }

  #faultLines(): string[] {
    return this.#deps.faults().map((fault) => faultStatusLine(this.#translate, fault));
  }

  async #status(): Promise<string[]> {
    const { cluster, chaos } = this.#deps;
    const translate = this.#translate;
    const { nodeIds, leader } = cluster;
    const reports = await Promise.all(
      nodeIds.map(async (id) => ({ id, report: await this.#request(id, (node) => node.report()) })),
    );
    const silent = reports.filter(({ report }) => report === null).map(({ id }) => id);
    const term = reports.find(({ id }) => id === leader)?.report?.term;
    const leaderLine =
      leader === null ? translate("prompt.noLeader") : translate("prompt.leads", { node: leader, term: term ?? "?" });
    const answering = translate("prompt.answering", { count: nodeIds.length - silent.length, size: nodeIds.length });
    const active = this.#faultLines();
    return [
      leaderLine,
      answering,
      ...(silent.length === 0 ? [] : [translate("prompt.silent", { nodes: silent.join(", ") })]),
      ...(active.length === 0 ? [translate("prompt.noFaults")] : active),
      ...chaos.status(),
    ];
  }

  async #inspect(type: "show" | "log", id: string): Promise<string[]> {
    const translate = this.#translate;
    const answer = await this.#request(id, (node) => Promise.all([node.report(), node.inspect()]));
    const [report, inspection] = answer ?? [];
    if (report && inspection)
      return type === "show" ? stateLines(translate, report, inspection.view) : logLines(translate, id, inspection);
    const { running } = this.#deps.cluster.node(id);
    throw new RefusedError(translate(running ? "prompt.nodeSilent" : "prompt.nodeDown", { node: id }));
  }

  /** Resolves to null if the node is down or does not answer in time. */
  async #request<T>(id: string, call: (node: RunningClusterNode) => Promise<T>): Promise<T | null> {
    const { cluster, timers } = this.#deps;
    const node = cluster.node(id);
    if (!node.running) return null;
    return new Promise<T | null>((resolve) => {
      const cancel = timers.after(REPORT_MS, () => resolve(null));
      call(node)
        .then(resolve, () => resolve(null))
        .finally(cancel);
    });
  }

  /** In a script, `why` follows `crash leader` at once. It would then explain the election before that crash. */
  async #untilExplained(): Promise<void> {
    const { cluster, timers } = this.#deps;
    for (let waitedMs = 0; waitedMs < EXPLANATION_MS; waitedMs += EXPLANATION_POLL_MS) {
      const [latest] = cluster.whys;
      if (latest?.leader === cluster.leader && latest.term >= this.#term) return;
      await new Promise<void>((resolve) => timers.after(EXPLANATION_POLL_MS, resolve));
    }
  }

  async #why(all: boolean): Promise<string[]> {
    await this.#untilExplained();
    const translate = this.#translate;
    const { whys } = this.#deps.cluster;
    const [latest] = whys;
    if (latest === undefined) return [translate("prompt.noWhy")];
    return all ? whys.map((why) => whySentence(translate, why, false)) : whyLines(translate, latest);
  }

  async #keyCommand(command: Extract<PromptCommand, { type: "put" | "get" | "delete" }>): Promise<string> {
    const translate = this.#translate;
    const { client } = await this.#connected();
    const key = shownKey(command.key);
    switch (command.type) {
      case "put": {
        const revision = await client.put(command.key, new TextEncoder().encode(command.value));
        return translate("prompt.put", { key, value: this.#shownValue(command.value), revision });
      }
      case "get": {
        const item = await client.get(command.key, "linearizable");
        if (item === null) return translate("kv.notFound", { key });
        return translate("prompt.got", { key, value: this.#valueText(item), revision: item.revision });
      }
      case "delete": {
        const revision = await client.delete(command.key);
        return translate(revision === null ? "kv.notFound" : "prompt.deleted", { key });
      }
    }
  }

  async #keys(prefix: string): Promise<string[]> {
    const translate = this.#translate;
    const { client } = await this.#connected();
    const { items, next } = await client.listKeys({ prefix, limit: LISTED_KEYS_MAX });
    if (items.length === 0 && prefix === "") return [translate("prompt.noKeys")];
    if (items.length === 0) {
      const advice = /[*?＊？]/u.test(prefix) ? [translate("prompt.notPattern")] : [];
      return [translate("prompt.noKeysWith", { prefix: shownKey(prefix) }), ...advice];
    }
    const keys = items.map(({ key }) => printable(key));
    return next === null ? keys : [...keys, translate("prompt.moreKeys")];
  }

  #valueText({ value }: { readonly value: Uint8Array }): string {
    const bytes = Buffer.from(value);
    if (!isUtf8(bytes)) return this.#translate("prompt.bytes", { count: bytes.length });
    return this.#shownValue(bytes.toString("utf8"));
  }

  /** A value may itself end with an ellipsis, so one that is cut also gets its size. */
  #shownValue(value: string): string {
    const whole = printable(value);
    const start = clipText(whole, VALUE_COLUMNS_MAX);
    return start === whole ? whole : this.#translate("prompt.cutValue", { start, count: Buffer.byteLength(value) });
  }

  /** Opens the connection on first use. After a failure, the next call tries again. */
  #connected(): Promise<KeyValue> {
    this.#keyValue ??= this.#deps.cluster.keyValue(KEY_VALUE_MS).catch((error: unknown) => {
      this.#keyValue = null;
      throw error;
    });
    return this.#keyValue;
  }

  async #transfer(to: NodeName | null): Promise<string> {
    const { cluster } = this.#deps;
    const leader = this.#idOf("leader");
    const node = to === null ? null : this.#idOf(to);
    if (node === leader) return this.#translate("prompt.leadsAlready", { node });
    // The old leader does not know which node wins the election, so wait for the `leaderChange` event.
    const successor = new Promise<string>((resolve) => this.#leaderWaiters.push(resolve));
    await cluster.node(leader).transferLeadership(node);
    return this.#translate("prompt.transferred", { node: await successor });
  }

  async #add(wanted: string | null): Promise<string> {
    const { cluster } = this.#deps;
    const { nextId } = cluster;
    if (wanted !== null && wanted !== nextId)
      throw new RefusedError(this.#translate("prompt.nextIs", { node: nextId }));
    return this.#translate("prompt.added", { node: await cluster.add() });
  }

  /** Resolves a name as a scenario does. Throws `UnresolvedName` if no node matches. */
  #idOf(name: NodeName): string {
    const id = oneIn(this.#cast, name);
    if (id === null) throw new UnresolvedName(name);
    return id;
  }

  #idsOf(name: NodeName): readonly string[] {
    const several = severalIn(this.#cast, name) ?? [this.#idOf(name)];
    if (several.length === 0) throw new UnresolvedName(name);
    return several;
  }

  get #cast(): NodeRoster {
    const { cluster } = this.#deps;
    return { leader: cluster.leader, ids: cluster.nodeIds, isRunning: (id) => cluster.node(id).running };
  }

  #failure(command: PromptCommand, error: unknown): string[] {
    const translate = this.#translate;
    const late = isGraftError(error) && error.code === "TIMED_OUT" ? this.#timeoutText(command, error) : null;
    if (late !== null) return [late];
    if (error instanceof RefusedError) return [error.message];
    if (error instanceof UnresolvedName)
      return [translate("prompt.noSuchNode", { name: error.node, nodes: this.#deps.cluster.nodeIds.join(", ") })];
    if (isGraftError(error) && error.code === "NO_LEADER")
      return [translate("prompt.noLeaderFor", { time: formatSpan(KEY_VALUE_MS) })];
    if (isGraftError(error) && error.code === "FAULT_BREAKS_QUORUM") {
      const { fault = "", needed = "" } = error.values;
      const key = this.#deps.isOnPage ? "prompt.breaksQuorum.page" : "prompt.breaksQuorum";
      return [translate(key, { fault, shortage: quorumClause(translate, error.values), needed })];
    }
    if (isGraftError(error) && error.values.reason === "twoMeanings")
      return [translate("prompt.twoMeanings", { name: printable(String(error.values.value)) })];
    if (isGraftError(error) && error.code === "INVALID_OPTION" && error.values.option === "sides")
      return sidesLines(translate, this.#deps.cluster.nodeIds);
    return [failureMessage(this.#deps.language, error)];
  }

  /** Explains what a command was waiting for when it timed out, or returns null if that is unknown. */
  #timeoutText(command: PromptCommand, { values: { timeoutMs } }: GraftError): string | null {
    if ("key" in command || command.type === "keys")
      return this.#translate("prompt.noAnswerFor", { time: formatSpan(KEY_VALUE_MS) });
    const isOfMembers = command.type === "add" || command.type === "remove" || command.type === "replace";
    return isOfMembers
      ? this.#translate("prompt.noLeaderFor", { time: formatSpan(Number(timeoutMs), this.#deps.language) })
      : null;
  }
}

/** Rejects a command. The message is already translated for the user. */
class RefusedError extends Error {}

export const shownKey = (key: string): string => shortenText(printable(key), KEY_COLUMNS_MAX);
