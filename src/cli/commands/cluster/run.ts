/**
 * One run of `graft-cluster`: starts a cluster, shows it and stops it. On every path, the cluster is stopped, the
 * terminal is restored, and the exit code reflects the outcome.
 *
 * A run ends when a signal arrives, `--duration` has passed, no node is left running, or the output has no reader.
 * Events are held back until the first node runs, so that a failed start prints only the failure.
 */

import { randomInt } from "node:crypto";
import { inspect } from "node:util";
import { failureExitCode } from "../../../i18n/error-message.ts";
import type { Language } from "../../../i18n/language.ts";
import type { ChaosReport } from "../../../lab/chaos/report.ts";
import type { ClusterOptions } from "../../../lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../../lab/cluster/events.ts";
import { EMPTY_TALLY, tallied } from "../../../lab/cluster/text/tally.ts";
import { endChaos, runReportedChaos } from "../../../lab/console/prompt-chaos.ts";
import { SEED_MAX } from "../../../lab/console/prompt-command.ts";
import type { RunningCluster } from "../../../lab/console/running-cluster.ts";
import type { ConsoleView, WatchedEvent } from "../../../lab/console/view.ts";
import { droppedLinesWarning } from "../../../lib/node/json-log.ts";
import type { LogLevel } from "../../../lib/node/worker/protocol.ts";
import { LogLimit } from "../../../lib/platform/log-limit.ts";
import type { ClusterCommandEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { LineRunnerDeps } from "../../terminal/line-runner.ts";
import { Prompt } from "../../terminal/prompt.ts";
import { Script, type ScriptStreams } from "../../terminal/script.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import type { ChaosFlags, ClusterCommandSettings } from "./arguments.ts";
import { withTemporaryFolderAdvice } from "./temporary-folder.ts";

const SHOWS_STACKS: readonly LogLevel[] = ["trace", "debug"];

export class ClusterRun {
  readonly #environment: ClusterCommandEnvironment;
  readonly #view: ConsoleView;
  readonly #settings: ClusterCommandSettings;
  readonly #language: Language;
  readonly #scriptStreams: ScriptStreams | null;
  readonly #stops: StopSignals;
  readonly #logLimit: LogLimit;
  #tally = EMPTY_TALLY;
  /** The events that are held back, or null once they have been released. */
  #held: { readonly event: WatchedEvent; readonly atMs: number }[] | null = [];
  /** Null if there is no prompt. */
  #prompt: Prompt | null = null;
  /** Null unless commands come from a pipe or a file. */
  #script: Script | null = null;
  #state: "starting" | "running" | "over" = "starting";

  constructor(
    environment: ClusterCommandEnvironment,
    view: ConsoleView,
    settings: ClusterCommandSettings,
    language: Language,
    scriptStreams: ScriptStreams | null,
  ) {
    this.#environment = environment;
    this.#view = view;
    this.#settings = settings;
    this.#language = language;
    this.#scriptStreams = scriptStreams;
    this.#stops = new StopSignals(environment, () => this.#stopping());
    this.#logLimit = new LogLimit(
      environment.stderr,
      droppedLinesWarning((line) => view.log(line)),
    );
  }

  /** Stops the run gracefully, for example because the output has no reader. */
  requestStop(): void {
    this.#stops.requestStop();
  }

  async exitCode(): Promise<ExitCode> {
    try {
      return await this.#runToTheEnd();
    } catch (error) {
      this.#view.failure(error, this.#environment.nowMs());
      if (SHOWS_STACKS.includes(this.#settings.logLevel)) this.#view.log(inspect(error));
      return failureExitCode(error);
    } finally {
      this.#state = "over";
      this.#stops.close();
      this.#commands?.leave();
      this.#view.close();
    }
  }

  async #runToTheEnd(): Promise<ExitCode> {
    const starting = this.#environment.startCluster(this.#clusterOptions(), this.#view.threadOutput);
    const cluster = await Promise.race([starting, this.#stops.kill]);
    if (cluster === undefined) return this.#killed(null);
    const verdict = await this.#whileRunning(cluster).catch(async (error: unknown) => {
      if (!(await this.#isClosed(cluster))) cluster.kill();
      throw error;
    });
    if (verdict === "killed" || !(await this.#isClosed(cluster))) return this.#killed(cluster);
    this.#view.summary(this.#tally, this.#environment.nowMs(), false);
    if (verdict !== null) this.#view.chaos({ type: "chaosEnded", report: verdict }, this.#environment.nowMs());
    // In an interactive run, the user has seen or caused any node failure, so it does not affect the exit code.
    const succeeded = this.#takesCommands || this.#tally.failedNodes.length === 0;
    if (verdict !== null) return verdict.verdict === "ok" ? 0 : 1;
    return succeeded && this.#script?.hasFailed !== true ? 0 : 1;
  }

  /** Closes the cluster gracefully. Resolves to false if a second signal arrives first. */
  #isClosed(cluster: RunningCluster): Promise<boolean> {
    return Promise.race([cluster.close().then(() => true), this.#stops.kill.then(() => false)]);
  }

  /** Resolves to the chaos report, or to null for a run without `--chaos`. */
  async #whileRunning(cluster: RunningCluster): Promise<ChaosReport | "killed" | null> {
    this.#state = "running";
    this.#releaseHeld();
    this.#view.watch(cluster);
    this.#stopWithoutNodes();
    const { chaos } = this.#settings;
    if (chaos !== null) return this.#chaos(cluster, chaos);
    if (this.#scriptStreams === null) this.#openPrompt(cluster);
    else this.#script = new Script({ ...this.#scriptStreams, ...this.#runnerDeps(cluster) });
    await this.#untilStopped();
    const closed = Promise.all([this.#commands?.close(), endChaos(cluster)]).then(() => null);
    return Promise.race([closed, this.#stops.kill.then(() => "killed" as const)]);
  }

  /**
   * Whether a user stops and restarts nodes: at the prompt, on the dashboard, or with a script. A service may inherit a
   * pipe, so a script counts only once it has asked for a fault.
   */
  get #takesCommands(): boolean {
    return this.#prompt !== null || this.#settings.dashboardPort !== null || this.#script?.injectsFaults === true;
  }

  get #commands(): Prompt | Script | null {
    return this.#prompt ?? this.#script;
  }

  #runnerDeps(cluster: RunningCluster): Omit<LineRunnerDeps, "area"> {
    return {
      environment: this.#environment,
      cluster,
      language: this.#language,
      onChaos: (note) => this.#view.chaos(note, this.#environment.nowMs()),
      onQuit: () => this.#stops.interrupt(),
    };
  }

  #openPrompt(cluster: RunningCluster): void {
    const { promptArea: area } = this.#view;
    if (!this.#settings.prompt || area === null || this.#environment.stdin.isTTY !== true) return;
    const open = (): void => {
      this.#prompt ??= new Prompt({ ...this.#runnerDeps(cluster), environment: this.#environment, area });
    };
    if (area.isInForeground) return open();
    // A cluster that starts in the background gets its prompt after `fg`.
    const release = area.onForegroundChange(open);
    void this.#stops.stop.then(release);
  }

  #stopping(): void {
    this.#commands?.leave();
    this.#view.stopping(this.#environment.nowMs());
  }

  /** Runs chaos. The first stop request ends the faults, and the history up to that point is still checked. */
  async #chaos(cluster: RunningCluster, { level, seed, historyFile }: ChaosFlags): Promise<ChaosReport | "killed"> {
    const { durationMs } = this.#settings;
    const ended = new AbortController();
    void this.#stops.stop.then(() => ended.abort());
    const options = {
      level,
      seed: seed ?? randomInt(SEED_MAX),
      signal: ended.signal,
      ...(durationMs === null ? {} : { durationMs }),
      ...(historyFile === null ? {} : { historyFile }),
    };
    const running = runReportedChaos(cluster, options, (note) => this.#view.chaos(note, this.#environment.nowMs()));
    return Promise.race([running, this.#stops.kill.then(() => "killed" as const)]);
  }

  async #untilStopped(): Promise<void> {
    const { durationMs } = this.#settings;
    const cancel =
      durationMs === null ? () => {} : this.#environment.timers.after(durationMs, () => this.#stops.requestStop());
    await this.#stops.stop;
    cancel();
  }

  #killed(cluster: RunningCluster | null): ExitCode {
    cluster?.kill();
    if (this.#tally.startedAtMs !== null) this.#view.summary(this.#tally, this.#environment.nowMs(), true);
    return 130;
  }

  #clusterOptions(): ClusterOptions {
    const { size, name, nats, clusterKeyFile, broker, port, dataDir, timing, snapshotEvery, record, logLevel } =
      this.#settings;
    return {
      ...(size === null ? {} : { size }),
      ...this.#settings.layout,
      name,
      ...(nats === null ? { broker, ...(port === 0 ? {} : { port }) } : { nats }),
      ...(clusterKeyFile === null ? {} : { clusterKeyFile }),
      ...(dataDir === null ? {} : { dataDir }),
      timing,
      snapshotEvery,
      featureLevel: this.#settings.featureLevel,
      ...(this.#settings.stateMachine === undefined ? {} : { stateMachine: this.#settings.stateMachine }),
      // A temporary data folder is deleted at exit, so recordings go to the working directory instead.
      ...(record ? { record: dataDir === null ? { folder: "." } : true } : {}),
      logLevel,
      onEvent: (event) => this.#observe(dataDir === null ? withTemporaryFolderAdvice(event) : event),
      onLog: (line) => {
        if (this.#logLimit.admit()) this.#view.log(line);
      },
    };
  }

  #observe(event: ClusterEvent): void {
    if (this.#state === "over") return;
    const atMs = this.#environment.nowMs();
    this.#tally = tallied(this.#tally, event, atMs);
    if (event.type === "clusterStopped") return;
    if (event.type === "nodeStarted") this.#releaseHeld();
    const isAnswer = this.#commands?.observe(event, atMs) === true;
    if (this.#held === null) this.#view.event(event, atMs, isAnswer);
    else this.#held.push({ event, atMs });
    // After a crash, the supervisor either restarts the node or emits `nodeGivenUp`.
    const isOver = event.type === "nodeStopped" && event.error?.code !== "NODE_STOPPED";
    if (isOver || event.type === "nodeGivenUp") this.#stopWithoutNodes();
  }

  #stopWithoutNodes(): void {
    if (this.#settings.chaos !== null || this.#takesCommands) return;
    if (this.#state === "running" && this.#tally.runningNodes.length === 0) this.requestStop();
  }

  #releaseHeld(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const { event, atMs } of held) this.#view.event(event, atMs);
  }
}
