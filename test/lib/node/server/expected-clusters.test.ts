/** What the leader of the cluster c1 reports about clients whose requests name another cluster. */
import { expect, test, vi } from "vitest";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import { Rivals } from "../../../../src/lib/node/transport/rivals.ts";
import { encodeExpectedCluster } from "../../../../src/lib/wire/cluster-ids.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { ScriptedLink } from "../../../support/scripted-link.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const READ = createClientCodec().encodeRequest({ type: "read", consistency: "stale", query: new Uint8Array(1) });

function leader() {
  const clock = new VirtualClock();
  const link = new ScriptedLink();
  const subscribe = vi.spyOn(link, "subscribe");
  const rivals = new Rivals("c1", clock);
  const listener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1", clock, rivals });
  listener.open((_request, respond) => respond({ type: "ok", index: 1, result: new Uint8Array() }));
  const subject = "graft.zy.read";
  const [, receive] = subscribe.mock.calls.find(([subscribed]) => subscribed === subject) ?? [];
  const ask = (clusterId: string | null): void => {
    const bytes = Buffer.concat([READ, encodeExpectedCluster(clusterId)]);
    receive?.({ subject, bytes, reply: "_INBOX.app.1", isNoResponders: false });
  };
  /** Calls `act` now, and after each of these seconds. */
  const repeatFor = (seconds: number, act: (second: number) => void): void => {
    for (let second = 0; second <= seconds; second += 1) {
      if (second > 0) clock.pass(1000);
      act(second);
    }
  };
  return { clock, rivals, ask, repeatFor, reported: () => listener.expectedClusters.report() };
}

test("requests for another cluster are reported once they have lasted a minute, until two minutes after the last", () => {
  const { clock, ask, repeatFor, reported } = leader();
  repeatFor(59, () => ask("c0"));
  expect(reported()).toEqual([]);
  repeatFor(1, () => ask("c0"));
  clock.pass(119_000);
  expect(reported()).toEqual([{ clusterId: "c0", durationMs: 60_000 }]);
  clock.pass(1000);
  expect(reported()).toEqual([]);
});

test("a client that calls once a minute is reported at its third call, however often each is retried", () => {
  const { ask, repeatFor, reported } = leader();
  repeatFor(120, (second) => {
    expect(reported()).toEqual([]);
    if (second % 60 < 10) ask("c0");
  });
  expect(reported()).toEqual([{ clusterId: "c0", durationMs: 120_000 }]);
});

test.each([
  ["a single request", 1000],
  ["requests that are two minutes apart", 120],
])("nothing is ever reported for %s", (_, everySeconds) => {
  const { ask, repeatFor, reported } = leader();
  repeatFor(360, (second) => {
    if (second % everySeconds === 0) ask("c0");
    expect(reported()).toEqual([]);
  });
});

test.each(["c1", null, "no id\n"])("requests that name %j are not reported", (clusterId) => {
  const { ask, repeatFor, reported } = leader();
  repeatFor(70, () => ask(clusterId));
  expect(reported()).toEqual([]);
});

test("a cluster is not reported while its leader is heard, and its minute begins when that falls silent", () => {
  const { rivals, ask, repeatFor, reported } = leader();
  repeatFor(70, () => ask("c0"));
  repeatFor(70, () => {
    rivals.noteAnnouncement("c0");
    for (const clusterId of ["c0", "c2"]) ask(clusterId);
    expect(reported().map(({ clusterId }) => clusterId)).not.toContain("c0");
  });
  repeatFor(50, () => ["c0", "c2"].forEach(ask));
  expect(reported()).toEqual([{ clusterId: "c2", durationMs: 120_000 }]);
});

test("of many ids, the first five are reported", () => {
  const { ask, repeatFor, reported } = leader();
  const ids = Array.from({ length: 20 }, (_, at) => `other${at}`);
  repeatFor(60, () => ids.forEach(ask));
  expect(reported().map(({ clusterId }) => clusterId)).toEqual(ids.slice(0, 5));
});
