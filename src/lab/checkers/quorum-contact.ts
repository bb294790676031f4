/**
 * Checks CheckQuorum (thesis 6.2): a leader must not keep sending heartbeats long after a majority last responded. The
 * limit is counted in heartbeats rather than in time, so that a paused or suspended process gets a chance to notice.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { ServerState } from "../../lib/raft/core/state.ts";
import { type Member, type NodeId, sameMember, type Term, type Timing } from "../../lib/raft/core/types.ts";
import { ByMember } from "./by-member.ts";
import { isMajority } from "./durable-state.ts";
import type { ReportViolation } from "./server-view.ts";

interface Leadership {
  /** The time of each voter's latest response. */
  readonly answeredMs: ByMember<number>;
  readonly electedMs: number;
  heartbeatsWithoutQuorum: number;
  lastMs: number;
}

export class QuorumContact {
  readonly #report: ReportViolation;
  readonly #timing: Timing;
  /** The leaderships, by leader and term. */
  readonly #led = new Map<NodeId, Map<Term, Leadership>>();

  constructor(report: ReportViolation, timing: Timing) {
    this.#report = report;
    this.#timing = timing;
  }

  /** `nowMs` is true time, and `state` is the sender's state. */
  onSend(instance: string, { from, to, term, body }: Message, state: ServerState | null, nowMs: number): void {
    if (body.type === "heartbeatAck" && to !== null) this.#led.get(to)?.get(term)?.answeredMs.set(from, nowMs);
    if (body.type === "heartbeat" && state !== null) this.#onHeartbeat(instance, from.id, state, nowMs);
  }

  #onHeartbeat(instance: string, leader: NodeId, { self, log, term }: ServerState, nowMs: number): void {
    const { heartbeatMs, electionTimeoutMaxMs } = this.#timing;
    const led = this.#ledBy(leader, term, nowMs);
    const configuration = log.configurations.at(-1)?.configuration;
    if (configuration === undefined) return;
    const lastAckMs = (voter: Member): number => led.answeredMs.get(voter) ?? led.electedMs;
    const hasQuorum = isMajority(
      configuration,
      (voter) => sameMember(voter, self) || nowMs - lastAckMs(voter) <= electionTimeoutMaxMs,
    );
    if (hasQuorum) led.heartbeatsWithoutQuorum = 0;
    else if (nowMs - led.lastMs >= heartbeatMs / 2) led.heartbeatsWithoutQuorum += 1;
    led.lastMs = nowMs;
    if (led.heartbeatsWithoutQuorum <= 2 * (electionTimeoutMaxMs / heartbeatMs) + 4) return;
    led.heartbeatsWithoutQuorum = 0;
    this.#report(`${instance} still leads term ${term}, although no majority has responded for a long time`);
  }

  /** Creates the record if it does not exist yet. */
  #ledBy(leader: NodeId, term: Term, nowMs: number): Leadership {
    const terms = this.#led.get(leader) ?? new Map<Term, Leadership>();
    this.#led.set(leader, terms);
    const known = terms.get(term);
    if (known !== undefined) return known;
    const led = { answeredMs: new ByMember<number>(), electedMs: nowMs, heartbeatsWithoutQuorum: 0, lastMs: nowMs };
    terms.set(term, led);
    return led;
  }
}
