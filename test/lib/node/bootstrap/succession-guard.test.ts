/** Tests the check that keeps an old cluster and the cluster restored from its backup from running at the same time. */
import { describe, expect, test } from "vitest";
import type { GraftError } from "../../../../src/lib/errors.ts";
import { FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import { LinkFormationTransport } from "../../../../src/lib/node/bootstrap/formation-transport.ts";
import { type GuardMode, STARTING_MS, SuccessionGuard } from "../../../../src/lib/node/bootstrap/succession-guard.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { type KeySource, noKeys } from "../../../../src/lib/wire/signature.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const OLD = "0".repeat(32);
const FIRST_TERM = 1_800_000_000_000;
const NEW = successorId(OLD, FIRST_TERM, "1".repeat(32));
const NEWER = successorId(NEW, FIRST_TERM + 1000, "2".repeat(32));
const UNRELATED = "f".repeat(32);
const ignore = (): void => undefined;

interface Settings {
  readonly clusterName?: string;
  readonly keys?: KeySource;
  /** The node's stored term. The default is high enough to show that a restored cluster has already run. */
  readonly term?: number;
  /** If true, the node acts like release 0.1: it answers other nodes, but does not check for a rival cluster. */
  readonly isReleased?: boolean;
  readonly mode?: GuardMode;
}

function network() {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);

  /** Starts a member as `NodeRuntime` does: it first checks for a rival cluster, and then announces itself. */
  function start(id: string, clusterId: string, settings: Settings = {}) {
    const {
      clusterName = "c",
      keys = noKeys,
      term = FIRST_TERM + 5000,
      isReleased = false,
      mode = "askFirst",
    } = settings;
    const self = { id, incarnation: clusterId };
    const link = nats.connect();
    const node = { error: null as GraftError | null, startedAtMs: -1, hasLeader: false, logged: [] as string[] };
    const shared = { clusterName, self, link, keys, clock };
    const formation = new FormationDriver({
      ...shared,
      aim: "form",
      size: 3,
      leaseMs: 300,
      formation: { clusterId, configuration: configurationOfVoters([self]) },
      store: { record: { type: "free" }, save: async () => {}, form: async () => {} },
      transport: new LinkFormationTransport({ ...shared, nodeId: id, log: ignore }),
      makeId: () => "",
      participant: () => null,
      onWait: ignore,
      onRemoved: ignore,
    });
    const guard = new SuccessionGuard({
      ...shared,
      clusterId,
      term,
      folder: id,
      restoredFrom: null,
      timing: DEFAULT_TIMING,
      log: { debug: ignore, info: ignore, warn: ignore, error: (_, message) => node.logged.push(message) },
      hasLeader: () => node.hasLeader,
      onConflict: (error) => {
        node.error = error;
        formation.close();
      },
    });
    const asking = isReleased ? undefined : guard.start(mode);
    void Promise.resolve(mode === "askFirst" ? asking : undefined).then(async () => {
      if (node.error !== null) return;
      node.startedAtMs = clock.nowMs();
      await formation.run().catch(ignore);
    });
    return node;
  }

  async function pass(ms: number): Promise<void> {
    for (const endMs = clock.nowMs() + ms; clock.nowMs() < endMs; clock.pass(50))
      for (let turn = 0; turn < 4; turn += 1) {
        clock.pass(0);
        await new Promise(setImmediate);
      }
  }
  return { clock, start, pass };
}

const RUNS = { error: null, startedAtMs: expect.toSatisfy((atMs) => atMs >= 0) };
const refused = (code: string, values = {}) => ({ error: { code, values }, startedAtMs: -1 });

describe("a cluster restored from a backup", () => {
  test.each([
    ["its first start", FIRST_TERM],
    ["a later start", FIRST_TERM + 1],
  ])("is refused at %s while nodes of the original cluster still answer", async (_, term) => {
    const { start, pass } = network();
    const old = [start("n2", OLD), start("n3", OLD, { isReleased: true })];
    await pass(500);
    const successor = start("n1", NEW, { term });
    await pass(1500);
    expect(successor).toMatchObject(refused("OLD_CLUSTER_RUNNING", { nodes: "n2, n3" }));
    expect(old).toMatchObject([RUNS, RUNS]);
  });

  test("is refused at its first start if a node of the original cluster starts at the same moment", async () => {
    const { start, pass } = network();
    // Start a third subscriber, so that neither node gets "no responders" and concludes that it is alone.
    start("x", UNRELATED);
    await pass(100);
    const successor = start("n1", NEW, { term: FIRST_TERM });
    const old = start("n2", OLD);
    await pass(1500);
    expect([successor, old]).toMatchObject([refused("OLD_CLUSTER_RUNNING"), RUNS]);
  });

  test("is refused at its first start beside any other cluster of its name", async () => {
    const { start, pass } = network();
    start("x", UNRELATED);
    await pass(100);
    const successor = start("n1", NEW, { term: FIRST_TERM });
    await pass(1500);
    expect(successor).toMatchObject(refused("CLUSTER_EXISTS", { members: "x" }));
  });

  test("lets a member restart while the rest is running, even if a node of the original cluster answers", async () => {
    const { start, pass } = network();
    const running = start("n1", NEW);
    await pass(100);
    start("n3", OLD, { isReleased: true });
    await pass(100);
    const restarted = start("n2", NEW);
    await pass(1500);
    expect([running, restarted]).toMatchObject([RUNS, RUNS]);
    expect(running.logged).toEqual([expect.stringContaining("the cluster that this one replaced")]);
  });
});

