/** Every catalog, including those of single subcommands, has the same messages in both languages. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { fill, placeholdersOf } from "../../src/i18n/messages.ts";

const FOLDER = new URL("../../src/i18n/", import.meta.url);

async function messagesOf(path: string): Promise<[string, string][]> {
  const catalogs: Record<string, string>[] = Object.values(await import(new URL(path, FOLDER).href));
  return catalogs.flatMap((catalog) => Object.entries(catalog));
}

/** Returns the placeholders of each message in a file. */
async function shapeOf(path: string): Promise<Record<string, string[]>> {
  const messages = await messagesOf(path);
  return Object.fromEntries(messages.map(([key, text]) => [key, [...new Set(placeholdersOf(text))].sort()]));
}

test.each(readdirSync(new URL("en", FOLDER)))(
  "the message catalog %s has the same keys and placeholders in English and in Chinese",
  async (file) => {
    const english = await shapeOf(`en/${file}`);
    expect(Object.keys(english)).not.toEqual([]);
    expect(await shapeOf(`zh/${file}`)).toEqual(english);
  },
);

test("a message template with a count uses the singular for 1, and the plural otherwise", () => {
  const filled = [0, 1, "1", 2].map((count) =>
    fill("{count} {count|key|keys} in {file}", { count, file: "{count|a|b}" }),
  );
  expect(filled).toEqual(["0 keys", "1 key", "1 key", "2 keys"].map((start) => `${start} in {count|a|b}`));
});

test.each(readdirSync(new URL("en", FOLDER)))(
  "%s has no message with a plural after the count 1, such as '1 keys'",
  async (file) => {
    const nouns =
      "keys|leases|bytes|nodes|voters|votes|entries|holders|faults|violations|operations|seeds|events|steps";
    const wrong = new RegExp(`\\b1 (client )?(${nouns})\\b|\\(s\\)|\\{\\w+\\|`);
    // Placeholders are filled with 1, except for limits, which are never 1, and node names, which may precede a verb
    // such as "votes". Those are filled with 2.
    const sampleOf = (name: string): number => (/Max$|^(allowed|needed)Bytes$|^node$/.test(name) ? 2 : 1);
    const texts = (await messagesOf(`en/${file}`)).map(([, text]) =>
      fill(text, Object.fromEntries(placeholdersOf(text).map((name) => [name, sampleOf(name)]))),
    );
    expect(texts.filter((text) => wrong.test(text ?? ""))).toEqual([]);
  },
);

const UNITS = {
  us: "µs|us\\b|microseconds?\\b|微秒",
  ms: "ms\\b|milliseconds?\\b|毫秒",
  s: "s\\b|seconds?\\b|秒",
  min: "min\\b|minutes?\\b|分钟",
  h: "h\\b|hours?\\b|小时",
  percent: "%",
  bytes: "bytes?\\b|字节",
  KiB: "KiB",
  MiB: "MiB",
};

/** Returns the unit that follows each placeholder, as in `{ ms: "s" }` for "{ms} s". */
function unitsIn(text: string): Record<string, string> {
  const plural = text.replace(/\{\w+\|\w+\|(\w+)\}/g, "$1");
  const found = Object.entries(UNITS).flatMap(([unit, spellings]) =>
    [...plural.matchAll(new RegExp(`\\{(\\w+)\\} ?个?(?:${spellings})`, "g"))].map(([, name]) => [name, unit]),
  );
  return Object.fromEntries(found);
}

// Chinese may repeat a unit that English leaves to the context.
test.each(readdirSync(new URL("en", FOLDER)))(
  "each figure in the message catalog %s has its English unit in Chinese too",
  async (file) => {
    const unitsOf = async (path: string) =>
      Object.fromEntries((await messagesOf(path)).map(([key, text]) => [key, unitsIn(text)]));
    expect(await unitsOf(`zh/${file}`)).toMatchObject(await unitsOf(`en/${file}`));
  },
);

test("the units of a message are found in both languages", () => {
  expect(unitsIn("{a} ms, {b}%, {c} {c|byte|bytes} and {d} steps")).toEqual({ a: "ms", b: "percent", c: "bytes" });
  expect(unitsIn("{a} 毫秒，{b} 秒")).toEqual({ a: "ms", b: "s" });
});

test.each([
  ["{from} 发往 {to}", { from: "任何节点", to: "n2" }, "任何节点发往 n2"],
  ["{from} 发往 {to}", { from: "n1", to: "任何节点" }, "n1 发往任何节点"],
  ["此处应为 {what} 或 {other}", { what: "一个节点（n1）", other: '"all"' }, '此处应为一个节点（n1）或 "all"'],
  ["{key} {value} 已写入", { key: "键", value: "两 个" }, "键 两 个已写入"],
  ["no key begins with {key} here", { key: "键" }, "no key begins with 键 here"],
])("the template %j has no space between its own Chinese and that of a value", (template, values, text) => {
  expect(fill(template, values)).toBe(text);
});
