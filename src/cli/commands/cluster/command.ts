/** `graft-cluster`: runs a whole cluster in one process, and chooses the view that shows it. */

import { failureExitCode } from "../../../i18n/error-message.ts";
import type { ConsoleView } from "../../../lab/console/view.ts";
import type { EnvVars } from "../../args/env-vars.ts";
import { COMMON_FLAGS, FLAGS, PROGRAM } from "../../args/flags.ts";
import type { ClusterCommandEnvironment } from "../../environment.ts";
import type { CommandRequest, ExitCode } from "../../framework/command.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { bothViews } from "../../terminal/both-views.ts";
import { canMoveCursor } from "../../terminal/guarded-output.ts";
import { jsonView } from "../../terminal/json-view.ts";
import { lineView } from "../../terminal/line-view.ts";
import { liveView } from "../../terminal/live-view.ts";
import type { ScriptStreams } from "../../terminal/script.ts";
import { type ClusterCommandSettings, clusterSettingsOf } from "./arguments.ts";
import { clusterEnvironment } from "./environment.ts";
import { ClusterRun } from "./run.ts";

export const CLUSTER_COMMAND = defineCommand<ClusterCommandSettings, ClusterCommandEnvironment>({
  name: PROGRAM,
  intro: "help.intro",
  flags: FLAGS.filter((flag) => !COMMON_FLAGS.some(({ name }) => name === flag.name)),
  flagHelp: { json: "help.json" },
  examples: [
    ["--size 5", "help.exampleLive"],
    ["--size 3 --json --duration 10s", "help.exampleJson"],
    ["--nats nats://127.0.0.1:4222 --data ./data", "help.exampleNats"],
  ],
  exit: "help.exit",
  output: "log",
  namesStrayOperand: true,
  settingsOf: ({ given, env }) => clusterSettingsOf(given, env),
  perform: (request, settings, environment) => run({ ...request, settings }, environment),
  processEnvironment: clusterEnvironment,
});

type Request = CommandRequest<ClusterCommandSettings>;

async function run(request: Request, environment: ClusterCommandEnvironment): Promise<ExitCode> {
  const { settings, language, stdout } = request;
  const script = scriptOf(request, environment);
  const own = viewFor(request, environment, script !== null);
  const requests: { stop: () => void } = { stop: () => undefined };
  // A signal may arrive at once. Without a dashboard nothing is awaited, so the handlers are installed in this tick.
  const view = settings.dashboardPort === null ? own : await withPage(own, request, environment, () => requests.stop());
  if (typeof view === "number") return view;
  const run = new ClusterRun(environment, view, settings, language, script);
  requests.stop = () => run.requestStop();
  stdout.whenBroken(() => run.requestStop());
  return run.exitCode();
}

/** Opens the dashboard before the cluster starts, because the port may be in use. Returns an exit code in that case. */
async function withPage(
  own: ConsoleView,
  { language, settings }: Request,
  environment: ClusterCommandEnvironment,
  onQuit: () => void,
): Promise<ConsoleView | ExitCode> {
  const { dashboardPort: port, chaos, layout } = settings;
  try {
    const { openPageView } = await import("../../../lab/console/page-view.ts");
    const { view, url } = await openPageView(environment, {
      language,
      port: port ?? 0,
      takesCommands: chaos === null,
      layout,
      onQuit,
      onChaos: (note) => own.chaos(note, environment.nowMs()),
    });
    own.page(url, environment.nowMs());
    return bothViews(own, view);
  } catch (error) {
    own.failure(error, environment.nowMs());
    own.close();
    return failureExitCode(error);
  }
}

/** Returns null unless commands come from a pipe or a file. */
function scriptOf(
  { program, json, settings, stdout, stderr }: Request,
  environment: ClusterCommandEnvironment,
): ScriptStreams | null {
  const input = settings.prompt && !json && settings.chaos === null ? environment.openScript() : null;
  return input === null ? null : { input, stdout, printError: (text) => stderr.write(`${program}: ${text}\n`) };
}

function viewFor(
  { program, json, language, settings, stdout, stderr }: Request,
  environment: ClusterCommandEnvironment,
  hasScript: boolean,
): ConsoleView {
  if (json) return jsonView(stdout, stderr, language, program);
  if (hasScript || !canMoveCursor(stdout)) return lineView(stdout, stderr, language, settings.chaos !== null, program);
  return liveView(environment, stdout, stderr, { language, colours: wantsColours(environment.env) }, program);
}

/** Follows https://no-color.org: any non-empty value turns colours off. */
const wantsColours = ({ NO_COLOR }: EnvVars): boolean => NO_COLOR === undefined || NO_COLOR === "";
