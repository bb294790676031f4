/** Tests a state machine command that needs a large call stack: on nodes in both thread modes, and during a rescue. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { type GraftError, rescue, startNode } from "../../../../src/index.ts";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { withLastRefusal } from "../../../support/last-refusal.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { type Call, writeOldFolders } from "../../service/typed-machine/old-entries.ts";
import definition from "./stack-machine.mjs";

const MODULE = fileURLToPath(new URL("stack-machine.mjs", import.meta.url));
/**
 * A number of call arguments that overflows the stack of the main thread, but fits the larger stack of a worker thread.
 */
const FITS_A_WORKER = 250_000;
const FITS_NO_THREAD = 2_000_000;
const OVERFLOW = { code: "APPLY_FAILED", message: expect.stringContaining("Maximum call stack size exceeded") };

/** Returns a data folder whose old log holds `calls`, and a function that starts a one-node cluster on it. */
async function cluster(...calls: Call[]) {
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const root = await testFolder();
  const dataDir = join(root, "n1");
  if (calls.length > 0) await writeOldFolders(root, "c", { n1: calls });
  const start = async (thread: "worker" | "same", stateMachine = MODULE) => {
    const place = { cluster: { name: "c", size: 1 }, nats: { servers: broker.url }, dataDir };
    const node = await startNode({ ...place, thread, stateMachine, logLevel: "silent" });
    onTestFinished(() => node.close());
    const failed = new Promise<GraftError>((resolve) => node.on("error", resolve));
    return { node, failed, ...node.client.machine<typeof definition>() };
  };
  return { dataDir, start };
}

test("a command that overflows the main thread's stack during a rescue is replayed successfully when the rescue runs in a worker thread", async () => {
  const { dataDir, start } = await cluster(["spread", FITS_A_WORKER]);
  const files = readdirSync(dataDir);
  await expect(rescue(dataDir, { stateMachine: definition, confirm: true })).rejects.toMatchObject(OVERFLOW);
  expect(readdirSync(dataDir)).toEqual(files);

  const progress: boolean[] = [];
  const { rescued } = await rescue(dataDir, {
    stateMachine: MODULE,
    maxTtlMs: 0,
    confirm: async ({ folder }) => folder === dataDir,
    onProgress: ({ bytes, totalBytes }) => progress.push(bytes === totalBytes),
  });
  expect([rescued?.lockWaitMs, progress.at(-1)]).toEqual([0, true]);
  expect(await (await start("worker")).queries.done()).toBe(1);
});

test.each([
  ["same", FITS_A_WORKER],
  ["worker", FITS_NO_THREAD],
] as const)(
  'a node with thread: "%s" refuses a command that would overflow its call stack, and keeps serving',
  async (thread, count) => {
    const { commands, queries } = await (await cluster()).start(thread);
    const calls = [
      commands.spread(count),
      commands.pad(count),
      commands.spread(1),
      commands.pad(0),
      commands.spread(1),
    ];
    const refused = { reason: { ...OVERFLOW, code: "INVALID_REQUEST" } };
    const done = { status: "fulfilled" };
    expect(await Promise.allSettled(calls.map(withLastRefusal))).toMatchObject([refused, done, refused, done, done]);
    expect(await queries.done()).toBe(1);
  },
);

test("a node that fails to replay a command names it in the error, and starts again once the command's handler is corrected", async () => {
  const { start } = await cluster(["spread", 1], ["pad", FITS_A_WORKER], ["spread", 1]);
  // The error may come from the start or just after it, depending on when the log is replayed.
  const replay = start("same").then(async (smaller) => {
    throw await smaller.failed.finally(() => smaller.node.close());
  });
  await expect(replay).rejects.toThrow(/command "spread".*Correct its handler.*start the node with the new module/);

  const corrected = join(await testFolder(), "corrected.mjs");
  const text = readFileSync(MODULE, "utf8")
    .replace("../../../../", new URL("../../../../", import.meta.url).href)
    .replace("state.done +=", 'if (state.padding > 1000) throw new Error("too many"); state.done +=');
  writeFileSync(corrected, text);
  const again = await start("same", corrected);
  expect(await again.queries.done()).toBe(1);
  await expect(again.commands.spread(1)).rejects.toMatchObject({ code: "MACHINE_REJECTED" });
});

test("a rescue in a worker thread changes no file if it is not confirmed, the confirm callback throws, or the state machine module exits", async () => {
  const { dataDir } = await cluster(["spread", 1]);
  const files = readdirSync(dataDir);
  expect(await rescue(dataDir, { stateMachine: MODULE })).toMatchObject({ rescued: null });

  const error = new Error("no terminal");
  await expect(rescue(dataDir, { stateMachine: MODULE, confirm: () => Promise.reject(error) })).rejects.toBe(error);

  const stateMachine = join(await testFolder(), "exits.mjs");
  writeFileSync(stateMachine, "process.exit(3);");
  await expect(rescue(dataDir, { stateMachine, confirm: true })).rejects.toMatchObject({
    code: "MACHINE_UNUSABLE",
    values: { reason: "its thread exited with code 3" },
  });
  expect(readdirSync(dataDir)).toEqual(files);
});
