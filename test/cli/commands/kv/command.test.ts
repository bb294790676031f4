import { Readable } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { KV_COMMAND } from "../../../../src/cli/commands/kv/command.ts";
import type { KvCommandEnvironment, KvStore, KvTarget } from "../../../../src/cli/commands/kv/environment.ts";
import { OUTPUT_BACKLOG_MAX } from "../../../../src/cli/terminal/guarded-output.ts";
import { GraftError, invalidValue } from "../../../../src/lib/errors.ts";
import { NamedStream } from "../../../../src/lib/platform/named-stream.ts";
import { runKvCommand } from "../../commands.ts";
import { FakeStream, jsonLines } from "../../fake-environment.ts";

class BinaryStream extends FakeStream {
  chunks: Uint8Array[] = [];

  override write(chunk: string | Uint8Array): boolean {
    if (typeof chunk !== "string") this.chunks.push(chunk);
    return super.write(typeof chunk === "string" ? chunk : Buffer.from(chunk).toString("latin1"));
  }
}

const bytes = (value: string): Uint8Array => new TextEncoder().encode(value);

/** A fake store that has the key `k` at revision 7, and records each call in `calls`. */
function storeWith(value: Uint8Array, calls: unknown[]): KvStore {
  const item = { key: "k", revision: 7, value };
  const pages = (after: string) =>
    after === "" ? { items: [item], next: "k" } : { items: [{ ...item, key: "l\n" }], next: null };
  return {
    put: async (key, put) => calls.push(["put", key, Buffer.from(put).toString()]) && 8,
    delete: async (key) => (key === "k" ? 7 : null),
    compareAndSet: async (key, expected, set) => {
      calls.push(["cas", key, expected, Buffer.from(set).toString()]);
      return expected.type === "revision" && expected.revision === 7
        ? { done: true, revision: 8 }
        : { done: false, revision: key === "k" ? 7 : null };
    },
    compareAndDelete: async (key, { revision }) =>
      key === "k" && revision === 7 ? { done: true, revision } : { done: false, revision: key === "k" ? 7 : null },
    get: async (key, consistency) => (calls.push(["get", key, consistency]) && key === "k" ? item : null),
    getWithTtl: async (key, consistency) =>
      calls.push(["get", key, consistency]) && key === "k" ? { ...item, ttlMs: value.length === 0 ? 4200 : 0 } : null,
    increment: async (key, by, options) => {
      if (key === "text") throw invalidValue(key, "no counter", { counter: "abc" });
      return calls.push(["increment", key, by, options]) && 40 + by;
    },
    deletePrefix: async (prefix, { onProgress }) => {
      onProgress(1000);
      return calls.push(["deletePrefix", prefix]) && 1200;
    },
    listWithTtl: async ({ after }) => pages(after),
    listKeys: async ({ after }) => pages(after),
    watch: () => expect.unreachable(),
  };
}

async function run(args: readonly string[], changes: Partial<KvCommandEnvironment> & { value?: Uint8Array } = {}) {
  const stdout = new BinaryStream();
  const stderr = new FakeStream();
  const calls: unknown[] = [];
  const targets: KvTarget[] = [];
  let closed = 0;
  const { value = bytes("hello"), ...overrides } = changes;
  const exitCode = await runKvCommand({
    args,
    env: {},
    stdout,
    stderr,
    nowMs: () => 1,
    sourceOf: (path) => new NamedStream(path, Readable.from([Buffer.from(`content of ${path}`)])),
    connect: async (target) => {
      targets.push(target);
      return {
        client: storeWith(value, calls),
        space: () => expect.unreachable(),
        async close() {
          closed += 1;
        },
      };
    },
    ...overrides,
  });
  expect(closed).toBe(targets.length);
  return { exitCode, out: stdout.text, err: stderr.text, chunks: stdout.chunks, calls, targets };
}

