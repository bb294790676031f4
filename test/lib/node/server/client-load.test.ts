/** Compares the rates that the leader reports for a client with the requests that the client has sent. */
import { expect, test, vi } from "vitest";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import { encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { ScriptedLink } from "../../../support/scripted-link.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const codec = createClientCodec();
const ANSWER = { type: "ok", index: 1, result: new Uint8Array(300) } as const;
const READ = codec.encodeRequest({ type: "read", consistency: "stale", query: new Uint8Array(100) });

test.each([
  ["one at a time", 1],
  ["in batches of 8", 8],
])("24 reads of 5 ms each, sent %s in a period of 12 s, are 2 requests a second and a CPU share of 0.01", (_, size) => {
  const clock = new VirtualClock();
  const link = new ScriptedLink();
  const subscribe = vi.spyOn(link, "subscribe");
  const listener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1", clock });
  listener.open((_request, respond, enqueue) =>
    enqueue(() => {
      clock.freeze(5);
      respond(ANSWER);
    }, respond),
  );
  const endsAtMs = clock.now + 12_000;
  const bytes = size === 1 ? READ : encodeBatch(Array(size).fill(READ));
  const subject = "graft.zy.read";
  const [, receive] = subscribe.mock.calls.find(([subscribed]) => subscribed === subject) ?? [];
  const messages = 24 / size;
  for (let at = 0; at < messages; at += 1) {
    receive?.({ subject, bytes, reply: `_INBOX.app.${at}`, isNoResponders: false });
    clock.pass(100);
  }
  clock.pass(endsAtMs - clock.now);
  const bytesPerSecond = (messages * bytes.length + 24 * codec.encodeResponse(ANSWER).length) / 12;
  expect(listener.load().busiest).toEqual([
    { client: "_INBOX.app", requestsPerSecond: 2, bytesPerSecond, cpuRatio: 0.01 },
  ]);
});
