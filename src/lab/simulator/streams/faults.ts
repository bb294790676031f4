/** The faults of a run with streams: bad lines to and from the clients, and the ways in which a leader is replaced. */
import type { Rng } from "../../scenario/rng.ts";
import { machineFaults } from "../faults/hosts.ts";
import type { FaultTable, FaultTools } from "../faults/tools.ts";
import { cutLink, type LinkRule } from "../link-conditions.ts";

/** Loses, repeats and delays what `client` receives. A message may be so late that its stream has ended. */
export const disturbedPushes = (rng: Rng, client: string): LinkRule => ({
  from: null,
  to: client,
  loss: rng.scaled(0.02, 0.3),
  duplication: rng.scaled(0.02, 0.5),
  reordering: rng.scaled(0.02, 0.5),
  reorderMs: rng.scaled(20, 4000),
});

export function streamFaults(tools: FaultTools, clients: readonly string[]): FaultTable {
  const { rng, cluster } = tools;
  const onLine = (ruleFor: (client: string) => LinkRule) => (): string => {
    const client = rng.pick(clients);
    tools.applyRules([ruleFor(client)], rng.scaled(100, 6000));
    return client;
  };

  return {
    ...machineFaults(tools),
    disturbPushes: onLine((client) => disturbedPushes(rng, client)),
    // A repeated request opens a second stream to the same reply subject.
    disturbRequests: onLine((client) => ({ ...disturbedPushes(rng, client), from: client, to: null })),
    deafenClient: onLine((client) => cutLink(null, client)),
    killLeader() {
      const { leader } = cluster;
      leader?.die("kill");
      return leader?.id ?? null;
    },
    /** The clients still reach the leader, which the other nodes replace. */
    deposeLeader() {
      const { leader } = cluster;
      if (leader === null) return null;
      const rules = tools.othersThan(leader).flatMap(({ id }) => [cutLink(id, leader.id), cutLink(leader.id, id)]);
      tools.applyRules(rules, tools.timeoutsMs(1, 3));
      return leader.id;
    },
  };
}
