/** The default destination of a node's log. All nodes of a process share its limit. */
import { LogLimit } from "../platform/log-limit.ts";
import { writeToStderr } from "../platform/stderr.ts";
import { droppedLinesWarning } from "./json-log.ts";

/** Created at the first line, because the first use of `process.stderr` changes the mode of a pipe. */
let limit: LogLimit | undefined;

export function toStderr(line: string): void {
  limit ??= new LogLimit(process.stderr, droppedLinesWarning(writeToStderr));
  if (limit.admit()) writeToStderr(line);
}
