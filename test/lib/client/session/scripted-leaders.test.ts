/** Which of several scripted leaders gets a client's requests. Those of the previous release state and check no id. */
import { expect, test } from "vitest";
import { ClusterPin } from "../../../../src/lib/client/session/cluster-pin.ts";
import { Requester, type RequestOutcome } from "../../../../src/lib/client/session/requester.ts";
import type { LinkFrame } from "../../../../src/lib/nats/link.ts";
import { directSubject, events, LEADERS, operatorRequest, whoListens } from "../../../../src/lib/nats/subjects.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { rollCallIn } from "../../../../src/lib/wire/listener-events.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const PROPOSE = "graft.app.propose";
const OWN = "a".repeat(32);
const OTHER = "b".repeat(32);

const json = (value: object): Uint8Array => Buffer.from(JSON.stringify(value));

interface Script {
  readonly node?: string;
  readonly isOld?: boolean;
  readonly hidesStatus?: boolean;
  readonly rivalId?: string;
}

function scene() {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);
  const pass = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 50) {
      clock.pass(50);
      await new Promise(setImmediate);
    }
  };

  function leader(clusterId: string, { node = "n1", isOld = false, hidesStatus = false, rivalId }: Script = {}) {
    const link = nats.connect();
    const announcement = (): Uint8Array =>
      json({ type: "listens", node, ...(!isOld && { clusterId, rivalId: self.rivalId }) });
    const self = {
      rivalId,
      executed: 0,
      announce: () => link.publish(events("app", node), announcement()),
      stop: () => link.close(),
    };
    const execute = ({ reply }: LinkFrame): void => {
      self.executed += 1;
      link.publish(reply, Uint8Array.of(0));
    };
    const onWho = ({ bytes, reply }: LinkFrame): void => {
      if (isOld || (rollCallIn(bytes) ?? clusterId) === clusterId) link.publish(reply, announcement());
    };
    const onStatus = ({ reply }: LinkFrame): void => void link.publish(reply, json({ report: { clusterId } }));
    for (const subject of [PROPOSE, directSubject(node, PROPOSE)]) link.subscribe(subject, execute, () => {}, LEADERS);
    link.subscribe(whoListens("app"), onWho, () => {});
    if (!hidesStatus) link.subscribe(operatorRequest("app", "status", null), onStatus, () => {});
    self.announce();
    clock.settle();
    return self;
  }

  function client(options: { clusterId?: string; isIdConfirmed?: boolean } = {}) {
    const pin = new ClusterPin({ cluster: "app", clock, ...options });
    const requester = new Requester({ link: nats.connect(), clusterName: "app", clock, pin });
    clock.settle();
    /** Makes up to five attempts, 600 ms apart. Returns "served", or the last error. */
    const call = async (): Promise<unknown> => {
      let outcome: RequestOutcome = { kind: "timedOut" };
      for (let attempt = 0; attempt < 5 && outcome.kind !== "reply"; attempt += 1)
        [outcome] = await Promise.all([requester.request(PROPOSE, Uint8Array.of(0), 600), pass(600)]);
      if (outcome.kind === "reply") return "served";
      return outcome.kind === "otherCluster" ? outcome.error : outcome.kind;
    };
    return { pin, call, requester };
  }

  return { leader, client, pass };
}

test("an old leader gets no request of a client that names another id", async () => {
  const { leader, client } = scene();
  const old = leader(OTHER, { isOld: true });
  const values = { expected: OWN, found: OTHER };
  expect(await client({ clusterId: OWN }).call()).toMatchObject({ code: "WRONG_CLUSTER", values });
  expect(old.executed).toBe(0);
});

test("a request that times out while the id is being confirmed says so", async () => {
  const { leader, client, pass } = scene();
  leader(OTHER, { isOld: true });
  const outcome = client({ clusterId: OWN }).requester.request(PROPOSE, Uint8Array.of(0), 100);
  await pass(100);
  expect(await outcome).toMatchObject({ kind: "otherCluster", error: { code: "WRONG_CLUSTER" } });
});

test("an old leader serves a client that names the id in its status", async () => {
  const { leader, client } = scene();
  leader(OWN, { isOld: true });
  expect(await client({ clusterId: OWN }).call()).toBe("served");
});

test("an old leader whose status is hidden serves only clients that have no id to confirm", async () => {
  const { leader, client } = scene();
  const old = leader(OWN, { isOld: true, hidesStatus: true });
  const values = { reason: "unconfirmed", expected: OWN };
  expect(await client({ clusterId: OWN }).call()).toMatchObject({ code: "WRONG_CLUSTER", values });
  expect(old.executed).toBe(0);
  expect(await client().call()).toBe("served");
  expect(await client({ clusterId: OWN, isIdConfirmed: true }).call()).toBe("served");
});

test("a running client that names its cluster is served through a rollback and an upgrade", async () => {
  const { leader, client } = scene();
  let current = leader(OWN);
  const { call } = client({ clusterId: OWN });
  for (const isOld of [true, false, true]) {
    await current.stop();
    current = leader(OWN, { isOld, hidesStatus: true });
    expect([await call(), current.executed]).toEqual(["served", 1]);
  }
});

test.each(["n1", "s1"])("an old stray %s gets no request of a new client, even if it answers first", async (node) => {
  const { leader, client } = scene();
  const stray = leader(OTHER, { node, isOld: true });
  leader(OWN, { rivalId: OTHER });
  expect(await client().call()).toMatchObject({ code: "AMBIGUOUS_CLUSTER" });
  expect(stray.executed).toBe(0);
});

test.each([
  ["n1", { code: "AMBIGUOUS_CLUSTER" }],
  ["s1", "served"],
])("an old stray %s gets no request of a running client, which is served when it has gone", async (node, meanwhile) => {
  const { leader, client, pass } = scene();
  const own = leader(OWN);
  const { call } = client();
  const stray = leader(OTHER, { node, isOld: true });
  own.rivalId = OTHER;
  own.announce();
  await pass(10_000);
  expect([await call(), stray.executed]).toMatchObject([meanwhile, 0]);
  await stray.stop();
  own.rivalId = undefined;
  expect(await call()).toBe("served");
});

test("a client that has seen a rival is served by an old leader of its own once the rival has gone", async () => {
  const { leader, client } = scene();
  const own = leader(OWN, { rivalId: OTHER });
  const { call } = client({ clusterId: OWN });
  await own.stop();
  leader(OWN, { node: "n2", isOld: true });
  await call();
  expect(await call()).toBe("served");
});

test("a client pins the leader that answers when it connects, unless that leader has a rival", () => {
  const { leader, client } = scene();
  const own = leader(OWN);
  expect(client().pin.id).toBe(OWN);
  own.rivalId = OTHER;
  expect(client().pin.id).toBe(null);
});

test("an idle client moves 2 s after a restored cluster has announced itself, unless its own answers", async () => {
  const { leader, client, pass } = scene();
  const restoredId = successorId(OWN, 1000, OTHER);
  const own = leader(OWN);
  const { pin } = client();
  const restored = leader(restoredId);
  await pass(5000);
  expect(pin.id).toBe(OWN);
  await own.stop();
  restored.announce();
  await pass(1900);
  expect(pin.id).toBe(OWN);
  await pass(600);
  expect(pin.id).toBe(restoredId);
});
