import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { FLAGS } from "../../../src/cli/args/flags.ts";
import { type UsageProblem, usageMessage } from "../../../src/cli/args/usage.ts";
import { CLUSTER_COMMAND } from "../../../src/cli/commands/cluster/command.ts";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { runSentinelCommand } from "../commands.ts";
import { FakeEnvironment } from "../fake-environment.ts";

const ENGLISH = { LANG: "en_US.UTF-8" };
const CHINESE = { LANG: "zh_CN.UTF-8" };

function settingsOf(...args: string[]) {
  const invocation = CLUSTER_COMMAND.parse(args, ENGLISH);
  if (invocation.type !== "run") throw new Error(JSON.stringify(invocation));
  return invocation.settings;
}

function misuseOf(args: readonly string[], env = ENGLISH) {
  const invocation = CLUSTER_COMMAND.parse(args, env);
  if (invocation.type !== "misused") throw new Error(`understood: ${JSON.stringify(invocation)}`);
  return invocation;
}

describe("valid arguments of graft cluster", () => {
  test("without options, the cluster is named graft, uses the embedded broker, and has no time limit", () => {
    expect(CLUSTER_COMMAND.parse([], ENGLISH)).toEqual({
      type: "run",
      language: "en",
      json: false,
      settings: {
        size: null,
        layout: null,
        name: "graft",
        nats: null,
        clusterKeyFile: null,
        dashboardPort: null,
        broker: "embedded",
        port: 0,
        dataDir: null,
        timing: DEFAULT_TIMING,
        snapshotEvery: 100_000,
        featureLevel: 4,
        record: false,
        chaos: null,
        durationMs: null,
        logLevel: "warn",
        prompt: true,
      },
    });
  });

  test("every option is parsed into its setting", () => {
    const args =
      "--size 5 --name zy_cluster --broker nats-server --port 4333 --data ./d --election-timeout 150-300 --heartbeat 30 " +
      "--snapshot-every 500 --feature-level 4 --record --chaos rough --seed 7 --history h.jsonl --duration 2m --json --log-level debug --no-prompt --dashboard 8080 --lang zh";
    expect(CLUSTER_COMMAND.parse(args.split(" "), ENGLISH)).toEqual({
      type: "run",
      language: "zh",
      json: true,
      settings: {
        size: 5,
        layout: null,
        name: "zy_cluster",
        nats: null,
        clusterKeyFile: null,
        broker: "nats-server",
        port: 4333,
        dataDir: "./d",
        timing: { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 30, earlyStartStepMs: 10 },
        snapshotEvery: 500,
        featureLevel: 4,
        record: true,
        chaos: { level: "rough", seed: 7, historyFile: "h.jsonl" },
        durationMs: 120_000,
        logLevel: "debug",
        dashboardPort: 8080,
        prompt: false,
      },
    });
  });

  test("a value may follow an equals sign", () => expect(settingsOf("--size=7").size).toBe(7));
  test("the last value of a repeated option wins", () => expect(settingsOf("--size", "3", "--size", "5").size).toBe(5));
  test("the minimum and the maximum of --size are accepted", () => {
    expect(settingsOf("--size", "1").size).toBe(1);
    expect(settingsOf("--size", "99").size).toBe(99);
  });
  test("the minimum and the maximum of --snapshot-every are accepted", () => {
    expect(settingsOf("--snapshot-every", "100").snapshotEvery).toBe(100);
    expect(settingsOf("--snapshot-every", "1000000000").snapshotEvery).toBe(1_000_000_000);
  });
  test("a heartbeat of exactly a third of the minimum election timeout is accepted", () =>
    expect(settingsOf("--election-timeout", "12-24", "--heartbeat", "4").timing.heartbeatMs).toBe(4));

  test.each([
    ["nats://127.0.0.1:4222", ["nats://127.0.0.1:4222"]],
    ["localhost", ["localhost"]],
    ["n1:4222, tls://n2.example:4223", ["n1:4222", "tls://n2.example:4223"]],
    ["[::1]:4222", ["[::1]:4222"]],
    ["nats://user:secret@host:4222/", ["nats://user:secret@host:4222/"]],
  ])("--nats %s is accepted", (text, urls) => expect(settingsOf("--nats", text).nats).toEqual({ servers: urls }));

  test.each([
    [["--help"]],
    [["-h"]],
    [["--size", "0", "--help"]],
    [["--nonsense", "--help"]],
    [["--size", "--help"]],
    [["--version", "--help"]],
  ])("%j asks for help", (args) =>
    expect(CLUSTER_COMMAND.parse(args, CHINESE)).toEqual({ type: "help", language: "zh" }),
  );

  test("--version takes precedence over invalid arguments", () =>
    expect(CLUSTER_COMMAND.parse(["--size", "0", "--version"], ENGLISH)).toEqual({ type: "version", language: "en" }));
});

