/**
 * Chooses the parts of a node's state that members compare. The built-in store always qualifies. The application's
 * state machine qualifies only if equal states give equal snapshots, because anything else would raise false alarms.
 * Sessions are left out: they hold only results, which are compared when they are produced.
 */
import type { Index } from "../../../raft/core/types.ts";
import { CheckedStateMachine } from "../../../raft/driver/apply/checked-state-machine.ts";
import type { SnapshotStore } from "../../../raft/ports/snapshots.ts";
import type { StateMachine } from "../../../raft/ports/state-machine.ts";
import type { Store } from "../../../store/store.ts";
import type { ComparedState } from "./state-digests.ts";

/** The compared state of a running node. */
export interface ComparedReplica {
  readonly state: ComparedState;
  /** Returns the index that the state belongs to, or null while a snapshot is being restored. */
  index(): Index | null;
}

export function comparedState(
  store: Store,
  own: StateMachine | null,
  snapshots: Pick<SnapshotStore, "latest">,
): ComparedState {
  const captureStore = () => ["store", new CheckedStateMachine(store).snapshot()] as const;
  const isBusy = (): boolean => !store.backlog.isEmpty;
  if (own?.hasCanonicalSnapshots !== true)
    return { isBusy, capture: () => [captureStore()], bytes: () => store.footprint().bytes };
  return {
    isBusy,
    capture: () => [captureStore(), ["machine", new CheckedStateMachine(own).snapshot()]],
    bytes: () => Math.max(store.footprint().bytes, snapshots.latest?.bytes ?? 0),
  };
}
