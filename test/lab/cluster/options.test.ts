import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import { type ClusterOptions, checkOptions } from "../../../src/lab/cluster/options.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import { CLUSTER_SIZE_MAX } from "../../../src/lib/node/options.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";

function refusal(options: ClusterOptions): GraftError {
  try {
    checkOptions(options);
  } catch (error) {
    if (error instanceof GraftError) return error;
    throw error;
  }
  return expect.fail("nothing was refused");
}

const LARGEST = { size: CLUSTER_SIZE_MAX, name: "a_B-9".repeat(12) };

describe("valid cluster options", () => {
  test("get their defaults", () => {
    expect(checkOptions({ size: 3 })).toEqual({
      size: 3,
      layout: null,
      featureLevel: 4,
      name: "graft",
      drainMs: 10_000,
      nats: [],
      security: {},
      broker: "embedded",
      port: 0,
      logLevel: "warn",
      snapshotEvery: 100_000,
      restart: { max: 3, withinMs: 60_000 },
      hungAfterMs: 2_000,
      recording: null,
      sizes: {},
      fullTiming: DEFAULT_TIMING,
      leaseMs: 300,
      priorities: {},
    });
  });

  test("keep their given values, and a partial timing is completed with defaults", () => {
    const timing = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 50 };
    const checked = checkOptions({ ...LARGEST, nats: ["nats://h:4222"], logLevel: "debug", timing });
    expect(checked).toMatchObject({ ...LARGEST, nats: ["nats://h:4222"], logLevel: "debug" });
    expect(checked.fullTiming).toEqual({ ...timing, earlyStartStepMs: DEFAULT_TIMING.earlyStartStepMs });
  });

  test("treat undefined as not given, also inside timing", () => {
    const timing: object = { heartbeatMs: 50, electionTimeoutMinMs: undefined, electionTimeoutMaxMs: undefined };
    expect(checkOptions({ timing }).fullTiming).toEqual({ ...DEFAULT_TIMING, heartbeatMs: 50 });
  });

  test("take servers as an array or as a comma-separated string", () => {
    const servers = ["nats://a:4222", "nats://b:4222"];
    expect(checkOptions({ nats: { servers } }).nats).toEqual(servers);
    expect(checkOptions({ nats: { servers: servers.join(",") } }).nats).toEqual(servers);
  });

  test("have their relative file paths resolved to absolute paths", () => {
    const security = { credsFile: "creds/{node}", tls: { caFile: "ca.pem" } };
    const nats = { servers: "nats://h:4222", ...security };
    const given = { dataDir: "data", clusterKeyFile: "keys", stateMachine: "machine.js", nats };
    expect(checkOptions(given)).toMatchObject({
      dataDir: resolve("data"),
      clusterKeyFile: resolve("keys"),
      stateMachine: pathToFileURL("machine.js").href,
      security: { credsFile: resolve("creds/{node}"), tls: { caFile: resolve("ca.pem") } },
    });
  });

  test("may be at the limits: one node, and a heartbeat of exactly a third of the minimum election timeout", () => {
    const timing = { electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24, heartbeatMs: 4 };
    expect(checkOptions({ size: 1, name: "x", timing }).fullTiming).toMatchObject(timing);
  });
});

describe("the cluster option `record`", () => {
  test("takes a size limit and a folder, by default 4 MiB and the data folder", () => {
    expect(checkOptions({ size: 3, record: true }).recording).toEqual({ bytes: 4 * 1024 * 1024, folder: null });
    expect(checkOptions({ size: 3, record: { bytes: 65_536, folder: "f" } }).recording).toEqual({
      bytes: 65_536,
      folder: resolve("f"),
    });
    expect(checkOptions({ size: 3, record: false }).recording).toBe(null);
  });

  test("is refused with an invalid size limit or an empty folder name", () => {
    for (const bytes of [65_535, 1e9, 1e5 + 0.5, Number.NaN])
      expect(refusal({ size: 3, record: { bytes } }).values).toMatchObject({ option: "record.bytes" });
    expect(refusal({ size: 3, record: { folder: "" } }).values).toMatchObject({ option: "record.folder" });
  });
});

