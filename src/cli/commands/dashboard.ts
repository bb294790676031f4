/** `graft dashboard`: serves the read-only dashboard of a running cluster until a signal stops it. */
import { DASHBOARD_EN } from "../../i18n/en/dashboard.ts";
import { createTranslator, textsOf } from "../../i18n/messages.ts";
import { DASHBOARD_ZH } from "../../i18n/zh/dashboard.ts";
import { GraftError, invalidOption } from "../../lib/errors.ts";
import { type OperatorChannel, openOperatorChannel } from "../../lib/operations/operator/channel.ts";
import { requestStatus } from "../../lib/operations/operator/status.ts";
import { required, wholeNumber } from "../args/arguments.ts";
import { clientFlags, connectionOptions, targetOf } from "../args/client-flags.ts";
import { valueFlag } from "../args/flags.ts";
import type { StoppableEnvironment } from "../environment.ts";
import { defineCommand } from "../framework/define-command.ts";
import { thisProcess } from "../framework/this-process.ts";
import { StopSignals } from "../terminal/stop-signals.ts";

const text = textsOf(createTranslator({ en: DASHBOARD_EN, zh: DASHBOARD_ZH }));

const PORT_MAX = 65_535;

/** A user who may not ask learns that on the page, so only a definite absence counts. */
const isAbsent = (channel: OperatorChannel, timeoutMs: number): Promise<boolean> =>
  requestStatus(channel, timeoutMs).then(
    ({ nodes }) => nodes.length === 0,
    () => false,
  );

/** The server names the port by the flag of `graft cluster`. */
function asPortError(error: unknown): never {
  if (!(error instanceof GraftError) || error.values.option !== "dashboard") throw error;
  throw invalidOption("port", error.values.value, String(error.values.allowed));
}

export const DASHBOARD_COMMAND = defineCommand({
  name: "graft dashboard",
  intro: text("intro"),
  flags: clientFlags("2s", valueFlag("port", "PORT", "0", { help: text("port"), allowed: "allowed.dashboard" })).map(
    (flag) => (flag.name === "timeout" ? { ...flag, help: text("timeout") } : flag),
  ),
  examples: [["--nats nats://127.0.0.1:4222 --name orders", text("example")]],
  exit: text("exit"),
  settingsOf: (typed) => ({ ...targetOf(typed), port: required(typed.given, "port", wholeNumber(0, PORT_MAX)) }),
  async perform(run, settings, environment) {
    const { name: cluster, timeoutMs, port } = settings;
    const { language } = run;
    const { attachDashboard } = await import("../../lab/dashboard/attached.ts");
    const channel = await openOperatorChannel({ ...connectionOptions(settings), name: "graft-dashboard" });
    const signals = new StopSignals(environment, () => {});
    const ended = new Promise<GraftError>((onEnded) => channel.link.watch({ onEnded }));
    try {
      const { url, close } = await attachDashboard(channel, environment, { port, language }).catch(asPortError);
      run.emitJson("dashboard", { url });
      run.print(`${text("serving", { cluster, url })(language)}\n${text("stopHint")(language)}`);
      if (await Promise.race([isAbsent(channel, timeoutMs), signals.stop]))
        run.printError(text("noCluster", { cluster })(language));
      const error = await Promise.race([ended, signals.stop]);
      await close();
      if (error !== undefined) throw error;
      return 0;
    } finally {
      signals.close();
      await channel.close();
    }
  },
  processEnvironment: (): StoppableEnvironment => thisProcess,
});
