/** The README works as it is written, in both languages. */
import { beforeEach, expect, test } from "vitest";
import { skipOnWindows } from "../support/platform.ts";
import { follow, PACKAGE, Terminal } from "./follow-page.ts";
import { ROOT } from "./pages.ts";

beforeEach((context) => skipOnWindows(context, "a POSIX shell and signals"));

test.each(["README.md", "README.zh-CN.md"])(
  "the commands and programs in %s run, and print what the page shows",
  async (page) => {
    expect(await follow(page)).toEqual({ commands: 4, outputs: 1 });
  },
);

test("the README's first command, which is `npm start`, elects a leader, and stops on Ctrl-C", async () => {
  const terminal = new Terminal(`exec ${PACKAGE.scripts.start}`, ROOT, { LC_ALL: "C" });
  await expect.poll(() => terminal.output).toMatch(/n\d leads term/);
  await terminal.interrupt();
});
