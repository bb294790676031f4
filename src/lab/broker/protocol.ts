/**
 * The messages between the supervisor and the broker's worker thread.
 *
 * The worker starts with a `BrokerWorkerData` and replies once, with `ready` or `failed`. It exits after `failed`. On
 * `freeze` it replies `freezing`, and then blocks for as long as the shared cell `freeze` says. On `close` it closes
 * the broker and exits.
 */
import type { MessagePort } from "node:worker_threads";
import type { ErrorCode, ErrorValues } from "../../lib/errors.ts";
import type { BrokerSettings } from "./options.ts";

export interface BrokerWorkerData {
  readonly options: BrokerSettings;
  /** Carries the requests and their replies. `parentPort` would also carry messages of Node.js and of preloads. */
  readonly control: MessagePort;
  /** The shared cell that freezes the thread. Without it, the thread cannot be frozen. */
  readonly freeze?: SharedArrayBuffer;
  /** The first delays, and the port on which the worker receives later ones and sends `LineMessage`s. */
  readonly lines?: { readonly delays: LineDelays; readonly port: MessagePort };
}

/** The delay in each direction, by the name of a connection. Infinity stands for a silent line. */
export type LineDelays = ReadonlyMap<string, number>;

export type LineMessage = { readonly type: "connected"; readonly name: string } | { readonly type: "delaysSet" };

export type BrokerRequest = { readonly type: "close" | "freeze" };

export type BrokerMessage =
  | { readonly type: "ready"; readonly url: string; readonly port: number }
  | { readonly type: "freezing" }
  | {
      readonly type: "failed";
      readonly error: { readonly code: ErrorCode; readonly message: string; readonly values: ErrorValues };
    };
