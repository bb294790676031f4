/** `kv import`: the files that it accepts and refuses, and what it does when the store is full or fails. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { KvStore } from "../../../../src/cli/commands/kv/environment.ts";
import { listedItem } from "../../../../src/cli/commands/kv/items.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { NamedStream } from "../../../../src/lib/platform/named-stream.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { runKvCommand } from "../../commands.ts";
import { FakeEnvironment, jsonLines } from "../../fake-environment.ts";

const ENTRIES = new Map([
  ["文本", Buffer.from('\uFEFF{"a": "}"}\\\r\n\u2028\uFEFF\uFFFD😀')],
  ["binary", Buffer.of(0, 255, 10)],
  ["empty", Buffer.of()],
]);
const ITEMS = [...ENTRIES].map(([key, value]) => ({
  type: "item",
  ...listedItem({ key, revision: 1, value, ttlMs: 0 }),
}));
const OBJECTS = [...ITEMS, { type: "list", prefix: "", count: 3 }];
const lines = (objects: readonly object[]): string => objects.map((object) => `${JSON.stringify(object)}\n`).join("");
const LIST = lines(OBJECTS);

interface Setting {
  readonly args?: readonly string[];
  readonly stored?: Map<string, Buffer>;
  readonly space?: { usedBytes: number; storeBytes: number } | GraftError;
  readonly onPut?: (key: string, fake: FakeEnvironment) => void;
}

/** The input of an import. `{ path }` is read from disk, and the other forms arrive as if through a pipe. */
type File = string | Buffer | Iterable<Buffer> | { readonly path: string };

function sourceOf(file: File) {
  if (typeof file === "object" && "path" in file) return file.path;
  return new NamedStream("-", Readable.from(typeof file === "string" ? Buffer.from(file) : file));
}

async function runImport(file: File, { args = [], stored = new Map(), space, onPut }: Setting = {}) {
  const fake = new FakeEnvironment({ args: ["import", "keys.jsonl", ...args], terminal: { columns: 80, rows: 24 } });
  const ttls: Record<string, number> = {};
  const client: Pick<KvStore, "put" | "get"> = {
    async put(key, value, options) {
      onPut?.(key, fake);
      if (options !== undefined) ttls[key] = options.ttlMs;
      return stored.set(key, Buffer.from(value)).size;
    },
    get: async (key) => (stored.has(key) ? { key, revision: 1, value: stored.get(key) as Buffer } : null),
  };
  const code = await runKvCommand({
    ...fake.environment,
    sourceOf: () => sourceOf(file),
    connect: async () => ({
      client: client as KvStore,
      space: async () => (space instanceof Error ? Promise.reject(space) : (space ?? { usedBytes: 0, storeBytes: 0 })),
      close: async () => {},
    }),
  });
  return { code, stored, ttls, out: fake.stdout.text, errors: fake.stderr.text };
}

const byteByByte = (text: string, encoding: BufferEncoding = "utf8"): Buffer[] =>
  [...Buffer.from(text, encoding)].map((byte) => Buffer.of(byte));

/** What etcd 3.4.16 and Consul 1.7.3 exported for the same keys. */
const exported = (name: string): string => readFileSync(join(import.meta.dirname, `fixtures/${name}.export`), "utf8");
const ETCD = exported("etcd");
const CONSUL = exported("consul");
const EXPORTED = new Map([
  ["binary", Buffer.of(0, 255, 10)],
  ["config/mode", Buffer.from("fast")],
  ["empty", Buffer.of()],
  ["名字", Buffer.from("你好")],
]);
const ETCD_KEY = '"key":"YQ==","mod_revision":2';

