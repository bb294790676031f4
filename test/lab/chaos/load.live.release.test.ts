/** How the clients of a chaos run start. The file mocks a module, so it needs a process of its own. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { ChaosLoad } from "../../../src/lab/chaos/load.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { connectKv } from "../../../src/lib/client/session/connect.ts";

vi.mock("../../../src/lib/client/session/connect.ts");
vi.mock("../../../src/lab/chaos/coordination-load.ts");
// The answers of the fake client are no history that a store could have.
vi.mock("../../../src/lab/checkers/linearizability.ts", () => ({ linearizabilityViolation: () => null }));

test("all of 1,000 clients connect, but no more than 50 at a time", async () => {
  const names = new Set<string>();
  let connecting = 0;
  let connectingMax = 0;
  const client = {
    get: async () => null,
    put: async () => 1,
    delete: async () => null,
    compareAndSet: async () => ({ done: false, revision: null }),
  };
  vi.mocked(connectKv).mockImplementation(async ({ name }) => {
    // A client that restarts is not counted.
    const count = names.has(name) ? 0 : 1;
    names.add(name);
    connecting += count;
    connectingMax = Math.max(connectingMax, connecting);
    await nextTurn();
    connecting -= count;
    return { client, close: async () => undefined };
  });
  const load = new ChaosLoad({
    cluster: "test",
    nats: { servers: [] },
    run: "run",
    clients: 1000,
    rng: new Rng("load"),
    nowMs: () => 0,
    report: () => undefined,
    onOperation: () => undefined,
  });
  await expect.poll(() => names.size).toBe(1000);
  await load.end(0);
  expect(connectingMax).toBe(50);
});
