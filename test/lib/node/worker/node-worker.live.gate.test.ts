import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { NodeWorker, type NodeWorkerOptions } from "../../../../src/lib/node/worker/node-worker.ts";
import type { NodeEvent } from "../../../../src/lib/node/worker/protocol.ts";
import { nobodysAddress, silentServer, testFolder, workerOptions } from "../../../support/live-cluster.ts";

interface Spawned {
  readonly worker: NodeWorker;
  readonly events: NodeEvent[];
  readonly options: NodeWorkerOptions;
}

async function spawn(options: Partial<NodeWorkerOptions> = {}): Promise<Spawned> {
  const all = workerOptions(await testFolder(), options);
  const events: NodeEvent[] = [];
  const worker = new NodeWorker(all, (event) => events.push(event));
  onTestFinished(() => worker.terminate());
  return { worker, events, options: all };
}

const errorOf = (work: Promise<unknown>): Promise<unknown> =>
  work.then(
    () => expect.fail("nothing was thrown"),
    (error: unknown) => error,
  );

const STOPPED = { code: "NODE_STOPPED", values: { node: "n1" } };

describe("a call to a worker", () => {
  test("that is terminated meanwhile is rejected with NODE_STOPPED", async () => {
    const { worker } = await spawn();
    const server = await silentServer();
    const pending = [
      errorOf(worker.call((api) => api.open([server]))),
      errorOf(worker.call((api) => api.open([server]))),
    ];
    expect(await errorOf(worker.call((api) => api.report()))).toMatchObject(STOPPED);
    await worker.terminate();
    for (const error of await Promise.all(pending)) {
      expect(Object.getPrototypeOf(error)).toBe(GraftError.prototype);
      expect(error).toMatchObject(STOPPED);
    }
  });

  test("that exits is rejected with the exit code as the reason", async () => {
    const stateMachine = new URL("../../../e2e/machines/exits.mjs", import.meta.url).href;
    const { worker } = await spawn({ stateMachine });
    const reason = "the worker left with exit code 3";
    expect(await errorOf(worker.call((api) => api.open([])))).toMatchObject({
      code: "NODE_STOPPED",
      message: expect.stringContaining(reason),
      values: { node: "n1", reason },
    });
  });

  test("that has already exited is rejected with NODE_STOPPED without being sent", async () => {
    const { worker } = await spawn();
    await worker.terminate();
    expect(worker.hasExited).toBe(true);
    const call = worker.call(() => expect.fail("the worker was called"));
    expect(await errorOf(call)).toMatchObject(STOPPED);
  });

  test("rejects with the error that the node threw, and keeps its class, code and values", async () => {
    const { worker } = await spawn();
    const server = await nobodysAddress();
    const error = await errorOf(worker.call((api) => api.open([server])));
    expect(Object.getPrototypeOf(error)).toBe(GraftError.prototype);
    expect(error).toMatchObject({ code: "NATS_UNREACHABLE", message: expect.stringContaining(server.slice(7)) });
    expect(worker.hasExited).toBe(false);
  });

  test("is garbage-collected once it is answered", async () => {
    const { worker } = await spawn();
    const call = (): WeakRef<Promise<unknown>> => {
      const answer = worker.call((api) => api.report());
      answer.catch(() => undefined);
      return new WeakRef(answer);
    };
    const calls = Array.from({ length: 20 }, call);
    expect(await errorOf(worker.call((api) => api.report()))).toMatchObject(STOPPED);
    setFlagsFromString("--expose-gc");
    const collectGarbage: () => void = runInNewContext("gc");
    // A weak reference keeps its target alive until the end of the turn in which it was created or read.
    await new Promise((resolve) => setImmediate(resolve));
    collectGarbage();
    expect(calls.filter((call) => call.deref() !== undefined)).toEqual([]);
  });

  test("causes no MaxListenersExceededWarning when hundreds of calls are pending", async () => {
    const warnings: Error[] = [];
    const listen = (warning: Error): void => void warnings.push(warning);
    process.on("warning", listen);
    onTestFinished(() => void process.off("warning", listen));
    const { worker } = await spawn();
    const calls = Array.from({ length: 300 }, () => errorOf(worker.call((api) => api.report())));
    for (const error of await Promise.all(calls)) expect(error).toMatchObject(STOPPED);
    expect(warnings).toEqual([]);
  });
});

describe("a worker", () => {
  test("ends once and without an error, however often it is terminated", async () => {
    const { worker, events } = await spawn();
    await Promise.all([worker.terminate(), worker.terminate()]);
    await worker.terminate();
    expect(await worker.ended).toBeNull();
    expect(events).toEqual([]);
  });

  test("exits by itself when its node is closed, after the stopped event", async () => {
    const { worker, events } = await spawn();
    await worker.call((api) => api.close());
    expect(await worker.ended).toBeNull();
    expect(events).toMatchObject([{ type: "stopped", error: null }]);
  });

  test("exits when its node is closed, even if the state machine keeps the thread alive", async () => {
    const stateMachine = new URL("../../../e2e/machines/busy.mjs", import.meta.url).href;
    const { worker, events } = await spawn({ stateMachine });
    const server = await nobodysAddress();
    expect(await errorOf(worker.call((api) => api.open([server])))).toMatchObject({ code: "NATS_UNREACHABLE" });
    await worker.call((api) => api.close());
    expect(await worker.ended).toBeNull();
    expect(worker.end.how).toBe("closed");
    expect(events.at(-1)).toEqual({ type: "stopped", error: null });
  });

  test("counts as cleanly closed even if tasks that the state machine left behind throw after the close", async () => {
    const stateMachine = new URL("../../../e2e/machines/leaves.mjs", import.meta.url).href;
    const { worker } = await spawn({ stateMachine });
    const server = await nobodysAddress();
    expect(await errorOf(worker.call((api) => api.open([server])))).toMatchObject({ code: "NATS_UNREACHABLE" });
    await worker.call((api) => api.close());
    expect(await worker.ended).toBeNull();
    expect(worker.end.how).toBe("closed");
  });

  test("exits if its node is closed while open() is running, and open() rejects", async () => {
    const { worker } = await spawn();
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const opening = errorOf(worker.call((api) => api.open([broker.url])));
    await worker.call((api) => api.close());
    expect(await worker.ended).toBeNull();
    expect(await opening).toMatchObject(STOPPED);
  });

  test("reports its end before pending calls are rejected, so that a caller can restart the node at once", async () => {
    const { worker } = await spawn();
    const server = await silentServer();
    const reported: string[] = [];
    void worker.ended.then(() => reported.push("the end"));
    const call = worker.call((api) => api.open([server])).catch(() => reported.push("the call"));
    await worker.terminate();
    await call;
    expect(reported).toEqual(["the end", "the call"]);
  });

  test("that dies of an exception reports it, and rejects pending calls", async () => {
    const broken: NodeWorkerOptions["logLevel"] = JSON.parse('"no such level"');
    const { worker } = await spawn({ logLevel: broken });
    const call = errorOf(worker.call((api) => api.report()));
    expect(await worker.ended).toMatchObject({
      code: "NODE_STOPPED",
      message: expect.stringContaining("no such level"),
    });
    expect(await call).toMatchObject({ code: "NODE_STOPPED" });
    expect(worker.hasExited).toBe(true);
  });
});
