/** A cluster starts under the flags and preloads with which developers run Node.js. */
import { execFile, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { simulationPool } from "../../../src/lab/simulator/search/pool.ts";
import { freePort } from "../../support/free-port.ts";
import { testFolder } from "../../support/live-cluster.ts";

const PROGRAM = `import { startCluster } from "${new URL("../../../dist/lab.js", import.meta.url)}";
  try {
    const cluster = await startCluster({ size: 1 });
    await (await cluster.connect()).kv.put("key", "value");
    await cluster.broker.pause({ forMs: 10, force: true });
    await cluster.close();
    console.log(JSON.stringify({ served: true }));
  } catch ({ code, message, values }) {
    console.log(JSON.stringify({ code, message, values }));
  }`;

/** Runs the program with a preload whose `code` runs in every thread but the main one. */
async function outcomeWithPreload(code: string): Promise<unknown> {
  const preload = join(await testFolder(), "preload.cjs");
  writeFileSync(
    preload,
    `const { parentPort, workerData } = require("node:worker_threads"); if (parentPort) { ${code} }`,
  );
  const args = ["--require", preload, "--input-type=module", "--eval", PROGRAM];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout);
}

test("a cluster works even if a preloaded module posts unrelated messages from its worker threads, as node --watch does", async () => {
  const post = `for (const message of [{ "watch:require": [] }, null, "ready", { type: "failed" }]) parentPort.postMessage(message);`;
  expect(await outcomeWithPreload(`${post} setInterval(() => { ${post} }, 20);`)).toEqual({ served: true });
});

test.each([
  ["broker", "BROKER_FAILED", "throw new Error('boom')", "boom"],
  ["broker", "BROKER_FAILED", "process.exit(1)", "its thread has ended"],
  ["n1", "NODE_STOPPED", "if (workerData.nodeId) throw new Error('boom')", "boom"],
])(
  "a preloaded module that fails in the thread %s gives the error %s, which names the thread and the module: %s",
  async (thread, code, preload, reason) => {
    expect(await outcomeWithPreload(preload)).toMatchObject({
      code,
      message: expect.stringMatching(new RegExp(`${reason}.* preloads in the thread ${thread} too .*preload\\.cjs`)),
      values: { thread, reason },
    });
  },
);

test("if a preloaded module fails in a thread of the simulator, the error mentions the preload", async () => {
  const preload = join(await testFolder(), "preload.cjs");
  writeFileSync(preload, `if (!require("node:worker_threads").isMainThread) throw new Error("boom");`);
  const args = ["--require", preload, "dist/graft.js", "simulate", "--seeds", "2", "--threads", "2"];
  await expect(promisify(execFile)(process.execPath, args)).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/boom.* preloads in the thread simulation too/),
  });
});

test("the error of a simulator thread gets the hint about preloaded modules exactly once, also after the thread was replaced", async () => {
  vi.stubEnv("NODE_OPTIONS", "--require node:os");
  onTestFinished(() => void vi.unstubAllEnvs());
  const pool = simulationPool(1);
  onTestFinished(() => pool.destroy());
  const notes = [];
  const count = ({ message }) => notes.push(message.match(/preloads in the thread simulation/g)?.length);
  pool.on("error", count);
  const task = pool.run({}).catch(count);
  // Node 24 makes the stack of a thread's error read-only.
  const boom = () => Object.defineProperty(new Error("boom"), "stack", { value: "Error: boom", writable: false });
  for (const _ of ["first", "replacement"]) pool.threads[0].emit("error", boom());
  await task;
  expect(notes).toEqual([1, 1]);
});

test("a cluster starts under the debugger, once the program has been continued", async () => {
  const file = join(await testFolder(), "program.mjs");
  writeFileSync(file, PROGRAM);
  const child = spawn(process.execPath, ["inspect", `--port=${await freePort()}`, file]);
  // The debugger kills the program when it ends.
  onTestFinished(() => void child.kill());
  let output = "";
  child.stdout.on("data", (data) => (output += data));
  await expect.poll(() => output).toMatch(/break on start.*debug> /is);
  child.stdin.write("cont\n");
  await expect.poll(() => output).toContain('{"served":true}');
});
