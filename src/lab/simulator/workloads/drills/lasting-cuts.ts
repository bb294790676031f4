/**
 * The drill of cuts that last. While a majority stays fully connected, new terms must become ever rarer, whatever the
 * priorities are (docs/timing.md, "Preferred leaders").
 *
 * The hard case is a preferred node that still reaches the leader, but no majority. Each hand-over to it unseats a
 * leader and elects nobody.
 */
import { cutLink, type LinkRule } from "../../environment/link-conditions.ts";
import type { SimulatedNode } from "../../environment/node.ts";
import type { Drill } from "./drill.ts";

/** A failover and one hand-over begin this many terms. */
const USUAL_TERMS = 2;
/**
 * How many election timeouts a leader must stay. After more than the usual terms, this is longer than the first pause
 * between two failed hand-overs, so only pauses that grow reach it.
 */
const QUIET_TIMEOUTS = { usual: 20, troubled: 70 };
/**
 * In election timeouts. Pauses that double from 60 leave such a quiet time within this much for each
 * node outside the majority.
 */
const PATIENCE_TIMEOUTS = 500;

export async function lastingCuts(drill: Drill): Promise<void> {
  const { cluster, conditions, trace } = drill.environment;
  const { minority, cuts } = drawCuts(drill);
  const timeoutMs = drill.timerMs(drill.site.timing.electionTimeoutMaxMs);
  const patience = PATIENCE_TIMEOUTS * minority.length;
  const untilMs = drill.nowMs + patience * timeoutMs;
  const firstTerm = cluster.term;
  const newTerms = (): number => cluster.term - firstTerm;
  const quiet = (): number => (newTerms() <= USUAL_TERMS ? QUIET_TIMEOUTS.usual : QUIET_TIMEOUTS.troubled);
  trace.write(`lasting cuts: ${cuts.map(({ from, to }) => `${from} > ${to}`).join(", ")}`);
  for (const cut of cuts) conditions.begin(cut);
  while (!(await staysInOffice(drill, quiet(), timeoutMs)))
    if (drill.nowMs > untilMs)
      throw new Error(
        `under lasting cuts, ${newTerms()} terms began in ${patience} election timeouts, and no leader stayed for ${quiet()}`,
      );
  trace.write(`timed: settling under lasting cuts took ${newTerms()} terms`);
  for (const cut of cuts) conditions.end(cut);
}

/**
 * Lets up to `timeouts` election timeouts pass. Resolves to true if the cluster had a leader and
 * no new term all the time.
 */
async function staysInOffice(drill: Drill, timeouts: number, timeoutMs: number): Promise<boolean> {
  const { cluster } = drill.environment;
  const { term } = cluster;
  for (let passed = 0; passed < timeouts; passed += 1) {
    await drill.sleep(timeoutMs);
    if (cluster.term !== term || cluster.leader === null) return false;
  }
  return true;
}

/** Cuts links from and to a minority, each direction by itself. Most draws prefer the hard case. */
function drawCuts({ environment, rng }: Drill): { minority: SimulatedNode[]; cuts: LinkRule[] } {
  const voters = rng.shuffled(environment.cluster.voters());
  if (rng.chance(0.8)) voters.sort((one, other) => other.priority - one.priority);
  const minority = voters.slice(0, 1 + rng.below(Math.floor((voters.length - 1) / 2)));
  const likelyLeader = voters[minority.length];
  const cutChance = rng.pick([0.5, 1]);
  const cuts: LinkRule[] = [];
  for (const from of voters)
    for (const to of voters) {
      const touchesMinority = minority.includes(from) || minority.includes(to);
      const chance = from === likelyLeader || to === likelyLeader ? 0.1 : cutChance;
      if (from !== to && touchesMinority && rng.chance(chance)) cuts.push(cutLink(from.id, to.id));
    }
  return { minority, cuts };
}
