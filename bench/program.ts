/** This very program, which some benchmarks start again as one of their processes or threads (`BENCH_PROCESSES`). */
import { fileURLToPath } from "node:url";

/** Where the sources run, in tests, the built one. */
export const BENCH_PROGRAM = fileURLToPath(
  import.meta.url.endsWith(".ts") ? new URL("../dist/bench.js", import.meta.url) : import.meta.url,
);
