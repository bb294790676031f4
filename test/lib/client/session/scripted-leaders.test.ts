/** Which cluster a client pins, from the announcements of scripted leaders. */
import { expect, test } from "vitest";
import { Requester } from "../../../../src/lib/client/session/requester.ts";
import type { LinkFrame } from "../../../../src/lib/nats/link.ts";
import { directSubject, events, whoListens } from "../../../../src/lib/nats/subjects.ts";
import { encodeExpectedCluster } from "../../../../src/lib/wire/cluster-ids.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { encodeListensEvent, rollCallIn } from "../../../../src/lib/wire/listener-events.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const PROPOSE = "graft.app.propose";
const OWN = "a".repeat(32);
const OTHER = "b".repeat(32);

const naming = (clusterId: string | null): Buffer => Buffer.from(encodeExpectedCluster(clusterId));

function scene() {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);
  const pass = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 50) {
      clock.pass(50);
      await new Promise(setImmediate);
    }
  };

  function leader(clusterId: string) {
    const link = nats.connect();
    const announcement = (): Uint8Array => encodeListensEvent("n1", { clusterId, rivalId: self.rivalId });
    const self = {
      rivalId: undefined as string | undefined,
      received: [] as Buffer[],
      announce: () => link.publish(events("app", "n1"), announcement()),
      stop: () => link.close(),
    };
    const onWho = ({ bytes, reply }: LinkFrame): void => {
      if ((rollCallIn(bytes) ?? clusterId) === clusterId) link.publish(reply, announcement());
    };
    link.subscribe(whoListens("app"), onWho, () => {});
    const onRequest = ({ bytes }: LinkFrame): void => void self.received.push(Buffer.from(bytes));
    link.subscribe(directSubject("n1", PROPOSE), onRequest, () => {});
    self.announce();
    clock.settle();
    return self;
  }

  function client() {
    const moves: string[][] = [];
    const pin = { onMoved: (from: string, to: string) => void moves.push([from, to]) };
    const requester = new Requester({ link: nats.connect(), clusterName: "app", clock, pin });
    clock.settle();
    /** Sends an empty request, so that the message consists of the id that it names. */
    const send = (): void => {
      requester.submit(PROPOSE, new Uint8Array(), 100, () => {});
      clock.settle();
    };
    return { moves, send };
  }

  return { leader, client, pass };
}

test("a client pins the leader that answers when it connects, unless that leader has a rival", () => {
  const { leader, client } = scene();
  const own = leader(OWN);
  client().send();
  own.rivalId = OTHER;
  client().send();
  expect(own.received).toEqual([naming(OWN), naming(null)]);
});

test("an idle client moves 2 s after a restored cluster has announced itself, unless its own answers", async () => {
  const { leader, client, pass } = scene();
  const restoredId = successorId(OWN, 1000, OTHER);
  const own = leader(OWN);
  const { moves, send } = client();
  const restored = leader(restoredId);
  await pass(5000);
  expect(moves).toEqual([]);
  await own.stop();
  restored.announce();
  await pass(1900);
  expect(moves).toEqual([]);
  await pass(600);
  expect(moves).toEqual([[OWN, restoredId]]);
  send();
  expect(restored.received).toEqual([naming(restoredId)]);
});
