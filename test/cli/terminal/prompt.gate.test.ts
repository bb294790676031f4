import { beforeEach, describe, expect, test } from "vitest";
import { PASTE_GAP_MS } from "../../../src/cli/terminal/prompt-editor.ts";
import { inputLineOf } from "../../../src/cli/terminal/prompt-line.ts";
import { WAITING_LINES_MAX } from "../../../src/cli/terminal/prompt-queue.ts";
import { spansText, spansWidth } from "../../../src/lab/cluster/text/span.ts";
import { POLL_PERIOD_MS } from "../../../src/lab/console/node-watch.ts";
import { type ErrorValues, GraftError } from "../../../src/lib/errors.ts";
import { runClusterCommand } from "../commands.ts";
import { FakeEnvironment, reportOf } from "../fake-environment.ts";
import { FakeTerminal } from "../fake-terminal.ts";

const TERMINAL = { columns: 100, rows: 30 };
const CTRL_A = "\x01";
const CTRL_C = "\x03";
const CTRL_D = "\x04";
const CTRL_E = "\x05";
const CTRL_K = "\x0b";
const CTRL_U = "\x15";
const CTRL_Z = "\x1a";
const TAB = "\t";
const UP = "\x1b[A";
const DOWN = "\x1b[B";
const ENTER = "\r";

let fake: FakeEnvironment;
let ended: Promise<number>;

async function live(
  options: { args?: string[]; keyboard?: boolean; terminal?: typeof TERMINAL | null } = {},
): Promise<void> {
  fake = new FakeEnvironment({ terminal: { ...TERMINAL }, keyboard: true, env: { NO_COLOR: "1" }, ...options });
  ended = runClusterCommand(fake.environment);
  await settled();
}

/** Waits until the pressed keys have passed through the streams and have been drawn. */
async function settled(): Promise<void> {
  for (let turn = 0; turn < 6; turn += 1) await fake.settle();
}

/** Presses the keys one at a time. */
async function type(...keys: string[]): Promise<void> {
  for (const key of keys.flatMap((word) => (word.startsWith("\x1b") ? [word] : [...word]))) {
    fake.stdin.write(key);
    await settled();
  }
}

function terminal(): FakeTerminal {
  const screen = new FakeTerminal(TERMINAL.columns);
  screen.write(fake.stdout.text);
  return screen;
}

const lines = (): string[] => terminal().text().split("\n");
/** Returns the last line of the screen, which is the input line. */
const inputLine = (): string => lines().at(-1) ?? "";
/** Returns the lines above the table. */
const above = (): string =>
  terminal()
    .text()
    .replace(/\n\ngraft {2}3 nodes[\s\S]*$/u, "");

