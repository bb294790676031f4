/** `graft cluster` runs the lines of a pipe or a file. The process and the cluster are fakes. */
import { expect, test } from "vitest";
import { LINE_LENGTH_MAX, scriptLines } from "../../../src/cli/terminal/script-lines.ts";
import { runClusterCommand } from "../commands.ts";
import { CHAOS_REPORT, FakeEnvironment, type FakeEnvironmentOptions } from "../fake-environment.ts";

/** The store answers at once, unless a test replaces `client.put`. */
function prepared(options: FakeEnvironmentOptions = {}) {
  const fake = new FakeEnvironment({ pipe: true, ...options });
  const values = new Map<string, Uint8Array>();
  const client = {
    put: async (key, value) => values.set(key, value).size,
    get: async (key) => (values.has(key) ? { value: values.get(key), revision: 7 } : null),
  };
  fake.cluster.keyValue = async () => ({ client, close: async () => undefined }) as never;
  const echoes = () => [...fake.stdout.text.matchAll(/ {2}> (.*)/g)].map(([, line]) => line);
  return { fake, client, values, echoes, run: () => runClusterCommand(fake.environment) };
}

async function played(input: string | Buffer, options?: FakeEnvironmentOptions) {
  const { fake, run, ...rest } = prepared(options);
  fake.stdin.end(input);
  return { code: await run(), out: fake.stdout.text, err: fake.stderr.text, ...rest };
}

async function settled(fake: FakeEnvironment): Promise<void> {
  for (let turn = 0; turn < 20; turn += 1) await fake.settle();
}

