/** Builds fake status answers for a cluster of n1, n2 and n3, in which n1 leads term 2. */

import {
  type Answers,
  type ClusterStatus,
  judgeCluster,
} from "../../../../src/lib/operations/operator/cluster-status.ts";
import type { NodeStatus } from "../../../../src/lib/operations/operator/node-status.ts";
import type { NodeReport } from "../../../../src/lib/raft/driver/report.ts";
import { reportOf } from "../../../cli/fake-environment.ts";

export const membersOf = (...ids: string[]) => ids.map((id) => ({ id, incarnation: "00" }));

export const statusOf = (id: string, report: Partial<NodeReport> = {}, more: Partial<NodeStatus> = {}): NodeStatus => ({
  id,
  incarnation: report.incarnation ?? "00",
  version: "0.2.0",
  notReady: null,
  report: reportOf(id, {
    voters: membersOf("n1", "n2", "n3"),
    role: id === "n1" ? "leader" : "follower",
    term: 2,
    lastIndex: 10,
    commitIndex: 10,
    appliedIndex: 10,
    logBytes: 2048,
    ...report,
  }),
  waitingFor: null,
  store: { keys: 3, bytes: 900, quotaBytes: 2 ** 30, leases: 1, holders: 2, waiters: 0 },
  namespaces: { count: 1, fullest: [], refusedSubject: null },
  alarms: [],
  lastLeaderChange: null,
  ...more,
});

export const judged = (statuses: readonly NodeStatus[], more: Partial<Answers> = {}): ClusterStatus =>
  judgeCluster("graft", { statuses, members: null, hasSubscribers: true, ...more });
