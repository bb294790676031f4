/** The sentences with which the prompt and the dashboard confirm a fault. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { faultAnswer } from "../../../src/lab/console/fault-answer.ts";
import type { Fault } from "../../../src/lab/faults/fault.ts";

const answers = (fault: Fault<string>) =>
  (["en", "zh"] as const).map((language) => faultAnswer(translatorFor(language), fault, 2000, false));

test("the answer to a partition shows which nodes are on each side", () => {
  const sides = [
    ["n3", "n4"],
    ["n5", "n1", "n2"],
  ];
  expect(answers({ type: "partition", sides })).toEqual([
    "no message passes between [n3, n4] and [n5, n1, n2] for 2.0 s",
    expect.stringContaining("[n3, n4] 与 [n5, n1, n2] 之间不通"),
  ]);
});

test.each([
  ["delay", 100, "take 100 ms longer", "晚到 100 ms，"],
  ["reorder", 100, "take 100 ms longer", "晚到 100 ms，"],
  ["delay", 300, "take 100 ms to 300 ms longer", "晚到 100 ms 至 300 ms，"],
] as const)("the answer to a %s of 100 to %i ms says that messages %s", (type, maxMs, english, chinese) => {
  const links = [{ from: "n1", to: "n2" }];
  expect(answers({ type: "link", links, weather: { type, minMs: 100, maxMs } })).toEqual([
    expect.stringContaining(english),
    expect.stringContaining(chinese),
  ]);
});
