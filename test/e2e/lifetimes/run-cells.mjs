// Usage: run-cells.mjs NATS_URL FOLDER CELLS. Runs cells of the table one after another, and prints the name of each
// that has left nothing behind. The event `beforeExit` shows that the process would end by itself. What does not keep
// a process alive, such as a folder's lock, is found in Node's diagnostic report.
import { deepEqual, ok } from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import * as graft from "../../../dist/index.js";
import { Scene } from "./scene.mjs";
import { KILL_ROW, TABLE } from "./table.mjs";

/** Every timeout and drain that a cell sets is much longer than this. */
const STEP_MS_MAX = 40_000;

const [url, folder, cells] = process.argv.slice(2);
const temporary = join(folder, "tmp");
mkdirSync(temporary);
process.env.TMPDIR = temporary;

const threads = new Set();
process.on("worker", (worker) => {
  threads.add(worker);
  worker.once("exit", () => threads.delete(worker));
});

/** A connection is a TCP socket, and a folder's lock is a listening pipe. The standard streams are left out. */
function openSockets() {
  process.report.excludeNetwork = true;
  const { libuv } = process.report.getReport();
  return libuv.filter(({ type, fd }) => (type === "tcp" || type === "pipe") && fd > 2);
}

async function step(name, work) {
  const watchdog = setTimeout(() => {
    process.stderr.write(`${name} has not happened. Active: ${process.getActiveResourcesInfo()}\n`);
    process.stderr.write(`Sockets: ${JSON.stringify(openSockets())}\n`);
    process.exit(1);
  }, STEP_MS_MAX).unref();
  const report = () => process.stderr.write(`Failed: ${name}\n`);
  process.once("exit", report);
  await work();
  process.off("exit", report);
  clearTimeout(watchdog);
}

for (const [row, cell] of JSON.parse(cells)) {
  const name = `${row}: ${cell}`;
  const scene = new Scene(graft, url, folder);
  await step(`${name}: the end of the call`, () => TABLE[row][cell](scene));
  await step(`${name}: the end of the process`, async () => {
    scene.end();
    // The timeout of an aborted login ends with its socket's event `close`, which Node emits between two turns. The
    // turns also give the event loop work, without which Node does not emit `beforeExit` again.
    await nextTurn();
    await nextTurn();
    // A short timer that is left would only delay `beforeExit`, and so go unnoticed.
    if (row !== KILL_ROW) ok(!process.getActiveResourcesInfo().includes("Timeout"), "a timer is left");
    await once(process, "beforeExit");
    // A proxy closes its sockets a moment after the call has closed its own.
    while (openSockets().length > 0) await sleep(20);
    deepEqual(readdirSync(temporary), []);
  });
  process.stdout.write(`${name}\n`);
}

// The I/O threads stay for a second after their last file, without keeping the process alive.
await step("the end of all threads", async () => {
  while (threads.size > 0) await sleep(20);
});
