// Measures the CPU time of one seed of `simulate`, for the corrected examples/simulated-payments.js. Disks are
// simulated, so nothing syncs. It prints one line of JSON.
//   node bench/throughput/simulate.mjs
import { simulate } from "../../dist/lab.js";
import payments from "../../examples/simulated-payments.js";

const WARM_UP_RUNS = 20;
const RUNS = 100;

process.env.FIXED = "1";
// The application is created once in each run, at the same point of it.
const marksMs = [];
const measured = (context) => {
  const { user, system } = process.cpuUsage();
  marksMs.push((user + system) / 1000);
  return payments(context);
};
await simulate(measured, { seeds: WARM_UP_RUNS + RUNS });

const runsMs = marksMs.slice(1).map((ms, at) => Math.round(ms - marksMs[at]));
const sorted = runsMs.slice(WARM_UP_RUNS, WARM_UP_RUNS + RUNS).sort((a, b) => a - b);
const [p50Ms, p99Ms] = [0.5, 0.99].map((share) => sorted[Math.ceil(share * RUNS) - 1]);
process.stdout.write(`${JSON.stringify({ n: RUNS, p50Ms, p99Ms, firstMs: runsMs[0] })}\n`);
