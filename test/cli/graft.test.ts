/** The `graft` command: what every subcommand has, how one is selected, and flags from the environment. */
import { describe, expect, test } from "vitest";
import type { EnvVars } from "../../src/cli/args/env-vars.ts";
import { switchFlag, valueFlag } from "../../src/cli/args/flags.ts";
import { GivenValues } from "../../src/cli/args/given-values.ts";
import { allowedText } from "../../src/cli/args/usage.ts";
import { runCommand } from "../../src/cli/framework/command.ts";
import { select } from "../../src/cli/main.ts";
import { loadSubcommands, type SubcommandName } from "../../src/cli/subcommands.ts";
import { LANGUAGES } from "../../src/i18n/language.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import { FakeStream, jsonLines } from "./fake-environment.ts";

/** Runs `graft` in this process. Use it only for command lines that start nothing, such as --help or a usage error. */
async function graft(line: string, env: EnvVars = {}) {
  const { command, program, args } = await select(line === "" ? [] : line.split(" "));
  expect(command.parse(args, env).type).not.toBe("run");
  const stdout = new FakeStream();
  const stderr = new FakeStream();
  const code = await runCommand(command, { args, env, stdout, stderr, nowMs: () => 0 }, program);
  return { code, out: stdout.text, errors: stderr.text };
}

/** As in a shell, single quotes keep an argument together. */
async function parse(line: string, env: EnvVars = {}) {
  const words = Array.from(line.matchAll(/'([^']*)'|[^ ]+/g), ([word, quoted]) => quoted ?? word);
  const { command, args } = await select(words);
  return command.parse(args, env);
}

const HAN = /\p{Script=Han}/u;
const subcommands = await loadSubcommands();

describe.each(subcommands)("graft $name", ({ name, command }) => {
  test.each(LANGUAGES)(
    "has a summary line, accepts --json, and has a help text with every flag and a valid example, in the language %s",
    async (language) => {
      const translate = translatorFor(language);
      const summary = translate(`summary.${name as SubcommandName}`);
      expect(summary).toMatch(language === "zh" ? HAN : /^[a-z][ -~]+$/);
      expect((await graft(`--lang ${language} --help`)).out).toContain(summary);

      const { code, out } = await graft(`${name} --help --lang ${language}`);
      expect([code, HAN.test(out)]).toEqual([0, language === "zh"]);
      expect(out).not.toMatch(/undefined|\{[a-z]+\}|graft-(node|kv|members|cluster)/);
      for (const flag of command.flags ?? []) expect(out).toContain(`--${flag.name}`);
      for (const flag of command.flags ?? [])
        if (flag.value !== null) expect(allowedText(translate, flag.name, command.flags), flag.name).toMatch(/./);

      const examples = out.split(`${translate("help.examples")}\n`)[1]?.split("\n\n")[0] ?? "";
      expect(examples).toContain(`  graft ${name}`);
      for (const example of examples.split("\n")) {
        const [typed = ""] = example.trim().split(/ {2}| [>|] /);
        const line = typed.replace(`graft ${name}`, `${name} --json`);
        expect(await parse(line), line).toMatchObject({ type: "run", json: true });
      }
    },
  );
});

const modes = subcommands.flatMap(({ name, modes }) => modes.map((command) => ({ name, mode: command.mode, command })));

describe.each(modes)("graft $name $mode", ({ name, mode, command }) => {
  const option = mode?.split(" ")[0];

  test.each(LANGUAGES)(
    "has a help text with every flag and an example of this mode, in the language %s",
    async (language) => {
      const translate = translatorFor(language);
      const { code, out } = await graft(`${name} --lang ${language} ${option} --help`);
      expect([code, HAN.test(out)]).toEqual([0, language === "zh"]);
      expect(out).not.toMatch(/undefined|\{[a-z]+\}/);
      for (const flag of command.flags ?? []) expect(out).toContain(`--${flag.name}`);
      const example = out.split(`${translate("help.examples")}\n  graft `)[1]?.split("  ")[0] ?? "";
      expect((await select(example.split(" "))).command.mode).toBe(mode);
      expect(await parse(example)).toMatchObject({ type: "run" });
    },
  );

  test("points to its own help after wrong usage", async () => {
    const { code, errors } = await graft(`${name} --bogus=1 ${option}`);
    expect([code, errors]).toEqual([2, expect.stringContaining(`See graft ${name} ${option} --help.`)]);
  });
});

test.each([
  ["cluster 5", { values: { problem: "unexpectedArgument", value: "5" } }],
  ["node --data d 5", { values: { problem: "unexpectedArgument", value: "5" } }],
  ["status 5", { values: { problem: "badArguments" } }],
  ["simulate --scenario a b", { error: { code: "INVALID_OPTION" } }],
])(
  "`graft %s` reports its extra argument as a usage error, in the JSON format documented for that command",
  async (line, json) => {
    expect(jsonLines((await graft(`${line} --json`)).out)).toMatchObject([json]);
  },
);

