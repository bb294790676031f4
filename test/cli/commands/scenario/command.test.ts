/** `--scenario`: its arguments, its output and its exit code. */
import { describe, expect, test } from "vitest";
import type { BackendVerdict } from "../../../../src/cli/commands/scenario/command.ts";
import type { Scenario } from "../../../../src/lab/scenario/language/syntax.ts";
import { type ErrorCode, GraftError } from "../../../../src/lib/errors.ts";
import { runScenarioCommand } from "../../commands.ts";

const FILES: Readonly<Record<string, string>> = {
  "good.scenario": "# a story\ncluster of 3\nwait leader\ncrash leader\n",
  "seeded.scenario": "cluster of 1, seed 9\nwait leader\n",
  "other/seeded.scenario": "cluster of 1\nwait leader\n",
  "bad.scenario": "cluster of 3\ncrsh leader\n",
  "held.scenario": "cluster of 3\nwait leader\ndrop held RequestVote\n",
  "formed.scenario": "cluster of 3, formed by themselves\nwait leader\n",
};

type Options = Parameters<Parameters<typeof runScenarioCommand>[0]["play"]>[1];

function setup(args: readonly string[], failure: BackendVerdict["failure"] = null, isTTY = false) {
  const out: string[] = [];
  const errors: string[] = [];
  const written = new Map<string, string>();
  const played: { scenario: Scenario; seed: number }[] = [];
  const run = () =>
    runScenarioCommand({
      args,
      backend: "simulator",
      env: { LANG: "C" },
      stdout: { write: (text) => out.push(text) },
      stderr: { write: (text) => errors.push(text), isTTY },
      readFile: async (path) => FILES[path] ?? Promise.reject(new Error("ENOENT: no such file")),
      writeFile: async (path, text) => void written.set(path, text),
      play: async (scenario, { seed, onLine, onStatement }: Options) => {
        played.push({ scenario, seed });
        onLine?.("0.000 n1 starts");
        for (const statement of scenario.statements) onStatement?.(statement, 1_500);
        return { seed, failure, warnings: [], simulatedMs: 1_234, traceHash: "ab" };
      },
    });
  return { out, errors, written, played, run };
}

const FAILURE = { line: 4, text: "crash leader", atMs: 1_000, type: "nobody", node: "leader" } as const;

