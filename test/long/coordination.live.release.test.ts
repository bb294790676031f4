import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Graft, type KvChange, startNode } from "../../src/index.ts";
import { Rng } from "../../src/lab/rng.ts";
import { natsServerMissing, skipNote } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { EXAMPLE } from "../support/nats-keys.ts";
import { Program } from "../support/program.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["n1", "n2", "n3"];
const REPLICAS = 10;
const rng = new Rng(`kills ${SEED}`);
const WATCHERS = repeats(25, 100);
const LEADER_KILLS = repeats(2, 20);
const CONCURRENT_CALLS = 256;

const example = (name: string): string => fileURLToPath(new URL(`../../examples/${name}`, import.meta.url));

/** One increment of the counter, as coordination-replica.mjs writes it. */
interface Step {
  readonly count: number;
  readonly replica: string;
  readonly fencingToken: number;
  readonly isDraining: boolean;
}

/**
 * Watches the store, and calls `onChange` for each change from now on. Returns a function that throws if the watch has
 * failed or was reset.
 */
async function follow(graft: Graft, onChange: (change: KvChange) => void): Promise<() => void> {
  const watch = graft.kv.watch();
  await watch.next();
  const errors: unknown[] = [];
  const consume = async (): Promise<void> => {
    for await (const batch of watch) {
      if (batch.type === "reset") throw new Error(`the watch was reset at ${batch.cursor}`);
      batch.changes.forEach(onChange);
    }
  };
  consume().catch((error: unknown) => errors.push(error));
  return () => expect(errors).toEqual([]);
}

/** Numbers its calls from 1, and keeps CONCURRENT_CALLS of them in flight. */
class Calls {
  /** The results, in the order of the calls. */
  readonly results: number[] = [];
  readonly #call: (number: number) => Promise<number>;
  #started = 0;

  constructor(call: (number: number) => Promise<number>) {
    this.#call = call;
  }

