/**
 * A host on which the true value of every figure is known. Time is virtual, and each process uses a fixed share of a
 * core and a fixed amount of memory. A whole benchmark runs here in a fraction of a second.
 */
import childProcess from "node:child_process";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { performance as nodePerformance } from "node:perf_hooks";
import timersPromises from "node:timers/promises";
import { afterEach, beforeEach, expect, vi } from "vitest";
import * as jobs from "../../bench/clusters/job-process.ts";
import * as scratch from "../../bench/clusters/scratch.ts";
import { benchTranslatorFor } from "../../bench/harness/messages.ts";
import { BenchRecorder, type Recorded } from "../../bench/harness/record.ts";
import { BENCH_PROCESSES } from "../../bench/registry.ts";
import * as memory from "../../src/lab/cluster/memory.ts";
import { realClock } from "../../src/lib/platform/real-clock.ts";
import * as libraryTimers from "../../src/lib/platform/timers.ts";
import { requestOf } from "./request.ts";

/** What a process uses. Two fifths of its CPU time are spent in the kernel. */
export interface ProcessUsage {
  corePercent: number;
  residentMib: number;
  peakMib?: number;
}

/** The processes of the host by their ids. This process starts each test with 25% of a core and 240 MiB. */
export const processes = new Map<number, ProcessUsage>();

/** Returns the id of a new process. No real process has such an id. */
export function addProcess(usage: ProcessUsage): number {
  const pid = 10_000_000 + processes.size;
  processes.set(pid, usage);
  return pid;
}

const timers = new Map<number, Promise<void>>();

/** All waits that end at the same time share a timer, so that thousands of concurrent calls stay cheap. */
export function elapse(ms: number): Promise<void> {
  const dueMs = performance.now() + ms;
  if (!timers.has(dueMs)) timers.set(dueMs, new Promise((resolve) => setTimeout(resolve, ms)));
  return timers.get(dueMs);
}

function cpuUsageOf(pid: number): NodeJS.CpuUsage {
  const usedUs = (processes.get(pid).corePercent / 100) * performance.now() * 1000;
  return { user: (3 * usedUs) / 5, system: (2 * usedUs) / 5 };
}

/** `proc(5)` defines both formats. */
function procFile(pid: number, name: string): string {
  const { residentMib, peakMib = residentMib } = processes.get(pid);
  const kib = (mib: number): number => Math.round(mib * 1024);
  if (name === "status") return `VmHWM:\t${kib(peakMib)} kB\nVmRSS:\t${kib(residentMib)} kB\n`;
  const { user, system } = cpuUsageOf(pid);
  return `${pid} (a node) S 1 1 1 0 -1 0 0 0 0 0 ${user / 10_000} ${system / 10_000} 0 0 20 0 1 0`;
}

/** Replaces a function of one of Node's modules, also for the files that have imported it by name. */
export function replaceBuiltin(module: object, name: string, replacement: (...args) => unknown): void {
  vi.spyOn(module, name).mockImplementation(replacement);
  syncBuiltinESMExports();
}

/** Runs the jobs of a benchmark in this process, where they see the virtual host. */
function runJobsHere(): void {
  let report = (_result): void => undefined;
  vi.spyOn(jobs, "serveJob").mockImplementation((work) => work(report) as Promise<never>);
  vi.spyOn(jobs, "runJob").mockImplementation((name, job, _signal, onResult) => {
    report = onResult;
    return BENCH_PROCESSES[name]([JSON.stringify(job)]);
  });
}

/** Changes fields of all further jobs, so that they have less to do. `onStart` is called before each of them. */
export function changeJobs(changes: object, onStart = (): void => undefined): void {
  const runJob = vi.mocked(jobs.runJob);
  const runHere = runJob.getMockImplementation();
  runJob.mockImplementation((name, job, signal, onResult) => {
    onStart();
    return runHere(name, { ...job, ...changes }, signal, onResult);
  });
}

