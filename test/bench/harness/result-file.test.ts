import { describe, expect, test } from "vitest";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { FORMAT, parseResult, type ResultFile, resultText } from "../../../bench/harness/result-file.ts";

function result(): ResultFile {
  const record = new BenchRecorder();
  record.spread("latency", "ms").addAll([1.23456, 2, 3]);
  record.rate("rate", "commits/s", 1000, { better: "more", place: { line: "3 nodes", x: 16 } });
  return {
    format: FORMAT,
    bench: "commit",
    date: "2026-11-23T15:00:00.000Z",
    options: {
      trials: 3,
      nodes: [3],
      broker: "embedded",
      cases: [],
      outstanding: [16],
      connections: [1],
      valueBytes: [256],
      peers: [],
      seconds: 5,
      runs: 1,
    },
    loadBefore: 0.1,
    load: 0.2,
    cores: 2,
    cpu: "2 x a processor",
    release: "1.2.3",
    node: "v20.20.2",
    sync: "fdatasync",
    interrupted: false,
    cases: record.recorded,
  };
}

const changed = (change: object): string => JSON.stringify({ ...result(), ...change });

describe("the result file of a run", () => {
  test("is read back as written, with its samples rounded to three decimals", () => {
    const kept = result();
    const [latency, rate] = kept.cases;
    const read = parseResult(resultText(result()));
    expect(read).toEqual({
      ...kept,
      settings: [{ nodes: 3 }],
      varied: [],
      cases: [{ ...latency, samples: [1.235, 2, 3] }, rate],
    });
  });

  test.each([
    ["another format", changed({ format: 2 }), "the format is 2, not 1"],
    ["no format", "{}", "the format is undefined"],
    ["no object", "[]", "is not an object"],
    ["no JSON", "{", "JSON"],
    ["no cases", changed({ cases: null }), "there are no cases"],
    ["a case that is none", changed({ cases: [3] }), "a case is not an object"],
    ["a spread without samples", changed({ cases: [{ name: "x", unit: "ms", better: "less" }] }), "x has no samples"],
    ["a setting that is none", changed({ options: { nodes: [3], setting: 5 } }), "setting is not an object"],
    [
      "a share above all trials",
      changed({ cases: [{ name: "x", unit: "% of trials", better: "less", rate: 101 }] }),
      "not from 0 to 100",
    ],
    ["a release that is no string", changed({ release: 14 }), "release is not a string"],
    ["a number that is none", changed({ load: "high" }), "load is not a number"],
    [
      "a direction that is none",
      changed({ cases: [{ name: "x", unit: "s", better: "odd", rate: 1 }] }),
      'better is "odd"',
    ],
  ])("is refused if it has %s", (_, text, reason) => {
    expect(() => parseResult(text)).toThrow(reason);
  });
});
