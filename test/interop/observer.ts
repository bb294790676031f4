/** Records and checks the election messages of a cluster. It relies on NATS traffic alone, and queries no node. */
import { connect, type NatsConnection } from "nats";
import { decodeElection } from "../../src/lib/node/compat/election-codec.ts";
import type { ElectionMessage } from "../../src/lib/node/compat/ports.ts";

interface Grant {
  readonly candidate: string;
  /** The voter's id, or null for a Go node, whose votes are anonymous. */
  readonly voter: string | null;
}

interface TermRecord {
  readonly candidates: Set<string>;
  readonly leaders: Set<string>;
  readonly grants: Grant[];
}

export interface Rivalry {
  readonly term: number;
  readonly leaders: readonly string[];
  /**
   * The votes that Go nodes cast in this term, for themselves or for others. If there are more votes than Go nodes, one
   * of them has voted twice.
   */
  readonly goVotes: number;
}

const LEADER_WITHIN_MS = 30_000;

export class Observer {
  readonly terms = new Map<number, TermRecord>();
  readonly #connection: NatsConnection;
  #waiting: {
    readonly wants: (term: number, leader: string) => boolean;
    readonly resolve: (leader: string) => void;
  }[] = [];

  private constructor(connection: NatsConnection) {
    this.#connection = connection;
  }

  static async of(url: string, cluster: string): Promise<Observer> {
    const connection = await connect({ servers: url });
    const observer = new Observer(connection);
    observer.#handle(`graft.${cluster}.heartbeat`, "heartbeat");
    observer.#handle(`graft.${cluster}.vote_request`, "voteRequest");
    observer.#handle("graft.*.vote_response", "voteResponse");
    await connection.flush();
    return observer;
  }

  /** Resolves to the sender of the next heartbeat for which `wants` returns true. */
  nextLeader(wants: (term: number, leader: string) => boolean): Promise<string> {
    return new Promise((resolve, reject) => {
      const late = setTimeout(() => reject(new Error(`no leader within ${LEADER_WITHIN_MS} ms`)), LEADER_WITHIN_MS);
      const done = (leader: string): void => {
        clearTimeout(late);
        resolve(leader);
      };
      this.#waiting.push({ wants, resolve: done });
    });
  }

  /** Resolves when every message that the server has forwarded so far has been received. */
  settled(): Promise<void> {
    return this.#connection.flush();
  }

  /**
   * Describes each case in which one of our nodes voted twice in a term. A vote for itself and a repeated vote count
   * too.
   */
  doubleVotes(ours: ReadonlySet<string>): string[] {
    return [...this.terms].flatMap(([term, { grants, candidates }]) =>
      [...ours].flatMap((id) => {
        const given = grants.filter(({ voter }) => voter === id).map(({ candidate }) => candidate);
        if (candidates.has(id)) given.push(id);
        return given.length > 1 ? [`${id} voted for ${given.join(", ")} in term ${term}`] : [];
      }),
    );
  }

  rivalries(ours: ReadonlySet<string>): Rivalry[] {
    return [...this.terms].flatMap(([term, { leaders, grants, candidates }]) => {
      if (leaders.size < 2) return [];
      const forThemselves = [...candidates].filter((id) => !ours.has(id)).length;
      const forOthers = grants.filter(({ voter }) => voter === null).length;
      return [{ term, leaders: [...leaders], goVotes: forThemselves + forOthers }];
    });
  }

  close(): Promise<void> {
    return this.#connection.close();
  }

  #handle(subject: string, kind: ElectionMessage["type"]): void {
    this.#connection.subscribe(subject, {
      callback: (_, { subject: received, data }) => {
        const decoded = decodeElection(kind, data, received.split(".")[1] ?? "");
        if (decoded.ok) this.#note(decoded.message);
      },
    });
  }

  #note(message: ElectionMessage): void {
    const { term } = message;
    const record = this.terms.get(term) ?? { candidates: new Set(), leaders: new Set(), grants: [] };
    this.terms.set(term, record);
    switch (message.type) {
      case "voteRequest":
        record.candidates.add(message.candidate);
        return;
      case "voteResponse":
        if (message.granted) record.grants.push({ candidate: message.candidate, voter: message.voter });
        return;
      case "heartbeat":
        record.leaders.add(message.leader);
        this.#emit(term, message.leader);
    }
  }

  #emit(term: number, leader: string): void {
    const ready = this.#waiting.filter(({ wants }) => wants(term, leader));
    this.#waiting = this.#waiting.filter((one) => !ready.includes(one));
    for (const { resolve } of ready) resolve(leader);
  }
}
