/**
 * The waits of a test: for a leader, and for all nodes to catch up. A wait that fails describes the nodes and the
 * faults, and ends with the last lines of the timeline.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { GraftError, invalidOption, isGraftError, isRecord } from "../../lib/errors.ts";
import { unknownNode } from "../../lib/node/worker/node-handle.ts";
import { within } from "../../lib/platform/deadline.ts";
import { parseDurationMs } from "../../lib/platform/duration.ts";
import { checkOptionNames } from "../../lib/platform/unknown-options.ts";
import type { Index, NodeId } from "../../lib/raft/core/types.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import { faultText } from "../faults/write-fault.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterNodes } from "./cluster-nodes.ts";
import type { LeaderWatch } from "./leader-watch.ts";
import { divergenceIn, type NodeDigest } from "./replica-digests.ts";
import type { ReturnedNodes } from "./returned-nodes.ts";
import type { RunTimeline, WaitText } from "./text/run-timeline.ts";

const TIMEOUT_DEFAULT_MS = 10_000;
const POLL_MS = 5;
const LAST_ENTRIES = 20;
/** A healthy node returns its report within this time. */
const REPORT_MS = 500;

export interface ClusterWaitsDeps {
  readonly clusterName: string;
  readonly timeline: RunTimeline;
  readonly nodes: ClusterNodes;
  readonly leaders: LeaderWatch;
  readonly returned: ReturnedNodes;
  readonly faults: () => readonly ActiveFault[];
  readonly ending: AbortSignal;
}

export class ClusterWaits {
  readonly #deps: ClusterWaitsDeps;

  constructor(deps: ClusterWaitsDeps) {
    this.#deps = deps;
  }

  async forLeader(options: unknown): Promise<NodeId> {
    checkOptionNames("waitForLeader", options, ["timeoutMs", "not"]);
    const timeoutMs = timeoutOf(options);
    const excluded = this.#checkedIds(isRecord(options) ? options.not : null);
    const nodes = excluded.join(", ");
    const text: WaitText = (translate, time) =>
      nodes === ""
        ? translate("timeline.waitsLeader", { time })
        : translate("timeline.waitsSuccessor", { time, nodes });
    const leader = await this.#deps.timeline.waiting(text, this.#deps.leaders.wait(timeoutMs, excluded));
    if (leader !== null) return leader;
    throw await this.#timedOut(nodes === "" ? "no leader" : `no leader other than ${nodes}`, timeoutMs);
  }

  async forSync(options: unknown): Promise<void> {
    checkOptionNames("waitForSync", options, ["timeoutMs"]);
    const timeoutMs = timeoutOf(options);
    const deadlineMs = performance.now() + timeoutMs;
    await this.#untilAllApplied(timeoutMs);
    const text: WaitText = (translate, time) => translate("timeline.waitsDigests", { time });
    const digests = await this.#deps.timeline.waiting(text, this.#digests(deadlineMs - performance.now()));
    const failure = this.#death() ?? divergenceIn(digests);
    if (failure !== null) throw this.#withTimeline(failure);
  }

