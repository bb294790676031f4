/** The path of the benchmark program, which some benchmarks start again as a process or thread (`BENCH_PROCESSES`). */
import { fileURLToPath } from "node:url";

/** Tests run the sources, but must start the built program. */
export const BENCH_PROGRAM = fileURLToPath(
  import.meta.url.endsWith(".ts") ? new URL("../dist/bench.js", import.meta.url) : import.meta.url,
);