describe("graft kv", () => {
  test("get writes the value byte for byte, and nothing else", async () => {
    const value = Uint8Array.of(0, 255, 10, 13, 128);
    const { exitCode, chunks, out, err } = await run(["get", "k"], { value });
    expect([exitCode, chunks, out.length, err]).toEqual([0, [value], 5, ""]);
  });

  test("get --json prints text as text, and other bytes in base64", async () => {
    expect(jsonLines((await run(["get", "k", "--json"])).out)).toEqual([
      { at: 1, type: "get", key: "k", revision: 7, value: "hello" },
    ]);
    const binary = await run(["get", "k", "--json"], { value: Uint8Array.of(255) });
    expect(jsonLines(binary.out)).toEqual([{ at: 1, type: "get", key: "k", revision: 7, valueBase64: "/w==" }]);
  });

  test("get --json adds what is left of a key's TTL", async () => {
    const { out } = await run(["get", "k", "--json"], { value: bytes("") });
    expect(jsonLines(out)).toEqual([{ at: 1, type: "get", key: "k", revision: 7, value: "", ttlMs: 4200 }]);
  });

  test("increment adds 1 or the given amount, passes --ttl on, and prints the sum", async () => {
    expect(await run(["increment", "n"])).toMatchObject({ out: "41\n", calls: [["increment", "n", 1, undefined]] });
    expect((await run(["increment", "n", "５"])).out).toBe("45\n");
    const { out, calls } = await run(["increment", "--ttl", "1m", "--json", "n", "--", "-3"]);
    expect(calls).toEqual([["increment", "n", -3, { ttlMs: 60_000 }]]);
    expect(jsonLines(out)).toEqual([{ at: 1, type: "increment", key: "n", value: 37 }]);
  });

  test.each(["1.5", "1e3", "", "9007199254740992"])("increment by %j exits 2 before it connects", async (by) => {
    expect(await run(["increment", "n", by])).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining(`BY is "${by}"`),
      targets: [],
    });
  });

  test("increment of a key that holds no counter names the key and its value, and exits 2", async () => {
    expect(await run(["increment", "text", "--lang", "zh"])).toMatchObject({
      exitCode: 2,
      err: expect.stringMatching(/计数器 text .*“abc”/),
    });
  });

  test("delete --prefix prints the count, and shows its progress only on a terminal", async () => {
    expect(await run(["delete", "--prefix", "a/"])).toMatchObject({ out: "keys deleted: 1200\n", err: "" });
    const stderr = Object.assign(new FakeStream(), { isTTY: true });
    const { out } = await run(["delete", "a/", "--prefix", "--json"], { stderr });
    expect(jsonLines(out)).toEqual([{ at: 1, type: "deletePrefix", prefix: "a/", count: 1200 }]);
    expect(stderr.text).toContain("keys deleted so far: 1000");
  });

  test("delete --prefix refuses an empty prefix, and cannot be combined with --expect", async () => {
    expect(await run(["delete", "--prefix", ""])).toMatchObject({
      exitCode: 2,
      targets: [],
      err: expect.stringContaining("empty prefix"),
    });
    expect(await run(["delete", "--prefix", "a/", "--expect", "7"])).toMatchObject({ exitCode: 2, targets: [] });
    expect(await run(["delete", "k"], { env: { GRAFT_PREFIX: "1" } })).toMatchObject({ exitCode: 0, calls: [] });
  });

  test.each([["get"], ["delete"]])("%s of a missing key says so, and exits 3", async (command) => {
    expect(await run([command, "none"])).toMatchObject({
      exitCode: 3,
      out: "",
      err: "graft-kv: there is no key none.\n",
    });
    const json = await run([command, "none", "--json", "--lang", "zh"]);
    expect(json).toMatchObject({ exitCode: 3, err: "graft-kv: 没有键 none。\n" });
    expect(jsonLines(json.out)).toEqual([{ at: 1, type: "notFound", key: "none" }]);
  });

  test("get ends the value with a newline on a terminal", async () => {
    const stdout = Object.assign(new BinaryStream(), { isTTY: true });
    await run(["get", "k"], { stdout });
    await run(["get", "k", "--json"], { stdout });
    expect(stdout.text.split("\n").map((line) => line.slice(0, 5))).toEqual(["hello", '{"at"', ""]);
  });

  test("put takes its value from an argument, from a file, or after --", async () => {
    expect(await run(["put", "k", ""])).toMatchObject({ exitCode: 0, out: "revision 8\n", calls: [["put", "k", ""]] });
    expect((await run(["put", "k", "--file", "f"])).calls).toEqual([["put", "k", "content of f"]]);
    expect((await run(["put", "--json", "--", "-k", "--json"])).calls).toEqual([["put", "-k", "--json"]]);
  });

  test("cas exits 0 on success, and 3 with the current revision on a conflict", async () => {
    expect(await run(["cas", "k", "--expect", "7", "v"])).toMatchObject({ exitCode: 0, out: "revision 8\n" });
    const conflict = await run(["cas", "k", "--absent", "v"]);
    expect(conflict).toMatchObject({ exitCode: 3, out: "", calls: [["cas", "k", { type: "absent" }, "v"]] });
    expect(conflict.err).toBe("graft-kv: k is at revision 7; nothing was changed.\n");
  });

  test("delete --expect deletes a key only at that revision", async () => {
    expect(await run(["delete", "k", "--expect", "7"])).toMatchObject({ exitCode: 0, out: "", err: "" });
    const conflict = await run(["delete", "k", "--expect", "6"]);
    expect(conflict).toMatchObject({ exitCode: 3, err: "graft-kv: k is at revision 7; nothing was changed.\n" });
    expect((await run(["delete", "none", "--expect", "6"])).err).toBe("graft-kv: there is no key none.\n");
  });

  test("list reads all pages, and prints one escaped key per line", async () => {
    expect(await run(["list"])).toMatchObject({ exitCode: 0, out: "k\nl\\x0a\n" });
    const lines = jsonLines((await run(["list", "--json"])).out);
    expect(lines.map((line) => line.type)).toEqual(["item", "item", "list"]);
    expect(lines.at(-1)).toMatchObject({ prefix: "", count: 2 });
  });

  test("list requests no more pages once its output is closed", async () => {
    const stdout = new BinaryStream();
    const requested: (string | null)[] = [];
    const client: KvStore = {
      ...storeWith(bytes("v"), []),
      listKeys: async ({ after }) => {
        requested.push(after);
        if (requested.length === 2) stdout.emit("error", Object.assign(new Error("write EPIPE"), { code: "EPIPE" }));
        return { items: [], next: requested.length === 5 ? null : `k${requested.length}` };
      },
    };
    const { exitCode } = await run(["list"], {
      stdout,
      connect: async () => ({ client, close: async () => undefined }),
    });
    expect([exitCode, requested]).toEqual([0, ["", "k1"]]);
  });

  test("passes the cluster's address and the timeout to the client", async () => {
    const { targets, calls } = await run([
      "get",
      "k",
      "--nats",
      "a:1,b:2",
      "--name",
      "z",
      "--timeout",
      "2s",
      "--consistency",
      "stale",
    ]);
    expect(targets).toEqual([{ servers: ["a:1", "b:2"], cluster: "z", namespace: "default", callTimeoutMs: 2000 }]);
    expect(calls).toEqual([["get", "k", "stale"]]);
  });

  test("reports a failure in the requested language, and by its code in JSON", async () => {
    const connect = () => Promise.reject(new GraftError("NO_LEADER", "nobody leads"));
    const { exitCode, out, err } = await run(["get", "k", "--json", "--lang", "zh"], { connect });
    expect(exitCode).toBe(1);
    expect(err).toContain("没有领导者");
    expect(jsonLines(out)).toMatchObject([{ type: "error", code: "NO_LEADER" }]);
  });

  test.each([[["put", "k", "--file"]], [["cas", "k", "--absent", "--file"]], [["import"]]])(
    "the command %j exits 2 without connecting if its input file is missing or is a folder",
    async (args) => {
      for (const file of ["no-such-file", import.meta.dirname]) {
        const { exitCode, out, err, targets } = await run([...args, file, "--json"], { sourceOf: (path) => path });
        expect([exitCode, jsonLines(out)[0]?.code, targets]).toEqual([2, "FILE_UNREADABLE", []]);
        expect(err).toContain(`the file ${file} cannot be read: E`);
      }
    },
  );

  test("an endless value on the standard input is refused with the size limit, and exits 2", async () => {
    const endless = new Readable({ read: () => void endless.push(Buffer.alloc(65_536)) });
    const sourceOf = () => new NamedStream("-", endless);
    const { exitCode, out, err, targets } = await run(["put", "k", "--file", "-", "--json"], { sourceOf });
    expect([exitCode, jsonLines(out)[0]?.code, targets]).toEqual([2, "TOO_LARGE", []]);
    expect(err).toContain("larger than the limit of 256000 bytes");
  });

  test.each([
    ["of the largest size", Buffer.alloc(256_000, "x")],
    ["that is gzipped", gzipSync("text")],
  ])("a value %s is stored as it is", async (_, value) => {
    const sourceOf = () => new NamedStream("-", Readable.from([value]));
    expect((await run(["put", "k", "--file", "-"], { sourceOf })).calls).toEqual([["put", "k", value.toString()]]);
  });
});

