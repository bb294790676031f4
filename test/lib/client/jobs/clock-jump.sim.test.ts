/** The log of a job tells a jump of the wall clock from a process that did not run. */
import { expect, test } from "vitest";
import { aborted, TTL_MS } from "../simulated.ts";
import { EVERY_2_S, messagesOf, onOneNode, replica } from "./schedule-replicas.ts";

test(
  "a run that loses its claim to a step of the clock is logged so, and a later pause is not blamed on the clock",
  onOneNode(async (sim) => {
    const a = replica(sim, EVERY_2_S, ({ signal }) => aborted(signal));
    await sim.until(() => a.ticks.length === 1);
    a.client.host.setWall(60_000);
    await sim.until(() => a.ticks.length === 2);
    expect(messagesOf(a)).toContain("wall clock jumped ahead");
    expect(messagesOf(a)).not.toContain("event loop");

    a.client.logged.length = 0;
    a.client.host.pause();
    await sim.sleep(2 * TTL_MS);
    a.client.host.resume();
    await sim.until(() => messagesOf(a).includes("lost its claim"));
    expect(messagesOf(a)).toContain("event loop was blocked, or the process was paused");
    expect(messagesOf(a)).not.toContain("wall clock");
  }),
);
