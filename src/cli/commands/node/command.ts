/**
 * `graft-node`: runs one node as a process of its own.
 *
 * The exit code is 0 for success, 1 for failure, 2 for wrong usage, and 130 for an immediate stop. Each event is
 * printed as one line. With `--json`, each line is an object that begins with `at`, `type` and `time`, and the last
 * object is `nodeStopped`. The node is closed on every path. However, a full disk under the output does not take the
 * node out of its cluster, and neither does a reader that stalls.
 *
 * The reader of the output, such as a logger in a pipe, may exit. The node then stops with a failure, so that a service
 * manager restarts both. After a stop request this is not a failure, because Ctrl-C ends every process of a pipeline.
 */

import { failureExitCode, failureMessage } from "../../../i18n/error-message.ts";
import { formatTime } from "../../../i18n/format.ts";
import type { Language } from "../../../i18n/language.ts";
import { type Translate, translatorFor } from "../../../i18n/messages.ts";
import { waitSentence } from "../../../i18n/wait-sentence.ts";
import { WhyLineFilter, whyNodeSentence } from "../../../i18n/why-sentence.ts";
import { tuneGarbageCollection } from "../../../lab/cluster/memory.ts";
import { CampaignFilter } from "../../../lab/cluster/text/campaign-filter.ts";
import type { GraftError } from "../../../lib/errors.ts";
import type { GraftReport } from "../../../lib/node/compat/election-report.ts";
import { startRaftNode } from "../../../lib/node/start-raft-node.ts";
import type { FormationWait } from "../../../lib/node/worker/protocol.ts";
import { isFirstPreVote } from "../../../lib/operations/diagnostics/first-pre-vote.ts";
import type { Why } from "../../../lib/operations/diagnostics/leader-change/explain.ts";
import type { Probes } from "../../../lib/operations/probes/probes.ts";
import { LogLimit } from "../../../lib/platform/log-limit.ts";
import type { Cause, RoleName } from "../../../lib/raft/core/effect.ts";
import type { NodeReport } from "../../../lib/raft/driver/report.ts";
import type { StoppableEnvironment, WallClockSource } from "../../environment.ts";
import type { CommandRequest, ExitCode } from "../../framework/command.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import type { GuardedOutput } from "../../terminal/guarded-output.ts";
import { failureFields, objectLine } from "../../terminal/json-lines.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import { NODE_FLAGS, NODE_PROGRAM, type NodeCommandSettings, nodeSettingsOf } from "./arguments.ts";
import { type ProbeServer, serveProbes, startWhenNatsAnswers } from "./probe-server.ts";

interface NodeEvents {
  readonly stateChange: {
    readonly from: RoleName;
    readonly to: RoleName;
    readonly term: number;
    readonly cause: Cause;
  };
  readonly leaderChange: { readonly leader: string | null; readonly term: number; readonly cause: Cause };
  readonly error: GraftError;
  readonly stopped: { readonly error: GraftError | null };
}

/** The subset of a node that the command needs. */
export interface RunningNode {
  readonly id: string;
  readonly term: number;
  readonly leader: string | null;
  on<Type extends keyof NodeEvents>(type: Type, listener: (event: NodeEvents[Type]) => void): unknown;
  close(): Promise<void>;
  /** Under protocol `graft` the report lists no voters. */
  report(): Promise<Pick<NodeReport, "voters">> | GraftReport;
}

export interface NodeCommandEnvironment extends StoppableEnvironment, WallClockSource {
  readonly startNode: (settings: NodeCommandSettings, start: NodeStart) => Promise<RunningNode>;
}

/** Controls and observes a node while it starts and waits for its cluster. */
export interface NodeStart {
  /** Aborts the start. */
  readonly signal: AbortSignal;
  readonly probes?: Probes;
  onWait(on: FormationWait): void;
  /** Receives the explanation of each leader change. */
  onWhy(event: { readonly why: Why; readonly refined: boolean }): void;
}

export const NODE_COMMAND = defineCommand<NodeCommandSettings, NodeCommandEnvironment>({
  name: NODE_PROGRAM,
  intro: "node.help.intro",
  flags: NODE_FLAGS,
  flagHelp: { size: "node.help.size", nats: "node.help.nats", data: "node.help.data", json: "help.json" },
  examples: [["--data ./n1 --size 3", "example.node"]],
  exit: "node.help.exit",
  output: "log",
  namesStrayOperand: true,
  settingsOf: ({ given, env }) => nodeSettingsOf(given, env),
  perform: (run, settings, environment) => new NodeRun(environment, { ...run, settings }).exitCode(),
  processEnvironment: () => ({
    ...thisProcess,
    async startNode({ raft, name, size, nats, dataDir, id, timing }, { onWhy, ...start }) {
      const own = { nats, dataDir, timing, ...(id === null ? {} : { id }) };
      if (raft === null) {
        const { startGraftNode } = await import("../../../lib/node/compat/graft-node.ts");
        return startGraftNode({ protocol: "graft", cluster: { name, size }, ...own });
      }
      const { clusterKeyFile, ...more } = raft;
      const key = clusterKeyFile === null ? {} : { clusterKeyFile };
      const cluster = size === null ? { name } : { name, size };
      const node = await startRaftNode({ ...own, cluster, ...more, ...key, ...start }, { isAlone: true });
      tuneGarbageCollection(1);
      return node.on("why", onWhy);
    },
  }),
});

