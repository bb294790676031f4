import { afterEach, describe, expect, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { FailureDetector } from "../../../../src/lib/node/transport/failure-detector.ts";
import { ALL_HINTS } from "../../../../src/lib/raft/ports/transport.ts";
import { ScriptedLink } from "../../../support/scripted-link.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const NOTHING = new Uint8Array();

/** A fake NATS link whose `flush` resolves at once. */
class PromptLink extends ScriptedLink {
  override async flush(): Promise<void> {}
}

function detectorOver(link: NatsLink, nodeId = "n1", sources = ALL_HINTS) {
  const clock = new VirtualClock();
  const gone: string[] = [];
  const ended: string[] = [];
  const logged: string[] = [];
  const detector = new FailureDetector({
    link,
    clusterName: "zy",
    nodeId,
    clock,
    sources,
    log: (message) => void logged.push(message),
    onPeerGone: (id) => gone.push(id),
    onConnectionEnded: (connection) => ended.push(connection),
  });
  return { detector, clock, gone, ended, logged };
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const ALIVE = "graft-alive.zy.n2";

describe("the failure detector", () => {
  test("sends no probe and reports no peer as gone if the option noResponders is off", async () => {
    const link = new PromptLink();
    const { detector, gone } = detectorOver(link, "n1", { ...ALL_HINTS, noResponders: false });
    detector.handleHeartbeat("n2", 1);
    await turn();
    link.deserted.add(ALIVE);
    detector.probe("n2");
    expect([gone, link.published, detector.report.noResponders]).toEqual([[], [], "unproven"]);
  });

  test("ignores NATS disconnect events if the option connectionEnds is off", () => {
    const link = new PromptLink();
    const { detector, ended } = detectorOver(link, "n1", { ...ALL_HINTS, connectionEnds: false });
    const event = { server: { id: "S" }, client: { id: 7 } };
    link.deliver("graft.disconnect", new TextEncoder().encode(JSON.stringify(event)));
    expect([ended, detector.report.connectionsEnded]).toEqual([[], 0]);
  });
});

describe('a "no responders" answer to a liveness probe of the leader', () => {
  test("marks the leader as gone if an earlier probe did reach the leader", async () => {
    const link = new PromptLink();
    const { detector, gone } = detectorOver(link);
    detector.handleHeartbeat("n2", 1);
    await turn();
    expect(detector.report).toMatchObject({ noResponders: "proven", probes: 1 });
    detector.probe("n2");
    expect(gone).toEqual([]);
    link.deserted.add(ALIVE);
    detector.probe("n2");
    expect([gone, detector.report.missed]).toEqual([["n2"], 1]);
  });

  test("is ignored if no probe has ever reached that leader", async () => {
    const link = new PromptLink();
    link.deserted.add("graft-alive.zy.n3");
    const { detector, gone } = detectorOver(link);
    detector.probe("n2");
    detector.handleHeartbeat("n2", 1);
    detector.probe("n2");
    await turn();
    detector.probe("n3");
    expect([gone, link.published]).toEqual([[], [ALIVE]]);
  });

  test("is ignored while the leader keeps sending heartbeats", async () => {
    const link = new PromptLink();
    link.deserted.add(ALIVE);
    const { detector, clock, gone, logged } = detectorOver(link);
    for (let count = 0; count < 50; count += 1) {
      detector.handleHeartbeat("n2", 1);
      detector.probe("n2");
      await turn();
      clock.pass(100);
    }
    expect([gone, detector.report.noResponders]).toEqual([[], "broken"]);
    expect(logged).toEqual(["NATS reports no responders for a node that sends heartbeats"]);
    expect(link.published.length).toBeLessThan(10);
  });

  test("marks the leader as gone once probes have begun to reach it, even if the very first probes did not", async () => {
    const link = new PromptLink();
    link.deserted.add(ALIVE);
    const { detector, clock, gone } = detectorOver(link);
    const handle = async (): Promise<void> => {
      detector.handleHeartbeat("n2", 1);
      await turn();
    };
    await handle();
    await handle();
    expect(detector.report.noResponders).toBe("broken");
    link.deserted.clear();
    clock.pass(1001);
    await handle();
    expect(detector.report.noResponders).toBe("proven");
    link.deserted.add(ALIVE);
    detector.probe("n2");
    expect(gone).toEqual(["n2"]);
  });

  test("is ignored if a heartbeat has already proved an earlier such answer wrong", async () => {
    const link = new PromptLink();
    const { detector, gone } = detectorOver(link);
    detector.handleHeartbeat("n2", 1);
    await turn();
    link.deserted.add(ALIVE);
    detector.probe("n2");
    detector.handleHeartbeat("n2", 1);
    detector.probe("n2");
    expect([gone, detector.report.noResponders]).toEqual([["n2"], "broken"]);
  });

  test("is not held against NATS when the leader returns in a later term", async () => {
    const link = new PromptLink();
    const { detector, gone, logged } = detectorOver(link);
    detector.handleHeartbeat("n2", 1);
    await turn();
    link.deserted.add(ALIVE);
    detector.probe("n2");
    link.deserted.clear();
    detector.handleHeartbeat("n2", 3);
    await turn();
    expect([gone, logged, detector.report.noResponders]).toEqual([["n2"], [], "proven"]);
  });

  test("is ignored if it belongs to an earlier connection", async () => {
    const link = new PromptLink();
    const { detector, gone } = detectorOver(link);
    detector.handleHeartbeat("n2", 1);
    await turn();
    detector.reset();
    link.deserted.add(ALIVE);
    detector.probe("n2");
    expect(gone).toEqual([]);
    detector.handleHeartbeat("n2", 1);
    link.deliver("_INBOX.test.*", NOTHING, "_INBOX.test.0-n2", true);
    expect([gone, detector.report.noResponders]).toEqual([[], "unproven"]);
  });
});

describe("a NATS disconnect event", () => {
  const event = (server: unknown, client: unknown): Uint8Array =>
    new TextEncoder().encode(JSON.stringify({ type: "x", server: { id: server }, client: { id: client } }));

  test("is reported with the server id and the client id", () => {
    const link = new PromptLink();
    const { detector, ended } = detectorOver(link);
    link.deliver("graft.disconnect", event("NSERVER", 17));
    expect([ended, detector.report.connectionsEnded]).toEqual([["NSERVER/17"], 1]);
  });

  test.each([
    ["nothing", NOTHING],
    ["no JSON", new TextEncoder().encode("{")],
    ["null", new TextEncoder().encode("null")],
    ["no server", new TextEncoder().encode('{"client":{"id":1}}')],
    ["a client without a number", event("S", "1")],
    ["a server without a name", event(5, 1)],
    ["too many bytes", new Uint8Array(10_000).fill(32)],
  ])("is ignored if it contains %s", (_, bytes) => {
    const link = new PromptLink();
    const { ended } = detectorOver(link);
    link.deliver("graft.disconnect", bytes);
    expect(ended).toEqual([]);
  });
});

describe("over a broker", () => {
  const cleanups: (() => Promise<void>)[] = [];
  afterEach(async () => {
    for (const clean of cleanups.splice(0).reverse()) await clean();
  });

  async function node(url: string, id: string) {
    const link = await connectNats({ servers: [url], name: id });
    cleanups.push(() => link.close());
    const watching = detectorOver(link, id);
    await link.flush();
    return { link, ...watching };
  }

  async function brokerUrl(): Promise<string> {
    const broker = await startBroker();
    cleanups.push(() => broker.close());
    return broker.url;
  }

  test("a node that closes its connection is detected both by the NATS disconnect event and by a liveness probe", async () => {
    const url = await brokerUrl();
    const n1 = await node(url, "n1");
    const n2 = await node(url, "n2");
    n1.detector.handleHeartbeat("n2", 1);
    await n1.link.flush();
    const { connection } = n2.link;
    expect(connection).toMatch(/^.+\/\d+$/);
    expect(connection).not.toBe(n1.link.connection);
    await n2.link.close();
    await n1.link.flush();
    n1.detector.probe("n2");
    await n1.link.flush();
    expect([n1.ended, n1.gone]).toEqual([[connection], ["n2"]]);
  });

  test("a wildcard subscriber hides a closed node from liveness probes, but the NATS disconnect event still reveals it", async () => {
    const url = await brokerUrl();
    const n1 = await node(url, "n1");
    const n2 = await node(url, "n2");
    const tap = await connectNats({ servers: [url], name: "tap" });
    cleanups.push(() => tap.close());
    tap.subscribe(
      "graft-alive.>",
      () => {},
      () => {},
    );
    await tap.flush();
    n1.detector.handleHeartbeat("n2", 1);
    await n1.link.flush();
    await n2.link.close();
    n1.detector.probe("n2");
    await n1.link.flush();
    expect([n1.gone, n1.detector.report.noResponders]).toEqual([[], "proven"]);
    expect(n1.ended).toHaveLength(1);
  });
});
