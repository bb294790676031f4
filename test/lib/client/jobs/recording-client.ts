/** A simulated client that keeps its warnings and errors. */
import type { Simulation } from "../simulated.ts";

export function recordingClient(simulation: Simulation) {
  const logged: Record<string, unknown>[] = [];
  const keep = (values: object, message: string) => void logged.push({ ...values, message });
  return Object.assign(simulation.client({ logger: { debug() {}, info() {}, warn: keep, error: keep } }), { logged });
}
