/**
 * Stores a node's formation state until the node has a cluster: the proposal that it has accepted, or the one that it
 * makes.
 *
 *     formation.json: { version, checksum, record: { incarnation, stance, proposal } }
 *
 * Invariant: a crash leaves either the old record or the new one (`small-file.ts`). A record found at startup is
 * written again before it is used, because its writer may have been killed before the sync. After a failed write the
 * state of the file is unknown, so nothing more is written. The checksum is the CRC-32 of the record's JSON.
 *
 * The log's lock protects the folder while this file is in use. The file is no longer read once the log holds a
 * formation.
 */
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { isRecord } from "../errors.ts";
import type { Member } from "../raft/core/types.ts";
import type { FormationProposal, FormationRecord } from "../wire/formation-types.ts";
import { objectIn } from "../wire/json.ts";
import { isNumber, isText, listOf, optional, shaped } from "../wire/json-checks.ts";
import type { FileSystem } from "./file-system.ts";
import { readSmallFile, replaceSmallFile } from "./small-file.ts";
import { logDamaged, onDisk, otherVersion, storageFailed } from "./storage-errors.ts";

export const FORMATION_FILE = "formation.json";
/** Only a proposal with a feature level gets version 2. An older release would found its cluster at another level. */
const VERSION = 2;

export interface FormationFileOptions {
  readonly fileSystem: FileSystem;
  readonly folder: string;
  /** The incarnation of the data folder. A record of another incarnation is refused. */
  readonly incarnation: string;
}

export interface FormationFile {
  readonly record: FormationRecord;
  /** Calls must not overlap. @throws GraftError STORAGE_FAILED */
  save(record: FormationRecord): Promise<void>;
}

/** @throws GraftError LOG_DAMAGED, DATA_FOLDER_UNREADABLE, STORAGE_FAILED */
export async function openFormationFile(options: FormationFileOptions): Promise<FormationFile> {
  const names = await onDisk(options.fileSystem.list(options.folder));
  const found = names.includes(FORMATION_FILE) ? await onDisk(readFormationFile(options)) : null;
  const writer = new Writer(options);
  if (found !== null) await writer.save(found);
  return { record: found ?? { type: "free" }, save: (record) => writer.save(record) };
}

export async function readFormationFile({
  fileSystem,
  folder,
  incarnation,
}: FormationFileOptions): Promise<FormationRecord> {
  const path = join(folder, FORMATION_FILE);
  return parsed(await readSmallFile(fileSystem, path), folder, path, incarnation);
}

class Writer {
  readonly #options: FormationFileOptions;
  #failed = false;

  constructor(options: FormationFileOptions) {
    this.#options = options;
  }

  async save(record: FormationRecord): Promise<void> {
    if (this.#failed) throw storageFailed(new Error("an earlier write failed"));
    const { fileSystem, folder, incarnation } = this.#options;
    try {
      await onDisk(replaceSmallFile(fileSystem, folder, FORMATION_FILE, textOf(record, incarnation)));
    } catch (error) {
      this.#failed = true;
      throw error;
    }
  }
}

function textOf(record: FormationRecord, incarnation: string): string {
  const body = { incarnation, stance: record.type, proposal: record.type === "free" ? null : record.proposal };
  const version = body.proposal?.featureLevel === undefined ? 1 : VERSION;
  return `${JSON.stringify({ version, checksum: crc32(JSON.stringify(body)), record: body })}\n`;
}

function parsed(bytes: Uint8Array, folder: string, path: string, incarnation: string): FormationRecord {
  const { version, checksum, record } = objectIn(bytes) ?? {};
  if (typeof version === "number" && version > VERSION)
    throw otherVersion(folder, FORMATION_FILE, `version ${version}`);
  if (!isRecord(record) || crc32(JSON.stringify(record)) !== checksum) throw logDamaged(path, 0);
  if (record.incarnation !== incarnation) throw logDamaged(path, 0);
  const { stance, proposal } = record;
  if (stance === "free") return { type: "free" };
  if (!isProposal(proposal) || (stance !== "bound" && stance !== "proposing")) throw logDamaged(path, 0);
  return { type: stance, proposal };
}

const isMember = shaped<Member>({ id: isText, incarnation: isText });

const isProposal = shaped<FormationProposal>({
  clusterId: isText,
  proposer: isMember,
  members: listOf(isMember),
  leaseMs: isNumber,
  featureLevel: optional(isNumber),
});
