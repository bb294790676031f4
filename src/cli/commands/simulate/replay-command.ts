/**
 * `npm run simulate -- --replay FILE`: replays the recording of a node and compares each step.
 *
 * The exit code is 0 if the replay is identical, bit for bit, and 1 if it differs. It is 2 for wrong usage or an
 * unreadable recording.
 */
import { parseArgs } from "node:util";
import { CoreText, type Language } from "../../../lab/simulator/core-text.ts";
import { type Replayed, type ReplayedStep, replay } from "../../../lab/simulator/replay.ts";
import {
  decodeRecording,
  RECORDING_BYTES_MAX,
  type Recording,
  type RecordingHeader,
} from "../../../lib/diagnostics/recorder/recording.ts";
import { GraftError, isGraftError, reasonOf } from "../../../lib/errors.ts";
import { languageOf } from "./values.ts";

export interface ReplayCommandEnvironment {
  readonly args: readonly string[];
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown };
  /** Of who reads, where `--lang` says nothing. */
  readonly language: Language;
  /** Rejects if the file is larger than `bytesMax` or cannot be read. */
  readonly readFile: (path: string, bytesMax: number) => Promise<Buffer>;
}

const EN = {
  usage:
    "npm run simulate -- --replay FILE [--trace] [--json] [--lang en|zh]\n\n" +
    "  --replay FILE  takes the steps of a recording again, and compares each\n" +
    "  --trace        prints what happened\n" +
    "  --json         a summary of one line\n",
  unreadable: "{file} cannot be replayed: {reason}",
  kept: "{node} of {cluster}: steps {first} to {last}, {seconds} s, written at {at}",
  fault: "it had stopped: {code}, {message}",
  asked: "it was asked for, and the node went on",
  same: "replayed: the same, bit for bit ({steps} steps, state {hash})",
  effects: "different at step {step}: the effects are not those of then",
  exception: "different at step {step}: then it ended in an exception and now it does not, or the other way about",
  state: "different after step {step}: the core does not know what it knew then",
  broken: "at step {step} an invariant is broken: {message}",
  line: "#{step} at {at} ms: {event}",
  threw: "throws: {message}",
} as const;

type Key = keyof typeof EN;

const ZH: Readonly<Record<Key, string>> = {
  usage:
    "npm run simulate -- --replay 文件 [--trace] [--json] [--lang en|zh]\n\n" +
    "  --replay 文件  重走一遍运行记录里的每一步，并逐步比对\n" +
    "  --trace        打印经过\n" +
    "  --json         只输出一行摘要\n",
  unreadable: "{file} 无法回放：{reason}",
  kept: "集群 {cluster} 的 {node}：第 {first} 到 {last} 步，共 {seconds} 秒，写于 {at}",
  fault: "当时节点已停止：{code}，{message}",
  asked: "应要求写下，节点继续运行",
  same: "回放一致，逐位相同（{steps} 步，状态 {hash}）",
  effects: "第 {step} 步不同：得出的动作与当时不一样",
  exception: "第 {step} 步不同：当时抛出异常而现在没有，或者相反",
  state: "第 {step} 步之后不同：内核所知与当时不一样",
  broken: "第 {step} 步违反不变式：{message}",
  line: "#{step}，{at} 毫秒：{event}",
  threw: "抛出异常：{message}",
};

type Values = Readonly<Record<string, string | number>>;

const translate = (language: Language, key: Key, values: Values = {}): string =>
  (language === "zh" ? ZH : EN)[key].replace(/\{([A-Za-z]+)\}/g, (_, name: string) => String(values[name] ?? ""));

interface ReplaySettings {
  readonly file: string;
  readonly trace: boolean;
  readonly json: boolean;
  readonly language: Language;
}

export const wantsReplay = (args: readonly string[]): boolean => args.some((arg) => /^--replay(=|$)/.test(arg));

