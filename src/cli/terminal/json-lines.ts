/**
 * Formats output for programs, as one JSON object per line. `at` and `type` always come first. A published field never
 * changes its name or type. Messages are always in English, and programs should rely on codes and values.
 */

import { failureMessage } from "../../i18n/error-message.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { printableJson } from "../../i18n/text-width.ts";
import { isGraftError } from "../../lib/errors.ts";
import { type CommandSyntax, type UsageProblem, usageMessage } from "../args/usage.ts";

/** Rounds to microseconds, which is the useful resolution of the clock. */
export const roundMs = (ms: number): number => Math.round(ms * 1000) / 1000;

export const objectLine = (atMs: number, type: string, fields: object): string =>
  `${printableJson({ at: roundMs(atMs), type, ...fields })}\n`;

export const failureJson = (error: unknown, atMs: number): string => objectLine(atMs, "error", failureFields(error));

export function failureFields(error: unknown): object {
  const message = failureMessage("en", error);
  return isGraftError(error)
    ? { code: error.code, message, values: error.values }
    : { code: "UNEXPECTED", message, values: {} };
}

export function misuseJson(problem: UsageProblem, atMs: number, program?: string, syntax?: CommandSyntax): string {
  const { type, ...fields } = problem;
  const values = { problem: type, ...fields };
  return objectLine(atMs, "error", {
    code: "INVALID_OPTION",
    message: usageMessage(translatorFor("en"), problem, program, syntax),
    values,
  });
}
