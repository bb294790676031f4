/** Network and broker faults. Every cut ends after a while, and every lost connection is re-established. */
import { cutBothWays, cutLink } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

/** These size limits let heartbeats, votes and responses pass, but not a batch of entries. */
const SMALL_FRAME_BYTES = [200, 250, 300, 500] as const;

export function networkFaults(tools: FaultTools): FaultTable {
  const { rng, cluster, broker, timing } = tools;

  function cut(isBothWays: boolean): string | null {
    const [one, other] = rng.shuffled(cluster.nodes);
    if (one === undefined || other === undefined) return null;
    tools.applyRules(isBothWays ? cutBothWays(one.id, other.id) : [cutLink(one.id, other.id)], tools.durationMs());
    return `${one.id} ${isBothWays ? "<>" : ">"} ${other.id}`;
  }

  function partition(): string {
    const shuffled = rng.shuffled(cluster.nodes);
    const side = shuffled.slice(0, 1 + rng.below(shuffled.length - 1));
    const rest = shuffled.filter((node) => !side.includes(node));
    tools.applyRules(
      side.flatMap((a) => rest.flatMap((b) => cutBothWays(a.id, b.id))),
      tools.durationMs(),
    );
    return `${side.map(({ id }) => id).join()} | ${rest.map(({ id }) => id).join()}`;
  }

  /** Cuts all of a node's incoming links, or all of its outgoing links. */
  function deafOrMute(victim: SimulatedNode): string {
    const isDeaf = rng.chance(0.5);
    tools.applyRules([isDeaf ? cutLink(null, victim.id) : cutLink(victim.id, null)], tools.durationMs());
    return `${victim.id} is ${isDeaf ? "deaf" : "mute"}`;
  }

  function storm(): string {
    const chance = (max: number): number => (rng.chance(0.5) ? rng.scaled(0.005, max) : 0);
    const loss = chance(0.4);
    const reorderMs = rng.scaled(1, timing.electionTimeoutMaxMs * 2);
    const one = { from: null, to: null, loss, duplication: chance(0.3), reordering: chance(1), reorderMs };
    tools.applyRules([one], tools.durationMs());
    return `loss ${loss.toFixed(3)}`;
  }

  /** Simulates a path that drops large packets: heartbeats arrive, but entries do not. */
  function blackHole(victim: SimulatedNode): string {
    const overBytes = rng.pick(SMALL_FRAME_BYTES);
    const direction = rng.chance(0.5) ? cutLink(victim.id, null) : cutLink(null, victim.id);
    tools.applyRules([{ ...direction, overBytes }], tools.durationMs());
    return `${direction.from ?? "all"} > ${direction.to ?? "all"} above ${overBytes} bytes`;
  }

  /**
   * The broker publishes a disconnect event for a connection that is still alive, as with a mistaken or forged event.
   */
  function falseHint(): string | null {
    const leader = cluster.nodes.find((node) => node.isLeader);
    const victim = leader ?? tools.victim();
    if (victim?.link === undefined || victim.link === null) return null;
    broker.emitDisconnect(victim.link.connection);
    return victim.id;
  }

  return {
    disconnect: tools.onVictim(({ link }) => link?.lose(rng.scaled(0.1, tools.durationMs()), tools.durationMs())),
    clog: tools.onVictim(({ link }) => link?.clog(tools.durationMs())),
    brokerRestart: () => {
      const downMs = tools.durationMs();
      broker.restart(downMs);
      return `down for ${downMs.toFixed(0)} ms`;
    },
    cutOneWay: () => cut(false),
    cutBothWays: () => cut(true),
    partition,
    deafOrMute: tools.onVictim(deafOrMute),
    storm,
    blackHole: tools.onVictim(blackHole),
    falseHint,
  };
}
