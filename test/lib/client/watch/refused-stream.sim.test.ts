/** A watch must fail if the leader refuses its stream. Its own reads would succeed, so it would ask in a loop. */
import { expect, onTestFinished, test, vi } from "vitest";
import { StoreAccess } from "../../../../src/lib/client/calls/store-access.ts";
import { reasonError } from "../../../../src/lib/errors.ts";
import { simulated } from "../simulated.ts";

test(
  "a watch throws the error with which its stream is refused, and does not ask again",
  simulated(async (sim) => {
    const refusal = reasonError("INVALID_REQUEST", "refused");
    const stream = vi.spyOn(StoreAccess.prototype, "stream").mockRejectedValueOnce(refusal);
    onTestFinished(() => stream.mockRestore());
    const batches = sim.client().kv.watch({ prefix: "a" });
    expect((await batches.next()).value).toMatchObject({ type: "reset" });
    const next = batches.next().catch((error) => error);
    expect(await Promise.race([next, sim.sleep(5000)])).toBe(refusal);
    expect(stream).toHaveBeenCalledTimes(1);
  }, "cluster of 1"),
);