const badValues: [string, string[]][] = [
  ["feature-level", ["0", "1", "2", "3", "5", "x"]],
  ["snapshot-every", ["99", "0", "x", "1e6", "-100", "1000000001", "100.5"]],
  ["size", ["0", "x", "100", "3.5", "-1", "1e1", "0x3", " 3", "三", "99999999999"]],
  ["name", ["a.b", "a b", "集群", "n".repeat(65), "a\n", "*"]],
  [
    "nats",
    ["http://h:1", "nats://", ":4222", "nats://h:99999", "nats://h/x", "a,,b", ",", "h h", "nats://h?x", "h\tx"],
  ],
  ["broker", ["mosquitto", "embed"]],
  ["data", ["a\0b"]],
  ["election-timeout", ["500", "500-", "-1000", "a-b", "1-2-3", "1-2s", "500 1000", "0-5", "2-9", "500-3600001"]],
  ["heartbeat", ["0", "x", "-5", "1.5", "100us", "3600001"]],
  ["duration", ["10", "s", "0s", "-1s", "1M", "1y", "1e3s", "501h", "0.2ms", "30m1h", "toString"]],
  ["log-level", ["loud", "loud"]],
  ["lang", ["fr", "fr_FR", "english"]],
];

describe("invalid arguments of graft cluster", () => {
  test.each(badValues.flatMap(([option, values]) => values.map((value) => [option, value] as const)))(
    "the error for --%s %j names the option, the value and what is allowed, in English and in Chinese",
    (option, value) => {
      const { problem } = misuseOf([`--${option}=${value}`]);
      expect(problem).toEqual({ type: "badValue", option, value });
      for (const language of ["en", "zh"] as const) {
        const message = usageMessage(translatorFor(language), problem);
        expect(message).toContain(`--${option}`);
        expect(message).toContain("--help");
        expect(message).toMatch(language === "en" ? /allowed: \S/ : /应为/);
        if (/^[ -~]+$/.test(value)) expect(message).toContain(value);
        expect(message).not.toMatch(/\n|\{|\p{Cc}/u);
      }
    },
  );

  test.each([
    ["--siz", "--size"],
    ["--szie", "--size"],
    ["--sizes=3", "--size"],
    ["--size3", "--size"],
    ["-size", "--size"],
    ["--nat", "--nats"],
    ["--log", "--log-level"],
    ["--loglevel", "--log-level"],
    ["--election", "--election-timeout"],
    ["--electiontimeout", "--election-timeout"],
    ["--durations", "--duration"],
    ["--JSON", null],
    ["--frobnicate", null],
    ["-x", null],
    ["--__proto__", null],
    ["--toString", null],
    ["--no-json", null],
  ])("the error for the unknown option %s suggests %s", (arg, suggestion) => {
    const option = arg.split("=")[0];
    expect(misuseOf([arg]).problem).toEqual({ type: "unknownOption", option, suggestion });
  });

  test("the suggestion for a mistyped option is part of the error message", () => {
    const problem: UsageProblem = { type: "unknownOption", option: "--siz", suggestion: "--size" };
    expect(usageMessage(translatorFor("en"), problem)).toBe(
      "there is no option --siz; did you mean --size? See graft-cluster --help.",
    );
    expect(usageMessage(translatorFor("zh"), problem)).toBe(
      "没有 --siz 这个选项，是不是想写 --size？详见 graft-cluster --help。",
    );
  });

  test.each([[["3"]], [["--size", "3", "5"]], [["--json", "yes"]], [["--", "x"]]])(
    "an unexpected positional argument is refused: %j",
    (args) => {
      const { problem } = misuseOf(args);
      expect(problem).toEqual({ type: "unexpectedArgument", value: args.at(-1) });
    },
  );

  test.each(FLAGS.filter(({ value }) => value !== null).map(({ name }) => name))(
    "--%s without a value is refused",
    (name) => {
      const missing = { type: "missingValue", option: name };
      expect(misuseOf([`--${name}`]).problem).toEqual(missing);
      expect(misuseOf([`--${name}=`]).problem).toEqual(missing);
      expect(misuseOf([`--${name}`, "--json"]).problem).toEqual(missing);
      expect(usageMessage(translatorFor("en"), misuseOf([`--${name}`]).problem)).toMatch(/needs a value: \S/);
    },
  );

  test("if --json stands where an option's value is missing, the error is printed as JSON", () => {
    expect(misuseOf(["--size", "--json"]).json).toBe(true);
    expect(misuseOf(["--size", "json"]).json).toBe(false);
  });

  test("a value given to a switch is refused", () =>
    expect(misuseOf(["--json=yes"]).problem).toEqual({ type: "unexpectedValue", option: "json", value: "yes" }));

  test.each(["1000-500", "500-500"])(
    "the election timeout range %s is refused because its minimum is not below its maximum",
    (value) => expect(misuseOf(["--election-timeout", value]).problem).toEqual({ type: "timeoutsReversed", value }),
  );

  test("a heartbeat above a third of the minimum election timeout is refused, even the default one, and the error gives the limit", () => {
    const problem = { type: "heartbeatTooSlow", heartbeatMs: 167, minMs: 500, limitMs: 166 };
    expect(misuseOf(["--heartbeat", "167"]).problem).toEqual(problem);
    expect(settingsOf("--heartbeat", "166").timing.heartbeatMs).toBe(166);
    expect(misuseOf(["--election-timeout", "150-300"]).problem).toMatchObject({ heartbeatMs: 100, limitMs: 50 });
  });

  test("--nats cannot be combined with --broker, even if --broker names the default", () =>
    expect(misuseOf(["--nats", "localhost", "--broker", "embedded"]).problem).toEqual({ type: "natsAndBroker" }));

  test("--nats is refused together with --port", () =>
    expect(misuseOf(["--nats", "localhost", "--port", "4222"]).problem).toEqual({ type: "natsAndPort" }));

  test("a bad --lang is reported in the language of the environment", () => {
    expect(misuseOf(["--lang", "fr"], CHINESE).language).toBe("zh");
    expect(misuseOf(["--lang", "fr"], ENGLISH).language).toBe("en");
    expect(misuseOf(["--lang", "zh", "--size", "0"], ENGLISH).language).toBe("zh");
  });

  test("control characters in a value are escaped in the message", () => {
    const { problem } = misuseOf(["--name", "\x1b[31mred"]);
    expect(usageMessage(translatorFor("en"), problem)).toContain("\\x1b[31mred");
  });

  test("a very long value is truncated in the message", () =>
    expect(usageMessage(translatorFor("en"), misuseOf(["--name", "x".repeat(9999)]).problem).length).toBeLessThan(300));

  test("the parser never throws on random arguments, and never accepts a size below 1", () => {
    const word = fc.oneof(
      fc.string(),
      fc.constantFrom(...FLAGS.map(({ name }) => `--${name}`), "--", "-", "3", "500-1000", "10s"),
    );
    fc.assert(
      fc.property(fc.array(word, { maxLength: 6 }), (args) => {
        const invocation = CLUSTER_COMMAND.parse(args, ENGLISH);
        if (invocation.type === "run") expect(invocation.settings.size ?? 1).toBeGreaterThanOrEqual(1);
        if (invocation.type === "misused") expect(usageMessage(translatorFor("zh"), invocation.problem)).not.toBe("");
      }),
    );
  });
});

test.each([
  ["--lang", "fr"],
  ["--creds", "/no/such/file"],
])("the invalid option %s %s is refused in --sentinel mode, with exit code 2", async (option, value) => {
  const { environment, stderr } = new FakeEnvironment({ args: ["--sentinel", "--nats", "127.0.0.1:1", option, value] });
  expect(await runSentinelCommand({ ...environment, wallMs: () => 0 })).toBe(2);
  expect(stderr.text).toContain(option.slice(2));
});
