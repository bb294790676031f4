/**
 * `graft simulate --model`: checks every state that an election among three servers can reach within `--depth`
 * events.
 *
 * The exit code is 0 if all states up to that depth were checked and none violates an invariant. It is 1 for a
 * violation, whose shortest path is printed, 2 for wrong usage, and 3 if the search stopped at the `--states` limit.
 */

import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { CoreText, messageText } from "../../../lab/simulator/environment/core-text.ts";
import { checkModel, type ModelVerdict, type PathStep } from "../../../lab/simulator/model/check.ts";
import { switchFlag } from "../../args/flags.ts";
import type { CommandEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { numberFlag, requiredNumber } from "./flags.ts";
import { SIMULATE_PROGRAM } from "./program.ts";

const DEPTH_FLAG = numberFlag("depth", 1, 1_000, "model.help.depth", 10);
const STATES_FLAG = numberFlag("states", 1, 50_000_000, "model.help.states", 20_000_000);
/** Two terms let two elections overlap, so that a vote from the first can arrive during the second. */
const TERM_MAX = 2;
const CRASHES = 1;

interface ModelSettings {
  readonly depth: number;
  readonly states: number;
}

export const MODEL_COMMAND = defineCommand<ModelSettings, CommandEnvironment>({
  name: SIMULATE_PROGRAM,
  mode: "--model",
  intro: "model.intro",
  flags: [switchFlag("model", { help: "model.help.model" }), DEPTH_FLAG, STATES_FLAG],
  flagHelp: { json: "simulate.help.json" },
  examples: [["--model --depth 12", "model.example"]],
  exit: "model.exit",
  namesStrayOperand: true,
  settingsOf: ({ given }) => ({ depth: requiredNumber(given, DEPTH_FLAG), states: requiredNumber(given, STATES_FLAG) }),
  perform,
  processEnvironment: () => thisProcess,
});

async function perform(
  { json, language, translate, stdout }: CommandRun,
  settings: ModelSettings,
  { nowMs }: CommandEnvironment,
): Promise<ExitCode> {
  const { depth, states: statesMax } = settings;
  const startedMs = nowMs();
  const verdict = checkModel({
    depth,
    statesMax,
    termMax: TERM_MAX,
    crashes: CRASHES,
    onLevel: (level, states) => {
      if (!json) stdout.write(`${translate("model.level", { depth: level, states })}\n`);
    },
  });
  const seconds = (nowMs() - startedMs) / 1000;
  if (json) stdout.write(`${JSON.stringify(summary(verdict, seconds, language))}\n`);
  else stdout.write(`${report(verdict, seconds.toFixed(1), language).join("\n")}\n`);
  return verdict.violation !== null ? 1 : verdict.isCut ? 3 : 0;
}

function report(verdict: ModelVerdict, seconds: string, language: Language): string[] {
  const translate = translatorFor(language);
  const { depth, states, transitions, isCut, isComplete, violation } = verdict;
  if (violation !== null) return [...pathLines(violation, language), translate("model.found", { states, seconds })];
  const values = { depth, states, transitions, seconds };
  if (isComplete) return [translate("model.done", values), translate("model.complete")];
  return [translate(isCut ? "model.cut" : "model.done", values)];
}

function summary(verdict: ModelVerdict, seconds: number, language: Language) {
  const { depth, states, transitions, isCut, isComplete, termsLed, violation } = verdict;
  return {
    model: { servers: 3, terms: TERM_MAX, crashes: CRASHES },
    depth,
    states,
    transitions,
    isCut,
    isComplete,
    termsLed,
    seconds: Number(seconds.toFixed(2)),
    violation:
      violation === null
        ? null
        : { what: violation.what, events: violation.path.length, path: pathLines(violation, language) },
  };
}

/** Formats the shortest path to a violation. Each event has one line, followed by its effects. */
export function pathLines({ what, path }: NonNullable<ModelVerdict["violation"]>, language: Language): string[] {
  return [
    translatorFor(language)("model.violated", { events: path.length, what }),
    ...path.flatMap((step, place) => stepLines(step, place + 1, language)),
  ];
}

function stepLines({ node, event, transition }: PathStep, place: number, language: Language): string[] {
  const formatter = new CoreText(node, language);
  const head = `${String(place).padStart(3)}. ${eventLine(node, event, language)}`;
  if (transition === null) return [head, `       ${translatorFor(language)("model.threw")}`];
  const effects = transition.steps.flatMap((one) => one.effects).filter(({ type }) => type !== "wakeAt");
  return [head, ...effects.map((effect) => `       ${formatter.effect(effect)}`)];
}

function eventLine(node: string, event: PathStep["event"], language: Language): string {
  const translate = translatorFor(language);
  if (event.type === "crash") return translate("model.crash", { node, kept: event.kept });
  if (event.type !== "receive") return translate(`model.${event.type}`, { node });
  const { message, leaderIsFresh } = event;
  const line = translate("model.receive", { node, from: message.from.id, what: messageText(message) });
  return leaderIsFresh ? line : line + translate("model.stale");
}