describe("an invalid command line of graft kv", () => {
  test.each([
    [[], "noCommand"],
    [["gte", "k"], "unknownCommand"],
    [["get", "k", "--jsn"], "unknownOption"],
    [["put", "k", "-1h"], "unknownOption"],
    [["put", "k", "-hh"], "unknownOption"],
    [["get", "k", "--timeout", "soon"], "badValue"],
    [["get", "k", "--timeout"], "missingValue"],
    [["put", "k", "--file", "--json"], "missingValue"],
    [["get", "k", "--json=yes"], "unexpectedValue"],
    [["get", "k", "--name", "a.b"], "badValue"],
    [["put", "k", "v", "--consistency", "stale"], "notOfCommand"],
    [["get"], "badArguments"],
    [["get", "a", "b"], "badArguments"],
    [["get", ""], "badArguments"],
    [["put", "k"], "badArguments"],
    [["put", "k", "v", "--file", "f"], "badArguments"],
    [["cas", "k", "v"], "badArguments"],
    [["cas", "k", "v", "--absent", "--expect", "3"], "badArguments"],
    [["cas", "k", "v", "--expect", "0"], "badValue"],
    [["list", "a", "b"], "badArguments"],
  ])("%j gives the usage error %s, and exits 2 without connecting", async (args, problem) => {
    for (const lang of ["en", "zh"]) {
      const { exitCode, err, targets, out } = await run(["--lang", lang, ...args]);
      expect([exitCode, targets]).toEqual([2, []]);
      if (args.join().includes("--json")) expect(jsonLines(out)).toMatchObject([{ code: "INVALID_OPTION" }]);
      else expect(out).toBe("");
      expect(err).toMatch(/^graft-kv: [^{}\n]+graft-kv --help[^\n]*\n$/);
    }
    expect(KV_COMMAND.parse(args, {})).toMatchObject({ type: "misused", problem: { type: problem } });
  });
});

