/** The warning about work that outlasts its drain names the limit that has really passed. */
import { describe, expect, test } from "vitest";
import type { Graft } from "../../../../src/client.ts";
import { hang, onOneNode } from "./schedule-replicas.ts";

describe.each([
  ["a shard", (client: Graft, work) => client.shards("group", 1).run(work, { drainMs: 3000 })],
  ["a tick", (client: Graft, work) => client.schedule("job", { everyMs: 1000 }).run(work, { drainMs: 3000 })],
])("when the work of %s hangs", (_, run) => {
  test.for([
    ["close() warns with the job's drainMs", undefined, [3000]],
    ["close({ drainMs: 50 }) warns with that limit", 50, [50]],
    ["close({ drainMs: 0 }), which cluster.kill() calls, does not warn", 0, []],
  ] as const)("%s", ([, drainMs, expected]) =>
    onOneNode(async (sim) => {
      const limits = [];
      const ignore = () => {};
      const warn = (values, message) => message.includes("has not returned") && limits.push(values.drainMs);
      const client = sim.client({ logger: { debug: ignore, info: ignore, warn, error: ignore } });
      let hasStarted = false;
      const running = run(client, () => {
        hasStarted = true;
        return hang();
      });
      await sim.until(() => hasStarted);
      await Promise.all([client.close(drainMs === undefined ? {} : { drainMs }), running]);
      expect(limits).toEqual(expected);
    })(),
  );
});
