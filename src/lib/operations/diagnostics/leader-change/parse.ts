/**
 * Validates observations that arrive over NATS. An observation is accepted only if every field is valid, with finite
 * numbers and short lists. Anyone who may publish events can forge observations, so they are used for explanations
 * only.
 */
import { isCount } from "../../../wire/counts.ts";
import {
  isFlag,
  isKnownOrLater,
  isNumber,
  listOf,
  oneOf,
  optional,
  orNull,
  shaped,
  tagged,
} from "../../../wire/json-checks.ts";
import { isName } from "../../../wire/names.ts";
import type { NodeHealth, Observation, Stall, ThreadLoad } from "./observation.ts";

const STALLS_MAX = 64;
const VOTERS_MAX = 256;

const origin = { node: isName, boot: isName, atMs: isNumber };
const hint = orNull(oneOf("connectionEnded", "noResponders"));

const isStall = shaped<Stall>({
  kind: oneOf("paused", "blocked", "starved", "stood"),
  atMs: isNumber,
  forMs: isNumber,
});

const health = shaped<NodeHealth>({
  stops: listOf(isStall, STALLS_MAX),
  diskOwesMs: orNull(isNumber),
  syncMaxMs: isNumber,
  natsLostAtMs: orNull(isNumber),
  reconnects: isNumber,
  connected: isFlag,
  diskFull: isFlag,
});

export const isThreadLoad = shaped<ThreadLoad>({
  overMs: isNumber,
  clientsMs: isNumber,
  collectingMs: isNumber,
  memoryPercent: isNumber,
});

const isObservation = tagged<Observation>({
  started: origin,
  // A node that crashes cannot report it.
  ended: { ...origin, how: oneOf("closed"), code: orNull(isName) },
  leads: {
    ...origin,
    term: isCount,
    campaign: isKnownOrLater,
    previous: orNull(shaped({ node: isName, term: isCount })),
    lastLedTerm: isCount,
    silenceMs: orNull(isNumber),
    hint,
    askedMs: isNumber,
    health,
  },
  lost: {
    ...origin,
    term: isCount,
    cause: isKnownOrLater,
    errorCode: orNull(isName),
    quorumSilenceMs: orNull(isNumber),
    answering: listOf(isName, VOTERS_MAX),
    stopped: optional(listOf(isName, VOTERS_MAX)),
    transfer: orNull(
      shaped({ to: isName, by: oneOf("request", "priority", "slowWrites", "shutdown", "diskFull", "diverged") }),
    ),
    natsEchoMs: orNull(isNumber),
    load: optional(isThreadLoad),
    health,
  },
  missed: {
    ...origin,
    leader: isName,
    term: isCount,
    role: isKnownOrLater,
    cause: isKnownOrLater,
    silenceMs: orNull(isNumber),
    hint,
    health,
  },
});

/** `from` is the node that the subject names. Returns null if `value` is invalid or names another node. */
export const parseObservation = (from: string, value: unknown): Observation | null =>
  isObservation(value) && value.node === from ? value : null;
