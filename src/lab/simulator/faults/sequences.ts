/**
 * Sequences of faults that steer the cluster into a situation in which a certain class of bug appears. A sequence only
 * makes that situation more likely. Each of its steps could also happen by chance.
 */
import type { Body } from "../../../lib/raft/core/message.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import { cutBothWays, type LinkRule } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

const MESSAGE_TYPES: readonly Body["type"][] = [
  "voteRequest",
  "voteResponse",
  "appendEntries",
  "appendAck",
  "heartbeat",
  "heartbeatAck",
  "installSnapshot",
  "snapshotAck",
  "timeoutNow",
];

const cutOff = (one: SimulatedNode, from: readonly SimulatedNode[]): LinkRule[] =>
  from.flatMap(({ id }) => cutBothWays(id, one.id));

export function faultSequences(tools: FaultTools): FaultTable {
  const { rng, cluster, loop, timing } = tools;
  const onLeader = (hit: (leader: SimulatedNode) => string | null) => (): string | null =>
    cluster.leader === null ? null : hit(cluster.leader);

  /** Crashes, pauses or suspends a node, and possibly others, right after the node sends a certain type of message. */
  function faultAfterMessage(node: SimulatedNode): string {
    const messageType = rng.pick(MESSAGE_TYPES);
    const all = cluster.nodes;
    const others = rng.shuffled(all).slice(0, rng.chance(0.5) ? rng.below(all.length + 1) : 0);
    const [effect, hit] = rng.pick([
      ["dies", (affected: SimulatedNode) => affected.die("power")],
      ["dies", (affected: SimulatedNode) => affected.die("power")],
      ["pauses", (affected: SimulatedNode) => tools.pause(affected, tools.durationMs())],
      ["sleeps", (affected: SimulatedNode) => tools.suspend(affected, tools.durationMs())],
    ] as const);
    const run = (): void => {
      for (const affected of new Set([node, ...others])) hit(affected);
    };
    tools.set({ node, messageType, run });
    return `${node.id} ${effect} after ${messageType}`;
  }

  /**
   * Kills the leader, then cuts the power of a candidate, a voter or both during the next election. The first node to
   * return may meet a term that is already in use and votes that may have been forgotten.
   */
  function brokenElection(leader: SimulatedNode): string {
    if (rng.chance(0.5)) for (const node of cluster.nodes) tools.stickDisk(node, tools.durationMs() / 4);
    leader.die("kill");
    const messageType = rng.pick(["voteResponse", "voteResponse", "voteRequest", "heartbeat", "appendAck"] as const);
    const alone = rng.chance(0.4);
    const run = (sender: SimulatedNode, to: NodeId | null): void => {
      sender.die("power");
      if (!alone) cluster.nodes.find(({ id }) => id === to)?.die("power");
    };
    tools.set({ node: null, messageType, run });
    return `${leader.id}, and who says ${messageType}${alone ? "" : " and to whom"}`;
  }

  /**
   * Appends entries that no client waits for. They register sessions, which does not change any value that a client
   * reads.
   */
  function flood(node: SimulatedNode, forMs: number): void {
    for (let left = rng.chance(0.6) ? rng.below(20) : 0; left > 0; left--)
      tools.later(rng.unit() * forMs, () => node.request({ type: "register" }));
  }

  /**
   * Cuts the leader off from the other nodes but not from the clients, so it accepts commands that it cannot replicate.
   * Sometimes the new leader dies at the moment when the old one returns.
   */
  function isolatedLeader(leader: SimulatedNode): string {
    const forMs = tools.timeoutsMs(0.5, 4);
    tools.applyRules(cutOff(leader, cluster.nodes), forMs);
    flood(leader, forMs);
    if (rng.chance(0.5))
      tools.later(forMs, () => {
        if (cluster.leader !== leader) cluster.leader?.die("kill");
      });
    return leader.id;
  }

  /**
   * Delays the leader's messages to each node, like a backlog on the routes between NATS servers, and then ends its
   * connection. The disconnect event has a route of its own, so it overtakes the last messages.
   */
  function busyRoutes(leader: SimulatedNode): string {
    const backlogMs = timing.electionTimeoutMinMs * rng.scaled(0.02, 1.5);
    const forMs = backlogMs * rng.between(0.5, 2);
    const routes = tools.othersThan(leader).map(({ id }): LinkRule => {
      const delayMs = backlogMs * rng.between(0.5, 1);
      return {
        from: leader.id,
        to: id,
        loss: 0,
        duplication: 0,
        reordering: 1,
        reorderMinMs: delayMs,
        reorderMs: delayMs,
      };
    });
    tools.applyRules(routes, forMs);
    flood(leader, forMs);
    tools.later(forMs, () => {
      if (rng.chance(0.7)) leader.die("kill");
      else leader.link?.lose(rng.scaled(0.1, backlogMs), tools.durationMs());
    });
    return `of ${leader.id} by up to ${backlogMs.toFixed(0)} ms`;
  }

  /**
   * Pauses the leader long enough to be replaced. It resumes cut off from the other nodes, with the client requests
   * that queued up meanwhile.
   */
  function comatoseLeader(leader: SimulatedNode): string | null {
    const forMs = tools.timeoutsMs(0.8, 3);
    if (!tools.pause(leader, forMs)) return null;
    tools.applyRules(cutOff(leader, cluster.nodes), forMs + tools.timeoutsMs(0.1, 1));
    return leader.id;
  }

  /**
   * Like `comatoseLeader`, but suspends the host. On waking, the leader receives the responses to its last heartbeat
   * and nothing newer.
   */
  function sleepingLeader(leader: SimulatedNode): string {
    const run = (sender: SimulatedNode): void => {
      const forMs = tools.timeoutsMs(0.8, 3);
      if (!tools.suspend(sender, forMs)) return;
      tools.later(rng.scaled(timing.heartbeatMs / 100, timing.heartbeatMs), () =>
        tools.applyRules(cutOff(sender, cluster.nodes), tools.noticedSleepMs + forMs + tools.timeoutsMs(0.2, 1)),
      );
    };
    tools.set({ node: leader, messageType: "heartbeat", within: 0.02, run });
    return leader.id;
  }

  /**
   * Lets the leader reach only a few followers. Its new entries exist only in their logs, or wait for their stalled
   * disks. Then the leader dies or loses those followers too.
   */
  function favourite(leader: SimulatedNode): string {
    const others = tools.othersThan(leader);
    const favoured = others.slice(0, 1 + rng.below(Math.max(1, Math.floor(others.length / 2))));
    const spurned = cluster.nodes.filter((node) => node !== leader && !favoured.includes(node));
    const forMs = tools.timeoutsMs(0.1, 1.5);
    const afterMs = tools.timeoutsMs(0, 3);
    tools.applyRules(cutOff(leader, spurned), forMs + afterMs);
    flood(leader, forMs);
    if (rng.chance(0.5)) for (const node of favoured) tools.stickDisk(node, forMs + tools.timeoutsMs(0, 3));
    tools.later(forMs, () => {
      if (rng.chance(0.5)) leader.die(rng.pick(["kill", "power"]));
      else tools.applyRules(cutOff(leader, favoured), afterMs);
    });
    return `${leader.id} reaches ${favoured.map(({ id }) => id).join() || "nobody"}`;
  }

  /**
   * Leaves the leader a bare majority, then cuts it off and restarts the other members of that majority. The nodes that
   * were cut off earlier and the freshly started ones can elect a new leader at once.
   */
  function restartedMajority(leader: SimulatedNode): string {
    const voters = cluster.voters().filter((node) => node !== leader);
    const supporters = rng.shuffled(voters).slice(0, Math.floor((voters.length + 1) / 2));
    const cutOffNodes = cluster.nodes.filter((node) => node !== leader && !supporters.includes(node));
    const cutOffMs = tools.timeoutsMs(1, 2);
    const forMs = tools.timeoutsMs(1, 2);
    tools.applyRules(cutOff(leader, cutOffNodes), cutOffMs + forMs);
    tools.later(cutOffMs, () => {
      tools.applyRules(cutOff(leader, supporters), forMs);
      for (const supporter of supporters) supporter.die("kill");
      tools.later(1, () => {
        for (const supporter of supporters) cluster.restart(supporter);
      });
    });
    return `of ${leader.id}: ${supporters.map(({ id }) => id).join()}`;
  }

  /**
   * Cuts a follower off until it needs a snapshot, and makes it slow to install the snapshot. Meanwhile the sender
   * transfers its leadership or dies, and finally the follower loses power.
   */
  function laggard(leader: SimulatedNode): string | null {
    const [absent] = tools.othersThan(leader);
    if (absent === undefined) return null;
    const awayMs = tools.timeoutsMs(2, 8);
    tools.applyRules(cutOff(absent, cluster.nodes), awayMs);
    tools.later(awayMs, () => {
      const reorderMs = timing.electionTimeoutMaxMs * rng.scaled(0.01, 1);
      const rule = { from: null, to: absent.id, loss: 0, duplication: 0.3, reordering: 0.5, reorderMs };
      if (rng.chance(0.5)) tools.applyRules([rule], tools.timeoutsMs(0.5, 3));
      if (rng.chance(0.7)) tools.stickDisk(absent, tools.timeoutsMs(0.05, 2));
    });
    const change = (sender: SimulatedNode): void => {
      if (rng.chance(0.5)) tools.stickDisk(absent, timing.electionTimeoutMinMs * rng.scaled(0.01, 1));
      const [successor] = tools.othersThan(absent).filter((node) => node !== sender);
      if (successor === undefined || rng.chance(0.2)) sender.die("kill");
      else sender.transferLeadership(successor.id);
      tools.later(tools.timeoutsMs(0.05, 3), () => absent.die("power"));
    };
    tools.set({ node: null, messageType: rng.pick(["installSnapshot", "snapshotAck"] as const), run: change });
    return absent.id;
  }

  /** Transfers the leadership several times in quick succession, while all clocks keep running. */
  function repeatedTransfers(): string {
    let times = 2 + rng.below(4);
    const hit = (): void => {
      cluster.leader?.transferLeadership(null);
      times -= 1;
      if (times > 0) tools.later(timing.electionTimeoutMinMs * rng.scaled(0.05, 1), hit);
    };
    hit();
    return `${loop.nowMs.toFixed(0)} ms`;
  }

  return {
    strickenAfterWords: tools.onVictim(faultAfterMessage),
    brokenElection: onLeader(brokenElection),
    isolatedLeader: onLeader(isolatedLeader),
    busyRoutes: onLeader(busyRoutes),
    comatoseLeader: onLeader(comatoseLeader),
    sleepingLeader: onLeader(sleepingLeader),
    favourite: onLeader(favourite),
    bornWitnesses: onLeader(restartedMajority),
    laggard: onLeader(laggard),
    restlessLead: onLeader(repeatedTransfers),
  };
}
