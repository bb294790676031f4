/** `checkDeterminism`, a helper for an application's tests. It needs no cluster. */
import { GraftError, invalidOption, isRecord, reasonOf } from "../../errors.ts";
import { setTimeout } from "../../platform/timers.ts";
import { type CommandInput, isMachineDefinition, type MachineDefinition } from "./definition.ts";
import { decodeMachineResult, encodeCall, valueIn } from "./format.ts";
import { JSON_ALLOWED, NotJson } from "./json.ts";
import { atLaterDate } from "./later-date.ts";
import type { TypedMachine as Machine } from "./typed-machine.ts";

/** One command of a log: its name, followed by its input if it has one. */
export type LoggedCommand<Definition extends MachineDefinition> = {
  [Name in keyof Definition["commands"]]: readonly [name: Name, ...input: CommandInput<Definition, Name>];
}[keyof Definition["commands"]];

/** The result of `checkDeterminism`. */
export interface DeterminismReport<State> {
  /** The state after the last command. */
  readonly state: State;
  /** What each command returned. A command that was rejected has the error that its caller would get. */
  readonly results: readonly unknown[];
}

interface EncodedCommand {
  readonly name: string;
  readonly bytes: Uint8Array;
}

interface Check {
  readonly create: () => Machine;
  readonly commands: readonly EncodedCommand[];
}

/** The state at the beginning of a run, and the outcome of each command. */
interface Run {
  readonly initial: unknown;
  readonly steps: readonly (EncodedCommand & { readonly result: Uint8Array; readonly state: unknown })[];
}

/** Makes each synchronous call of the user's code, with the clock of one run. */
type Enter = <T>(work: () => T) => T;

const withRealDate: Enter = (work) => work();
const withUnmovedDate: Enter = (work) => atLaterDate(work, 0);

/** A handler that flips a coin could pass one round of `isCausedByReplacedDate` by chance. */
const CONFIRMING_ROUNDS = 3;

/** The second run waits this long, so that a clock that is not moved, such as a copy of `Date.now`, changes too. */
const CLOCK_STEP_MS = 2;

/**
 * Applies `log` twice and compares the states and the results after each command. The second run restores a snapshot
 * before each command, as a node does that restarts there, and its `Date` is about 16 months ahead. This reveals
 * handlers that use the clock, random numbers or variables outside the state, if `log` reaches that code. It does not
 * reveal a dependence on the host, such as on its time zone.
 * @throws GraftError NOT_DETERMINISTIC, which names the first command and the first place that differ; INVALID_OPTION
 * @example
 * const { state } = await checkDeterminism(definition, [
 *   ["add", { item: "tea", n: 5 }],
 *   ["take", { item: "tea", n: 2 }],
 * ]);
 */
export async function checkDeterminism<Definition extends MachineDefinition>(
  definition: Definition,
  log: readonly LoggedCommand<NoInfer<Definition>>[],
): Promise<DeterminismReport<ReturnType<Definition["initial"]>>> {
  if (!isMachineDefinition(definition)) throw invalidOption("definition", definition, "the result of defineMachine");
  const commands = encodeLog(definition, log);
  const { TypedMachine } = await import("./typed-machine.ts");
  const check: Check = { create: () => new TypedMachine(definition), commands };

  const first = runOnce(check, withRealDate);
  await new Promise((resolve) => setTimeout(resolve, CLOCK_STEP_MS));
  const difference = await differenceFrom(first, check, atLaterDate);
  if (difference !== null && !(await isCausedByReplacedDate(first, check))) throw difference;
  const { state } = first.steps.at(-1) ?? { state: first.initial };
  return { state: structuredClone(state) as never, results: first.steps.map(outcomeOf) };
}

function runOnce({ create, commands }: Check, enter: Enter): Run {
  const machine = enter(create);
  const initial = machine.state;
  const steps = commands.map((command, index) => ({
    ...command,
    result: enter(() => applied(machine, command.bytes, index)),
    state: machine.state,
  }));
  return { initial, steps };
}

