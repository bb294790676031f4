/**
 * A map whose keys are members. Two incarnations of one id are different members. Nested maps avoid building a key
 * string for each lookup, which matters because the checkers run after every event.
 */
import type { Member, NodeId } from "../../lib/raft/core/types.ts";

export class ByMember<T> {
  readonly #byIncarnation = new Map<Member["incarnation"], Map<NodeId, T>>();

  get({ id, incarnation }: Member): T | undefined {
    return this.#byIncarnation.get(incarnation)?.get(id);
  }

  set({ id, incarnation }: Member, value: T): void {
    const known = this.#byIncarnation.get(incarnation);
    if (known === undefined) this.#byIncarnation.set(incarnation, new Map([[id, value]]));
    else known.set(id, value);
  }
}
