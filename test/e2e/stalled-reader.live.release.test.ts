/** Commands whose output goes into a pipe that is read slowly, or not at all. */
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { OUTPUT_BACKLOG_MAX } from "../../src/cli/terminal/guarded-output.ts";
import { connect, type Graft } from "../../src/client.ts";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";
import { skipOnWindows } from "../support/platform.ts";

const VALUE = "x".repeat(200_000);
const KEYS = 30;

let cluster: GraftCluster;
let graft: Graft;

beforeAll(async () => {
  cluster = await GraftCluster.start({ size: 1 });
  graft = await connect({ cluster: "graft", servers: cluster.url });
  for (let key = 0; key < KEYS; key += 1) await graft.kv.put(`large/${key}`, VALUE);
});

afterAll(async () => {
  await graft.close();
  await cluster.close();
});

beforeEach((context) => skipOnWindows(context, "signals, and pipes that do not block"));

/** Starts the command, and stops reading as soon as it prints. */
async function stalled(...args: readonly string[]): Promise<GraftProcess> {
  const command = cluster.spawn(args);
  command.child.stdout.once("data", () => command.child.stdout.pause());
  await once(command.child.stdout, "pause");
  return command;
}

const valuesIn = ({ stdout }: GraftProcess): number => stdout.split(VALUE).length - 1;

test("SIGTERM ends a watch whose reader has stalled, with exit code 1", async () => {
  const watch = await stalled("kv", "watch", "large/");
  const { child } = watch;
  child.kill("SIGTERM");
  expect(await once(child, "exit")).toEqual([1, null]);
  await expect.poll(() => watch.stderr).toContain("the output is incomplete");
});

test("after SIGTERM, a reader that needs several seconds still gets all that the watch has buffered", async () => {
  const watch = await stalled("kv", "watch", "large/");
  const { stdout } = watch.child;
  stdout.resume().on("data", ({ length }: string) => {
    stdout.pause();
    setTimeout(() => stdout.resume(), length / 2000);
  });
  await watch.kill("SIGTERM");
  expect([watch.code, valuesIn(watch)]).toEqual([0, KEYS]);
});

test("after SIGTERM, kv watch still delivers all buffered output to a slow parent process", async () => {
  const watch = await stalled("kv", "watch", "large/");
  setTimeout(() => watch.child.stdout.resume(), 2500);
  await watch.kill("SIGTERM");
  expect([watch.code, valuesIn(watch)]).toEqual([0, KEYS]);
});

test("without a signal, `kv list` and `backup` wait for a reader that pauses for seconds", async () => {
  const commands = await Promise.all([stalled("kv", "list", "large/", "--json"), stalled("backup", "-")]);
  await sleep(9000);
  for (const command of commands) {
    expect(command.child.exitCode).toBeNull();
    command.child.stdout.resume();
    expect((await command.ended).code).toBe(0);
  }
  expect(valuesIn(commands[0])).toBe(KEYS);
});

test("if its reader stalls for so long that changes are lost, kv watch prints `reset` and then all current keys", async () => {
  // Write enough keys that the watch's initial listing alone fills the output buffer, however fast the watch is.
  const keys = Math.ceil(OUTPUT_BACKLOG_MAX / VALUE.length) + 10;
  for (let key = 0; key < keys; key += 1) await graft.kv.put(`busy/${key}`, VALUE);
  const watch = await stalled("kv", "watch", "busy/");
  for (let count = 0; count < 120; count += 1) await graft.kv.put("busy/0", VALUE);
  await graft.kv.deletePrefix("busy/");
  await graft.kv.put("busy/0", "last");
  watch.child.stdout.resume();
  await expect.poll(() => watch.stdout.endsWith("reset\nput\tbusy/0\tlast\n")).toBe(true);
  expect(valuesIn(await watch.kill())).toBeGreaterThanOrEqual(keys);
});
