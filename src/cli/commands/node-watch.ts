/**
 * What the live table knows of each node. Law: at most one question to a node is open at a time, and an answer that is later
 * than the next round of questions makes the node count as not answering: a hung node costs nothing and is seen as hung.
 */
import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { byNumber } from "../../lab/cluster/formation.ts";
import type { NodeRow } from "../../lab/console/node-table.ts";
import type { RunningCluster } from "../environment.ts";

interface WatchedNode {
  row: NodeRow;
  /** The question that is open; null: none. An answer to another one is late and ignored. */
  request: object | null;
}

type Node = ReturnType<RunningCluster["node"]>;

export class NodeWatch {
  readonly #nodes = new Map<string, WatchedNode>();

  /** By id, n2 before n10. */
  get rows(): readonly NodeRow[] {
    return [...this.#nodes.values()].map(({ row }) => row).sort((a, b) => byNumber(a.id, b.id));
  }

  /** Events are ahead of reports: the table must not contradict the line above it. */
  observe(event: ClusterEvent): void {
    if (event.type === "nodeStarted") this.#replace({ id: event.node, status: "starting", report: null });
    if (event.type === "nodeStopped") this.#replace({ id: event.node, status: "down", report: null });
    if (event.type === "nodeHung") this.#hung(event.node);
    if (event.type === "nodeRemoved") this.#nodes.delete(event.node);
    if (event.type === "stateChange") this.#changeRole(event);
  }

  /** Asks every node that runs and has answered; call it periodically. */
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

  /** Until it answers: the supervisor has waited for longer than this table does. */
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
    else Object.assign(watched, { row, request: null });
  }
}
