/**
 * What `graft backup` and `graft verify` share: their catalog, the progress bar, and the
 * description of a file or folder.
 */
import { BACKUP_EN } from "../../../i18n/en/backup.ts";
import { formatBytes, formatSize } from "../../../i18n/format.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { columns, printable } from "../../../i18n/text-width.ts";
import { BACKUP_ZH } from "../../../i18n/zh/backup.ts";
import type { ProgressOptions } from "../../../lib/operations/backup/arguments.ts";
import type { BackupInfo } from "../../../lib/operations/backup/backup-info.ts";
import type { FolderInfo } from "../../../lib/operations/backup/verify.ts";
import type { NamedStream } from "../../../lib/platform/named-stream.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { CommandRun, TypedCommand } from "../../framework/define-command.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";

const translatorFor = createTranslator({ en: BACKUP_EN, zh: BACKUP_ZH });
export const backupText = textsOf(translatorFor);

type Translate = ReturnType<typeof translatorFor>;
type Row = readonly [string, string];

export function pathOf({ operands: [path = "", ...more], badArguments }: TypedCommand): string {
  if (path === "" || more.length > 0) throw badArguments();
  return path;
}

/** A backup is binary, so it is neither typed on a terminal nor shown on one. */
export function refuseTerminal(file: string | NamedStream<object>, run: CommandRun): boolean {
  const isTerminal = typeof file !== "string" && "isTTY" in file.stream && file.stream.isTTY === true;
  if (isTerminal)
    run.fail("INVALID_OPTION", backupText("terminal", { stream: file.name }), { option: "file", value: "-" });
  return isTerminal;
}

/** Runs `work` with a progress bar until it ends. If a signal cancels it, says so and returns undefined. */
export async function runWithProgress<Result extends object>(
  run: CommandRun,
  environment: StoppableEnvironment,
  command: "backup" | "verify" | "get",
  work: (options: ProgressOptions) => Promise<Result>,
): Promise<Result | undefined> {
  const translate = translatorFor(run.language);
  const bar = new ProgressBar(run.stderr, environment.nowMs);
  const cancel = new AbortController();
  const stops = new StopSignals(environment, () => cancel.abort());
  const working = work({
    signal: cancel.signal,
    onProgress: ({ bytes, totalBytes }) =>
      bar.show(translate(totalBytes === null ? "preparing" : `${command}.progress`), bytes, totalBytes),
  }).catch((error: unknown) => {
    if (error !== cancel.signal.reason) throw error;
  });
  const found = await Promise.race([working, stops.kill]).finally(() => {
    stops.close();
    bar.clear();
  });
  if (found !== undefined) return found;
  run.emitJson("interrupted", {});
  run.printError(translate("interrupted"));
  return undefined;
}

/** Runs `work` with a progress bar, and prints what it has found. */
export async function runAndDescribe(
  run: CommandRun,
  environment: StoppableEnvironment,
  command: "backup" | "verify",
  work: (options: ProgressOptions) => Promise<BackupInfo | FolderInfo>,
): Promise<ExitCode> {
  const translate = translatorFor(run.language);
  const found = await runWithProgress(run, environment, command, work);
  if (found === undefined) return 130;
  run.emitJson(found.type, found);
  const path = printable(found.type === "backup" ? found.file : found.folder);
  run.print(translate(found.type === "folder" ? "verify.folder" : `${command}.done`, { path }));
  const rows = found.type === "backup" ? backupRows(translate, found) : folderRows(translate, found);
  for (const line of columns(rows)) run.print(printable(line));
  if (found.type === "backup" && found.keptAs !== undefined)
    run.printError(translate("backup.kept", { path, keptAs: printable(found.keptAs) }));
  return 0;
}

function clusterRows(translate: Translate, found: BackupInfo | FolderInfo): Row[] {
  const { cluster, clusterId, voters, learners, featureLevel } = found;
  if (clusterId === null) return [[translate("row.cluster"), translate("notFormed", { cluster })]];
  return [
    [translate("row.cluster"), translate("cluster", { cluster, clusterId })],
    [translate("row.voters"), voters.join(", ")],
    ...(learners.length === 0 ? [] : [[translate("row.learners"), learners.join(", ")] as const]),
    [translate("row.featureLevel"), String(featureLevel)],
  ];
}

const backupRows = (translate: Translate, found: BackupInfo): Row[] => [
  ...clusterRows(translate, found),
  [translate("row.taken"), translate("taken", { time: found.createdAt, node: found.node })],
  [translate("row.index"), translate("position", { index: found.index, term: found.term })],
  [translate("row.keys"), String(found.keys)],
  ...(found.namespaces === 0
    ? []
    : [[translate("row.namespaces"), translate("namespaces", { count: found.namespaces })] as const]),
  [
    translate("row.machine"),
    found.hasStateMachine
      ? translate("machine.sized", { size: formatSize(found.machineBytes) })
      : translate("machine.store"),
  ],
  [translate("row.size"), formatBytes(found.bytes)],
  [translate("row.stateHash"), found.stateHash],
];

const folderRows = (translate: Translate, found: FolderInfo): Row[] => [
  ...clusterRows(translate, found),
  [translate("row.node"), found.node],
  [translate("row.term"), String(found.term)],
  [translate("row.snapshot"), found.snapshotIndex === 0 ? translate("none") : String(found.snapshotIndex)],
  [translate("row.lastIndex"), translate("position", { index: found.lastIndex, term: found.lastTerm })],
  [translate("row.machine"), translate(`machine.${found.stateMachine ?? "unknown"}`)],
  [translate("row.size"), formatBytes(found.bytes)],
  ...(found.tornBytes === 0 ? [] : [[translate("row.torn"), translate("torn", { bytes: found.tornBytes })] as const]),
];