class NodeRun {
  readonly #environment: NodeCommandEnvironment;
  readonly #program: string;
  readonly #settings: NodeCommandSettings;
  readonly #language: Language;
  readonly #json: boolean;
  readonly #stdout: GuardedOutput;
  readonly #stderr: GuardedOutput;
  /** Null once the run is ending, because its last lines are never dropped. */
  #limit: LogLimit | null;
  #hasWarnedOfOutput = false;
  #hasWarnedOfVoters = false;
  #node: RunningNode | null = null;
  #server: ProbeServer | null = null;
  /** The writes of the lines that wait for `nodeStarted`, or null while nothing has to wait. */
  #heldLines: (() => void)[] | null = null;

  constructor(
    environment: NodeCommandEnvironment,
    { program, settings, language, json, stdout, stderr }: CommandRequest<NodeCommandSettings>,
  ) {
    this.#environment = environment;
    this.#program = program;
    this.#settings = settings;
    this.#language = language;
    this.#json = json;
    this.#stdout = stdout;
    this.#stderr = stderr;
    this.#limit = new LogLimit(environment.stdout, (count) => this.#reportDropped(count));
  }

  async exitCode(): Promise<ExitCode> {
    const stops = new StopSignals(this.#environment, () => undefined);
    this.#stdout.whenBroken(() => this.#outputBroke(stops));
    try {
      const succeeded = await Promise.race([this.#run(stops), stops.kill]);
      if (succeeded === undefined) return this.#killed();
      if (stops.stoppedForLackOfReader) this.#printError(translatorFor(this.#language)("node.noReader"));
      return succeeded && !stops.stoppedForLackOfReader ? 0 : 1;
    } catch (error) {
      this.#liftLimit();
      if (this.#json) this.#object("error", failureFields(error));
      this.#printError(failureMessage(this.#language, error));
      return failureExitCode(error);
    } finally {
      this.#server?.close();
      stops.close();
    }
  }

  /** Reports an immediate stop. No data is lost, because a node may be killed at any time. */
  #killed(): ExitCode {
    const { id, term } = this.#node ?? { id: this.#settings.id, term: 0 };
    this.#liftLimit();
    this.#report("nodeStopped", { node: id, term, failed: false, killed: true }, (translate) =>
      translate("line.nodeKilled"),
    );
    return 130;
  }

  #outputBroke(stops: StopSignals): void {
    const { failure } = this.#stdout;
    if (failure === null) return stops.readerLeft();
    this.#stdout.tryAgain();
    if (this.#hasWarnedOfOutput) return;
    this.#hasWarnedOfOutput = true;
    this.#printError(translatorFor(this.#language)("node.outputCut", { message: failure.message }));
  }

  #reportDropped(count: number): void {
    this.#report("linesDropped", { count }, (translate) => translate("line.dropped", { count }));
  }

  #liftLimit(): void {
    const limit = this.#limit;
    this.#limit = null;
    limit?.reportDropped();
  }