export async function runReplayCommand(environment: ReplayCommandEnvironment): Promise<number> {
  const { stdout, stderr } = environment;
  let settings: ReplaySettings | Language;
  try {
    settings = parse(environment);
  } catch (error) {
    stderr.write(`${bareReasonOf(error)}\n`);
    return 2;
  }
  if (typeof settings === "string") {
    stdout.write(translate(settings, "usage"));
    return 0;
  }
  const { file, language } = settings;
  try {
    const recording = decodeRecording(await environment.readFile(file, RECORDING_BYTES_MAX));
    return show(environment, settings, recording);
  } catch (error) {
    stderr.write(`${translate(language, "unreadable", { file, reason: bareReasonOf(error) })}\n`);
    const code = isGraftError(error) ? error.code : "RECORDING_UNREADABLE";
    if (settings.json) stdout.write(`${JSON.stringify({ replay: file, verdict: "unreadable", error: { code } })}\n`);
    return 2;
  }
}

/** A language: help is wanted, in that one. */
function parse({ args, language }: ReplayCommandEnvironment): ReplaySettings | Language {
  const { values } = parseArgs({
    args: [...args],
    options: {
      replay: { type: "string" },
      trace: { type: "boolean", default: false },
      json: { type: "boolean", default: false },
      lang: { type: "string", default: language },
      help: { type: "boolean", short: "h", default: false },
    },
  });
  const requested = languageOf(values.lang);
  if (values.help) return requested;
  const { replay: file, trace, json } = values;
  if (file === undefined || file === "") throw new RangeError(translate(requested, "usage"));
  return { file, trace, json, language: requested };
}

/** Replays the recording and prints the result. The trace goes to stdout, or to stderr with `--json`. */
function show({ stdout, stderr }: ReplayCommandEnvironment, settings: ReplaySettings, recording: Recording): number {
  const { file, json, language } = settings;
  const { header } = recording;
  const formatter = new CoreText(header.node, language);
  const trace = json ? stderr : stdout;
  const printStep = (step: ReplayedStep): void =>
    void trace.write(`${linesOf(formatter, language, step).join("\n")}\n`);
  const replayed = replay(recording, settings.trace ? printStep : () => undefined);
  if (json) stdout.write(`${JSON.stringify(summary(file, header, replayed, formatter, language))}\n`);
  else stdout.write(`${report(header, replayed, formatter, language).join("\n")}\n`);
  return replayed.difference === null ? 0 : 1;
}

function linesOf(
  formatter: CoreText,
  language: Language,
  { number, nowMs, event, now, error }: ReplayedStep,
): string[] {
  const first = translate(language, "line", { step: number, at: nowMs.toFixed(3), event: formatter.event(event) });
  if (error !== null) return [first, `    ${translate(language, "threw", { message: error.message })}`];
  return [first, ...(now ?? []).map((effect) => `    ${formatter.effect(effect)}`)];
}

function report(header: RecordingHeader, replayed: Replayed, formatter: CoreText, language: Language): string[] {
  const { node, cluster, firstStep, steps, writtenAtMs, fault } = header;
  const { difference, broken, fromMs, untilMs } = replayed;
  const seconds = (((untilMs ?? 0) - (fromMs ?? 0)) / 1000).toFixed(1);
  const at = new Date(writtenAtMs).toISOString();
  const last = firstStep + steps - 1;
  const lines = [
    translate(language, "kept", { node, cluster, first: firstStep, last, seconds, at }),
    fault === null
      ? translate(language, "asked")
      : translate(language, "fault", { code: fault.code, message: fault.message }),
  ];
  if (broken !== null) lines.push(translate(language, "broken", { step: broken.step, message: broken.message }));
  if (difference === null) {
    lines.push(translate(language, "same", { steps: replayed.steps, hash: replayed.stateHash.slice(0, 16) }));
    return lines;
  }
  lines.push(translate(language, difference.kind, { step: difference.step?.number ?? firstStep - 1 }));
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
