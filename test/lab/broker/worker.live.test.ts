import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageChannel, Worker } from "node:worker_threads";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { BrokerMessage, BrokerWorkerData } from "../../../src/lab/broker/protocol.ts";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { CONNECT, RawClient } from "../../conformance/raw-client.ts";

describe("the broker in a worker", () => {
  let folder = "";
  let file = "";
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "graft-broker-test-"));
    file = join(folder, "broker.mjs");
    const entry = new URL("../../../workers/broker.ts", import.meta.url).pathname;
    await build({ entryPoints: [entry], bundle: true, platform: "node", format: "esm", outfile: file });
  });
  afterAll(() => rm(folder, { recursive: true }));

  async function started(options: BrokerWorkerData["options"]) {
    const { port1: control, port2 } = new MessageChannel();
    const worker = new Worker(file, { workerData: { options, control: port2 }, transferList: [port2] });
    const exited = once(worker, "exit");
    const [message]: BrokerMessage[] = await once(control, "message");
    if (message === undefined) throw new Error("unreachable");
    return { control, exited, message };
  }

  test("reports its URL, serves clients, and exits when it is closed", async () => {
    const { control, exited, message } = await started({});
    if (message.type !== "ready") throw new Error(JSON.stringify(message));
    const client = await RawClient.connect(Number(new URL(message.url).port));
    expect(await client.exchange(`${CONNECT}SUB a 1\r\nPUB a 1\r\nx\r\n`)).toBe("MSG a 1 1\r\nx\r\n");
    control.postMessage({ type: "close" });
    expect(await exited).toEqual([0]);
    await client.untilClosed();
  });

  test("reports that its port is in use, and exits", async () => {
    const holder = await startBroker();
    const { exited, message } = await started({ port: holder.port });
    expect(message).toMatchObject({ type: "failed", error: { code: "INVALID_OPTION", values: { option: "port" } } });
    expect(await exited).toEqual([0]);
    await holder.close();
  });
});
