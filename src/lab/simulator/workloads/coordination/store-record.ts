/**
 * What really happened in one namespace of the built-in store. Each command is applied to a store of its own when the
 * first node executes it, so the checkers also learn of changes and grants that no client heard of. That store gets no
 * command of a client of another namespace, so anything that leaks between namespaces contradicts it.
 */

import { History } from "../../../../lib/store/history.ts";
import { textOf } from "../../../../lib/store/keys/bytes.ts";
import type { Claim } from "../../../../lib/store/lock.ts";
import type { StoreState } from "../../../../lib/store/state.ts";
import { Store } from "../../../../lib/store/store.ts";
import { ChangeKind, extendedCommands } from "../../../../lib/wire/store-codec.ts";
import { applyChanges, type SeenChange } from "../../../checkers/coordination/events.ts";
import type { ExecutedCommand } from "../../environment/checkers.ts";

export interface RecordedClaim {
  /** The name of the client process. */
  readonly client: string;
  readonly leaseId: string;
  /** The first of `locks`. */
  readonly lock: string;
  readonly locks: readonly string[];
  /** 0 if the claim was never granted. */
  token: number;
  /** Infinity while the claim exists. */
  endedMs: number;
  /** True if the claim was waiting for a `once` when another claim completed it. */
  sawCompletion: boolean;
}

export class StoreRecorder {
  readonly namespace: string;
  /** The index of the entry that created the namespace. It is null while the namespace is absent or being deleted. */
  id: number | null = null;
  /** The current value and revision of each key. */
  readonly entries = new Map<string, SeenChange>();
  /** Receives the changes of each command. */
  onChanges: (changes: readonly SeenChange[]) => void = () => undefined;
  /** Called when a deletion of the namespace begins. `onChanges` then receives the deletion of all keys. */
  onDeletion: (revision: number) => void = () => undefined;
  /** Called after each command that has added, granted or removed a claim. */
  onClaims: () => void = () => undefined;
  /** Each function is called once, when its key is next put. */
  readonly onNextPut = new Map<string, () => void>();
  readonly #nowMs: () => number;
  readonly #store = new Store();
  /** Null while the namespace is absent. */
  #state: StoreState | null = null;
  readonly #history = new History({ history: 1, position: 0, digest: 0 });
  /** In the order in which they joined their queues. */
  readonly #claims = new Map<Claim, RecordedClaim>();
  readonly #changedClaims: Claim[] = [];
  #index = 0;

  constructor(nowMs: () => number, namespace: string) {
    this.#nowMs = nowMs;
    this.namespace = namespace;
    this.#observe();
  }

  /** All claims so far, in the order in which they joined their queues. */
  get claims(): RecordedClaim[] {
    return [...this.#claims.values()];
  }

  get leaseCount(): number {
    return this.#state?.leases.size ?? 0;
  }

  get hasKeysWithTtl(): boolean {
    if (this.#state === null) return false;
    const { keyExpiries } = this.#state;
    return keyExpiries.hasNotBegun || keyExpiries.nextMs < Number.POSITIVE_INFINITY;
  }

  leaseIdsOf(client: string): string[] {
    return [...(this.#state?.leases.all() ?? [])].flatMap((lease) => (lease.client === client ? lease.id : []));
  }

  /** Returns the claim that was granted to `client` with `token`, or null. */
  granted(client: string, lock: string, token: number): RecordedClaim | null {
    return this.claims.findLast((one) => one.token === token && one.client === client && one.lock === lock) ?? null;
  }

  /** Called for each command that any node executes. */
  executes({ index, command, kind, namespace, rule }: ExecutedCommand): void {
    if (index <= this.#index || (kind !== "logged" && namespace !== this.namespace)) return;
    this.#index = index;
    const { position } = this.#history;
    if (kind === "leader") this.#store.applyLeaderCommand(command, index);
    else if (kind === "logged") this.#store.applyLoggedCommand(command, index);
    else if (kind === "extended") this.#store.applyExtendedCommand(command, index, namespace, rule);
    else this.#store.apply(command, index);
    if (kind === "logged") this.#observe();
    const decoded = kind === "client" || kind === "extended" ? extendedCommands.decode(command) : null;
    const acquire = decoded?.acquire ?? decoded?.acquireLocks;
    const added = acquire?.lease && this.#state?.queues.claim(acquire.lease.id, acquire.claim);
    const changed = [...this.#changedClaims.splice(0), ...(added ? [added] : [])];
    for (const claim of changed) this.#update(claim);
    if (changed.length > 0) this.onClaims();
    const changes = [...this.#history.after(position)].flatMap((step) =>
      step.changes.map(({ kind, key, value }) => ({
        key: textOf(key),
        revision: index,
        value: kind === ChangeKind.PUT ? Buffer.from(value).toString() : null,
        isExpired: kind === ChangeKind.EXPIRED,
      })),
    );
    applyChanges(this.entries, changes);
    if (changes.length > 0) this.onChanges(changes);
    for (const { key, value } of changes) {
      const callback = this.onNextPut.get(key);
      if (value !== null && this.onNextPut.delete(key)) callback?.();
    }
  }

  /** Follows the creation, the deletion and the removal of the namespace. */
  #observe(): void {
    const namespace = this.#store.namespaces.get(this.namespace);
    const id = namespace === null || namespace.isDeleting ? null : namespace.id;
    if (this.id !== null && id !== this.id) this.#deleted();
    this.id = id;
    if ((namespace?.state ?? null) === this.#state) return;
    this.#state = namespace?.state ?? null;
    for (const claim of this.#claims.values()) claim.endedMs = Math.min(claim.endedMs, this.#nowMs());
    if (this.#state === null) return;
    this.#state.history = this.#history;
    this.#state.observer = {
      leaseGranted: () => undefined,
      leaseEnded: () => undefined,
      claimChanged: (claim) => this.#changedClaims.push(claim),
    };
  }

  #deleted(): void {
    const revision = this.#index;
    this.onDeletion(revision);
    this.onChanges([...this.entries.keys()].map((key) => ({ key, revision, value: null })));
    this.entries.clear();
  }

  #update(claim: Claim): void {
    const { lease, id, locks, token } = claim;
    const [lock] = locks;
    const exists = this.#state?.queues.claim(lease.id, id) === claim;
    const recorded = {
      client: lease.client,
      leaseId: lease.id,
      lock: textOf(lock.name),
      locks: locks.map(({ name }) => textOf(name)),
      token,
      endedMs: exists ? Number.POSITIVE_INFINITY : this.#nowMs(),
      sawCompletion: !exists && token === 0 && this.#state?.completions.has(lock.name) === true,
    };
    this.#claims.set(claim, Object.assign(this.#claims.get(claim) ?? {}, recorded));
  }
}
