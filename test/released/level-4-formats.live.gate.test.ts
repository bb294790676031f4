/**
 * The current code must read the outcomes that a typed state machine has stored at feature level 4, without any of the
 * handlers that produced them. The fixtures come from `write-fixtures.mjs` and must never change.
 */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type Graft, type Member, rescue, restore } from "../../src/index.ts";
import { readFormationFile } from "../../src/lib/storage/formation-file.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";
import { clusterOn } from "./fixture-cluster.ts";
import {
  type Exchange,
  fixturesOf,
  LEVEL_4_RELEASES,
  MACHINE_HELD_AT_LEVEL_3,
  MACHINES_WITH_COMMANDS,
  okResponse,
  rawClient,
} from "./fixture-files.ts";
import type definition from "./ledger-reader.mjs";

interface Round {
  readonly state: string;
  readonly command: Exchange;
}

const OPTIONS = { stateMachine: new URL("ledger-reader.mjs", import.meta.url) };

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

/** Starts a node on `folder`, and checks its state and the stored result of the round's last command. */
async function expectOpens(folder: string, round: Round): Promise<void> {
  const { servers, graft } = await clusterOn([folder], OPTIONS);
  const send = await rawClient(servers);
  await expect.poll(() => send("propose", round.command)).toEqual(okResponse(fromHex(round.command.response)));
  await expectState(graft, round);
}

// The first code with level 4 has written the folder `level-4`.
describe.each(["level-4", ...LEVEL_4_RELEASES.map((version) => `${version}/typed`)])(
  "with the fixtures %s",
  (fixtures) => {
    const { manifest, unzipped, dataFolderOf } = fixturesOf<Record<"early" | "late", Round>>(fixtures);

    test.each([
      { name: "log-only", round: manifest.early, envelopes: [8, 9] },
      { name: "snapshot-and-log", round: manifest.late, envelopes: [8] },
    ])("the folder $name opens with the same state and the same stored results", async ({ name, round, envelopes }) => {
      const folder = await dataFolderOf(`${name}/a`);
      const { entries } = (await contentsOf(folder)).recovered;
      expect(entries.map((entry) => entry.type === "command" && entry.command[0])).toEqual(
        expect.arrayContaining(envelopes),
      );
      await expectOpens(folder, round);
    });

    test("the snapshot of the state machine has version 2", () => {
      expect(unzipped("snapshot-and-log/a/snapshot.dat.gz").toString()).toContain('{"typedMachine":2,');
    });

    test("a backup with outcomes is restored at level 4, with the same state", async () => {
      const folder = await restored(fixtures);
      expect((await contentsOf(folder)).configuration?.featureLevel).toBe(4);
      await expectState((await clusterOn([folder], OPTIONS)).graft, manifest.late);
    });

    test("a folder with outcomes is rescued at level 4, with the same state", async () => {
      const folder = await dataFolderOf("log-only/a");
      await rescue(folder, { ...OPTIONS, confirm: true, maxTtlMs: 0 });
      expect((await contentsOf(folder)).configuration?.featureLevel).toBe(4);
      await expectState((await clusterOn([folder], OPTIONS)).graft, manifest.early);
    });
  },
);

test("a folder whose state machine has logged commands before its outcomes opens without their handlers", async () => {
  const { manifest, dataFolderOf } = fixturesOf<{ raised: Round }>(MACHINE_HELD_AT_LEVEL_3);
  await expectOpens(await dataFolderOf("raised/a"), manifest.raised);
});

describe.each(LEVEL_4_RELEASES)("with the fixtures of the release %s", (version) => {
  test("the formation file of each founder has version 2, and is read with the level of its proposal", async () => {
    const { manifest, unzipped, dataFolderOf } = fixturesOf<{ clusterId: string; voters: Member[] }>(version);
    const proposal = { clusterId: manifest.clusterId, members: manifest.voters, featureLevel: 4 };
    for (const { id, incarnation } of manifest.voters) {
      expect(JSON.parse(unzipped(id, "formation.json.gz").toString())).toMatchObject({ version: 2 });
      const file = { fileSystem: realFileSystem, folder: await dataFolderOf(id), incarnation };
      expect(await readFormationFile(file)).toMatchObject({ proposal });
    }
  });
});

test.each(MACHINES_WITH_COMMANDS)(
  "the backup of a state machine that has logged commands is restored at level 4 (%s)",
  async (fixtures) => {
    expect((await contentsOf(await restored(fixtures))).configuration?.featureLevel).toBe(4);
  },
);
