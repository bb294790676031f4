/** The dashboard's HTTP server: access control, and the order of its messages. */
import { request } from "node:http";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { type Dashboard, openDashboard } from "../../../src/lab/dashboard/server.ts";
import type { TraceRecord } from "../../../src/lib/operations/diagnostics/trace/views.ts";
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from "../../../src/lib/store/keys/format.ts";

async function served(port = 0) {
  const watched: boolean[] = [];
  const typed: string[] = [];
  const actions: unknown[] = [];
  const traced: boolean[] = [];
  let onTyped = (): void => undefined;
  const dashboard = await openDashboard({
    port,
    language: "en",
    labels: { send: "do it" },
    onWatched: (isWatched) => watched.push(isWatched),
    onTraced: (isTraced) => traced.push(isTraced),
    greeting: () => [{ type: "answer", ok: true, text: "greeting" }],
    onAction: (action) => actions.push(action),
    onCommand: (line) => {
      typed.push(line);
      onTyped();
    },
  });
  onTestFinished(() => dashboard.close());
  const [base = "", secret = ""] = dashboard.url.split("#");
  const nextTyped = () =>
    new Promise<void>((resolve) => {
      onTyped = resolve;
    });
  return { dashboard, base, secret, watched, typed, nextTyped, actions, traced };
}

interface Requested {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** Uses node:http, because `fetch` cannot set the Host header. */
function statusOf(
  url: string,
  { method = "GET", headers = {}, body = "" }: Requested = {},
): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const requested = request(url, { method, headers }, (response) => {
      resolve(response.statusCode);
      response.destroy();
    });
    requested.on("error", reject).end(body);
  });
}

/** Returns the messages of the stream once the given number of lines has arrived. */
async function linesOf(
  { base, secret }: { base: string; secret: string },
  count: number,
  path = "stream",
): Promise<unknown[]> {
  const response = await fetch(base + path, { headers: { authorization: `Bearer ${secret}` } });
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  while (text.split("\n").length <= count) {
    const { done, value = "" } = (await reader?.read()) ?? { done: true };
    if (done) break;
    text += value;
  }
  await reader?.cancel();
  return text
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line));
}

test("without the secret the page and its labels are served, but not the stream or commands", async () => {
  const { base, secret, typed } = await served();
  for (const open of ["", "page.css", "page.js", "labels"]) expect(await statusOf(base + open)).toBe(200);
  for (const headers of [{}, { authorization: "Bearer " }, { authorization: `Bearer ${secret.slice(1)}0` }]) {
    expect(await statusOf(`${base}stream`, { headers })).toBe(401);
    expect(await statusOf(`${base}command`, { method: "POST", headers, body: "crash n1" })).toBe(401);
  }
  expect(typed).toEqual([]);
  expect(await statusOf(`${base}../server.ts`, { headers: { authorization: `Bearer ${secret}` } })).toBe(404);
});

test("a request with a foreign Host or Origin header is refused", async () => {
  const { base, secret, typed } = await served();
  const own = { authorization: `Bearer ${secret}` };
  const { host, port } = new URL(base);
  expect(await statusOf(base, { headers: { host: `evil.example:${port}` } })).toBe(421);
  expect(await statusOf(`${base}stream`, { headers: { ...own, host: `evil.example:${port}` } })).toBe(421);
  const evil = { ...own, origin: "http://evil.example" };
  expect(await statusOf(`${base}command`, { method: "POST", headers: evil, body: "crash n1" })).toBe(403);
  expect(typed).toEqual([]);
  const good = { ...own, origin: `http://${host}` };
  expect(await statusOf(`${base}command`, { method: "POST", headers: good, body: "crash n1" })).toBe(204);
  expect(await statusOf(base, { headers: { host: `localhost:${port}` } })).toBe(200);
});

test("on port 80 the server accepts a Host and Origin without a port, as browsers send them", async (context) => {
  // Port 80 may need privileges, or be in use.
  const { base, secret } = await served(80).catch(() => context.skip());
  const headers = { authorization: `Bearer ${secret}`, origin: "http://127.0.0.1" };
  expect((await fetch(base)).status).toBe(200);
  expect(await statusOf(`${base}command`, { method: "POST", headers, body: "heal" })).toBe(204);
  expect(await statusOf(base, { headers: { host: "evil.example" } })).toBe(421);
});

test("a page that connects later receives the latest state and the last 200 lines", async () => {
  const all = await served();
  const { dashboard, watched } = all;
  const emit = (message: object): void => dashboard.broadcast(message as Parameters<Dashboard["broadcast"]>[0]);
  for (const at of [1, 2]) emit({ type: "state", at });
  for (let at = 1; at <= 250; at += 1) emit({ type: "line", at });
  const lines = await linesOf(all, 201);
  expect(lines[0]).toEqual({ type: "state", at: 2 });
  expect([lines.length, lines[1], lines.at(-1)]).toEqual([201, { type: "line", at: 51 }, { type: "line", at: 250 }]);
  await expect.poll(() => watched).toEqual([true, false]);
});

test("a command arrives unchanged, and an oversized one is refused with 413", async () => {
  const { base, secret, typed, nextTyped } = await served();
  const headers = { authorization: `Bearer ${secret}` };
  const arrived = nextTyped();
  expect(await statusOf(`${base}command`, { method: "POST", headers, body: "put 名 value" })).toBe(204);
  await arrived;
  expect(await statusOf(`${base}command`, { method: "POST", headers, body: "x".repeat(9000) })).toBe(413);
  expect(typed).toEqual(["put 名 value"]);
});

