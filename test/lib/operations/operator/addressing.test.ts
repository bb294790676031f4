/** Two processes run under the id n1, and the operator's requests must reach only the member. */
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { noLog } from "../../../../src/lib/nats/log.ts";
import { Operator } from "../../../../src/lib/operations/manage/operator.ts";
import { addresseeOf } from "../../../../src/lib/operations/operator/addressing.ts";
import { OperatorChannel } from "../../../../src/lib/operations/operator/channel.ts";
import { listenToOperator } from "../../../../src/lib/operations/operator/listener.ts";
import { encodeStatus } from "../../../../src/lib/operations/operator/node-status.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import type { VirtualClock } from "../../../support/virtual-clock.ts";
import { pauseOn, runningClock } from "../../client/session/virtual-time.ts";
import { statusOf } from "./statuses.ts";

const PATIENCE_MS = 60_000;
const EMPTY = new Uint8Array();

let clock: VirtualClock;

beforeEach(() => {
  clock = runningClock();
});

/** Runs the listener of a node n1. `answer` returns the reply to `manage`, or throws. */
function listen(nats, status, answer, link = nats.connect()) {
  listenToOperator(
    { link, clusterName: "graft", self: { id: "n1", incarnation: status.incarnation }, log: noLog },
    {
      status: (_, reply) => reply(encodeStatus(status)),
      manage: async (_, reply) => reply(Buffer.from(await answer())),
    },
  );
  return status;
}

const STRANGER = statusOf("n1", { incarnation: "old", role: "follower" });
/** The member answers last, as a leader does that must first commit the change. */
const later = (text) => () => pauseOn(clock, 20).then(() => text);

test("an operator's change succeeds at the first attempt on a leader whose replaced predecessor still answers to the same id", async () => {
  const nats = new MemoryNats(clock);
  let changes = 0;
  listen(nats, STRANGER, () => Promise.reject(new GraftError("NOT_LEADER", "")));
  listen(nats, statusOf("n1"), () => {
    changes += 1;
    return later("{}")();
  });
  const operator = new Operator(new OperatorChannel(nats.connect(), "graft", undefined, clock), 3_000);
  onTestFinished(() => operator.close());
  await operator.evict({ namespace: "default", leaseId: "lease" });
  expect(changes).toBe(1);
});

test("the operator gets the answer of the current member, not that of a faster, replaced node with the same id", async () => {
  const nats = new MemoryNats(clock);
  listen(nats, STRANGER, async () => "stranger");
  const member = listen(nats, statusOf("n1"), later("member"));
  const channel = new OperatorChannel(nats.connect(), "graft", undefined, clock);
  const answer = await channel.request("manage", addresseeOf(member), EMPTY, PATIENCE_MS);
  expect(Buffer.from(answer).toString()).toBe("member");
});

test.each([
  ["no incarnation", "{}"],
  ["its incarnation", '{"incarnation":"00"}'],
])("a node answers a request that names %s with a plain reply", async (_, request) => {
  const nats = new MemoryNats(clock);
  listen(nats, statusOf("n1"), async () => "{}");
  const link = nats.connect();
  const answer = new Promise((resolve) => link.subscribe("graft-operator.graft.a", resolve, expect.fail));
  link.publish("graft.graft.operator.manage.n1", Buffer.from(request), "graft-operator.graft.a");
  expect(Buffer.from((await answer).bytes).toString()).toBe("{}");
});

test("after the leader is replaced by a new node with the same id, an operator's next change succeeds without a retry", async () => {
  const nats = new MemoryNats(clock);
  const link = nats.connect();
  listen(nats, statusOf("n1"), async () => "{}", link);
  const operator = new Operator(
    new OperatorChannel(nats.connect(), "graft", statusOf("n1").report.clusterId, clock),
    PATIENCE_MS,
  );
  onTestFinished(() => operator.close());
  await operator.evict({ namespace: "default", leaseId: "first" });
  await link.close();
  // A replacement takes at least a second, because the leader first waits for the silent member.
  await pauseOn(clock, 1_000);
  const replacement = vi.fn(async () => "{}");
  listen(nats, statusOf("n1", { incarnation: "new" }), replacement);
  const sentAtMs = clock.now;
  await operator.evict({ namespace: "default", leaseId: "second" });
  // An attempt that got no answer would have let time pass.
  expect(clock.now).toBe(sentAtMs);
  expect(replacement).toHaveBeenCalledOnce();
});
