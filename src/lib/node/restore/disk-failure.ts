/**
 * Adds to a failure of the disk how far a restore or a rescue had come. The same codes otherwise describe a running
 * node, and the advice for a node would be wrong here.
 */
import { GraftError, isGraftError } from "../../errors.ts";

/** These become values of the error. `keptIn` is the subfolder for the old files. */
type RestoreStep =
  | { readonly step: "restore"; readonly folder: string }
  | { readonly step: "copy"; readonly folder: string }
  | { readonly step: "rescue"; readonly folder: string; readonly keptIn: string };

export async function duringStep<T>(step: RestoreStep, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!isGraftError(error) || (error.code !== "DISK_FULL" && error.code !== "STORAGE_FAILED")) throw error;
    const message = `${error.message}; ${outcomeOf(step)}`;
    throw new GraftError(error.code, message, { ...error.values, ...step }, { cause: error.cause });
  }
}

function outcomeOf(at: RestoreStep): string {
  switch (at.step) {
    case "restore":
      return `the restore into ${at.folder} is unfinished, and can be run again`;
    case "copy":
      return `the old files could not be copied, and the node's data in ${at.folder} is unchanged`;
    case "rescue":
      return `the rescue is unfinished, and can be run again. Keep ${at.keptIn}, which may hold the only copy of the data`;
  }
}
