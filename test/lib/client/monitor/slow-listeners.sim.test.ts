/** How a client reports a listener that holds up its events. */
import { expect, test } from "vitest";
import { recordWarnings } from "../../../support/warnings.ts";
import { recordingClient } from "../jobs/recording-client.ts";
import { type Client, type Simulation, simulated } from "../simulated.ts";

const forever = () => new Promise(() => {});
const LONG_CALL = expect.stringContaining("its last call has not finished in 10 s");

async function reconnect(sim: Simulation, client: Client) {
  client.link.lose(1, 100);
  await sim.sleep(1000);
}

test(
  "a state listener and a mirror's listener whose calls last 10 s are each reported once to the logger",
  simulated(async (sim) => {
    const warnings = recordWarnings();
    const client = recordingClient(sim);
    client.on("state", forever);
    (await client.kv.mirror({ prefix: "config/" })).on("change", forever);
    for (const value of ["1", "2", "3"]) {
      await reconnect(sim, client);
      await client.kv.put("config/mode", value);
      await sim.sleep(10_000);
    }
    expect(client.logged.filter((line) => "listener" in line)).toMatchObject([
      { event: "state", listener: "forever", message: LONG_CALL },
      { mirror: "config/", event: "change", listener: "forever", message: LONG_CALL },
    ]);
    expect(warnings()).toEqual([]);
  }, "cluster of 1"),
);

test(
  "without a logger, a thousand listeners whose calls last 10 s cause ten process warnings",
  simulated(async (sim) => {
    const warnings = recordWarnings();
    const client = sim.client();
    for (let count = 0; count < 1000; count++) client.on("state", () => forever());
    await reconnect(sim, client);
    await sim.sleep(10_000);
    await reconnect(sim, client);
    expect(warnings()).toEqual(Array(10).fill(LONG_CALL));
  }, "cluster of 1"),
);

test(
  "a state listener that loops until its next event gets that event when its call is 10 s old",
  simulated(async (sim) => {
    const client = recordingClient(sim);
    const calls: { state: string; atMs: number }[] = [];
    client.on("state", async ({ state }) => {
      calls.push({ state, atMs: sim.now });
      while (calls.at(-1)?.state === "disconnected") await sim.sleep(50);
    });
    await reconnect(sim, client);
    await sim.sleep(10_000);
    expect(calls.map(({ state }) => state)).toEqual(["disconnected", "ready"]);
    expect(Number(calls[1]?.atMs) - Number(calls[0]?.atMs)).toBeCloseTo(10_000, -1);
  }, "cluster of 1"),
);

test(
  "a closing client does not warn of a listener whose call has lasted 10 s",
  simulated(async (sim) => {
    const warnings = recordWarnings();
    const client = sim.client();
    const states: string[] = [];
    client.on("state", ({ state }) => {
      states.push(state);
      return state === "ready" ? forever() : undefined;
    });
    await reconnect(sim, client);
    await sim.sleep(10_000);
    await client.close();
    await sim.sleep(1);
    expect(states.slice(-2)).toEqual(["ready", "closed"]);
    expect(warnings()).toEqual([]);
  }, "cluster of 1"),
);