test.each<[string, File]>([
  ["as list --json wrote it", LIST],
  ["with a byte order mark, CRLF and empty lines", `\uFEFF${LIST.replaceAll("\n", "\r\n\r\n")}`],
  ["in UTF-16", Buffer.from(`\uFEFF${LIST}`, "utf16le")],
  ["in big-endian UTF-16", Buffer.from(`\uFEFF${LIST}`, "utf16le").swap16()],
  ["twice, concatenated", `\uFEFF${LIST}\uFEFF${LIST.trim()}`],
  ["indented by jq", OBJECTS.map((object) => JSON.stringify(object, null, 2)).join("\n")],
  ["gzipped", gzipSync(LIST)],
  [
    "gzipped in two parts, in UTF-16",
    Buffer.concat([LIST, LIST].map((text) => gzipSync(Buffer.from(`\uFEFF${text}`, "utf16le")))),
  ],
  ["that arrives byte by byte", byteByByte(LIST)],
  ["that arrives byte by byte in UTF-16", byteByByte(`\uFEFF${LIST}`, "utf16le")],
  ["as an array", JSON.stringify(OBJECTS, null, 2)],
  ["without types and without a count", lines(ITEMS.map(({ type: _, ...item }) => item))],
])("kv import restores every value exactly from a list of keys %s", async (_, file) => {
  expect(await runImport(file)).toMatchObject({ code: 0, stored: ENTRIES, out: "keys imported: 3\n" });
});

describe("importing an export", () => {
  const { kvs } = JSON.parse(ETCD);

  test.each<[string, File]>([
    ["etcdctl get -w json", ETCD],
    ["etcdctl get -w json, byte by byte", byteByByte(ETCD)],
    ["etcdctl get -w json | jq .", JSON.stringify(JSON.parse(ETCD), null, 2)],
    ["etcdctl get -w json | jq .kvs", JSON.stringify(kvs, null, 2)],
    ["etcdctl get -w json | jq -c .kvs[]", lines(kvs)],
    ["etcd's gateway, which quotes numbers,", ETCD.replace(/:(\d+)/g, ':"$1"')],
    ["etcdctl for two prefixes, one without keys,", `{"header":{"revision":1}}\n${ETCD}`],
  ])("the output of %s is decoded and stored", async (_, file) => {
    const { errors, ...result } = await runImport(file);
    expect(result).toEqual({ code: 0, stored: EXPORTED, ttls: {}, out: "keys imported: 4\n" });
    expect(errors).not.toContain("warning");
  });

  test("the output of consul kv export is decoded and stored, including its folder keys", async () => {
    const { code, stored, errors } = await runImport(CONSUL);
    expect([code, stored]).toEqual([0, new Map([...EXPORTED, ["dir/", Buffer.of()]])]);
    expect(errors).not.toContain("warning");
  });

  test("the flags of a Consul key are dropped with a warning", async () => {
    expect(await runImport('[{"key":"a","flags":42,"value":"eA=="}]')).toMatchObject({
      stored: new Map([["a", Buffer.from("x")]]),
      errors: expect.stringContaining("1 key loses its flags"),
    });
  });

  test("an etcd key with a lease is refused, unless the user chooses with --leased to keep or skip such keys", async () => {
    const file = `${ETCD}{${ETCD_KEY},"value":"eA==","lease":4390625578254089998}`;
    const errors = expect.stringContaining("line 2: the key a has a lease in etcd");
    expect(await runImport(file)).toMatchObject({ code: 2, stored: new Map(), errors });
    const skipped = await runImport(file, { args: ["--leased", "skip", "--json"] });
    expect([skipped.stored, jsonLines(skipped.out)]).toMatchObject([EXPORTED, [{ count: 4, total: 4, skipped: 1 }]]);
    expect((await runImport(file, { args: ["--leased", "keep"] })).stored.get("a")).toEqual(Buffer.from("x"));
    expect((await runImport(file.replace('"lease"', '"ttlMs":60000,"lease"'))).ttls).toEqual({ a: 60_000 });
  });

  test("an ephemeral key is left out unless --leased keep is given", async () => {
    const key = { key: "a", value: "x", ephemeral: true };
    expect(await runImport(lines([key]))).toMatchObject({
      code: 0,
      stored: new Map(),
      errors: expect.stringContaining("left out: 1"),
    });
    expect((await runImport(lines([key]), { args: ["--leased", "keep"] })).stored.size).toBe(1);
    const withTtl = lines([{ ...key, ttlMs: 5 }]);
    for (const args of [[], ["--leased", "skip"]]) expect((await runImport(withTtl, { args })).stored.size).toBe(0);
    expect((await runImport(withTtl, { args: ["--leased", "keep"] })).ttls).toEqual({ a: 5 });
    expect((await runImport(lines([{ ...key, ephemeral: "no" }]))).code).toBe(2);
  });

  test("an export from release 0.5.0 is imported without the internal keys that tracked the processes running at the time", async () => {
    const lasting = ["a", "_graft/schedules/replicas/x", "_graft/shards/replicas/list"];
    const gone = ["shards/m/replicas/x", "shards/m/failures/0", "starts/schedules/alive/x", "starts/shards/m/young/x"];
    const items = [...lasting, ...gone.map((key) => `_graft/${key}`)].map((key) => ({
      type: "item",
      key,
      revision: 1,
      value: "",
    }));
    const { stored, errors } = await runImport(lines([...items, { type: "list", count: 7 }]), {
      args: ["--leased", "keep"],
    });
    expect([...stored.keys()]).toEqual(lasting);
    expect(errors).toMatch(/had a TTL: 3.*running replicas: 4/s);
  });

  test("an import leaves out the count that the replicas of a group of shards had agreed on", async () => {
    const keys = ["count", "counts/x-of-4", "list"].map((key) => `_graft/shards/users/${key}`);
    const { stored } = await runImport(lines(keys.map((key) => ({ key, value: "" }))));
    expect([...stored.keys()]).toEqual(["_graft/shards/users/list"]);
  });

  test("keys and values that only look like base64 are stored undecoded, with a warning", async () => {
    const { stored, errors } = await runImport('{"key":"Y29uZmlnL21vZGU=","value":"ZmFzdA=="}');
    expect([[...stored.keys()], errors]).toEqual([["Y29uZmlnL21vZGU="], expect.stringContaining("look like base64")]);
    expect((await runImport('{"key":"mode","value":"fast"}')).errors).not.toContain("warning");
  });
});

