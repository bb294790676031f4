/** Messages between real workers that are dropped, delayed, duplicated or corrupted. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { codeBlocksOf, read } from "../../docs/pages.ts";
import { PAST_STEADY_TIMEOUT_MS, testFolder } from "../../support/live-cluster.ts";
import { type Bench, becomes, faultBench, leads, nobody, SHORT_TIMEOUTS, sharedBench } from "./bench.ts";

const healedBench = sharedBench();

const LASTING = { forMs: "60s" } as const;

/** The delay that the test adds to a link. */
const LATE_MS = 150;

/** Returns by how much `value(node)` grows while the leader sends 20 more heartbeats. */
async function growth(bench: Bench, value: (node: string) => Promise<number>, node: string): Promise<number> {
  const before = await value(node);
  const { heartbeats } = await bench.cluster.node(bench.leader).report();
  await bench.until(bench.leader, (report) => report.heartbeats >= heartbeats + 20);
  return (await value(node)) - before;
}

test("a partitioned leader steps down, the majority elects another, and the old leader follows after heal", async () => {
  const { cluster, leader, followers, event, events, until, putMs } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.partition([leader], followers);
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  await event(becomes(leader, "follower", "lostQuorum"), from);
  await putMs();
  const { commitIndex } = await cluster.node(leader).report();
  const next = cluster.leader ?? nobody();
  expect((await cluster.node(next).report()).commitIndex).toBeGreaterThan(commitIndex);
  await cluster.heal();
  await until(leader, (report) => report.leader === cluster.leader && report.commitIndex > commitIndex);
});

test("an isolated follower does not raise the term, and follows the same leader when the isolation ends", async () => {
  const { cluster, leader, followers, event, events, until } = await faultBench();
  const [one = nobody()] = followers;
  const { term } = await cluster.node(leader).report();
  const from = events.length;
  await cluster.node(one).isolate(PAST_STEADY_TIMEOUT_MS);
  await event(becomes(one, "preCandidate"), from);
  await until(one, (report) => report.role === "follower" && report.leader === leader && report.term === term);
  expect(cluster.faults).toEqual([]);
  expect(cluster.leader).toBe(leader);
});

test("cutting the link between the leader and one follower changes neither leader nor term", async () => {
  const { cluster, leader, followers, event, events, putMs, until } = await faultBench();
  const [one = nobody()] = followers;
  const { term } = await cluster.node(leader).report();
  const from = events.length;
  await cluster.links(one, leader).cut(LASTING);
  await event(becomes(one, "preCandidate"), from);
  await putMs();
  expect(await cluster.node(leader).report()).toMatchObject({ role: "leader", term });
  await cluster.heal();
  await until(one, (report) => report.leader === leader);
});

test("a leader that can send but receives nothing steps down", async () => {
  const { cluster, leader, event, events } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.link(null, leader).cut({ ...LASTING, force: true });
  await event(becomes(leader, "follower", "lostQuorum"), from);
  await cluster.heal();
  await event(leads, from);
});

test("a link that drops every message cuts a follower off until it is healed", async () => {
  const { cluster, leader, followers, event, events, until } = await faultBench();
  const [one = nobody()] = followers;
  const from = events.length;
  await cluster.link(leader, one).drop(1, LASTING);
  await event(becomes(one, "preCandidate"), from);
  await cluster.heal();
  await until(one, (report) => report.leader === leader);
});

describe.each(["delay", "reorder"] as const)("the link fault %s", (how) => {
  test("makes a write take at least the configured delay, until the link is healed", async () => {
    const { cluster, leader, putMs } = await healedBench();
    await cluster.link(leader, null)[how](LATE_MS, LATE_MS + 20, LASTING);
    expect(await putMs()).toBeGreaterThanOrEqual(LATE_MS - 1);
    await cluster.heal();
    // If heal did not remove this ten-minute delay, the last write would outlast the test.
    await cluster.link(null, null)[how](600_000, 600_020, LASTING);
    await cluster.heal();
    await putMs();
  });
});

