/** `graft-cluster`: runs a whole cluster in one process, and chooses the view that shows it. */

import { failureExitCode } from "../../i18n/error-message.ts";
import type { EnvVars } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import type { ClusterView } from "../../lab/console/view.ts";
import { type Invocation, parseArguments } from "../args/arguments.ts";
import { PROGRAM } from "../args/flags.ts";
import { helpText } from "../args/help.ts";
import { usageMessage } from "../args/usage.ts";
import type { ClusterCommandEnvironment } from "../environment.ts";
import { bothViews } from "../terminal/both-views.ts";
import { misuseJson } from "../terminal/event-json.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { jsonView } from "../terminal/json-view.ts";
import { lineView } from "../terminal/line-view.ts";
import { liveView } from "../terminal/live-view.ts";
import { VERSION } from "../version.ts";
import { ClusterRun, type ExitCode } from "./cluster-run.ts";

interface Streams {
  readonly stdout: GuardedOutput;
  readonly stderr: GuardedOutput;
}

/** Resolves when all is done and nothing of the cluster is left; what was written may still be on its way. */
export async function runClusterCommand(environment: ClusterCommandEnvironment): Promise<ExitCode> {
  const streams = { stdout: new GuardedOutput(environment.stdout), stderr: new GuardedOutput(environment.stderr) };
  const invocation = parseArguments(environment.args, environment.env);
  switch (invocation.type) {
    case "help":
      streams.stdout.write(helpText(translatorFor(invocation.language)));
      return 0;
    case "version":
      streams.stdout.write(`${VERSION}\n`);
      return 0;
    case "misused":
      return misused(invocation, streams, environment.nowMs());
    case "run":
      return run(invocation, streams, environment);
  }
}

function misused(
  { json, language, problem }: Extract<Invocation, { type: "misused" }>,
  { stdout, stderr }: Streams,
  nowMs: number,
): ExitCode {
  if (json) stdout.write(misuseJson(problem, nowMs));
  stderr.write(`${PROGRAM}: ${usageMessage(translatorFor(language), problem)}\n`);
  return 2;
}

type RunInvocation = Extract<Invocation, { type: "run" }>;

async function run(
  invocation: RunInvocation,
  streams: Streams,
  environment: ClusterCommandEnvironment,
): Promise<ExitCode> {
  const { stdout, stderr } = streams;
  const { settings, language } = invocation;
  const own = viewFor(invocation, streams, environment);
  const requests: { stop: () => void } = { stop: () => undefined };
  // A signal may arrive immediately. Without a dashboard nothing is awaited, so the handlers are installed in this
  // tick.
  const view =
    settings.dashboardPort === null ? own : await withPage(own, invocation, environment, () => requests.stop());
  if (typeof view === "number") return view;
  const run = new ClusterRun(environment, view, settings, language);
  requests.stop = () => run.requestStop();
  stdout.whenBroken(() => run.requestStop());
  const exitCode = await run.exitCode();
  if (stdout.failure === null) return exitCode;
  const message = stdout.failure.message;
  stderr.write(`${PROGRAM}: ${translatorFor(invocation.language)("error.output", { message })}\n`);
  return 1;
}

/** Opens the dashboard before the cluster starts, because the port may be in use. Returns an exit code in that case. */
async function withPage(
  own: ClusterView,
  { language, settings }: RunInvocation,
  environment: ClusterCommandEnvironment,
  onQuit: () => void,
): Promise<ClusterView | ExitCode> {
  const { dashboardPort: port, chaos } = settings;
  try {
    const { openPageView } = await import("../../lab/console/page-view.ts");
    const { view, url } = await openPageView(environment, {
      language,
      port: port ?? 0,
      takesCommands: chaos === null,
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

function viewFor(
  { json, language, settings }: RunInvocation,
  { stdout, stderr }: Streams,
  environment: ClusterCommandEnvironment,
): ClusterView {
  if (json) return jsonView(stdout, stderr, language);
  if (!canMoveCursor(stdout, environment.env)) return lineView(stdout, stderr, language, settings.chaos !== null);
  return liveView(environment, stdout, stderr, { language, colours: wantsColours(environment.env) });
}

const canMoveCursor = ({ isTTY }: GuardedOutput, { TERM }: EnvVars): boolean => isTTY && TERM !== "dumb";

/** Follows https://no-color.org: any non-empty value turns colours off. */
const wantsColours = ({ NO_COLOR }: EnvVars): boolean => NO_COLOR === undefined || NO_COLOR === "";
