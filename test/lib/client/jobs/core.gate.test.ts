/**
 * Tests the scheduler's core against a ledger: a model of the ticks that shares no code with the core. Times are in ms
 * since 1970.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { begun, ended, newScheduleState, nextStep } from "../../../../src/lib/client/jobs/schedules/core.ts";
import { NO_CONTROL, parseScheduleState } from "../../../../src/lib/client/jobs/schedules/state.ts";
import { timetableOf } from "../../../../src/lib/client/jobs/timetable.ts";
import { repeats } from "../../../support/repeats.ts";

const MINUTE_MS = 60_000;

/** Plays one replica: asks the scheduler's core for its next steps, and performs each of them at once in memory. */
class Driver {
  control = NO_CONTROL;
  tokens = 0;

  constructor(times, options = {}, nowMs = 1000 * MINUTE_MS + 1) {
    Object.assign(this, { nowMs, settings: { name: "job", catchUp: "latest", retries: 0, ...options } });
    this.restart(times);
    this.state = newScheduleState(this.settings, nowMs);
  }

  restart(times) {
    this.settings.timetable = timetableOf(times);
    this.startedMs = this.nowMs;
  }

  get isRunning() {
    return this.state.lastRun?.endedMs === null;
  }

  store({ state = this.state, control = this.control }) {
    Object.assign(this, { control, state: parseScheduleState(JSON.stringify(state)), seenMs: this.nowMs });
  }

  check(view = {}) {
    const { nowMs, startedMs, settings } = this;
    for (let steps = 0; steps < 10; steps++) {
      const step = nextStep(this, settings, {
        nowMs,
        startedMs,
        connectedMs: 0,
        seenMs: this.seenMs ?? 0,
        decidesAtOnce: true,
        ...view,
      });
      if (step.type === "start")
        this.store({ state: begun(step, settings, { runner: "a", startedMs: nowMs, token: ++this.tokens }) });
      if (step.type !== "update") return step;
      this.store(step.change);
    }
    throw new Error("the updates do not end");
  }

  end(type) {
    this.store(ended(this, this.settings, { type, error: null }, { endedMs: this.nowMs, random: 0.5 }));
  }

  /** Runs all ticks on time until `untilMs`, and returns them. */
  runUntil(untilMs) {
    const ticks = [];
    for (let step = this.check(); step.type === "start" || step.untilMs <= untilMs; step = this.check())
      if (step.type === "sleep") this.nowMs = step.untilMs;
      else ticks.push(step.run.dueMs) && this.end("succeeded");
    this.nowMs = untilMs;
    return ticks;
  }
}

/**
 * A model of what must happen to each tick. The job has one tick in each minute, and a change of its cron expression
 * moves only the second, so the minute identifies a tick. Events happen in the second half of a minute, when that
 * minute's tick has fallen due under every expression that the test uses.
 */
class Ledger {
  ticks = new Map();
  triggers = new Map();
  starts = 0;

  fallsDue(minute, { isPaused, isAway }) {
    const isBehind = [...this.ticks.values()].some((tick) => !tick.isOver && !tick.isPaused);
    this.ticks.set(minute, { isPaused, mayBeMissed: isAway || isBehind, isOver: false, failures: 0, hasBegun: false });
  }

  entryOf({ trigger, dueMs }) {
    return trigger === undefined ? this.ticks.get(Math.floor(dueMs / MINUTE_MS)) : this.triggers.get(trigger);
  }

  begins(run) {
    const entry = this.entryOf(run);
    expect(entry).toMatchObject({ isPaused: false, isOver: false, failures: run.attempt - 1 });
    this.starts += 1;
    entry.hasBegun = true;
    if (run.trigger !== undefined) return;
    for (const [minute, earlier] of this.ticks) {
      if (minute >= Math.floor(run.dueMs / MINUTE_MS) || earlier.isOver) continue;
      expect(earlier.hasBegun, "a tick that had begun was dropped").toBe(false);
      earlier.isOver = true;
    }
  }
}

const EVENTS = ["minute", "minute", "minute", "check", "check", "check", "succeeded", "failed", "excused", "death"];
const RARE_EVENTS = ["pause", "resume", "trigger", "cancel", "move"];
const event = fc.oneof({ arbitrary: fc.constantFrom(...EVENTS, ...RARE_EVENTS), weight: 50 }, fc.constant("remove"));

