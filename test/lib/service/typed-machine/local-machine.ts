/** A typed state machine and its client, joined without a cluster. */

import { type MachineClient, machineCalls } from "../../../../src/lib/client/machine.ts";
import type { CommandClient } from "../../../../src/lib/client/session/session-client.ts";
import type { MachineDefinition } from "../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";

export function local<Definition extends MachineDefinition>(
  definition: Definition,
): Omit<MachineClient<Definition>, "watch"> & { readonly machine: TypedMachine } {
  const machine = new TypedMachine(definition);
  const client: CommandClient = {
    execute: async (command) => ({ index: 1, result: machine.apply(command) }),
    query: async (query) => ({ index: 1, result: machine.query(query) }),
  };
  return { machine, ...machineCalls<Definition>(client) };
}

export const rejected = (cause: string, reason: unknown = undefined) => ({
  code: "MACHINE_REJECTED",
  values: { cause, ...(reason === undefined ? {} : { reason }) },
});

/** Returns `depth` arrays inside each other. */
export const nested = (depth: number): unknown => JSON.parse("[".repeat(depth) + "]".repeat(depth));
