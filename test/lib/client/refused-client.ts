/** A simulated client whose requests NATS can refuse, as after a reload of wrong permissions. */
import { vi } from "vitest";
import { SimulatedLink } from "../../../src/lab/simulator/environment/link.ts";
import type { Simulation } from "./simulated.ts";

export function refusedClient(sim: Simulation, options?: Parameters<Simulation["client"]>[0]) {
  const watch = vi.spyOn(SimulatedLink.prototype, "watch");
  const client = sim.client(options);
  const watchers = watch.mock.calls.flat();
  watch.mockRestore();
  const onPublish = (subject: string): boolean => {
    const { clock } = client.host;
    for (const watcher of watchers) clock.at(clock.nowMs() + 1, () => watcher.onPublicationRefused?.(subject, "no"));
    return true;
  };
  /** Returns a function that ends the refusal. */
  const refuse = (): (() => void) => {
    const publish = vi.spyOn(client.link, "publish").mockImplementation(onPublish);
    return () => publish.mockRestore();
  };
  return Object.assign(client, { refuse });
}
