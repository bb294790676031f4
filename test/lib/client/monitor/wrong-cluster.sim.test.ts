/** What a service learns while only another cluster of its cluster's name answers. */
import { expect, test, vi } from "vitest";
import { aborted, type Client, follow, present, type Simulation, simulated } from "../simulated.ts";

const SILENT = { debug() {}, info() {}, warn() {}, error() {} };

/** The client has been served before the other cluster starts. Its own cluster still runs when `body` is called. */
const besideRival = (
  options: Parameters<Simulation["client"]>[0],
  body: (sim: Simulation, client: Client) => Promise<void>,
): Promise<void> =>
  simulated<Client>(
    (sim, client) => body(sim, present(client)),
    "cluster of 1",
    1,
    async (sim) => {
      const client = sim.client(options);
      await sim.environment.awaitFormation(client.kv.put("mode", "old"));
      await sim.environment.addRival(["r1"]);
      return client;
    },
  )();

test("an open mirror emits WRONG_CLUSTER once, and it and the jobs go on when the client's cluster is back", () =>
  besideRival({ logger: SILENT }, async (sim, client) => {
    const codes: string[] = [];
    const mirror = (await client.kv.mirror({ key: "mode" })).on("error", ({ code }) => codes.push(code));
    (await client.kv.mirror()).on("error", () => codes.push("of a closed mirror")).close();
    const tick = vi.fn();
    const onEnd = vi.fn();
    const runs = [
      client.schedule("job", { everyMs: 2000 }).run(tick),
      client.shards("mail", 2).run(({ signal }) => aborted(signal)),
    ];
    for (const run of runs) run.then(onEnd, onEnd);
    await sim.sleep(2000);
    const start = sim.stopAll();
    await sim.sleep(10_000);
    tick.mockClear();
    start();
    await sim.leader();
    await client.kv.put("mode", "new");
    await sim.until(() => mirror.get("mode")?.string() === "new" && tick.mock.calls.length > 0);
    await sim.until(() => client.stats().claims === 2);
    expect([codes, onEnd.mock.calls]).toEqual([["WRONG_CLUSTER"], []]);
  }));

test.each<[string, (report: (values: object) => void) => Parameters<Simulation["client"]>[0]]>([
  ["logs it as an error", (error) => ({ logger: { ...SILENT, error } })],
  ["without a logger warns of it", (onUnnoticed) => ({ onUnnoticed })],
])("while a watch waits because of WRONG_CLUSTER, the client %s once a minute", (_, optionsWith) => {
  const report = vi.fn();
  return besideRival(optionsWith(report), async (sim, client) => {
    follow(client, "");
    sim.stopAll();
    await sim.sleep(75_000);
    expect(report.mock.calls.map(([{ code }]) => code)).toEqual(["WRONG_CLUSTER", "WRONG_CLUSTER"]);
  });
});
