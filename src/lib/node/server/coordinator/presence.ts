/**
 * Finds out that a client with `releaseOnDisconnect` is gone, long before its TTL is over. Such a client subscribes to
 * a subject of its own. While somebody waits for one of its claims, the leader publishes there, and NATS answers with a
 * 503 if the subscription has ended.
 *
 * A 503 also comes when the client is merely cut off, which is why the option is only for work that is fenced. A client
 * in another NATS account would always seem gone, so it gets no such lease (`subject-rules.ts`).
 */
import type { LinkSubscription, NatsLink } from "../../../nats/link.ts";
import type { StoredLease } from "../../../store/leases.ts";
import type { StoreState } from "../../../store/state.ts";

const PROBE_GAP_MS = 100;
/** The gap grows if there are very many locks, so that at most 5,000 holders a second are examined. */
const GAP_MS_PER_HOLDER = 0.2;
/** The most probes that one poll sends. */
export const POLL_PROBES_MAX = 256;

const NOTHING = new Uint8Array();

export class PresenceProbes {
  readonly #link: NatsLink;
  readonly #state: StoreState;
  readonly #mayProbe: (subject: string) => boolean;
  readonly #onGone: (leaseId: string) => void;
  /** Opened with the first probe. */
  #inbox: { readonly prefix: string; readonly subscription: LinkSubscription } | null = null;
  #nextMs = 0;
  /** The leases that the current round has yet to probe. */
  #unprobed: StoredLease[] = [];

  /** A lease whose subject `mayProbe` refuses ends only by its TTL. */
  constructor(
    link: NatsLink,
    state: StoreState,
    mayProbe: (subject: string) => boolean,
    onGone: (leaseId: string) => void,
  ) {
    this.#link = link;
    this.#state = state;
    this.#mayProbe = mayProbe;
    this.#onGone = onGone;
  }

  /** The time at which `poll` next has work to do, or Infinity. */
  get wakeAtMs(): number {
    if (this.#unprobed.length > 0) return 0;
    return this.#state.queues.contended.size === 0 ? Number.POSITIVE_INFINITY : this.#nextMs;
  }

  poll(nowMs: number): void {
    if (nowMs < this.wakeAtMs) return;
    if (this.#unprobed.length === 0) this.#beginRound(nowMs);
    for (const { id, presence } of this.#unprobed.splice(0, POLL_PROBES_MAX))
      if (this.#mayProbe(presence))
        this.#link.publish(presence, NOTHING, this.#replyPrefix() + Buffer.from(id).toString("hex"));
  }

  close(): void {
    this.#inbox?.subscription.drain();
  }

  #beginRound(nowMs: number): void {
    const blockers = [...this.#state.queues.contended].flatMap((lock) => lock.blockers());
    this.#nextMs = nowMs + Math.max(PROBE_GAP_MS, blockers.length * GAP_MS_PER_HOLDER);
    this.#unprobed = [...new Set(blockers.map(({ lease }) => lease))];
  }

  #replyPrefix(): string {
    if (this.#inbox !== null) return this.#inbox.prefix;
    const prefix = `${this.#link.newInbox()}.`;
    const subscription = this.#link.subscribe(
      `${prefix}*`,
      ({ subject, isNoResponders }) => {
        if (isNoResponders) this.#onGone(Buffer.from(subject.slice(prefix.length), "hex").toString());
      },
      () => {}, // Without the permission, leases end by their TTL.
    );
    this.#inbox = { prefix, subscription };
    return prefix;
  }
}
