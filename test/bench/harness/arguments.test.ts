import { describe, expect, test } from "vitest";
import { BenchUsageError, OWNERS, parse } from "../../../bench/harness/arguments.ts";
import { BENCH_CATALOGS, benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { BENCHES } from "../../../bench/registry.ts";

function problem(...args: string[]): string {
  try {
    parse(args, BENCHES, "en");
  } catch (error) {
    if (error instanceof BenchUsageError) return error.describe(benchTranslatorFor("en"));
    throw error;
  }
  return "none";
}

function options(...args: string[]) {
  const parsed = parse(args, BENCHES, "en");
  if (parsed.help) throw new Error("help");
  return parsed;
}

describe("the command line of the benchmarks", () => {
  test("accepts --broker together with --peers", () => {
    expect(options("failover", "--peers", "graft", "--broker", "nats-server").options.broker).toBe("nats-server");
  });

  test("gives each benchmark its own defaults", () => {
    for (const [name, bench] of Object.entries(BENCHES)) {
      const { options: own } = options(name);
      expect(own).toMatchObject({ trials: bench.trials, nodes: bench.nodes, broker: "embedded", cases: bench.cases });
    }
  });

  test("parses the given options", () => {
    expect(
      options("failover", "--trials", "7", "--case", "kill,crash", "--broker=nats-server", "--out", "x"),
    ).toMatchObject({
      name: "failover",
      out: "x",
      options: { trials: 7, cases: ["crash", "kill"], broker: "nats-server" },
    });
    expect(options("commit", "--nodes", "3,5,3", "--outstanding", "1,16").options).toMatchObject({
      nodes: [3, 5],
      outstanding: [1, 16],
    });
    expect(parse(["--help", "--lang", "zh"], BENCHES, "en")).toEqual({ help: true, language: "zh" });
  });

  test.each([
    [[], "name a benchmark. Available: election"],
    [["failver"], 'there is no benchmark "failver". Did you mean failover?'],
    [["zzz"], 'there is no benchmark "zzz". Available: election'],
    [["__proto__"], 'there is no benchmark "__proto__"'],
    [["election", "commit"], '"commit": run one benchmark at a time'],
    [["election", "--trails", "3"], 'there is no option "--trails". Did you mean --trials?'],
    [["election", "-n", "3"], 'there is no option "-n"'],
    [["election", "--trials"], "--trials needs a value"],
    [["election", "--trials", "--json"], "--trials needs a value"],
    [["election", "--trials", "0"], '--trials "0": expected 1'],
    [["election", "--trials", "1e3"], '--trials "1e3": expected 1'],
    [["election", "--nodes", "3,100"], '--nodes "100": expected 1'],
    [["scale", "--nodes", "1,3,5"], '--nodes "1": expected 3'],
    [["election", "--nodes", "3,5"], "--nodes 3,5: this benchmark takes one number"],
    [["election", "--json=yes"], "--json takes no value"],
    [["election", "--lang", "de"], '--lang "de": expected en, zh'],
    [["failover", "--case", "crush"], '--case "crush": expected crash'],
    [["failover", "--broker", "redis"], '--broker "redis": expected embedded, nats-server'],
    [["scale", "--broker", "embedded"], "--broker does not apply to scale, only to election"],
    [["endurance", "--trials", "5"], "--trials does not apply to endurance, only to election"],
    [["commit", "--peers", "go"], '--peers "go": expected graft, etcd, jetstream'],
    [["commit", "--peers", "etcd", "--nodes", "3,5"], "--nodes 3,5: with --peers it takes one number"],
    [["commit", "--peers", "etcd", "--value-bytes", "1,2"], "--value-bytes 1,2: with --peers it takes one number"],
    [["commit", "--peers", "etcd", "--case", "put"], "--case cannot be combined with --peers"],
    [["election", "--out", ""], "--out is empty"],
  ])("refuses %j, and says what is allowed", (args, expected) => {
    expect(problem(...args)).toContain(expected);
  });

  test("assigns options only to benchmarks that exist", () => {
    expect(
      Object.values(OWNERS)
        .flat()
        .filter((name) => !Object.hasOwn(BENCHES, name)),
    ).toEqual([]);
  });
});

describe("the messages of the benchmark command", () => {
  const placeholders = (text: string): string[] =>
    [...text.matchAll(/\{([A-Za-z0-9]+)\}/g)].map(([, name]) => name ?? "").sort();

  test("exist in both languages, with the same placeholders", () => {
    expect(Object.keys(BENCH_CATALOGS.zh)).toEqual(Object.keys(BENCH_CATALOGS.en));
    for (const [key, text] of Object.entries(BENCH_CATALOGS.en))
      expect([
        key,
        placeholders(Object.entries(BENCH_CATALOGS.zh).find(([other]) => other === key)?.[1] ?? ""),
      ]).toEqual([key, placeholders(text)]);
  });

  test("list every benchmark and the same options in the help of both languages", () => {
    const named = (text: string): string[] => text.match(/--[a-z-]+/g) ?? [];
    expect(named(BENCH_CATALOGS.zh.help)).toEqual(named(BENCH_CATALOGS.en.help));
    for (const name of Object.keys(BENCHES)) {
      expect(BENCH_CATALOGS.en.help).toContain(`\n  ${name} `);
      expect(BENCH_CATALOGS.zh.help).toContain(`\n  ${name} `);
    }
  });
});
