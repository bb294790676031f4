/**
 * Tests what happens when nodes of an abandoned cluster come back beside the cluster that was restored from its backup.
 * A node that learns that it must not run stores a verdict: a file that blocks its later starts.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { failureMessage } from "../../../../src/i18n/error-message.ts";
import { diskError } from "../../../../src/lab/simulator/environment/disk.ts";
import { STARTING_MS } from "../../../../src/lib/node/bootstrap/succession-guard.ts";
import { readFolder } from "../../../../src/lib/storage/read-folder.ts";
import { VERDICT_FILE } from "../../../../src/lib/storage/verdict-file.ts";
import { FOLDER, siteWithCluster } from "./services.ts";

const VERDICT_PATH = `${FOLDER}/${VERDICT_FILE}`;
const CUT = { loss: 1, duplication: 0, reordering: 0, reorderMs: 0 };

const startAll = (services) => services.forEach((each) => void each.start());
const killAll = (services) => services.forEach((each) => void each.kill());

/** Returns a simulation with a running old cluster, and the stopped nodes (`fresh`) of a cluster restored from it. */
async function afterRestore() {
  const site = await siteWithCluster();
  const { old, service, restored } = site;
  await site.pass(STARTING_MS);
  const fresh = [await restored("new-n1", old[0]), service("new-n2", "n2"), service("new-n3", "n3")];
  return { ...site, fresh };
}

/** Starts the restored cluster, then brings back the old node `old[2]` and waits until that node has stopped itself. */
async function afterVerdict(prepare = (_) => {}) {
  const site = await afterRestore();
  const { old, fresh } = site;
  killAll(old);
  startAll(fresh);
  await site.untilCluster(fresh);
  prepare(old[2]);
  old[2].start();
  await site.until(() => old[2].errors.length > 0);
  return { ...site, returned: old[2] };
}

/**
 * Brings `count` old nodes back beside the restored cluster while a client writes, and stops them at the end. Returns
 * which of the two clusters served clients, and how many acknowledged writes the restored cluster lacks.
 */
async function meet(count, oldState, newState) {
  const { environment, graft, old, fresh, pass, until, untilCluster, settled } = await afterRestore();
  const returning = old.slice(-count);
  killAll(oldState === "cut off" ? old.slice(0, -count) : old);
  const others = ["client", ...fresh.map(({ name }) => name)];
  const cuts = returning.flatMap(({ name }) =>
    others.flatMap((other) => [
      { ...CUT, from: name, to: other },
      { ...CUT, from: other, to: name },
    ]),
  );
  if (oldState === "cut off") for (const cut of cuts) environment.conditions.begin(cut);
  if (newState !== "new") {
    startAll(fresh);
    await untilCluster(fresh);
  }
  if (oldState === "superseded") {
    startAll(returning);
    await until(() => returning.every(({ errors }) => errors.length > 0));
  }

  const acknowledged = [];
  let isWriting = true;
  const writing = (async () => {
    for (let n = 0; isWriting; n++, await environment.sleep(100))
      await graft.kv.put(`key/${n}`, "").then(
        () => acknowledged.push(`key/${n}`),
        () => undefined,
      );
  })();

  if (newState === "restarting" || newState === "down") killAll(fresh);
  if (newState === "restarting") startAll(fresh);
  await pass(100);
  if (oldState === "stopped") startAll(returning);
  environment.conditions.clear();
  await pass(5_000);
  if (newState === "new" || newState === "down") startAll(fresh);
  await pass(10_000);
  const newServes = fresh.every(({ report }) => report?.leader);
  const oldServes = returning.some(({ report }) => report?.role === "leader");

  killAll(returning);
  await untilCluster(fresh);
  await pass(3_000);
  isWriting = false;
  await settled(writing);
  const stored = (await settled(graft.kv.list({ prefix: "key/", limit: 1000 }))).items.map(({ key }) => key);
  expect(stored).not.toEqual([]);
  return { newServes, oldServes, lost: acknowledged.filter((key) => !stored.includes(key)).length };
}

/** The phrases with which the manual describes the cases in which returning old nodes are not stopped. */
const UP_FIRST = "is up before the new cluster";
const PARTITION = "was merely cut off";

/**
 * Each row holds the number of old nodes, their state, the state of the restored cluster, and the manual's phrase if
 * the case is unsafe. An old node is `superseded` if it has already met the restored cluster and stopped, `stopped` if
 * it starts without having met it, and `cut off` if it has kept running behind a partition.
 */
const TABLE = [1, 2, 3].flatMap((count) => [
  [count, "superseded", "running", null],
  [count, "superseded", "restarting", null],
  [count, "superseded", "down", null],
  [count, "stopped", "new", UP_FIRST],
  [count, "stopped", "running", null],
  [count, "stopped", "restarting", null],
  [count, "stopped", "down", UP_FIRST],
  [count, "cut off", "new", UP_FIRST],
  [count, "cut off", "running", count > 1 ? PARTITION : null],
  [count, "cut off", "restarting", UP_FIRST],
  [count, "cut off", "down", UP_FIRST],
]);

