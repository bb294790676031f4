/** The command table: which command the arguments select, and what each command loads. */
import { build, type Plugin } from "esbuild";
import { describe, expect, test } from "vitest";
import { FLAGS } from "../../src/cli/args/flags.ts";
import { CLUSTER_COMMAND } from "../../src/cli/commands/cluster/command.ts";
import { SENTINEL_COMMAND } from "../../src/cli/commands/cluster/sentinel.ts";
import { runCommand } from "../../src/cli/framework/command.ts";
import { loadCommand, type SubcommandName } from "../../src/cli/subcommands.ts";
import { CHAOS_LEVELS } from "../../src/lab/chaos/plan.ts";
import { VERSION } from "../../src/lib/platform/version.ts";
import { runMutantsCommand } from "./commands.ts";
import { FakeStream } from "./fake-environment.ts";

async function run(program: SubcommandName, ...args: string[]) {
  const stdout = new FakeStream();
  const stderr = new FakeStream();
  const code = await runCommand(await loadCommand(program, args), { args, env: {}, stdout, stderr, nowMs: () => 0 });
  return { code, out: stdout.text, errors: stderr.text };
}

describe.each<[SubcommandName, string[], string]>([
  ["cluster", [], "graft-cluster [options]"],
  ["cluster", ["--sentinel"], "graft-cluster --sentinel"],
  ["cluster", ["--scenario=a"], "graft-cluster --scenario"],
  ["node", [], "graft-node [options]"],
  ["kv", [], "graft-kv COMMAND"],
  ["members", [], "graft-members COMMAND"],
  ["simulate", [], "--no-shrink"],
  ["simulate", ["--model"], "Usage: npm run simulate -- --model [options]"],
  ["simulate", ["--replay", "a"], "Usage: npm run simulate -- --replay FILE [options]"],
  ["simulate", ["--sum"], "Usage: npm run simulate -- --sum [options] FILE..."],
  ["simulate", ["--app", "a"], "Usage: npm run simulate -- --app FILE [options]"],
  ["simulate", ["--mutants"], "Usage: npm run simulate -- --mutants [options]"],
  ["simulate", ["--scenario", "a"], "Usage: npm run simulate -- --scenario"],
])("the command %s with the arguments %j", (program, args, helpFragment) => {
  test("prints its help in English and in Chinese", async () => {
    expect(await run(program, ...args, "--help")).toEqual({
      code: 0,
      out: expect.stringContaining(helpFragment),
      errors: "",
    });
    expect((await run(program, ...args, "-h", "--lang", "zh")).out).toMatch(/\p{Script=Han}/u);
  });

  test("prints the version", async () => {
    expect(await run(program, ...args, "--version")).toEqual({ code: 0, out: `${VERSION}\n`, errors: "" });
  });

  test("exits with 2 for an unknown option", async () => {
    expect(await run(program, ...args, "--bogus")).toEqual({
      code: 2,
      out: "",
      errors: expect.stringContaining("--bogus"),
    });
  });
});

test("an option with full-width characters selects its command", async () => {
  expect(await loadCommand("cluster", ["－－sentinel"])).toBe(SENTINEL_COMMAND);
  expect(await loadCommand("cluster", ["--name", "a", "--duration　1s　--sentinel"])).toBe(SENTINEL_COMMAND);
  expect(await loadCommand("cluster", ["--size＝３"])).toBe(CLUSTER_COMMAND);
});

test("the help of --chaos lists exactly the chaos levels that are implemented", () => {
  expect(FLAGS.find(({ name }) => name === "chaos")?.value).toBe(CHAOS_LEVELS.join("|"));
});

test.each([
  [[], "needs a checkout"],
  [["--lang", "zh"], "源码仓库"],
  [["--lang=zh"], "源码仓库"],
])(
  "if the mutation test runner is not installed, --mutants says that it needs a source checkout (arguments: %j)",
  async (args, message) => {
    const stdout = new FakeStream();
    const stderr = new FakeStream();
    const runner = new URL("./no-such-runner.mjs", import.meta.url);
    expect(await runMutantsCommand({ args: ["--mutants", ...args], stdout, stderr, runner })).toBe(2);
    expect(stderr.text).toContain(message);
  },
);

const withoutLazyImports: Plugin = {
  name: "without-lazy-imports",
  setup: (bundler) =>
    bundler.onResolve({ filter: /./ }, ({ kind }) => (kind === "dynamic-import" ? { external: true } : null)),
};

test.each([
  ["kv", "kv/command.ts", "kv/arguments.ts"],
  ["members", "manage/members.ts", "manage/members-arguments.ts"],
])("the command %s imports no module of src/lab", async (_name, commandFile, argumentsFile) => {
  const { metafile } = await build({
    entryPoints: ["src/cli/main.ts", `src/cli/commands/${commandFile}`],
    bundle: true,
    write: false,
    metafile: true,
    outdir: "unused",
    format: "esm",
    platform: "node",
    plugins: [withoutLazyImports],
    packages: "external",
  });
  const inputs = Object.keys(metafile.inputs);
  expect(inputs).toContain(`src/cli/commands/${argumentsFile}`);
  expect(inputs.filter((path) => path.startsWith("src/lab/"))).toEqual([]);
});
