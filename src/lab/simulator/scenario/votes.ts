/** Records the votes of a simulated scenario. Voters and candidates are named as the scenario names their processes. */

import type { Message } from "../../../lib/raft/core/message.ts";
import type { GrantedVote } from "../../scenario/backend.ts";
import type { SimulatedNode } from "../environment/node.ts";

export class VoteHistory {
  readonly votes: GrantedVote[] = [];
  /** The latest term in which each node has voted for itself. */
  readonly #ownTerms = new Map<SimulatedNode, number>();

  /** A vote for another node counts once it is sent. `peers` are the nodes of the sender's cluster. */
  sent({ name: voter }: SimulatedNode, { to, term, body }: Message, peers: readonly SimulatedNode[]): void {
    if (body.type !== "voteResponse" || !body.granted || to === null) return;
    this.votes.push({ voter, candidate: peers.find(({ id }) => id === to)?.name ?? to, term });
  }

  /** A candidate's vote for itself is never sent, so it is read from the node's state after each event. */
  observe(node: SimulatedNode): void {
    const { id, name, state } = node;
    if (state?.votedFor?.id !== id || this.#ownTerms.get(node) === state.term) return;
    this.#ownTerms.set(node, state.term);
    this.votes.push({ voter: name, candidate: name, term: state.term });
  }
}
