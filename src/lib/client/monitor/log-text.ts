/** Turns errors and log lines into plain text, for records and for an application that has no logger. */

import { reasonOf } from "../../errors.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { causeText, thrownText } from "../../platform/thrown-text.ts";
import type { Logger } from "../../raft/ports/log.ts";
import { aggregatedErrorsOf, isInstanceOf, propertyOf, textPropertyOf } from "../../thrown-value.ts";

const ERROR_CHARACTERS_MAX = 500;
const CAUSES_MAX = 5;

/**
 * Joins the messages of an error and of its causes. They share the space, so that a long message
 * does not hide its cause. It never throws.
 */
export function errorText(error: unknown): string {
  const chain = new Set([error]);
  for (const link of chain)
    for (const next of [propertyOf(link, "cause"), ...aggregatedErrorsOf(link)])
      if (next !== undefined && next !== null && chain.size <= CAUSES_MAX) chain.add(next);
  const [, ...causes] = chain;
  const messages = [thrownText(error), ...causes.map(causeText)].filter((message) => message !== "");
  const whole = messages.join(": ");
  if (whole.length <= ERROR_CHARACTERS_MAX) return whole;
  const share = (ERROR_CHARACTERS_MAX + 2) / messages.length - 2;
  return messages.map((message) => message.slice(0, share)).join(": ");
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

function stacksOf(error: Error, depth = 0): string {
  const stack = textPropertyOf(error, "stack") ?? reasonOf(error);
  const cause = propertyOf(error, "cause");
  if (!isInstanceOf(cause, Error) || depth >= CAUSES_MAX) return stack;
  return `${stack}\nCaused by: ${stacksOf(cause, depth + 1)}`;
}

/** Stands in for a missing logger, because nothing else would show that a job fails. */
export const WARNINGS: Logger = { debug: () => {}, info: () => {}, warn, error: warn };
