/** Both ends of the operator's channel, over an in-memory NATS server. */
import { expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { noLog } from "../../../../src/lib/nats/log.ts";
import { OperatorChannel } from "../../../../src/lib/operations/operator/channel.ts";
import { listenToOperator, type OperatorHandler } from "../../../../src/lib/operations/operator/listener.ts";
import { encodeStatus } from "../../../../src/lib/operations/operator/node-status.ts";
import { GRACE_MS, requestStatus } from "../../../../src/lib/operations/operator/status.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { runningClock } from "../../client/session/virtual-time.ts";
import { membersOf, statusOf } from "./statuses.ts";

const PATIENCE_MS = 60_000;
const EMPTY = new Uint8Array();

function channelTo(ids: readonly string[], verbs: Record<string, OperatorHandler> = {}) {
  const clock = runningClock();
  const nats = new MemoryNats(clock);
  for (const nodeId of ids) {
    const status: OperatorHandler = (_, reply) => reply(encodeStatus(statusOf(nodeId)));
    const self = { id: nodeId, incarnation: "00" };
    listenToOperator({ link: nats.connect(), clusterName: "graft", self, log: noLog }, { status, ...verbs });
  }
  const link = nats.connect();
  return { link, clock, channel: new OperatorChannel(link, "graft", undefined, clock) };
}

test("an operator's request reaches the node that it names, and each kind of failure comes back with its own error code", async () => {
  const { channel } = channelTo(["n1", "n2"], {
    echo: (request, reply) => reply(request),
    fail: () => Promise.reject(new GraftError("OVERLOADED", "busy")),
    wait: () => undefined,
  });
  const ask = (verb: string, id = "n2", bytes = EMPTY, ms = PATIENCE_MS) =>
    channel.request(verb, { id, incarnation: "00" }, bytes, ms);
  expect(JSON.parse(Buffer.from(await ask("status")).toString())).toMatchObject({ id: "n2" });
  const echo = await ask("echo", "n1", Buffer.from('{"number":7}'));
  expect(JSON.parse(Buffer.from(echo).toString())).toEqual({ number: 7, incarnation: "00" });
  const tooLarge = Buffer.from(JSON.stringify({ text: "x".repeat(16 * 1024) }));
  await expect(ask("fail")).rejects.toMatchObject({ code: "OVERLOADED" });
  await expect(ask("constructor")).rejects.toMatchObject({ code: "INVALID_REQUEST" });
  await expect(ask("echo", "n1", tooLarge)).rejects.toMatchObject({ code: "INVALID_REQUEST" });
  await expect(ask("status", "n9")).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await expect(ask("wait", "n1", EMPTY, 1)).rejects.toMatchObject({ code: "TIMED_OUT" });
  const open = expect(ask("wait")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  await channel.close();
  await open;
});

test("a node ignores an operator's request whose reply subject is outside the operator's prefix", async () => {
  const { link, channel } = channelTo(["n1"]);
  const replies: string[] = [];
  for (const inbox of ["_INBOX.a", "graft-operator.other.a", "graft-operator.grafter.a", "graft.graft.propose"]) {
    link.subscribe(inbox, ({ subject }) => replies.push(subject), noLog as never);
    link.publish("graft.graft.operator.status", EMPTY, inbox);
  }
  await channel.request("status", { id: "n1", incarnation: "00" }, EMPTY, PATIENCE_MS);
  expect(replies).toEqual([]);
});

test("a status request does not wait for its timeout if all members have answered, or if no node subscribes", async () => {
  for (const [ids, state] of [
    [["n1", "n2", "n3"], "healthy"],
    [[], "noCluster"],
  ] as const) {
    const { clock, channel } = channelTo(ids);
    const startedAtMs = clock.now;
    expect((await requestStatus(channel, PATIENCE_MS)).state).toBe(state);
    expect(clock.now - startedAtMs).toBe(GRACE_MS);
  }
});

test("a status request that loses its own connection fails with NATS_UNREACHABLE, instead of reporting the nodes as down", async () => {
  const { link, channel } = channelTo(["n1", "n2", "n3"]);
  const status = requestStatus(channel, PATIENCE_MS);
  link.flap();
  await expect(status).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
});

test("if a stray node answers first and a second cluster just after it, the status waits for that cluster's other members", async () => {
  const stray = statusOf("n9", { clusterId: "22", role: "leader", term: 9, voters: membersOf("n9") });
  const { clock, channel } = channelTo([]);
  channel.send = (_verb, _to, _bytes, { onReply }) => {
    const answer = (status) => onReply({ bytes: encodeStatus(status), isNoResponders: false });
    answer(stray);
    clock.at(clock.now + 1, () => answer(statusOf("n1")));
    for (const id of ["n2", "n3"]) clock.at(clock.now + 100, () => answer(statusOf(id)));
    return () => undefined;
  };
  const { otherClusters } = await requestStatus(channel, PATIENCE_MS);
  expect(otherClusters).toEqual([{ clusterId: "11", nodes: ["n1", "n2", "n3"], hasQuorum: true }]);
});