test("the largest write arrives even if JSON escapes every byte of it, and a larger body is refused with 413", async () => {
  const { base, secret, actions } = await served();
  const post = (body: string) =>
    statusOf(`${base}action`, { method: "POST", headers: { authorization: `Bearer ${secret}` }, body });
  const put = { type: "put", key: "\x01".repeat(KEY_BYTES_MAX), value: "\x01".repeat(VALUE_BYTES_MAX), language: "en" };
  expect(await post(JSON.stringify(put))).toBe(204);
  expect(await post(JSON.stringify(put) + " ".repeat(1024))).toBe(413);
  expect(actions).toEqual([put]);
});

test("closing the dashboard ends the stream, and a port in use is refused", async () => {
  const all = await served();
  const { port } = new URL(all.base);
  const second = openDashboard({
    port: Number(port),
    language: "en",
    labels: {},
    onWatched: () => {},
    onTraced: () => {},
    greeting: () => [],
    onCommand: () => {},
    onAction: () => {},
  });
  await expect(second).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "dashboard" } });
  const lines = linesOf(all, 5);
  await expect.poll(() => all.watched).toEqual([true]);
  await all.dashboard.close();
  expect(await lines).toEqual([]);
});

test("a broadcast while the dashboard closes is dropped without an uncaught exception", async () => {
  const uncaught: unknown[] = [];
  const onUncaught = (error: unknown): void => void uncaught.push(error);
  process.on("uncaughtException", onUncaught);
  onTestFinished(() => void process.off("uncaughtException", onUncaught));
  const all = await served();
  const lines = linesOf(all, 5);
  await expect.poll(() => all.watched).toEqual([true]);
  const closed = all.dashboard.close();
  all.dashboard.broadcast({ type: "line" });
  await closed;
  expect(await lines).toEqual([]);
  expect(uncaught).toEqual([]);
});

test("requests for the trace stream and for actions need the secret too", async () => {
  const { base, secret, actions, traced } = await served();
  const body = '{"type":"next"}';
  expect(await statusOf(`${base}stream?trace`)).toBe(401);
  expect(await statusOf(`${base}action`, { method: "POST", body })).toBe(401);
  const foreign = { authorization: `Bearer ${secret}`, origin: "http://other.example" };
  expect(await statusOf(`${base}action`, { method: "POST", headers: foreign, body })).toBe(403);
  expect([actions, traced]).toEqual([[], []]);
});

test("a malformed action is refused", async () => {
  const { base, secret, actions } = await served();
  const post = (body: string) =>
    statusOf(`${base}action`, { method: "POST", headers: { authorization: `Bearer ${secret}` }, body });
  const long = JSON.stringify({ type: "prefix", prefix: "x".repeat(1025) });
  for (const body of ["", "null", "[]", '{"type":"story","name":"toString"}', '{"type":"writes","isOn":1}', long])
    expect(await post(body), body).toBe(400);
  expect(await post('{"type":"story","name":"crash"}')).toBe(204);
  expect(actions).toEqual([{ type: "story", name: "crash" }]);
});

test("the server collects traces only while a client asks for them, and sends them only to that client", async () => {
  const all = await served();
  const plain = linesOf(all, 1);
  await expect.poll(() => all.watched).toEqual([true]);
  expect(all.traced).toEqual([]);
  const tracing = linesOf(all, 3, "stream?trace");
  await expect.poll(() => all.traced).toEqual([true]);
  all.dashboard.trace({ type: "answer", ok: true, text: "live" });
  all.dashboard.broadcast({ type: "line" });
  expect(await plain).toEqual([{ type: "line" }]);
  expect(await tracing).toMatchObject([{ text: "greeting" }, { text: "live" }, { type: "line" }]);
  await expect.poll(() => all.traced).toEqual([true, false]);
});

test("a page that has fallen far behind skips routine traces, but gets those with a key record", async () => {
  const all = await served();
  const lines = linesOf(all, 4, "stream?trace");
  await expect.poll(() => all.traced).toEqual([true]);
  const trace = (nowMs: number, records: TraceRecord[]) =>
    all.dashboard.trace({ type: "trace", nowMs, records, entries: [] });
  // The response is not flushed before the next turn of the event loop, so all of this text is still unread.
  all.dashboard.trace({ type: "answer", ok: true, text: "x".repeat(3 * 1024 * 1024) });
  trace(1, [{ atMs: 1, node: "n1" }]);
  trace(2, [{ atMs: 2, node: "n1", status: "down", isKey: true }]);
  all.dashboard.broadcast({ type: "line" });
  expect((await lines).slice(2)).toMatchObject([{ nowMs: 2 }, { type: "line" }]);
});

test("the page is under 150 KB compressed, and may load nothing from another origin", async () => {
  const { base } = await served();
  const responses = await Promise.all(["", "page.css", "page.js"].map((file) => fetch(base + file)));
  const files = await Promise.all(responses.map((response) => response.text()));
  expect(files.reduce((bytes, text) => bytes + gzipSync(text).length, 0)).toBeLessThan(150_000);
  expect(responses[0]?.headers.get("content-security-policy")).toContain("default-src 'self'");
});
