/**
 * Checks that `operator-guides.live.release.test.ts`, which reads the English pages, covers the commands of both
 * languages.
 */
import { expect, test } from "vitest";
import { CHANGES, FURTHER_TASKS, GUIDES, NOT_TYPED, STEPS, sectionsOf, TURN_ON_TLS } from "./operator-steps.ts";
import { codeBlocksOf, read } from "./pages.ts";

test("every section of the operator's guides that has commands is run by the live test, or is listed as an exception", () => {
  const withCommands = GUIDES.flatMap(sectionsOf).filter(({ blocks }) =>
    blocks.some(({ language }) => language === "sh"),
  );
  expect(new Set(withCommands.map(({ link }) => link))).toEqual(
    new Set([...STEPS, ...FURTHER_TASKS, ...Object.values(CHANGES), TURN_ON_TLS, ...NOT_TYPED]),
  );
});

test.each(GUIDES)("%s has the same code in English and in Chinese, apart from the words of its comments", (page) => {
  const codeOf = (path: string): string[] =>
    codeBlocksOf(read(path)).map(({ code }) => code.replace(/ +# (?:terminal|终端) /g, " in ").replace(/ +# .*/g, ""));
  expect(codeOf(`docs/zh/${page}`)).toEqual(codeOf(`docs/${page}`));
});
