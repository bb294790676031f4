/** What the nodes' threads print while `graft cluster` shows its live table. */
import { PassThrough } from "node:stream";
import { describe, expect, test } from "vitest";
import {
  BATCH_MS,
  CHARACTERS_PER_SECOND_MAX,
  LINES_PER_SECOND_MAX,
  PARTIAL_LINE_MS,
  type StreamName,
} from "../../../src/cli/terminal/thread-output.ts";
import { POLL_PERIOD_MS } from "../../../src/lab/console/node-watch.ts";
import { runClusterCommand } from "../commands.ts";
import { FakeEnvironment, type FakeEnvironmentOptions } from "../fake-environment.ts";
import { FakeTerminal } from "../fake-terminal.ts";

const TERMINAL = { columns: 160, rows: 20 };

let fake: FakeEnvironment;
let ended: Promise<number>;

async function live(options: FakeEnvironmentOptions = {}, prepare = (): void => {}): Promise<void> {
  fake = new FakeEnvironment({ terminal: { ...TERMINAL }, keyboard: true, env: { NO_COLOR: "1" }, ...options });
  prepare();
  ended = runClusterCommand(fake.environment);
  await fake.settle();
}

/** Returns a stream of a new thread. */
function thread(stream: StreamName = "stdout"): PassThrough {
  const source = new PassThrough();
  fake.threadOutput?.[stream]?.(source);
  return source;
}

async function elapse(ms: number): Promise<void> {
  await fake.settle();
  await fake.advance(ms);
}

function screen(): string {
  const terminal = new FakeTerminal(TERMINAL.columns);
  terminal.write(fake.stdout.text);
  return terminal.text();
}

/** Returns the lines between the first offer of the prompt and the table. */
const printed = (): string[] =>
  /start the crashed node again\n([\s\S]*?)\n?\ngraft {2}3/.exec(screen())?.[1]?.split("\n") ?? [];

describe("the output of a state machine", () => {
  test("stays above the table, and leaves the typed text alone", async () => {
    await live();
    fake.stdin.write("sta");
    thread().write("one\n\n  two\r\n");
    await elapse(3 * POLL_PERIOD_MS);
    expect(printed()).toEqual(["one", "", "  two"]);
    expect(screen().match(/NODE +ROLE/g)).toHaveLength(1);
    expect(screen()).toMatch(/\n> sta$/);
  });

  test("keeps its stream", async () => {
    await live();
    thread("stdout").write("result\n");
    thread("stderr").write("mistake\n");
    await elapse(BATCH_MS);
    expect(printed()).toEqual(["result"]);
    expect(fake.stderr.text).toBe("mistake\n");
  });

  test("is joined into whole lines for each thread, even within a character", async () => {
    await live();
    const first = thread();
    const bytes = Buffer.from("键值\n");
    first.write(bytes.subarray(0, 4));
    await elapse(PARTIAL_LINE_MS - 2 * BATCH_MS);
    thread().write("other\n");
    await fake.settle();
    first.write(bytes.subarray(4));
    await elapse(PARTIAL_LINE_MS);
    expect(printed()).toEqual(["other", "键值"]);
  });

  test("is shown without a newline when its thread exits, or after a moment", async () => {
    await live();
    thread().write("working...");
    thread().end("last words");
    await elapse(BATCH_MS);
    expect(printed()).toEqual(["last words"]);
    await elapse(PARTIAL_LINE_MS);
    expect(printed()).toEqual(["last words", "working..."]);
  });

  test("cannot move the cursor, but keeps tabs, and colours to the end of the line", async () => {
    await live();
    thread("stderr").write("a\x1b[2Ab\rc\td\n\x1b[31mred\n");
    await elapse(BATCH_MS);
    expect(fake.stderr.text).toBe("a\\x1b[2Ab\\x0dc\td\n\x1b[31mred\x1b[0m\n");
  });

  test("is dropped and counted in a flood, which hides neither the other stream nor later lines", async () => {
    await live();
    const source = thread();
    source.write("flood\n".repeat(LINES_PER_SECOND_MAX + 7));
    thread("stderr").write("mistake\n");
    await elapse(1_000);
    source.write("calm\n");
    await elapse(BATCH_MS);
    expect(printed().slice(LINES_PER_SECOND_MAX - 1)).toEqual([
      "flood",
      expect.stringContaining("dropped 7 lines of the nodes' stdout"),
      "calm",
    ]);
    expect(fake.stderr.text).toBe("mistake\n");
  });

  test("is dropped and counted if one line is too long", async () => {
    await live();
    const source = thread();
    for (const part of ["x".repeat(CHARACTERS_PER_SECOND_MAX), "x", "x", "\nshort\n"]) source.write(part);
    await elapse(1_000);
    expect(printed()).toEqual(["short", expect.stringContaining("dropped 1 line of")]);
  });

  test("is complete before the summary, and leaves no timer", async () => {
    await live();
    thread().write(`${"x".repeat(CHARACTERS_PER_SECOND_MAX + 1)}\nwhole\npartial`);
    await fake.settle();
    fake.signal("SIGINT");
    expect(await ended).toBe(0);
    expect(screen()).toMatch(/\nwhole\npartial\n.*dropped 1 line.*\n.*cluster stopped after [^\n]*$/);
    expect(fake.timersArmed).toBe(0);
  });

  test("comes before the error of a failed start", async () => {
    await live({}, () => {
      fake.start = async () => {
        thread("stderr").write("loading\n");
        await fake.settle();
        throw new Error("boom");
      };
    });
    expect(await ended).toBe(1);
    expect(fake.stderr.text).toMatch(/^loading\n.*boom/);
  });
});

describe("graft cluster leaves the threads' output alone", () => {
  test.each<[string, FakeEnvironmentOptions]>([
    ["in a pipe", { terminal: null }],
    ["with --json", { args: ["--json"] }],
    ["on a terminal that cannot move its cursor", { env: { TERM: "dumb" } }],
  ])("%s", async (_, options) => {
    await live(options);
    expect(fake.threadOutput).toBeUndefined();
  });

  test("on a redirected stderr", async () => {
    await live({}, () => {
      fake.stderr.isTTY = false;
    });
    expect(Object.keys(fake.threadOutput ?? {})).toEqual(["stdout"]);
  });
});
