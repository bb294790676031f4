/**
 * The ranges of the numbers in a scenario. They keep a typing error from filling the memory, or
 * from stopping virtual time.
 */
import { DURATION_MS_MAX } from "../../../lib/platform/timer-duration.ts";
import { SITE_RTT_MS_MAX } from "../../faults/sites.ts";

const MIB = 2 ** 20;
const CENTURY_MS = 876_000 * 3_600_000;

/** The lowest and the highest value. Each name is also the kind of the parse error, whose message states the range. */
export const RANGES = {
  size: [1, 9],
  safeNumber: [0, Number.MAX_SAFE_INTEGER],
  seed: [0, 999_999_999],
  duration: [0, DURATION_MS_MAX],
  heartbeatInterval: [1, DURATION_MS_MAX],
  rtt: [0, SITE_RTT_MS_MAX],
  clockJump: [-CENTURY_MS, CENTURY_MS],
  clockDrift: [-1, 9],
  clientCount: [0, 1000],
  segmentBytes: [512, 1024 * MIB],
  /** One value may exceed the store's limit, so that a scenario can expect TOO_LARGE. */
  valueBytes: [0, 16 * MIB],
  /** The next two apply to all `write N keys` of a scenario together, because the checkers keep every write. */
  totalKeys: [0, 100_000],
  totalBytes: [0, 256 * MIB],
} as const;

export type RangeName = keyof typeof RANGES;
