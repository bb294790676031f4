/**
 * The coordination workload really uses the features that its checkers verify, and is as repeatable as the rest of a
 * run.
 */
import { expect, test } from "vitest";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";

test("a run with the coordination workload has the same trace each time", async () => {
  const options = { seed: 4, nodes: 3, profile: "coordination", faultMs: 2_000 };
  const lines: string[] = [];
  const first = await simulate({ ...options, onLine: (line) => lines.push(line) });
  expect(first.violations).toEqual([]);
  expect(lines).toContainEqual(expect.stringMatching(/ (p|shop)1#\d+ starts/));
  expect(await simulate(options)).toEqual(first);
});

test("the first seeds together use every coordination feature and inject every kind of client fault", {
  timeout: 1_200_000,
}, async () => {
  let missing = [
    ...["lock", "semaphore", "election", "once0", "document", "pool", "account0"].map(
      (name) => `"written","changes":[{"key":"fenced/${name}"`,
    ),
    ...["bank/", "burst/", "member/", "ttl/"].map((prefix) => `"changes":[{"key":"${prefix}`),
    '"isExpired":true',
    '"ran":true',
    '"ran":false',
    '"type":"reset"',
    '"type":"changes"',
    '"rolled-back"',
    ...["kill", "close", "pause", "cut", "delay", "disconnect", "clog"].map((fault) => `fault ${fault}Client`),
    "fault cutClientTwice",
    "fault cutClientWhileSlewed",
    "fault deafenAtCompletion",
    "/status",
    "fault evictClient",
    " shop1#",
    " billing1#",
    "with releaseOnDisconnect",
    "fault recreateNamespace",
    '"namespace-deleted"',
  ];
  for (let seed = 1; seed <= 500 && missing.length > 0; seed++) {
    const lines: string[] = [];
    const onLine = (line: string) => void (line.includes(" > ") || lines.push(line));
    expect((await simulate({ seed, nodes: 3, profile: "coordination", onLine })).violations).toEqual([]);
    const trace = lines.join("\n");
    missing = missing.filter((text) => !trace.includes(text));
  }
  expect(missing).toEqual([]);
});
