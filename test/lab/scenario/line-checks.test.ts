/** When the history of named clients is checked, and which line a violation is blamed on. */
import { expect, test } from "vitest";
import { LineChecks } from "../../../src/lab/scenario/clients/line-checks.ts";

/** Every second line adds three events. The history is wrong from the end of `wrongLine` on. */
function played(lines: number, wrongLine = Infinity) {
  const eventsAfter = (line: number): number => 3 * Math.ceil(line / 2);
  let eventsRead = 0;
  const history = {
    eventCount: 0,
    violations(eventCount: number) {
      eventsRead += eventCount;
      return eventCount >= eventsAfter(wrongLine) ? [{ checker: "test", what: `${eventCount} events` }] : [];
    },
  };
  const checks = new LineChecks<number>(history);
  for (let line = 1; line <= lines; line++) {
    history.eventCount = eventsAfter(line);
    checks.lineEnded(line);
    const failure = checks.isDue || line === lines ? checks.check() : null;
    if (failure !== null) return { failure, lastLine: line, eventsRead };
  }
  return { failure: null, lastLine: lines, eventsRead };
}

test("the checks of a long scenario read each event only a few times", () => {
  const { failure, eventsRead } = played(100_000);
  expect(failure).toBeNull();
  expect(eventsRead).toBeLessThan(4 * 150_000);
});

test("a violation in a short history ends the play at its line", () => {
  expect(played(1000, 101)).toMatchObject({ failure: { line: 101 }, lastLine: 101 });
});

test("a violation is blamed on its own line, with the finding of that time, wherever that line is", () => {
  for (let line = 1; line < 1500; line += 2) {
    const { failure, lastLine } = played(1500, line);
    expect(failure).toEqual({ line, finding: { checker: "test", what: `${(3 * (line + 1)) / 2} events` } });
    expect(lastLine).toBeLessThanOrEqual(2 * line);
  }
});
