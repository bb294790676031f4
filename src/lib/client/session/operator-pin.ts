/**
 * The pin of an operator's client. NATS does not let an operator use the subjects of clients, so its roll call asks all
 * nodes for their status.
 */
import { isRecord } from "../../errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { operatorInbox, operatorRequest } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { objectIn } from "../../wire/json.ts";
import { isName } from "../../wire/names.ts";
import { ClusterPin } from "./cluster-pin.ts";
import { ROLL_CALL_ROUND_MS } from "./roll-call.ts";

/** `clusterId` is the id that the application has named. */
export function newOperatorPin(link: NatsLink, clock: Clock, cluster: string, clusterId?: string): ClusterPin {
  const callRoll = async (id: string): Promise<boolean> => {
    const ids = await clusterIdsInStatus(link, clock, cluster);
    // The answers of another cluster show that the connection works, and that NATS permits the request.
    return ids.length > 0 && !ids.includes(id);
  };
  return new ClusterPin({ cluster, clusterId, callRoll });
}

/** Returns the ids of the clusters whose nodes answer a request for their status within one round. */
async function clusterIdsInStatus(link: NatsLink, clock: Clock, cluster: string): Promise<string[]> {
  const ids = new Set<string>();
  const onReply = ({ bytes }: LinkFrame): void => {
    const report = objectIn(bytes)?.report;
    if (isRecord(report) && isName(report.clusterId)) ids.add(report.clusterId);
  };
  if (!link.isUp) return [];
  const inbox = operatorInbox(cluster, link.newInbox());
  const replies = link.subscribe(inbox, onReply, () => undefined);
  link.publish(operatorRequest(cluster, "status", null), new Uint8Array(), inbox);
  const endsAtMs = clock.nowMs() + ROLL_CALL_ROUND_MS;
  // A roll call may outlast the call that has caused it, and must not keep the process alive.
  await new Promise<void>((resolve) => clock.atInBackground?.(endsAtMs, resolve) ?? clock.at(endsAtMs, resolve));
  replies.drain();
  return [...ids];
}
