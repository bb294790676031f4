/** What `graft restore` and `graft rescue` share: their flags, and the report of the cluster that they have written. */
import { RESTORE_EN } from "../../../i18n/en/restore.ts";
import { formatSize, formatSpan } from "../../../i18n/format.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { printable } from "../../../i18n/text-width.ts";
import { RESTORE_ZH } from "../../../i18n/zh/restore.ts";
import type { RestoredCluster } from "../../../lib/node/restore/successor-folder.ts";
import { parseDurationMs } from "../../../lib/platform/duration.ts";
import { LEASE_TTL_MS_MAX } from "../../../lib/store/limits.ts";
import { fileName, type GivenValues, optionalFlag, required } from "../../args/arguments.ts";
import { valueFlag } from "../../args/flags.ts";
import { UsageError } from "../../args/usage.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { shellCommand } from "../../terminal/shell-command.ts";

export const restoreTranslator = createTranslator({ en: RESTORE_EN, zh: RESTORE_ZH });
export const restoreText = textsOf(restoreTranslator);

export const MAX_TTL_FLAG = valueFlag("max-ttl", "TIME", null, {
  help: restoreText("maxTtl"),
  allowed: restoreText("maxTtlAllowed"),
});

export interface FolderSettings {
  readonly dataDir: string;
  readonly maxTtlMs: number | undefined;
}

export function folderSettingsOf(given: GivenValues): FolderSettings {
  if (!given.has("data")) throw new UsageError({ type: "missingValue", option: "data" });
  return {
    dataDir: required(given, "data", fileName),
    maxTtlMs: optionalFlag(given, "max-ttl", parseMaxTtl) ?? undefined,
  };
}

/** A number needs a unit, because 30 ms in place of 30 s would let two clients hold one lock. */
function parseMaxTtl(text: string): number | null {
  const ttlMs = text === "0" ? 0 : parseDurationMs(text);
  return ttlMs !== null && ttlMs <= LEASE_TTL_MS_MAX ? Math.ceil(ttlMs) : null;
}

export function reportCluster(
  run: CommandRun,
  type: "restored" | "rescued",
  made: RestoredCluster,
  { maxTtlMs, stateMachine = "FILE" }: FolderSettings & { readonly stateMachine?: string | undefined },
): void {
  const translate = restoreTranslator(run.language);
  const { folder, cluster, node, keys, index, lockWaitMs, longestTtlMs } = made;
  if (made.isClockBehind) run.printError(translate("clockBehind"));
  if (lockWaitMs < longestTtlMs)
    run.printError(translate("shortWait", { ttl: formatSpan(longestTtlMs, translate.language) }));
  const contents = translate(made.hasStateMachine ? "keysAndMachine" : "keys", {
    keys,
    size: formatSize(made.machineBytes),
  });
  run.print(translate("done", { folder: printable(folder), cluster, node, contents, index }));
  if (made.namespaces > 0) run.print(translate("namespaces", { namespaces: made.namespaces }));
  run.print(
    lockWaitMs === 0
      ? translate("noLockWait")
      : translate("lockWait", { wait: formatSpan(lockWaitMs, translate.language) }),
  );
  if (maxTtlMs === undefined) run.print(translate("lockWaitAdvice"));
  const machine = made.hasStateMachine ? ["--state-machine", stateMachine] : [];
  const words = ["graft", "node", "--name", cluster, "--id", node, "--data", folder, ...machine];
  run.print(`\n${translate("next", { command: shellCommand(words) })}`);
  run.emitJson(type, made);
}
