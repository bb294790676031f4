/** A client drops what the work of an election, a schedule or a shard throws once its claim is lost or stopping. A test must see it. */
import { once } from "node:events";
import { ClientClaim } from "../../../lib/client/claims/claim.ts";
import type { Grant } from "../../../lib/client/claims/work.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import type { JobOptions } from "../../../lib/client/jobs/job.ts";

type Run = (work: (grant: Grant) => unknown, options?: JobOptions<Grant>) => Promise<void>;
type Report = (error: unknown, isHandled: () => boolean) => void;

/** Jest's failed expectations have no name of their own. */
const isMistake = (error: unknown): boolean =>
  /^(Assertion|Type|Reference)Error$/.test(Object(error).name) || "matcherResult" in Object(error);

/** `isHandled` says whether the error has reached `onError` or the caller, which is known after the current event. */
export function reportDroppedErrors(graft: Graft, report: Report): void {
  const observed =
    (run: Run, isElection: boolean): Run =>
    (work, options) => {
      const onError = options?.onError;
      if (typeof work !== "function" || (onError !== undefined && typeof onError !== "function"))
        return run(work, options);
      const handled = new Set<unknown>();
      const onThrown = (error: unknown, { signal, lost }: Grant): void => {
        if (signal.aborted && [error, Object(error).cause].includes(signal.reason)) return;
        // A job with `onError` expects errors of its own.
        if (onError !== undefined && !isMistake(error)) return;
        if (!isElection || signal.aborted) return report(error, () => handled.has(error));
        // An election rejects with the error, unless its release finds the claim lost.
        for (const { claim } of graft.jobs) {
          if (!(claim instanceof ClientClaim) || claim.lost.signal !== lost) continue;
          void once(lost, "abort")
            .then(() => claim.release())
            .then(() => report(error, () => claim.loss === null));
        }
      };
      const observedWork = async (grant: Grant): Promise<unknown> => {
        try {
          return await work(grant);
        } catch (error) {
          onThrown(error, grant);
          throw error;
        }
      };
      const handle = (error: unknown, grant: Grant): unknown => {
        handled.add(error);
        return onError?.(error, grant);
      };
      return run(observedWork, onError === undefined ? options : { ...options, onError: handle });
    };
  for (const kind of ["election", "schedule", "shards"] as const) {
    const create = graft[kind].bind(graft) as (...args: unknown[]) => { run: Run };
    const createObserved = (...args: unknown[]): object => {
      const job = create(...args);
      return Object.assign(job, { run: observed(job.run.bind(job), kind === "election") });
    };
    Object.assign(graft, { [kind]: createObserved });
  }
}
