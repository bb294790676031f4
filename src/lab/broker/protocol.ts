/**
 * The messages between the supervisor and the broker's worker thread.
 *
 * The worker starts with a `BrokerWorkerData` and replies once, with `ready` or `failed`. It exits after `failed`. On
 * `freeze` it replies `freezing`, and then blocks for as long as the shared cell `freeze` says. On `close` it closes
 * the broker and exits.
 */
import type { ErrorCode, ErrorValues } from "../../lib/errors.ts";
import type { BrokerSettings } from "./options.ts";

export interface BrokerWorkerData {
  readonly options: BrokerSettings;
  /** The shared cell that freezes the thread. Without it, the thread cannot be frozen. */
  readonly freeze?: SharedArrayBuffer;
}

export type BrokerRequest = { readonly type: "close" | "freeze" };

export type BrokerMessage =
  | { readonly type: "ready"; readonly url: string; readonly port: number }
  | { readonly type: "freezing" }
  | {
      readonly type: "failed";
      readonly error: { readonly code: ErrorCode; readonly message: string; readonly values: ErrorValues };
    };