  /** Makes calls for as long as `shouldGoOn` returns true, which is asked after each result. */
  async run(shouldGoOn: () => boolean): Promise<void> {
    const caller = async (): Promise<void> => {
      do {
        const number = ++this.#started;
        this.results[number - 1] = await this.#call(number);
      } while (shouldGoOn());
    };
    await Promise.all(Array.from({ length: CONCURRENT_CALLS }, caller));
  }
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

describe.skipIf(natsServerMissing)(`coordination${skipNote}`, { timeout: repeats(180_000, 900_000) }, () => {
  test("ten replicas elect one of them to increment a counter, and crashes or freezes neither lose nor repeat an increment", async () => {
    const cluster = await MixedCluster.open(EXAMPLE);
    const startNodeProcess = (id: string) => cluster.start(id, "current", { snapshotEvery: 100_000 });
    await Promise.all(IDS.map(startNodeProcess));
    const graft = await cluster.connect();

    const steps: Step[] = [];
    /** The last change of each key other than "counter": "put", or the cause of its deletion. */
    const states = new Map<string, string>();
    const checkWatch = await follow(graft, (change) => {
      if (change.key === "counter" && change.type === "put") steps.push(change.json());
      else states.set(change.key, change.type === "put" ? "put" : change.cause);
    });
    const untilKey = (key: string, state: string) => eventually(() => expect(states.get(key), key).toBe(state));
    /**
     * Waits for at least three more increments, until `check` accepts the replica that made the last one. Returns that
     * replica's name.
     */
    const untilSteps = (check: (replica: string) => boolean = () => true): Promise<string> => {
      const target = steps.length + 3;
      return eventually(() => {
        checkWatch();
        const replica = steps.at(-1)?.replica ?? "";
        expect(steps.length >= target && check(replica), `step ${steps.length} is by ${replica}`).toBe(true);
        return replica;
      });
    };
    const untilSuccessorOf = (holder: string) => untilSteps((replica) => replica !== holder);

    const replicas = new Map<string, Program>();
    const startReplica = (name: string, options: object = {}): Promise<void> => {
      const all = {
        ...cluster.login("client"),
        cluster: CLUSTER,
        name,
        ttlMs: 2000,
        callTimeoutMs: 30_000,
        ...options,
      };
      replicas.set(name, new Program("test/long/coordination-replica.mjs", [JSON.stringify(all)]));
      return untilKey(`replicas/${name}`, "put");
    };
    const terminate = async (name: string) => expect(await replicas.get(name)?.kill("SIGTERM"), name).toBe(0);
    await graft.kv.put("short-lived", "", { ttlMs: 500 });
    await Promise.all(upTo(REPLICAS).map((number) => startReplica(`r${number}`)));
    await untilKey("short-lived", "expired");

    const killed = await untilSteps();
    await replicas.get(killed)?.kill("SIGKILL");
    const paused = await untilSuccessorOf(killed);
    await untilKey(`replicas/${killed}`, "expired");

    replicas.get(paused)?.signal("SIGSTOP");
    await untilSuccessorOf(paused);
    await untilKey(`replicas/${paused}`, "expired");
    replicas.get(paused)?.signal("SIGCONT");
    await untilKey(`replicas/${paused}`, "put");

    const terminated = await untilSteps();
    await terminate(terminated);
    await untilSuccessorOf(terminated);
    await untilKey(`replicas/${terminated}`, "closed");
    expect(steps.findLast(({ replica }) => replica === terminated)?.isDraining).toBe(true);

    const leader = await cluster.leader();
    await cluster.node(leader).kill();
    await untilSteps();
    await startNodeProcess(leader);

    // Stop all replicas except the one that was paused. It can take over only if it has rejoined the election by
    // itself.
    const surplus = [...replicas.keys()].filter((name) => ![killed, terminated, paused].includes(name));
    await Promise.all(surplus.map(terminate));
    await untilSteps((replica) => replica === paused);

    // This replica's TTL outlasts the test, so after it is killed only `releaseOnDisconnect` can let another replica
    // lead.
    await startReplica("eager", { ttlMs: 600_000, releaseOnDisconnect: true });
    await terminate(paused);
    await startReplica("last");
    await untilSteps((replica) => replica === "eager");
    await replicas.get("eager")?.kill("SIGKILL");
    await untilSteps((replica) => replica === "last");
    await terminate("last");
    await untilKey("replicas/last", "closed");

    expect(steps.map(({ count }) => count)).toEqual(upTo(steps.length));
    const tokens = steps.map(({ fencingToken }) => fencingToken);
    expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
    const holders = new Map(steps.map(({ fencingToken, replica }) => [fencingToken, replica]));
    expect(steps.filter(({ fencingToken, replica }) => holders.get(fencingToken) !== replica)).toEqual([]);
    for (const [name, { lines }] of replicas) {
      const lost = lines.filter((count) => steps[Number(count) - 1]?.replica !== name);
      expect(lost, `acknowledged steps of ${name} that are lost`).toEqual([]);
    }
    expect(IDS.flatMap((id) => cluster.node(id).log).filter((line) => /permission|not let/i.test(line))).toEqual([]);
    expect(cluster.failures).toEqual([]);
  });

  test(`puts and proposals are applied once and in order while the leader is killed ${LEADER_KILLS} times, and every watcher sees the puts in order`, async () => {
    const cluster = await MixedCluster.open();
    // Without snapshots every node keeps the whole history, so no watcher has a reason for a reset.
    const options = { stateMachine: example("counter-machine.js"), snapshotEvery: 1_000_000 };
    const own = { id: "n1", cluster: { name: CLUSTER, size: 3 }, nats: { servers: cluster.url } };
    const [node] = await Promise.all([
      startNode({ ...own, ...options, dataDir: cluster.dataDir("n1"), logLevel: "silent" }),
      cluster.start("n2", "current", options),
      cluster.start("n3", "current", options),
    ]);
    onTestFinished(() => node.close());

    const startWatcher = async () => {
      let seen = 0;
      const check = await follow(await cluster.connect(), (change) => {
        const value = change.type === "put" ? change.string() : null;
        if (value !== String(++seen)) throw new Error(`change ${seen} has the value ${value}`);
      });
      return (count: number): void => {
        check();
        expect(seen).toBe(count);
      };
    };
    const watchers = await Promise.all(upTo(WATCHERS).map(startWatcher));
    const { kv } = await cluster.connect();
    const puts = new Calls((number) => kv.put(`key/${number % 16}`, String(number)));
    const proposals = new Calls(async () => Number(Buffer.from((await node.propose(Buffer.from("1"))).result)));

    for (let kills = 0; kills < LEADER_KILLS; kills++) {
      // The proposing node runs in this process, so it must not be the one that is killed.
      const leader = await eventually(async () => {
        if (node.state === "leader") await node.transferLeadership();
        expect(["n2", "n3"]).toContain(node.leader);
        return node.leader ?? "";
      });
      const killAfter = 1 + rng.below(CONCURRENT_CALLS);
      let answers = 0;
      let killing: Promise<void> | undefined;
      const shouldGoOn = (): boolean => answers < 2 * CONCURRENT_CALLS;
      await Promise.all([
        proposals.run(shouldGoOn),
        puts.run(() => {
          if (++answers === killAfter) killing = cluster.node(leader).kill();
          return shouldGoOn();
        }),
      ]);
      await killing;
      await cluster.start(leader, "current", options);
      await eventually(() => watchers.map((expectSeen) => expectSeen(puts.results.length)));
      await eventually(async () => expect((await cluster.node(leader).call("report")).leader).not.toBeNull());
    }

    expect(puts.results).toEqual([...new Set(puts.results)].sort((a, b) => a - b));
    expect(proposals.results).toEqual(upTo(proposals.results.length));
    expect(Number(Buffer.from((await node.read(new Uint8Array())).result))).toBe(proposals.results.length);
    expect(cluster.failures).toEqual([]);
  });
});
