/** The tutorials work as they are written, in both languages. */
import { once } from "node:events";
import { symlinkSync } from "node:fs";
import { createConnection } from "node:net";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY } from "../support/live-cluster.ts";
import { skipOnWindows } from "../support/platform.ts";
import { follow, freePort, newProject, saveProgram, Terminal } from "./follow-page.ts";
import { codeBlocksOf, ROOT, read } from "./pages.ts";

beforeEach((context) => skipOnWindows(context, "a POSIX shell and signals"));

test.each(
  ["docs", "docs/zh"].flatMap((folder) => [
    { page: `${folder}/getting-started.md`, commands: 6, outputs: 3 },
    { page: `${folder}/locks.md`, commands: 4, outputs: 4 },
    { page: `${folder}/schedules-and-shards.md`, commands: 11, outputs: 3 },
  ]),
)("the commands and programs in the tutorial $page run, and print what the page shows", async ({ page, ...counts }) => {
  expect(await follow(page)).toEqual(counts);
});

test.each([
  ...["docs", "docs/zh"].flatMap((folder) => [
    { page: `${folder}/client.md`, commands: 2, outputs: 1 },
    { page: `${folder}/store.md`, commands: 3, outputs: 1 },
  ]),
  { page: "docs/reference/go-graft.md", commands: 3, outputs: 1 },
  { page: "docs/zh/reference/go-graft.md", commands: 3, outputs: 1 },
])(
  "the commands and programs in the first section of $page run, and print what the page shows",
  async ({ page, ...counts }) => {
    const [, section = ""] = read(page).split(/^## /m);
    // Run the section only up to its first output block. The code blocks after it are fragments that do not run alone.
    const [task = section] = /^.*?```text\n.*?```/s.exec(section) ?? [];
    expect(await follow(page, task)).toEqual(counts);
  },
);

test.each(["docs/client.md", "docs/zh/client.md"])(
  "on Ctrl-C, the example HTTP service of %s first answers a request that is waiting for a lock, and then exits",
  async (page) => {
    const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
    onTestFinished(() => cluster.close());
    const graft = await cluster.connect();
    const folder = newProject();
    const port = await freePort();
    for (const { code } of codeBlocksOf(read(page)))
      saveProgram(folder, code.replace("listen(3000)", `listen(${port}, "127.0.0.1")`));
    const env = { NATS_URL: (await cluster.access()).nats.servers.join() };
    const service = new Terminal("exec node server.mjs", folder, env);
    const isListening = async () => {
      const socket = createConnection(port, "127.0.0.1");
      const outcome = await once(socket, "connect").catch(() => null);
      socket.destroy();
      return outcome !== null;
    };
    await expect.poll(isListening).toBe(true);

    const lock = await graft.locks.acquire("visits");
    const answered = fetch(`http://127.0.0.1:${port}`);
    await expect.poll(() => graft.locks.query()).toMatchObject([{ waiterCount: 1 }]);
    const stopped = service.interrupt();
    await expect.poll(isListening).toBe(false);
    await lock.release();

    const response = await answered;
    expect([response.status, response.headers.get("connection")]).toEqual([200, "close"]);
    expect(await response.text()).toBe("visit 1");
    await stopped;
  },
);

const FAILING_JOB = `// job.mjs
import { connect } from "graft-ts";
import { logger } from "./logger.mjs";

const graft = await connect({ cluster: "graft", logger });
const report = graft.schedule("report", { cron: "@yearly" });
void report.run(() => Promise.reject(new Error("the database is down")));
await report.trigger({ wait: true });
await graft.close();
`;

test.each(["docs/client.md", "docs/zh/client.md"])(
  "with the adapter of %s, winston prints the message and the stack of a failed job's error",
  async (page) => {
    const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
    onTestFinished(() => cluster.close());
    const folder = newProject();
    symlinkSync(join(ROOT, "node_modules/winston"), join(folder, "node_modules/winston"));
    for (const { code } of codeBlocksOf(read(page))) saveProgram(folder, code);
    saveProgram(folder, FAILING_JOB);
    const job = new Terminal("node job.mjs", folder, { NATS_URL: (await cluster.access()).nats.servers.join() });
    await job.succeeds();
    const errors = job.output.split("\n").filter((line) => line.includes('"level":"error"'));
    expect(errors.map((line) => JSON.parse(line))).toMatchObject([
      {
        message: "the work of a job has failed",
        schedule: "report",
        reason: "the database is down",
        stack: expect.stringContaining("job.mjs"),
      },
    ]);
  },
);
