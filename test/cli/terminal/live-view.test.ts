import { beforeEach, describe, expect, test } from "vitest";
import { POLL_PERIOD_MS } from "../../../src/lab/console/node-watch.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import { jsonLog } from "../../../src/lib/node/json-log.ts";
import { runClusterCommand } from "../commands.ts";
import { FakeEnvironment, type FakeEnvironmentOptions, reportOf } from "../fake-environment.ts";
import { FakeTerminal, withoutSequences } from "../fake-terminal.ts";

const TERMINAL = { columns: 72, rows: 20 };
const HIDE = "\x1b[?25l";
const SHOW = "\x1b[?25h";

let fake: FakeEnvironment;
let ended: Promise<number>;

/** Starts `graft cluster` on a fake terminal, and waits until the nodes have answered the first status request. */
async function live(options: FakeEnvironmentOptions = {}): Promise<void> {
  fake = new FakeEnvironment({ terminal: { ...TERMINAL }, env: { NO_COLOR: "1" }, ...options });
  ended = runClusterCommand(fake.environment);
  await fake.settle();
}

/** Returns the text on the screen after all the output so far. */
function seen(): string {
  const terminal = new FakeTerminal(TERMINAL.columns);
  terminal.write(fake.stdout.text);
  return `\n${terminal.text()}\n`;
}

