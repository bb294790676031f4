import { EventEmitter, on } from "node:events";
import fs from "node:fs";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import * as contest from "../../../bench/systems/peers/contest.ts";
import * as load from "../../../bench/systems/peers/load.ts";
import { syncAlone } from "../../../bench/throughput/sync-alone.ts";
import * as clients from "../../../src/lib/client/connect.ts";
import * as requesters from "../../../src/lib/client/session/requester.ts";
import * as connections from "../../../src/lib/nats/connection.ts";
import { reads } from "../../../src/lib/nats/subjects.ts";
import { createClientCodec } from "../../../src/lib/wire/listener-codec.ts";
import { scriptProcessClusters, scriptThreadClusters } from "../scripted-cluster.ts";
import { scriptSystems } from "../scripted-system.ts";
import {
  changeJobs,
  elapse,
  figuresOf,
  finished,
  measure,
  processes,
  replaceBuiltin,
  useVirtualHost,
} from "../virtual-host.ts";

useVirtualHost();

const MIB = 1024 * 1024;
const replyOf = (kind: number) => ({
  kind: "reply",
  bytes: createClientCodec().encodeResponse({ type: "ok", index: 1, result: Uint8Array.of(0, kind) }),
});
const WRITTEN = replyOf(1);
const FOUND = replyOf(4);

/** A read takes 50 ms, and a commit `commitMs`. The next `refusals` requests find no leader. */
let script: { commitMs: number; refusals: number };
beforeEach(() => {
  script = { commitMs: 100, refusals: 0 };
  scriptThreadClusters();
  vi.spyOn(connections, "connectNats").mockResolvedValue({ close: async () => undefined } as never);
  vi.spyOn(requesters, "Requester").mockImplementation(
    class {
      request = request;
      submit = (subject, _bytes, _timeoutMs, done) => request(subject).then(done);
      close = () => undefined;
    } as never,
  );
});

async function request(subject: string) {
  if (script.refusals-- > 0) return { kind: "noResponders" };
  return subject === reads("bench") ? elapse(50).then(() => FOUND) : elapse(script.commitMs).then(() => WRITTEN);
}

describe("`commit`", () => {
  test("shows the latency, the rate and the CPU time of commits and reads, and draws the rates", async () => {
    const { bench, cases, figures, progress } = await measure("commit --case put,stale --outstanding 1,20 --trials 4");
    const figuresOf = (title: string, outstanding: number, ms: number, perSecond: number, cpuUs: number) => {
      const which = `3 nodes, 256 B, ${outstanding} outstanding on 1 connection`;
      return {
        [`${title}, ${which}`]: `${ms} ms`,
        [`${title} rate, ${which}`]: `${perSecond} /s`,
        [`CPU of a ${title}, ${which}`]: `${cpuUs} us`,
      };
    };
    // This process uses 250,000 µs in each second.
    expect(figures).toEqual({
      ...figuresOf("commit", 1, 100, 10, 25_000),
      ...figuresOf("commit", 20, 100, 200, 1250),
      ...figuresOf("stale read", 1, 50, 20, 12_500),
      ...figuresOf("stale read", 20, 50, 400, 625),
    });
    expect(bench.picture(cases).curves.map(({ points }) => points.join(" "))).toEqual(["1,10 20,200", "1,20 20,400"]);
    expect(progress).toEqual([0.5, 1]);
  });

  test("names the limit of outstanding bytes for which it skips a measurement", async () => {
    vi.spyOn(contest, "warmUp").mockResolvedValue();
    const { notes } = await measure("commit --case put --outstanding 16384 --connections 1 --value-bytes 1025");
    expect(notes).toEqual([expect.stringContaining("more than 16 MiB would be outstanding")]);
  });

  test("shows the time of a write and its sync on the disk alone", async () => {
    replaceBuiltin(fs, "write", (...args) => args.at(-1)(null));
    replaceBuiltin(fs, "fdatasync", (_descriptor, done) => {
      vi.advanceTimersByTime(3);
      done(null);
    });
    const record = new BenchRecorder();
    await finished(syncAlone(record));
    expect(figuresOf(record.recorded)).toEqual({ "fdatasync of 400 B alone": "3 ms" });
  });
});

