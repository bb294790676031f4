/**
 * The messages between the supervisor and the broker's worker thread.
 *
 * The worker starts with a `BrokerWorkerData` and replies once, with `ready` or `failed`. It exits after `failed`. On
 * `freeze` it replies `freezing`, and then blocks for as long as the shared cell `freeze` says. On `close` it closes
 * the broker and exits.
 */
import type { MessagePort } from "node:worker_threads";
import type { ErrorCode, ErrorValues } from "../../lib/errors.ts";
import type { BrokenLink, Partition } from "../faults/routes.ts";
import type { SiteLayout } from "../faults/sites.ts";
import type { BrokerSettings } from "./options.ts";

export interface BrokerWorkerData {
  readonly options: BrokerSettings;
  /** Carries the requests and their replies. `parentPort` would also carry messages of Node.js and of preloads. */
  readonly control: MessagePort;
  /** The shared cell that freezes the thread. Without it, the thread cannot be frozen. */
  readonly freeze?: SharedArrayBuffer;
  /** The first faults, and the port on which the worker receives later ones and sends `BrokerLinkMessage`s. */
  readonly links?: { readonly faults: BrokerLinkFaults; readonly port: MessagePort };
  readonly sites?: BrokerSites | null;
}

/** The loopback port of each site. */
export type SitePorts = ReadonlyMap<string, number>;

export interface BrokerSites {
  readonly layout: SiteLayout;
  /** A site that is missing here gets a free port. */
  readonly ports: SitePorts;
}

export interface BrokerLinkFaults {
  readonly delays: LinkDelays;
  /** A host is the name of a connection. */
  readonly partitions: readonly Partition[];
}

/** The delay in each direction, by the name of a connection. Infinity stands for a silent link. */
type LinkDelays = ReadonlyMap<string, number>;

export type BrokerLinkMessage =
  | { readonly type: "connected"; readonly name: string }
  | { readonly type: "faultsSet" }
  | { readonly type: "broken"; readonly link: BrokenLink };

export type BrokerRequest = { readonly type: "close" | "freeze" };

export type BrokerMessage =
  | { readonly type: "ready"; readonly url: string; readonly port: number; readonly sitePorts: SitePorts }
  | { readonly type: "freezing" }
  | {
      readonly type: "failed";
      readonly error: { readonly code: ErrorCode; readonly message: string; readonly values: ErrorValues };
    };
