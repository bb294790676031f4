/** Turns errors and log lines into plain text, for records and for an application that has no logger. */

import { reasonOf } from "../../errors.ts";
import { causesOf } from "../../platform/error-causes.ts";
import type { Logger } from "../../platform/log.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { causeText, thrownText } from "../../platform/thrown-text.ts";
import { isInstanceOf, textPropertyOf } from "../../thrown-value.ts";

const ERROR_CHARACTERS_MAX = 500;
const CAUSES_MAX = 5;

/**
 * Joins the messages of an error and of its causes. They share the space, so that a long message
 * does not hide its cause. It never throws.
 */
export function errorText(error: unknown): string {
  const messages = [thrownText(error), ...nearestCauses(error).map(causeText)].filter((message) => message !== "");
  const whole = messages.join(": ");
  if (whole.length <= ERROR_CHARACTERS_MAX) return whole;
  const share = (ERROR_CHARACTERS_MAX + 2) / messages.length - 2;
  return messages.map((message) => message.slice(0, share)).join(": ");
}

/** Returns the causes of an error at all depths, each once, with the direct ones first. */
function nearestCauses(error: unknown): unknown[] {
  const chain = new Set([error]);
  for (const link of chain)
    for (const { value } of causesOf(link))
      if (value !== undefined && value !== null && chain.size <= CAUSES_MAX) chain.add(value);
  return [...chain].slice(1);
}

/** Makes one line of the arguments of a logger. The `reason` beside an error only repeats its text, and is left out. */
export function logText({ err, ...values }: { readonly err?: unknown }, message: string): string {
  if (err === undefined) return `${message} ${JSON.stringify(values)}`;
  return `${message}: ${errorText(err)} ${JSON.stringify({ ...values, reason: undefined })}`;
}

const warn = (values: { readonly err?: unknown }, message: string): void =>
  emitWarning(logText(values, message), {
    type: "GraftWarning",
    ...(isInstanceOf(values.err, Error) && { detail: stacksOf(values.err) }),
  });

function stacksOf(error: Error): string {
  const errors = [error, ...nearestCauses(error).filter((cause) => isInstanceOf(cause, Error))];
  return errors.map((one) => textPropertyOf(one, "stack") ?? reasonOf(one)).join("\nCaused by: ");
}

/** Stands in for a missing logger, because nothing else would show that a job fails. */
export const WARNINGS: Logger = { debug: () => {}, info: () => {}, warn, error: warn };