describe("the prompt of graft cluster", () => {
  beforeEach(() => live());

  test("closes the cluster gracefully when the terminal window is closed", async () => {
    fake.stdin.destroy(Object.assign(new Error("read EIO"), { code: "EIO" }));
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
  });

  test("appears under the table, with the cursor and a hint about help", async () => {
    await fake.advance(POLL_PERIOD_MS);
    expect(lines().slice(-3)).toEqual([
      expect.stringMatching(/^n3 /),
      "try crash leader → why → heal, or type help",
      ">",
    ]);
    expect(terminal().cursorVisible).toBe(true);
    expect(terminal().cursor).toMatchObject({ column: 2 });
    expect(fake.stdin.raw).toBe(true);
  });

  test("starts by suggesting three commands to try: crash leader, why and heal", () => {
    expect(above()).toMatch(/one after another:\n +crash leader {2}.+\n +why {2}.+\n +heal {2}/);
  });

  test("keeps the typed text while the table is redrawn and lines scroll above it", async () => {
    await type("crash le");
    fake.cluster.node("n2").report = async () => reportOf("n2", { role: "leader", term: 7 });
    await fake.advance(3 * POLL_PERIOD_MS);
    fake.emit({ type: "leaderChange", node: "n2", term: 7 });
    fake.startOptions?.onLog?.('{"msg":"hello"}');
    expect(inputLine()).toBe("> crash le");
    expect(terminal().cursor.column).toBe(10);
    expect(terminal().cursorVisible).toBe(true);
    expect(above()).toMatch(/n2 leads term 7$/);
  });

  test("does not redraw the table on a key press", async () => {
    await type("sta");
    fake.stdout.take();
    await type("t");
    expect(fake.stdout.text).not.toContain("NODE");
    expect(fake.stdout.text).toContain("> stat");
  });

  test("supports Ctrl-A, Ctrl-E, Ctrl-K and Ctrl-U, and history with the arrow keys", async () => {
    await type("heal", CTRL_A, "x", CTRL_E, "y");
    expect(inputLine()).toBe("> xhealy");
    await type(CTRL_U);
    expect(inputLine()).toBe(">");
    await type("why all", "\x1b[D", "\x1b[D", "\x1b[D", CTRL_K);
    expect(inputLine()).toBe("> why");
    await type(ENTER, "status", ENTER, UP);
    expect(inputLine()).toBe("> status");
    await type(UP);
    expect(inputLine()).toBe("> why");
    await type(DOWN, DOWN);
    expect(inputLine()).toBe(">");
  });

  test("completes a word on Tab, and lists the choices if there are several", async () => {
    await type("par", TAB);
    expect(inputLine()).toBe("> partition");
    expect(terminal().cursor.column).toBe(12);
    await type("le", TAB, "|", TAB);
    expect(inputLine()).toBe("> partition leader |");
    await type(" fol", TAB);
    expect(inputLine()).toBe("> partition leader | follower");
    expect(lines().at(-2)).toBe("followers  follower");
    await type("s");
    expect(lines().at(-2)).toBe("");
  });

  test("puts a caret under the mistake in a command, and says what was expected", async () => {
    await fake.advance(1_500);
    await type("pause n9 3s", ENTER);
    expect(above().split("\n").slice(-4)).toEqual([
      "   1.500  > pause n9 3s",
      `${" ".repeat(18)}^`,
      expect.stringMatching(/^ {10}expected a node \(n1 n2 n3 leader follower\).*, but found "n9"/),
      "          For example: pause n2 3s",
    ]);
    expect(inputLine()).toBe(">");
  });

  test("clears the line on Ctrl-C, and closes the cluster gracefully if the line is empty", async () => {
    await type("crash all", CTRL_C);
    expect(inputLine()).toBe(">");
    expect(fake.cluster.calls).toEqual([]);
    await type(CTRL_C);
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
    expect(terminal().text()).toMatch(/stopping; Ctrl-C again stops at once\n.*cluster stopped after [^\n]*$/);
    expect(fake.stdin.raw).toBe(false);
    expect(terminal().cursorVisible).toBe(true);
    expect(fake.timersArmed).toBe(0);
  });

  test.each([
    ["quit", ["quit", ENTER]],
    ["exit", ["exit", ENTER]],
    ["Ctrl-D", [CTRL_D]],
  ])("closes the cluster on %s", async (_, keys) => {
    await type(...keys);
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
  });

  test("ignores Ctrl-D at the end of a line that is not empty", async () => {
    await type("heal", CTRL_D);
    expect(inputLine()).toBe("> heal");
    expect(fake.cluster.calls).toEqual([]);
  });

  test("kills the cluster on Ctrl-C while it is closing", async () => {
    fake.cluster.close = () => new Promise(() => {});
    await type("quit", ENTER);
    await fake.advance(500);
    fake.signal("SIGINT");
    expect(await ended).toBe(130);
    expect(fake.cluster.calls).toEqual(["kill"]);
  });

  test("restores the terminal on Ctrl-Z, and resumes with the typed text", async () => {
    await type("crash", CTRL_Z);
    expect(fake.suspended).toBe(1);
    expect(fake.stdin.raw).toBe(false);
    fake.signal("SIGCONT");
    await settled();
    expect(fake.stdin.raw).toBe(true);
    expect(inputLine()).toBe("> crash");
  });

  test("keeps the typed text when the terminal is resized", async () => {
    await type("partition leader | followers");
    fake.stdout.take();
    fake.stdout.resize(60, 12);
    const screen = new FakeTerminal(60);
    screen.write("\n".repeat(40) + fake.stdout.text);
    expect(screen.text()).toMatch(/\n> partition leader \| followers$/);
    expect(screen.cursor.column).toBe(30);
  });
});

