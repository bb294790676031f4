/** Runs examples/python-client.py beside a client in Node.js. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { Program } from "../support/program.ts";
import { skipNoteFor } from "../support/tools.ts";

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** The Python interpreter into which the CI script `.ci/run` installs the example's packages. */
const OF_GATE = pathOf(".ci/cache/python/bin/python");
const PYTHON = existsSync(OF_GATE) ? OF_GATE : "python3";

const isInstalled = spawnSync(PYTHON, ["-c", "import nats, google.protobuf, grpc_tools"]).status === 0;
const missing = isInstalled ? null : "no python3 with the packages of examples/python-requirements.txt";
if (missing !== null && process.env.GRAFT_CI === "1") throw new Error(`The gate has ${missing}.`);

test.skipIf(missing !== null)(
  `python-client.py waits for a lock that Node.js holds, writes under it, and watches that write${skipNoteFor(missing)}`,
  async () => {
    const modules = await testFolder();
    const protoc = ["-m", "grpc_tools.protoc", "-I", pathOf("proto"), `--python_out=${modules}`];
    execFileSync(PYTHON, [...protoc, "raft.proto", "store.proto"]);
    const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
    onTestFinished(() => cluster.close());
    const graft = await cluster.connect({ signal: AbortSignal.timeout(50_000) });
    const env = { NATS_URL: (await cluster.access()).nats.servers[0], PYTHONPATH: modules };
    const run = (...args: string[]): Program => new Program("examples/python-client.py", args, env, PYTHON);

    await graft.kv.put("invoice/41/state", "open");
    const watcher = run("watch", "invoice/");
    const { payer, earlierToken } = await graft.locks.request("invoice/42", async ({ fencingToken }) => {
      const started = run("lock", "invoice/42");
      await expect.poll(() => graft.locks.query()).toMatchObject([{ waiters: [{ client: "python" }] }]);
      await watcher.shows("{'invoice/41/state': b'open'}");
      await graft.kv.delete("invoice/41/state");
      await watcher.shows("{}");
      return { payer: started, earlierToken: fencingToken };
    });
    expect(await payer.exited).toBe(0);
    const [, token] = /^paid invoice\/42 with fencing token (\d+)$/.exec(payer.lines.join()) ?? [];
    expect(Number(token)).toBeGreaterThan(earlierToken);
    await watcher.shows("{'invoice/42/state': b'paid'}");
    expect(await graft.locks.query()).toEqual([]);
    expect(await watcher.kill("SIGTERM")).toBe(0);
  },
);
