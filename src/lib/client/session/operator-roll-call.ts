/**
 * The roll call of an operator's client. NATS does not let an operator use the subjects of clients, so it asks all
 * nodes for their status.
 */
import { isRecord } from "../../errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { operatorInbox, operatorRequest } from "../../nats/subjects.ts";
import { sleep } from "../../platform/timers.ts";
import { objectIn } from "../../wire/json.ts";
import { isName } from "../../wire/names.ts";
import { ROLL_CALL_ROUND_MS } from "./roll-call.ts";

/** Resolves with true if no node of the cluster `clusterId` has answered, although the connection works. */
export async function isAbsentFromStatus(link: NatsLink, cluster: string, clusterId: string): Promise<boolean> {
  const ids = await clusterIdsInStatus(link, cluster);
  // The answers of another cluster show that the connection works, and that NATS permits the request.
  return ids.length > 0 && !ids.includes(clusterId);
}

/** Returns the ids of the clusters whose nodes answer a request for their status within one round. */
async function clusterIdsInStatus(link: NatsLink, cluster: string): Promise<string[]> {
  const ids = new Set<string>();
  const onReply = ({ bytes }: LinkFrame): void => {
    const report = objectIn(bytes)?.report;
    if (isRecord(report) && isName(report.clusterId)) ids.add(report.clusterId);
  };
  if (!link.isUp) return [];
  const inbox = operatorInbox(cluster, link.newInbox());
  const replies = link.subscribe(inbox, onReply, () => undefined);
  link.publish(operatorRequest(cluster, "status", null), new Uint8Array(), inbox);
  await sleep(ROLL_CALL_ROUND_MS, undefined, { ref: false });
  replies.drain();
  return [...ids];
}
