/** The bandwidth of simulated links. */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../../src/lab/simulator/environment/broker.ts";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { newHostLink, wireBytesOf } from "../../../../src/lab/simulator/environment/host-link.ts";
import { LinkConditions } from "../../../../src/lab/simulator/environment/link-conditions.ts";

/** The host "slow" has a bandwidth of 1,000 bytes a millisecond, and there is no latency. */
async function network() {
  const loop = new EventLoop();
  const rng = new Rng("line");
  const conditions = new LinkConditions(rng, { hopMs: [0, 0], spikeChance: 0, spikeMs: 0 });
  const hostLinks = new Map([["slow", newHostLink(1_000_000)]]);
  const broker = new SimulatedBroker({ loop, rng, conditions, hostLinks, onDelivery: () => undefined });
  const arrivals: string[] = [];
  const connect = (name: string, subject: string) => {
    const link = broker.connect(name, new Host({ loop, clockRate: 1, onTurn: () => undefined }));
    link.subscribe(
      subject,
      () => arrivals.push(`${subject} at ${loop.nowMs}`),
      () => undefined,
    );
    return (to: string, bytes: number) =>
      link.publish(to, new Uint8Array(bytes - wireBytesOf(to, "", new Uint8Array())));
  };
  const senders = {
    a: connect("slow", "a"),
    b: connect("slow", "b"),
    c: connect("fast", "c"),
    d: connect("other", "d"),
  };
  await loop.run(0);
  return { ...senders, arrivals: () => loop.run(1_000).then(() => arrivals) };
}

test("a small frame waits behind a large one that another connection of its host has sent", async () => {
  const { a, b, arrivals } = await network();
  a("c", 100_000);
  b("d", 1_000);
  expect(await arrivals()).toEqual(["c at 100", "d at 101"]);
});

test("frames from different senders share the bandwidth of the host that receives them", async () => {
  const { c, d, arrivals } = await network();
  c("a", 100_000);
  d("b", 1_000);
  expect(await arrivals()).toEqual(["a at 100", "b at 101"]);
});

test("a host's full link delays neither its other direction nor other hosts", async () => {
  const { a, c, arrivals } = await network();
  a("c", 100_000);
  c("b", 1_000);
  c("d", 100_000);
  expect(await arrivals()).toEqual(["d at 0", "b at 1", "c at 100"]);
});