test.each(TABLE.filter((row) => row[3] === null))(
  "when %i old nodes (%s) return beside a cluster restored from their backup (%s), only the restored cluster serves, and loses no write",
  async (count, oldState, newState) => {
    expect(await meet(count, oldState, newState)).toEqual({ newServes: true, oldServes: false, lost: 0 });
  },
);

test.each(TABLE.filter((row) => row[3] !== null))(
  "the manual warns of the unsafe case in which %i old nodes (%s) return beside a cluster restored from their backup (%s)",
  async (count, oldState, newState, gap) => {
    const harm = count > 1 ? { oldServes: true } : { oldServes: false, lost: 0 };
    expect(await meet(count, oldState, newState)).toMatchObject({ newServes: gap === PARTITION, ...harm });
    const manual = readFileSync("docs/reference/operations.md", "utf8").replaceAll(/\s+/g, " ");
    expect(manual.split("## ").find((section) => section.startsWith("The guard against"))).toContain(gap);
  },
);

describe("a node that has stopped because a restored cluster replaced its own", () => {
  /** Restarts the old node while the new cluster is down, and returns whether it runs. */
  async function runsAlone({ fresh, pass }, service) {
    killAll([...fresh, service]);
    service.start();
    await pass(1_500);
    return service.report !== null;
  }

  test("refuses to start again until the file that records this stop is deleted", async () => {
    const site = await afterVerdict();
    const { returned } = site;
    expect(await runsAlone(site, returned)).toBe(false);
    const [stopped, refused] = returned.errors;
    expect(stopped).toMatchObject({ code: "CLUSTER_SUPERSEDED", values: { file: VERDICT_PATH } });
    expect([refused.code, refused.message, refused.values]).toEqual([stopped.code, stopped.message, stopped.values]);
    await returned.disk.remove(VERDICT_PATH);
    await returned.disk.syncFolder(FOLDER);
    expect(await runsAlone(site, returned)).toBe(true);
  });

  test("refuses to start again even if the file that records this stop is damaged", async () => {
    const site = await afterVerdict();
    site.returned.disk.corrupt(VERDICT_PATH, 0, Buffer.alloc(8));
    expect(await runsAlone(site, site.returned)).toBe(false);
    expect(site.returned.errors.at(-1).code).toBe("CLUSTER_SUPERSEDED");
  });

  test("has a data folder from which a rescue can still make a working new cluster", async () => {
    const site = await afterVerdict();
    await (await readFolder(site.returned.disk, FOLDER)).close();
    const rescued = await site.restored("rescued", site.returned);
    site.returned.kill();
    expect(await runsAlone(site, rescued)).toBe(true);
    const { term, lastIndex } = await positionOf(site.returned.disk);
    expect(rescued.disk.names(`${FOLDER}/before-rescue-${term}-${lastIndex}`)).toContain(VERDICT_FILE);
  });

  test("can start after a rescue of its data folder, even if the file that records the stop is left behind", async () => {
    const site = await afterVerdict();
    const rescued = await site.restored("rescued", site.returned);
    const file = await rescued.disk.open(VERDICT_PATH, "create");
    await file.write(site.returned.disk.contents(VERDICT_PATH), 0);
    await file.sync();
    await rescued.disk.syncFolder(FOLDER);
    site.returned.kill();
    expect(await runsAlone(site, rescued)).toBe(true);
  });
});

describe("an old member that starts while a restored cluster is starting too", () => {
  /** Only the restored node's question reaches the member, because the other old members are down. */
  async function afterQuestion() {
    const site = await afterRestore();
    const { old, fresh, service, pass, untilCluster } = site;
    const [copy] = fresh;
    const [member] = old;
    killAll(old);
    copy.start();
    await untilCluster([copy]);
    copy.kill();
    // Start a third subscriber, so that the restored node does not conclude that it is alone.
    service("joining", "n9").start();
    await pass(100);
    copy.start();
    await pass(100);
    member.start();
    await pass(500);
    return { ...site, copy, member };
  }

  test("fails only this start, and comes back by itself if the restored cluster never runs", async () => {
    const { old, copy, member, until } = await afterQuestion();
    copy.kill();
    await until(() => member.errors.length > 0);
    expect(member.errors).toMatchObject([{ code: "CLUSTER_SUPERSEDED", values: { reason: "successorStarting" } }]);
    expect(failureMessage("en", member.errors[0])).toMatch(/stray copy, stop it and start n1 again/);
    expect(member.disk.names(FOLDER)).not.toContain(VERDICT_FILE);
    startAll(old.slice(1));
    await until(() => old.every(({ report }) => report?.leader));
  });

  test("is stopped for good in this same start, once the restored cluster runs", async () => {
    const { member, until } = await afterQuestion();
    await until(() => member.errors.length > 0);
    expect(member.errors[0]).toMatchObject({ code: "CLUSTER_SUPERSEDED", values: { file: VERDICT_PATH } });
    expect(member.disk.names(FOLDER)).toContain(VERDICT_FILE);
  });
});