function play(catchUp, events) {
  let second = 10;
  let isAway = false;
  let ledger = new Ledger();
  const times = () => ({ cron: `${second} * * * * *` });
  const driver = new Driver(times(), { catchUp, retries: 1, maxStarts: 100 }, 1000.5 * MINUTE_MS);
  const request = (change) => (driver.control = { ...driver.control, ...change });
  const end = (type) => {
    if (!driver.isRunning) return;
    const entry = ledger.entryOf(driver.state.lastRun);
    entry.isOver ||= type === "succeeded" || (type === "failed" && ++entry.failures > 1);
    driver.end(type);
  };
  const actions = {
    minute() {
      driver.nowMs += MINUTE_MS;
      ledger.fallsDue(Math.floor(driver.nowMs / MINUTE_MS), { isPaused: driver.control.paused, isAway });
    },
    check() {
      if (isAway) driver.restart(times());
      isAway = false;
      const step = driver.check();
      if (step.type === "start") ledger.begins(step.run);
      if (step.type === "start" && driver.control.paused) expect(step.run.trigger).toBeDefined();
      return step.type === "start";
    },
    death() {
      end("interrupted");
      isAway = true;
      // The dead replica may have seen ticks without storing anything about them, so the next replica may count them as
      // missed.
      for (const tick of ledger.ticks.values()) tick.mayBeMissed ||= !tick.isOver;
    },
    move() {
      actions.death();
      second = (second + 7) % 20;
    },
    pause({ paused, pauses = [], pausedMs: fromMs, resumedMs: untilMs } = driver.control) {
      const all = untilMs === null ? pauses : [...pauses, { fromMs, untilMs }];
      if (!paused) request({ paused: true, pausedMs: driver.nowMs, resumedMs: null, pauses: all });
    },
    resume: () => driver.control.paused && request({ paused: false, resumedMs: driver.nowMs }),
    trigger(id = String(ledger.triggers.size)) {
      ledger.triggers.set(id, { isPaused: false, isOver: false, failures: 0 });
      request({ triggers: [...driver.control.triggers, { id, dueMs: driver.nowMs, askedMs: driver.nowMs }] });
    },
    cancel({ lastRun } = driver.state) {
      if (lastRun === null) return;
      ledger.entryOf(lastRun).isOver = true;
      request({ cancel: lastRun.token });
      end("cancelled");
    },
    remove() {
      ledger = new Ledger();
      driver.store({ state: newScheduleState(driver.settings, driver.nowMs), control: NO_CONTROL });
    },
  };
  for (const name of events) {
    driver.nowMs += 1;
    if (name in actions) actions[name]();
    else end(name);
  }
  actions.resume();
  for (let minutes = 0; minutes < 3; minutes++) {
    actions.minute();
    do end("succeeded");
    while (actions.check());
  }
  return { ledger, driver };
}

test.each(["latest", "all", "none"])(
  "with catchUp %s, every tick is accounted for as run or skipped after any sequence of failures, deaths and pauses",
  (catchUp) => {
    const property = fc.property(fc.array(event, { maxLength: 80, size: "max" }), (events) => {
      const { ledger, driver } = play(catchUp, events);
      const skipped = [...ledger.ticks.values()].filter(({ hasBegun }) => !hasBegun);
      expect([...ledger.ticks.values(), ...ledger.triggers.values()].filter(({ isOver }) => !isOver)).toEqual([]);
      expect(skipped.filter(({ isPaused, mayBeMissed }) => !isPaused && !(mayBeMissed && catchUp !== "all"))).toEqual(
        [],
      );
      expect(driver.state).toMatchObject({ skipped: skipped.length, runs: ledger.starts });
      expect(driver.control.triggers).toEqual([]);
    });
    fc.assert(property, { numRuns: repeats(300, 2000) });
  },
);

const at = (time) => Date.parse(`2030-01-0${time}Z`);