describe("`scale`", () => {
  test("shows the start, the idle CPU, the memory of one node, the failover and the commits of a cluster", async () => {
    const { bench, cases, figures } = await measure("scale --case nodes --nodes 5 --trials 1");
    expect(figures).toEqual({
      "start to leader, 5 nodes": "470 ms",
      "idle CPU of the process, 5 nodes": "25 % of a core",
      "memory of a node, 5 nodes": "48 MiB",
      "crash of the leader to the next, 5 nodes": "150 ms",
      // 40,000 commits take 40 rounds of 100 ms.
      "commits, 1024 outstanding, 5 nodes": "10000 /s",
      "CPU of a commit, 5 nodes": "25 us",
    });
    expect(bench.picture(cases).curves.map(({ points }) => points.join())).toEqual(
      [470, 25, 48, 150, 25].map((value) => `5,${value}`),
    );
  });

  test("shows the memory that a log adds to one node, and the restart of a follower", async () => {
    // Each of the three nodes keeps 1 MiB for a thousand entries.
    vi.spyOn(load, "drive").mockImplementation(async (_peer, { count }) => {
      processes.get(process.pid).residentMib += (3 * count) / 1000;
      return undefined as never;
    });
    const { figures, progress } = await measure("scale --case log --trials 1");
    expect(figures).toMatchObject({
      "memory of a node for 10000 entries, without snapshots": "10 MiB",
      "memory of a node for 300000 entries, a snapshot every 100000": "300 MiB",
      "restart of a follower, 10000 entries, without snapshots": "400 ms",
    });
    expect(progress).toEqual([0, 1, 2, 3, 4, 5, 6, 7].map((done) => done / 8));
  });

  /** Each call of a client takes 100 ms. `onWrite` gets the number of bytes in its keys and values. */
  function scriptClients(onWrite: (bytes: number) => void) {
    const changes = new EventEmitter().setMaxListeners(0);
    const kv = {
      async put(key: string) {
        await elapse(100);
        changes.emit(key.replace(/\/.*/, "/"), { type: "put", key });
      },
      transact: async ({ write }) => onWrite(write.reduce((sum, { put, value }) => sum + put.length + value.length, 0)),
      async *watch({ prefix }) {
        const batches = on(changes, prefix);
        yield { type: "reset" };
        for await (const batch of batches) yield { type: "changes", changes: batch };
      },
    };
    vi.spyOn(clients, "connect").mockResolvedValue({ kv, close: async () => undefined } as never);
    return changes;
  }

  test("shows the rate of puts to many keys, and a node's memory as a multiple of its data, beside etcd's", async () => {
    const nodes = scriptProcessClusters();
    scriptClients((bytes) => {
      nodes.get("n2").usage.residentMib += (40 * bytes) / MIB;
    });
    scriptSystems(async (deployment) => {
      deployment.onPut = (key, value) => {
        deployment.usages[1].residentMib += (80 * (key.length + value.length)) / MIB;
      };
    });
    // The data has 1.03 MiB.
    expect((await measure("scale --case keys --keys 4096 --trials 1 --peers etcd")).figures).toEqual({
      "memory of an idle node, 4096 keys": "100 MiB",
      "memory of the largest node, 4096 keys": "141.2 MiB",
      "memory beyond that, 4096 keys": "40 times the keys and values",
      "restart of a follower, 4096 keys": "400 ms",
      "operations, 4096 keys": "2560 /s",
      // The three nodes and the client use 55% of a core.
      "CPU of an operation, 4096 keys": "214.8 us",
      "lost leases, 4096 keys": "0 times",
      "memory of an idle node, 4096 etcd keys": "120 MiB",
      "memory of the largest node, 4096 etcd keys": "202.4 MiB",
      "memory beyond that, 4096 etcd keys": "80 times the keys and values",
      "restart of a follower, 4096 etcd keys": "400 ms",
    });
  });

  test("shows the rate of changes that many clients watch, and adds up the lost leases of all runs", async () => {
    const nodes = scriptProcessClusters();
    const changes = scriptClients(() => undefined);
    changeJobs({ size: 32, operations: 320 }, () => {
      changes.removeAllListeners();
      // After the clients have started, one of them and the leader lose their leases.
      setTimeout(() => {
        changes.emit("0/", { type: "delete", cause: "expired" });
        nodes.get("n1").post({ type: "workEnded" });
      }, 2000);
    });
    expect((await measure("scale --case clients --trials 1 --runs 2")).figures).toMatchObject({
      "operations, 100 clients": "320 /s",
      "CPU of an operation, 100 clients": "1719 us",
      "lost leases, 100 clients": "4 times",
    });
  });
});
