/** The waits of a test: for a leader, and for all nodes to catch up. A wait that times out describes the nodes and the faults. */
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

const TIMEOUT_DEFAULT_MS = 10_000;
const POLL_MS = 5;
/** A healthy node returns its report within this time. */
const REPORT_MS = 500;

export interface ClusterWaitsDeps {
  readonly nodes: ClusterNodes;
  readonly leaders: LeaderWatch;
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
    const leader = await this.#deps.leaders.wait(timeoutMs, excluded);
    if (leader !== null) return leader;
    throw await this.#timedOut(
      excluded.length === 0 ? "no leader" : `no leader other than ${excluded.join(", ")}`,
      timeoutMs,
    );
  }

  async forSync(options: unknown): Promise<void> {
    checkOptionNames("waitForSync", options, ["timeoutMs"]);
    const timeoutMs = timeoutOf(options);
    const { nodes, ending } = this.#deps;
    let isOver = false;
    const keepsWaiting = (): boolean => !isOver && !ending.aborted;
    let problem = "no leader confirmed the commit index";
    const sync = async (): Promise<void> => {
      const index = await this.#commitIndex(keepsWaiting);
      if (index === null) return;
      problem = `not all running nodes applied index ${index}`;
      await Promise.all(nodes.all.map((node) => untilApplied(node, index, keepsWaiting)));
    };
    const outcome = await within(sync(), timeoutMs).finally(() => {
      isOver = true;
    });
    ending.throwIfAborted();
    if (outcome === "late") throw await this.#timedOut(problem, timeoutMs);
  }

  /**
   * The reports of the nodes would not do: after a leader's crash, none of them may show its last commit. A frozen leader never answers,
   * so each new leader is asked too.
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
    const { nodes, faults } = this.#deps;
    const timeoutMs = Math.round(afterMs);
    const active = faults().map(({ fault }) => faultText(fault));
    const states = await Promise.all(nodes.ids.map((id) => this.#describe(nodes.get(id))));
    const parts = [...states, `active faults: ${active.join("; ") || "none"}`];
    return new GraftError("TIMED_OUT", `${problem} within ${timeoutMs} ms: ${parts.join("; ")}`, { timeoutMs });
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
