/**
 * A follower catches up over links of different bandwidths and latencies, with real drivers and codec in virtual time.
 */
import { describe, expect, test } from "vitest";
import { WINDOW_BYTES_MAX } from "../../../../src/lib/raft/core/extensions/send-window.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import type { InFlight } from "../../../support/memory-nats.ts";
import { type Instance, NetworkRig } from "./network-rig.ts";

/** The simulated network link to the follower, which carries one message at a time. */
interface Link {
  readonly bytesPerMs: number;
  readonly delayMs: number;
}

const FAST: Link = { bytesPerMs: 100_000, delayMs: 1 };
const kbit = (rate: number, delayMs = 1): Link => ({ bytesPerMs: rate / 8, delayMs });

const FOLLOWER = "n3";

interface CatchUp {
  readonly link: Link;
  readonly entries: number;
  readonly entryBytes: number;
  readonly bySnapshot?: boolean;
  /** How long the follower's disk takes for a sync. */
  readonly syncMs?: number;
}

/**
 * Measures how a follower catches up. The follower first keeps up over a fast link, is down while the entries are
 * written, and then returns over `link`.
 */
async function catchUp({ link, entries, entryBytes, bySnapshot = false, syncMs = 0 }: CatchUp) {
  let current = FAST;
  let freeAtMs = 0;
  const seen = { carriedBytes: 0, longestWaitMs: 0, hasCampaigned: false };
  const delayMs = ({ to, bytes }: InFlight): number => {
    if (to !== FOLLOWER) return 1;
    const { now } = rig.clock;
    seen.carriedBytes += bytes.length;
    seen.longestWaitMs = Math.max(seen.longestWaitMs, freeAtMs - now);
    freeAtMs = Math.max(freeAtMs, now) + bytes.length / current.bytesPerMs;
    return freeAtMs - now + current.delayMs;
  };
  const rig = new NetworkRig({ size: 3, delayMs, timing: DEFAULT_TIMING });
  const until = async (holds: () => boolean): Promise<number> => {
    const fromMs = rig.clock.now;
    while (!holds() && rig.clock.now - fromMs < 60_000) await rig.pass(1);
    expect(holds()).toBe(true);
    return rig.clock.now - fromMs;
  };
  const leader = await rig.start("n1", undefined, true);
  await rig.start("n2", undefined, true);
  const before = await rig.start(FOLLOWER, undefined, true);
  await until(() => leader.state.commitIndex > 0);
  const write = async (count: number, bytes: number): Promise<void> => {
    const command = Buffer.alloc(bytes, "x");
    const last = leader.state.commitIndex + count;
    for (let i = 0; i < count; i++) leader.listener.request({ type: "propose", clientId: 0, sequence: 0, command });
    await until(() => leader.state.appliedIndex >= last);
  };
  if (!bySnapshot) await write(20, 100_000);
  const hasAll = ({ state }: Instance) => state.appliedIndex === leader.state.commitIndex;
  await until(() => hasAll(before));
  const disk = rig.crash(before);
  await write(entries, entryBytes);
  if (bySnapshot) {
    leader.driver.takeSnapshot();
    await until(() => leader.state.log.base.index > before.state.commitIndex);
  }
  await rig.pass(100);

  current = link;
  Object.assign(seen, { carriedBytes: 0, longestWaitMs: 0 });
  const follower = await rig.start(FOLLOWER, disk, true);
  follower.storage.onAppend = () => rig.clock.at(rig.clock.now + syncMs, () => follower.storage.sync());
  let hasFollowed = false;
  const tookMs = await until(() => {
    const { role } = follower.state;
    hasFollowed ||= role.name === "follower" && role.leader !== null;
    seen.hasCampaigned ||= hasFollowed && role.name !== "follower";
    return hasAll(follower);
  });
  expect(follower.machine.restores).toBe(bySnapshot ? 1 : 0);
  const neededBytes = entries * entryBytes;
  const result = { ...seen, tookMs, linkMs: neededBytes / link.bytesPerMs, overhead: seen.carriedBytes / neededBytes };
  return result;
}

describe("over a link of low bandwidth", () => {
  test.each<[string, CatchUp]>([
    ["small entries", { link: kbit(500), entries: 250, entryBytes: 1000 }],
    ["entries of a window's size", { link: kbit(500), entries: 25, entryBytes: 10_000 }],
    ["a long link", { link: kbit(2000, 200), entries: 2000, entryBytes: 1000 }],
    ["a snapshot", { link: kbit(500), entries: 4200, entryBytes: 100, bySnapshot: true }],
  ])(
    "a follower catches up at nearly the link's speed, keeps receiving heartbeats and does not campaign (case: %s)",
    async (_, options) => {
      const { tookMs, linkMs, overhead, longestWaitMs, hasCampaigned } = await catchUp(options);
      expect(hasCampaigned).toBe(false);
      expect(longestWaitMs).toBeLessThan(500);
      expect(overhead).toBeLessThan(1.2);
      expect(tookMs).toBeLessThan(1.4 * linkMs);
    },
  );
});

describe("over a fast link", () => {
  test.each<[string, CatchUp, number]>([
    ["nearby", { link: FAST, entries: 800, entryBytes: 10_000 }, 10],
    ["far away", { link: { ...FAST, delayMs: 150 }, entries: 800, entryBytes: 10_000 }, 150],
    ["with a slow disk", { link: FAST, entries: 800, entryBytes: 10_000, syncMs: 150 }, 300],
    ["for a snapshot", { link: FAST, entries: 4200, entryBytes: 2000, bySnapshot: true }, 10],
  ])(
    "the leader reaches its full sending rate to a lagging follower within a few round trips (case: %s)",
    async (_, options, roundTripMs) => {
      const { tookMs } = await catchUp(options);
      const fullWindows = (options.entries * options.entryBytes) / WINDOW_BYTES_MAX;
      expect(tookMs).toBeLessThan(100 + (fullWindows + 12) * roundTripMs);
    },
  );
});