describe("npm run simulate -- --scenario", () => {
  test("plays a file, and says that it passed", async () => {
    const { run, out, errors, played } = setup(["--scenario", "good.scenario", "--seed", "7"]);
    expect(await run()).toBe(0);
    expect(out.join("")).toBe("good.scenario: passed; 2 statements, 1.2 s of virtual time, lease 450 ms\n");
    expect(errors).toEqual([]);
    expect(played).toMatchObject([{ seed: 7, scenario: { nodes: 3 } }]);
  });

  test.each([
    [[], 9],
    [["--seed", "1"], 1],
  ])("uses the seed in the scenario file unless --seed is given (options %j, seed %i)", async (options, seed) => {
    const { run, played } = setup(["--scenario", "seeded.scenario", ...options]);
    expect([await run(), played]).toMatchObject([0, [{ seed }]]);
  });

  test.each([
    [["seeded.scenario"], 9],
    [["seeded.scenario", "good.scenario"], null],
  ])(
    "reports a seed in the JSON summary only if all scenarios used the same seed (files %j, seed %s)",
    async (files, seed) => {
      const { run, out } = setup([...files.map((file) => `--scenario=${file}`), "--json"]);
      await run();
      expect(JSON.parse(out.at(-1))).toMatchObject({ seed });
    },
  );

  test("says on the standard error which key takes long to check, also with --json", async () => {
    const errors: string[] = [];
    await runScenarioCommand({
      args: ["--scenario", "good.scenario", "--json"],
      backend: "simulator",
      env: { LANG: "C" },
      stdout: { write: () => true },
      stderr: { write: (text) => errors.push(text), isTTY: false },
      readFile: async (path) => FILES[path],
      writeFile: async () => undefined,
      play: async (_, { seed, onLongSearch }: Options) => {
        onLongSearch?.("load-3");
        return { seed, failure: null, warnings: [], simulatedMs: 1, traceHash: "ab" };
      },
    });
    expect(errors).toEqual([expect.stringMatching(/^good.scenario: still checking whether the operations on load-3 /)]);
  });

  test("--html writes the replays of all scenarios to one file, each under a name of its own", async () => {
    const files = ["--scenario", "seeded.scenario", "--scenario", "other/seeded.scenario"];
    const { run, out, written } = setup([...files, "--html", "out.html", "--json"]);
    expect(await run()).toBe(0);
    expect(JSON.parse(out.at(-1))).toMatchObject({ scenarios: 2, failures: 0, html: "out.html" });
    const replays = JSON.parse(/id="replays">(.*?)<\/script>/.exec(written.get("out.html"))[1]);
    expect(replays.map(({ name }) => name)).toEqual(["seeded", "seeded-2"]);
  });

  test("--html refuses to overwrite the scenario", async () => {
    const { run, errors, written } = setup(["--scenario", "good.scenario", "--html", "./good.scenario"]);
    expect([await run(), written.size]).toEqual([2, 0]);
    expect(errors.join("")).toContain("--html would overwrite ./good.scenario");
  });

  test.each(["--scenario --help", "--scenario good.scenario --help"])(
    "prints its help for the arguments %s, and plays nothing",
    async (line) => {
      const { run, out, played } = setup(line.split(" "));
      expect([await run(), played]).toEqual([0, []]);
      expect(out.join("")).toContain("--trace");
    },
  );

  test("exits with 1 on a failure, and prints the line and the command that traces it", async () => {
    const { run, errors } = setup(["--scenario=good.scenario"], FAILURE);
    expect(await run()).toBe(1);
    expect(errors.join("")).toBe(
      "good.scenario:4: failed after 1.000 s: crash leader\n  There is no leader now.\n  (lease 450 ms)\n" +
        "  To see every event: npm run simulate -- --scenario good.scenario --seed 1 --trace trace.txt\n",
    );
  });

  test("exits with 2 and plays nothing if any file has a syntax error", async () => {
    const { run, errors, played } = setup(["--scenario", "good.scenario", "--scenario", "bad.scenario"]);
    expect(await run()).toBe(2);
    expect(errors.join("")).toMatch(/^bad\.scenario:2:1: expected a statement/);
    expect(played).toEqual([]);
  });

  test.each<[string[], RegExp]>([
    [["--scenario"], /--scenario needs a value: a file/],
    [["--scenario", "nowhere"], /nowhere cannot be read: ENOENT/],
    [["--scenario", "good.scenario", "--seeds", "3"], /no option --seeds; did you mean --seed\?/],
    [["--scenario", "good.scenario", "more"], /unexpected argument "more"/],
    [["--scenario", "good.scenario", "--seed", "x"], /--seed cannot be "x"/],
    [["--scenario", "good.scenario", "--trace"], /--trace needs a value: a file/],
    [["--scenario", "--json"], /--scenario needs a value/],
    [["--scenario", "good.scenario", "--json=yes"], /--json takes no value/],
    [["--scenario", "good.scenario", "--lang", "fr"], /--lang cannot be "fr".* en or zh/],
    [["--scenario", "good.scenario", "--lang"], /--lang needs a value: en or zh/],
    [["--scenario", "good.scenario", "--seed"], /--seed needs a value/],
    [["--scenario", "good.scenario", "--scenario", "good.scenario", "--trace", "t"], /one scenario/],
  ])("refuses %s", async (args, message) => {
    const { run, errors, played } = setup(args);
    expect(await run()).toBe(2);
    expect(errors.join("")).toMatch(message);
    expect(played).toEqual([]);
  });

  test("prints one line of JSON per scenario and a summary with --json", async () => {
    const { run, out } = setup(["--scenario", "good.scenario", "--scenario", "good.scenario", "--json"], FAILURE);
    expect(await run()).toBe(1);
    const [first, , summary] = out.map((line): unknown => JSON.parse(line));
    expect(first).toEqual({
      scenario: "good.scenario",
      seed: 1,
      failure: FAILURE,
      warnings: [],
      statements: 2,
      leaseMs: 450,
      simulatedMs: 1_234,
      traceHash: "ab",
    });
    expect(summary).toEqual({ scenarios: 2, failures: 2, seed: 1 });
  });

  test("prints a usage error as JSON with --json", async () => {
    const { run, out } = setup(["--scenario", "good.scenario", "--seed", "x", "--json"]);
    expect(await run()).toBe(2);
    expect(JSON.parse(out.join(""))).toMatchObject({ error: { code: "INVALID_OPTION" } });
  });

  test("writes the trace, shows its progress on a terminal, and follows --lang zh", async () => {
    const { run, out, errors, written } = setup(
      ["--scenario", "good.scenario", "--trace", "t", "--lang", "zh"],
      null,
      true,
    );
    expect(await run()).toBe(0);
    expect(written.get("t")).toBe("0.000 n1 starts\n");
    expect(errors).toEqual(["  1.500 s  3: wait leader\n", "  1.500 s  4: crash leader\n"]);
    expect(out.join("")).toMatch(/good\.scenario：通过/);
  });

  test("prints its options and exit codes with --help", async () => {
    const { run, out } = setup(["--scenario", "x", "--help"]);
    expect(await run()).toBe(0);
    expect(out.join("")).toMatch(/--scenario FILE .*\n(.*\n)*Exit codes: 0/);
  });
});

