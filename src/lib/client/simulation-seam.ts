/**
 * The seam through which `simulate` reaches an application's own calls of `connect`, and keeps real
 * clients out of a simulation.
 *
 * The simulator registers a function that returns the simulated process whose code is running. One process can load
 * both the ESM and the CommonJS build of this package, so that function is kept under a global symbol.
 */
import type { Clock } from "../platform/clock.ts";

/** The simulated process that has called the library. */
export interface SimulatedCaller {
  /**
   * Returns the `Graft` for the checked options of `connect`. This file lies below the client, and so
   * cannot name those types.
   */
  connect(settings: object): unknown;
  /** Returns false, and fails the seed, if the client with this clock does not belong to the simulation. */
  admitsClient(clock: Clock): boolean;
}

type CallerLookup = () => SimulatedCaller | undefined;

const LOOKUP = Symbol.for("graft-ts.simulatedCaller");
const registry = globalThis as { [LOOKUP]?: CallerLookup };

export function registerSimulator(lookup: CallerLookup): void {
  registry[LOOKUP] = lookup;
}

/** Returns undefined outside a simulation. */
export const simulatedCaller: CallerLookup = () => registry[LOOKUP]?.();

export const isRefusedBySimulation = (clock: Clock): boolean => simulatedCaller()?.admitsClient(clock) === false;

/** The result of a call whose simulation has ended. An error would let the application's retry loop spin for ever. */
export const neverSettled = (): Promise<never> => new Promise(() => {});
