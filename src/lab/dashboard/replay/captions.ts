/**
 * Reads the title and the captions of a replay from a scenario's comments. Consecutive lines that hold only a comment
 * are one caption. A comment that begins with `zh:` belongs to the Chinese text, and one with `##` to the title.
 *
 *     ## A write
 *     ## zh: 一次写入
 *     # The client sends x = 1 to the leader.
 *     # zh: 客户端把 x = 1 发给领导者。
 */
import type { InBothLanguages } from "../protocol.ts";

export interface Caption {
  /** The number of the caption's first line, from 1. */
  readonly line: number;
  readonly text: InBothLanguages;
}

export interface Narration {
  readonly title: InBothLanguages | null;
  readonly captions: readonly Caption[];
}

/** The scenario language accepts full-width characters too. */
const COMMENT = /^\s*([#＃]+)(.*)$/s;
const CHINESE_MARK = /^zh[:：]\s*/;
/** Chinese has no spaces, so a line break between two of its characters is no space either. */
const BREAK_IN_CHINESE = /(?<=[\p{Script=Han}，。、；：？！”）])\n(?=[\p{Script=Han}“（])|(?<=[，。、；：？！])\n/gu;

export function narrationOf(scenarioText: string): Narration {
  const titleLines: string[] = [];
  const blocks: { readonly line: number; readonly lines: string[] }[] = [];
  let isInBlock = false;
  let hasCaption = false;
  for (const [at, line] of scenarioText.split(/\r\n?|\n/).entries()) {
    const [, marks = "", comment = ""] = COMMENT.exec(line) ?? [];
    const isTitle = marks.length === 2 && !hasCaption;
    const isCaption = marks !== "" && !isTitle;
    if (isTitle) titleLines.push(comment.trim());
    if (isCaption && !isInBlock) blocks.push({ line: at + 1, lines: [] });
    if (isCaption) blocks.at(-1)?.lines.push(comment.trim());
    isInBlock = isCaption;
    if (isCaption && comment.trim() !== "") hasCaption = true;
  }
  const captions = blocks.flatMap(({ line, lines }) => {
    const text = textOf(lines);
    return text === null ? [] : [{ line, text }];
  });
  return { title: textOf(titleLines), captions };
}

/** A language without a text of its own gets the other one. Returns null if there is no text at all. */
function textOf(lines: readonly string[]): InBothLanguages | null {
  const en = joined(lines.filter((line) => !CHINESE_MARK.test(line)));
  const zh = joined(lines.filter((line) => CHINESE_MARK.test(line)).map((line) => line.replace(CHINESE_MARK, "")));
  return en === "" && zh === "" ? null : { en: en || zh, zh: zh || en };
}

const joined = (lines: readonly string[]): string =>
  lines.join("\n").replace(BREAK_IN_CHINESE, "").replace(/\n+/g, " ").trim();
