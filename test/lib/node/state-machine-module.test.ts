/**
 * Tests how a state machine module is loaded, and that a data folder opens only with the kind of machine that wrote it.
 */
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { loadMachine, machineUrl, openWithMachineCheck } from "../../../src/lib/node/state-machine-module.ts";
import { testFolder } from "../../support/live-cluster.ts";

const INVALID = { code: "INVALID_OPTION", values: { option: "stateMachine" } };

const KINDS = ["store", "bytes", "typed"] as const;

test.each(["bytes", "typed"] as const)(
  "a data folder opens only with the kind of state machine that wrote it (%s)",
  async (kind) => {
    const folder = await testFolder();
    let opened = 0;
    const open = async (): Promise<number> => ++opened;
    expect(await openWithMachineCheck(folder, kind, open)).toBe(1);
    const before = await readdir(folder);
    for (const other of KINDS.filter((each) => each !== kind))
      await expect(openWithMachineCheck(folder, other, open)).rejects.toMatchObject(INVALID);
    expect([opened, await readdir(folder)]).toEqual([1, before]);
    expect(await openWithMachineCheck(folder, kind, open)).toBe(2);
  },
);

test("a folder that has held only the store refuses a state machine of bytes, and names both ways to get one", async () => {
  const folder = await testFolder();
  await openWithMachineCheck(folder, "store", async () => {});
  const error = await openWithMachineCheck(folder, "bytes", async () => {}).catch((failure: unknown) => failure);
  expect(error).toMatchObject(INVALID);
  expect(String(error)).toMatch(/other nodes.*`join: true` on an empty folder.*new cluster of another name/);
  expect(failureMessage("en", error)).toMatch(/other nodes.*--join on an empty folder.*new cluster.*--name/);
  expect(failureMessage("zh", error)).toMatch(/其他节点.*--join.*--name.*新集群/);
});

test("a folder that has held only the store may get a typed state machine and lose it again, but never one of bytes", async () => {
  const folder = await testFolder();
  const open = (kind: (typeof KINDS)[number]) => openWithMachineCheck(folder, kind, async (wasStore) => wasStore);
  expect([await open("store"), await open("typed"), await open("store")]).toEqual([false, true, true]);
  await expect(open("bytes")).rejects.toMatchObject(INVALID);
});

test("a folder that fails to open is not marked with a kind of state machine", async () => {
  const folder = await testFolder();
  const fails = openWithMachineCheck(folder, "bytes", () => Promise.reject(new Error("in use")));
  await expect(fails).rejects.toThrow("in use");
  expect(await openWithMachineCheck(folder, "store", async () => "opened")).toBe("opened");
});

test.each([
  ["throws", 'export function createStateMachine() { throw new TypeError("no schema"); }', "threw: no schema"],
  ["is a class", "export class createStateMachine {}", "threw"],
  ["is async", 'export async function createStateMachine() { throw new Error("late"); }', "returns a promise"],
])(
  "a createStateMachine function that %s gives MACHINE_UNUSABLE with the module's file name",
  async (_, source, reason) => {
    const file = join(await testFolder(), "machine.mjs");
    await writeFile(file, source);
    const create = await loadMachine(machineUrl(file));
    const values = { file: machineUrl(file), reason: expect.stringContaining(reason) };
    expect(create).toThrow(expect.objectContaining({ code: "MACHINE_UNUSABLE", values }));
  },
);

test("loadMachine finds a state machine definition in a CommonJS module, even if another copy of the package defined it", async () => {
  const file = join(await testFolder(), "machine.cjs");
  const parts = "initial: () => ({}), commands: { one: () => 1 }, queries: {}, schemas: {}";
  await writeFile(file, `exports.default = { ${parts}, [Symbol.for("graft-ts.machine")]: true };`);
  const machine = (await loadMachine(machineUrl(file)))();
  expect(Buffer.from(machine.apply(Buffer.from('{"command":"one"}'), 1)).toString()).toBe('{"ok":true,"value":1}');
});

test("the example's restore decodes a character that is split between two chunks", async () => {
  const counter = (await loadMachine(machineUrl("examples/counter-machine.js")))();
  // `Number` skips the ideographic space, but not the replacement characters into which its single bytes would decode.
  const bytes = Buffer.from("\u300042");
  await counter.restore(Readable.from([...bytes].map((byte) => Uint8Array.of(byte))));
  expect(String(counter.query(new Uint8Array()))).toBe("42");
});
