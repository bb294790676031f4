/** The terminals on which a progress bar is drawn. */
import { expect, test } from "vitest";
import { GuardedOutput } from "../../../src/cli/terminal/guarded-output.ts";
import { ProgressBar } from "../../../src/cli/terminal/progress-bar.ts";
import { FakeStream } from "../fake-environment.ts";

test.each([
  ["xterm", "\r\x1b[Kdeleting 7\r\x1b[K"],
  ["dumb", ""],
])("under TERM=%s a progress bar writes %j", (TERM, text) => {
  const stream = new FakeStream({ columns: 80, rows: 24 });
  const bar = new ProgressBar(new GuardedOutput(stream, { TERM }), () => 0);
  bar.showText("deleting", "7");
  bar.clear();
  expect(stream.text).toBe(text);
});
