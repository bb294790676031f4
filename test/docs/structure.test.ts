/** Checks the manual's links, and that both languages have the same pages. */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { describe, expect, test } from "vitest";
import {
  anchorsOf,
  chineseOf,
  codeBlocksOf,
  ENGLISH_PAGES,
  headingsOf,
  isChinese,
  localLinksOf,
  PAGES,
  ROOT,
  read,
} from "./pages.ts";

function resolved(page: string, link: string): { path: string; anchor: string | undefined } {
  const [file = "", anchor] = decodeURIComponent(link).split("#");
  return { path: file === "" ? page : posix.join(posix.dirname(page), file), anchor };
}

function isBroken(page: string, link: string): boolean {
  const { path, anchor } = resolved(page, link);
  if (!existsSync(join(ROOT, path))) return true;
  // In a link to an HTML replay, the part after # must name one of the scenarios in that file.
  if (path.endsWith(".html")) return anchor !== undefined && !read(path).includes(`{"name":"${anchor}",`);
  return anchor !== undefined && !anchorsOf(read(path)).includes(anchor);
}

const linkedFrom = (page: string): string[] => localLinksOf(read(page)).map((link) => resolved(page, link).path);

describe("links", () => {
  test("every link leads to a file and a heading that exist", () => {
    const links = PAGES.flatMap((page) => localLinksOf(read(page)).map((link) => ({ page, link })));
    expect(links.length).toBeGreaterThan(300);
    expect(links.filter(({ page, link }) => isBroken(page, link)).map(({ page, link }) => `${page}: ${link}`)).toEqual(
      [],
    );
  });

  test("the check detects a missing file or heading", () => {
    expect(isBroken("README.md", "docs/store.md#watch")).toBe(false);
    expect(isBroken("README.md", "docs/store.md#no-such-heading")).toBe(true);
    expect(isBroken("docs/store.md", "no-such-page.md")).toBe(true);
  });

  test("a Chinese page links to Chinese pages, apart from its own English version", () => {
    const wrong = ENGLISH_PAGES.flatMap((page) =>
      linkedFrom(chineseOf(page))
        .filter((path) => path !== page && ENGLISH_PAGES.includes(path))
        .map((path) => `${chineseOf(page)}: ${path}`),
    );
    expect(wrong).toEqual([]);
  });

  test.each(["README.md", "README.zh-CN.md"])("%s links to every page of the docs in its language", (readme) => {
    const pages = PAGES.filter((page) => page !== readme && isChinese(page) === isChinese(readme));
    expect(pages.filter((page) => !linkedFrom(readme).includes(page))).toEqual([]);
  });
});

describe("the English and the Chinese docs", () => {
  test("have the same pages", () => {
    expect(PAGES.filter(isChinese).sort()).toEqual(ENGLISH_PAGES.map(chineseOf).sort());
  });

  test.each(ENGLISH_PAGES)(
    "have the same outline of headings and code blocks in %s, whose two versions link to each other",
    (page) => {
      const outlineOf = (text: string) => ({
        headings: headingsOf(text).map(({ level }) => level),
        blocks: codeBlocksOf(text).map(({ language }) => language),
      });
      expect(outlineOf(read(chineseOf(page)))).toEqual(outlineOf(read(page)));
      expect(linkedFrom(page)).toContain(chineseOf(page));
      expect(linkedFrom(chineseOf(page))).toContain(page);
    },
  );
});