describe("at the prompt of graft cluster", () => {
  beforeEach(() => live());

  test("a fault command prints its result once under the typed line, and the fault is listed under the table", async () => {
    fake.cluster.inject = async (fault, options) => {
      fake.cluster.calls.push(JSON.stringify([fault, options]));
      const active = { id: 1, fault, beganAtMs: 0, endsAtMs: 3_000 };
      fake.emit({ type: "faultBegan", statement: "pause n1 for 3000ms", active });
    };
    await fake.advance(2_000);
    await type("pause leader 3s", ENTER);
    expect(fake.cluster.calls).toEqual(['[{"type":"pause","nodes":["n1"],"forMs":3000},{"force":false}]']);
    expect(above().split("\n").slice(-2)).toEqual(["   2.000  > pause leader 3s", "          n1 is paused for 3.0 s"]);
    expect(terminal().text()).toContain("\nfaults  pause n1 for 3000ms (3.0 s left)\n");
    await fake.advance(1_000);
    expect(terminal().text()).toContain("(2.0 s left)");
    fake.emit({ type: "faultEnded", statement: "pause n1 for 3000ms", active: { ...ACTIVE, id: 1 } });
    expect(terminal().text()).not.toContain("\nfaults ");
  });

  test("`help` uses the full width of the terminal", async () => {
    await type("help", ENTER);
    expect(above()).toMatch(/\nmore: isolate n1 5s · .{60,94}\n/);
  });

  test("a fault that the user did not type is printed too", async () => {
    fake.emit({ type: "faultBegan", statement: "crash n2", active: ACTIVE });
    expect(above()).toMatch(/fault: crash n2$/);
  });

  test.each([
    ["an operating error", new GraftError("CHANGE_UNDER_WAY", "no"), "a membership or leader change"],
    ["a failure that nobody foresaw", new TypeError("boom"), "unexpected failure: boom"],
  ])("%s in a command is printed, and the prompt keeps working", async (_, error, expected) => {
    fake.cluster.add = () => Promise.reject(error);
    await type("add", ENTER);
    expect(above()).toContain(expected);
    await type("heal", ENTER);
    expect(above()).toContain("no fault is active");
    expect(fake.cluster.calls).toEqual([]);
  });

  test("a synchronous exception in a command is printed, and later events appear as usual", async () => {
    fake.cluster.inject = () => {
      throw new RangeError("boom");
    };
    await type("crash n1", ENTER);
    expect(above()).toContain("unexpected failure: boom");
    fake.emit({ type: "faultBegan", statement: "crash n2", active: ACTIVE });
    expect(above()).toMatch(/fault: crash n2$/);
  });

  test("a fault that would break the quorum is refused with what it would leave", async () => {
    const values = { fault: "isolate n1", left: "n3", needed: 2, reason: "noneTogether" };
    fake.cluster.inject = () => Promise.reject(new GraftError("FAULT_BREAKS_QUORUM", "refused", values));
    await type("isolate n1", ENTER);
    expect(above()).toContain("isolate n1 would break the quorum: it would leave no two nodes working together");
  });

  test("a command that refers to the leader is refused while there is no leader", async () => {
    fake.cluster.leader = null;
    await type("crash leader", ENTER);
    expect(above()).toContain("there is no leader now; the nodes are n1, n2, n3.");
  });

  test("`transfer` reports success only once another node leads, and names that node", async () => {
    await type("transfer", ENTER);
    fake.cluster.leader = null; // The old leader has stepped down, and no other node has won yet.
    await settled();
    expect(above()).not.toContain("leads now");
    fake.emit({ type: "leaderChange", node: "n3", term: 2 });
    await settled();
    expect(above()).toMatch(/n3 leads now$/);
  });

  test("a transfer or a membership change that times out says why", async () => {
    const late = (values: ErrorValues): Promise<never> => Promise.reject(new GraftError("TIMED_OUT", "late", values));
    fake.cluster.node("n1").transferLeadership = () => late({ timeoutMs: 500, reason: "notTakenOver" });
    await type("transfer", ENTER);
    expect(above()).toContain("no other node took over leadership in time");
    fake.cluster.node("n1").transferLeadership = () => late({ timeoutMs: 500, node: "n2", reason: "diskFull" });
    await type("transfer n2", ENTER);
    expect(above()).toContain("n2 did not take over leadership, because its disk is full");
    fake.cluster.add = () => late({ timeoutMs: 10_000 });
    await type("add", ENTER);
    expect(above()).toContain("there is no leader, and none was elected within 10.0 s");
  });

  test("a slow command says that it is not done yet, and its later result names the command", async () => {
    let done = (): void => {};
    fake.cluster.remove = () =>
      new Promise((resolve) => {
        done = resolve;
      });
    await type("remove n2", ENTER);
    await fake.advance(2_500);
    expect(above()).toContain("remove n2: not done yet; you can type other commands in the meantime");
    await type("heal", ENTER);
    done();
    await settled();
    expect(above()).toMatch(/remove n2: n2 is no longer a member[^\n]*$/);
  });

  test("`status` does not wait for a hung node", async () => {
    fake.cluster.node("n3").report = () => new Promise(() => {});
    await type("status", ENTER);
    await fake.advance(1_000);
    expect(above()).toContain("not answering: n3");
  });

  test("commands keep working after all nodes have stopped", async () => {
    for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error: null });
    await type("heal", ENTER);
    expect(above()).toContain("no fault is active");
    await type("quit", ENTER);
    expect(await ended).toBe(0);
  });
});

