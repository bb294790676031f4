/** Each installed system that the benchmarks compare can serve puts and gets, and leaves no files behind. */
import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { etcdSystem } from "../../../bench/systems/deployed/etcd.ts";
import { floorSystem } from "../../../bench/systems/deployed/floor.ts";
import { graftSystem } from "../../../bench/systems/deployed/graft.ts";
import { jetStreamSystem } from "../../../bench/systems/deployed/jetstream.ts";
import { deployedPeer } from "../../../bench/systems/peers/deployed-peer.ts";
import { drive } from "../../../bench/systems/peers/load.ts";
import { ours } from "../../../bench/systems/peers/ours.ts";
import { type Done, KEYS, type PeerKind } from "../../../bench/systems/peers/peer.ts";
import { ownTemporaryFolder } from "../../support/live-cluster.ts";

const NEVER = new AbortController().signal;
const OPTIONS = { nodes: 3, connections: 2, valueBytes: 100 };
const PUTS = { operation: "put", outstanding: 8, connections: 2, count: 200 } as const;
const PEER_MS_MAX = 60_000;

const KINDS: readonly (readonly [string, PeerKind])[] = [
  ["graft-ts", ours({ broker: "embedded", consistency: "linearizable" })],
  ["graft-ts with stale reads", ours({ broker: "embedded", consistency: "stale" })],
  ["graft-ts as processes", deployedPeer("graft-ts", graftSystem("embedded"))],
  ["the floor", deployedPeer("floor", floorSystem("embedded"))],
  ["etcd", deployedPeer("etcd", etcdSystem)],
  ["JetStream", deployedPeer("JetStream", jetStreamSystem(false))],
  ["JetStream, synced", deployedPeer("JetStream", jetStreamSystem(true))],
];

const foldersIn = (folder: string): string[] => readdirSync(folder).filter((name) => name.startsWith("graft-bench-"));

const outcome = (request: (done: Done) => void): Promise<Error | null> => new Promise((resolve) => request(resolve));

describe.each(KINDS)("the benchmarked system %s", (_name, kind) => {
  test("writes, reads what was written, and leaves nothing behind", { timeout: PEER_MS_MAX }, async ({ skip }) => {
    const reason = await kind.absent();
    skip(reason !== null, `${kind.name}: ${reason}`);
    const folder = await ownTemporaryFolder();
    const peer = await kind.start(OPTIONS);
    expect(foldersIn(folder)).not.toEqual([]);
    try {
      const { tookMs, elapsedMs } = await drive(peer, PUTS, NEVER);
      expect(tookMs.length).toBe(PUTS.count);
      expect(Math.max(...tookMs)).toBeLessThanOrEqual(elapsedMs);
      expect(Math.min(...tookMs)).toBeGreaterThan(0);
      if (!peer.canRead) return;
      expect((await drive(peer, { ...PUTS, operation: "get" }, NEVER)).tookMs.length).toBe(PUTS.count);
      const [connection] = peer.connections;
      // This key was never written, so the read must fail. A system that answered without reading would look too fast.
      expect(await outcome((done) => connection?.get(KEYS - 1, done))).toBeInstanceOf(Error);
    } finally {
      await peer.close();
    }
    expect(foldersIn(folder)).toEqual([]);
  });
});
