/**
 * Checks at run time that a fault has the fields of its type, for JavaScript callers. `check-fault.ts` then checks the
 * values. A fault with a missing or misspelled field would otherwise be listed as active and have no effect.
 */

import { invalidOption, isRecord } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { DiskFault, Fault, LinkCondition } from "../../faults/fault.ts";

/** Throws INVALID_OPTION, naming `option`, if the value has the wrong shape. */
type Check = (option: string, value: unknown) => void;
type Fields = Readonly<Record<string, Check>>;

const satisfying =
  (holds: (value: unknown) => boolean, allowed: string): Check =>
  (option, value) => {
    if (!holds(value)) throw invalidOption(option, value, allowed);
  };

const oneOf = (names: readonly string[]): Check =>
  satisfying((value) => names.some((name) => name === value), names.join(", "));

const listOf =
  (check: Check, allowed: string): Check =>
  (option, value) => {
    if (!Array.isArray(value)) throw invalidOption(option, value, allowed);
    for (const item of value) check(option, item);
  };

const objectWith =
  (fields: Fields): Check =>
  (option, value) => {
    if (!isRecord(value)) throw invalidOption(option, value, `an object with ${Object.keys(fields).join(", ")}`);
    for (const [name, check] of Object.entries(fields)) check(name, value[name]);
  };

/** The object's `type` selects the fields that it must have. */
const variantOf =
  (variants: Readonly<Record<string, Fields>>): Check =>
  (option, value) => {
    if (!isRecord(value)) throw invalidOption(option, value, "an object with a type");
    oneOf(Object.keys(variants))(`${option}.type`, value.type);
    objectWith(variants[String(value.type)] ?? {})(option, value);
  };

const number = satisfying(Number.isFinite, "a finite value of type number");
const node = satisfying((value) => typeof value === "string", "a node id");
const nodeOrAny = satisfying((value) => typeof value === "string" || value === null, "a node id, or null for any node");
const kind = satisfying((value) => typeof value === "string" || value === null, "a message kind, or null for any kind");
const nodes = listOf(node, "an array of node ids");
const name = satisfying((value) => typeof value === "string", "a node id, a site or a client");
const side = listOf(name, 'an array for each side, such as ["n1", "n2"] or ["eu"]');
const filter = objectWith({ kind, from: nodeOrAny, to: nodeOrAny });
const links = listOf(objectWith({ from: nodeOrAny, to: nodeOrAny }), "an array of objects with from and to");

const LINK_CONDITIONS: Record<LinkCondition["type"], Fields> = {
  drop: { chance: number },
  duplicate: { chance: number },
  corrupt: { chance: number },
  delay: { minMs: number, maxMs: number },
  reorder: { minMs: number, maxMs: number },
};

const DISK: Record<DiskFault["type"], Fields> = { slow: { ms: number }, stuck: {}, full: {}, failsFsync: {}, well: {} };

/**
 * The faults that a live cluster supports. `forMs` may be left out, and is checked together with
 * the option of that name.
 */
const FAULTS: Record<Fault<NodeId>["type"], Fields> = {
  crash: { nodes },
  restart: { nodes },
  stop: { nodes },
  wipe: { nodes },
  tornWrite: { nodes },
  pause: { nodes },
  resume: { nodes },
  clog: { nodes },
  disconnect: { nodes },
  isolate: { nodes },
  slowLoop: { nodes, busyMs: number, everyMs: number },
  disk: { nodes, how: variantOf(DISK) },
  corrupt: { nodes, file: oneOf(["log", "snapshot"]) },
  drift: { node, rate: number },
  jump: { node, ms: number },
  cut: { links },
  link: { links, weather: variantOf(LINK_CONDITIONS) },
  partition: { sides: listOf(side, "arrays of node ids, sites and clients") },
  block: { filter },
  hold: { filter },
  release: {},
  ofClient: { how: variantOf({ isolate: {}, pause: {}, delay: { ms: number } }) },
  heal: {},
  broker: { downMs: number },
  brokerStop: {},
  brokerPause: {},
};

/** @throws GraftError INVALID_OPTION */
export const checkFaultShape = (fault: unknown): void => variantOf(FAULTS)("fault", fault);
