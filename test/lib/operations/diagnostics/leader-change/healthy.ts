/** The health measurements of a node that has had no faults, for use in test observations. */
import type { NodeHealth } from "../../../../../src/lib/operations/diagnostics/leader-change/observation.ts";

export const HEALTHY: NodeHealth = {
  stops: [],
  diskOwesMs: null,
  syncMaxMs: 0,
  natsLostAtMs: null,
  reconnects: 0,
  connected: true,
  diskFull: false,
};
