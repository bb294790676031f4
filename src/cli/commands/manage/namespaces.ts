/** `graft namespaces`: lists, creates and deletes namespaces. */

import { formatSize } from "../../../i18n/format.ts";
import { tableLines } from "../../../i18n/text-width.ts";
import type { Operator } from "../../../lib/operations/manage/operator.ts";
import { DEFAULT_NAMESPACE } from "../../../lib/service/ports/store.ts";
import type { NamespaceLimits } from "../../../lib/store/limits.ts";
import { parseName } from "../../args/arguments.ts";
import { type ClusterTarget, clientFlags, targetOf } from "../../args/client-flags.ts";
import { switchFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand, type TypedCommand } from "../../framework/define-command.ts";
import { asOperator, shownOperand } from "../../framework/operator.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import { limitOperands, manageTranslator, manageText as text, warnOfCapacity } from "./shared.ts";

type Request =
  | { readonly type: "list" }
  | { readonly type: "create"; readonly namespace: string; readonly limits: Partial<NamespaceLimits> }
  | { readonly type: "delete"; readonly namespace: string };

const COLUMNS = ["namespace", "size", "quota", "keys", "leases", "holders", "waiters", "watchers"] as const;

export const NAMESPACES_COMMAND = defineCommand<ClusterTarget & { readonly request: Request }, StoppableEnvironment>({
  name: "graft namespaces",
  intro: text("namespaces.intro"),
  subcommands: [
    { name: "list", synopsis: "list", help: text("namespaces.list") },
    { name: "create", synopsis: "create NAMESPACE [LIMIT=VALUE...]", help: text("namespaces.create") },
    { name: "delete", synopsis: "delete NAMESPACE --yes", help: text("namespaces.delete") },
  ],
  synonyms: { ls: "list", add: "create", rm: "delete", remove: "delete" },
  defaultSubcommand: "list",
  flags: clientFlags("10s", switchFlag("yes", { help: text("help.yes") })),
  takenBy: { yes: ["delete"] },
  examples: [["create shop storeBytes=256MiB", text("namespaces.example")]],
  exit: text("namespaces.exit"),
  settingsOf: (typed) => ({ ...targetOf(typed), request: requestOf(typed) }),
  perform: (run, { request, ...target }, environment) =>
    asOperator(target, async (operator) => {
      if (request.type === "delete") return remove(run, operator, request.namespace, environment);
      if (request.type === "list") await list(run, operator);
      else {
        const { namespace, limits } = request;
        await operator.createNamespace(namespace, limits);
        run.print(manageTranslator(run.language)("namespaces.created", { namespace }));
        await warnOfCapacity(run, operator);
        run.emitJson("created", { namespace });
      }
      return 0;
    }),
  processEnvironment: () => thisProcess,
});

function requestOf({ command, operands, given, badArguments }: TypedCommand): Request {
  const [namespace, ...rest] = operands;
  if (command === "list" && namespace === undefined) return { type: "list" };
  if (command === "list" || namespace === undefined) throw badArguments();
  if (parseName(namespace) === null) throw usageError(text("badNamespace", { value: shownOperand(namespace) }));
  if (command === "create") return { type: "create", namespace, limits: limitOperands(rest) };
  if (rest.length > 0) throw badArguments();
  if (namespace === DEFAULT_NAMESPACE) throw usageError(text("namespaces.keepsDefault"));
  if (!given.has("yes")) throw usageError(text("namespaces.needsYes", { namespace }));
  return { type: "delete", namespace };
}

async function list(run: CommandRun, operator: Operator): Promise<void> {
  const translate = manageTranslator(run.language);
  const namespaces = await operator.namespaces();
  for (const namespace of namespaces) run.emitJson("namespace", namespace);
  const rows = namespaces.map(({ name, bytes, limits, keys, leases, holders, waiters, watchers, isDeleting }) => [
    name,
    formatSize(bytes),
    limits.storeBytes === 0 ? translate("noLimit") : formatSize(limits.storeBytes),
    ...[keys, leases, holders, waiters, watchers].map(String),
    isDeleting ? translate("namespaces.deleting") : "",
  ]);
  run.print(tableLines([COLUMNS.map((column) => translate(`column.${column}`)), ...rows]).join("\n"));
  await warnOfCapacity(run, operator);
  run.emitJson("namespaces", { count: namespaces.length });
}

async function remove(
  run: CommandRun,
  operator: Operator,
  namespace: string,
  environment: StoppableEnvironment,
): Promise<ExitCode> {
  const translate = manageTranslator(run.language);
  const bar = new ProgressBar(run.stderr, environment.nowMs);
  const cancel = new AbortController();
  const stops = new StopSignals(environment, () => cancel.abort());
  let totalBytes = 0;
  try {
    await operator.deleteNamespace(namespace, {
      signal: cancel.signal,
      onProgress({ leases, bytes }) {
        totalBytes = Math.max(totalBytes, bytes);
        if (leases > 0) bar.showText(translate("namespaces.draining", { leases }), "");
        else bar.show(translate("namespaces.removing"), totalBytes - bytes, totalBytes);
      },
    });
  } catch (error) {
    if (error !== cancel.signal.reason) throw error;
  } finally {
    stops.close();
    bar.clear();
  }
  run.emitJson(cancel.signal.aborted ? "interrupted" : "deleted", { namespace });
  if (cancel.signal.aborted) run.printError(translate("namespaces.interrupted", { namespace }));
  else run.print(translate("namespaces.deleted", { namespace }));
  return cancel.signal.aborted ? 130 : 0;
}