describe("lines that are pasted at the prompt", () => {
  let finishAdding: () => void;

  beforeEach(async () => {
    await live();
    const { cluster } = fake;
    cluster.add = async () => {
      await new Promise<void>((resolve) => {
        finishAdding = resolve;
      });
      cluster.nodeIds.push("n4");
      return "n4";
    };
    cluster.inject = async (fault) => void cluster.calls.push(JSON.stringify(fault));
    cluster.heal = async () => void cluster.calls.push("heal");
  });

  const CRASH_N4 = '{"type":"crash","nodes":["n4"]}';

  async function paste(text: string): Promise<void> {
    fake.stdin.write(text);
    await settled();
  }

  async function added(): Promise<void> {
    finishAdding();
    await settled();
  }

  test.each(["\r", "\n", "\r\n"])("run in order, and each is parsed at its turn, with %j between them", async (end) => {
    await paste(`add${end}crash n4${end}heal${end}`);
    expect(above()).toMatch(/> add$/);
    await added();
    expect(fake.cluster.calls).toEqual([CRASH_N4, "heal"]);
    expect(above()).toMatch(/> add\n +n4 has caught up.*\n.*> crash n4\n +n4 has crashed.*\n.*> heal\n/);
  });

  test("run in order if the paste arrives in several chunks", async () => {
    await paste("add\r");
    await fake.advance(PASTE_GAP_MS - 1);
    await paste("crash n4\r");
    await added();
    expect(fake.cluster.calls).toEqual([CRASH_N4]);
  });

  test("include a last line that the user ends with Enter later", async () => {
    await paste("add\rcrash n4");
    await fake.advance(1_000);
    await type(ENTER);
    await added();
    expect(fake.cluster.calls).toEqual([CRASH_N4]);
  });

  test("do not delay a line that is typed or pasted later", async () => {
    await paste("add\rcrash n4\r");
    await fake.advance(PASTE_GAP_MS);
    await paste("heal\r");
    await fake.advance(PASTE_GAP_MS);
    await type("heal", ENTER);
    expect(fake.cluster.calls).toEqual(["heal", "heal"]);
    await added();
    expect(fake.cluster.calls).toEqual(["heal", "heal", CRASH_N4]);
  });

  test("are told from keys that are typed quickly", async () => {
    await type("add", ENTER, "heal", ENTER);
    expect(fake.cluster.calls).toEqual(["heal"]);
  });

  test("go on after a line that fails", async () => {
    await paste("crash n9\rheal\r");
    expect(fake.cluster.calls).toEqual(["heal"]);
  });

  test.each([
    ["Ctrl-C", [CTRL_C], ["close"]],
    ["Ctrl-C on a line with text", ["x", CTRL_C], []],
    ["quit", ["quit", ENTER], ["close"]],
  ])("are dropped and counted on %s", async (_, keys, calls) => {
    await paste("add\rcrash n1\rheal\r");
    await fake.advance(PASTE_GAP_MS);
    await type(...keys);
    await added();
    expect(fake.cluster.calls).toEqual(calls);
    expect(terminal().text()).toContain("2 pasted lines were not run");
  });

  test("run up to a pasted `quit`", async () => {
    await paste("add\rcrash n4\rquit\rheal\r");
    await added();
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual([CRASH_N4, "close"]);
  });

  test("are dropped and counted beyond the limit of the queue", async () => {
    await paste(`add\r${"#\r".repeat(WAITING_LINES_MAX - 1)}crash n4\rheal\rheal\r`);
    await added();
    expect(fake.cluster.calls).toEqual([CRASH_N4]);
    expect(above()).toContain("the last 2 pasted lines were not run");
  });
});