describe("after a restore, a member of the old cluster", () => {
  test.each([
    [OLD, NEW],
    [OLD, NEWER],
    [NEW, NEWER],
  ])(
    "(cluster id %s) refuses to start while the restored cluster (id %s) runs, even with a majority of the old nodes back",
    async (old, successor) => {
      const { start, pass } = network();
      const running = start("n1", successor);
      await pass(100);
      const returned = [start("n2", old), start("n3", old)];
      await pass(1500);
      expect(returned).toMatchObject(Array(2).fill(refused("CLUSTER_SUPERSEDED", { successor: "n1" })));
      expect(running).toMatchObject(RUNS);
    },
  );

  /** Starts an old member and a restored node that has run before at the same moment. */
  async function startingTogether(settings: Settings = {}) {
    const { start, pass } = network();
    // Start a third subscriber, so that neither node gets "no responders" and concludes that it is alone.
    start("x", UNRELATED);
    await pass(100);
    return { old: start("n2", OLD, settings), successor: start("n1", NEW), start, pass };
  }

  test("is refused if it starts at the same moment as a restored cluster that has run before", async () => {
    const { old, successor, pass } = await startingTogether();
    await pass(1500);
    expect([old, successor]).toMatchObject([refused("CLUSTER_SUPERSEDED"), RUNS]);
  });

  test("fails this start after a restored cluster's question, even if a member of its own cluster answers later", async () => {
    const { old, successor, start, pass } = await startingTogether();
    await pass(500);
    start("n3", OLD, { isReleased: true });
    await pass(STARTING_MS + 1000);
    expect(old).toMatchObject(refused("CLUSTER_SUPERSEDED", { reason: "successorStarting" }));
    expect(successor).toMatchObject(refused("OLD_CLUSTER_RUNNING"));
  });

  test("gives way at once and for good to a starting restored cluster, if it runs while it asks", async () => {
    const { old, pass } = await startingTogether({ mode: "askWhileRunning" });
    await pass(100);
    expect(old.error).toMatchObject({ code: "CLUSTER_SUPERSEDED", values: { file: "n2/superseded.json" } });
  });

  /**
   * Starts an old member, and `ms` later a restored node that skips its start-up check, as if NATS had been partitioned
   * at that moment. Returns the old member.
   */
  async function meetingAfter(ms: number, hasLeader: boolean) {
    const { start, pass } = network();
    const old = Object.assign(start("n2", OLD), { hasLeader });
    await pass(ms);
    start("n1", NEW, { isReleased: true });
    await pass(5000);
    return old;
  }

  test("stops if it hears the restored cluster just after its own start, even if it has a leader", async () => {
    expect((await meetingAfter(1000, true)).error?.code).toBe("CLUSTER_SUPERSEDED");
  });

  test("that has run for a while stops when it hears the restored cluster, if it has no leader", async () => {
    expect((await meetingAfter(STARTING_MS + 100, false)).error?.code).toBe("CLUSTER_SUPERSEDED");
  });

  test("that has run for a while and has a leader keeps running when it hears the restored cluster, and logs the conflict once", async () => {
    const logged = [expect.stringContaining("a restored cluster runs under this cluster's name")];
    expect(await meetingAfter(STARTING_MS + 100, true)).toMatchObject({ ...RUNS, logged });
  });
});

test.each<[string, string, Settings]>([
  ["a copy under another name", NEW, { clusterName: "test" }],
  ["a successor without the cluster's key", NEW, { keys: noKeys }],
  ["the successor of another cluster", successorId(UNRELATED, FIRST_TERM, "3".repeat(32)), {}],
])(
  "a member starts normally, and does not conclude that a restored cluster has replaced its own, when it runs beside %s",
  async (_, clusterId, settings) => {
    const { start, pass } = network();
    const keys = () => [Buffer.alloc(32, 1)];
    const other = start("n1", clusterId, { keys, ...settings });
    await pass(100);
    const member = start("n2", OLD, { keys });
    await pass(1500);
    expect([other, member]).toMatchObject([RUNS, RUNS]);
  },
);

test("a starting member ends its check for a rival cluster at once if it is alone, or if a member of its own cluster answers", async () => {
  const { clock, start, pass } = network();
  for (const id of ["n1", "n2"]) {
    const beforeMs = clock.nowMs();
    const node = start(id, OLD);
    await pass(300);
    expect(node.startedAtMs - beforeMs).toBeLessThanOrEqual(50);
    expect(node).toMatchObject(RUNS);
  }
});
