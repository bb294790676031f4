/**
 * Stores which typed commands the members have, as this node last heard it (`member-commands.ts`).
 * Without the file, nodes that all start anew would not know what a member that is down lacks.
 *
 *     member-commands.json: { checksum, record: { commonCommands, extraCommands } }
 *
 * The record's fields are those of a heartbeat (proto/raft.proto), and the checksum is the CRC-32 of its JSON.
 * A damaged file counts as absent: the other nodes have the same record, and the next heartbeat replaces it. No message
 * waits for a write of the file.
 */
import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { CommandsFile, CommandsRecord } from "../service/ports/commands-file.ts";
import { objectIn } from "../wire/json.ts";
import { isText, shaped } from "../wire/json-checks.ts";
import { COMMANDS_BYTES_MAX } from "../wire/shapes.ts";
import type { FileSystem } from "./file-system.ts";
import { readSmallFile, replaceSmallFile } from "./small-file.ts";
import { isFull, storageFailed } from "./storage-errors.ts";

export const COMMANDS_FILE = "member-commands.json";

/** A leader sends the record as it is, so it must fit into a heartbeat. */
const isCommands = (value: unknown): value is string => isText(value) && Buffer.byteLength(value) <= COMMANDS_BYTES_MAX;

const isCommandsRecord = shaped<CommandsRecord>({ commonCommands: isCommands, extraCommands: isCommands });

const isSameRecord = (one: CommandsRecord, other: CommandsRecord | null): boolean =>
  one.commonCommands === other?.commonCommands && one.extraCommands === other.extraCommands;

const checksumOf = (record: CommandsRecord): number => crc32(JSON.stringify(record));

export class StoredCommands implements CommandsFile {
  readonly #fileSystem: FileSystem;
  readonly #folder: string;
  #stored: CommandsRecord | null = null;
  /** Stays set after a failure, so that nothing more is written. */
  #writing: Promise<void> | null = null;
  #isClosed = false;

  constructor(fileSystem: FileSystem, folder: string) {
    this.#fileSystem = fileSystem;
    this.#folder = folder;
  }

  get stored(): CommandsRecord | null {
    return this.#stored;
  }

  /** Call this at the start if the file exists. */
  async read(): Promise<void> {
    const bytes = await readSmallFile(this.#fileSystem, join(this.#folder, COMMANDS_FILE));
    const { checksum, record } = objectIn(bytes) ?? {};
    this.#stored = isCommandsRecord(record) && checksum === checksumOf(record) ? record : null;
  }

  async save(record: CommandsRecord): Promise<void> {
    if (this.#isClosed || this.#writing !== null || isSameRecord(record, this.#stored)) return;
    this.#writing = this.#write(record);
    await this.#writing;
  }

  /** Resolves once no write runs any more. `save` has reported its error, if there is one. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([this.#writing]);
  }

  async #write(record: CommandsRecord): Promise<void> {
    const text = `${JSON.stringify({ checksum: checksumOf(record), record })}\n`;
    try {
      await replaceSmallFile(this.#fileSystem, this.#folder, COMMANDS_FILE, text);
      this.#stored = record;
    } catch (error) {
      if (!isFull(error)) throw storageFailed(error);
    }
    this.#writing = null;
  }
}
