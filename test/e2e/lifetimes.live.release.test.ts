/**
 * Nothing outlives its owner. `lifetimes/table.mjs` has a row for each public call that opens something, and a cell for
 * each way in which that call can end early. A process of its own runs the cells of a row, and checks after each that
 * no timer is left, and that it would end by itself.
 */
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, type TestContext, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { GUARDED_CELLS, MUTE_USER, TABLE } from "./lifetimes/table.mjs";

const RUNNER = join(import.meta.dirname, "lifetimes/run-cells.mjs");
const ROW_TIMEOUT_MS = 240_000;
const ROWS = Object.keys(TABLE);
const noServer = missingTools("nats-server");

type Cell = readonly [row: string, cell: string];

const cellsOf = (row: string): Cell[] => Object.keys(TABLE[row]).map((cell) => [row, cell]);

/** The address of the broker on which the cluster "running" runs. */
let runningUrl = "";

beforeAll(async () => {
  const cluster = await startCluster({ name: "running", size: 1, timing: STEADY, logLevel: "silent" });
  await cluster.waitForLeader();
  [runningUrl] = (await cluster.access()).nats.servers;
  return () => cluster.close();
});

async function run(cells: readonly Cell[], url: string, { expect, onTestFinished }: TestContext): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const { stdout } = await promisify(execFile)(process.execPath, [RUNNER, url, folder, JSON.stringify(cells)]);
  expect(stdout.trimEnd().split("\n")).toEqual(cells.map(([row, cell]) => `${row}: ${cell}`));
}

test.concurrent.for(ROWS)(
  "%s leaves nothing behind when it ends early",
  { timeout: ROW_TIMEOUT_MS },
  (row, context) => {
    const cells = cellsOf(row).filter(([, cell]) => !GUARDED_CELLS.includes(cell));
    return run(cells, runningUrl, context);
  },
);

test
  .skipIf(noServer !== null)
  .concurrent(
    `no call leaves anything behind when NATS refuses its login or its requests${skipNoteFor(noServer)}`,
    { timeout: ROW_TIMEOUT_MS },
    async (context) => {
      const permissions = '{ publish: { deny: ">" }, subscribe: { deny: ">" } }';
      const user = `{ user: ${MUTE_USER.user}, password: ${MUTE_USER.pass}, permissions: ${permissions} }`;
      const server = await startNatsServer({ configuration: `authorization { users: [${user}] }\n` });
      context.onTestFinished(() => server.close());
      const cells = ROWS.flatMap(cellsOf).filter(([, cell]) => GUARDED_CELLS.includes(cell));
      await run(cells, server.url, context);
    },
  );
