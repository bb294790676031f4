/**
 * Tests the benchmark `neighbours`, which measures how a greedy client slows down an ordinary client: its throttled
 * link, its results, its options, and a short run on each installed system.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { buffer } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import { runJob } from "../../../bench/clusters/job-process.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { SYSTEMS } from "../../../bench/systems/deployed/turn.ts";
import { recordNeighbours } from "../../../bench/systems/neighbours/figures.ts";
import { SharedLink } from "../../../bench/systems/neighbours/shared-link.ts";
import { NEIGHBOURS_TURN, type NeighboursJob, type NeighboursResult } from "../../../bench/systems/neighbours/turn.ts";
import { requestOf } from "../request.ts";

test("two connections that share a throttled link get all their bytes, and together do not exceed its bandwidth", async () => {
  const sent = Buffer.from(Array.from({ length: 100_000 }, (_, at) => at % 251));
  const server = createServer((socket) => socket.end(sent)).listen(0, "127.0.0.1");
  const link = new SharedLink(1_000_000);
  onTestFinished(() => {
    link.close();
    server.close();
  });
  await once(server, "listening");
  const port = await link.route((server.address() as AddressInfo).port);
  const startedMs = performance.now();
  const received = await Promise.all([0, 1].map(() => buffer(connect(port, "127.0.0.1"))));
  expect(performance.now() - startedMs).toBeGreaterThan(195);
  expect(received.map((bytes) => bytes.equals(sent))).toEqual([true, true]);
  expect(link.carriedBytes).toEqual([0, 200_000]);
});

test("the benchmark reports how much bandwidth a greedy client takes, and another client's p99 latency relative to etcd", () => {
  const runOf = (putsMs: number[], more: Partial<NeighboursResult> = {}): NeighboursResult => ({
    title: "",
    newTerms: 0,
    harms: [],
    putsMs,
    measuredMs: 1000,
    linkBytes: 900,
    greedy: { done: 4, bytes: 400, failed: 0, firstFailure: null },
    ...more,
  });
  const harmed = runOf([30], { newTerms: 2, harms: [{ type: "lostClaim", what: "" }] });
  const results = new Map([["graft-ts", [runOf([10]), harmed]] as const, ["etcd", [runOf([120])]] as const]);
  const record = new BenchRecorder();
  recordNeighbours(record, "row", { kind: "writes", bytesPerSecond: 1000 }, results);
  expect(Object.fromEntries(record.recorded.map((one) => [one.name, "rate" in one ? one.rate : one.n]))).toMatchObject({
    "row, graft-ts: new terms": 2,
    "row, graft-ts: bystander's lost claims": 1,
    "row, graft-ts: bystander's failed calls": 0,
    "row, graft-ts: bystander's put": 2,
    "row, graft-ts: greedy client's share of the line": 80,
    "row, graft-ts: line in use": 90,
    "row, graft-ts: p99 ratio to etcd": 0.25,
  });
});

describe("the option --released", () => {
  const parsed = (...args: string[]) => requestOf("neighbours", ...args);

  test("adds a released graft-ts package to the systems that are compared", () => {
    expect(parsed()).toMatchObject({ options: { systems: ["graft-ts", "etcd", "jetstream"], released: null } });
    expect(parsed("--released", ".")).toMatchObject({ options: { systems: expect.arrayContaining(["released"]) } });
  });

  test("is refused unless it names a built package and --systems includes `released`", () => {
    expect(() => parsed("--released", "docs")).toThrow("needs the folder of a built graft-ts package");
    expect(() => parsed("--systems", "released")).toThrow("go together");
    expect(() => parsed("--systems", "etcd", "--released", ".")).toThrow("go together");
  });
});

test.for(["graft-ts", "etcd"] as const)(
  "a short run on %s measures both an ordinary client and a greedy client that share a throttled link",
  { timeout: 120_000 },
  async (system, { skip, signal }) => {
    const reason = await SYSTEMS[system].absent();
    skip(reason !== null, `${system}: ${reason}`);
    const job: NeighboursJob = { system, kind: "writes", released: null, seconds: 2, bytesPerSecond: 1e8 };
    const results: NeighboursResult[] = [];
    await runJob<NeighboursResult>(NEIGHBOURS_TURN, job, signal, (result) => results.push(result));
    expect(results).toHaveLength(1);
    expect(results[0]?.putsMs.length).toBeGreaterThan(0);
    expect(results[0]?.linkBytes).toBeGreaterThan(0);
    expect(results[0]?.greedy).not.toBeNull();
  },
);
