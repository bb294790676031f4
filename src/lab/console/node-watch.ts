/**
 * Polls the nodes for the rows of the live table. Each node has at most one outstanding request. A node that has not
 * answered by the next poll is shown as not answering, so a hung node is visible and requests do not pile up.
 */
import type { ClusterEvent } from "../cluster/events.ts";
import { byNumber } from "../cluster/formation.ts";
import type { NodeRow } from "./node-table.ts";
import type { RunningCluster } from "./running-cluster.ts";

export const POLL_PERIOD_MS = 200;

interface WatchedNode {
  row: NodeRow;
  /** Identifies the outstanding request, or is null if there is none. Answers to any other request are ignored. */
  request: object | null;
}

type Node = ReturnType<RunningCluster["node"]>;

export class NodeWatch {
  readonly #nodes = new Map<string, WatchedNode>();

  /** The rows, sorted by id so that n2 comes before n10. */
  get rows(): readonly NodeRow[] {
    return [...this.#nodes.values()].map(({ row }) => row).sort((a, b) => byNumber(a.id, b.id));
  }

  /**
   * Applies an event at once. Events arrive before reports, and the table must not contradict the event line above it.
   */
  observe(event: ClusterEvent): void {
    if (event.type === "nodeStarted")
      this.#replace({ id: event.node, site: event.site, status: "starting", report: null });
    if (event.type === "nodeStopped") this.#replace({ id: event.node, status: "down", report: null });
    if (event.type === "nodeHung") this.#hung(event.node);
    if (event.type === "nodeRemoved") this.#nodes.delete(event.node);
    if (event.type === "stateChange") this.#changeRole(event);
  }

  /** Requests a report from every running node that has no outstanding request. Call this periodically. */
  poll(cluster: RunningCluster): void {
    for (const [id, watched] of this.#nodes) this.#pollNode(watched, cluster.node(id));
  }

  #pollNode(watched: WatchedNode, node: Node): void {
    if (!node.running) {
      this.#replace({ ...watched.row, status: "down" });
    } else if (watched.request === null) {
      this.#requestReport(watched, node);
    } else {
      watched.row = { ...watched.row, status: watched.row.status === "hung" ? "hung" : "noAnswer" };
    }
  }

  /** Marks the node as hung until it answers. The supervisor has waited longer than one poll to decide this. */
  #hung(id: string): void {
    const watched = this.#nodes.get(id);
    if (watched !== undefined) watched.row = { ...watched.row, status: "hung" };
  }

  #requestReport(watched: WatchedNode, node: Node): void {
    const request = {};
    watched.request = request;
    node.report().then(
      (report) => {
        if (watched.request !== request) return;
        watched.request = null;
        watched.row = { ...watched.row, status: "answering", report };
      },
      () => {
        if (watched.request !== request) return;
        watched.request = null;
        watched.row = { ...watched.row, status: node.running ? "noAnswer" : "down" };
      },
    );
  }

  #changeRole(event: Extract<ClusterEvent, { type: "stateChange" }>): void {
    const watched = this.#nodes.get(event.node);
    if (watched === undefined || watched.row.report === null) return;
    watched.row = { ...watched.row, report: { ...watched.row.report, role: event.to, term: event.term } };
  }

  #replace(row: NodeRow): void {
    const watched = this.#nodes.get(row.id);
    if (watched === undefined) this.#nodes.set(row.id, { row, request: null });
    else Object.assign(watched, { row: { ...watched.row, ...row }, request: null });
  }
}
