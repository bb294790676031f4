/** A write beyond the quota must not advise a command that changes another namespace. */
import { expect, test } from "vitest";
import { loggedCommands } from "../../../../src/lib/wire/store-codec.ts";
import { present, simulated } from "../simulated.ts";

test(
  "a put beyond the quota of a namespace advises raising the quota of that namespace",
  simulated(async (sim) => {
    const host = present((await sim.leader()).driver).application.operatorHost;
    const createNamespace = { namespace: "shop", limits: [{ name: "storeBytes", value: 1000 }] };
    await new Promise((respond) => host.logCommand(loggedCommands.encode({ createNamespace }), respond));
    await expect(sim.client({ namespace: "shop" }).kv.put("a", "x".repeat(2000))).rejects.toMatchObject({
      values: { limit: "storeBytes", namespace: "shop" },
      message: expect.stringContaining("graft limits set --namespace shop storeBytes="),
    });
  }),
);
