/**
 * Wrappers around a node's storage, codec and state machine that report each call to the checkers. They do not change
 * behaviour. The checkers learn of a confirmed write before the node does.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { LogPosition, Member } from "../../lib/raft/core/types.ts";
import type { Codec } from "../../lib/raft/ports/codec.ts";
import type { SnapshotStore } from "../../lib/raft/ports/snapshots.ts";
import type { StateMachine } from "../../lib/raft/ports/state-machine.ts";
import type { Storage, StorageBatch } from "../../lib/raft/ports/storage.ts";
import type { ReplicatedStore } from "../../lib/raft/ports/store.ts";
import type { Checkers } from "./checkers.ts";

export function observedStorage(storage: Storage, instance: string, checkers: Checkers): Storage {
  const { nodeId, incarnation } = storage.recovered.identity;
  const member: Member = { id: nodeId, incarnation };
  checkers.found(instance, member, storage.recovered, storage.snapshots.latest?.last ?? { index: 0, term: 0 });
  const append = (batch: StorageBatch, done: (error: Error | null) => void): void => {
    checkers.durable.writing(member, batch);
    storage.append(batch, (error) => {
      if (error === null) checkers.durable.written(member, batch);
      done(error);
    });
  };
  return {
    get recovered() {
      return storage.recovered;
    },
    get full() {
      return storage.full;
    },
    get bytesOnDisk() {
      return storage.bytesOnDisk;
    },
    snapshots: observedSnapshots(storage.snapshots, (last) => checkers.durable.snapshot(member, last)),
    append,
    forget: (base) => storage.forget(base),
    recheckSpace: () => storage.recheckSpace(),
    close: () => storage.close(),
  };
}

const observedSnapshots = (store: SnapshotStore, onCommitted: (last: LogPosition) => void): SnapshotStore => ({
  get latest() {
    return store.latest;
  },
  read: (offset, length) => store.read(offset, length),
  pin: () => store.pin(),
  begin: async (last, configuration) => {
    const sink = await store.begin(last, configuration);
    return {
      get offset() {
        return sink.offset;
      },
      write: (chunk) => sink.write(chunk),
      abort: () => sink.abort(),
      commit: async () => {
        const snapshot = await sink.commit();
        onCommitted(snapshot.last);
        return snapshot;
      },
    };
  },
});

/** `onSend` is called for every message as it is encoded. */
export const observedCodec = (codec: Codec, onSend: (message: Message) => void): Codec => ({
  decode: (bytes) => codec.decode(bytes),
  encode: (frame) => {
    if (frame.message !== null) onSend(frame.message);
    return codec.encode(frame);
  },
});

export const observedStore = (store: ReplicatedStore, instance: string, checkers: Checkers): ReplicatedStore => ({
  ...observedStateMachine(store, instance, checkers),
  kv: observedStateMachine(store.kv, instance, checkers),
  applyExtendedCommand: (command, index, namespace) => {
    const result = store.applyExtendedCommand(command, index, namespace);
    checkers.executes(instance, index, command, result, "extended", namespace);
    return result;
  },
  applyLeaderCommand: (command, index) => {
    store.applyLeaderCommand(command, index);
    checkers.executesLeaderCommand(instance, index, command, "leader");
  },
  applyLoggedCommand: (command, index) => {
    const result = store.applyLoggedCommand(command, index);
    checkers.executesLeaderCommand(instance, index, command, "logged");
    return result;
  },
  sessionLimits: (namespace) => store.sessionLimits(namespace),
  clear: () => store.clear(),
});

const observedStateMachine = (machine: StateMachine, instance: string, checkers: Checkers): StateMachine => ({
  apply: (command, index) => {
    const result = machine.apply(command, index);
    checkers.executes(instance, index, command, result);
    return result;
  },
  query: (query) => machine.query(query),
  snapshot: () => machine.snapshot(),
  restore: async (chunks) => {
    await machine.restore(chunks);
    checkers.restored(instance);
  },
});
