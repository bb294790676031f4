/** Plays short scenarios on worker threads, so that each kind of statement reaches a real cluster. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { playLive } from "../../../../src/lab/scenario/live/backend.ts";
import { steadyScenario } from "../../../support/steady-scenario.ts";

/** Plays a scenario, checks that its reported time lies within the time of the call, and returns its result. */
async function play(text: string) {
  const beganMs = performance.now();
  const statementsMs: number[] = [];
  const onStatement = (): void => void statementsMs.push(performance.now());
  const options = { nats: null, broker: "embedded", seed: 1, onStatement } as const;
  const { failure, warnings, elapsedMs } = await playLive(steadyScenario(parseScenario(text)), options);
  expect(elapsedMs).toBeGreaterThanOrEqual(Math.max(...statementsMs) - statementsMs[0]);
  expect(elapsedMs).toBeLessThanOrEqual(performance.now() - beganMs);
  return { failure, warnings };
}

test("requests, faults and expectations act on the nodes that a live scenario names", async () => {
  const result = await play(`
    cluster of 3, election timeout 4s..5s, lease 1s, keep 0 entries
    wait leader
    wait all applied
    wait one lease
    let old be leader
    let f be follower
    let t be term
    write a = 1
    write b = 1 on f fails with NOT_LEADER
    cas a 1 -> 2
    read a from f = 2
    isolate f
    write c = 1
    read c from f stale = nothing
    expect f not candidate
    snapshot old
    expect old has a snapshot
    heal
    wait f has a snapshot
    wait all applied
    transfer f
    wait leader = f
    wait term after t
    wait f has a lease
    crash old
    expect old down
    clients 2
    delete a
    restart old
    wait old running
    clients stop
    wait all applied
    remove old
    wait old not member
    expect no acknowledged write lost
  `);
  expect(result).toEqual({ failure: null, warnings: [] });
});

test("a named client of a live scenario passes on its lock, and a false expectation fails its line", async () => {
  const lines = [
    "cluster of 1",
    "wait leader",
    "client alice",
    "client bob",
    "alice locks invoice",
    "begin bob locks invoice",
    "wait bob waits for invoice",
    "alice unlocks invoice",
    "wait bob holds invoice",
    "bob writes state = paid under invoice",
    "expect read state = open",
  ];
  expect(await play(lines.join("\n"))).toMatchObject({ failure: { line: lines.length } });
});

test.each([
  "cluster of 1; wait leader; expect no vote from n1 in term 1",
  "cluster of 1; wait leader; crash n1; expect n1 term >= 0",
  "cluster of 3; wait leader; wait all applied; crash followers; begin remove n1; wait n1 not member within 250ms",
  "cluster of 1; wait leader; clients 3; wait n1 commit >= 20; wipe all; expect no acknowledged write lost",
])("a false assertion fails on a live cluster: %s", async (text) => {
  const lines = text.split("; ");
  expect(await play(lines.join("\n"))).toMatchObject({ failure: { line: lines.length } });
});

test("a live scenario warns of a node that never exists, and of an expectation whose time is used up", async () => {
  const { warnings } = await play("cluster of 1\nexpect n5 down\nwait 20ms\nafter 10ms expect n1 running");
  expect(warnings).toMatchObject([
    { line: 2, type: "unknownNode" },
    { line: 4, type: "usedUp" },
  ]);
});

test("a live scenario puts a client into a site, and isolates sites and clients", async () => {
  const result = await play(`
    cluster of 3, site eu 1, site us 1, site asia 1, rtt 10ms, priority n2 5
    wait leader = n2 within 1m
    client web, site eu
    client api
    web writes a = 1
    isolate eu
    web writes b = 1 fails within 500ms
    api writes c = 1
    expect read b = nothing
    isolate api
    api writes d = 1 fails within 500ms
    heal
    api watches ""
    wait api sees b = 1
  `);
  expect(result).toEqual({ failure: null, warnings: [] });
});

test("a live scenario warns of a power loss, and of a hold that has hit nothing", async () => {
  const { failure, warnings } = await play(`cluster of 3
    wait leader
    let f be follower
    hold TimeoutNow
    hold AppendEntries to f
    put a 1
    wait 500ms
    release
    wait f applied
    power loss f
  `);
  expect(failure).toBeNull();
  expect(warnings).toMatchObject([
    { line: 4, type: "noHits" },
    { line: 10, type: "onlyCrash" },
  ]);
});
