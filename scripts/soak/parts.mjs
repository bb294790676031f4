// The parts of a soak. A job is a shell command that holds everything that is needed to repeat it.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { readCatalogue } from "../../test/mutants/catalogue.mjs";
import { ROOT } from "../project.mjs";

/** The live tests that run for minutes at their full size. */
const CAMPAIGNS = [
  "backup-cost.alone",
  "broker-fuzz.live",
  "chaos.live",
  "coordination.live",
  "increments.live",
  "kill-nine.live",
  "namespace-flood.alone",
  "random-crashes.live",
  "server-kills.live",
  "why-sample.alone",
].map((name) => `test/long/${name}.release.test.ts`);

const VITEST = "node node_modules/vitest/vitest.mjs run --mode soak";
const NEWEST_NODE = "npx --yes --package node@latest --";
const SEEDS_PER_JOB = 100;

/** The seed chooses where a list begins, so soaks that are too short for all of it cover different parts. */
const rotated = (items, seed) => items.map((_, at) => items[(seed + at) % items.length]);

const batches = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));

/** Node.js 20 cannot import TypeScript, so the table of profiles is compiled first. */
async function profileNames() {
  const entryPoints = [join(ROOT, "src/lab/simulator/faults/profiles.ts")];
  const { outputFiles } = await build({ entryPoints, bundle: true, format: "esm", write: false });
  return (await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`)).PROFILE_NAMES;
}

function* seedJobs(profiles, seed) {
  for (let job = 0; ; job++) {
    const seeds = `--seed ${seed + job * SEEDS_PER_JOB} --seeds ${SEEDS_PER_JOB}`;
    yield `npm run -s simulate -- --faults ${profiles[(seed + job) % profiles.length]} ${seeds}`;
  }
}

/** The parts with long jobs come first. The seeds never run out, so they take all the time that is left. */
export async function soakParts(seed) {
  const files = readdirSync(join(ROOT, "test"), { recursive: true })
    .map((path) => `test/${path.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(".test.ts") && !CAMPAIGNS.includes(path))
    .sort();
  const live = files.filter((path) => /\.(live|alone)\./.test(path));
  const computed = files.filter((path) => !live.includes(path));
  const testJobs = (vitest, paths, size) =>
    batches(rotated(paths, seed), size).map((batch) => `TEST_SEED=${seed} ${vitest} ${batch.join(" ")}`);
  const mutants = rotated(readCatalogue(), seed).map(({ name }) => name);
  const mutantJobs = batches(mutants, 8).map((names) => `npm run -s test:mutants -- --only ${names.join(",")}`);
  return [
    { name: "the model at depth 12", share: 1, jobs: ["npm run -s simulate -- --model --depth 12"] },
    { name: "live campaigns at full size", share: 3, jobs: testJobs(VITEST, CAMPAIGNS, 1) },
    { name: "live tests on the newest Node.js", share: 3, jobs: testJobs(`${NEWEST_NODE} ${VITEST}`, live, 6) },
    { name: "units and simulations at full size", share: 2, jobs: testJobs(VITEST, computed, 20) },
    { name: "mutants", share: 3, jobs: mutantJobs },
    { name: "fresh seeds", share: 5, jobs: seedJobs(await profileNames(), seed) },
  ];
}