test.each([
  [
    ["get", "k", "--timeout", "5"],
    '--timeout cannot be "5"; allowed: a time from 1ms to 500h, as in 500ms, 10s, 1m30s or 1h.',
  ],
  [["get", "k", "--nats", "http://h"], "allowed: nats://HOST:PORT or tls://HOST:PORT, several separated by commas."],
  [["cas", "k", "v", "--expect"], "--expect needs a value: a revision number, 1 or higher."],
  [
    ["put", "k", "-1"],
    "there is no option -1. Write -- before a value that begins with a dash, and all options before the --.",
  ],
])("the usage error for %j says what is allowed", async (args, text) => expect((await run(args)).err).toContain(text));

test.each(["en", "zh"])(
  "the help in %s names every command and option, and takes precedence over invalid arguments",
  async (lang) => {
    const { exitCode, out } = await run(["nonsense", "--lang", lang, "--help"]);
    expect(exitCode).toBe(0);
    for (const { name } of KV_COMMAND.subcommands ?? []) expect(out).toContain(`  ${name} `);
    for (const flag of KV_COMMAND.flags ?? []) expect(out).toContain(`--${flag.name}`);
    expect(out).not.toMatch(/kv\.help|\{/);
  },
);

test("kv watch stops printing while its output buffer is full, and continues when the buffer drains", async () => {
  const stdout = Object.assign(new BinaryStream(), { writableLength: OUTPUT_BACKLOG_MAX });
  const put = (key: string) => ({ type: "put", key, revision: 1, value: bytes("v") });
  async function* watch() {
    yield { type: "changes", changes: [put("a")], cursor: "1" };
    yield { type: "reset", entries: [put("b"), put("c")], cursor: "2" };
  }
  const connect = async () => ({ client: { ...storeWith(bytes(""), []), watch }, close: async () => {} });
  const ended = run(["watch"], { stdout, connect: connect as never, onSignal: () => () => {} });
  for (const printed of ["put\ta\tv\n", "reset\nput\tb\tv\n", "put\tc\tv\n", ""]) {
    await setImmediate();
    expect(stdout.take()).toBe(printed);
    stdout.emit("drain");
  }
  expect((await ended).exitCode).toBe(0);
});

test("kv watch warns that changes may be missing if --duration ends while it waits for a slow reader", async () => {
  const stdout = Object.assign(new BinaryStream(), { writableLength: OUTPUT_BACKLOG_MAX });
  async function* watch() {
    yield { type: "changes", changes: [], cursor: "1" };
  }
  const connect = async () => ({ client: { ...storeWith(bytes(""), []), watch }, close: async () => {} });
  const after = (_: number, end: () => void) => {
    void setImmediate().then(end);
    return () => {};
  };
  const environment = { stdout, connect, timers: { after }, onSignal: () => () => {} };
  expect((await run(["watch", "--duration", "1s"], environment as never)).err).toContain("may be missing");
});
