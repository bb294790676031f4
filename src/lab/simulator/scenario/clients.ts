/**
 * Provides the processes of a scenario's named clients in the simulator. Each has its own host and its own connection.
 */
import type { ClientHost, ScenarioProcess } from "../../workload/clients/process.ts";
import { Host } from "../environment/host.ts";
import { SimulatedProcess } from "../environment/process.ts";
import type { ScenarioEnvironment } from "./environment.ts";

/** The time until one end of a connection notices that the other is gone. */
const NOTICED_MS = 1;

/** The prefix keeps the name apart from those of nodes and of other clients. */
export const hostOfClient = (client: string): string => `client:${client}`;

export function scenarioClientHost({ loop, broker, rng, trace }: ScenarioEnvironment): ClientHost {
  const start = async (client: string, site?: string): Promise<ScenarioProcess> => {
    const name = hostOfClient(client);
    if (site !== undefined) broker.sites.place(name, site);
    const process = new SimulatedProcess(broker, name, rng.fork(name));
    const { host } = process;
    const traced = (what: string, perform: () => void): void => {
      trace.write(`scenario: ${name} ${what}`);
      perform();
    };
    return {
      ...process.clientDeps,
      input: (callback) => host.input(callback),
      pause: () => traced("is paused", () => host.pause()),
      suspend: () => traced("is suspended", () => host.suspend()),
      resume: () => traced("resumes", () => host.resume()),
      clog: (forMs) => traced(`is clogged for ${forMs} ms`, () => broker.clogHost(name, forMs)),
      disconnect: (forMs) => traced(`is disconnected for ${forMs} ms`, () => broker.disconnectHost(name, forMs)),
      kill: async () => {
        if (host.isAlive) traced("is killed", () => process.kill(NOTICED_MS));
      },
    };
  };
  return { clock: new Host({ loop }).clock, start };
}
