/**
 * A minority of the voters that stays faulty during an episode, and an operator who removes a member meanwhile.
 *
 * A change of members that was under way when the fault began may come to need the minority, which is then repaired.
 * A removal that is requested later gets no such help: the leader must refuse it, or go on serving.
 */
import type { Rng } from "../../rng.ts";
import { unstickDisk } from "../environment/disk.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import { cutLink } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";

const MINORITY_FAULTS = ["down", "isolated", "partitioned", "deaf", "mute", "stuck disk"] as const;
const REMOVAL_MOMENTS = ["at once", "later", "under a new leader"] as const;

export interface MinorityPlan {
  /** What has happened to the largest possible minority. With `hitsLeader`, the leader belongs to it. */
  readonly minority?: (typeof MINORITY_FAULTS)[number];
  readonly hitsLeader?: boolean;
  /** When the operator asks to remove a random voter. */
  readonly removal?: (typeof REMOVAL_MOMENTS)[number];
}

const POLL_MS = 100;
const REMOVAL_SHARE = 0.3;

export function drawMinority(rng: Rng): MinorityPlan {
  const plan = { minority: rng.pick(MINORITY_FAULTS), hitsLeader: rng.chance(0.3) };
  const operator = rng.fork("removal");
  return operator.chance(REMOVAL_SHARE) ? { ...plan, removal: operator.pick(REMOVAL_MOMENTS) } : plan;
}

export class FaultyMinority {
  readonly #environment: SimulatedEnvironment;
  readonly #plan: MinorityPlan;
  readonly #victims: SimulatedNode[] = [];
  #failedAtMs = 0;
  #mayRepairEarly = true;

  constructor(environment: SimulatedEnvironment, plan: MinorityPlan) {
    this.#environment = environment;
    this.#plan = plan;
  }

  /** Keeps the minority faulty until `isOver`. Resolves when the operator has finished. */
  async begin(electionTimeoutMs: number, isOver: () => boolean): Promise<void> {
    // A node that was started in this event must open its folder before it can be killed.
    await this.#environment.sleep(0);
    this.#fail();
    void this.#repairLater(isOver);
    // After this time, a leader counts a silent voter as down.
    if (this.#plan.removal) await this.#removeVoter(1_000 + electionTimeoutMs);
  }

  /** Returns how long ago the node `id` failed, or null if it does not belong to the faulty minority. */
  failedForMs(id: string): number | null {
    return this.#victims.some((node) => node.id === id) ? this.#environment.loop.nowMs - this.#failedAtMs : null;
  }

  /** Prefers the nodes that are down already. */
  #fail(): void {
    const { cluster, conditions, loop, rng, trace } = this.#environment;
    const { minority: fault, hitsLeader } = this.#plan;
    this.#failedAtMs = loop.nowMs;
    const victims = this.#victims;
    const rank = (node: SimulatedNode): number => (hitsLeader && node.isLeader ? -1 : Number(node.isUp));
    for (const node of rng.shuffled(cluster.voters()).sort((a, b) => rank(a) - rank(b)))
      if (cluster.worksWithout([...victims, node])) victims.push(node);
    // A partitioned node still reaches the clients.
    const peers =
      fault === "partitioned" ? cluster.nodes.flatMap((node) => (victims.includes(node) ? [] : node.id)) : [null];
    for (const node of victims) {
      trace.write(`${node.id} stays ${fault}`);
      node.staysDown = fault === "down";
      if (fault === "down") node.die("kill");
      else if (fault === "stuck disk") node.disk.stuck = [];
      else
        for (const peer of peers) {
          if (fault !== "mute") conditions.begin(cutLink(peer, node.id));
          if (fault !== "deaf") conditions.begin(cutLink(node.id, peer));
        }
    }
  }

  async #repairLater(isOver: () => boolean): Promise<void> {
    const { cluster, conditions, trace } = this.#environment;
    const isNeeded = (): boolean => this.#mayRepairEarly && !cluster.worksWithout(this.#victims);
    while (!isOver() && !isNeeded()) await this.#environment.sleep(POLL_MS);
    trace.write("the minority is repaired");
    conditions.clear();
    for (const node of this.#victims.splice(0)) {
      unstickDisk(node.disk);
      node.staysDown = false;
    }
  }

  /** The operator leaves the cluster alone while an earlier change is under way. */
  async #removeVoter(waitMs: number): Promise<void> {
    const { cluster, rng, trace } = this.#environment;
    const { removal } = this.#plan;
    if (removal !== "at once") await this.#environment.sleep(waitMs);
    const former = removal === "under a new leader" ? cluster.leader : null;
    former?.transferLeadership(null);
    await this.#waitFor(() => cluster.leader !== null && cluster.leader !== former, waitMs);
    if (this.#victims.length === 0 || cluster.isChanging || !cluster.worksWithout(this.#victims)) return;
    const { id } = rng.pick(cluster.voters());
    trace.write(`the operator removes ${id} beside the minority`);
    this.#mayRepairEarly = false;
    cluster.change({ type: "remove", id }, 2 * waitMs);
    await this.#waitFor(() => !cluster.isChanging, 2 * waitMs);
  }

  async #waitFor(condition: () => boolean, limitMs: number): Promise<void> {
    for (let ms = 0; ms < limitMs && !condition(); ms += POLL_MS) await this.#environment.sleep(POLL_MS);
  }
}
