/** Tests `MembersClient`, which lists and changes members, against the leader's `MembersListener` on virtual time. */
import { beforeEach, expect, test, vi } from "vitest";
import { MembersClient } from "../../../../src/lib/client/session/members-client.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { MembersHost } from "../../../../src/lib/raft/ports/members.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import type { VirtualClock } from "../../../support/virtual-clock.ts";
import { codeOf, listenAsLeader, never, REPORT } from "./members-leader.ts";
import { pauseOn, runningClock } from "./virtual-time.ts";

let clock: VirtualClock;
let nats: MemoryNats;

beforeEach(() => {
  clock = runningClock();
  nats = new MemoryNats(clock);
});

const notLeader = (): Promise<never> => Promise.reject(new GraftError("NOT_LEADER", "n1 does not lead"));

const node = (name: string, host?: Partial<MembersHost>, clusterId?: string, rivalId?: string) =>
  listenAsLeader(nats.connect(name), host, clusterId, rivalId);

const client = (timeoutMs = 5000, clusterId?: string): MembersClient =>
  new MembersClient({ link: nats.connect("admin"), cluster: "zy", clusterId, timeoutMs, clock });

test("requests to list or remove members are answered by the leader, and fail with NO_LEADER once it stops listening", async () => {
  const { clientListener, clients, link, asked } = node("n1");
  const admin = client();
  expect(await admin.list()).toEqual(REPORT);
  await admin.remove("n3");
  await admin.lead("n2");
  await admin.lead();
  expect(asked).toEqual(["remove n3", "lead n2", "lead null"]);
  clientListener.close();
  await link.flush();
  expect(clients.journal).toEqual(["open", "shut"]);
  const impatient = client(300);
  expect(await codeOf(impatient.list())).toBe("NO_LEADER");
  expect(await codeOf(impatient.remove("n3"))).toBe("NO_LEADER");
});

test("the current leader answers even if a hung leader and a former leader also listen", async () => {
  node("hangs", { list: never, remove: never });
  node("before", { list: notLeader, remove: notLeader });
  const { asked } = node("n1");
  const admin = client();
  for (let times = 0; times < 10; times += 1) expect(await admin.list()).toEqual(REPORT);
  await admin.remove("n3");
  expect(asked).toEqual(["remove n3"]);
});

test("a removal succeeds when the leader is slow and another node answers NOT_LEADER first", async () => {
  node("before", { remove: notLeader });
  let asked = 0;
  let finish = (): void => undefined;
  node("n1", {
    // The client retries after the other node's NOT_LEADER, so the leader receives the removal twice.
    remove: () => {
      asked += 1;
      if (asked === 1)
        return new Promise((resolve) => {
          finish = resolve;
        });
      clock.at(clock.now + 50, finish);
      return Promise.reject(new GraftError("CHANGE_UNDER_WAY", "another change is under way"));
    },
  });
  expect(await codeOf(client(20_000).remove("n3"))).toBe("done");
});

test("the leader's error reaches the client with its code, message and values", async () => {
  const refused = new GraftError("TOO_FEW_VOTERS", "without n3, too few", { node: "n3" });
  node("n1", { remove: () => Promise.reject(refused) });
  const error = await client()
    .remove("n3")
    .catch((caught: unknown) => caught);
  expect(Object.getPrototypeOf(error)).toBe(GraftError.prototype);
  expect(error).toMatchObject({ code: "TOO_FEW_VOTERS", message: refused.message, values: { node: "n3" } });
});

test("a removal of a member that gets no answer is sent only once, and fails with UNCERTAIN", async () => {
  const removals: string[] = [];
  node("n1", {
    remove: (id) => {
      removals.push(id);
      return never();
    },
  });
  expect(await codeOf(client(1500).remove("n3"))).toBe("UNCERTAIN");
  expect(removals).toEqual(["n3"]);
});