test("a duplicating link delivers extra heartbeats until it is healed", async () => {
  const bench = await healedBench();
  const { cluster, leader, followers } = bench;
  const [one = nobody()] = followers;
  const heartbeats = async (node: string): Promise<number> => (await cluster.node(node).report()).heartbeats;
  // A busy machine can let more than 20 heartbeats pass, so the count is compared with the number that was sent.
  const copiesPerHeartbeat = async (): Promise<number> => {
    const sentBefore = await heartbeats(leader);
    return (await growth(bench, heartbeats, one)) / ((await heartbeats(leader)) - sentBefore);
  };
  await cluster.link(leader, one).duplicate(1, LASTING);
  expect(await copiesPerHeartbeat()).toBeGreaterThan(1.5);
  await cluster.heal();
  expect(await copiesPerHeartbeat()).toBeLessThan(1.5);
});

test("a node counts the corrupted frames of a link as unauthenticated, and the count stops growing after heal", async () => {
  const clusterKeyFile = join(await testFolder(), "key");
  await writeFile(clusterKeyFile, `${"5a".repeat(32)}\n`);
  const bench = await faultBench({ clusterKeyFile });
  const { cluster, leader, followers, until } = bench;
  const [one = nobody()] = followers;
  await cluster.link(leader, one).corrupt(1, LASTING);
  await until(one, ({ traffic }) => traffic.unauthenticated > 3);
  await cluster.heal();
  // Corrupted frames may still be on their way. They arrive before the next intact heartbeat.
  const { heartbeats } = await cluster.node(one).report();
  await until(one, (report) => report.leader === leader && report.heartbeats > heartbeats);
  const refused = async (node: string): Promise<number> => (await cluster.node(node).report()).traffic.unauthenticated;
  expect(await growth(bench, refused, one)).toBe(0);
});

test("corrupting a link is refused without a cluster key, unless it is forced", async () => {
  const { cluster, leader, followers } = await healedBench();
  const [one = nobody()] = followers;
  await expect(cluster.link(leader, one).corrupt(0.5)).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await cluster.link(leader, one).corrupt(0, { force: true });
});

test("blocking AppendEntries stops replication while heartbeats still arrive", async () => {
  const { cluster, leader, followers, until, putMs } = await healedBench();
  const [one = nobody()] = followers;
  const { lastIndex, commitIndex, term } = await cluster.node(leader).report();
  await until(one, (report) => report.commitIndex === commitIndex && report.lastIndex === lastIndex);
  await cluster.link(null, one).block("AppendEntries", LASTING);
  await putMs();
  const { heartbeats } = await cluster.node(one).report();
  expect(await until(one, (report) => report.heartbeats > heartbeats + 5)).toMatchObject({
    leader,
    term,
    lastIndex,
  });
  await cluster.heal();
  await until(one, (report) => report.commitIndex > commitIndex);
});

test("a hold makes a write wait until it ends, and the list and the timeline give its hits", async () => {
  const { cluster, leader, followers } = await healedBench();
  const answers = cluster.link(null, leader);
  await expect(cluster.link(null, null).hold("AppendEntriesAnswer")).rejects.toMatchObject({
    code: "FAULT_BREAKS_QUORUM",
  });
  await expect(answers.hold("Answer")).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await cluster.link(null, followers[0]).block("TimeoutNow");
  for (const kind of ["AppendEntriesAnswer", "HeartbeatAnswer"]) await answers.hold(kind, { force: true });
  const [block, hold] = cluster.faults;
  const write = cluster.node(leader).put("held", "1");
  await expect.poll(() => hold.hits).toBeGreaterThanOrEqual(2);
  const { entries, commitIndex } = await cluster.node(leader).log();
  expect(commitIndex).toBeLessThan(entries.at(-1).index);
  await cluster.heal();
  await write;
  expect(block.hits).toBe(0);
  expect(cluster.timeline()).toContain(`healed: block TimeoutNow to ${followers[0]} (0 hits)`);
  expect(cluster.timeline()).toContain(`healed: hold AppendEntriesAnswer to ${leader} (${hold.hits} hits)`);
});

test("the guide's test that holds one kind of message passes", async () => {
  const { cluster } = await healedBench();
  const { code } = codeBlocksOf(read("docs/testing.md")).find((block) => block.code.includes(".hold("));
  const body = code.replace(/^import .*/, "");
  await new Function("cluster", "expect", `return (async () => { ${body} })();`)(cluster, expect);
});
