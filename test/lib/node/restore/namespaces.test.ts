/** Backups, restore and rescue of a cluster that has namespaces. */
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { restoreBackup } from "../../../../src/lib/node/restore/restore.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import { encodeLoggedCommand } from "../../../../src/lib/service/apply/envelope.ts";
import { ClaimState, loggedCommands } from "../../../../src/lib/wire/store-codec.ts";
import { leaseId, StoreLeader } from "../server/store-leader.ts";
import { backupOf, busyReplica, diskWith, environmentOn, FOLDER, OLD_ID, startOn } from "./old-cluster.ts";

/** Applies `change` to the sample state of `busyReplica()`, and returns the path of a backup of the result. */
function backupAfter(change: (leader: StoreLeader) => void): Promise<string> {
  const replica = busyReplica();
  const leader = new StoreLeader({ store: replica.store });
  leader.index = replica.index;
  change(leader);
  return backupOf(replica, { last: { index: leader.index, term: 3 } });
}

/** Creates two namespaces, each with two keys, a watch and a held lock, and starts to delete the one named `gone`. */
function withNamespaces(leader: StoreLeader): void {
  leader.create("shop", { leaseTtlMs: 900_000 });
  leader.create("gone");
  for (const namespace of ["shop", "gone"]) {
    for (const key of ["a", "b"]) leader.put(namespace, key);
    leader.claim(namespace, "old");
    leader.read(namespace, { watch: {} });
  }
  leader.operator({ deleteNamespace: { namespace: "gone" } });
}

async function restored(file: string, maxTtlMs?: number) {
  const disk = new MemoryFileSystem();
  const made = await restoreBackup(file, { dataDir: FOLDER, maxTtlMs }, environmentOn(disk));
  const { storage, replica } = await startOn(disk);
  const leader = new StoreLeader({ store: replica.store });
  leader.index = replica.index;
  leader.settle();
  return { made, leader, featureLevel: storage.recovered.formation?.configuration.featureLevel };
}

test("verify and restore count the keys and leases of all namespaces, except the keys of one that is being deleted", async () => {
  const file = await backupAfter(withNamespaces);
  expect(await verify(file)).toMatchObject({ keys: 4, namespaces: 1 });
  const { made, leader } = await restored(file);
  expect(made).toMatchObject({ keys: 3, namespaces: 1, leases: 3, lockWaitMs: 900_000 });
  expect(
    leader.store.namespaces.all().map(({ name, state }) => [name, state.keys.size, state.leases.size, state.history]),
  ).toEqual([
    ["default", 1, 0, null],
    ["shop", 2, 0, null],
  ]);
});

test("a restored cluster begins at feature level 4, even if the backup holds nothing that needs it", async () => {
  expect((await restored(await backupAfter(() => {}))).featureLevel).toBe(4);
});

test("after a restore, no lock is granted in any namespace, even a new one, until the old leases must have expired", async () => {
  const { leader } = await restored(await backupAfter(withNamespaces), 800);
  leader.pass(200);
  leader.create("gone");
  const names = ["default", "shop", "gone"];
  for (const namespace of names) leader.claim(namespace, "new");
  const states = () =>
    names.map((name) => leader.store.namespaces.get(name)?.state.queues.claim(leaseId("new"), 1)?.token !== 0);
  leader.pass(590);
  expect(states()).toEqual([false, false, false]);
  leader.pass(200);
  for (const namespace of names)
    expect(leader.read(namespace, { awaitClaim: { leaseId: leaseId("new"), claim: 1 } }).result?.claim?.state).toBe(
      ClaimState.HELD,
    );
});

test("a rescue recovers a namespace whose creation is in the log but in no snapshot", async () => {
  const disk = await diskWith([]);
  const { storage } = await startOn(disk);
  const command = encodeLoggedCommand(loggedCommands.encode({ createNamespace: { namespace: "shop" } }));
  const configuration = configurationOfVoters([{ id: "a", incarnation: "new" }], 300, 3);
  const state = { formation: { clusterId: OLD_ID, configuration }, hardState: { term: 1, votedFor: null } };
  const entries = [{ type: "command", index: 1, term: 1, command }] as const;
  await new Promise((done) => storage.append({ ...state, entries, restartFrom: null }, done));
  await storage.close();
  const outcome = await rescueFolder(FOLDER, { confirm: true }, environmentOn(disk));
  expect(outcome).toMatchObject({ plan: { namespaces: 1 }, rescued: { namespaces: 1 } });
  const rescued = await startOn(disk);
  expect(rescued.storage.recovered.formation?.configuration.featureLevel).toBe(4);
  expect(rescued.replica.store.namespaces.get("shop")?.state.pausedMs).toBe(600_000);
});
