/**
 * `graft-node`, from its words to its exit code: 0 as asked, 1 failed, 2 wrong usage, 130 stopped at once. Law: one line for each thing that happens;
 * with `--json` one object a line, `at`, `type` and `time` first, the last one `nodeStopped`. Whatever happens, the node is closed; but it is not
 * taken from its cluster because a line has no room on a disk.
 *
 * Who reads the lines may die, such as a logger in a pipe. The node ends then, and that is a failure: whoever looks after it is to start
 * both again. After a request to stop it is none, since a Ctrl-C ends all of a pipe.
 */

import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import { formatTime } from "../../i18n/format.ts";
import type { Environment, Language } from "../../i18n/language.ts";
import { type Say, sayIn } from "../../i18n/messages.ts";
import { WhyLines, whySentence } from "../../lab/console/why-sentence.ts";
import type { Cause, RoleName } from "../../lib/core/effect.ts";
import type { Why } from "../../lib/diagnostics/leader-change/explain.ts";
import type { GraftError } from "../../lib/errors.ts";
import type { FormationWait } from "../../lib/node/worker/protocol.ts";
import { optionLines } from "../args/help.ts";
import {
  NODE_FLAGS,
  NODE_PROGRAM,
  type NodeInvocation,
  type NodeSettings,
  parseNodeArguments,
} from "../args/node-arguments.ts";
import { usageMessage } from "../args/usage.ts";
import type { OutputStream, WallClock, World } from "../environment.ts";
import { failureFields, misuseJson, objectLine } from "../terminal/event-json.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { StopSignals } from "../terminal/stop-signals.ts";
import { VERSION } from "../version.ts";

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

/** As much of a node as the command line uses. */
export interface RunningNode {
  readonly id: string;
  readonly term: number;
  readonly leader: string | null;
  on<Type extends keyof NodeEvents>(type: Type, listener: (event: NodeEvents[Type]) => void): unknown;
  close(): Promise<void>;
}

export interface NodeWorld extends Pick<World, "args" | "timers" | "nowMs" | "onSignal">, WallClock {
  readonly env: Environment;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly startNode: (settings: NodeSettings, start: NodeStart) => Promise<RunningNode>;
}

/** What is between the start of a node and its being in a cluster. */
export interface NodeStart {
  /** Gives it up. */
  readonly signal: AbortSignal;
  onWait(on: FormationWait): void;
  /** Why the lead has passed on. */
  onWhy(told: { readonly why: Why; readonly refined: boolean }): void;
}

export type NodeExitCode = 0 | 1 | 2 | 130;

type RunInvocation = Extract<NodeInvocation, { type: "run" }>;

/** Resolves when all is done and the node is closed; what was written may still be on its way. */
export async function runNodeCommand(world: NodeWorld): Promise<NodeExitCode> {
  const stdout = new GuardedOutput(world.stdout);
  const stderr = new GuardedOutput(world.stderr);
  const invocation = parseNodeArguments(world.args, world.env);
  switch (invocation.type) {
    case "help":
      stdout.write(nodeHelpText(sayIn(invocation.language)));
      return 0;
    case "version":
      stdout.write(`${VERSION}\n`);
      return 0;
    case "misused":
      if (invocation.json) stdout.write(misuseJson(invocation.problem, world.nowMs(), NODE_PROGRAM));
      stderr.write(`${NODE_PROGRAM}: ${usageMessage(sayIn(invocation.language), invocation.problem, NODE_PROGRAM)}\n`);
      return 2;
    case "run":
      return new NodeRun(world, invocation, stdout, stderr).exitCode();
  }
}

class NodeRun {
  readonly #world: NodeWorld;
  readonly #settings: NodeSettings;
  readonly #language: Language;
  readonly #json: boolean;
  readonly #stdout: GuardedOutput;
  readonly #stderr: GuardedOutput;
  #hasComplained = false;
  #hasWarnedOfVoters = false;
  #node: RunningNode | null = null;

  constructor(
    world: NodeWorld,
    { settings, language, json }: RunInvocation,
    stdout: GuardedOutput,
    stderr: GuardedOutput,
  ) {
    this.#world = world;
    this.#settings = settings;
    this.#language = language;
    this.#json = json;
    this.#stdout = stdout;
    this.#stderr = stderr;
  }

  async exitCode(): Promise<NodeExitCode> {
    const stops = new StopSignals(this.#world, () => undefined);
    this.#stdout.whenBroken(() => this.#outputBroke(stops));
    try {
      const isWell = await Promise.race([this.#run(stops), stops.kill]);
      if (isWell === undefined) return this.#killed();
      if (stops.isUnheard) this.#complain(sayIn(this.#language)("node.unheard"));
      return isWell && !stops.isUnheard ? 0 : 1;
    } catch (error) {
      if (this.#json) this.#object("error", failureFields(error));
      this.#complain(failureMessage(this.#language, error));
      return failureExitCode(error);
    } finally {
      stops.close();
    }
  }

  /** What it had written stays: a node may be killed at any time. */
  #killed(): NodeExitCode {
    const { id, term } = this.#node ?? { id: this.#settings.id, term: 0 };
    this.#tell("nodeStopped", { node: id, term, failed: false, killed: true }, (say) => say("line.nodeKilled"));
    return 130;
  }

  #outputBroke(stops: StopSignals): void {
    const { failure } = this.#stdout;
    if (failure === null) return stops.readerLeft();
    this.#stdout.tryAgain();
    if (this.#hasComplained) return;
    this.#hasComplained = true;
    this.#complain(sayIn(this.#language)("node.outputCut", { message: failure.message }));
  }

  #complain(text: string): void {
    this.#stderr.write(`${NODE_PROGRAM}: ${text}\n`);
  }

  /** False where the node has stopped by itself. */
  async #run(stops: StopSignals): Promise<boolean> {
    const { durationMs } = this.#settings;
    const cancel = durationMs === null ? () => {} : this.#world.timers.after(durationMs, () => stops.requestStop());
    const node = await this.#start(stops);
    if (node === null) {
      cancel();
      this.#tell("nodeStopped", { node: this.#settings.id, term: 0, failed: false }, (say) => say("line.startGivenUp"));
      return true;
    }
    this.#node = node;
    const stopped = new Promise<GraftError | null>((resolve) => node.on("stopped", ({ error }) => resolve(error)));
    void stopped.then(() => stops.requestStop());
    this.#watch(node);
    await stops.stop;
    cancel();
    await node.close();
    const error = await stopped;
    this.#tell("nodeStopped", { node: node.id, term: node.term, failed: error !== null }, (say) =>
      say("line.nodeStopped", { node: node.id }),
    );
    return error === null;
  }

