/**
 * The current code must read the outcomes that a typed state machine has stored at feature level 4, without any of the
 * handlers that produced them. The fixtures come from `write-level-4-fixtures.mjs` and must never change.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { fixtureFolderOf } from "../../scripts/releases.mjs";
import { type Graft, rescue, restore } from "../../src/index.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";
import type definition from "./ledger-reader.mjs";

interface Round {
  readonly state: string;
  readonly command: Exchange;
}

const OPTIONS = { stateMachine: new URL("ledger-reader.mjs", import.meta.url) };
const { manifest, dataFolderOf } = fixturesOf<Record<"early" | "late", Round>>("level-4");

async function contentsOf(folder: string) {
  const contents = await readFolder(realFileSystem, folder);
  await contents.close();
  return contents;
}

async function expectState(graft: Graft, { state }: Round): Promise<void> {
  const ledger = graft.machine<typeof definition>();
  expect(JSON.stringify(await ledger.queries.all())).toBe(state);
  expect(await ledger.commands.count()).toBe(Object.keys(JSON.parse(state).accounts).length);
}

async function restored(fixtures: string): Promise<string> {
  const file = join(import.meta.dirname, "fixtures", fixtures, "fixture.backup.gz");
  return (await restore(file, { dataDir: join(await testFolder(), "restored"), maxTtlMs: 0 })).folder;
}

test.each([
  { name: "log-only", round: manifest.early, envelopes: [8, 9] },
  { name: "snapshot-and-log", round: manifest.late, envelopes: [8] },
])("the folder $name opens with the same state and the same stored results", async ({ name, round, envelopes }) => {
  const folder = await dataFolderOf(`${name}/a`);
  const { entries } = (await contentsOf(folder)).recovered;
  expect(entries.map((entry) => entry.type === "command" && entry.command[0])).toEqual(
    expect.arrayContaining(envelopes),
  );
  const { servers, graft } = await clusterOn([folder], OPTIONS);
  const send = await rawClient(servers);
  await expect.poll(() => send("propose", round.command)).toEqual(okResponse(fromHex(round.command.response)));
  await expectState(graft, round);
});

test("a backup with outcomes is restored at level 4, with the same state", async () => {
  const folder = await restored("level-4");
  expect((await contentsOf(folder)).configuration?.featureLevel).toBe(4);
  await expectState((await clusterOn([folder], OPTIONS)).graft, manifest.late);
});

test("a folder with outcomes is rescued at level 4, with the same state", async () => {
  const folder = await dataFolderOf("log-only/a");
  await rescue(folder, { ...OPTIONS, confirm: true, maxTtlMs: 0 });
  expect((await contentsOf(folder)).configuration?.featureLevel).toBe(4);
  await expectState((await clusterOn([folder], OPTIONS)).graft, manifest.early);
});

test("the backup of a state machine that has logged commands is restored at level 3", async () => {
  const folder = await restored(`${fixtureFolderOf("0.15.0")}/typed`);
  expect((await contentsOf(folder)).configuration?.featureLevel).toBe(3);
});
