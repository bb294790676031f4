/**
 * Divides shards evenly among replicas, and moves as few as it can. A replica that is not yet proven (`roster.ts`)
 * takes no shard from a proven one.
 */

export interface Share {
  /** The shards that the replica can take. */
  readonly listed: ReadonlySet<string>;
  /** The shards that the replica is assigned. Each of them is also in `listed`. */
  readonly assigned: Set<string>;
  readonly isProven: boolean;
}

/**
 * Changes `shares` in place until each listed shard is assigned to exactly one replica, and no replica could give a
 * shard to one that has at least two fewer.
 *
 * An unassigned shard goes to the replica with the smallest share among those that list it. With `afterEarlyDeath`,
 * proven replicas are preferred, whatever the size of their shares.
 */
export function balance(shares: readonly Share[], afterEarlyDeath = false): void {
  const taken = new Set<string>();
  for (const { assigned } of shares)
    for (const shard of assigned) {
      if (taken.has(shard)) assigned.delete(shard);
      taken.add(shard);
    }
  for (const list of new Set(shares.map(({ listed }) => listed)))
    for (const shard of list) {
      if (taken.has(shard)) continue;
      const takers = smallestFirst(shares.filter(({ listed }) => listed.has(shard)));
      (takers.find(({ isProven }) => isProven || !afterEarlyDeath) ?? takers[0])?.assigned.add(shard);
      taken.add(shard);
    }
  for (let hasMoved = true; hasMoved; ) {
    hasMoved = false;
    // The largest shares give first, so that no replica gives a shard away and then needs another.
    for (let size = Math.max(0, ...shares.map(({ assigned }) => assigned.size)); size > 1; size--)
      for (const giver of shares) if (giver.assigned.size === size && giveOne(giver, shares)) hasMoved = true;
  }
}

/**
 * Moves shards from later replicas to earlier proven ones that have none, so that the idle replicas are the last in
 * `shares`. Each group has its own random order of replicas, so many small groups spread out instead of all staying on
 * the replica that started first.
 */
export function preferFirst(shares: readonly Share[]): void {
  for (const [at, taker] of shares.entries())
    if (taker.isProven && taker.assigned.size === 0) shares.slice(at + 1).findLast((giver) => moveOne(giver, taker));
}

const smallestFirst = (shares: Share[]): Share[] => shares.sort((a, b) => a.assigned.size - b.assigned.size);

const giveOne = (giver: Share, shares: readonly Share[]): boolean =>
  smallestFirst(shares.filter(({ assigned }) => assigned.size <= giver.assigned.size - 2)).some((taker) =>
    moveOne(giver, taker),
  );

function moveOne(giver: Share, taker: Share): boolean {
  if (giver.isProven && !taker.isProven) return false;
  for (const shard of giver.assigned)
    if (taker.listed.has(shard)) {
      giver.assigned.delete(shard);
      taker.assigned.add(shard);
      return true;
    }
  return false;
}
