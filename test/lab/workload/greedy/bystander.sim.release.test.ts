/**
 * Tests the bystander: a light workload that holds a lock, writes, reads and watches while another client floods the
 * cluster, and reports what fails. Here it uses a fake client in virtual time.
 */
import { expect, test } from "vitest";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { Bystander, type Harm } from "../../../../src/lab/workload/greedy/bystander.ts";
import type { LoadBatch, LoadClient } from "../../../../src/lab/workload/greedy/load-client.ts";

/**
 * Runs the bystander workload for ten puts, on a fake client whose puts take 250 ms. `change` overrides that client's
 * methods.
 */
async function observe(change: (loop: EventLoop) => Partial<LoadClient> = () => ({})) {
  const loop = new EventLoop();
  let show: (batch: LoadBatch) => void = () => undefined;
  const client: LoadClient = {
    put: (_, value) => new Promise((resolve) => loop.after(250, () => resolve(show({ values: [value], cursor: "" })))),
    get: async () => null,
    async *watch() {
      yield { values: [], cursor: "" };
      for (;;)
        yield await new Promise<LoadBatch>((resolve) => {
          show = resolve;
        });
    },
    withLock: (_, work) => work(new AbortController().signal),
    close: async () => undefined,
    ...change(loop),
  };
  const { clock } = new Host({ loop, clockRate: 1, onTurn: () => undefined });
  const harms: Harm[] = [];
  const putsMs: number[] = [];
  const onPut = (ms: number) => putsMs.push(Math.round(ms));
  const bystander = new Bystander({
    client,
    clock,
    prefix: "",
    intervalMs: 100,
    onHarm: (harm) => harms.push(harm),
    onPut,
  });
  await bystander.start();
  await loop.run(950);
  await Promise.all([bystander.stop(), loop.run(10_000)]);
  return { harms, putsMs };
}

test("the client that measures service during a flood starts puts at a fixed rate, even if they are slow", async () => {
  expect(await observe()).toEqual({ harms: [], putsMs: Array(10).fill(250) });
});

test("the client that measures service during a flood reports each put and each get that fails", async () => {
  const fail = () => Promise.reject(new Error("no answer"));
  const { harms } = await observe(() => ({ put: fail, get: fail }));
  expect(harms).toHaveLength(12);
  expect(harms).toContainEqual({ type: "failedCall", what: "put 10 failed: no answer" });
  expect(harms).toContainEqual({ type: "failedCall", what: "a get failed: no answer" });
});

test("the client that measures service during a flood reports a lost lock once, although it is notified twice", async () => {
  const { harms } = await observe((loop) => ({
    async withLock(_, work) {
      const lost = new AbortController();
      loop.after(500, () => lost.abort(new Error("expired")));
      await work(lost.signal);
      lost.signal.throwIfAborted();
    },
  }));
  expect(harms).toEqual([{ type: "lostClaim", what: "the lock was lost: expired" }]);
});

test("the client that measures service during a flood reports a failure if its watch never shows its last put", async () => {
  const { harms } = await observe(() => ({ put: async () => undefined }));
  expect(harms).toEqual([{ type: "failedCall", what: "the watch failed: it has shown put 0 of 10" }]);
});
