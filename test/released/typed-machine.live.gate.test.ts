/**
 * The current code must read what a typed state machine of each release since 0.15.0 stored at feature level 3, and its
 * commands must give the same state when they are applied again. The fixtures come from `machine-fixtures.mjs` and must
 * never change.
 */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type Graft, restore } from "../../src/index.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf, MACHINES_WITH_COMMANDS, okResponse, rawClient } from "./fixture-files.ts";
import type definition from "./ledger-machine.mjs";

/** One round of commands. `early` came before the snapshot, and `late` after it. */
interface Round {
  /** The state after the round, as JSON. */
  readonly state: string;
  /** The round's last command, which adds 7 to the account with the round's name, and the response to it. */
  readonly command: Exchange;
}

const OPTIONS = { stateMachine: new URL("ledger-machine.mjs", import.meta.url) };

/** Compares the text of the state, so that the order of its keys counts too. */
async function expectState(graft: Graft, { state }: Round): Promise<void> {
  const ledger = graft.machine<typeof definition>();
  expect(JSON.stringify(await ledger.queries.all())).toBe(state);
  expect((await graft.kv.get("early"))?.string()).toBe("beside the state machine");
  expect(await ledger.commands.add({ account: "early", n: 1 })).toBe(8);
}

describe.each(MACHINES_WITH_COMMANDS)("with the typed state machine in %s", (fixtures) => {
  const { manifest, dataFolderOf } = fixturesOf<Record<"early" | "late", Round>>(fixtures);
  const { early, late } = manifest;

  describe.each([
    { name: "log-only", hasSnapshot: false, rounds: [early], last: early },
    { name: "snapshot-and-log", hasSnapshot: true, rounds: [early, late], last: late },
  ])("the folder $name", ({ name, hasSnapshot, rounds, last }) => {
    test("holds each kind of command in entries that no snapshot covers", async () => {
      const { recovered, snapshots, close } = await readFolder(realFileSystem, await dataFolderOf(`${name}/a`));
      await close();
      const snapshotIndex = snapshots.latest?.last.index ?? 0;
      const commands = recovered.entries.flatMap((entry) =>
        entry.type === "command" && entry.index > snapshotIndex
          ? (/"command":"(\w+)"/.exec(Buffer.from(entry.command).toString())?.[1] ?? [])
          : [],
      );
      expect(snapshotIndex > 0).toBe(hasSnapshot);
      expect(new Set(commands)).toEqual(new Set(["add", "copy", "remove", "note", "stamp"]));
    });

    test("opens with the same state, and a command that is sent again gets its first result", async () => {
      const { servers, graft } = await clusterOn([await dataFolderOf(`${name}/a`)], OPTIONS);
      const send = await rawClient(servers);
      for (const { command } of rounds)
        await expect.poll(() => send("propose", command)).toEqual(okResponse(fromHex(command.response)));
      await expectState(graft, last);
    });
  });

  test("a backup is restored with the same state", async () => {
    const file = join(import.meta.dirname, "fixtures", fixtures, "fixture.backup.gz");
    const { folder } = await restore(file, { dataDir: join(await testFolder(), "restored"), maxTtlMs: 0 });
    const { graft } = await clusterOn([folder], OPTIONS);
    await expectState(graft, late);
  });
});