describe("graft-cluster --scenario", () => {
  const live = (args: readonly string[], failure: BackendVerdict["failure"] | GraftError = null) => {
    const out: string[] = [];
    const errors: string[] = [];
    const places: unknown[] = [];
    const run = () =>
      runScenarioCommand({
        args,
        backend: "live",
        env: { LANG: "C" },
        stdout: { write: (text) => out.push(text) },
        stderr: { write: (text) => errors.push(text) },
        readFile: async (path) => FILES[path] ?? "",
        writeFile: async () => undefined,
        play: async (_, { nats, broker, seed }) => {
          if (failure instanceof GraftError) throw failure;
          places.push({ nats, broker });
          return { seed, failure, warnings: [], elapsedMs: 2_345 };
        },
      });
    return { out, errors, places, run };
  };

  test("plays a file on the chosen broker, and says how long it took", async () => {
    const { run, out, places } = live(["--scenario", "good.scenario", "--broker", "nats-server"]);
    expect(await run()).toBe(0);
    expect(out.join("")).toBe("good.scenario: passed; 2 statements, 2.3 s, lease 450 ms\n");
    expect(places).toEqual([{ nats: null, broker: "nats-server" }]);
  });

  test("passes on the servers of --nats and the credentials", async () => {
    const { run, places } = live(["--scenario", "good.scenario", "--nats", "127.0.0.1:4222", "--user", "ann"]);
    expect(await run()).toBe(0);
    expect(places).toMatchObject([{ nats: { servers: [expect.stringContaining("127.0.0.1:4222")], user: "ann" } }]);
  });

  test.each([
    ["held.scenario", /^held\.scenario:3: only the simulator can do this .*: drop held RequestVote\n$/],
    ["formed.scenario", /^formed\.scenario:1: only the simulator can do this .*formed by themselves\n$/],
  ])(
    "refuses %s, which only the simulator can play, with the line and the reason, and plays no scenario",
    async (file, message) => {
      const { run, errors, places } = live(["--scenario", "good.scenario", "--scenario", file]);
      expect(await run()).toBe(2);
      expect(errors.join("")).toMatch(message);
      expect(errors.join("")).toContain(`(graft simulate --scenario ${file})`);
      expect(places).toEqual([]);
    },
  );

  test.each<[ErrorCode, number]>([
    ["INVALID_OPTION", 2],
    ["NATS_UNREACHABLE", 1],
  ])("turns the start error %s into the exit code %i", async (code, exitCode) => {
    const { run } = live(["--scenario", "good.scenario"], new GraftError(code, "no"));
    expect(await run()).toBe(exitCode);
  });

  test("suggests no replay in the simulator when a live run fails", async () => {
    const { run, errors } = live(["--scenario", "good.scenario"], FAILURE);
    expect(await run()).toBe(1);
    expect(errors.join("")).not.toMatch(/simulate/);
  });

  test.each<[string[], RegExp]>([
    [["--broker", "redis"], /--broker cannot be "redis"/],
    [["--user", "ann"], /--user/],
    [["--nats", "127.0.0.1:4222", "--user"], /--user needs a value/],
    [["--nats", "127.0.0.1:4222", "--broker", "embedded"], /--nats/],
    [["--trace", "t"], /no option --trace/],
  ])("refuses %s", async (args, message) => {
    const { run, errors, places } = live(["--scenario", "good.scenario", ...args]);
    expect(await run()).toBe(2);
    expect(errors.join("")).toMatch(message);
    expect(places).toEqual([]);
  });
});
