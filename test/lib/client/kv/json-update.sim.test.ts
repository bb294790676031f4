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

test(
  "an update keeps the stored text of a Date that its function has left alone, and returns the Date",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const carts = kv.json("carts/", z.object({ createdAt: z.coerce.date(), count: z.number() }));
    await carts.put("7", { createdAt: "2027-01-01", count: 0 });
    const { value } = await carts.update("7", (entry) => ({ ...present(entry).value, count: 1 }));
    expect(value).toEqual({ createdAt: new Date("2027-01-01"), count: 1 });
    expect(present(await kv.get("carts/7")).json()).toEqual({ createdAt: "2027-01-01", count: 1 });
  }, "cluster of 1"),
);
