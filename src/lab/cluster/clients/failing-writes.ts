/** The faults of `failNextWrite` that have not hit yet, and the writes that they can hit. */
import { isKvFormat } from "../../../lib/service/ports/store.ts";
import { decodeCall } from "../../../lib/service/typed-machine/format.ts";
import { textOf } from "../../../lib/store/keys/bytes.ts";
import { decodeCommand } from "../../../lib/store/keys/format.ts";
import { extendedCommands } from "../../../lib/wire/store-codec.ts";

export interface WriteFault {
  readonly executed: boolean;
  /** With null, the fault hits any write. */
  readonly key: string | null;
}

/** What a write of the application is about. A command for a state machine of bytes has no name. */
export type ClientWrite =
  | { readonly type: "keys"; readonly keys: readonly string[] }
  | { readonly type: "prefix"; readonly prefix: string }
  | { readonly type: "command"; readonly name: string | null };

export function machineWriteOf(command: Uint8Array): ClientWrite {
  const call = decodeCall("command", command);
  return { type: "command", name: "name" in call ? call.name : null };
}

/** Returns null if the command for the store is no write, but concerns a lease, a claim or the limits. */
export function storeWriteOf(command: Uint8Array): ClientWrite | null {
  if (isKvFormat(command)) return { type: "keys", keys: [textOf(decodeCommand(command)?.key ?? "")] };
  const { transaction, increment, deletePrefix } = extendedCommands.decode(command) ?? {};
  if (transaction) return { type: "keys", keys: transaction.writes.map(({ key }) => key) };
  if (increment) return { type: "keys", keys: [increment.key] };
  return deletePrefix ? { type: "prefix", prefix: deletePrefix.prefix } : null;
}

const changes = (write: ClientWrite, key: string): boolean =>
  write.type === "prefix" ? key.startsWith(write.prefix) : write.type === "keys" && write.keys.includes(key);

export class FailingWrites {
  /** By the name of a client, oldest first. */
  readonly #faults = new Map<string, WriteFault[]>();
  onHit: (client: string, write: ClientWrite, executed: boolean) => void = () => undefined;

  add(client: string, fault: WriteFault): void {
    this.#faults.set(client, [...(this.#faults.get(client) ?? []), fault]);
  }

  /**
   * Uses up the oldest fault that matches the write. Returns null if there is none. A large command is slow to decode,
   * so `decode` is called only while a fault is waiting.
   */
  take(client: string, decode: () => ClientWrite): WriteFault | null {
    const faults = this.#faults.get(client) ?? [];
    if (faults.length === 0) return null;
    const write = decode();
    const fault = faults.find(({ key }) => key === null || changes(write, key));
    if (fault === undefined) return null;
    faults.splice(faults.indexOf(fault), 1);
    this.onHit(client, write, fault.executed);
    return fault;
  }

  clear(): void {
    this.#faults.clear();
  }
}
