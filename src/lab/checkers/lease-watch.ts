/**
 * Detects two nodes that hold the leader lease at the same time (docs/internals/architecture.md, The leader's lease).
 * It reports no false positives: two lease cells cannot be read at the same instant, so the first is read again after
 * the second. If the first lease still holds, both held when the second was read.
 */
export interface LeaseHolder {
  readonly id: string;
  isLeader(): boolean;
}

export class LeaseWatch {
  readonly #report: (what: string) => void;
  readonly #reportedPairs = new Set<string>();
  samples = 0;
  /** The number of samples in which some node held the lease. */
  held = 0;

  constructor(report: (what: string) => void) {
    this.#report = report;
  }

  poll(nodes: readonly LeaseHolder[]): void {
    this.samples += 1;
    const holders = nodes.filter((node) => node.isLeader());
    if (holders.length > 0) this.held += 1;
    if (holders.length < 2) return;
    const sure = holders.slice(0, -1).filter((node) => node.isLeader());
    const last = holders.at(-1);
    for (const { id } of sure) if (last !== undefined) this.#reportPair(id, last.id);
  }

  #reportPair(one: string, other: string): void {
    const pair = [one, other].sort().join(" and ");
    if (this.#reportedPairs.has(pair)) return;
    this.#reportedPairs.add(pair);
    this.#report(`${pair} both hold a lease`);
  }
}
