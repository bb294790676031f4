/** A broker that a cluster has started: what happens when it dies, and when it is stopped on purpose. */
import { expect, test } from "vitest";
import { ManagedBroker, type RunningBroker } from "../../../src/lab/cluster/broker-handle.ts";

interface FakeBroker extends RunningBroker {
  readonly die: (reason: string) => void;
}

function fakeBroker(port: number): FakeBroker {
  let die = (_: string): void => undefined;
  const ended = new Promise<string>((resolve) => (die = resolve));
  const end = async (): Promise<void> => die("ended");
  return { url: `nats://fake:${port}`, port, ended, die, freeze: end, thaw: () => undefined, close: end, kill: end };
}

/** Returns a handle on a fake broker, with records of the broker's restarts and deaths. */
function ownBroker() {
  const first = fakeBroker(4222);
  const started: number[] = [];
  const died: string[] = [];
  let received = (): void => undefined;
  const next = (): Promise<void> => new Promise((resolve) => (received = resolve));
  const start = async (port: number): Promise<RunningBroker> => {
    started.push(port);
    received();
    return fakeBroker(port);
  };
  return { first, started, died, next, broker: new ManagedBroker(start, first, (reason) => died.push(reason)) };
}

test("a broker that dies is restarted on the same port, and its death is reported", async () => {
  const { first, started, died, next } = ownBroker();
  const again = next();
  first.die("out of memory");
  await again;
  expect({ started, died }).toEqual({ started: [4222], died: ["out of memory"] });
});

test("a broker that is stopped on purpose stays down until it is started, and no death is reported", async () => {
  const { broker, started, died } = ownBroker();
  await broker.stop();
  expect(started).toEqual([]);
  await broker.start();
  await broker.close();
  expect({ started, died }).toEqual({ started: [4222], died: [] });
});

test("a broker restart that fails because the port is taken is reported, and can be retried", async () => {
  const died: string[] = [];
  let isTaken = true;
  const start = async (port: number): Promise<RunningBroker> => {
    if (isTaken) throw new Error("the port is taken");
    return fakeBroker(port);
  };
  const broker = new ManagedBroker(start, fakeBroker(4222), (reason) => died.push(reason));
  await broker.stop();
  await expect(broker.start()).rejects.toThrow("the port is taken");
  expect(died).toEqual(["the port is taken"]);
  isTaken = false;
  await broker.start();
});