test("graft simulate takes a seed of more than ten digits", async () => {
  expect(await parse("simulate --seed 1700000000000")).toMatchObject({ settings: { seed: 1_700_000_000_000 } });
});

describe("a word that people guess", () => {
  test.each([
    ["kv set a 1", "put"],
    ["kv rm a", "delete"],
    ["kv delete a --recursive", "--prefix"],
    ["job unpause report", "resume"],
    ["limits get", "show"],
    ["members transfer n2", "lead"],
    ["namespaces add shop", "create"],
    ["clients kick alice", "evict"],
    ["put a 1", "kv put"],
    ["resume report", "job resume"],
    ["cluster --nodes 5", "--size"],
    ["node --nodes=5", "--size"],
    ["bench --size 5", "--nodes"],
    ["simulate --size 5", "--nodes"],
    ["timing --size 5", "--nodes"],
    ["--server h status", "--nats"],
  ])("in %j is refused with the hint %s, in both languages", async (line, hint) => {
    expect(await graft(line)).toEqual({ code: 2, out: "", errors: expect.stringContaining(`did you mean ${hint}?`) });
    expect((await graft(`--lang zh ${line}`)).errors).toContain(`是不是想写 ${hint}？`);
    expect(jsonLines((await graft(`--json ${line}`)).out)).toMatchObject([{ values: { suggestion: hint } }]);
  });

  test.each([
    ["members revive n2", "run graft node there again"],
    ["restart", "run graft node there again"],
    ["unlock a", "graft clients evict"],
  ])("in %j gets advice, and not the nearest spelling", async (line, advice) => {
    expect(jsonLines((await graft(`${line} --json`)).out)).toMatchObject([
      { message: expect.stringContaining(advice), values: { suggestion: null } },
    ]);
  });

  const commands = subcommands.flatMap(({ command, modes }) => [command, ...modes]);

  test.each([
    ["--cluster", "name"],
    ["--server", "nats"],
    ["--data-dir", "data"],
  ])("such as %s leads to --%s in every command that has this flag", (guess, name) => {
    for (const command of commands.filter(({ flags }) => flags?.some((flag) => flag.name === name)))
      expect(command.parse([guess, "x"], {}), command.name).toMatchObject({ problem: { suggestion: `--${name}` } });
  });

  test("is never a name that its command has, and leads only to a subcommand that exists", () => {
    for (const { flags = [], subcommands: forms = [], synonyms = {} } of commands) {
      const options = flags.flatMap((flag) => [flag.name, ...(flag.synonyms ?? [])]);
      expect(options).toEqual([...new Set(options)]);
      const names = forms.map(({ name }) => name);
      for (const [guess, meant] of Object.entries(synonyms)) {
        expect(names).not.toContain(guess);
        expect(names).toContain(meant.split(" ")[0]);
      }
    }
  });
});

describe("the selection of a subcommand", () => {
  test.each([
    ["", "graft: no command was given; the commands are cluster, node, "],
    ["lcok a --ttl 5s -- job", 'graft: there is no command "lcok"; did you mean lock? See graft --help.'],
    ["memb list --lang zh", "是不是想写 members"],
    ["constructor", 'there is no command "constructor"'],
    ["kv wach", 'graft kv: there is no command "wach"; did you mean watch? See graft kv --help.'],
    ["lock a job", "the syntax of this command is: graft lock NAME -- PROGRAM [ARG...]."],
    ["lock a --shared --limit 2 -- job", "--shared cannot be combined with --limit"],
    ["lock -- a job", "the syntax of this command is"],
    ["lock a --ttl 2s --grace 1001ms -- job", '--grace cannot be "1001ms"; allowed: a time from 0 to half of --ttl'],
    ["elect a --ttl 10 -- job", '--ttl cannot be "10"; allowed: a time from 1s to 24h'],
    ["bench failvoer", "did you mean failover?"],
    ["bench failover --case crush", '--case cannot be "crush"; allowed: one or more of crash, kill'],
    ["bench transfer --rtt 5ms", "--rtt has no meaning for transfer"],
    ["bench --lease 1s", "See graft bench --help."],
    ["kv get a --ttl 1s", "--ttl has no meaning for get"],
  ])("the command line %j exits with 2, and says what is wrong", async (line, message) => {
    expect(await graft(line)).toEqual({ code: 2, out: "", errors: expect.stringContaining(message) });
  });

  test("a mistyped subcommand is reported as JSON too", async () => {
    expect(jsonLines((await graft("kvv get a --json")).out)).toMatchObject([{ values: { suggestion: "kv" } }]);
  });

  test.each(["--name node --json kv get a", "ｋｖ　get a --name node --json"])(
    "the command line %j selects the subcommand kv",
    async (line) => {
      expect(await parse(line)).toMatchObject({ json: true, settings: { name: "node", request: { key: "a" } } });
    },
  );

  test("help COMMAND prints the help of that command", async () => {
    expect(await graft("help lock")).toEqual(await graft("lock --help"));
  });
});

