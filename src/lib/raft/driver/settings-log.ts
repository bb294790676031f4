/** Writes to the node's log what an operator should know about the cluster-wide settings. */
import { configurationIn, type ServerState } from "../core/state.ts";
import { type Configuration, featureLevelOf, type Member, sameMember } from "../core/types.ts";
import type { Logger } from "../ports/log.ts";

export class SettingsLog {
  readonly #state: ServerState;
  readonly #log: Logger;
  #configuration: Configuration;
  /** A refused node repeats its request several times a second, but is logged only once. */
  #lastRefused: Member | null = null;

  constructor(state: ServerState, log: Logger) {
    this.#state = state;
    this.#log = log;
    this.#configuration = configurationIn(state);
  }

  /** Logs the settings that have changed since the last call. */
  logChanges(): void {
    const before = this.#configuration;
    const now = configurationIn(this.#state);
    if (now === before) return;
    this.#configuration = now;
    if (featureLevelOf(now) > featureLevelOf(before))
      this.#log.info({ featureLevel: now.featureLevel }, "the cluster's feature level was raised");
    if (now.leaseMs !== before.leaseMs)
      this.#log.info({ from: before.leaseMs, to: now.leaseMs }, "the cluster's leaseMs was changed");
  }

  /** Whether a node that understands `featureLevel` may join. Logs the node's id if it may not. */
  allowsJoin(member: Member, featureLevel: number): boolean {
    const needed = featureLevelOf(configurationIn(this.#state));
    if (featureLevel >= needed) return true;
    if (this.#lastRefused === null || !sameMember(this.#lastRefused, member))
      this.#log.warn(
        { member: member.id, featureLevel, needed },
        `${member.id} cannot join: it understands feature level ${featureLevel}, and the cluster is at level ${needed}. Upgrade ${member.id}`,
      );
    this.#lastRefused = member;
    return false;
  }
}
