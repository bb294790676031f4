/** Builds the errors for a request that exceeds a limit of the store or a size limit. */
import { GraftError } from "./errors.ts";

/** The limits that an application usually reaches through a leak, and what to look for. */
const LEAKS = new Map([
  ["leases", "clients that are never closed"],
  ["holders", "locks that are never released"],
  ["waiters", "requests that pile up behind a holder that is stuck"],
  ["watchers", "watches, mirrors or observers that are never closed"],
]);

/** `namespace` is the one whose limit was reached. A limit of the whole cluster has none, and cannot be raised. */
export function limitExceeded(limit: string, value: number, allowed: number, namespace?: string): GraftError {
  const values = { limit, value, allowed };
  if (limit === "memory") {
    const message = `A node is short of memory, so the store cannot grow by ${value} bytes. Delete keys, or give the nodes more memory.`;
    return new GraftError("LIMIT_EXCEEDED", message, values);
  }
  const excess = `The limit ${limit} allows ${allowed}, and the request needs ${value}.`;
  if (namespace === undefined) return new GraftError("LIMIT_EXCEEDED", excess, values);
  return new GraftError("LIMIT_EXCEEDED", `${excess} ${limitAdvice(limit, namespace)}`, { ...values, namespace });
}

function limitAdvice(limit: string, namespace: string): string {
  const command = `graft limits set --namespace ${namespace} ${limit}=VALUE`;
  const leak = LEAKS.get(limit);
  if (leak === undefined) return `The operator can raise it with: ${command}`;
  return `First look for a leak in the namespace ${namespace}, such as ${leak}. If there is none, the operator can raise the limit with: ${command}`;
}

/** What exceeds a size limit. A transaction is named by the key of its largest value. */
export type Oversized =
  | { readonly what: "value" | "expectedValue" | "write" | "transaction"; readonly key: string }
  | { readonly what: "electionValue"; readonly name: string }
  | { readonly what: "command" | "query" | "request" };

function describeOversized(oversized: Oversized): string {
  switch (oversized.what) {
    case "value":
      return `the value for the key ${JSON.stringify(oversized.key)}`;
    case "expectedValue":
      return `the expected value for the key ${JSON.stringify(oversized.key)}`;
    case "write":
      return `the write of the key ${JSON.stringify(oversized.key)}, with its expected value,`;
    case "transaction":
      return `the transaction, whose largest value is for the key ${JSON.stringify(oversized.key)},`;
    case "electionValue":
      return `the value for the election ${JSON.stringify(oversized.name)}`;
    case "request":
      return "the request to the NATS server";
    default:
      return `the ${oversized.what}`;
  }
}

export function tooLarge(oversized: Oversized, bytes: number, allowedBytes: number): GraftError {
  const message = `${describeOversized(oversized)} has ${bytes} bytes, but at most ${allowedBytes} are allowed`;
  return new GraftError("TOO_LARGE", message, { ...oversized, bytes, allowedBytes });
}
