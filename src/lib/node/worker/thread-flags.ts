/**
 * Decides which flags of Node.js a thread gets, from the command line and from NODE_OPTIONS.
 *
 * A thread keeps the flags of its process, so that a state machine is loaded as in the main thread. The exceptions
 * concern only the main program: with `--inspect-brk` a thread would wait for a debugger for ever, and with
 * `--input-type` it cannot load a file.
 */
import { codeOf, type ErrorValues, reasonOf } from "../../errors.ts";

const MAIN_PROGRAM_ONLY = ["--inspect-brk", "--inspect-brk-node", "--inspect-wait", "--input-type"];
const PRELOADING = ["--require", "-r", "--import", "--loader", "--experimental-loader"];

/** A preload may be a whole program in a `data:` URL. */
const PRELOAD_LENGTH_MAX = 200;

/** A flag, followed by its value if that is a separate word. */
type Flag = readonly string[];

function flagsIn(words: readonly string[]): Flag[] {
  const flags: string[][] = [];
  for (const word of words)
    if (/^"?-/.test(word)) flags.push([word]);
    else flags.at(-1)?.push(word);
  return flags;
}

const nameOf = ([first = ""]: Flag): string => first.replace(/=.*|"/gs, "").replaceAll("_", "-");

/** Spaces separate the words of NODE_OPTIONS, except within double quotes. */
const WORD = /(?:[^ "]|"(?:\\.|[^"\\])*")+/gs;

const typedFlags = (): Flag[] => flagsIn(process.execArgv);
const variableFlags = (): Flag[] => flagsIn(process.env.NODE_OPTIONS?.match(WORD) ?? []);
const allFlags = (): Flag[] => [...variableFlags(), ...typedFlags()];

interface FlagOptions {
  readonly execArgv?: string[];
  readonly env?: Record<string, string>;
}

/**
 * Calls `start` with the options that give its threads their flags. The options are empty if the
 * threads can inherit all flags.
 */
export function withThreadFlags<T>(start: (options: FlagOptions) => T): T {
  const names = allFlags().map(nameOf);
  if (!names.some((name) => MAIN_PROGRAM_ONLY.includes(name))) return start({});
  for (let omitted = MAIN_PROGRAM_ONLY; ; ) {
    try {
      return start(optionsWithout(omitted));
    } catch (error) {
      // Node.js refuses a list with flags for the whole process, such as V8's, and names them.
      // They are in effect anyway.
      const named = codeOf(error) === "ERR_WORKER_INVALID_EXEC_ARGV" ? reasonOf(error).split(/,? /) : [];
      const refused = flagsIn(named)
        .map(nameOf)
        .filter((name) => !omitted.includes(name));
      if (refused.length === 0) throw error;
      omitted = [...omitted, ...refused];
    }
  }
}

function optionsWithout(names: readonly string[]): FlagOptions {
  const kept = (flags: readonly Flag[]): string[] => flags.filter((flag) => !names.includes(nameOf(flag))).flat();
  return { execArgv: kept(typedFlags()), env: { ...process.env, NODE_OPTIONS: kept(variableFlags()).join(" ") } };
}

interface ErrorText {
  readonly message: string;
  readonly values: ErrorValues;
}

/**
 * Adds the thread's name and the process's preloads to an error of a thread's start. Few people
 * expect a preload to run again.
 */
export function withPreloads(thread: string, { message, values }: ErrorText): ErrorText {
  const preloads = allFlags()
    .filter((flag) => PRELOADING.includes(nameOf(flag)))
    .map((flag) => flag.join(" ").slice(0, PRELOAD_LENGTH_MAX))
    .join(", ");
  if (preloads === "") return { message, values };
  const note = `Node.js runs preloads in the thread ${thread} too (${preloads}). A preload that must run only once can check isMainThread`;
  return { message: `${message}. ${note}`, values: { ...values, thread, preloads } };
}
