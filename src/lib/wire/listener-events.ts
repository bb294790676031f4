/**
 * Encodes and decodes the JSON event in which a node announces that it listens to clients. The node publishes the event
 * on its `events` subject when it starts to listen, and sends it in reply to a request on `whoListens`.
 */
import type { Responder } from "./cluster-ids.ts";
import { objectIn } from "./json.ts";
import { isName } from "./names.ts";

/** No valid event is this large. */
const BYTES_MAX = 1024;

/** The reply to a request that is not empty, such as this one, also estimates the time for a commit. */
export const LEADER_PING = new TextEncoder().encode("ping");

interface ListenerTimes {
  readonly commitMs?: number | undefined;
  readonly electionTimeoutMaxMs?: number | undefined;
}

const encode = (event: object): Uint8Array => new TextEncoder().encode(JSON.stringify(event));

export const encodeListensEvent = (
  node: string,
  details: ListenerTimes & { readonly clusterId: string; readonly rivalId?: string | undefined },
): Uint8Array => encode({ type: "listens", node, ...details });

/**
 * A *roll call* is a request on `whoListens` that asks whether any node of one cluster runs. The nodes of that cluster
 * answer it whatever their role, and those of other clusters do not.
 */
export const encodeRollCall = (clusterId: string): Uint8Array => encode({ type: "rollCall", clusterId });

/** Returns the cluster that a roll call asks for, or null if `bytes` are another request. */
export const rollCallIn = (bytes: Uint8Array): string | null => clusterIdIn(bytes, "rollCall");

/** The answer to a roll call. */
export const encodePresent = (clusterId: string): Uint8Array => encode({ type: "present", clusterId });

/** Returns null unless `bytes` are of that type and name a cluster. */
export function clusterIdIn(bytes: Uint8Array, type: "rollCall" | "present"): string | null {
  const event = isJsonObject(bytes) ? objectIn(bytes, BYTES_MAX) : null;
  return event?.type === type && isName(event.clusterId) ? event.clusterId : null;
}

/** Returns the cluster that an announcement names, and its rival. */
export function announcerIn(bytes: Uint8Array): Responder | null {
  const { clusterId, rivalId } = objectIn(bytes, BYTES_MAX) ?? {};
  return isName(clusterId) ? { clusterId, rivalId: isName(rivalId) ? rivalId : null } : null;
}

/** Most replies are protobuf, and a failed parse is slow. */
const isJsonObject = (bytes: Uint8Array): boolean => bytes[0] === "{".charCodeAt(0);

/** Returns 0 if the event lacks the field. */
export function numberIn(bytes: Uint8Array, field: keyof ListenerTimes): number {
  const ms = objectIn(bytes, BYTES_MAX)?.[field];
  return typeof ms === "number" && ms > 0 ? ms : 0;
}

/** Returns the id of the listening node, or null if `bytes` are not such an event. */
export function listenerIn(bytes: Uint8Array): string | null {
  if (!isJsonObject(bytes)) return null;
  const { type, node } = objectIn(bytes, BYTES_MAX) ?? {};
  return type === "listens" && isName(node) ? node : null;
}

/**
 * An empty request from another account gets two numbered replies, which show its sender how many
 * the service export carries.
 */
export const encodeImportedReplies = (event: Uint8Array): Uint8Array[] =>
  [1, 2].map((imported) => encode({ ...objectIn(event), imported }));

/** Returns the number of such a reply, or 0 for anything else. */
export function importedReplyIn(bytes: Uint8Array): number {
  if (!isJsonObject(bytes)) return 0;
  const { imported } = objectIn(bytes, BYTES_MAX) ?? {};
  return typeof imported === "number" ? imported : 0;
}
