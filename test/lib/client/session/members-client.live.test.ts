/**
 * Tests `MembersClient`, which lists and changes members, against the leader's `MembersListener` over the embedded
 * broker.
 */
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type Broker, startBroker } from "../../../../src/lab/broker/server.ts";
import { connectMembers } from "../../../../src/lib/client/session/connect.ts";
import { MembersClient } from "../../../../src/lib/client/session/members-client.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { connectNats, type NatsLink } from "../../../../src/lib/nats/connection.ts";
import { MembersListener } from "../../../../src/lib/node/server/members-listener.ts";
import type { MembersHost, MembersReport } from "../../../../src/lib/raft/ports/members.ts";
import { FakeListener } from "../../raft/driver/fake-listener.ts";

const cleanups: (() => Promise<void>)[] = [];
let broker: Broker;

beforeEach(async () => {
  broker = await startBroker();
  cleanups.push(() => broker.close());
});

afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

async function linkTo(name: string): Promise<NatsLink> {
  const link = await connectNats({ servers: [broker.url], name });
  cleanups.push(() => link.close());
  return link;
}

const REPORT: MembersReport = {
  cluster: "zy",
  term: 7,
  featureLevel: 3,
  leaseMs: 300,
  members: [{ id: "n1", role: "leader", silentMs: 0, behind: 0, replaying: false }],
};
const notLeader = (): Promise<never> => Promise.reject(new GraftError("NOT_LEADER", "n1 does not lead"));
const never = (): Promise<never> => new Promise(() => undefined);

/** Starts a node that listens for requests about members. `asked` records the changes that it receives. */
async function node(name: string, host: Partial<MembersHost> = {}, clusterId = "c1", rivalId: string | null = null) {
  const link = await linkTo(name);
  const asked: string[] = [];
  const all: MembersHost = {
    list: async () => REPORT,
    remove: async (id) => void asked.push(`remove ${id}`),
    lead: async (id) => void asked.push(`lead ${id}`),
    ...host,
  };
  const clients = new FakeListener();
  const clientListener = new MembersListener({
    listener: clients,
    link,
    clusterName: "zy",
    clusterId,
    rivals: { current: rivalId },
    host: all,
    log: () => undefined,
  });
  clientListener.open(() => undefined);
  await link.flush();
  return { link, clientListener, clients, asked };
}

const client = async (timeoutMs = 5000): Promise<MembersClient> =>
  new MembersClient({ link: await linkTo("admin"), cluster: "zy", timeoutMs });

const codeOf = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => "done",
    (error: unknown) => (error instanceof GraftError ? error.code : error),
  );

test("requests to list or remove members are answered by the leader, and fail with NO_LEADER once it stops listening", async () => {
  const { clientListener, clients, link, asked } = await node("n1");
  const admin = await client();
  expect(await admin.list()).toEqual(REPORT);
  await admin.remove("n3");
  await admin.lead("n2");
  await admin.lead();
  expect(asked).toEqual(["remove n3", "lead n2", "lead null"]);
  clientListener.close();
  await link.flush();
  expect(clients.journal).toEqual(["open", "shut"]);
  const impatient = await client(300);
  expect(await codeOf(impatient.list())).toBe("NO_LEADER");
  expect(await codeOf(impatient.remove("n3"))).toBe("NO_LEADER");
});

test("the current leader answers even if a hung leader and a former leader also listen", async () => {
  await node("hangs", { list: never, remove: never });
  await node("before", { list: notLeader, remove: notLeader });
  const { asked } = await node("n1");
  const admin = await client();
  for (let times = 0; times < 10; times += 1) expect(await admin.list()).toEqual(REPORT);
  await admin.remove("n3");
  expect(asked).toEqual(["remove n3"]);
});

test("a removal succeeds when the leader is slow and another node answers NOT_LEADER first", async () => {
  await node("before", { remove: notLeader });
  let asked = 0;
  let finish = (): void => undefined;
  await node("n1", {
    // The client retries after the other node's NOT_LEADER, so the leader receives the removal twice.
    remove: () => {
      asked += 1;
      if (asked === 1)
        return new Promise((resolve) => {
          finish = resolve;
        });
      setTimeout(finish, 50);
      return Promise.reject(new GraftError("CHANGE_UNDER_WAY", "another change is under way"));
    },
  });
  expect(await codeOf((await client(20_000)).remove("n3"))).toBe("done");
});

test("the leader's error reaches the client with its code, message and values", async () => {
  const refused = new GraftError("TOO_FEW_VOTERS", "without n3, too few", { node: "n3" });
  await node("n1", { remove: () => Promise.reject(refused) });
  const error = await (await client()).remove("n3").catch((caught: unknown) => caught);
  expect(Object.getPrototypeOf(error)).toBe(GraftError.prototype);
  expect(error).toMatchObject({ code: "TOO_FEW_VOTERS", message: refused.message, values: { node: "n3" } });
});

test("a removal of a member that gets no answer is sent only once, and fails with UNCERTAIN", async () => {
  const removals: string[] = [];
  await node("n1", {
    remove: (id) => {
      removals.push(id);
      return never();
    },
  });
  expect(await codeOf((await client(1500)).remove("n3"))).toBe("UNCERTAIN");
  expect(removals).toEqual(["n3"]);
});