test.each([
  ['[{"key":"a/b","value":"YTogMTIK"},{"key":"a/","value":""}]', true],
  ['[{"key":"a/b","value":"YTogMTIK"},{"key":"a/c","flags":0,"value":"MQ=="}]', true],
  ['[{"key":"a/b","value":"YTogMTIK"},{"key":"a/c","value":"plain text"}]', false],
  ['{"type":"get","key":"a/b","value":"YTogMTIK"}', false],
])(
  "kv import does not decode a base64 value unless its entry has Consul's field `flags` (file: %s, warns: %s)",
  async (file, isWarned) => {
    const { stored, errors } = await runImport(file);
    expect([String(stored.get("a/b")), errors.includes("Consul")]).toEqual(["YTogMTIK", isWarned]);
  },
);

test("kv import keeps a key's TTL", async () => {
  const file = '{"key":"a","value":"1","ttlMs":null}\n{"key":"otp","value":"1","ttlMs":100}';
  expect((await runImport(file)).ttls).toEqual({ otp: 100 });
});

describe("importing a bad file writes nothing, and the error message names the line", () => {
  test.each<[string | Buffer, string]>([
    [lines(ITEMS), "line 3: the last line of the list is missing"],
    [lines(OBJECTS.slice(1)), "line 3: the list had 3 keys, but the file has 2"],
    [LIST.slice(0, -5), "line 4: this is not a complete JSON object"],
    [`[${LIST}`, "line 5: the file ends inside an array"],
    ["", "line 1: the file holds no keys"],
    ["config/\x1b[2J\n", "line 1: this is not a complete JSON object, as list --json writes them: config/\\x1b[2J"],
    [`${LIST}{"key":"n","value":"1","ttl":5}`, 'line 5: the field "ttl" is unknown'],
    [`${LIST}{"key":"n","value":"1","version":5}`, 'line 5: the field "version" is unknown'],
    [`${LIST}{"type":"list","count":0,"keys":[]}`, 'line 5: the field "keys" is unknown'],
    [`{${ETCD_KEY},"valueBase64":""}`, 'line 1: the field "valueBase64" is unknown'],
    ['{"kvs":[{"key":"YQ==","value":""}]}', 'line 1: the field "kvs" is unknown'],
    ['{"key":"a","value":"1","key":"b"}', "line 1: this object has the same field twice"],
    ['{"key":"a","value":"1\n{"key":"b","value":"2"}', "line 1: this is not a complete JSON object"],
    ...["0", "1.5", '"100"', "315360000001"].map((ttl): [string, string] => [
      `{"key":"n","value":"","ttlMs":${ttl}}`,
      `line 1: "ttlMs" of the key n is ${ttl}, but must be a whole number from 1`,
    ]),
    [`${LIST}{"key":"empty","value":"","ttlMs":5}`, "line 5: the key empty has another value or TTL on line 3"],
    ['{"key":"a","flags":0,"value":"hello"}', "line 1: the key a has the fields of etcd or Consul"],
    ['{"key":"/w==","mod_revision":2,"value":""}', 'line 1: the field "key" of etcd must be the base64 of'],
    [`{${ETCD_KEY}}`, "line 1: no key from etcd has a value"],
    [ETCD.replace('"count":4', '"more":true,"count":9'), "line 1: the list had 9 keys, but the file has 4"],
    [ETCD.slice(0, ETCD.indexOf("]")), "line 1: the file ends inside an array"],
    [ETCD.slice(0, -2), "line 1: this is not a complete JSON object"],
    [
      '[\n {\n  "key": "a",\n }\n]',
      'line 2: this is not a complete JSON object, as list --json writes them: { "key": "a", }',
    ],
    [gzipSync(LIST).subarray(0, -4), "the gzipped file is cut off"],
    [Buffer.concat([gzipSync(LIST).subarray(0, -8), Buffer.alloc(8)]), "the gzipped file is damaged"],
    [`${LIST}{"type":"error"}`, 'line 5: the type is "error"'],
    [`${LIST}{"key":"n","value":1}`, 'line 5: the key n needs either "value"'],
    [`${LIST}{"key":"n","value":"\\ud800"}`, "line 5: the key n needs"],
    [`${LIST}{"key":"n","valueBase64":"AA*A"}`, "line 5: the key n needs"],
    [`${LIST}{"key":"n","value":"","valueBase64":""}`, "line 5: the key n needs"],
    [`${LIST}{"key":"empty","value":"x"}`, "line 5: the key empty has another value or TTL on line 3"],
    [`${LIST}{"key":"${"键".repeat(342)}","value":""}`, 'line 5: the field "key" must be a string of 1 to 1024 bytes'],
    [`${LIST}{"key":"n","value":"${"x".repeat(256_001)}"}`, "line 5: the value of n has 256001 bytes"],
    ...[
      Buffer.concat([Buffer.from(LIST), Buffer.from('{"key":"n","value":"é"}\n\n', "latin1")]),
      Buffer.from(`\uFEFF${LIST}\uDC00\n\n`, "utf16le"),
      Buffer.from(`${LIST}\0\n\n`),
    ].map((file): [Buffer, string] => [file, "line 5: this line is not text in UTF-8"]),
    [
      Buffer.concat([Buffer.from('{"key":"n","value":"键\uFFFD"}\r\n'.repeat(6000)), Buffer.from("é\n\n", "latin1")]),
      "line 6001: this line is not text in UTF-8",
    ],
    ...[Buffer.from('{"key":"n","value":""}', "utf16le"), Buffer.from("fffe00007b000000", "hex")].map(
      (file): [Buffer, string] => [file, "line 1: this line is not text in UTF-8"],
    ),
    [Buffer.from(`${LIST}键`).subarray(0, -1), "line 5: this line is not text in UTF-8"],
  ])("malformed file number %#", async (file, message) => {
    expect(await runImport(file)).toMatchObject({
      code: 2,
      stored: new Map(),
      errors: expect.stringContaining(message),
    });
    const { out, errors } = await runImport(file, { args: ["--json", "--lang", "zh"] });
    expect([jsonLines(out).at(-1)?.code, errors]).toEqual([
      "INVALID_FILE",
      expect.stringContaining("没有导入任何内容"),
    ]);
  });
});

