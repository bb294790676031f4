/** Reads the manual's pages, and finds their headings, links and code blocks. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Reads a file of the repository, with Unix line endings. */
export const read = (path: string): string => readFileSync(join(ROOT, path), "utf8").replaceAll("\r\n", "\n");

const pagesIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder))
    .filter((name) => name.endsWith(".md"))
    .map((name) => (folder === "." ? name : `${folder}/${name}`));

/** The paths of all pages, in both languages. */
export const PAGES = [
  ".",
  ...["docs", "docs/zh"].flatMap((top) => [top, `${top}/reference`, `${top}/internals`]),
].flatMap(pagesIn);

export const isChinese = (page: string): boolean => /^docs\/zh\/|\.zh-CN\.md$/.test(page);

export const chineseOf = (page: string): string =>
  page.includes("/") ? page.replace("docs/", "docs/zh/") : page.replace(/\.md$/, ".zh-CN.md");

export const ENGLISH_PAGES = PAGES.filter((page) => !isChinese(page));

const FENCED = /^( *)```(\w*)\n([\s\S]*?)^\1```$/gm;

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

export const codeBlocksOf = (text: string): CodeBlock[] =>
  [...text.matchAll(FENCED)].map(([, , language = "", code = ""]) => ({ language, code }));

export const headingsOf = (text: string): { level: number; title: string }[] =>
  [...text.replace(FENCED, "").matchAll(/^(#+) (.+)$/gm)].map(([, marks = "", title = ""]) => ({
    level: marks.length,
    title,
  }));

/** Returns the anchors that GitHub gives to the headings. A repeated heading gets a number. */
function headingAnchorsOf(text: string): string[] {
  const counts = new Map<string, number>();
  return headingsOf(text).map(({ title }) => {
    const anchor = title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-");
    const count = counts.get(anchor) ?? 0;
    counts.set(anchor, count + 1);
    return count === 0 ? anchor : `${anchor}-${count}`;
  });
}

/**
 * Returns all anchors of a page: those of its headings, and the explicit ones that keep links working when a heading is
 * reworded.
 */
export const anchorsOf = (text: string): string[] => [
  ...headingAnchorsOf(text),
  ...[...text.matchAll(/^<a id="([^"]+)"><\/a>$/gm)].map(([, anchor = ""]) => anchor),
];

/** Returns the targets of the links and images that point into the repository. */
export function localLinksOf(text: string): string[] {
  const prose = text.replace(FENCED, "").replace(/`[^`\n]*`/g, "code");
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = ""]) => target).filter((url) => !/^\w+:/.test(url));
}
