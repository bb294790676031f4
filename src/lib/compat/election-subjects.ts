/**
 * The subjects of protocol `graft`, as nats-io/graft has them.
 *
 *     graft.<cluster>.heartbeat            of the leader, for everybody
 *     graft.<cluster>.vote_request         of a candidate, for everybody
 *     graft.<candidate>.vote_response      votes, for the candidate alone
 *
 * Law: only names become part of a subject; that of a cluster may have dots, as in Go. Votes do not carry the cluster's name: two nodes of one id on one server hear
 * each other's votes even where their clusters differ, so ids are random unless they are given.
 */
import { checkedName, isGoCluster } from "../wire/names.ts";

export const heartbeats = (cluster: string): string => `graft.${checkedCluster(cluster)}.heartbeat`;

export const voteRequests = (cluster: string): string => `graft.${checkedCluster(cluster)}.vote_request`;

export const voteResponses = (candidate: string): string =>
  `graft.${checkedName(candidate, "candidate")}.vote_response`;

/** Of whichever candidate. */
export const isVoteResponses = (subject: string): boolean => /^graft\.[^.]+\.vote_response$/.test(subject);

function checkedCluster(name: string): string {
  if (!isGoCluster(name)) throw new TypeError(`cluster is not a name: ${JSON.stringify(name)}`);
  return name;
}
