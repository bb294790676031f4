/**
 * The NATS subjects of protocol `graft`, as nats-io/graft defines them.
 *
 *     graft.<cluster>.heartbeat            from the leader to all nodes
 *     graft.<cluster>.vote_request         from a candidate to all nodes
 *     graft.<candidate>.vote_response      from a voter to the candidate
 *
 * Only validated names become part of a subject. A cluster name may contain dots, as in Go. The subject of a vote does
 * not include the cluster name, so two nodes with the same id on one server receive each other's votes even if their
 * clusters differ. Ids are therefore random by default.
 */
import { checkedName, isGoCluster } from "../../wire/names.ts";

export const heartbeats = (cluster: string): string => `graft.${checkedCluster(cluster)}.heartbeat`;

export const voteRequests = (cluster: string): string => `graft.${checkedCluster(cluster)}.vote_request`;

export const voteResponses = (candidate: string): string =>
  `graft.${checkedName(candidate, "candidate")}.vote_response`;

/** Reports whether `subject` is the vote subject of any candidate. */
export const isVoteResponses = (subject: string): boolean => /^graft\.[^.]+\.vote_response$/.test(subject);

function checkedCluster(name: string): string {
  if (!isGoCluster(name)) throw new TypeError(`the cluster name is invalid: ${JSON.stringify(name)}`);
  return name;
}
