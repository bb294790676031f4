/** Which cluster a client pins, from the announcements of scripted leaders. */
import { expect, test } from "vitest";
import { ClusterPin } from "../../../../src/lib/client/session/cluster-pin.ts";
import { Requester } from "../../../../src/lib/client/session/requester.ts";
import type { LinkFrame } from "../../../../src/lib/nats/link.ts";
import { events, whoListens } from "../../../../src/lib/nats/subjects.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { encodeListensEvent, rollCallIn } from "../../../../src/lib/wire/listener-events.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const OWN = "a".repeat(32);
const OTHER = "b".repeat(32);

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
      announce: () => link.publish(events("app", "n1"), announcement()),
      stop: () => link.close(),
    };
    const onWho = ({ bytes, reply }: LinkFrame): void => {
      if ((rollCallIn(bytes) ?? clusterId) === clusterId) link.publish(reply, announcement());
    };
    link.subscribe(whoListens("app"), onWho, () => {});
    self.announce();
    clock.settle();
    return self;
  }

  function client() {
    const pin = new ClusterPin({ cluster: "app" });
    const requester = new Requester({ link: nats.connect(), clusterName: "app", clock, pin });
    clock.settle();
    return { pin, requester };
  }

  return { leader, client, pass };
}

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