test("each line is printed with its answer, and a terminal gets no live table", async () => {
  const { code, out } = await played("put a 1\n\n# a comment\nget a\nquit", { terminal: { columns: 90, rows: 30 } });
  expect(code).toBe(0);
  expect(out).toMatch(/> put a 1\n +a = 1, revision 1\n.*> get a\n +a = 1, revision 7\n.*> quit\n/);
  expect(out).not.toMatch(/NODE|\p{Cc}\[/u);
});

test("the first line waits for a leader, and each later one, also quit, for the answer before it", async () => {
  const { fake, client, echoes, run } = prepared();
  let answer = (_revision: number) => {};
  client.put = () => new Promise((resolve) => (answer = resolve));
  fake.cluster.leader = null;
  const ended = run();
  fake.stdin.write("put a 1\n");
  await settled(fake);
  expect(echoes()).toEqual([]);
  fake.emit({ type: "leaderChange", node: "n1", term: 1 });
  await settled(fake);
  fake.stdin.write("quit\n");
  await fake.advance(10_000);
  await settled(fake);
  expect(echoes()).toEqual(["put a 1"]);
  answer(1);
  expect([await ended, echoes()]).toEqual([0, ["put a 1", "quit"]]);
});

test("the end of the input does not stop the cluster", async () => {
  const { fake, echoes, run } = prepared();
  fake.stdin.end("put a 1\n");
  const ended = run();
  await settled(fake);
  expect([echoes(), fake.cluster.calls]).toEqual([["put a 1"], []]);
  fake.signal("SIGTERM");
  expect(await ended).toBe(0);
});

test("a pipe that stays open and silent does not delay the exit", async () => {
  const { fake, run } = prepared({ args: ["--duration", "1s"] });
  const ended = run();
  await settled(fake);
  await fake.advance(1000);
  expect([await ended, fake.stderr.text]).toEqual([0, ""]);
});

test.each<[string, string | Buffer, string]>([
  ["an unknown command", "crsh leader", "line 3 of the input was not understood: crsh leader"],
  ["an unknown node", "crash n9", "line 3 of the input was not understood: crash n9"],
  ["too long", `put b ${"x".repeat(LINE_LENGTH_MAX)}`, "line 3 of the input was not run, because it has more than"],
  ["not UTF-8", Buffer.from("put b café", "latin1"), "line 3 of the input was not run, because it is not text"],
])("a line that is not understood (%s) is named, the rest runs, and the exit code is 1", async (_, line, message) => {
  const parts = ["# first\r\n\r\n", line, "\r\nput a 1\r\nquit\r\n"];
  const { code, err, values } = await played(Buffer.concat(parts.map((part) => Buffer.from(part))));
  expect([code, err, [...values.keys()]]).toEqual([1, expect.stringContaining(message), ["a"]]);
});

test("a command that is understood and fails leaves the exit code at 0", async () => {
  const { code, out } = await played("heal #5\nquit\n");
  expect([code, out]).toEqual([0, expect.stringContaining("no fault #5 is active")]);
});

test("the first line that is left when the cluster stops is named", async () => {
  const { code, err, values } = await played("quit\n\n# next\nput a 1");
  expect([code, err, values.size]).toEqual([0, expect.stringContaining("stops before line 4 of the input"), 0]);
});

test("a script may be longer than a paste", async () => {
  const { code, echoes } = await played(`${"get a\n".repeat(10_500)}quit\n`);
  expect([code, echoes().length]).toEqual([0, 10_501]);
});

test.each([["--no-prompt"], ["--json"], ["--chaos", "gentle"]])("with %s, nothing is read", async (...args) => {
  const { fake, run } = prepared({ args });
  fake.cluster.chaos = async () => CHAOS_REPORT;
  fake.stdin.write("put a 1\n");
  const ended = run();
  await settled(fake);
  fake.signal("SIGTERM");
  expect([await ended, String(fake.stdin.read())]).toEqual([0, "put a 1\n"]);
});

test.each([
  ["put a 1", 1, ["close"]],
  ["disk all fails fsync force", 0, []],
])("if all nodes fail after %j, the run ends as a failure only without a fault", async (line, code, calls) => {
  const { fake, run } = prepared();
  fake.stdin.end(line);
  const ended = run();
  await settled(fake);
  const error = { code: "DISK_FAILED", message: "EIO", values: {} };
  for (const node of fake.cluster.nodeIds) fake.emit({ type: "nodeStopped", node, error } as never);
  await settled(fake);
  expect(fake.cluster.calls).toEqual(calls);
  fake.signal("SIGTERM");
  expect(await ended).toBe(code);
});

test("chaos that a line has started makes the exit code 1 if it finds a violation", async () => {
  const { fake, run } = prepared();
  fake.cluster.chaos = async () => ({ ...CHAOS_REPORT, verdict: "violated" }) as never;
  fake.stdin.end("chaos on gentle\nquit\n");
  expect(await run()).toBe(1);
});

test("`heal #2` ends that fault and no other", async () => {
  const { fake, run } = prepared();
  const fault = { type: "isolate", nodes: ["n2"] } as const;
  fake.cluster.faults = [1, 2, 3].map((id) => ({ id, fault, beganAtMs: 0, endsAtMs: null, hits: 0 }));
  fake.cluster.endFault = async ({ id }) => void fake.cluster.calls.push(`end ${id}`);
  fake.cluster.heal = async () => void fake.cluster.calls.push("heal");
  fake.stdin.end("heal #2\nquit\n");
  await run();
  expect(fake.cluster.calls).toEqual(["end 2", "close"]);
  expect(fake.stdout.text).toContain("healed #2 isolate n2");
});

test("`why` waits for the explanation of the latest election, but not for ever", async () => {
  const { fake, run } = prepared();
  const evidence = { silenceMs: null, hint: null };
  const why = (leader, term) => ({ leader, term, cause: "unknown", blamed: [], forMs: null, final: true, evidence });
  fake.cluster.whys = [why("n1", 1)] as never;
  const ended = run();
  await settled(fake);
  fake.emit({ type: "leaderChange", node: "n1", term: 2 });
  fake.stdin.write("why all\n");
  await settled(fake);
  fake.cluster.whys = [why("n1", 2)] as never;
  await fake.advance(100);
  expect(fake.stdout.take()).toMatch(/> why all\n +n1 leads term 2: /);
  fake.cluster.leader = null;
  fake.stdin.write("why all\nquit\n");
  await settled(fake);
  await fake.advance(1400);
  expect(fake.stdout.text).toMatch(/> why all\n$/);
  await fake.advance(200);
  expect(await ended).toBe(0);
});

test("an answer marks a key and a value that it has cut, and gives the size of the value", async () => {
  const key = "k".repeat(900);
  const { out } = await played(
    `put ${key} ${"值".repeat(300)}\nget ${key}\nget ${key}x\nput a ${"v".repeat(200)}\nquit`,
  );
  expect(out.match(/^ +k{80}… = 值{100}… \(900 bytes in all\), revision/gm)).toHaveLength(2);
  expect(out).toMatch(/^ +a = v{200}, revision/m);
  expect(out).not.toMatch(/^[^>\n]*k{81}/m);
});

test.each([
  ["UTF-8", Buffer.from("\uFEFFa 键\r\n\nb\rc\r\r\nd\r")],
  ["UTF-16", Buffer.from("\uFEFFa 键\r\n\nb\rc\r\r\nd\r", "utf16le")],
])("the lines of a script in %s do not depend on how its bytes arrive", async (_, bytes) => {
  for (const size of [1, 2, 3, bytes.length]) {
    async function* chunks() {
      for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
    }
    const lines = [];
    for await (const batch of scriptLines(chunks()))
      lines.push(...batch.map(({ number, text }) => `${number} ${text}`));
    expect(lines).toEqual(["1 a 键", "2 ", "3 b", "4 c", "5 d"]);
  }
});