test("a line ending that is split between two chunks counts as one line", async () => {
  const { errors } = await runImport(byteByByte(`${LIST}x`.replaceAll("\n", "\r\n")));
  expect(errors).toContain("line 5: this is not");
});

describe("kv import reads its file as a stream", () => {
  function* endless(first: string, next: string): Generator<Buffer> {
    yield Buffer.from(first);
    for (;;) yield Buffer.from(next.repeat(1000));
  }

  test.each([
    ["a bad key in an answer of etcd", '{"header":{},"kvs":[{"key":"*"}', `,{${ETCD_KEY}}`, 'the field "key" of etcd'],
    ["a string without an end", '{"key":"', "x".repeat(100), "does not end within the limit of 4000000 characters"],
    ["arrays without an end", '{"key":', "[".repeat(100), "does not end within the limit"],
  ])("%s is refused although the input never ends", async (_, first, next, message) => {
    expect(await runImport(endless(first, next))).toMatchObject({ code: 2, errors: expect.stringContaining(message) });
  });

  const many = lines(Array.from({ length: 5000 }, (_, at) => ({ key: `k${at}`, value: "v".repeat(50) })));

  test("a key that is repeated after thousands of other keys is recognized as a duplicate", async () => {
    expect((await runImport(many + many)).out).toBe("keys imported: 5000\n");
    const { errors } = await runImport(`${many}{"key":"k7","value":"other"}`);
    expect(errors).toContain("line 5001: the key k7 has another value or TTL on line 8");
  });

  test("the file is checked first, and a line that is appended after the check is not written", async () => {
    const path = join(await testFolder(), "keys.jsonl");
    writeFileSync(path, many);
    const onPut = (key: string): void => void (key === "k0" && appendFileSync(path, '{"key":"late","value":""}'));
    const { code, stored, errors } = await runImport({ path }, { onPut });
    expect([code, stored.has("late")]).toEqual([1, false]);
    expect(errors).toMatch(/of 5000 keys are known to be written.*changed while it was being read/s);
  });
});

