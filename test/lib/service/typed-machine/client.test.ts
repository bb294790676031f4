import { expect, test } from "vitest";
import { machineCalls } from "../../../../src/lib/client/machine.ts";
import type { CommandClient } from "../../../../src/lib/client/session/session-client.ts";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";

const definition = defineMachine({
  initial: () => ({}),
  commands: { put(_, _input: { key: string; note?: string | undefined }) {}, clear() {} },
  queries: { size: () => 0 },
});

/** Returns a client whose calls are all answered with `answer`, and the requests that it has sent. */
function answering(answer: string) {
  const sent: string[] = [];
  const send = async (bytes: Uint8Array, consistency = "") => {
    sent.push(`${Buffer.from(bytes)} ${consistency}`.trim());
    return { index: 1, result: Buffer.from(answer) };
  };
  const client: CommandClient = { execute: (bytes) => send(bytes), query: send };
  return { sent, client: machineCalls<typeof definition>(client) };
}

test("commands and queries are sent as the documented JSON, immediately and in the order of the calls", async () => {
  const { client, sent } = answering('{"ok":true}');
  const calls = [
    client.commands.put({ key: "a", note: undefined }),
    client.commands.clear(),
    client.queries.size(),
    client.queries.size(undefined, { consistency: "stale" }),
  ];
  expect(sent).toEqual([
    '{"command":"put","input":{"key":"a"}}',
    '{"command":"clear"}',
    '{"query":"size"} linearizable',
    '{"query":"size"} stale',
  ]);
  expect(await Promise.all(calls)).toEqual([undefined, undefined, undefined, undefined]);
});

test("awaiting, printing or serializing the client sends nothing", async () => {
  const { client, sent } = answering('{"ok":true}');
  for (const part of [client, client.commands, client.queries]) expect((await part) === part).toBe(true);
  expect([JSON.stringify(client), `${client.commands}`]).toEqual(['{"commands":{},"queries":{}}', "[object Object]"]);
  expect(sent).toEqual([]);
});

test("a call with an invalid consistency or an empty command name is refused before anything is sent", async () => {
  const { client, sent } = answering('{"ok":true}');
  const fresh = client.queries.size(undefined, { consistency: "fresh" as never });
  await expect(fresh).rejects.toMatchObject({ code: "INVALID_OPTION", values: { value: "fresh" } });
  await expect(Reflect.get(client.commands, "")()).rejects.toMatchObject({ values: { option: "command" } });
  expect(sent).toEqual([]);
});

test("if the answer does not come from a defineMachine state machine, a command fails with UNCERTAIN and a query with INVALID_REQUEST", async () => {
  const { client } = answering("42");
  await expect(client.commands.clear()).rejects.toMatchObject({
    code: "UNCERTAIN",
    message: expect.stringContaining("defineMachine"),
  });
  await expect(client.queries.size()).rejects.toMatchObject({ code: "INVALID_REQUEST" });
});

test("a command and a query each pass their abort signal on to the underlying client", async () => {
  const signals = [];
  const send = async (...args) => {
    signals.push(args.at(-1).signal);
    return { index: 1, result: Buffer.from('{"ok":true}') };
  };
  const { commands, queries } = machineCalls<typeof definition>({ execute: send, query: send });
  const ofCommand = new AbortController().signal;
  const ofQuery = new AbortController().signal;
  await commands.clear(undefined, { signal: ofCommand });
  await queries.size(undefined, { signal: ofQuery });
  expect(signals[0]).toBe(ofCommand);
  expect(signals[1]).toBe(ofQuery);
});
