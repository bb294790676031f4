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
