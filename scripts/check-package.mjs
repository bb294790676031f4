// Packs the built package and uses the tarball the way a user would: from ES modules, CommonJS, strict TypeScript and
// the shell. Run `npm run build` first. Installing the tarball needs the npm registry or npm's cache.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkClassNames } from "./check-class-names.mjs";
import { CLIENT_TOOLS, checkClient } from "./check-client.mjs";
import { checkTracedFiles, FILE_TRACER } from "./check-traced.mjs";
import { newProject, node, npm, pack, step, TIMEOUT_MS } from "./packed.mjs";
import { ROOT, readJson, runTool } from "./project.mjs";

const PACKED_BYTES_MAX = 4_500_000;
const INSTALL_SCRIPTS = ["preinstall", "install", "postinstall"];
/** Only this check needs Jest, so it is installed into the project that uses the package. */
const JEST = ["jest@30.5.2", "jest-environment-jsdom@30.5.2"];

/** Returns the path of the tarball. */
function checkedTarball(folder) {
  const { path: tarball, filename, size, files } = pack(folder);
  step(`${filename}: ${size} bytes, ${files.length} files`);
  assert(size < PACKED_BYTES_MAX, `The tarball must be smaller than ${PACKED_BYTES_MAX} bytes.`);
  const paths = files.map(({ path }) => path);
  assert(paths.includes("dist/THIRD-PARTY-NOTICES.txt"), "The licence notices are missing.");
  const { scripts } = readJson(join(ROOT, "package.json"));
  const installScripts = INSTALL_SCRIPTS.filter((name) => name in scripts);
  assert.deepEqual(installScripts, [], "The tarball must work although npm 12 blocks these scripts.");
  assert("prepare" in scripts, "Without the script prepare, Yarn 1 installs an unbuilt package from a git URL.");
  const mapped = paths.filter((path) => path.endsWith(".map")).flatMap((path) => readJson(join(ROOT, path)).sources);
  const dependencies = mapped.filter((source) => source.includes("node_modules"));
  assert.deepEqual(dependencies, [], "The source maps must not cover dependencies.");
  return tarball;
}

function installInto(project, tarball) {
  const nodeTypes = `@types/node@${readJson(join(ROOT, "node_modules/@types/node/package.json")).version}`;
  newProject(project, [tarball, nodeTypes, ...JEST, ...CLIENT_TOOLS, FILE_TRACER]);
}

function useFromJavaScript(project) {
  step("ES modules");
  node(project, "import.mjs");
  step("CommonJS");
  // Node 20.15 cannot require an ES module, so newer versions must not do it either.
  node(project, ...(process.features.require_module ? ["--no-experimental-require-module"] : []), "require.cjs");
}

function useUnderFakeTimers(project) {
  step("fake timers of Vitest");
  runTool("vitest", "vitest", ["run", "--globals", "--testTimeout=60000", "vitest.spec.mjs"], project);
  step("fake timers and jsdom of Jest");
  const jest = [
    "node_modules/jest/bin/jest.js",
    "--detectOpenHandles",
    "--testTimeout=60000",
    "jest.spec.cjs",
    "jsdom.spec.cjs",
  ];
  const { status, stderr } = spawnSync(process.execPath, jest, { cwd: project, encoding: "utf8", timeout: TIMEOUT_MS });
  process.stdout.write(stderr);
  assert.equal(status, 0);
  assert.doesNotMatch(stderr, /open handle|did not exit/);
}

function simulateUnderTestRunners(project) {
  step("simulate under node:test, Vitest and Jest");
  node(project, "--test", "simulate/on-node.mjs");
  runTool("vitest", "vitest", ["run", "--globals", "--testTimeout=120000", "simulate/esm.spec.mjs"], project);
  node(project, "node_modules/jest/bin/jest.js", "--testTimeout=120000", "simulate/commonjs.spec.cjs");
}

function useFromTypeScript(project) {
  step("strict TypeScript without skipLibCheck");
  copyFileSync(join(project, "types.mts"), join(project, "types-commonjs.cts"));
  runTool("typescript", "tsc", ["-p", "tsconfig.strict.json"], project);
  step("the connection type of nats 2.x");
  runTool("typescript", "tsc", ["-p", "tsconfig.nats.json"], project);
}

function runCluster(project) {
  step("graft-cluster --size 3");
  const output = npm(project, "exec", "--no", "--", "graft-cluster", "--size", "3", "--duration", "5s", "--json");
  assert.match(output, /"type":"leaderChange"/);
}

function runGraft(project) {
  step("graft");
  const help = npm(project, "exec", "--no", "--", "graft", "--help");
  assert.match(help, /^ {2}lock /m);
  node(project, "run-graft.mjs");
  const failover = "graft bench failover --case kill --trials 1 --lang en".split(" ");
  assert.match(npm(project, "exec", "--no", "--", ...failover), /^ +voting +\d/m);
}

function runCronExample(project) {
  step("examples/cron.js");
  copyFileSync(join(project, "node_modules/graft-ts/examples/cron.js"), join(project, "cron.mjs"));
  node(project, "run-cron.mjs");
}

const folder = mkdtempSync(join(tmpdir(), "graft-package-"));
try {
  const tarball = checkedTarball(folder);
  checkClassNames();
  runTool("publint", "publint", ["run", tarball, "--strict"]);
  runTool("@arethetypeswrong/cli", "attw", [tarball, "--no-definitely-typed", "--format", "ascii"]);
  const project = join(folder, "project");
  installInto(project, tarball);
  useFromJavaScript(project);
  useUnderFakeTimers(project);
  simulateUnderTestRunners(project);
  useFromTypeScript(project);
  runCluster(project);
  runGraft(project);
  runCronExample(project);
  await checkClient(project, step);
  await checkTracedFiles(project);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