  /** A node that the test has stopped after its death is down on purpose, so it does not count. */
  #death(): GraftError | null {
    const { nodes, returned } = this.#deps;
    const down = nodes.all.filter((node) => !node.running && !node.isDismissed);
    return down.map(({ id }) => returned.deathOf(id)).find((death) => death !== null) ?? null;
  }

  async #untilAllApplied(timeoutMs: number): Promise<void> {
    const { nodes, timeline, ending } = this.#deps;
    let isOver = false;
    const keepsWaiting = (): boolean => !isOver && !ending.aborted && this.#death() === null;
    /** Both stay as they were when the wait ended. */
    let index: Index | null = null;
    let behind: readonly NodeId[] = [];
    const sync = async (): Promise<void> => {
      const committed = await this.#commitIndex(keepsWaiting);
      if (committed === null || !keepsWaiting()) return;
      index = committed;
      behind = nodes.ids;
      const catchingUp = nodes.all.map(async (node) => {
        await untilApplied(node, committed, keepsWaiting);
        if (keepsWaiting()) behind = behind.filter((id) => id !== node.id);
      });
      await Promise.all(catchingUp);
    };
    const text: WaitText = (translate, time) =>
      index === null
        ? translate("timeline.waitsCommit", { time })
        : translate("timeline.waitsApply", { time, index, nodes: behind.join(", ") });
    const outcome = await timeline.waiting(text, within(sync(), timeoutMs)).finally(() => {
      isOver = true;
    });
    ending.throwIfAborted();
    const death = this.#death();
    if (death !== null) throw this.#withTimeline(death);
    if (outcome !== "late") return;
    const problem =
      index === null ? "no leader confirmed the commit index" : `not all running nodes applied index ${index}`;
    throw await this.#timedOut(problem, timeoutMs);
  }

  /**
   * Asks each node once, at whatever index it has. A node that is down, or that does not answer in time, is left out.
   */
  async #digests(withinMs: number): Promise<NodeDigest[]> {
    const { all } = this.#deps.nodes;
    if (all.length < 2 || withinMs <= 0) return [];
    const answers = all.map(async (node) => {
      const digests = await within(node.digests(withinMs), withinMs).catch(nullIfRefused);
      return digests === null || digests === "late" ? [] : digests.map((digest) => ({ ...digest, node: node.id }));
    });
    return (await Promise.all(answers)).flat();
  }

  /**
   * The reports of the nodes would not do: after a leader's crash, none of them may show its last commit. A frozen
   * leader never answers, so each new leader is asked too.
   */
  async #commitIndex(keepsWaiting: () => boolean): Promise<Index | null> {
    const { nodes, leaders } = this.#deps;
    for (; keepsWaiting(); await sleep(POLL_MS)) {
      const { leader } = leaders;
      if (leader === null) continue;
      const read = nodes.get(leader).readIndex().catch(nullIfRefused);
      let index = await within(read, POLL_MS);
      while (index === "late" && leaders.leader === leader && keepsWaiting()) index = await within(read, POLL_MS);
      if (typeof index === "number") return index;
    }
    return null;
  }

  /** Accepts a removed node, because a test may wait for the successor of a leader that it has removed. */
  #checkedIds(not: unknown): NodeId[] {
    const { nodes } = this.#deps;
    return [not ?? []].flat().map((id: unknown) => {
      if (typeof id !== "string") throw invalidOption("not", id, "a node id, or an array of node ids");
      if (!nodes.hasEverHad(id)) throw unknownNode(id, nodes.ids);
      return id;
    });
  }

  async #timedOut(problem: string, afterMs: number): Promise<GraftError> {
    const { clusterName: cluster, nodes, faults } = this.#deps;
    const timeoutMs = Math.round(afterMs);
    const active = faults().map(({ fault }) => faultText(fault));
    const states = await Promise.all(nodes.ids.map((id) => this.#describe(nodes.get(id))));
    const parts = [...states, `active faults: ${active.join("; ") || "none"}`];
    const message = `${problem} within ${timeoutMs} ms: ${parts.join("; ")} (cluster ${cluster})`;
    return this.#withTimeline(new GraftError("TIMED_OUT", message, { timeoutMs, cluster }));
  }

  #withTimeline({ code, message, values, cause }: GraftError): GraftError {
    const lines = this.#deps.timeline.text("en", LAST_ENTRIES);
    const text = withoutFrameSyntax(`${message}\nThe end of cluster.timeline():\n${lines}`);
    return new GraftError(code, text, values, cause === undefined ? {} : { cause });
  }

  async #describe(node: ClusterNode): Promise<string> {
    const { id } = node;
    const isPaused = this.#deps.faults().some(({ fault }) => fault.type === "pause" && fault.nodes.includes(id));
    const report = isPaused ? null : await within(node.report(), REPORT_MS).catch(() => null);
    if (!node.running) return `${id} is down`;
    if (report !== null && report !== "late") {
      const { role, term, lastIndex, commitIndex, appliedIndex } = report;
      return `${id} is ${role} in term ${term} (last index ${lastIndex}, committed ${commitIndex}, applied ${appliedIndex})`;
    }
    const last = this.#deps.leaders.statusOf(id);
    return `${id} ${isPaused ? "is paused" : "does not answer"}${last ? `, and was ${last.role} in term ${last.term}` : ""}`;
  }
}

/**
 * Begins the frames of quoted stacks with "in". Test runners take every line that begins with "at" for a frame of the
 * error itself, even in its message, and show the code of the first one.
 */
const withoutFrameSyntax = (message: string): string => message.replace(/^( +)at (?=.*(:\d+|\)$))/gm, "$1in ");

async function untilApplied(node: ClusterNode, index: Index, keepsWaiting: () => boolean): Promise<void> {
  for (; node.running && keepsWaiting(); await sleep(POLL_MS)) {
    const report = await node.report().catch(nullIfRefused);
    if (report !== null && report.appliedIndex >= index) return;
  }
}

/** A node refuses calls while it starts or stops. */
function nullIfRefused(error: unknown): null {
  if (isGraftError(error)) return null;
  throw error;
}

/** JavaScript callers also pass the time by itself, or as a string from the environment. */
function timeoutOf(options: unknown): number {
  const given = isRecord(options) ? options.timeoutMs : options;
  const timeoutMs =
    typeof given === "string" ? (parseDurationMs(given) ?? Number(given)) : (given ?? TIMEOUT_DEFAULT_MS);
  if (typeof timeoutMs !== "number" || Number.isNaN(timeoutMs))
    throw invalidOption("timeoutMs", given, "ms, or a time such as 500ms, 3s or 2m");
  return timeoutMs;
}
