/**
 * A seed gives the same run on any host, number of threads and version of Node. `.ci/run` compares the versions
 * themselves, and these tests check the operations in which they could differ.
 */
import { createHash } from "node:crypto";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { power, Rng } from "../../../../src/lab/rng.ts";
import { Trace } from "../../../../src/lab/simulator/environment/trace.ts";
import { runCampaign } from "../../../../src/lab/simulator/search/campaign.ts";
import { bareCode, type Source, sourcesUnder } from "../../../style/sources.ts";

// Threads get their seeds in batches of two, so three seeds make one full batch and one shorter batch.
test("the same seeds have the same traces on one thread and on two", { timeout: 1_200_000 }, async () => {
  const hashes: string[] = [];
  for (const threads of [1, 2]) {
    const campaign = await runCampaign({ from: 501, count: 3, nodes: null, threads, onProgress: () => undefined });
    hashes.push(campaign.traceHash);
  }
  expect(new Set(hashes).size).toBe(1);
});

describe("deterministic arithmetic", () => {
  test("power() agrees with the ** operator up to rounding", () => {
    const exponent = fc.nat({ max: 2 ** 32 - 1 }).map((bits) => bits / 2 ** 32);
    fc.assert(
      fc.property(fc.double({ min: 1e-9, max: 1e9, noNaN: true }), exponent, (base, part) => {
        const expected = base ** part;
        expect(Math.abs(power(base, part) - expected)).toBeLessThanOrEqual(expected * 1e-13);
      }),
    );
  });

  test("random floats have the same bits on every platform", () => {
    const rng = new Rng("every machine");
    const hash = createHash("sha256");
    for (let round = 0; round < 10_000; round++) {
      const thrown = [rng.scaled(0.001, 5_000), rng.between(-3, 7), rng.below(9), rng.chance(0.3) ? 1 : 0];
      const bytes = new DataView(new ArrayBuffer(8 * thrown.length));
      for (const [place, value] of thrown.entries()) bytes.setFloat64(8 * place, value, true);
      hash.update(new Uint8Array(bytes.buffer));
    }
    expect(hash.digest("hex").slice(0, 32)).toBe("e4420e40b553464c6253ace26d63f4df");
  });
});

describe("the scan of the source code for nondeterministic operations", () => {
  /** Matches operations whose rounding or ordering depends on the JavaScript engine, its version or the locale. */
  const LEFT_OPEN =
    /\bMath\.(pow|exp|expm1|log|log2|log10|log1p|a?sinh?|a?cosh?|a?tanh?|atan2|cbrt|hypot)\b|\*\*(?! ?\d)|\b(localeCompare|Intl|toLocale\w*)\b/;

  /** Matches the one use of `**` with a variable exponent that is allowed, because a whole power of two is exact. */
  const EXACT = /\b2 \*\* earlierWaits\b/;

  const leftOpen = ({ path, text }: Source): string[] =>
    bareCode(text)
      .split("\n")
      .flatMap((line, place) =>
        LEFT_OPEN.test(line.replace(EXACT, "")) ? [`${path}:${place + 1}: ${line.trim()}`] : [],
      );

  test("finds no operation in simulated code whose result may differ between versions of Node", () => {
    const folders = [
      ...[
        "client/session",
        "node/bootstrap",
        "node/server",
        "node/transport",
        "raft",
        "storage",
        "store/keys",
        "wire",
      ].map((name) => `lib/${name}`),
      ...["checkers", "faults", "scenario", "simulator", "workload"].map((name) => `lab/${name}`),
    ];
    const files = [
      "src/lab/rng.ts",
      ...["simulated", "simulated-cluster", "trial"].map((name) => `src/lab/timing/${name}.ts`),
    ];
    const sources = [
      ...folders.flatMap((folder) => sourcesUnder(`src/${folder}`)),
      ...sourcesUnder("src/lab").filter(({ path }) => files.includes(path)),
    ];
    expect(sources.length).toBeGreaterThan(100);
    expect(sources.flatMap(leftOpen)).toEqual([]);
  });

  test.each(["const a = b ** c;", "Math.exp(a)", "names.sort((a, b) => a.localeCompare(b))", "new Intl.Collator()"])(
    "reports %s",
    (text) => {
      expect(leftOpen({ path: "simulator/x.ts", text })).toHaveLength(1);
    },
  );

  test("accepts the ** operator between two numeric literals", () => {
    expect(leftOpen({ path: "simulator/x.ts", text: "const a = 2 ** 32;" })).toEqual([]);
  });
});

describe("the hash of a trace", () => {
  const hashOf = (emit: (trace: Trace, at: (ms: number) => void) => void): string => {
    let nowMs = 1;
    const trace = new Trace(() => nowMs, null);
    emit(trace, (ms) => {
      nowMs = ms;
    });
    return trace.digest();
  };
  const frame = Uint8Array.of(1, 2, 3);
  const plain = hashOf((trace) => trace.frame("n1", "n2", frame));

  test.each<[string, (trace: Trace, at: (ms: number) => void) => void]>([
    [
      "another moment, however close",
      (trace, at) => {
        at(1 + Number.EPSILON);
        trace.frame("n1", "n2", frame);
      },
    ],
    ["another sender", (trace) => trace.frame("n3", "n2", frame)],
    ["another receiver", (trace) => trace.frame("n1", "n3", frame)],
    ["names cut elsewhere", (trace) => trace.frame("n1n", "2", frame)],
    ["another byte", (trace) => trace.frame("n1", "n2", Uint8Array.of(1, 2, 4))],
    [
      "one frame more",
      (trace) => {
        trace.frame("n1", "n2", frame);
        trace.frame("n1", "n2", frame);
      },
    ],
    ["a line", (trace) => trace.write("\u0001\u0002\u0003")],
  ])("changes with %s", (_, emit) => {
    expect(hashOf(emit)).not.toBe(plain);
  });

  test("covers many frames, and frames that are larger than the hash buffer", () => {
    const large = new Uint8Array(100_000).fill(7);
    const twice = (last: number): string =>
      hashOf((trace) => {
        for (let round = 0; round < 3_000; round++) trace.frame("n1", "n2", frame);
        trace.frame("n1", "n2", large);
        trace.frame("n1", "n2", Uint8Array.of(last));
      });
    expect(twice(1)).toBe(twice(1));
    expect(twice(1)).not.toBe(twice(2));
    large[99_999] = 8;
    expect(twice(1)).not.toBe(hashOf((trace) => trace.frame("n1", "n2", large)));
  });

  test("is the same whether or not the lines are printed", () => {
    const lines: string[] = [];
    const trace = new Trace(
      () => 1,
      (line) => lines.push(line),
    );
    trace.frame("n1", "n2", frame);
    expect(trace.digest()).toBe(plain);
    expect(lines).toEqual(["1.000 n1 > n2 3 55bc801d"]);
  });
});
