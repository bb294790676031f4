/**
 * What the processes of a benchmark share: the cluster's name, and the program that starts them (`BENCH_PROCESSES`).
 */
import { fileURLToPath } from "node:url";

export const CLUSTER = "bench";

/** Tests run the sources, but must start the built program. */
export const BENCH_PROGRAM = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "../../dist/bench.js" : "./bench.js", import.meta.url),
);