test("kv import --partial accepts an export from which some lines were removed", async () => {
  for (const file of [lines(ITEMS.slice(1)), lines(OBJECTS.slice(1))])
    expect([...(await runImport(file, { args: ["--partial"] })).stored.keys()]).toEqual(["binary", "empty"]);
});

test("an import that would exceed the store's size limit writes nothing, but one that only overwrites existing keys succeeds", async () => {
  const space = { usedBytes: 900, storeBytes: 1500 };
  const errors = expect.stringContaining("storeBytes allows 1500");
  expect(await runImport(LIST, { space })).toMatchObject({ code: 1, stored: new Map(), errors });
  expect((await runImport(LIST, { space, stored: new Map(ENTRIES) })).code).toBe(0);
});

test("the progress bar of an import shows the share that has been written", async () => {
  const file = lines(Array.from({ length: 1024 }, (_, at) => ({ key: `k${1000 + at}`, value: "" })));
  const onPut = (_: string, fake: FakeEnvironment): void => {
    fake.nowMs += 1;
  };
  const { errors } = await runImport(file, { onPut });
  expect([...errors.matchAll(/importing +(\d+)%/g)].map(([, percent]) => Number(percent))).toEqual([
    0, 25, 50, 75, 100,
  ]);
});

describe("an interrupted import says how many keys it has written", () => {
  const file = lines(Array.from({ length: 600 }, (_, at) => ({ key: `k${at}`, value: "" })));

  test("when the cluster fails", async () => {
    const onPut = (key: string): void => {
      if (key === "k300") throw new GraftError("NO_LEADER", "no leader");
    };
    const errors = expect.stringMatching(/importing +0% .*only 511 of 600 keys.*no leader/s);
    expect(await runImport(file, { onPut })).toMatchObject({ code: 1, errors });
  });

  test("on Ctrl-C", async () => {
    const errors = expect.stringContaining("only 256 of 600 keys");
    expect(await runImport(file, { onPut: (_, fake) => fake.signal("SIGINT") })).toMatchObject({ code: 130, errors });
  });
});
