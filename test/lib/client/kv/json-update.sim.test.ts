/** `update` on JSON keys, through a client. `stored-fields.test.ts` has the forms of its rule. */
import { expect, test } from "vitest";
import { z } from "zod";
import { present, simulated } from "../simulated.ts";

const User = z.object({
  on: z.boolean(),
  role: z.enum(["guest"]).catch("guest"),
  home: z.object({ city: z.string() }),
});
const STORED = { on: true, role: "owner", home: { city: "Oslo", zip: "0150" }, plan: "pro" };

test(
  "an update gives its function what get gives, keeps what the schema hides, and writes nothing if it cannot",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const users = kv.json("users/", User);
    await kv.put("users/7", JSON.stringify(STORED));
    const before = await users.get("7");
    const written = await users.update("7", (entry) => {
      expect(entry).toStrictEqual(before);
      return { ...present(entry).value, on: false };
    });
    expect(written).toEqual(await users.get("7"));

    const moved = users.update("7", (entry) => ({ ...present(entry).value, home: { city: "Rome" } }));
    await expect(moved).rejects.toMatchObject({ code: "INVALID_VALUE" });
    const stored = present(await kv.get("users/7"));
    expect([stored.revision, stored.json()]).toEqual([written.revision, { ...STORED, on: false }]);
  }, "cluster of 1"),
);