describe("the lease and priority options", () => {
  test("leaseMs defaults to 60% of the minimum election timeout, in whole ms", () => {
    const timing = { electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24, heartbeatMs: 3 };
    expect(checkOptions({ size: 3, timing }).leaseMs).toBe(7);
  });

  test("leaseMs may be 0, and must be a whole number below the minimum election timeout", () => {
    expect(checkOptions({ size: 3, leaseMs: 0 }).leaseMs).toBe(0);
    expect(checkOptions({ size: 3, leaseMs: 499 }).leaseMs).toBe(499);
    for (const leaseMs of [500, 1.5, -1, Number.NaN])
      expect(refusal({ size: 3, leaseMs }).values).toMatchObject({ option: "leaseMs", value: String(leaseMs) });
  });

  test("a positive priority is accepted, and a negative one is refused", () => {
    expect(checkOptions({ size: 3, priorities: { n1: 5 } }).priorities).toEqual({ n1: 5 });
    expect(refusal({ size: 3, priorities: { n2: -1 } }).values).toMatchObject({ option: "priorities.n2", value: "-1" });
  });
});

describe("an invalid option is refused with its name, its value and what is allowed", () => {
  test.each([0, -1, 1.5, CLUSTER_SIZE_MAX + 1, Number.NaN, Number.POSITIVE_INFINITY])("for the size %s", (size) => {
    const error = refusal({ size });
    expect(error.code).toBe("INVALID_OPTION");
    expect(error.values).toEqual({ option: "size", value: String(size), allowed: `1 to ${CLUSTER_SIZE_MAX}` });
  });

  test.each(["", "a b", "a.b", "*", ">", "ä", "x".repeat(65), "a\n"])("for the name %j", (name) => {
    const error = refusal({ size: 3, name });
    expect(error.code).toBe("INVALID_OPTION");
    expect(error.values).toEqual({ option: "name", value: name, allowed: "[A-Za-z0-9_-]{1,64}" });
  });

  test.each([
    [{ name: null }, "name"],
    [{ broker: "nats" }, "broker"],
    [{ logLevel: "loud" }, "logLevel"],
    [{ nats: "nats://127.0.0.1:4222" }, "nats.servers"],
    [{ hungAfterMs: 1e10 }, "hungAfterMs"],
    [{ keepEntries: -1 }, "keepEntries"],
    [{ keepEntries: 1.5 }, "keepEntries"],
    [{ dataDir: "" }, "dataDir"],
  ])("for %j, which has a wrong type or is out of range", (options, option) => {
    expect(refusal(JSON.parse(JSON.stringify(options)))).toMatchObject({ code: "INVALID_OPTION", values: { option } });
  });

  test.each([
    [{ electionTimeoutMinMs: 0 }, "timing"],
    [{ electionTimeoutMaxMs: Number.POSITIVE_INFINITY }, "timing"],
    [{ heartbeatMs: -1 }, "timing"],
    [{ earlyStartStepMs: Number.NaN }, "timing"],
    [{ electionTimeoutMinMs: 1000 }, "timing.electionTimeoutMinMs"],
    [{ electionTimeoutMinMs: 2000 }, "timing.electionTimeoutMinMs"],
    [{ heartbeatMs: 167 }, "timing.heartbeatMs"],
  ])("for the timing %j, the error names the option %s", (timing, option) => {
    const error = refusal({ size: 3, timing });
    expect(error.code).toBe("INVALID_OPTION");
    expect(error.values.option).toBe(option);
    expect(error.values.allowed).not.toBe("");
  });

  test("before anything is started", async () => {
    const events: string[] = [];
    const started = startCluster({ size: 0, onEvent: ({ type }) => events.push(type) });
    await expect(started).rejects.toMatchObject({ code: "INVALID_OPTION" });
    expect(events).toEqual([]);
  });
});

test("a cluster name is accepted exactly when it has 1 to 64 letters, digits, underscores or hyphens", () => {
  fc.assert(
    fc.property(fc.string({ maxLength: 70, unit: fc.constantFrom(..."aZ09_-.*> ") }), (name) => {
      const fits = name.length >= 1 && name.length <= 64 && [...name].every((char) => "aZ09_-".includes(char));
      if (fits) expect(checkOptions({ size: 3, name }).name).toBe(name);
      else expect(refusal({ size: 3, name }).values.option).toBe("name");
    }),
  );
});
