/** The prompt's advice fits what the user has typed, and the place where it was typed. */
import { expect, test } from "vitest";
import { LANGUAGES } from "../../../src/i18n/language.ts";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { textWidth } from "../../../src/i18n/text-width.ts";
import { headings } from "../../../src/lab/console/node-table.ts";
import type { PromptCommand } from "../../../src/lab/console/prompt-command.ts";
import { PromptExecutor, type PromptExecutorDeps } from "../../../src/lab/console/prompt-executor.ts";

/** Executes the command on a cluster that holds `keys`, and returns the answer. */
async function answer(command: PromptCommand, deps: Partial<PromptExecutorDeps>, keys: string[] = []): Promise<string> {
  const client = { listKeys: async () => ({ items: keys.map((key) => ({ key })), next: null }) };
  const cluster = { keyValue: async () => ({ client }) };
  const executor = new PromptExecutor({ cluster, language: "en", columns: () => 80, ...deps } as never);
  return (await executor.execute(command)).lines.join("\n");
}

test.each(["*", "config/*", "k?", "＊"])("`keys %s` finds nothing, and says that it takes a prefix", async (prefix) => {
  expect(await answer({ type: "keys", prefix }, {})).toMatch(/^no key begins with .*\nkeys takes a prefix/);
});

test("`keys *` lists the keys that begin with a star, without advice", async () => {
  expect(await answer({ type: "keys", prefix: "*" }, {}, ["*a"])).toBe("*a");
});

test.each(LANGUAGES)("`help` names the keys of a terminal, except on the dashboard, in %s", async (language) => {
  for (const about of [null, "quit"]) {
    expect(await answer({ type: "help", about }, { language })).toMatch(about === null ? /Tab.*Ctrl-C/s : /Ctrl-C/);
    expect(await answer({ type: "help", about }, { language, isOnPage: true })).not.toMatch(/Tab|arrow|上下键|Ctrl/);
  }
});

test.each(LANGUAGES)("`help` leads to `help table`, which explains each column of figures, in %s", async (language) => {
  expect(await answer({ type: "help", about: null }, { language })).toContain("help table");
  const [, ...lines] = (await answer({ type: "help", about: "table" }, { language })).split("\n");
  const [_node, _role, ...figures] = headings(translatorFor(language), []).map(({ text }) => text);
  expect(lines.map((line) => /^ {2}(\S+) {2,}\S/.exec(line)?.[1])).toEqual(figures);
  for (const line of lines) expect(textWidth(line), line).toBeLessThan(80);
});
