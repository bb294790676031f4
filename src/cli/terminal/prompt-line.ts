/**
 * Lays out the input line of the prompt. The line fits the terminal, the caret is always visible, and typed control
 * characters are escaped.
 */

import { clipText, printable, textWidth } from "../../i18n/text-width.ts";
import { span } from "../../lab/cluster/text/span.ts";
import { PROMPT_SIGN, type TypedLine } from "../../lab/console/view.ts";
import type { InputLine } from "./screen.ts";

const CUT = "…";

export function inputLineOf({ text, caret }: TypedLine, columns: number): InputLine {
  const availableColumns = Math.max(4, columns - 1 - PROMPT_SIGN.length);
  const before = endOf(printable(text.slice(0, caret)), availableColumns - 1);
  const after = clipText(printable(text.slice(caret)), availableColumns - textWidth(before));
  return {
    line: [span(PROMPT_SIGN, "bold"), span(before + after)],
    caret: PROMPT_SIGN.length + textWidth(before),
  };
}

/** Returns the longest suffix of `text` that fits in `columnsMax` columns, with an ellipsis if it was cut. */
function endOf(text: string, columnsMax: number): string {
  if (textWidth(text) <= columnsMax) return text;
  let end = "";
  for (const character of [...text].reverse()) {
    if (textWidth(end + character) + 1 > columnsMax) break;
    end = character + end;
  }
  return CUT + end;
}