test("typing `quit` at the prompt exits with 0, even if a node has failed", async () => {
  await live();
  const error = { code: "STORAGE_FAILED", message: "", values: { reason: "EIO" } } as const;
  fake.emit({ type: "nodeStopped", node: "n2", error });
  await type("quit", ENTER);
  expect(await ended).toBe(0);
});

const ACTIVE = { id: 2, fault: { type: "crash", nodes: ["n2"] }, beganAtMs: 0, endsAtMs: null, hits: null } as const;

describe("graft cluster shows no prompt", () => {
  test.each<[string, Parameters<typeof live>[0]]>([
    ["if the input is not a terminal", { keyboard: false }],
    ["if the output is not a terminal", { terminal: null }],
    ["with --no-prompt", { args: ["--no-prompt"] }],
    ["with --json", { args: ["--json"] }],
    ["with --chaos", { args: ["--chaos", "gentle"] }],
  ])("%s", async (_, options) => {
    await live(options);
    expect(fake.stdin.raw).toBe(false);
    expect(fake.stdin.listenerCount("keypress")).toBe(0);
    expect(fake.stdout.text).not.toContain("> ");
  });
});

describe("the rendering of the input line", () => {
  const drawn = (text: string, caret = text.length, columns = 20) => inputLineOf({ text, caret }, columns);

  test("a Chinese character takes two columns", () => {
    expect(drawn("put 键 值").caret).toBe(2 + 9);
    expect(drawn("put 键 值", 5).caret).toBe(2 + 6);
  });

  test("a line wider than the terminal is cut so that the caret stays visible", () => {
    const long = "partition n1 n2 n3 | n4 n5 键";
    for (let caret = 0; caret <= long.length; caret += 1) {
      const shown = drawn(long, caret);
      expect(spansWidth(shown.line)).toBeLessThan(20);
      expect(shown.caret).toBeLessThan(20);
      expect(spansText(shown.line, false)).toContain(long.slice(Math.max(0, caret - 3), caret));
    }
  });

  test("pasted control characters are escaped", () => {
    expect(spansText(drawn("a\x1b[2J", 5, 40).line, false)).toBe("> a\\x1b[2J");
  });
});
