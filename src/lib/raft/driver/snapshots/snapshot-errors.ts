/** Classifies the errors that a node survives while it writes or reads a snapshot. Any other error stops the node. */
import { type GraftError, isGraftError } from "../../../errors.ts";

export const isDiskFull = (error: unknown): error is GraftError => isGraftError(error) && error.code === "DISK_FULL";

/** Returns whether the error only fails the snapshot that is being written. */
export const isRecoverable = (error: unknown): error is GraftError =>
  isDiskFull(error) || (isGraftError(error) && error.code === "SNAPSHOT_FAILED");

export const isDamage = (error: unknown): error is GraftError => isGraftError(error) && error.code === "LOG_DAMAGED";