/** Fake timers alone reach neither Node's modules nor the library, which keeps real time on purpose. */
function useVirtualTime(): void {
  vi.useFakeTimers({ now: 0 });
  // The clock does not start at 0, so that a time that should be a difference stands out.
  vi.advanceTimersByTime(1_000_000);
  timers.clear();
  replaceBuiltin(timersPromises, "setTimeout", elapse);
  // A spy would record each of the many calls.
  nodePerformance.now = performance.now;
  vi.spyOn(realClock, "nowMs").mockImplementation(performance.now);
  vi.spyOn(realClock, "at").mockImplementation((atMs, callback) => {
    const timer = setTimeout(callback, atMs - performance.now());
    return { cancel: () => clearTimeout(timer) };
  });
  vi.spyOn(libraryTimers, "setTimeout").mockImplementation(setTimeout);
  vi.spyOn(libraryTimers, "clearTimeout").mockImplementation(clearTimeout);
}

function useVirtualProcesses(): void {
  processes.clear();
  processes.set(process.pid, { corePercent: 25, residentMib: 240 });
  vi.spyOn(process, "cpuUsage").mockImplementation((before = { user: 0, system: 0 }) => {
    const { user, system } = cpuUsageOf(process.pid);
    return { user: user - before.user, system: system - before.system };
  });
  const { readFileSync } = fs;
  replaceBuiltin(fs, "readFileSync", (path, options) => {
    const [, pid, name] = /^\/proc\/(\d+)\/(\w+)$/.exec(String(path)) ?? [];
    return pid === undefined ? readFileSync(path, options) : procFile(Number(pid), name);
  });
  for (const name of ["fork", "spawn"])
    replaceBuiltin(childProcess, name, () => {
      throw new Error(`the test has no script for ${name}`);
    });
}

/** Makes each test of the file run on a fresh virtual host, on which each random moment is the middle of its range. */
export function useVirtualHost(): void {
  let folder = "";
  beforeEach(() => {
    folder = fs.mkdtempSync(join(tmpdir(), "graft-bench-test-"));
    // Jobs leave their folders to the exit of their process, and these jobs have none.
    vi.spyOn(scratch, "Scratch").mockImplementation(
      class {
        path = folder;
        remove = () => undefined;
      } as never,
    );
    vi.spyOn(Math, "random").mockReturnValue(0.5);
    vi.spyOn(memory, "tuneGarbageCollection").mockReturnValue();
    useVirtualTime();
    useVirtualProcesses();
    runJobsHere();
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.useRealTimers();
    Reflect.deleteProperty(nodePerformance, "now");
    syncBuiltinESMExports();
    fs.rmSync(folder, { recursive: true });
  });
}

/** Lets virtual time pass until `work` settles. */
export async function finished<T>(work: Promise<T>): Promise<T> {
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  work.then(settle, settle);
  while (!isSettled) await vi.advanceTimersToNextTimerAsync();
  return work;
}

/** Gives each figure by its name, as a text with four digits and its unit. A distribution shows its median. */
export const figuresOf = (cases: readonly Recorded[]): Record<string, string> =>
  Object.fromEntries(
    cases.map((one) => [one.name, `${Number(("rate" in one ? one.rate : one.p50).toPrecision(4))} ${one.unit}`]),
  );

/** Runs a command line of `npm run bench`. `tookMs` is the virtual time of the whole run. */
export async function measure(line: string) {
  const { bench, options } = requestOf(...line.split(" "));
  const record = new BenchRecorder();
  const progress: number[] = [];
  const notes: unknown[] = [];
  const startedMs = performance.now();
  await finished(
    bench.run({
      options,
      record,
      signal: new AbortController().signal,
      progress: (done, of) => progress.push(done / of),
      note: (text) => notes.push(text),
    }),
  );
  const cases = record.recorded;
  // Users copy the name of a row from the English table into `--fail-if-worse`, which looks for it in the case's name.
  for (const { name, label } of cases) expect(name).toContain(label?.(benchTranslatorFor("en")).row ?? "");
  return { bench, options, cases, figures: figuresOf(cases), progress, notes, tookMs: performance.now() - startedMs };
}
