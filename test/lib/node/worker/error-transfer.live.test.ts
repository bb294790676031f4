import { MessageChannel, type MessagePort } from "node:worker_threads";
import { expose, wrap } from "comlink";
import nodeEndpoint from "comlink/dist/umd/node-adapter.js";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { GraftError, isGraftError } from "../../../../src/lib/errors.ts";
import { installErrorTransfer, thrownByWorker } from "../../../../src/lib/node/worker/error-transfer.ts";
import { UNREADABLE } from "../../../support/thrown-values.ts";

interface Thrower {
  /** Throws the value that the test has chosen. */
  fail(): Promise<void>;
}

const ports: MessagePort[] = [];

beforeAll(() => installErrorTransfer());
afterEach(() => {
  for (const port of ports.splice(0)) port.close();
});

/** Throws `thrown` at one end of a channel, and returns what arrives at the other end. */
async function across(thrown: unknown, end: "port1" | "port2" = "port1"): Promise<unknown> {
  const channel = new MessageChannel();
  ports.push(channel.port1, channel.port2);
  const thrower: Thrower = {
    async fail() {
      throw thrown;
    },
  };
  expose(thrower, nodeEndpoint(channel[end]));
  const other = wrap<Thrower>(nodeEndpoint(channel[end === "port1" ? "port2" : "port1"]));
  return other.fail().then(() => expect.fail("nothing was thrown"), thrownByWorker);
}

const inUse = (): GraftError =>
  new GraftError("DATA_FOLDER_IN_USE", "a/n1 is held", { folder: "a/n1", pid: 7 }, { cause: new RangeError("EAGAIN") });

describe.each(["port1", "port2"] as const)("an error that is sent across a MessageChannel from %s", (end) => {
  test("keeps its class, code, values, message and stack", async () => {
    const error = inUse();
    const arrived = await across(error, end);
    expect(arrived).not.toBe(error);
    expect(Object.getPrototypeOf(arrived)).toBe(GraftError.prototype);
    expect(isGraftError(arrived)).toBe(true);
    expect(arrived).toMatchObject({
      code: "DATA_FOLDER_IN_USE",
      message: "a/n1 is held",
      values: { folder: "a/n1", pid: 7 },
      stack: error.stack,
    });
  });

  test("keeps its cause, and the cause's cause", async () => {
    const root = new GraftError("STORAGE_FAILED", "no space", { reason: "ENOSPC" });
    const error = new Error("outer", { cause: new TypeError("middle", { cause: root }) });
    const arrived = await across(error, end);
    expect(arrived).toMatchObject({
      message: "outer",
      cause: {
        name: "TypeError",
        message: "middle",
        cause: { code: "STORAGE_FAILED", values: { reason: "ENOSPC" } },
      },
    });
    expect(arrived).toHaveProperty("cause.cause", expect.any(GraftError));
  });
});

test("an error that is its own cause is transferred without an endless loop", async () => {
  const error = new Error("round");
  error.cause = error;
  expect(await across(error)).toMatchObject({ message: "round", cause: { message: "round" } });
});

test("an error that is not a GraftError keeps its name across threads, and gets no code", async () => {
  const arrived = await across(new RangeError("too far"));
  expect(arrived).toMatchObject({ name: "RangeError", message: "too far" });
  expect(arrived).not.toHaveProperty("code");
});

test.each(["a string", 42, null, undefined])(
  "a thrown value that is not an error arrives unchanged: %s",
  async (thrown) => {
    expect(await across(thrown)).toBe(thrown);
  },
);

test("errors are still transferred after installErrorTransfer is called twice", async () => {
  installErrorTransfer();
  expect(await across(inUse())).toMatchObject({ code: "DATA_FOLDER_IN_USE", cause: { message: "EAGAIN" } });
});

test.each(UNREADABLE)("an error that is caused by %s arrives with its own code", async (_, make) => {
  const arrived = await across(new GraftError("MACHINE_UNUSABLE", "unusable", {}, { cause: make() }));
  expect(arrived).toMatchObject({ code: "MACHINE_UNUSABLE", message: "unusable" });
});
