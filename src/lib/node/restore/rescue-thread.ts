/**
 * Chooses the thread in which a rescue runs. A node's worker has about four times the stack of the main
 * thread, so a state machine module is run in a worker with a node's limits. The rescue can then apply every
 * command that the node could.
 */
import { proxy, wrap } from "comlink";
import nodeEndpoint from "comlink/dist/umd/node-adapter.js";
import { causedError, GraftError } from "../../errors.ts";
import type { BackupProgress } from "../../operations/backup/arguments.ts";
import { isMachineDefinition } from "../../service/typed-machine/definition.ts";
import { machineUrl } from "../state-machine-module.ts";
import { thrownByWorker } from "../worker/error-transfer.ts";
import { startWorker } from "../worker/start-worker.ts";
import { withPreloads } from "../worker/thread-flags.ts";
import {
  checkedRescueOptions,
  isConfirmed,
  type RescueOptions,
  type RescueOutcome,
  type RescuePlan,
  rescueFolder,
} from "./rescue.ts";

interface RescueJob {
  readonly dataDir: string;
  readonly stateMachine: string;
  readonly maxTtlMs: number | undefined;
}

/** The callbacks of the caller, as the worker sees them. */
interface Caller {
  confirm(plan: RescuePlan): Promise<boolean>;
  onProgress(progress: BackupProgress): Promise<void>;
}

export async function runRescue(dataDir: string, given?: RescueOptions): Promise<RescueOutcome> {
  const options = checkedRescueOptions(dataDir, given);
  const { stateMachine, maxTtlMs } = options;
  if (stateMachine === undefined || isMachineDefinition(stateMachine)) return rescueFolder(dataDir, options);
  return rescueInWorker({ dataDir, stateMachine: machineUrl(stateMachine), maxTtlMs }, options);
}

/** A callback that throws ends the worker wherever it is. That is safe, because a rescue may be cut off at any time. */
async function rescueInWorker(job: RescueJob, options: RescueOptions): Promise<RescueOutcome> {
  const worker = startWorker("rescue.js", { name: "rescue" });
  try {
    return await new Promise<RescueOutcome>((resolve, reject) => {
      let hasStarted = false;
      const die = (cause: unknown): void => reject(workerDied(job, cause, hasStarted));
      worker.on("error", die);
      worker.on("exit", (code) => die(`its thread exited with code ${code}`));
      let hasFailed = false;
      const fail = (error: unknown): false => {
        hasFailed = true;
        reject(error);
        return false;
      };
      const caller: Caller = {
        confirm: async (plan) => !hasFailed && isConfirmed(options, plan).catch(fail),
        async onProgress(progress) {
          hasStarted = true;
          try {
            if (!hasFailed) options.onProgress?.(progress);
          } catch (error) {
            fail(error);
          }
        },
      };
      const perform = wrap<typeof performRescue>(nodeEndpoint(worker));
      perform(job, proxy(caller)).then(resolve, (reason) => reject(thrownByWorker(reason)));
    });
  } finally {
    await worker.terminate();
  }
}

/** The worker ran out of memory, or the module or a preload ended it. */
function workerDied({ stateMachine: file }: RescueJob, cause: unknown, hasStarted: boolean): GraftError {
  const error = causedError("MACHINE_UNUSABLE", `the rescue with ${file} stopped`, cause, { file });
  if (hasStarted) return error;
  const { message, values } = withPreloads("rescue", error);
  return new GraftError(error.code, message, values, { cause });
}

/** Runs in the worker. It returns after the caller has seen the last progress. */
export async function performRescue({ dataDir, ...options }: RescueJob, caller: Caller): Promise<RescueOutcome> {
  let reported = Promise.resolve();
  const outcome = await rescueFolder(dataDir, {
    ...options,
    confirm: (plan) => caller.confirm(plan),
    onProgress: (progress) => {
      reported = caller.onProgress(progress);
    },
  });
  await reported;
  return outcome;
}