describe("the live table of graft cluster", () => {
  beforeEach(() => live());

  test("is drawn under the event lines, and redrawn in place five times a second", async () => {
    await fake.advance(POLL_PERIOD_MS);
    expect(seen()).toMatchInlineSnapshot(`
      "
         0.000  cluster graft of 3 started on nats://127.0.0.1:4222
         0.000  clients: connect({ cluster: "graft", servers:
                "nats://127.0.0.1:4222" })
         0.000  n1 started
         0.000  n2 started
         0.000  n3 started

      graft  3 nodes  term 1  no leader  200 ms  nats://127.0.0.1:4222

      NODE ROLE          TERM LEADER BEATS CONTACT COMMIT APPLIED LOG SNAP
      n1   follower         1 n1        10   12 ms      0       0   0    0
      n2   follower         1 n1        10   12 ms      0       0   0    0
      n3   follower         1 n1        10   12 ms      0       0   0    0
      "
    `);
    fake.cluster.node("n2").report = async () => reportOf("n2", { role: "leader", term: 7, heartbeats: 50 });
    await fake.advance(2 * POLL_PERIOD_MS);
    expect(seen()).toMatchInlineSnapshot(`
      "
         0.000  cluster graft of 3 started on nats://127.0.0.1:4222
         0.000  clients: connect({ cluster: "graft", servers:
                "nats://127.0.0.1:4222" })
         0.000  n1 started
         0.000  n2 started
         0.000  n3 started

      graft  3 nodes  term 7  leader n2  600 ms  nats://127.0.0.1:4222

      NODE ROLE          TERM LEADER BEATS CONTACT COMMIT APPLIED LOG SNAP
      n1   follower         1 n1        10   12 ms      0       0   0    0
      n2   leader           7 n1        50   12 ms      0       0   0    0
      n3   follower         1 n1        10   12 ms      0       0   0    0
      "
    `);
  });

  test("shows each change at once, and the change is also printed as a line above the table", async () => {
    await fake.advance(POLL_PERIOD_MS);
    fake.emit({ type: "stateChange", node: "n1", from: "candidate", to: "leader", term: 2, cause: "electionWon" });
    fake.emit({ type: "leaderChange", node: "n1", term: 2 });
    expect(seen()).toMatchInlineSnapshot(`
      "
         0.000  cluster graft of 3 started on nats://127.0.0.1:4222
         0.000  clients: connect({ cluster: "graft", servers:
                "nats://127.0.0.1:4222" })
         0.000  n1 started
         0.000  n2 started
         0.000  n3 started
         0.200  n1 candidate → leader, term 2 (won the election)
         0.200  n1 leads term 2

      graft  3 nodes  term 2  leader n1  200 ms  nats://127.0.0.1:4222

      NODE ROLE          TERM LEADER BEATS CONTACT COMMIT APPLIED LOG SNAP
      n1   leader           2 n1        10   12 ms      0       0   0    0
      n2   follower         1 n1        10   12 ms      0       0   0    0
      n3   follower         1 n1        10   12 ms      0       0   0    0
      "
    `);
  });

  test("marks a node that does not answer in time, and shows its answer when it arrives", async () => {
    let answer = () => {};
    fake.cluster.node("n3").report = () =>
      new Promise((resolve) => {
        answer = () => resolve(reportOf("n3", { heartbeats: 77 }));
      });
    await fake.advance(3 * POLL_PERIOD_MS);
    expect(seen()).toMatch(/n3 +no answer/);
    answer();
    await fake.settle();
    await fake.advance(POLL_PERIOD_MS);
    expect(seen()).toMatch(/n3 +follower +1 +n1 +77 /);
  });

  test("sends no further status request to a node that has not answered the first", async () => {
    let requested = 0;
    fake.cluster.node("n3").report = () => {
      requested += 1;
      return new Promise(() => {});
    };
    await fake.advance(10 * POLL_PERIOD_MS);
    expect(requested).toBe(1);
  });

  test("shows a node as down even without an event, and as running after it restarts", async () => {
    fake.cluster.node("n2").running = false;
    await fake.advance(POLL_PERIOD_MS);
    expect(seen()).toMatch(/n2 +down/);
    fake.cluster.node("n2").running = true;
    fake.emit({ type: "nodeStarted", node: "n2" });
    expect(seen()).toMatch(/n2 +starting/);
    await fake.advance(2 * POLL_PERIOD_MS);
    expect(seen()).toMatch(/n2 +follower/);
  });

  test("shows a node whose report fails as not answering, and keeps running", async () => {
    fake.cluster.node("n2").report = () => Promise.reject(new Error("gone"));
    await fake.advance(2 * POLL_PERIOD_MS);
    expect(seen()).toMatch(/n2 +no answer/);
  });

  test("lets logs scroll by above the table, as text that cannot move the cursor", () => {
    const log = jsonLog({ cluster: "graft", node: "n1" }, "warn", (line) => fake.startOptions?.onLog?.(line));
    log.warn({ err: new GraftError("DISK_FULL", "no space\x1b[2J"), index: 7 }, "cannot write");
    expect(fake.stderr.text).toMatch(/^ +\d+\.\d{3} {2}n1 warn: cannot write: no space\\x1b\[2J \(index: 7\)\n$/);
    expect(fake.stdout.text.endsWith("\x1b[J")).toBe(true);
  });

  test.each([
    ["no stack for a full disk", new GraftError("DISK_FULL", "the cause"), true, false],
    ["no stack for a failed system call", Object.assign(new Error("the cause"), { code: "EIO" }), true, false],
    ["the stack of a state machine's error", new GraftError("APPLY_FAILED", "the cause"), true, true],
    ["the stack of an unexpected error", new TypeError("the cause"), true, true],
    ["every stack if stderr is not the terminal", new GraftError("DISK_FULL", "the cause"), false, true],
  ])("logs %s", (_, err, isTTY, hasStack) => {
    fake.stderr.isTTY = isTTY;
    jsonLog({}, "warn", (line) => fake.startOptions?.onLog?.(line)).warn({ err }, "failed");
    expect(fake.stderr.text).toMatch(isTTY ? / warn: failed: the cause\n/ : /^\{.*"the cause".*"msg":"failed"\}\n$/);
    expect(fake.stderr.text.includes("    at ")).toBe(hasStack);
  });

  test("logs a text that is not JSON, such as the stack of a failure, as it is", () => {
    fake.startOptions?.onLog?.("GraftError: broken\n    at file.js:1:1");
    expect(fake.stderr.text).toContain(" GraftError: broken\n    at file.js:1:1\n");
  });

  test("is not redrawn for a log line if stderr is not the terminal", () => {
    fake.stdout.take();
    fake.stderr.isTTY = false;
    fake.startOptions?.onLog?.('{"msg":"hello"}');
    expect(fake.stdout.text).toBe("");
  });

  test("writes nothing if nothing visible has changed", async () => {
    await fake.advance(POLL_PERIOD_MS * 400);
    fake.stdout.take();
    await fake.advance(POLL_PERIOD_MS);
    expect(fake.stdout.text).toBe("");
  });

  test("is erased when the command ends, and the cursor is shown again", async () => {
    await fake.advance(1500);
    expect(fake.stdout.text.split(HIDE)).toHaveLength(2);
    fake.signal("SIGINT");
    expect(await ended).toBe(0);
    expect(seen()).toMatchInlineSnapshot(`
      "
         0.000  cluster graft of 3 started on nats://127.0.0.1:4222
         0.000  clients: connect({ cluster: "graft", servers:
                "nats://127.0.0.1:4222" })
         0.000  n1 started
         0.000  n2 started
         0.000  n3 started
         1.500  stopping; Ctrl-C again stops at once
         1.500  cluster stopped after 1.5 s; leader changes: 0, last term: 0
      "
    `);
    expect(fake.stdout.text.lastIndexOf(SHOW)).toBeGreaterThan(fake.stdout.text.lastIndexOf(HIDE));
    expect(fake.timersArmed).toBe(0);
  });

  test("makes the cursor visible again if the process exits unexpectedly", () => {
    fake.exits.emit("exit");
    expect(fake.stdout.text.lastIndexOf(SHOW)).toBeGreaterThan(fake.stdout.text.lastIndexOf(HIDE));
  });

  test("restores the terminal while the process is suspended, and is drawn again afterwards", () => {
    fake.stdout.take();
    fake.signal("SIGTSTP");
    expect(fake.stdout.take()).toMatch(/\p{Cc}\[J\p{Cc}\[\?25h$/u);
    expect(fake.suspended).toBe(1);
    fake.signal("SIGCONT");
    expect(fake.stdout.text).toContain(HIDE);
    expect(fake.stdout.text).toContain("NODE");
  });

  test("fits itself to a terminal that changes its size", () => {
    const block = seen().trimEnd().split("\n").slice(-7);
    const broken = block.reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / 20)), 0);
    fake.stdout.take();
    fake.stdout.resize(20, 20);
    expect(fake.stdout.text.startsWith(`\r\x1b[${broken}A`)).toBe(true);
    for (const line of fake.stdout.text.split("\n")) {
      expect(withoutSequences(line).length).toBeLessThan(20);
    }
  });
});

