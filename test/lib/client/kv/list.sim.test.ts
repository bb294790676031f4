/** A list without `limit` and `after` shows all keys of its prefix, at one moment. */
import { afterEach, expect, test, vi } from "vitest";
import { z } from "zod";
import { newHostLink } from "../../../../src/lab/simulator/environment/host-link.ts";
import { CLUSTER_NAME } from "../../../../src/lab/simulator/scenario/environment.ts";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import { commandsOver } from "../../../../src/lib/client/session/connect.ts";
import { KvClient, type ListOptions, type ListPage } from "../../../../src/lib/client/session/kv-client.ts";
import { SessionClient } from "../../../../src/lib/client/session/session-client.ts";
import { type Simulation, simulated } from "../simulated.ts";

afterEach(() => vi.restoreAllMocks());

const KEYS = Array.from({ length: 2500 }, (_, n) => `p/${1000 + n}`);

async function fill(kv: Kv): Promise<void> {
  for (let first = 0; first < KEYS.length; first += 100)
    await kv.transact({ write: KEYS.slice(first, first + 100).map((put) => ({ put, value: "1" })) });
}

async function takeAllSlots(sim: Simulation): Promise<void> {
  const client = sim.client();
  await client.limits.set({ watchers: 1 });
  const observer = client.election("other").observe();
  await observer.next();
  observer.next().catch(() => undefined);
  await sim.sleep(100);
}

type List = (kv: Kv, options?: ListOptions) => Promise<ListPage<{ key: string; revision: number }>>;

const LISTS: [string, List][] = [
  ["list", (kv, options) => kv.list("p/", options)],
  ["listKeys", (kv, options) => kv.listKeys({ prefix: "p/", ...options })],
  ["json().list", (kv, options) => kv.json("", z.number()).list({ prefix: "p/", ...options })],
];

test.each(LISTS)("%s returns all keys of its prefix, and one page if it is given a limit or after", (_, list) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    const revision = await kv.put("q", "1");
    for (const options of [undefined, { after: undefined }, { limit: undefined }]) {
      const all = await list(kv, options);
      expect([all.items.map(({ key }) => key), all.next, all.revision]).toEqual([KEYS, null, revision]);
    }
    for (const options of [{ after: null }, { limit: 1000 }, { after: null, limit: undefined }]) {
      const page = await list(kv, options);
      expect([page.items.length, page.next]).toEqual([1000, KEYS[999]]);
    }
  }, "cluster of 1")(),
);

test(
  "an undefined option in the second argument does not hide that of the first",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    expect((await kv.list({ limit: 2 }, { limit: undefined })).items).toHaveLength(2);
  }, "cluster of 1"),
);

/** Moves keys from the end of the prefix to its start, and compares a list with the keys at the list's revision. */
async function expectOneMoment(sim: Simulation, list: () => ReturnType<List>): Promise<void> {
  const { kv } = sim.client();
  const moves: { from: string; to: string; revision: number }[] = [];
  let isListing = true;
  const moving = (async () => {
    for (const from of KEYS.toReversed()) {
      if (!isListing) return;
      const to = from.replace("/", "/0");
      moves.push({ from, to, ...(await kv.transact({ write: [{ delete: from }, { put: to, value: "1" }] })) });
    }
  })();
  await sim.until(() => moves.length > 0);
  const movesBefore = moves.length;
  const { items, revision } = await list();
  isListing = false;
  await moving;
  const done = new Map(moves.filter((move) => move.revision <= revision).map(({ from, to }) => [from, to]));
  expect(done.size).toBeGreaterThan(movesBefore);
  expect(items.map(({ key }) => key)).toEqual(KEYS.map((key) => done.get(key) ?? key).sort());
}

test.each(LISTS)("%s shows the keys at its revision while transactions move them", (_, list) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    await expectOneMoment(sim, () => list(kv));
  }, "cluster of 1")(),
);

test.each<[string, (sim: Simulation) => Promise<() => ReturnType<List>>]>([
  ["that may be stale", async (sim) => () => sim.client().kv.list("p/", { consistency: "stale" })],
  [
    "at the limit watchers",
    async (sim) => {
      await takeAllSlots(sim);
      return () => sim.client().kv.list("p/");
    },
  ],
  [
    "through a KvClient around the client of connectClient",
    async (sim) => {
      const { link, host } = sim.client();
      const { client } = commandsOver({ cluster: CLUSTER_NAME, link, clock: host.clock, random: () => 0.5 });
      return () => new KvClient(client).list("p/");
    },
  ],
])("a list %s shows one moment too", (_, prepare) =>
  simulated(async (sim) => {
    await fill(sim.client().kv);
    await expectOneMoment(sim, await prepare(sim));
  }, "cluster of 1")(),
);

const DOCUMENT_BYTES = 20_000;

/**
 * Stores 150 documents, and lists them over a link of 1 MB/s, while `write` is called every `everyMs`. Returns the
 * list, and the bytes that the reader has received, as a multiple of those of the documents.
 */
