/**
 * Keeps nondeterminism out of a simulation. During a run, the functions in `FORBIDDEN` throw: the usual ways to reach
 * the real clock, a real timer or real randomness. The run fails even if the exception is swallowed, because the run
 * could not be replayed.
 */
import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { performance } from "node:perf_hooks";
import { hostTime } from "../../../lib/platform/host-time.ts";

type Owner = object;

interface Forbidden {
  readonly owner: Owner;
  readonly name: string;
}

const FORBIDDEN: readonly Forbidden[] = [
  ...["setTimeout", "setInterval", "setImmediate"].map((name) => ({ owner: globalThis, name })),
  { owner: Math, name: "random" },
  { owner: Date, name: "now" },
  { owner: performance, name: "now" },
  ...["randomBytes", "randomInt", "randomUUID", "randomFillSync"].map((name) => ({ owner: crypto, name })),
  { owner: process, name: "hrtime" },
  // The bundled code calls `hostTime` instead of the global timers and clocks.
  ...["setTimeout", "setInterval", "setImmediate", "nowMs", "wallMs", "monotonicNs"].map((name) => ({
    owner: hostTime,
    name,
  })),
];

export interface DeterminismGuard {
  /** The names of the forbidden functions that were called. */
  readonly caught: readonly string[];
  lift(): void;
}

/** Replaces the forbidden functions with traps until `lift` is called. */
export function forbidNondeterminism(): DeterminismGuard {
  const caught: string[] = [];
  const restore = FORBIDDEN.map(({ owner, name }) => {
    const before = Object.getOwnPropertyDescriptor(owner, name);
    const trap = (): never => {
      caught.push(name);
      throw new Error(`${name} is not deterministic and must not be called during a simulation`);
    };
    Object.defineProperty(owner, name, { value: trap, configurable: true, writable: true });
    return (): void => {
      if (before === undefined) Reflect.deleteProperty(owner, name);
      else Object.defineProperty(owner, name, before);
    };
  });
  syncBuiltinESMExports();
  return {
    caught,
    lift(): void {
      for (const one of restore) one();
      syncBuiltinESMExports();
    },
  };
}