test("a removal is not sent if NATS forbids its inbox after the leader has answered the list", async () => {
  const link = nats.connect("admin");
  const subscribe = link.subscribe.bind(link);
  const { asked } = node("n1", {
    async list() {
      vi.spyOn(link, "subscribe").mockImplementation((subject, _onFrame, onRefused) => {
        void link.flush().then(() => onRefused?.("Permissions Violation for Subscription"));
        return subscribe(subject, () => undefined);
      });
      return REPORT;
    },
  });
  const outcome = await codeOf(new MembersClient({ link, cluster: "zy", timeoutMs: 5000, clock }).remove("n2"));
  expect([outcome, asked]).toEqual(["NATS_REFUSED", []]);
});

test("a request to remove a member tells the leader how long the client will still wait", async () => {
  const timeouts: unknown[] = [];
  node("n1", { remove: async (_, timeoutMs) => void timeouts.push(timeoutMs) });
  await client(200_000).remove("n2");
  expect(timeouts[0]).toBeGreaterThan(140_000);
  expect(timeouts[0]).toBeLessThanOrEqual(200_000);
});

test("a removal of a member succeeds when the client's timeout is infinite", async () => {
  node("n1", { remove: () => pauseOn(clock, 50) });
  expect(await codeOf(client(Number.POSITIVE_INFINITY).remove("n3"))).toBe("done");
});

test("closing the client ends a call that waits for its retry at once", async () => {
  const admin = client();
  const listed = codeOf(admin.list());
  await pauseOn(clock, 10);
  const closedAtMs = clock.now;
  admin.close();
  expect([await listed, clock.now]).toEqual(["CLIENT_CLOSED", closedAtMs]);
});

test("an answer that arrives while the client waits for its retry ends the call, and no further copy is sent", async () => {
  node("before", { remove: notLeader });
  // The client gives up the first attempt 250 ms after NOT_LEADER, and would send the next one 250 ms later.
  const remove = vi.fn(() => pauseOn(clock, 300));
  node("n1", { remove });
  const startedAtMs = clock.now;
  await client().remove("n3");
  expect([clock.now - startedAtMs, remove.mock.calls.length]).toEqual([300, 1]);
});

test("a removal reaches one cluster, even if two leaders have not heard each other yet", async () => {
  const leaders = [node("n1"), node("n1", {}, "c2")];
  const admin = client();
  await admin.remove("n2");
  await admin.remove("n3");
  expect(leaders.map(({ asked }) => asked).sort()).toEqual([[], ["remove n2", "remove n3"]]);
});

test("a leader gets a removal only from a client that names its id, or none", async () => {
  const { asked } = node("n1");
  expect(await codeOf(client(2000, "c2").remove("n2"))).toBe("WRONG_CLUSTER");
  await client(20_000, "c1").remove("n3");
  expect(asked).toEqual(["remove n3"]);
});

test("of two leaders that hear each other, only the one whose id the client names gets a removal", async () => {
  const leaders = [node("n1", {}, "c1", "c2"), node("n1", {}, "c2", "c1")];
  expect(await codeOf(client(2000).remove("n2"))).toBe("AMBIGUOUS_CLUSTER");
  await client(20_000, "c1").remove("n3");
  expect(leaders.map(({ asked }) => asked)).toEqual([["remove n3"], []]);
});

test("an invalid node name is refused with INVALID_OPTION", async () => {
  const admin = client();
  expect(await codeOf(admin.remove("n.3"))).toBe("INVALID_OPTION");
  expect(await codeOf(admin.lead(""))).toBe("INVALID_OPTION");
});

test("a plain NATS request in JSON gets a JSON answer, and a malformed one gets INVALID_REQUEST", async () => {
  const { asked } = node("n1");
  const link = nats.connect("tool");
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
    node("before", { remove: notLeader });
    let copies = 0;
    node("n1", { remove: () => (++copies === 1 ? never() : Promise.reject(new GraftError(code, "no"))) });
    expect(await codeOf(client(20_000).remove("n3"))).toBe("UNCERTAIN");
  },
);
