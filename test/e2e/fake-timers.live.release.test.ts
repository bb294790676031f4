/**
 * The built package under the fake timers of `node:test`. `npm run check:package` runs the same
 * scenario under Vitest and Jest.
 */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const PROGRAM = fileURLToPath(new URL("../package/fake-timers/node-test.mjs", import.meta.url));

const outputWhenFaked = async (when: "before" | "after"): Promise<string> =>
  (await promisify(execFile)(process.execPath, [PROGRAM, when], { timeout: 50_000 })).stdout;

test("clients, nodes and test clusters run on real time if timers are faked before the package loads", async () => {
  expect(await outputWhenFaked("before")).toBe("done\n");
});

test("clients, nodes and test clusters run on real time if timers are faked after the package has loaded", async () => {
  expect(await outputWhenFaked("after")).toBe("done\n");
});