test("a removal is not sent if NATS forbids its inbox after the leader has answered the list", async () => {
  const link = await linkTo("admin");
  const subscribe = link.subscribe.bind(link);
  const { asked } = await node("n1", {
    async list() {
      vi.spyOn(link, "subscribe").mockImplementation((subject, _onFrame, onRefused) => {
        void link.flush().then(() => onRefused?.("Permissions Violation for Subscription"));
        return subscribe(subject, () => undefined);
      });
      return REPORT;
    },
  });
  const outcome = await codeOf(new MembersClient({ link, cluster: "zy", timeoutMs: 5000 }).remove("n2"));
  expect([outcome, asked]).toEqual(["NATS_REFUSED", []]);
});

test("a request to remove a member tells the leader how long the client will still wait", async () => {
  const timeouts: unknown[] = [];
  await node("n1", { remove: async (_, timeoutMs) => void timeouts.push(timeoutMs) });
  await (await client(200_000)).remove("n2");
  expect(timeouts[0]).toBeGreaterThan(140_000);
  expect(timeouts[0]).toBeLessThanOrEqual(200_000);
});

test("a removal of a member succeeds when the client's timeout is infinite", async () => {
  await node("n1", { remove: () => pause(50) });
  expect(await codeOf((await client(Number.POSITIVE_INFINITY)).remove("n3"))).toBe("done");
});

test("closing the client rejects a pending list with CLIENT_CLOSED and a pending removal with UNCERTAIN", async () => {
  const list = vi.fn(never).mockResolvedValueOnce(REPORT);
  const remove = vi.fn(never);
  await node("n1", { list, remove });
  const { client: admin, close } = await connectMembers({
    servers: broker.url,
    name: "admin",
    cluster: "zy",
    callTimeoutMs: Number.POSITIVE_INFINITY,
  });
  const removal = codeOf(admin.remove("n3"));
  await expect.poll(() => remove).toHaveBeenCalled();
  const codes = Promise.all([codeOf(admin.list()), removal]);
  await close();
  expect(await codes).toEqual(["CLIENT_CLOSED", "UNCERTAIN"]);
  expect(await codeOf(admin.list())).toBe("CLIENT_CLOSED");
});

test("a removal reaches one cluster, even if two leaders have not heard each other yet", async () => {
  const leaders = [await node("n1"), await node("n1", {}, "c2")];
  const admin = await client();
  await admin.remove("n2");
  await admin.remove("n3");
  expect(leaders.map(({ asked }) => asked).sort()).toEqual([[], ["remove n2", "remove n3"]]);
});

const clientOf = async (clusterId: string | undefined, timeoutMs: number): Promise<MembersClient> =>
  new MembersClient({ link: await linkTo("admin"), cluster: "zy", clusterId, timeoutMs });

test("a leader gets a removal only from a client that names its id, or none", async () => {
  const { asked } = await node("n1");
  expect(await codeOf((await clientOf("c2", 2000)).remove("n2"))).toBe("WRONG_CLUSTER");
  await (await clientOf("c1", 20_000)).remove("n3");
  expect(asked).toEqual(["remove n3"]);
});

test("of two leaders that hear each other, only the one whose id the client names gets a removal", async () => {
  const leaders = [await node("n1", {}, "c1", "c2"), await node("n1", {}, "c2", "c1")];
  expect(await codeOf((await clientOf(undefined, 2000)).remove("n2"))).toBe("AMBIGUOUS_CLUSTER");
  await (await clientOf("c1", 20_000)).remove("n3");
  expect(leaders.map(({ asked }) => asked)).toEqual([["remove n3"], []]);
});

test("an invalid node name is refused with INVALID_OPTION", async () => {
  const admin = await client();
  expect(await codeOf(admin.remove("n.3"))).toBe("INVALID_OPTION");
  expect(await codeOf(admin.lead(""))).toBe("INVALID_OPTION");
});

test("a plain NATS request in JSON gets a JSON answer, and a malformed one gets INVALID_REQUEST", async () => {
  const { asked } = await node("n1");
  const link = await linkTo("tool");
  const request = (text: string, reply = link.newInbox()): Promise<unknown> =>
    new Promise((resolve) => {
      link.subscribe(
        reply,
        ({ bytes }) => resolve(JSON.parse(Buffer.from(bytes).toString())),
        () => undefined,
      );
      link.publish("graft.zy.members", Buffer.from(text), reply);
    });
  expect(await request("")).toEqual({ type: "members", clusterId: "c1", ...REPORT });
  expect(await request('{"type":"remove","id":"n3"}')).toEqual({ type: "done" });
  for (const text of ["remove n3", '{"type":"remove"}', '{"type":"remove","id":"n.3"}', "null", "[]", "7"])
    expect(await request(text)).toMatchObject({ type: "error", code: "INVALID_REQUEST" });
  // The leader ignores a request without a reply subject, or with a reply subject among the cluster's own.
  link.publish("graft.zy.members", Buffer.from('{"type":"remove","id":"n1"}'));
  link.publish("graft.zy.members", Buffer.from('{"type":"remove","id":"n1"}'), "graft.zy.from.n1.all");
  expect(await request("")).toMatchObject({ type: "members" });
  expect(asked).toEqual(["remove n3"]);
});

test.each(["UNKNOWN_NODE", "TIMED_OUT"] as const)(
  "a repeated removal that the next leader refuses with %s fails with UNCERTAIN, because the first copy may be in its log",
  async (code) => {
    await node("before", { remove: notLeader });
    let copies = 0;
    await node("n1", { remove: () => (++copies === 1 ? never() : Promise.reject(new GraftError(code, "no"))) });
    expect(await codeOf((await client(20_000)).remove("n3"))).toBe("UNCERTAIN");
  },
);
