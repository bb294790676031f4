/**
 * Wrappers around a node's storage, codec and state machine that report each call to the checkers. They do not change
 * behaviour, except that the store's work takes virtual time. The checkers learn of a confirmed write before the node
 * does.
 */

import type { Message } from "../../../lib/raft/core/message.ts";
import type { LogPosition, Member } from "../../../lib/raft/core/types.ts";
import type { SnapshotStore } from "../../../lib/raft/ports/snapshots.ts";
import type { StorageBatch } from "../../../lib/raft/ports/storage.ts";
import type { NodeStorage } from "../../../lib/service/ports/commands-file.ts";
import type { LifetimeRule } from "../../../lib/service/ports/lifetime-rule.ts";
import type { StateMachine } from "../../../lib/service/ports/state-machine.ts";
import type { StoreBacklog } from "../../../lib/service/ports/store.ts";
import { SLICE_STEPS } from "../../../lib/store/backlog.ts";
import { Store } from "../../../lib/store/store.ts";
import type { Codec } from "../../../lib/wire/codec-types.ts";
import type { Checkers, CommandKind } from "./checkers.ts";
import type { Host } from "./host.ts";

export function observedStorage(storage: NodeStorage, instance: string, checkers: Checkers): NodeStorage {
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
    commandsFile: storage.commandsFile,
    append,
    forget: (base) => storage.forget(base),
    recheckSpace: () => storage.recheckSpace(),
    probeSpace: () => storage.probeSpace(),
    close: () => storage.close(),
  };
}

const observedSnapshots = (store: SnapshotStore, onCommitted: (last: LogPosition) => void): SnapshotStore => ({
  get latest() {
    return store.latest;
  },
  read: (offset, length) => store.read(offset, length),
  hasSpaceFor: (snapshot) => store.hasSpaceFor(snapshot),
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

/** Wraps a codec, and calls `onSend` for every message that it encodes. */
export const observedCodec = (codec: Codec, onSend: (message: Message) => void): Codec => ({
  decode: (bytes) => codec.decode(bytes),
  encode: (frame) => {
    if (frame.message !== null) onSend(frame.message);
    return codec.encode(frame);
  },
});

/**
 * The production store, extended to report each command to the checkers and to take virtual time for its work. It is a
 * subclass and not a wrapper, so that a new method of the store reaches the node without a change here.
 */
export class ObservedStore extends Store {
  declare readonly kv: StateMachine;
  readonly #instance: string;
  readonly #host: Host;
  readonly #checkers: Checkers;

  constructor(instance: string, host: Host, checkers: Checkers) {
    super();
    this.#instance = instance;
    this.#host = host;
    this.#checkers = checkers;
    const { kv } = this as Store;
    this.kv = {
      ...kv,
      apply: (command, index) => this.#executed(index, command, kv.apply(command, index)),
      restore: (chunks) => kv.restore(chunks).then(() => checkers.machines.restored(instance)),
    };
  }

  override apply(command: Uint8Array, index: number): Uint8Array {
    return this.#executed(index, command, super.apply(command, index));
  }

  override applyExtendedCommand(command: Uint8Array, index: number, name?: string, rule?: LifetimeRule): Uint8Array {
    const result = super.applyExtendedCommand(command, index, name, rule);
    return this.#executed(index, command, result, "extended", name, rule);
  }

  override applyLeaderCommand(command: Uint8Array, index: number): void {
    super.applyLeaderCommand(command, index);
    this.#executed(index, command, new Uint8Array(), "leader");
  }

  override applyLoggedCommand(command: Uint8Array, index: number): Uint8Array {
    return this.#executed(index, command, super.applyLoggedCommand(command, index), "logged");
  }

  override query(...query: Parameters<Store["query"]>): Uint8Array {
    const result = super.query(...query);
    this.#host.work(result.length);
    return result;
  }

  override deferLongWork(): StoreBacklog {
    const backlog = super.deferLongWork();
    const runSlice = (): void => {
      backlog.runSlice();
      this.#host.work(0, SLICE_STEPS);
      for (const listener of this.#checkers.onBacklogSlice) listener(this.#instance);
    };
    return { ...backlog, runSlice };
  }

  override restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return super.restore(chunks).then(() => this.#checkers.machines.restored(this.#instance));
  }

  #executed(
    index: number,
    command: Uint8Array,
    result: Uint8Array,
    kind?: CommandKind,
    name?: string,
    rule?: LifetimeRule,
  ): Uint8Array {
    this.#host.work(command.length);
    this.#checkers.executes(this.#instance, index, command, result, kind, name, rule);
    return result;
  }
}
