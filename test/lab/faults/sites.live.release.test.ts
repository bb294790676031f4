/** Sites, and partitions that name sites or clients, on real clusters. routes.test.ts has the rules of the links. */
import { expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../../../src/lab/cluster/cluster.ts";
import { connectLine, RawClient } from "../../conformance/raw-client.ts";
import { testFolder } from "../../support/live-cluster.ts";
import { faultBench, SHORT_TIMEOUTS } from "./bench.ts";

const SITES = { eu: 1, us: 1, asia: 1 };
const invalid = (option: string) => ({ code: "INVALID_OPTION", values: { option } });

test("a client in an isolated site loses its lock before the next grant, and its held write is made after heal", async () => {
  const { cluster, leader } = await faultBench({ sites: SITES, rttMs: "20ms" });
  const [far, near] = Object.keys(SITES).filter((site) => !cluster.site(site).nodeIds.includes(leader));
  const web = await cluster.connect({ site: far, ttlMs: 2000, callTimeoutMs: 2000 });
  const api = await cluster.connect({ site: near, name: near });
  const lock = await web.locks.acquire("job");
  const beganMs = performance.now();
  await web.kv.put("early", "x");
  expect(performance.now() - beganMs).toBeGreaterThanOrEqual(38);

  await cluster.site(far).isolate({ forMs: null });
  const wasLostAtGrant = api.locks.request("job", () => lock.lost.aborted);
  await expect(web.kv.put("late", "x")).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect(await wasLostAtGrant).toBe(true);
  expect(await api.kv.get("late")).toBeNull();
  await expect(cluster.site(near).isolate()).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });

  await cluster.heal();
  await expect.poll(async () => (await api.kv.get("late"))?.string()).toBe("x");
});

test("each site has a port that outlasts a restart of the broker, and no disconnect event leaves an isolated site", async () => {
  const { cluster, events } = await faultBench({ sites: SITES });
  const addressOf = async (site: string) => (await cluster.site(site).access()).nats.servers[0];
  const connectIn = async (site: string, lines = "") => {
    const client = await RawClient.connect(Number(new URL(await addressOf(site)).port));
    onTestFinished(() => client.end());
    await client.exchange(connectLine({ name: `raw-${site}` }) + lines);
    return client;
  };
  expect(events[0]).toMatchObject({ type: "clusterStarted", sites: { eu: await addressOf("eu") } });
  await cluster.inject({ type: "broker", downMs: 0 }, { force: true });
  const outside = await connectIn("us", "SUB graft.disconnect 1\r\n");
  const inside = await connectIn("eu", "SUB graft.disconnect 1\r\n");
  const leaving = await connectIn("eu");

  await cluster.site("eu").isolate({ force: true });
  await leaving.end();
  await inside.untilDisconnectOf(leaving);
  expect(await outside.news()).not.toContain("raw-eu");
  await cluster.heal();
  await outside.untilDisconnectOf(leaving);
});

test("a partition puts a named client on the leader's side without any sites, and refuses names that are unclear", async () => {
  const { cluster, leader, followers } = await faultBench({ timing: SHORT_TIMEOUTS });
  const web = await cluster.connect({ name: "web", callTimeoutMs: 2000 });
  const other = await cluster.connect();
  await expect(cluster.partition([leader, "wbe"], followers, { force: true })).rejects.toMatchObject({
    code: "UNKNOWN_NODE",
    message: expect.stringContaining("web"),
  });
  await expect(cluster.connect({ site: "eu" })).rejects.toMatchObject(invalid("site"));

  await cluster.partition([leader, "web"], followers, { force: true });
  await cluster.waitForLeader({ not: leader, timeoutMs: "1m" });
  await expect.poll(() => other.kv.put("color", "blue")).toBeGreaterThan(0);
  await expect(web.kv.get("color")).rejects.toMatchObject({ code: expect.stringMatching(/NO_LEADER|TIMED_OUT/) });
  await cluster.heal();
  await expect.poll(async () => (await web.kv.get("color"))?.string()).toBe("blue");

  await cluster.connect({ name: "n1" });
  await expect(cluster.partition(["n1"], ["n2", "n3"])).rejects.toMatchObject(invalid("sides"));
});

test("the only site cannot be isolated", async () => {
  const { cluster } = await faultBench({ sites: { eu: 3 } });
  await expect(cluster.site("eu").isolate()).rejects.toMatchObject(invalid("site"));
});

test("add puts a node into the given site or else the emptiest, and a folder with other ids cannot take sites", async () => {
  const dataDir = await testFolder();
  const { cluster } = await faultBench({ sites: { eu: 2, us: 1 }, dataDir });
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await cluster.connect({ Site: "eu" });
  expect(JSON.stringify(warn.mock.calls)).toContain(", site.");
  await expect(cluster.add({ site: "mars" })).rejects.toMatchObject(invalid("site"));
  await cluster.add({ site: "eu" });
  await cluster.add();
  expect([cluster.site("eu").nodeIds, cluster.site("us").nodeIds]).toEqual([
    ["n1", "n2", "n4"],
    ["n3", "n5"],
  ]);
  await expect(cluster.site("eu").isolate({ forMs: 1 })).resolves.toBeUndefined();
  await cluster.heal();
  await cluster.remove("n4");
  await cluster.close();
  await expect(startCluster({ sites: { eu: 2, us: 2 }, dataDir })).rejects.toMatchObject(invalid("dataDir"));
});

test("a flood in an isolated site breaks its link and ends no connection, and a new node avoids that site", async () => {
  const { cluster, leader, events, event } = await faultBench({ sites: SITES });
  const [far, near] = Object.keys(SITES).filter((site) => !cluster.site(site).nodeIds.includes(leader));
  const connectIn = async (site: string, lines = "") => {
    const client = await RawClient.connect(Number(new URL((await cluster.site(site).access()).nats.servers[0]).port));
    onTestFinished(() => client.end());
    await client.exchange(connectLine({ name: `raw-${site}` }) + lines);
    return client;
  };
  const receiver = await connectIn(near, "SUB large 1\r\n");
  const sender = await connectIn(far);
  const flood = async () => {
    const message = `PUB large ${2 ** 20}\r\n${"x".repeat(2 ** 20)}\r\n`;
    for (let count = 0; count < 64; count++) await sender.exchange(message);
  };
  const from = events.length;
  await cluster.site(far).isolate({ forMs: null });
  await flood();
  await event(({ type }) => type === "lineBroke");
  expect(cluster.timeline()).toMatch(new RegExp(`the link between \\[${far}\\] and .* broke`));
  expect(cluster.faults[0].hits).toBeGreaterThanOrEqual(64);

  await cluster.remove(cluster.site(far).nodeIds[0]);
  await cluster.add();
  expect(cluster.site(far).nodeIds).toEqual([]);
  await cluster.heal();
  expect(cluster.timeline()).toMatch(/healed: partition .* hits, \d+ of them dropped/);
  expect(await receiver.exchange("")).not.toContain("large");
  expect(events.slice(from).filter(({ type }) => type === "leaderChange")).toEqual([]);

  await cluster.partition([`raw-${far}`], Object.keys(SITES));
  await flood().catch(() => undefined);
  await event((one) => one.type === "lineBroke" && one.client === `raw-${far}`);
  await expect(sender.exchange("")).rejects.toThrow();
  await receiver.exchange("");
});
