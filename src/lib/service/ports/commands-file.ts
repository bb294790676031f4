/** What the service keeps in a data folder beside Raft's log and snapshots. */
import type { Storage } from "../../raft/ports/storage.ts";

/** Which typed commands the members have, in the two fields of a heartbeat. */
export interface CommandsRecord {
  readonly commonCommands: string;
  readonly extraCommands: string;
}

/** Keeps the last record in the data folder. */
export interface CommandsFile {
  readonly stored: CommandsRecord | null;
  /**
   * Writes `record` unless it is stored already. Nothing is written while another write runs or the disk is full, so
   * call this again and again.
   * @throws GraftError STORAGE_FAILED
   */
  save(record: CommandsRecord): Promise<void>;
}

export interface NodeStorage extends Storage {
  readonly commandsFile: CommandsFile;
}
