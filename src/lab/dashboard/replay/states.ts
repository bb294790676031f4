/** Follows the state machine and the snapshot of each node during a run. The keys are read from the node's store. */
import { entryAt, type Log } from "../../../lib/raft/core/log.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import { type ByteString, textOf } from "../../../lib/store/keys/bytes.ts";
import type { KvMachine } from "../../../lib/store/keys/state-machine.ts";
import type { AppliedState } from "./format.ts";
import { putIn, shortenedKey, shortenedValue } from "./values.ts";

const SHOWN_KEYS_MAX = 4;

/** The keys that a node had written last when it had applied its log up to `index`. */
interface NewestKeys {
  readonly keys: readonly ByteString[];
  readonly index: number;
}

function allKeysOf(machine: KvMachine): ByteString[] {
  const all: ByteString[] = [];
  for (;;) {
    const { items, more } = machine.list({
      prefix: "",
      after: all.at(-1) ?? "",
      limit: machine.size,
      withValues: false,
    });
    for (const { key } of items) all.push(key);
    if (!more) return all;
  }
}

/** Returns the keys of the entries after `index` and up to `until`, or null unless they are all plain puts. */
function keysPut(log: Log, index: number, until: number): ByteString[] | null {
  const keys: ByteString[] = [];
  for (let at = index + 1; at <= until; at += 1) {
    const entry = entryAt(log, at);
    const put = entry === undefined ? null : putIn(entry);
    if (put === null) return null;
    keys.push(put.key);
  }
  return keys;
}

/**
 * Reading all keys after each entry would make a run with thousands of writes several times slower. After plain puts,
 * it is enough to look up their keys and the previous newest ones.
 */
function newestKeysOf(machine: KvMachine, { log, appliedIndex }: ServerState, before?: NewestKeys): NewestKeys {
  const put = before === undefined ? null : keysPut(log, before.index, appliedIndex);
  const candidates = put === null ? allKeysOf(machine) : new Set([...put, ...(before?.keys ?? [])]);
  const revisionOf = (key: ByteString): number => machine.get(key)?.revision ?? 0;
  const present = [...candidates].filter((key) => machine.get(key) !== null);
  return { keys: present.sort((a, b) => revisionOf(b) - revisionOf(a)).slice(0, SHOWN_KEYS_MAX), index: appliedIndex };
}

export class AppliedStateLog {
  readonly all: AppliedState[] = [];
  readonly #latest = new Map<string, AppliedState>();
  readonly #newest = new WeakMap<KvMachine, NewestKeys>();

  /** Call this whenever the node may have applied entries, or saved a snapshot. */
  update(node: string, machine: KvMachine, state: ServerState, atMs: number): void {
    const found = newestKeysOf(machine, state, this.#newest.get(machine));
    this.#newest.set(machine, found);
    const newest = found.keys.map((key) => ({
      key: shortenedKey(textOf(key)),
      value: shortenedValue(machine.get(key)?.value ?? new Uint8Array()),
    }));
    this.#add({ atMs, node, keys: { count: machine.size, newest }, snapshot: state.snapshot?.last ?? null });
  }

  /** The keys end with the process, whereas the snapshot stays on its disk. */
  nodeEnded(node: string, atMs: number): void {
    this.#add({ atMs, node, keys: null, snapshot: this.#latest.get(node)?.snapshot ?? null });
  }

  diskWiped(node: string, atMs: number): void {
    this.#add({ atMs, node, keys: null, snapshot: null });
  }

  #add(state: AppliedState): void {
    const before = this.#latest.get(state.node);
    if (JSON.stringify({ ...before, atMs: state.atMs }) === JSON.stringify(state)) return;
    this.#latest.set(state.node, state);
    this.all.push(state);
  }
}