test.each([
  ["earlier, to a time that has passed", "0 11 * * *", "0 3 * * *", ["2T03:00", "3T03:00"]],
  ["later, after today's run", "0 3 * * *", "0 11 * * *", ["3T11:00"]],
  ["earlier, after today's run", "0 9 * * *", "0 3 * * *", ["3T03:00"]],
  ["from monthly to daily", "0 3 1 * *", "0 11 * * *", ["2T11:00", "3T11:00"]],
  ["from hourly to daily", "0 * * * *", "0 9 * * *", ["3T09:00"]],
  ["to a second time of day", "0 3 * * *", "0 3,11 * * *", ["2T11:00", "3T03:00", "3T11:00"]],
])("a job whose cron time is moved %s neither loses nor repeats a run", (_, from, to, ticks) => {
  const driver = new Driver({ cron: from }, {}, at("1T00:00"));
  driver.runUntil(at("2T10:10"));
  driver.restart({ cron: to });
  expect(driver.runUntil(at("3T12:00"))).toEqual(ticks.map(at));
});

test.each([
  ["a daily tick", "@daily", "latest", 10],
  ["a tick that a later one can replace", "* * * * * *", "latest", 3],
  ["a late tick under catchUp all", "* * * * * *", "all", 10],
])("%s that is interrupted every time is given up after the default number of starts", (_, cron, catchUp, starts) => {
  const driver = new Driver({ cron }, { catchUp });
  const kinds = [];
  for (driver.nowMs = driver.state.nextMs; !driver.state.lastRun?.isFinal; driver.nowMs += 10_000) {
    kinds.push(driver.check().kind);
    driver.end("interrupted");
  }
  expect(kinds).toEqual(["first", ...Array(starts - 2).fill("repeated"), "last"]);
});

test("when a tick keeps being interrupted and later ticks have waited too long, its final start is marked as overdue", () => {
  const driver = new Driver({ cron: "* * * * * *" });
  const kinds = [];
  for (driver.nowMs = driver.state.nextMs; !driver.state.lastRun?.isFinal; driver.nowMs += 60_000) {
    kinds.push(driver.check().kind);
    driver.end("interrupted");
  }
  expect(kinds).toEqual(["first", "repeated", "overdue"]);
});

test("with catchUp none, a replica that starts just after a tick fell due leaves it to others for 20 s, and then skips it", () => {
  const driver = new Driver({ cron: "@daily" }, { catchUp: "none" }, at("1T12:00"));
  driver.nowMs = driver.startedMs = at("2T00:00:01");
  expect(driver.check({ decidesAtOnce: false })).toEqual({ type: "sleep", untilMs: at("2T00:00:20") });
  driver.nowMs = at("2T00:00:20");
  driver.check({ decidesAtOnce: false });
  expect(driver.state.skipped).toBe(1);
});

test("a pause by an operator whose clock is a day ahead skips only the ticks during the pause", () => {
  const driver = new Driver({ cron: "@hourly" }, { catchUp: "all" }, at("1T00:30"));
  driver.control = { ...NO_CONTROL, pausedMs: at("2T01:30"), resumedMs: at("2T03:30") };
  driver.nowMs = at("1T03:30");
  expect(driver.runUntil(at("1T04:30"))).toEqual(["1T01:00", "1T04:00"].map(at));
});

test("after years without a replica, catchUp all begins with the latest 1000 ticks", () => {
  const driver = new Driver({ cron: "* * * * *", timeZone: "Europe/Berlin" }, { catchUp: "all" }, at("1T00:00") - 1e11);
  driver.nowMs = driver.startedMs = at("1T00:00:30");
  expect(driver.check().run.dueMs).toBe(at("1T00:00") - 999 * MINUTE_MS);
});

test("a replica that restarts with a new cron expression and a clock that is behind repeats no completed tick", () => {
  const driver = new Driver({ cron: "0 */2 * * *" }, {}, at("1T00:30"));
  driver.runUntil(at("1T06:30"));
  driver.nowMs = at("1T02:30");
  driver.restart({ cron: "@hourly" });
  expect(driver.runUntil(at("1T07:30"))).toEqual([at("1T07:00")]);
});

test.each([
  ["latest", 3],
  ["all", 10],
])(
  "under catchUp %s, a tick that is interrupted while later ones fall due gets %i starts by default",
  (catchUp, starts) => {
    const driver = new Driver({ everyMs: MINUTE_MS }, { catchUp });
    const ticks = Array.from({ length: 12 }, () => {
      driver.nowMs += MINUTE_MS;
      const { run } = driver.check();
      driver.end("interrupted");
      return run.dueMs;
    });
    expect(ticks.filter((dueMs) => dueMs === ticks[0])).toHaveLength(starts);
  },
);