async function listBeside(sim: Simulation, list: List, everyMs: number, write: (count: number) => Promise<unknown>) {
  const { kv } = sim.client();
  for (let at = 0; at < 150; at++) await kv.put(`p/a/${at}`, new Uint8Array(DOCUMENT_BYTES));
  const reader = sim.client({ hostLink: newHostLink(1e6), callTimeoutMs: 15_000 });
  const sizes = () => reader.traffic.received / (150 * DOCUMENT_BYTES);
  let hasEnded = false;
  const listing = list(reader.kv).finally(() => (hasEnded = true));
  listing.catch(() => undefined);
  const writes = [];
  while (!hasEnded && sizes() < 10) {
    writes.push(write(writes.length));
    await sim.sleep(everyMs);
  }
  await Promise.all(writes);
  expect(hasEnded).toBe(true);
  return { ...(await listing), sizes: sizes() };
}

test(
  "a list ends, and shows one moment, although the documents move faster than its link can follow",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const moves: { from: string; to: string; revision: number }[] = [];
    const { items, revision } = await listBeside(sim, LISTS[0][1], 14, async (count) => {
      const folders = Math.floor(count / 150) % 2 === 0 ? ["a", "z"] : ["z", "a"];
      const [from, to] = folders.map((folder) => `p/${folder}/${count % 150}`);
      const write = [{ delete: from }, { put: to, value: new Uint8Array(DOCUMENT_BYTES) }];
      moves.push({ from, to, ...(await kv.transact({ write })) });
    });
    const expected = new Map<string, number>();
    for (const move of moves.filter((one) => one.revision <= revision)) {
      expected.delete(move.from);
      expected.set(move.to, move.revision);
    }
    expect(new Map(items.map((item) => [item.key, item.revision]))).toEqual(expected);
  }, "cluster of 1"),
);

test.each([
  [1, 1.5],
  [50, 6],
])("a list beside a fast writer of %i of its keys receives less than %d times its size", (keys, sizesMax) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    const write = (count: number) => kv.put(`p/a/${100 + (count % keys)}`, new Uint8Array(DOCUMENT_BYTES));
    const { items, sizes } = await listBeside(sim, LISTS[0][1], 4, write);
    expect(items).toHaveLength(150);
    expect(sizes).toBeLessThan(sizesMax);
  }, "cluster of 1")(),
);

/** Lists `KEYS` while each of its reads follows more changes than one search of the history covers. */
async function listBehindBursts(sim: Simulation, list: List, write: (kv: Kv) => Promise<unknown>) {
  const { kv } = sim.client();
  const reader = sim.client();
  const { queryStore } = SessionClient.prototype;
  let reads = 0;
  vi.spyOn(SessionClient.prototype, "queryStore").mockImplementation(async function (...call) {
    if (call[1]?.waitMs > 0) return await queryStore.apply(this, call);
    if (++reads > 20) throw new Error("The list goes on for ever.");
    for (let burst = 0; burst < 50; burst++)
      await kv.transact({ write: KEYS.slice(0, 100).map((key) => ({ put: `other/${key}`, value: "1" })) });
    await write(kv);
    return await queryStore.apply(this, call);
  });
  return { ...(await list(reader.kv)), received: reader.traffic.received };
}

test(
  "a list ends beside bursts of writes to other keys, also at the limit watchers",
  simulated(async (sim) => {
    const client = sim.client();
    await fill(client.kv);
    await takeAllSlots(sim);
    const { items } = await listBehindBursts(sim, LISTS[0][1], async () => {});
    expect(items.map(({ key }) => key)).toEqual(KEYS);
  }, "cluster of 1"),
);

test(
  "listKeys of a changing store receives no values, with the entries or with the changes",
  simulated(async (sim) => {
    await fill(sim.client().kv);
    const write = (kv: Kv) => kv.put(KEYS[0], new Uint8Array(200_000));
    const { items, received } = await listBehindBursts(sim, LISTS[1][1], write);
    expect(items.map(({ key }) => key)).toEqual(KEYS);
    expect(received).toBeLessThan(200_000);
  }, "cluster of 1"),
);

test(
  "a list of a store that does not change writes nothing to the log",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    const { committed } = sim;
    expect((await kv.list("p/")).items).toHaveLength(KEYS.length);
    expect(sim.committed).toBe(committed);
  }, "cluster of 1"),
);

test(
  "json().list has at most a page of checks under way at once",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    const checks = { now: 0, most: 0 };
    const validate = async (value: unknown) => {
      checks.most = Math.max(checks.most, ++checks.now);
      await sim.sleep(1);
      checks.now -= 1;
      return { value };
    };
    const { items } = await kv.json("p/", { "~standard": { validate } }).list();
    expect([items.length, checks.most]).toEqual([KEYS.length, 1000]);
  }, "cluster of 1"),
);
