/** The refusal of an import file, which names a line. */
import type { Language } from "../../../../i18n/language.ts";
import { printable, shortenText } from "../../../../i18n/text-width.ts";
import { kvText } from "../arguments.ts";

export type FileMessage = (language: Language) => string;

export class ImportFileError extends Error {
  readonly line: number;
  readonly #problem: FileMessage;

  constructor(line: number, problem: FileMessage) {
    super(problem("en"));
    this.line = line;
    this.#problem = problem;
  }

  describe(file: string): FileMessage {
    return (language) =>
      kvText("badFile", { file: shown(file), line: this.line, problem: this.#problem(language) })(language);
  }
}

export const shown = (text: string): string => shortenText(printable(text.slice(0, 400)), 100);