  #printError(text: string): void {
    this.#stderr.write(`${this.#program}: ${text}\n`);
  }

  /** Resolves to false if the node stopped with an error. */
  async #run(stops: StopSignals): Promise<boolean> {
    const { durationMs } = this.#settings;
    const cancel =
      durationMs === null ? () => {} : this.#environment.timers.after(durationMs, () => stops.requestStop());
    const node = await this.#start(stops);
    if (node === null) {
      cancel();
      this.#liftLimit();
      this.#report("nodeStopped", { node: this.#settings.id, term: 0, failed: false }, (translate) =>
        translate("line.startCancelled"),
      );
      return true;
    }
    this.#node = node;
    const stopped = new Promise<GraftError | null>((resolve) => node.on("stopped", ({ error }) => resolve(error)));
    void stopped.then(() => stops.requestStop());
    this.#heldLines = [];
    this.#watch(node);
    await this.#reportStart(node, stops);
    await stops.stop;
    cancel();
    await node.close();
    const error = await stopped;
    this.#liftLimit();
    this.#report("nodeStopped", { node: node.id, term: node.term, failed: error !== null }, (translate) =>
      translate("line.nodeStopped", { node: node.id }),
    );
    return error === null;
  }

  /** Resolves to null if a stop was requested before the node had started. */
  async #start(stops: StopSignals): Promise<RunningNode | null> {
    const controller = new AbortController();
    const cancelled = new Error("The start was cancelled.");
    void stops.stop.then(() => controller.abort(cancelled));
    try {
      const onWait = (on: FormationWait): void => this.#reportWait(on);
      const whys = new WhyLineFilter(translatorFor(this.#language));
      const onWhy: NodeStart["onWhy"] = (event) => {
        const { why, refined } = event;
        if (this.#json || whys.shouldPrint(event))
          this.#report("why", { why, refined }, (translate) => whyNodeSentence(translate, why, refined));
      };
      return await this.#startWithProbes({ signal: controller.signal, onWait, onWhy });
    } catch (error) {
      if (error === cancelled) return null;
      throw error;
    }
  }

  /** The server listens before the node starts, so that the probes answer from the first moment. */
  async #startWithProbes(start: NodeStart): Promise<RunningNode> {
    const settings = this.#settings;
    if (settings.listen === null) return this.#environment.startNode(settings, start);
    this.#server = await serveProbes(settings.listen, this.#language);
    const { url, probes } = this.#server;
    this.#report("listening", { url }, (translate) => translate("line.listening", { url }));
    const attempt = (): Promise<RunningNode> => this.#environment.startNode(settings, { ...start, probes });
    return startWhenNatsAnswers(attempt, this.#environment, start.signal, (servers) =>
      this.#report("waiting", { for: "nats", servers }, (translate) => translate("line.waitsNats", { servers })),
    );
  }

  #reportWait(on: FormationWait): void {
    const { type, ...values } = on;
    this.#report("waiting", { for: type, ...values }, (translate) => waitSentence(translate, on, this.#settings.name));
    if (on.type !== "admission" || on.tooManyVoters === undefined || this.#hasWarnedOfVoters) return;
    this.#hasWarnedOfVoters = true;
    const warning = { voters: on.tooManyVoters, cluster: this.#settings.name };
    this.#printError(translatorFor(this.#language)("node.tooManyVoters", warning));
  }

  /** A node that joins or restarts is not given the size of its cluster, so it is asked. Its events wait meanwhile. */
  async #reportStart(node: RunningNode, stops: StopSignals): Promise<void> {
    const { id } = node;
    const { name, raft } = this.#settings;
    const size = (await Promise.race([clusterSizeOf(node), stops.stop])) ?? this.#settings.size;
    const held = this.#heldLines ?? [];
    this.#heldLines = null;
    const protocol = raft === null ? "graft" : "raft";
    this.#report("nodeStarted", { node: id, name, size, protocol }, (translate) =>
      translate("line.nodeStarted", { node: id }),
    );
    for (const write of held) write();
  }

  #watch(node: RunningNode): void {
    const { id } = node;
    let lastCause: Cause | null = node.leader === null ? null : "heardLeader";
    const campaigns = new CampaignFilter();
    node.on("stateChange", ({ from, to, term, cause }) => {
      const isFirst = to === "preCandidate" && isFirstPreVote(cause, lastCause);
      lastCause = cause;
      const verdict = this.#json
        ? "show"
        : campaigns.verdictOn({ node: id, from, to, cause }, this.#environment.nowMs());
      if (verdict === "announce") this.#line(translatorFor(this.#language)("line.keepsCampaigning", { node: id }));
      if (verdict !== "show") return;
      this.#report("stateChange", { node: id, from, to, term, cause }, (translate) =>
        translate("line.stateChange", {
          node: id,
          from: translate(`role.${from}`),
          to: translate(`role.${to}`),
          term,
          cause: translate(isFirst ? "line.firstPreVote" : `cause.${cause}`),
        }),
      );
    });
    const follows = ({ leader, term }: Pick<RunningNode, "leader" | "term">): void => {
      if (leader === null) return;
      lastCause = "heardLeader";
      campaigns.reset();
      this.#report("leaderChange", { node: leader, term }, (translate) =>
        translate("line.followsLeader", { leader, term }),
      );
    };
    follows(node);
    node.on("leaderChange", follows);
    node.on("error", (error) => {
      if (this.#json) this.#object("error", failureFields(error));
      else
        this.#line(
          translatorFor(this.#language)("line.nodeError", { node: id, error: failureMessage(this.#language, error) }),
        );
    });
  }

  #report(type: string, fields: object, sentence: (translate: Translate) => string): void {
    if (this.#json) this.#object(type, fields);
    else this.#line(sentence(translatorFor(this.#language)));
  }

  #object(type: string, fields: object): void {
    this.#write(() => {
      const time = new Date(this.#environment.wallMs()).toISOString();
      return objectLine(this.#environment.nowMs(), type, { time, ...fields });
    });
  }

  #line(text: string): void {
    this.#write(() => `${formatTime(this.#environment.wallMs())}  ${text}\n`);
  }

  /** A line is made when it is written, so the times in the output never go back. */
  #write(line: () => string): void {
    const write = (): void => {
      if (this.#limit === null || this.#limit.admit()) this.#stdout.write(line());
    };
    if (this.#heldLines === null) write();
    else this.#heldLines.push(write);
  }
}

/** Counts the voters, and the node itself even if it is still a learner. Returns null if the node cannot say. */
async function clusterSizeOf(node: RunningNode): Promise<number | null> {
  try {
    const report = await node.report();
    return "voters" in report ? new Set([node.id, ...report.voters.map(({ id }) => id)]).size : null;
  } catch {
    return null; // The node has stopped, and its events say why.
  }
}
