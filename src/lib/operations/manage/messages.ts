/**
 * The JSON messages of the operator's verb `manage`, with which the leader lists and changes namespaces, limits and
 * clients. A list is answered with one page, a change with `{}`, and a failure as for every verb.
 */

import { NAMESPACE_LIMIT_RANGES, type NamespaceLimits } from "../../store/limits.ts";
import type { ListedClaim, ListedClient, ListedLock, ListedNamespace, ListingPage } from "../../store/listings.ts";
import { isCount } from "../../wire/counts.ts";
import { objectIn } from "../../wire/json.ts";
import {
  type Check,
  isFlag,
  isNumber,
  isText,
  type JsonShape,
  listOf,
  oneOf,
  optional,
  orNull,
  recordOf,
  shaped,
  tagged,
} from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";
import type { ClientUse, RecentClient, RecentClients } from "../client-load.ts";

export const MANAGE_VERB = "manage";

export const CLAIM_KINDS = ["lock", "election", "once"] as const;

type LimitValues = Readonly<Record<string, number>>;

export type ListRequest =
  | { readonly type: "namespaces"; readonly after: string }
  /** The page holds this one namespace. */
  | { readonly type: "namespace"; readonly namespace: string }
  | { readonly type: "clients"; readonly namespace: string; readonly client: string | null; readonly after: string }
  /** The answer is `RecentClients`. A namespace of null stands for all. */
  | { readonly type: "recentClients"; readonly namespace: string | null }
  | {
      readonly type: "locks";
      readonly namespace: string;
      readonly kind: (typeof CLAIM_KINDS)[number];
      readonly prefix: string;
      readonly after: string;
    };

export type ChangeRequest =
  | { readonly type: "create"; readonly namespace: string; readonly limits: LimitValues }
  | { readonly type: "setLimits"; readonly namespace: string; readonly limits: LimitValues }
  | { readonly type: "delete"; readonly namespace: string; readonly id: number }
  | { readonly type: "evict"; readonly namespace: string; readonly leaseId: string; readonly now: boolean };

/** A client that has a lease. */
export interface ClientStatus extends ListedClient {
  /** The time until the lease runs out unless it is renewed, or null if the leader does not know it. */
  readonly leftMs: number | null;
  /**
   * What the client has used of the leader in the last ten seconds or so. Null until the leader has
   * measured that after a renewal.
   */
  readonly load: ClientUse | null;
}

export const encodeManageMessage = (message: object): Uint8Array => Buffer.from(JSON.stringify(message));

const isRequest = tagged<ListRequest | ChangeRequest>({
  namespaces: { after: isText },
  namespace: { namespace: isName },
  clients: { namespace: isName, client: orNull(isText), after: isText },
  recentClients: { namespace: orNull(isName) },
  locks: { namespace: isName, kind: oneOf(...CLAIM_KINDS), prefix: isText, after: isText },
  create: { namespace: isName, limits: recordOf(isCount) },
  setLimits: { namespace: isName, limits: recordOf(isCount) },
  delete: { namespace: isName, id: isCount },
  evict: { namespace: isName, leaseId: isText, now: isFlag },
});

/** Returns null for any other message. */
export function manageRequestFrom(bytes: Uint8Array): ListRequest | ChangeRequest | null {
  const request = objectIn(bytes);
  return isRequest(request) ? request : null;
}

const LIMITS = Object.fromEntries(Object.keys(NAMESPACE_LIMIT_RANGES).map((name) => [name, isCount]));

export const isListedNamespace = shaped<ListedNamespace>({
  name: isName,
  id: isCount,
  isDeleting: isFlag,
  keys: isCount,
  bytes: isNumber,
  historyBytes: isNumber,
  leases: isCount,
  holders: isCount,
  waiters: isCount,
  watchers: isCount,
  pausedMs: isNumber,
  limits: shaped(LIMITS as JsonShape<NamespaceLimits>),
});

const AGE = { ageMs: isNumber, mayBeOlder: isFlag };

const USE = {
  client: isText,
  name: optional(isText),
  requestsPerSecond: isNumber,
  bytesPerSecond: isNumber,
  cpuRatio: isNumber,
};

const isRecentClients = shaped<RecentClients>({
  items: listOf(shaped<RecentClient>({ ...USE, namespace: isName, leaseId: orNull(isText) })),
  count: isCount,
});

/** Returns null for any other message. */
export function recentClientsFrom(bytes: Uint8Array): RecentClients | null {
  const answer = objectIn(bytes);
  return isRecentClients(answer) ? answer : null;
}

export const isClientStatus = shaped<ClientStatus>({
  ...AGE,
  namespace: isName,
  client: isText,
  leaseId: isText,
  ttlMs: isNumber,
  claims: isCount,
  ephemeralKeys: isCount,
  isEvicted: isFlag,
  leftMs: orNull(isNumber),
  load: orNull(shaped<ClientUse>(USE)),
});

const isClaims = listOf(
  shaped<ListedClaim>({ ...AGE, client: isText, leaseId: isText, token: isCount, limit: isCount }),
);

export const isListedLock = shaped<ListedLock>({
  name: isText,
  limit: isCount,
  holders: isClaims,
  waiters: isClaims,
  holderCount: isCount,
  waiterCount: isCount,
});

/** Returns null for any other message. */
export function listingPageFrom<Item>(bytes: Uint8Array, isItem: Check<Item>): ListingPage<Item> | null {
  const page = objectIn(bytes);
  return shaped<ListingPage<Item>>({ items: listOf(isItem), next: orNull(isText) })(page) ? page : null;
}

/** Whether `bytes` are a page, or the answer to a change. */
export function isManageAnswer(bytes: Uint8Array): boolean {
  const answer = objectIn(bytes);
  return answer !== null && ("items" in answer || Object.keys(answer).length === 0);
}
