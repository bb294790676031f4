/**
 * Divides the watches of a client among its shared reads, which are ordered by the age of their watches.
 *
 * A read that gains a watch must send all its keys again. So a new watch does not join a large read that the leader
 * holds, but a later, small one. A read takes over the later ones when it sends its keys anyway, which is after
 * `HOLD_MS` at the latest, or when they have grown to its own size. A watch therefore causes only a few keys to be
 * sent, a client has only a few reads, and at rest it has one unless it has very many watches.
 *
 * The leader counts an ended watch until its read is sent again, so a new watch first frees such slots.
 */
import { SharedRead, type SharedReadDeps } from "./shared-read.ts";
import { type SubscriptionStart, WatchSubscription } from "./watch-subscription.ts";

/** A request up to this size is sent again for each new watch. */
const SMALL_REQUEST_BYTES = 1024;

/** A read is also sent again once this share of its slots is unused, because other watches may need them. */
const UNUSED_SHARE_MAX = 0.05;

type Deps = Pick<SharedReadDeps, "store" | "clock" | "randomId" | "closed">;

export class SharedReads {
  readonly #deps: SharedReadDeps;
  #reads: SharedRead[] = [];

  constructor(deps: Deps) {
    this.#deps = {
      ...deps,
      beforeHold: (read) => this.#mergeInto(read),
      freeSlots: (read) => this.#freeSlots(read),
    };
  }

  /** `hadSlot` says that the watch has waited on the leader before, so that the limit `watchers` does not end it. */
  subscribe(start: SubscriptionStart): WatchSubscription {
    const subscription = new WatchSubscription(start, this.#deps.clock, () => {
      for (const read of this.#reads) read.remove(subscription);
    });
    this.#reclaim();
    const added = { count: 1, prefixesLength: start.prefix.length };
    const read =
      this.#reads.find((each) => this.#isCheapToJoin(each) && each.hasRoomFor([...this.#after(each), added])) ??
      this.#addRead();
    this.#mergeInto(read);
    read.add(subscription);
    return subscription;
  }

  /** An empty read goes to the end, because it is reused only if it has room for all watches behind it. */
  #reclaim(): void {
    this.#reads = [...this.#reads.filter(({ count }) => count > 0), ...this.#reads.filter(({ count }) => count === 0)];
    for (const read of this.#reads) if (read.unusedSlots > UNUSED_SHARE_MAX * read.count) read.sendAgain();
  }

  #after(read: SharedRead): SharedRead[] {
    return this.#reads.slice(this.#reads.indexOf(read) + 1);
  }

  #isCheapToJoin(read: SharedRead): boolean {
    const laterBytes = this.#after(read).reduce((sum, { requestBytes }) => sum + requestBytes, 0);
    return !read.isSettled || read.requestBytes <= Math.max(SMALL_REQUEST_BYTES, laterBytes);
  }

  #addRead(): SharedRead {
    const read = new SharedRead(this.#deps);
    this.#reads.push(read);
    return read;
  }

  #mergeInto(read: SharedRead): void {
    for (const later of this.#after(read))
      if (read.hasRoomFor([later])) for (const subscription of later.handOver()) read.add(subscription);
  }

  /** The other reads may still hold the slots of watches that have ended or moved. A merge frees those. */
  async #freeSlots(refused: SharedRead): Promise<boolean> {
    if (this.#reads.length === 1) return false;
    this.#mergeInto(this.#reads.find((read) => read === refused || read.hasRoomFor(this.#after(read))) ?? refused);
    await Promise.all(this.#reads.map(({ cancelled }) => cancelled));
    return true;
  }
}