describe("flags from the environment", () => {
  const DATA = { GRAFT_DATA: "d" };

  test.each<[string, EnvVars, object]>([
    [
      "node",
      { ...DATA, GRAFT_NAME: "a", GRAFT_JOIN: "true", NATS_URL: "h:1" },
      { dataDir: "d", name: "a", raft: { join: true }, nats: { servers: ["h:1"] } },
    ],
    ["node --name b --data e", { ...DATA, GRAFT_NAME: "not a name" }, { dataDir: "e", name: "b" }],
    [
      "node",
      { ...DATA, GRAFT_NAME: "", GRAFT_JOIN: "0", GRAFT_SIZE: "5\r" },
      { name: "graft", size: 5, raft: { join: false } },
    ],
    ["node --protocol graft", { ...DATA, GRAFT_LOG_LEVEL: "info" }, { raft: null }],
    ["node", { ...DATA, GRAFT_VERSION: "1", GRAFT_HELP: "1", GRAFT_CI: "1" }, { dataDir: "d" }],
    ["cluster", { NATS_URL: "h:1", GRAFT_SEED: "x", GRAFT_TLSFIRST: "1" }, { nats: null, chaos: null }],
    ["cluster", { GRAFT_NATS: "h:1" }, { nats: { servers: ["h:1"] } }],
    ["cluster --broker embedded", { GRAFT_NATS: "h:1" }, { nats: null }],
    [
      "kv put a 1",
      { GRAFT_TTL: "5s", GRAFT_FILE: "f", GRAFT_CONSISTENCY: "x" },
      { request: { ttlMs: null, value: { text: "1" } } },
    ],
    ["kv put a 1", { GRAFT_KV_TTL: "5s" }, { request: { ttlMs: 5000 } }],
    ["kv cas a 1 --absent", { GRAFT_EXPECT: "7" }, { request: { revision: null } }],
    [
      "lock a -- job --ttl 1s",
      { GRAFT_TTL: "8s", GRAFT_FENCING_TOKEN: "7", GRAFT_TOKEN: "x" },
      {
        ttlMs: 8000,
        graceMs: 2000,
        argv: ["job", "--ttl", "1s"],
        security: expect.toSatisfy((given) => !("token" in given)),
      },
    ],
    [
      "simulate --seed 3",
      { GRAFT_SEED: "2", GRAFT_SEEDS: "9", GRAFT_NO_SHRINK: "1" },
      { seed: 3, seeds: 9, shrink: false },
    ],
  ])("are combined with the command line `%s` when the environment is %j", async (line, env, settings) => {
    expect(await parse(line, env)).toMatchObject({ type: "run", settings });
  });

  test.each(["members list", "simulate"])("%s takes --json and --lang from the environment", async (line) => {
    const env = { GRAFT_JSON: "1", GRAFT_LANG: "zh", LANG: "C" };
    expect(await parse(line, env)).toMatchObject({ json: true, language: "zh" });
    expect(await parse(`${line} --lang en`, env)).toMatchObject({ language: "en" });
  });

  test.each<[string, EnvVars, string]>([
    ["node", { ...DATA, GRAFT_SIZE: "many" }, 'GRAFT_SIZE cannot be "many"; allowed: a whole number from 1 to 99'],
    ["node", { ...DATA, GRAFT_JOIN: "maybe" }, 'GRAFT_JOIN cannot be "maybe"; allowed: 1, true'],
    ["locks", { GRAFT_LANG: "xx" }, 'GRAFT_LANG cannot be "xx"'],
    ["simulate", { GRAFT_NODES: "9" }, 'GRAFT_NODES cannot be "9"; allowed: a whole number from 3 to 7'],
    ["locks", { GRAFT_NATS: "http://me:s3cret@h" }, "GRAFT_NATS cannot be"],
  ])("the error for a bad value names the variable (command: %s, environment: %j)", async (line, env, message) => {
    const { code, errors } = await graft(line, env);
    expect([code, errors, errors.includes("s3cret")]).toEqual([2, expect.stringContaining(message), false]);
  });

  test("the environment cannot set --yes or --force, and a GRAFT_PORT that holds a Kubernetes service URL is ignored", () => {
    const flags = [switchFlag("yes"), switchFlag("force"), valueFlag("port", "PORT")];
    const given = (env: EnvVars) => flags.map(({ name }) => new GivenValues(new Map(), flags, env).get(name));
    expect(given({ GRAFT_YES: "1", GRAFT_FORCE: "1", GRAFT_PORT: "80" })).toEqual([undefined, undefined, "80"]);
    expect(given({ GRAFT_PORT: "tcp://10.0.0.1:80" })).toEqual([undefined, undefined, undefined]);
  });
});
