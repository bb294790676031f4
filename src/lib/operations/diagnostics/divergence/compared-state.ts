/**
 * Chooses the parts of a node's state that members compare. The built-in store always qualifies. The application's
 * state machine qualifies only if equal states give equal snapshots, because anything else would raise false alarms.
 * Sessions are left out: they hold only results, which are compared when they are produced.
 */

import type { Index } from "../../../raft/core/types.ts";
import type { SnapshotStream } from "../../../raft/ports/application.ts";
import type { SnapshotStore } from "../../../raft/ports/snapshots.ts";
import { CheckedStateMachine } from "../../../service/apply/checked-state-machine.ts";
import type { StatePart } from "../../../service/ports/divergence.ts";
import type { StateMachine } from "../../../service/ports/state-machine.ts";
import { typedMachineOf } from "../../../service/typed-machine/recognition.ts";
import type { Store } from "../../../store/store.ts";

export interface ComparedState {
  /** False for a state machine of bytes, whose `snapshot` may block the thread, on all members at the same index. */
  readonly isWrittenInChunks: boolean;
  /** Whether `capture` would first have to finish long work. That digest is left out. */
  isBusy?(): boolean;
  /** The index of the entry that has replaced what typed commands had left on each member, or 0. */
  replacedAt?(): Index;
  /** Captures the state now. It leaves out a part whose snapshots may differ for equal states. */
  capture(): readonly (readonly [StatePart, SnapshotStream])[];
  /** Estimates the size of what `capture` returns. */
  bytes(): number;
}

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
    return { isWrittenInChunks: true, isBusy, capture: () => [captureStore()], bytes: () => store.footprint().bytes };
  const typed = typedMachineOf(own);
  const isShared = (): boolean => typed === null || typed.hasReplicatedState;
  return {
    // The snapshots of a typed state machine are written by this library, a chunk at a time.
    isWrittenInChunks: typed !== null,
    isBusy,
    replacedAt: () => typed?.commandsEndIndex ?? 0,
    capture: () =>
      isShared() ? [captureStore(), ["machine", new CheckedStateMachine(own).snapshot()]] : [captureStore()],
    // Only a snapshot shows the size of a state machine of bytes. So after a state has shrunk, the pause between two
    // digests stays long until the next snapshot.
    bytes: () => Math.max(store.footprint().bytes, typed?.stateBytes ?? 0, snapshots.latest?.bytes ?? 0),
  };
}
