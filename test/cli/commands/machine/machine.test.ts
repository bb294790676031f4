/** `graft machine` without a cluster: its arguments, and `get` from a backup. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeSnapshot } from "../../../../src/lib/service/typed-machine/snapshot.ts";
import type { Json } from "../../../../src/lib/service/typed-machine/state/json.ts";
import { backupOf, busyReplica } from "../../../lib/node/restore/old-cluster.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { runMachine } from "./run-machine.ts";

const FIXTURES = join(import.meta.dirname, "../../../released/fixtures");
const LEDGER = join(FIXTURES, "level-4/fixture.backup.gz");

/** Returns a backup with keys, whose state machine has written `chunks` as its snapshot. */
function backupWith(chunks: Iterable<Uint8Array>): Promise<string> {
  const nothing = (): Uint8Array => new Uint8Array();
  const machine = { apply: nothing, query: nothing, snapshot: () => chunks, restore: async () => undefined };
  return backupOf(busyReplica(machine), { hasStateMachine: true });
}

const typedBackup = (state: Json, inUse = ["add"]): Promise<string> =>
  backupWith(writeSnapshot({ state, inUse, chain: null }));

test.each(["0.15.0/typed", "0.16.0/typed", "0.16.0/typed-level-3", "level-4"])(
  "get prints the state in the backup of %s",
  async (folder) => {
    const { late } = JSON.parse(readFileSync(join(FIXTURES, folder, "manifest.json"), "utf8"));
    expect(await runMachine("get", "--backup", join(FIXTURES, folder, "fixture.backup.gz"))).toEqual({
      code: 0,
      stdout: `${JSON.stringify(JSON.parse(late.state), null, 2)}\n`,
      stderr: "",
    });
  },
);

test("get --json prints one line with the keys, the index of the state and the value", async () => {
  const { stdout } = await runMachine("get", "history", "0", "--backup", LEDGER, "--json");
  expect(stdout).toMatch(/^\{"at":0,"type":"get","keys":\["history","0"\],"index":\d+,"value":\["z-early",5\]\}\n$/);
});

test("get exits with 3 for a missing key, and names the first one that is missing", async () => {
  const args = ["get", "accounts", "nobody", "balance", "--backup", LEDGER];
  const stderr = 'graft machine: state["accounts"]["nobody"] does not exist.\n';
  expect(await runMachine(...args)).toEqual({ code: 3, stdout: "", stderr });
  expect(JSON.parse((await runMachine(...args, "--json")).stdout)).toMatchObject({ type: "notFound" });
  expect((await runMachine(...args, "--lang", "zh")).stderr).toContain("不存在");
});

test("get escapes the characters that could control a terminal, and keeps the value", async () => {
  const state = { "\u009b": "\x1b[2J\u202e\n" };
  const { stdout } = await runMachine("get", "--backup", await typedBackup(state));
  expect(stdout).toMatch(/^[ -~\n]+$/);
  expect(JSON.parse(stdout)).toEqual(state);
});

test.each([
  ["the state", '"text",', '"teXt",'],
  ["the syntax of the state", '"text",', '"text";'],
  ["the kind of the state machine", "typedMachine", "typedmachine"],
])("get prints nothing of a large backup in which %s was altered", async (_, before, after) => {
  const file = await typedBackup({ first: "text", padding: "x".repeat(600_000) });
  writeFileSync(file, readFileSync(file, "latin1").replace(before, after), "latin1");
  const stderr = expect.stringContaining("was damaged or altered");
  expect(await runMachine("get", "first", "--backup", file)).toEqual({ code: 1, stdout: "", stderr });
});

test.each([
  ["no state machine", () => backupOf(busyReplica()), "holds no state of a typed"],
  ["an initial state that the log has not confirmed", () => typedBackup({ n: 0 }, []), "holds no state of a typed"],
  ["a state machine of bytes", () => backupWith([Buffer.from('{"n":1}')]), "is one of bytes"],
  ["an empty state machine of bytes", () => backupWith([]), "is one of bytes"],
])("get fails for a backup with %s", async (_, backup, message) => {
  const stderr = expect.stringContaining(message);
  expect(await runMachine("get", "--backup", await backup())).toEqual({ code: 1, stdout: "", stderr });
});

test("get refuses a folder as a backup", async () => {
  const stderr = expect.stringContaining("is not a backup");
  expect(await runMachine("get", "--backup", await testFolder())).toEqual({ code: 1, stdout: "", stderr });
});

test.each([
  [["call"], "call NAME [JSON]"],
  [["query", "left", "1", "2"], "query NAME [JSON]"],
  [["call", "then"], '"then" is not the name of a handler'],
  [["call", "x".repeat(129)], "1 to 128 characters"],
  [["query", "left", "tea"], "the input 'tea' is not JSON"],
  [["call", "pay", '{"note": "9007199254740995", "id": 9007199254740993}'], "9007199254740993 in the input"],
  [["call", "take", "--backup", "a"], "--backup"],
  [["call", "take", "--consistency", "stale"], "--consistency"],
  [["get", "--backup", "a", "--name", "shop"], "--name is for a running cluster"],
])("the arguments %j are refused before anything is read", async (args, message) => {
  expect(await runMachine(...args)).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
});

/** The bad consistency is refused after the input has passed, so the command never connects to a server. */
const checkInput = (input: string) => runMachine("query", "left", input, "--consistency", "none");

test.each([
  ["1234.123456789012345678", "1234.1234567890124"],
  ["9007199254740993.0", "9007199254740992"],
  ["-9.007199254740993E+15", "-9007199254740992"],
  ["90071992547409930e-1", "9007199254740992"],
  ["1152921504606846976", "1152921504606847000"],
  ["1.0000000000000000001", "1"],
  ["0.10000000000000001", "0.1"],
  ["1e400", "Infinity"],
  ["-1e-400", "0"],
  ["4e-324", "5e-324"],
])("the number %s is refused, because it would be read as %s", async (number, read) => {
  const stderr = expect.stringContaining(`${number} in the input would be rounded to ${read}.`);
  expect(await checkInput(`{"a": [1, ${number}]}`)).toEqual({ code: 2, stdout: "", stderr });
});

test("numbers that keep their value are accepted in any spelling, and so are numbers in strings", async () => {
  const exact = "0, -0, 0.000, 0e999, 0.1, 1.50, -1.5E+3, 100e-2, 0.0000001, 9007199254740992, 5e-324";
  const input = `[${exact}, 1${"0".repeat(23)}, {"1e400": "\\" 1e400"}]`;
  expect((await checkInput(input)).stderr).toContain("--consistency");
});
