/**
 * Scenarios in which faults overlap or end, for both the simulator and a live cluster. One follower is down, so a write
 * needs the other one, `f`. The election timeout is so long that no fault here causes an election.
 */
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";

export const BLOCKED = "begin put a 1; expect write a unacknowledged for 1s";
export const RELEASED = "wait write a acknowledged within 8s";

export const COMBINATIONS: Record<string, string> = {
  "a slow disk does not lift a stuck one": `disk f stuck; disk f slow 5ms; ${BLOCKED}; disk f well; ${RELEASED}`,
  "the end of a full disk does not lift a stuck one": `disk f stuck; disk f full 100ms; ${BLOCKED}`,
  "a later slow disk applies while it lasts": `disk f slow 1m; disk f slow 5ms; put a 1`,
  "a hidden slow disk returns when the later one ends": `disk f slow 1m; disk f slow 5ms for 100ms; wait 1s; ${BLOCKED}`,
  "a hidden slow disk whose time is over does not return":
    "disk f slow 1m for 100ms; disk f slow 5ms for 300ms; wait 1s; put a 1",
  "a repair ends a hidden slow disk too": "disk f slow 1m; disk f slow 5ms for 300ms; disk f well; wait 1s; put a 1",
  "a repaired disk does not come back": `disk f stuck; disk f well; disk f slow 5ms for 100ms; wait 300ms; put a 1`,
  "an fsync goes on when the slow disk ends": `disk f slow 1m for 2s; ${BLOCKED}; ${RELEASED}`,
  "a delay ends with heal": `link all > f delay 1m; ${BLOCKED}; heal; ${RELEASED}`,
  "a reordering ends after its time": `link all > f reorder 1m..2m for 2s; ${BLOCKED}; ${RELEASED}`,
  "a node returns if the time of its stop is over while it is still stopping":
    "disk f slow 500ms; begin put b 1; wait 100ms; stop f for 1ms; wait 1s; disk f well; wait f running within 30s",
  "a short pause does not end a long one": `pause f for 1m; pause f for 100ms; ${BLOCKED}; resume f; ${RELEASED}`,
  "a short clog does not end a long one": `clog f for 2s; clog f for 100ms; ${BLOCKED}; ${RELEASED}`,
  "a long disconnect outlasts a short one": `disconnect f for 100ms; disconnect f for 2s; ${BLOCKED}; ${RELEASED}`,
  "a long broker restart outlasts a short one": `broker restart for 200ms; broker restart for 2s; ${BLOCKED}`,
  "a short pause of a client does not end a long one":
    "client c; pause c for 1m; pause c for 100ms; begin c locks x; expect c does not hold x for 1s; resume c; wait c holds x",
};

export const combinationScenario = (lines: string) =>
  parseScenario(
    `cluster of 3, election timeout 5s..6s; wait leader within 20s; put a 0; crash follower; let f be follower; ${lines}`.replaceAll(
      "; ",
      "\n",
    ),
  );