test.each([2, 3, 4, 8])("the live view fits a terminal of %i rows, so that a redraw does not scroll", async (rows) => {
  await live({ terminal: { columns: 72, rows }, keyboard: true });
  const active = { id: 1, fault: { type: "crash", nodes: ["n2"] }, beganAtMs: 0, endsAtMs: null } as const;
  fake.emit({ type: "faultBegan", statement: "crash n2", active });
  await fake.advance(2 * POLL_PERIOD_MS);
  const moved = [...fake.stdout.text.matchAll(/\p{Cc}\[(\d+)A/gu)].map(([, up]) => Number(up));
  expect(Math.max(...moved)).toBeLessThan(rows);
});

describe("colours", () => {
  test("are used on a terminal", async () => {
    await live({ env: {} });
    expect(fake.stdout.text).toContain("\x1b[2m");
  });

  test("are not used with NO_COLOR", async () => {
    await live({ env: { NO_COLOR: "1" } });
    expect(fake.stdout.text).not.toMatch(/\p{Cc}\[\d+m/u);
  });

  test("are used with an empty NO_COLOR", async () => {
    await live({ env: { NO_COLOR: "" } });
    expect(fake.stdout.text).toMatch(/\p{Cc}\[\d+m/u);
  });

  test("are not used on a dumb terminal, and no table is drawn", async () => {
    await live({ env: { TERM: "dumb" } });
    await fake.advance(1000);
    expect(fake.stdout.text).not.toContain("\x1b");
    expect(fake.stdout.text).toContain("n1 started");
  });

  test("are not used with --json, even on a terminal, and no table is drawn", async () => {
    await live({ args: ["--json"], env: {} });
    await fake.advance(1000);
    expect(fake.stdout.text).not.toContain("\x1b");
  });
});
