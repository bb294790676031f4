/**
 * Reads the state of a typed state machine from the data of a backup, which a file or a running cluster supplies.
 *
 * Invariant: whatever was read of the data counts only once the data has ended, because its checksum comes last.
 */
import { codeOf } from "../../errors.ts";
import type { InputSource } from "../../platform/input.ts";
import type { Index } from "../../raft/core/types.ts";
import { SectionReader } from "../../service/apply/snapshot-sections.ts";
import { SNAPSHOT_START, SnapshotParser } from "../../service/typed-machine/snapshot.ts";
import { type ProgressOptions, withProgress } from "./arguments.ts";
import { type BackupOptions, overChannel, readFromCluster } from "./backup.ts";
import type { BackupHeader } from "./backup-header.ts";
import { openBackup } from "./backup-reader.ts";
import { type SelectedPart, StateText } from "./state-text.ts";

export interface StateRequest {
  /** The path to the wanted part of the state. */
  readonly keys: readonly string[];
  /** The indentation of one level, or "" for a single line. */
  readonly indent: string;
}

/**
 * `noState`: the cluster has no state machine, or its log has not given the typed one a state yet. `notTyped`: it has a
 * state machine of bytes.
 */
type Reading = SelectedPart | { readonly type: "noState" | "notTyped" };

/** `index` is that of the last log entry whose effect the state holds. */
export type MachineState = Reading & { readonly index: Index };

/** @throws GraftError BACKUP_UNREADABLE, SNAPSHOT_UNREADABLE, or the reason of the signal */
export async function stateInBackup(
  file: InputSource,
  request: StateRequest,
  progress: ProgressOptions,
): Promise<MachineState> {
  const backup = await openBackup(file, { signal: progress.signal });
  try {
    return await stateIn(backup.header, withProgress(backup.chunks(), backup.header.bytes, progress), request);
  } finally {
    await backup.close();
  }
}

/**
 * The state holds every command that was acknowledged before this call.
 * @throws GraftError with the codes of `backup`
 */
export const stateOfCluster = (request: StateRequest, options: BackupOptions): Promise<MachineState> =>
  overChannel(options, (channel) =>
    readFromCluster(channel, { canStartOver: true, read: (header, data) => stateIn(header, data, request) }, options),
  );

async function stateIn(
  { hasStateMachine, last: { index } }: BackupHeader,
  data: AsyncIterable<Uint8Array>,
  request: StateRequest,
): Promise<MachineState> {
  if (!hasStateMachine) return { type: "noState", index };
  const reader = new SectionReader(data);
  const readToEnd = async (): Promise<void> => {
    for await (const _ of reader.rest());
  };
  const reading = await readMachine(reader, request).catch(async (error: unknown) => {
    // Data that cannot be decoded is probably damaged, which its checksum will say more clearly.
    if (codeOf(error) === "SNAPSHOT_UNREADABLE") await readToEnd();
    throw error;
  });
  await readToEnd();
  return { ...reading, index };
}

async function readMachine(reader: SectionReader, { keys, indent }: StateRequest): Promise<Reading> {
  if ((await reader.skipSessions()) > 1) for await (const _ of reader.store());
  if (!(await reader.restStartsWith(SNAPSHOT_START))) return { type: "notTyped" };
  const parser = new SnapshotParser(new StateText(keys, indent));
  for await (const chunk of reader.rest()) parser.add(chunk);
  const { state, inUse, chain } = parser.finish();
  // Before the first outcome or command, a snapshot holds the `initial` of one node, which another node may not share.
  const isFromLog = inUse.length > 0 || (chain !== null && chain.head.term > 0);
  return isFromLog ? state : { type: "noState" };
}
