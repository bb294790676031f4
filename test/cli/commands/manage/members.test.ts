import { expect, test } from "vitest";
import type { MembersOperations, MembersTarget } from "../../../../src/cli/commands/manage/members.ts";
import { MEMBERS_COMMAND } from "../../../../src/cli/commands/manage/members.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { MemberReport } from "../../../../src/lib/raft/driver/members-report.ts";
import { runMembersCommand } from "../../commands.ts";
import { FakeStream, jsonLines } from "../../fake-environment.ts";

const MEMBERS: readonly MemberReport[] = [
  { id: "n1", role: "follower", silentMs: 312_000, behind: 9000 },
  { id: "n2", role: "leader", silentMs: 0, behind: 0 },
  { id: "node-3", role: "learner", silentMs: 80, behind: 120 },
  { id: "n4", role: "follower", silentMs: 80, behind: null },
];

async function run(args: readonly string[], changes: Partial<MembersOperations> = {}) {
  const stdout = new FakeStream();
  const stderr = new FakeStream();
  const requested: unknown[] = [];
  const targets: MembersTarget[] = [];
  let closed = 0;
  const client: MembersOperations = {
    list: async () => ({ cluster: "zy", term: 7, members: MEMBERS }),
    remove: async (id) => void requested.push(["remove", id]),
    lead: async (id) => void requested.push(["lead", id]),
    ...changes,
  };
  const connect = async (target: MembersTarget) => {
    targets.push(target);
    return {
      client,
      async close() {
        closed += 1;
      },
    };
  };
  const exitCode = await runMembersCommand({ args, env: {}, stdout, stderr, nowMs: () => 1, connect });
  expect(closed).toBe(targets.length);
  return { exitCode, out: stdout.text, err: stderr.text, requested, targets };
}

test("list shows each member's role, and whether it is silent or behind", async () => {
  const { exitCode, out } = await run(["list"]);
  expect(exitCode).toBe(0);
  expect(out).toBe(
    "n1      follower, silent for 5 m 12 s\nn2      leader\nnode-3  learner, 120 entries behind\nn4      follower\n",
  );
  const lines = jsonLines((await run(["list", "--json"])).out);
  expect(lines.slice(0, -1)).toEqual(MEMBERS.map((member) => ({ at: 1, type: "member", ...member })));
  expect(lines.at(-1)).toEqual({ at: 1, type: "members", cluster: "zy", term: 7, count: 4 });
});

test("list escapes control characters in a member's id", async () => {
  const list = async () => ({ cluster: "zy", term: 7, members: [{ ...MEMBERS[1], id: "n\x1b[2J" } as MemberReport] });
  expect((await run(["list"], { list })).out).toBe("n\\x1b[2J  leader\n");
});

test("`members remove` and `members lead` print a confirmation", async () => {
  const removed = "n1 is no longer a member\n";
  expect(await run(["remove", "n1"])).toMatchObject({ out: removed, requested: [["remove", "n1"]] });
  expect(await run(["lead"])).toMatchObject({ out: "leadership was transferred\n", requested: [["lead", null]] });
  const { out, requested } = await run(["lead", "n3", "--json"]);
  expect([jsonLines(out), requested]).toEqual([[{ at: 1, type: "lead", id: "n3" }], [["lead", "n3"]]]);
});

test("the servers, the cluster name and the timeout are passed to the client", async () => {
  const { targets } = await run(["list", "--nats", "a:1,b:2", "--name", "z", "--timeout", "2s"]);
  expect(targets).toEqual([{ servers: ["a:1", "b:2"], cluster: "z", callTimeoutMs: 2000 }]);
});

test("a refusal is printed in the requested language, and exits 1", async () => {
  const remove = () => Promise.reject(new GraftError("TOO_FEW_VOTERS", "too few", { node: "n2" }));
  const { exitCode, err, out } = await run(["remove", "n2", "--json", "--lang", "zh"], { remove });
  expect([exitCode, jsonLines(out)]).toMatchObject([1, [{ type: "error", code: "TOO_FEW_VOTERS" }]]);
  expect(err).toContain("移除 n2 之后");
});

test.each([
  ["noHeir", "leadership cannot be transferred; nothing was changed"],
  ["notTakenOver", "no other node took over leadership in time"],
  ["heirIsSilent", "n2 did not take over leadership in time"],
])("a leadership transfer that times out is reported with its reason: %s", async (reason, text) => {
  const lead = () => Promise.reject(new GraftError("TIMED_OUT", "late", { timeoutMs: 500, node: "n2", reason }));
  const { exitCode, err, out } = await run(["lead", "--json"], { lead });
  expect([exitCode, jsonLines(out)]).toMatchObject([1, [{ type: "error", code: "TIMED_OUT" }]]);
  expect(err).toContain(text);
});

test.each(["add", "join"])(
  "`members %s` does not exist, and its error explains that a node joins with graft node --join",
  async (value) => {
    const { exitCode, err, out } = await run([value, "n4", "--json"]);
    expect([exitCode, jsonLines(out)]).toMatchObject([2, [{ values: { problem: "unknownCommand", value } }]]);
    expect(err).toContain("graft node --data DIR --join");
  },
);

test.each([
  [[]],
  [["lst"]],
  [["list", "n1"]],
  [["remove"]],
  [["remove", "n.1"]],
  [["remove", "n1", "n2"]],
  [["lead", "n 1"]],
  [["lead", "n1", "--file", "f"]],
])("graft members with the invalid arguments %j exits 2 without connecting", async (args) => {
  for (const lang of ["en", "zh"]) {
    const { exitCode, err, targets } = await run(["--lang", lang, ...args]);
    expect([exitCode, targets]).toEqual([2, []]);
    expect(err).toMatch(/^graft-members: [^{}\n]+graft-members --help[^\n]*\n$/);
  }
});

test.each(["en", "zh"])("the help in %s names every command and option", async (lang) => {
  const { exitCode, out } = await run(["--lang", lang, "--help"]);
  expect(exitCode).toBe(0);
  for (const { synopsis } of MEMBERS_COMMAND.subcommands ?? []) expect(out).toContain(`  ${synopsis} `);
  for (const { name } of MEMBERS_COMMAND.flags ?? []) expect(out).toContain(`--${name}`);
  expect(out).not.toMatch(/\.help|\{/);
});

test.each(["silent", "notStored", "catchingUp"])(
  "a removal that is refused with TOO_FEW_VOTERS for the reason %s names the nodes that cause the refusal",
  async (reason) => {
    const remove = () => Promise.reject(new GraftError("TOO_FEW_VOTERS", "", { node: "n2", nodes: "n4, n5", reason }));
    for (const language of ["en", "zh"]) {
      const { err } = await run(["remove", "n2", "--lang", language], { remove });
      expect(err).toContain("n4, n5");
      expect(/try again|再试/i.test(err)).toBe(reason === "catchingUp");
    }
  },
);

test.each([
  ["list", 10_000],
  ["remove n2", 20_000],
  ["remove n2 --timeout 10s", 10_000],
])("`members %s` uses a call timeout of %d ms", async (line, callTimeoutMs) => {
  expect((await run(line.split(" "))).targets).toMatchObject([{ callTimeoutMs }]);
});