async function positionOf(disk) {
  const { recovered, last, close } = await readFolder(disk, FOLDER);
  await close();
  return { term: recovered.hardState.term, lastIndex: last.index };
}

test.each([
  [
    "is full",
    (disk) => (disk.failOperation = ({ path }) => (path.includes(VERDICT_FILE) ? diskError("ENOSPC") : null)),
  ],
  ["hangs", (disk) => (disk.rename = () => new Promise(() => undefined))],
])(
  "a node whose cluster was replaced by a restored one stops, even if its disk %s and cannot record the reason",
  async (_, breakDisk) => {
    const { returned } = await afterVerdict(({ disk }) => breakDisk(disk));
    expect(returned.codes).toEqual(["CLUSTER_SUPERSEDED"]);
    expect(returned.loggedErrors).toContainEqual(expect.stringContaining("must stay stopped"));
  },
);

test("a node whose cluster was replaced by a restored one leaves Raft at once, but exits only after the reason is on disk", async () => {
  const { environment, old, fresh, until, untilCluster, pass } = await afterRestore();
  const [survivor, ...lost] = old;
  killAll(lost);
  environment.conditions.begin({ ...CUT, from: survivor.name, to: null });
  const rename = survivor.disk.rename.bind(survivor.disk);
  survivor.disk.rename = (from, to) => environment.sleep(3_000).then(() => rename(from, to));
  startAll(fresh);
  await untilCluster(fresh);
  await until(() => survivor.disk.names(FOLDER).includes(`${VERDICT_FILE}.new`));
  await pass(1_000);
  expect([survivor.report.role, survivor.errors]).toEqual(["stopped", []]);
  await until(() => survivor.errors.length > 0);
  expect(survivor.disk.names(FOLDER)).toContain(VERDICT_FILE);
});

describe("when one backup is restored twice, the second cluster", () => {
  async function restoredTwice() {
    const site = await afterRestore();
    const [first] = site.fresh;
    const second = await site.restored("second", site.old[1]);
    killAll(site.old);
    first.start();
    await site.untilCluster([first]);
    await site.settled(site.graft.kv.put("key", "written to the first"));
    return { ...site, first, second };
  }

  async function expectFirstToServe({ first, second, pass, settled, graft }) {
    await pass(10_000);
    expect([first.codes, second.codes]).toEqual([[], ["OLD_CLUSTER_RUNNING"]]);
    expect(second.errors.at(-1).values).toMatchObject({ reason: "secondRestore", nodes: "n1", file: VERDICT_PATH });
    expect((await settled(graft.kv.get("key"))).string()).toBe("written to the first");
  }

  test("is refused, and stays refused even while the first cluster is down", async () => {
    const site = await restoredTwice();
    site.second.start();
    await site.until(() => site.second.errors.length > 0);
    site.first.kill();
    await site.pass(8_000);
    site.first.start();
    await expectFirstToServe(site);
  });

  test("is refused even if the first cluster is down at first and returns during the second's start-up", async () => {
    const site = await restoredTwice();
    // Start a third subscriber, so that neither restored node gets "no responders" and concludes that it is alone.
    site.first.kill();
    site.service("joining", "n3").start();
    await site.pass(100);
    site.second.start();
    await site.pass(500);
    site.first.start();
    await expectFirstToServe(site);
  });

  test("can start again once the first cluster has stopped, provided that it has run before", async () => {
    const { first, second, until, untilCluster, pass } = await restoredTwice();
    first.kill();
    second.start();
    await untilCluster([second]);
    second.kill();
    first.start();
    await pass(STARTING_MS + 1_000);
    second.start();
    await until(() => second.errors.length > 0);
    first.kill();
    await untilCluster([second]);
  });
});

test.each([
  ["was formed", async ({ old }) => old],
  [
    "was itself restored",
    async ({ old, fresh, untilCluster }) => {
      killAll(old);
      startAll(fresh);
      await untilCluster(fresh);
      return fresh;
    },
  ],
])(
  "a node restored from a backup waits while the original cluster (which %s) runs, and starts once that cluster stops",
  async (_, clusterOf) => {
    const site = await afterRestore();
    const running = await clusterOf(site);
    const waiting = await site.restored("waiting", running[0]);
    waiting.start();
    await site.until(() => waiting.errors.length > 1);
    killAll(running);
    await site.untilCluster([waiting]);
    expect(waiting.codes).toEqual(["OLD_CLUSTER_RUNNING"]);
  },
);

test("a replaced node that returns stops with NODE_REMOVED, even if all members that it knew were replaced too", async () => {
  const { old, service, until, untilCluster } = await siteWithCluster();
  const members = [...old];
  for (const [at, each] of old.entries()) {
    each.kill();
    members[at] = service(`new-${each.id}`, each.id);
    members[at].start();
    await untilCluster(members);
  }
  old[0].start();
  await until(() => old[0].errors.length > 0);
  expect(old[0].codes).toEqual(["NODE_REMOVED"]);
  expect(old[0].disk.names(FOLDER)).not.toContain(VERDICT_FILE);
  expect(members.flatMap(({ codes }) => codes)).toEqual([]);
});