/** Repeats a run, and restores a snapshot before each command. Returns the error for the first difference, or null. */
async function differenceFrom({ initial, steps }: Run, { create }: Check, enter: Enter): Promise<GraftError | null> {
  const machine = enter(create);
  let difference = differenceIn("initial", "state", initial, machine.state);
  for (const [index, { name, bytes, result, state }] of steps.entries()) {
    if (difference !== null) break;
    await machine.restore(machine.snapshot());
    const secondResult = enter(() => applied(machine, bytes, index));
    const step = `log[${index}] (${name})`;
    difference =
      differenceIn(step, "state", state, machine.state) ??
      differenceIn(step, "result", comparable(result), comparable(secondResult));
  }
  return difference;
}

/**
 * A library that has kept `Date`, such as one that clones values by their constructor, does not recognize its
 * replacement. That is the cause of a difference if the run repeats with the real `Date`, differs with a replacement
 * that tells the true time, and does not change when the time of the replacement is moved.
 */
async function isCausedByReplacedDate(first: Run, check: Check): Promise<boolean> {
  const repeats = async (run: Run, enter: Enter): Promise<boolean> =>
    (await differenceFrom(run, check, enter)) === null;
  for (let round = 0; round < CONFIRMING_ROUNDS; round++) {
    if (!(await repeats(first, withRealDate)) || (await repeats(first, withUnmovedDate))) return false;
    if (!(await repeats(runOnce(check, withUnmovedDate), atLaterDate))) return false;
  }
  return true;
}

/** Applies a command. If that throws, fails with APPLY_FAILED, the code with which a node would stop. */
function applied(machine: Machine, command: Uint8Array, index: number): Uint8Array {
  try {
    return machine.apply(command);
  } catch (cause) {
    const reason = reasonOf(cause);
    throw new GraftError("APPLY_FAILED", `log[${index}]: ${reason}`, { index, reason }, { cause });
  }
}

function outcomeOf({ name, result }: { readonly name: string; readonly result: Uint8Array }): unknown {
  try {
    return valueIn("command", name, result);
  } catch (error) {
    return error;
  }
}

/** Returns the value of an accepted command, or else the whole rejection. */
function comparable(bytes: Uint8Array): unknown {
  const result = decodeMachineResult(bytes);
  return result?.ok === true ? result.value : result;
}

function encodeLog({ commands }: MachineDefinition, log: unknown): EncodedCommand[] {
  if (!Array.isArray(log)) throw invalidOption("log", log, "an array of [name, input]");
  return Array.from(log, (entry: unknown, index) => {
    if (!Array.isArray(entry)) throw invalidOption(`log[${index}]`, entry, "[name, input]");
    const [name, input] = entry;
    if (typeof name !== "string" || !Object.hasOwn(commands, name))
      throw invalidOption(`log[${index}]`, name, `the name of a command: ${Object.keys(commands).join(", ")}`);
    try {
      return { name, bytes: encodeCall("command", name, input) };
    } catch (error) {
      throw error instanceof NotJson ? invalidOption(`log[${index}] ${error.path}`, error.found, JSON_ALLOWED) : error;
    }
  });
}

function differenceIn(step: string, name: string, first: unknown, second: unknown): GraftError | null {
  const path = firstDifference(name, first, second);
  if (path === null) return null;
  return new GraftError("NOT_DETERMINISTIC", `two runs of one log differ in ${path} after ${step}`, { step, path });
}

/**
 * Returns the path of the first difference between two values, or null. The order of an object's keys counts too,
 * because a handler can observe it.
 */
function firstDifference(path: string, first: unknown, second: unknown): string | null {
  if (first === second) return null;
  const areArrays = Array.isArray(first) && Array.isArray(second);
  if (!areArrays && !(isRecord(first) && isRecord(second))) return path;
  const entries = Object.entries(first as object);
  const others = Object.entries(second as object);
  if (entries.length !== others.length || entries.some(([key], at) => key !== others[at]?.[0])) return path;
  for (const [at, [key, value]] of entries.entries()) {
    const inner = firstDifference(areArrays ? `${path}[${key}]` : `${path}.${key}`, value, others[at]?.[1]);
    if (inner !== null) return inner;
  }
  return null;
}