  /** null: it was given up before it was started. */
  async #start(stops: StopSignals): Promise<RunningNode | null> {
    const controller = new AbortController();
    const givenUp = new Error("given up");
    void stops.stop.then(() => controller.abort(givenUp));
    try {
      const onWait = (on: FormationWait): void => this.#tellWait(on);
      const whys = new WhyLines(sayIn(this.#language));
      const onWhy: NodeStart["onWhy"] = (told) => {
        const { why, refined } = told;
        if (this.#json || whys.isWorthOne(told))
          this.#tell("why", { why, refined }, (say) => whySentence(say, why, refined));
      };
      return await this.#world.startNode(this.#settings, { signal: controller.signal, onWait, onWhy });
    } catch (error) {
      if (error === givenUp) return null;
      throw error;
    }
  }

  #tellWait(on: FormationWait): void {
    const { type, ...values } = on;
    this.#tell("waiting", { for: type, ...values }, (say) => waitSentence(say, on));
    if (on.type !== "admission" || on.tooManyVoters === undefined || this.#hasWarnedOfVoters) return;
    this.#hasWarnedOfVoters = true;
    this.#complain(sayIn(this.#language)("node.tooManyVoters", { voters: on.tooManyVoters }));
  }

  #watch(node: RunningNode): void {
    const { id } = node;
    const { name, size, raft } = this.#settings;
    const protocol = raft === null ? "graft" : "raft";
    this.#tell("nodeStarted", { node: id, name, size, protocol }, (say) => say("line.nodeStarted", { node: id }));
    node.on("stateChange", ({ from, to, term, cause }) =>
      this.#tell("stateChange", { node: id, from, to, term, cause }, (say) =>
        say("line.stateChange", {
          node: id,
          from: say(`role.${from}`),
          to: say(`role.${to}`),
          term,
          cause: say(`cause.${cause}`),
        }),
      ),
    );
    const follows = ({ leader, term }: Pick<RunningNode, "leader" | "term">): void => {
      if (leader === null) return;
      this.#tell("leaderChange", { node: leader, term }, (say) => say("line.followsLeader", { leader, term }));
    };
    follows(node);
    node.on("leaderChange", follows);
    node.on("error", (error) => {
      if (this.#json) this.#object("error", failureFields(error));
      else
        this.#line(sayIn(this.#language)("line.nodeError", { node: id, error: failureMessage(this.#language, error) }));
    });
  }

  #tell(type: string, fields: object, sentence: (say: Say) => string): void {
    if (this.#json) this.#object(type, fields);
    else this.#line(sentence(sayIn(this.#language)));
  }

  #object(type: string, fields: object): void {
    const time = new Date(this.#world.wallMs()).toISOString();
    this.#stdout.write(objectLine(this.#world.nowMs(), type, { time, ...fields }));
  }

  #line(text: string): void {
    this.#stdout.write(`${formatTime(this.#world.wallMs())}  ${text}\n`);
  }
}

const proposerLine = ({ bound, heard }: Extract<FormationWait, { type: "proposer" }>) =>
  heard ? (bound ? "line.waitsBound" : "line.waitsProposer") : "line.waitsLostProposer";

function waitSentence(say: Say, on: FormationWait): string {
  switch (on.type) {
    case "members":
      return say("line.waitsMembers", { count: on.known.length, size: on.size, known: on.known.join(", ") });
    case "unlike":
      return say("line.waitsUnlike", { other: on.node, size: on.size, leaseMs: on.leaseMs });
    case "proposer":
      return say(proposerLine(on), { proposer: on.proposer });
    case "answers":
      return say("line.waitsAnswers", { from: on.from.join(", ") });
    case "admission":
      if (on.members.length === 0) return say("line.waitsCluster");
      return say("line.waitsAdmission", { members: on.members.join(", ") });
    case "catchUp":
      return say("line.waitsCatchUp");
    case "replay":
      return say("line.waitsReplay", { applied: on.appliedIndex, committed: on.commitIndex });
  }
}

const OWN_HELP = { size: "node.help.size", nats: "node.help.nats", data: "node.help.data" } as const;

const nodeHelpText = (say: Say): string =>
  [
    say("node.help.intro"),
    "",
    say("help.usage", { program: NODE_PROGRAM }),
    "",
    say("help.options"),
    ...optionLines(say, NODE_FLAGS, OWN_HELP),
    "",
    say("node.help.exit"),
    "",
  ].join("\n");
