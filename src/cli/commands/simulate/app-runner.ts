/**
 * Loads the module of `--app` where its seeds will run. That is a pool of threads, unless the module is TypeScript and
 * its loader works only in the main thread, as tsx does on some versions of Node.
 */
import { Console } from "node:console";
import { existsSync } from "node:fs";
import { Writable } from "node:stream";
import type { ModuleOutcome, ModuleTask } from "../../../../workers/application-tasks.ts";
import type { Language } from "../../../i18n/language.ts";
import { applicationTranslator } from "../../../lab/simulator/application/story.ts";
import { emptyTally } from "../../../lab/simulator/application/tally.ts";
import { simulationPool } from "../../../lab/simulator/search/pool.ts";
import { codeOf, reasonOf } from "../../../lib/errors.ts";
import { isInstanceOf } from "../../../lib/thrown-value.ts";

export interface AppRunner extends Required<ModuleTask["range"]> {
  readonly isInMainThread: boolean;
  /** How many seeds may be under way at once. */
  readonly concurrency: number;
  /** A text says why the module cannot be used. */
  trySeed(seed: number): Promise<ModuleOutcome | string>;
  close(): Promise<void>;
}

/** Receives what the application writes to its console. */
type Print = (output: string) => void;

const TYPESCRIPT_FILE = /\.[cm]?tsx?\b/;

/** @throws the reason why the module cannot be loaded */
export async function openAppRunner(
  task: ModuleTask,
  threads: number,
  print: Print,
  language: Language,
): Promise<AppRunner> {
  try {
    return await openInPool(task, threads, print);
  } catch (error) {
    // A JavaScript file may import TypeScript, and then the error names that.
    if (!existsSync(task.file) || !TYPESCRIPT_FILE.test(`${task.file} ${reasonOf(error)}`)) throw error;
  }
  try {
    return await openInMainThread(task, print);
  } catch (error) {
    const isFromLoader =
      isInstanceOf(error, SyntaxError) || /^ERR_(UNKNOWN_FILE|UNSUPPORTED|MODULE)_/.test(codeOf(error));
    if (!isFromLoader) throw error;
    const [reason] = reasonOf(error).split("\n");
    throw new Error(applicationTranslator(language)("typeScript", { reason: reason ?? "", file: task.file }));
  }
}

async function openInPool(task: ModuleTask, threads: number, print: Print): Promise<AppRunner> {
  const pool = simulationPool<object, never>(threads);
  for (const { stdout } of pool.threads) stdout.unpipe().setEncoding("utf8").on("data", print).resume();
  try {
    const range: Required<ModuleTask["range"]> = await pool.run(task, { name: "seedsOfModuleInThread" });
    return {
      ...range,
      isInMainThread: false,
      concurrency: 4 * threads,
      trySeed: (seed) =>
        pool.run({ ...task, seed }, { name: "trySeedOfModule" }).catch((error: unknown) => endedThread(seed, error)),
      close: () => pool.destroy(),
    };
  } catch (error) {
    await pool.destroy();
    throw error;
  }
}

/** An endless loop or a lack of memory can end a thread in the middle of a seed. */
const endedThread = (seed: number, error: unknown): ModuleOutcome => ({
  tally: { ...emptyTally(), seeds: 1 },
  failed: { seed, reason: "error", who: "thread", error: reasonOf(error), events: [] },
});

async function openInMainThread(task: ModuleTask, print: Print): Promise<AppRunner> {
  const { seedsOfModule, trySeedOfModule } = await import("../../../../workers/application-tasks.ts");
  const ownConsole = globalThis.console;
  const stdout = new Writable({
    write(chunk, _encoding, done): void {
      print(String(chunk));
      done();
    },
  });
  globalThis.console = new Console({ stdout, stderr: process.stderr });
  const close = async (): Promise<void> => {
    globalThis.console = ownConsole;
  };
  try {
    const range = await seedsOfModule(task);
    return {
      ...range,
      isInMainThread: true,
      concurrency: 1,
      trySeed: (seed) => trySeedOfModule({ ...task, seed }),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
