/**
 * `graft simulate --replay FILE`: replays the recording of a node and compares each step.
 *
 * The exit code is 0 if the replay is identical, bit for bit, and 1 if it differs. It is 2 for wrong usage or an
 * unreadable recording. A recording of another version is not compared: `--trace` lists its events, and the exit code
 * is 3.
 */

import { readFile, stat } from "node:fs/promises";
import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { CoreText } from "../../../lab/simulator/environment/core-text.ts";
import { type Replayed, type ReplayedStep, replay } from "../../../lab/simulator/search/replay.ts";
import { GraftError, isGraftError, reasonOf } from "../../../lib/errors.ts";
import {
  decodeRecording,
  RECORDING_BYTES_MAX,
  type RecordedStep,
  type Recording,
  type RecordingHeader,
} from "../../../lib/operations/diagnostics/recorder/recording.ts";
import { VERSION } from "../../../lib/platform/version.ts";
import { fileName, required } from "../../args/arguments.ts";
import { switchFlag, valueFlag } from "../../args/flags.ts";
import type { CommandEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { SIMULATE_PROGRAM } from "./program.ts";

export interface ReplayCommandEnvironment extends CommandEnvironment {
  /** Rejects if the file is larger than `bytesMax` or cannot be read. */
  readonly readFile: (path: string, bytesMax: number) => Promise<Buffer>;
}

interface ReplaySettings {
  readonly file: string;
  readonly trace: boolean;
}

export const REPLAY_COMMAND = defineCommand<ReplaySettings, ReplayCommandEnvironment>({
  name: SIMULATE_PROGRAM,
  mode: "--replay FILE",
  intro: "replay.intro",
  flags: [
    valueFlag("replay", "FILE", null, { help: "replay.help.replay", allowed: "simulate.allowed.replay" }),
    switchFlag("trace", { help: "replay.help.trace" }),
  ],
  flagHelp: { json: "simulate.help.json" },
  examples: [["--replay n1.graft --trace", "replay.example"]],
  exit: "replay.exit",
  namesStrayOperand: true,
  settingsOf: ({ given }) => ({ file: required(given, "replay", fileName), trace: given.has("trace") }),
  perform,
  processEnvironment: () => ({ ...thisProcess, readFile: readAtMost }),
});

async function readAtMost(path: string, bytesMax: number): Promise<Buffer> {
  const { size } = await stat(path);
  if (size > bytesMax) throw new RangeError(`${size} bytes`);
  return readFile(path);
}

async function perform(
  run: CommandRun,
  settings: ReplaySettings,
  environment: ReplayCommandEnvironment,
): Promise<ExitCode> {
  const { json, language, stdout, stderr } = run;
  const { file } = settings;
  try {
    const recording = decodeRecording(await environment.readFile(file, RECORDING_BYTES_MAX));
    return (recording.header.version === VERSION ? show : showOfOtherVersion)(run, settings, recording);
  } catch (error) {
    stderr.write(`${translatorFor(language)("replay.unreadable", { file, reason: bareReasonOf(error) })}\n`);
    const code = isGraftError(error) ? error.code : "RECORDING_UNREADABLE";
    if (json) stdout.write(`${JSON.stringify({ replay: file, verdict: "unreadable", error: { code } })}\n`);
    return 2;
  }
}

/** Replays the recording and prints the result. The trace goes to stdout, or to stderr with `--json`. */
function show(
  { json, language, stdout, stderr }: CommandRun,
  settings: ReplaySettings,
  recording: Recording,
): ExitCode {
  const { file } = settings;
  const { header } = recording;
  const formatter = new CoreText(header.node, language);
  const trace = json ? stderr : stdout;
  const printStep = (step: ReplayedStep): void =>
    void trace.write(`${linesOf(formatter, language, step).join("\n")}\n`);
  const replayed = replay(recording, settings.trace ? printStep : () => undefined);
  if (json) stdout.write(`${JSON.stringify(summary(file, header, replayed, formatter, language))}\n`);
  else stdout.write(`${report(recording, replayed, formatter, language).join("\n")}\n`);
  return replayed.difference === null ? 0 : 1;
}

/** Prints what the file holds. Its effects are stored only as checksums, so the trace has none. */
function showOfOtherVersion(
  { json, language, stdout, stderr }: CommandRun,
  { file, trace }: ReplaySettings,
  recording: Recording,
): ExitCode {
  const { node, cluster, fault, firstStep, steps, version = null } = recording.header;
  const translate = translatorFor(language);
  const formatter = new CoreText(node, language);
  if (trace)
    for (const [at, step] of stepsOf(recording).entries())
      (json ? stderr : stdout).write(`${eventLine(formatter, language, firstStep + at, step)}\n`);
  const result = { replay: file, node, cluster, fault, firstStep, steps, verdict: "otherVersion", version };
  const reason =
    version === null ? translate("replay.oldVersion") : translate("replay.otherVersion", { version, own: VERSION });
  stdout.write(`${json ? JSON.stringify(result) : [...headLines(recording, language), reason].join("\n")}\n`);
  return 3;
}

const stepsOf = ({ chunks }: Recording): RecordedStep[] => chunks.flatMap(({ steps }) => steps);

const eventLine = (formatter: CoreText, language: Language, step: number, { nowMs, event }: RecordedStep): string =>
  translatorFor(language)("replay.line", { step, at: nowMs.toFixed(3), event: formatter.event(event) });

function linesOf(formatter: CoreText, language: Language, step: ReplayedStep): string[] {
  const { number, now, error } = step;
  const translate = translatorFor(language);
  const first = eventLine(formatter, language, number, step);
  if (error !== null) return [first, `    ${translate("replay.threw", { message: error.message })}`];
  return [first, ...(now ?? []).map((effect) => `    ${formatter.effect(effect)}`)];
}

function headLines(recording: Recording, language: Language): string[] {
  const translate = translatorFor(language);
  const { node, cluster, firstStep, writtenAtMs, fault } = recording.header;
  const steps = stepsOf(recording);
  const seconds = (((steps.at(-1)?.nowMs ?? 0) - (steps[0]?.nowMs ?? 0)) / 1000).toFixed(1);
  const at = new Date(writtenAtMs).toISOString();
  const last = firstStep + steps.length - 1;
  return [
    translate("replay.header", { node, cluster, first: firstStep, last, seconds, at }),
    fault === null
      ? translate("replay.requested")
      : translate("replay.fault", { code: fault.code, message: fault.message }),
  ];
}

function report(recording: Recording, replayed: Replayed, formatter: CoreText, language: Language): string[] {
  const translate = translatorFor(language);
  const { firstStep } = recording.header;
  const { difference, broken } = replayed;
  const lines = headLines(recording, language);
  if (broken !== null) lines.push(translate("replay.broken", { step: broken.step, message: broken.message }));
  if (difference === null) {
    lines.push(translate("replay.same", { steps: replayed.steps, hash: replayed.stateHash.slice(0, 16) }));
    return lines;
  }
  lines.push(translate(`replay.${difference.kind}`, { step: difference.step?.number ?? firstStep - 1 }));
  return difference.step === null ? lines : [...lines, ...linesOf(formatter, language, difference.step)];
}

function summary(file: string, header: RecordingHeader, replayed: Replayed, formatter: CoreText, language: Language) {
  const { node, cluster, firstStep, fault } = header;
  const { steps, difference, broken, stateHash } = replayed;
  const step = difference?.step ?? null;
  return {
    replay: file,
    node,
    cluster,
    fault,
    firstStep,
    steps,
    verdict: difference === null ? "same" : "different",
    difference:
      difference === null
        ? null
        : {
            kind: difference.kind,
            step: step?.number ?? null,
            lines: step === null ? [] : linesOf(formatter, language, step),
          },
    broken,
    stateHash,
  };
}

/** Returns the reason alone, without the part of the message that repeats the error code. */
const bareReasonOf = (error: unknown): string => {
  if (error instanceof GraftError) return String(error.values.reason ?? error.message);
  return reasonOf(error);
};
