/** A client calls the state machine of a cluster that was started without one. */
import { expect, test } from "vitest";
import { simulated } from "../../client/simulated.ts";

test(
  "on a cluster without a state machine, the errors of a typed command and a query name the missing option",
  simulated(async (sim) => {
    const { commands, queries } = sim.client().machine();
    const message = expect.stringMatching(/has no state machine: .*stateMachine.*--state-machine/);
    await expect(commands.add(1)).rejects.toMatchObject({ code: "INVALID_REQUEST", message });
    await expect(queries.sum()).rejects.toMatchObject({ code: "INVALID_REQUEST", message });
  }),
);
