/**
 * The part of `write-fixtures.mjs` that runs a typed state machine. It writes a data folder without a snapshot, the
 * same folder later with commands both in its snapshot and in its log, and a backup.
 */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { copyFolder, copyZipped, startTap, until } from "./capture.mjs";

const SNAPSHOT_EVERY = 100;

/** Runs each command of the state machine, and has one rejected for each cause: thrown, invalid and not JSON. */
async function useEveryCommand({ commands }, name) {
  for (const account of [`z-${name}`, ` a-${name} `, "10", "9", "__proto__", "toString", "茶", "removed"])
    await commands.add({ account, n: 5 });
  await commands.copy({ from: `a-${name}`, to: `copy-${name}` });
  await commands.add({ account: `copy-${name}`, n: 1 });
  await commands.remove("removed");
  await commands.note();
  for (const call of [
    () => commands.add({ account: `overdrawn-${name}`, n: -1 }),
    () => commands.add({ account: "9", n: 0.5 }),
    () => commands.stamp(),
  ]) {
    const error = await call().catch((reason) => reason);
    if (error?.code !== "MACHINE_REJECTED") throw new Error("expected MACHINE_REJECTED", { cause: error });
  }
}

export async function writeMachineFixtures({ release, data, target }) {
  // The nodes of the other fixtures have the same cluster name, so this cluster needs a broker of its own.
  const host = await release.startCluster({ name: "host", size: 1 });
  const { servers } = (await host.access()).nats;
  const { exchange } = await startTap(servers);
  const access = { servers, cluster: "fixture", callTimeoutMs: 30_000 };
  const dataDir = join(data, basename(target));
  const start = () =>
    release.startNode({
      id: "a",
      cluster: { name: "fixture", size: 1 },
      nats: { servers },
      dataDir,
      stateMachine: new URL("ledger-machine.mjs", import.meta.url),
      snapshotEvery: SNAPSHOT_EVERY,
    });

  /** Uses a new client, whose session keeps the result of the last command. Returns that command and the state. */
  async function runCommands(name) {
    const graft = await release.connect(access);
    const machine = graft.machine();
    await graft.kv.put(name, "beside the state machine");
    await useEveryCommand(machine, name);
    const command = await exchange(/\.propose/, () => machine.commands.add({ account: name, n: 7 }));
    return { state: JSON.stringify(await machine.queries.all()), command };
  }

  let node = await start();
  const early = await runCommands("early");
  await node.close();
  copyFolder(dataDir, join(target, "log-only/a"));

  node = await start();
  const { kv } = await release.connect(access);
  while ((await node.report()).commitIndex < SNAPSHOT_EVERY) await kv.put("filler", "");
  await until(async () => (await node.report()).snapshotIndex > 0);
  const late = await runCommands("late");
  await node.close();
  copyFolder(dataDir, join(target, "snapshot-and-log/a"));

  // Take the backup only after the folder is copied, because a backup makes a node write a new snapshot.
  node = await start();
  const file = `${dataDir}.backup`;
  await release.backup(file, access);
  copyZipped(file, join(target, "fixture.backup"));
  await node.close();

  writeFileSync(join(target, "manifest.json"), `${JSON.stringify({ early, late }, null, 2)}\n`);
}
