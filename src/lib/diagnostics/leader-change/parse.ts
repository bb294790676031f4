/**
 * Validates observations that arrive over NATS. An observation is accepted only if every field is valid, with finite
 * numbers and short lists. Anyone who may publish events can forge observations, so they are used for explanations
 * only.
 */
import type { Observation } from "./observation.ts";

type Check = (value: unknown) => boolean;
type Shape = Readonly<Record<string, Check>>;

const STALLS_MAX = 64;

const name: Check = (value) => typeof value === "string" && /^[A-Za-z0-9_-]{1,64}$/.test(value);
const number: Check = (value) => typeof value === "number" && Number.isFinite(value);
const term: Check = (value) => Number.isSafeInteger(value);
const flag: Check = (value) => typeof value === "boolean";
const orNull =
  (check: Check): Check =>
  (value) =>
    value === null || check(value);
const oneOf =
  (...allowed: readonly string[]): Check =>
  (value) =>
    typeof value === "string" && allowed.includes(value);
const shaped =
  (shape: Shape): Check =>
  (value) =>
    typeof value === "object" &&
    value !== null &&
    Object.entries(shape).every(([key, check]) => check(Object.getOwnPropertyDescriptor(value, key)?.value));
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.length <= STALLS_MAX && value.every(check);

const hint = orNull(oneOf("connectionEnded", "noResponders"));

const health = shaped({
  stops: listOf(shaped({ kind: oneOf("paused", "blocked", "starved", "stood"), atMs: number, forMs: number })),
  diskOwesMs: orNull(number),
  syncMaxMs: number,
  natsLostAtMs: orNull(number),
  reconnects: number,
  connected: flag,
  diskFull: flag,
});

const SHAPES: Readonly<Record<Observation["type"], Shape>> = {
  started: {},
  leads: {
    term,
    campaign: name,
    previous: orNull(shaped({ node: name, term })),
    silenceMs: orNull(number),
    hint,
    askedMs: number,
    health,
  },
  lost: {
    term,
    cause: name,
    errorCode: orNull(name),
    quorumSilenceMs: orNull(number),
    transfer: orNull(shaped({ to: name, by: oneOf("request", "priority", "shutdown", "diskFull") })),
    natsEchoMs: orNull(number),
    health,
  },
  missed: { leader: name, term, role: name, cause: name, silenceMs: orNull(number), hint, health },
  ended: { how: oneOf("crashed", "closed"), code: orNull(name) },
};

const isType = (type: unknown): type is Observation["type"] => typeof type === "string" && Object.hasOwn(SHAPES, type);

const hasOrigin = shaped({ node: name, boot: name, atMs: number });

const isObservation = (value: object): value is Observation =>
  "type" in value && isType(value.type) && hasOrigin(value) && shaped(SHAPES[value.type])(value);

/**
 * `from` is the node that the subject names. Returns null if `value` is invalid, names another node, or has the type
 * `ended`, which a node never reports about itself.
 */
export function parseObservation(from: string, value: unknown): Observation | null {
  if (typeof value !== "object" || value === null || !isObservation(value)) return null;
  return value.node === from && value.type !== "ended" ? value : null;
}
