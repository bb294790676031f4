/** The lessons pass on the current core, and the replay of a scenario shows what happened in its run. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { LESSONS } from "../../../scripts/lessons.mjs";
import { RecordedRun } from "../../../src/lab/dashboard/page/replay/run.ts";
import { STEP_SCREEN_MS_MAX, StepSchedule } from "../../../src/lab/dashboard/page/replay/step-schedule.ts";
import { narrationOf } from "../../../src/lab/dashboard/replay/captions.ts";
import { shownConfiguration } from "../../../src/lab/dashboard/replay/members.ts";
import { recordReplay } from "../../../src/lab/dashboard/replay/record.ts";
import { REPLAY_EVENTS_MAX } from "../../../src/lab/dashboard/replay/recorder.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";
import { recoveredLog } from "../../../src/lib/raft/core/log.ts";

const fileOf = (path: string): URL => new URL(`../../../${path}`, import.meta.url);
const read = (path: string): string => readFileSync(fileOf(path), "utf8");
const PLAIN = { withPreVotes: false, withHeartbeats: false };

async function record(text: string) {
  const scenario = parseScenario(text);
  const source = { name: "story", text, scenario, describeFailure: (language, { line }) => `${language} ${line}` };
  const { verdict, replay } = await recordReplay(source, { seed: scenario.cluster.seed ?? 1 });
  const run = new RecordedRun(replay);
  const schedules = replay.steps.map((step) => new StepSchedule(replay.transits, step, PLAIN));
  const momentsAtRest = schedules.map((schedule) => run.momentAt(schedule.momentAt(1), false));
  return { scenario, verdict, replay, schedules, momentsAtRest };
}

test("the page of the lessons has every file of examples/lessons", () => {
  expect(readdirSync(fileOf("examples/lessons")).sort()).toEqual(LESSONS.map((name) => `${name}.scenario`).sort());
});

describe.each(LESSONS)("the lesson %s", (name) => {
  const text = read(`examples/lessons/${name}.scenario`);
  const { title, captions } = narrationOf(text);

  test("passes with its own seed, and runs the same whether or not a replay is recorded", async () => {
    const { scenario, verdict, replay } = await record(text);
    expect(verdict).toMatchObject({ failure: null, warnings: [] });
    expect(verdict).toEqual(await simulateScenario(scenario, { seed: scenario.cluster.seed }));
    expect(replay.steps.map(({ caption }) => caption)).toEqual(captions.map((caption) => caption.text));
  });

  test("has its title and captions in English and Chinese, and an `expect` statement after every caption", () => {
    for (const { en, zh } of [title, ...captions.map((caption) => caption.text)]) {
      expect(en).not.toMatch(/\p{Script=Han}/u);
      expect(zh).toMatch(/\p{Script=Han}/u);
    }
    const expectations = parseScenario(text).statements.filter((one) => one.text.startsWith("expect"));
    const isChecked = ({ line }, at: number) =>
      expectations.some((one) => one.line > line && one.line < (captions[at + 1]?.line ?? Number.POSITIVE_INFINITY));
    expect(captions.filter((caption, at) => !isChecked(caption, at))).toEqual([]);
  });

  test("shows a repeated vote request only in a step whose caption explains it", async () => {
    const { replay, schedules } = await record(text);
    const requests = replay.transits.map(({ message: { kind, from, to, term } }) =>
      kind === "voteRequest" ? `${from} ${to} ${term}` : null,
    );
    const isRepeated = (id: number) => requests[id] !== null && requests.indexOf(requests[id]) < id;
    for (const [at, { caption }] of replay.steps.entries()) {
      if (!schedules[at].messageIds.some(isRepeated)) continue;
      expect(caption.en).toContain("repeat");
      expect(caption.zh).toContain("重发");
    }
  });

  test("ends by naming a section of the Raft paper, and a function that exists in the Raft core", () => {
    const { en, zh } = captions.at(-1).text;
    const [, section, functionName, path] =
      /(§[\d.]+) of the Raft paper, and (\w+) in (src\/lib\/raft\/core\/\S+)\.$/.exec(en);
    expect(read(path)).toContain(`function ${functionName}(`);
    for (const part of [section, functionName, path]) expect(zh).toContain(part);
  });
});

test.each([
  ["write", "log matching", "日志匹配"],
  ["figure-8e", "election restriction", "选举限制"],
  ["members", "joint consensus", "联合共识"],
])("the lesson %s names the rule of %s as the glossary does, in both languages", (name, english, chinese) => {
  const { captions } = narrationOf(read(`examples/lessons/${name}.scenario`));
  expect(captions.find(({ text }) => text.en.includes(english))?.text.zh).toContain(chinese);
  expect(read("docs/internals/glossary.md")).toContain(`| ${english} | ${chinese} |`);
});

test("in the lesson election, the woken leader ignores a vote request of a newer term by the rule that its caption cites", async () => {
  const { transits, steps } = (await record(read("examples/lessons/election.scenario"))).replay;
  const request = transits.find(({ message }) => message.kind === "voteRequest" && message.to === "n1");
  expect(request).toMatchObject({ message: { fields: { term: 2 } }, decision: { reason: "protectsLeader", term: 1 } });
  const { caption } = steps.findLast(({ fromMs }) => fromMs <= request.arrivedMs);
  expect(caption.en).toMatch(/vote request of term 2.*§6/);
  expect(caption.zh).toMatch(/任期 2 的投票请求.*§6/);
});

// The lessons block some pre-votes, so they would pass even if the election timer of the wrong node ran out first. This
// test checks which timers run out.
test.each([
  ["election", ["n2"]],
  ["split-vote", ["n2", "n5", "n5"]],
  ["partition", ["n4"]],
  ["reads", ["n2"]],
])("in the lesson %s, election timers run out on exactly the nodes that the captions name", async (name, nodes) => {
  const { records, steps } = (await record(read(`examples/lessons/${name}.scenario`))).replay;
  const roles = new Map<string, string>();
  const timedOut: string[] = [];
  for (const { node, view, atMs } of records) {
    if (atMs > steps[0].fromMs && view?.role === "preCandidate" && roles.get(node) !== view.role) timedOut.push(node);
    roles.set(node, view?.role);
  }
  expect(timedOut).toEqual(nodes);
});

test("the lesson split-vote shows a candidate retrying sooner than an election timeout, and names the function that sets this delay", async () => {
  const text = read("examples/lessons/split-vote.scenario");
  const { replay, scenario } = await record(text);
  const [second, third] = [2, 3].map((term) => replay.records.find(({ view }) => view?.term === term).atMs);
  expect(third - second).toBeLessThan(scenario.cluster.electionTimeoutMs[0]);
  expect(text).toContain("retryDeadlineMs");
  expect(read("src/lib/raft/core/candidate.ts")).toContain("function retryDeadlineMs(");
});

test.each(LESSONS)("in the lesson %s, each request of the client names the node that it went to", async (name) => {
  const { requests } = (await record(read(`examples/lessons/${name}.scenario`))).replay;
  expect(requests.filter(({ node }) => node === null)).toEqual([]);
});

// This is checked here, because a scenario has no statement to expect the answer to a read that an earlier line has
// sent.
test("in the lesson about reads, each read is answered in the step whose caption describes the answer", async () => {
  const { requests, steps } = (await record(read("examples/lessons/reads.scenario"))).replay;
  const stepAt = (atMs: number) => steps.findLastIndex(({ fromMs }) => fromMs < atMs) + 1;
  const reads = requests
    .filter(({ type }) => type !== "write")
    .map(({ type, node, sentMs, answer }) => [
      type,
      node,
      stepAt(sentMs),
      stepAt(answer.atMs),
      answer.value ?? answer.type,
    ]);
  expect(reads).toEqual([
    ["read", "n1", 2, 3, "1"],
    ["read", "n2", 4, 5, "1"],
    ["staleRead", "n1", 7, 7, "1"],
    ["read", "n1", 8, 9, "refused"],
    ["read", "n2", 10, 10, "2"],
  ]);
});

describe("the captions of a scenario", () => {
  const captionsOf = (text: string) => narrationOf(text).captions.map(({ line, text }) => [line, text.en, text.zh]);

  test("are taken from its blocks of comment lines, even in a file with a byte order mark and CRLF", () => {
    const text = "\uFEFF# One\r\n# two.\r\n\r\n# Three.\r\ncrash n1 # not this\r\n########\r\nheal\r\n  ＃ 四";
    expect(captionsOf(text)).toEqual([
      [1, "One two.", "One two."],
      [4, "Three.", "Three."],
      [8, "四", "四"],
    ]);
  });

  test("do not include the title, even if lines of # signs or empty comments surround it", () => {
    const text = "########\n#\n## Title\n########\ncluster of 3\n# One.\nheal\n## Two.";
    expect(narrationOf(text).title.en).toBe("Title");
    expect(captionsOf(text).map(([, en]) => en)).toEqual(["One.", "Two."]);
  });

  test("take their Chinese text from the `zh:` lines, which are joined without a space", () => {
    const text = "## Title\n## zh: 标题\n# Hello.\n# zh: 你好，\n# zh：世界\n# zh: 和\n# zh: n1";
    expect(narrationOf(text).title).toEqual({ en: "Title", zh: "标题" });
    expect(captionsOf(text)).toEqual([[3, "Hello.", "你好，世界和 n1"]]);
  });
});

describe("the replay of a scenario", () => {
  const START = "cluster of 3, lease none\nwait n1 commit 1\nwait all applied\nwait 10ms\n";

  test("shows the wait of an `after` statement in the same step as the statement, and starts at the first caption", async () => {
    const { replay } = await record(`${START}# a\nwait 100ms\n# b\nafter 2100ms crash n2\n# c`);
    expect(replay.steps.map(({ fromMs, untilMs }) => Math.round(untilMs - fromMs))).toEqual([100, 2000, 0]);
    expect(replay.steps[0].fromMs).toBeGreaterThan(10);
  });

  test.each(["docs", "docs/zh"])("from the reference in %s has a title and two steps", async (folder) => {
    const { replay } = await record(/^```\n(## [\s\S]*?)^```$/m.exec(read(`${folder}/reference/scenarios.md`))[1]);
    expect(replay).toMatchObject({ title: { en: "A crash" }, steps: { length: 2 }, failure: null });
  });

  test("without comments has a single step, which begins at time 0", async () => {
    expect((await record(START)).replay.steps).toMatchObject([{ caption: null, fromMs: 0 }]);
  });

  test("whose only comment is on its last line shows the whole run as a first step without a caption", async () => {
    const { steps } = (await record(`${START}# The end.`)).replay;
    expect(steps).toMatchObject([{ caption: null, fromMs: 0 }, { caption: { en: "The end." } }]);
  });

  test("that fails ends with the step of the failure", async () => {
    const { replay, momentsAtRest } = await record(`${START}# a\n\n# b\ncrash n2\nexpect n2 running\n# c\nheal`);
    expect(replay.steps.map(({ caption }) => caption.en)).toEqual(["a", "b"]);
    expect(replay.failure).toEqual({ en: "en 9", zh: "zh 9" });
    expect(momentsAtRest.map(({ nodes }) => nodes[1].isDown)).toEqual([false, true]);
  });

  test("keeps showing a held-back message on its link until the message is delivered or dropped", async () => {
    const { schedules } = await record(
      `${START}# held\nhold AppendEntries\nbegin write x = 1 on n1\nwait 10ms\n# still held\nwait 1ms
      # one dropped\ndrop held any to n3\n# one on its way\ndeliver held any to n2\n# arrived\nwait 10ms`,
    );
    const atRest = schedules.map((one) => one.messagesAt(1).map(({ message, state }) => `${message.to} ${state}`));
    expect(atRest.map((messages) => messages.sort())).toEqual([
      ["n2 held", "n3 held"],
      ["n2 held", "n3 held"],
      ["n2 held"],
      ["n2 resting"],
      [],
    ]);
  });

  test("shows a reply only after its request has arrived, and a message to a crashed node as lost", async () => {
    const { schedules } = await record(`${START}# a\ncrash n3\nwrite x = 1 on n1\nwait 10ms`);
    const frames = Array.from({ length: 100 }, (_, at) =>
      schedules[0].messagesAt(at / 100).map(({ message, state }) => `${message.kind} to ${message.to} ${state}`),
    );
    const pictures = frames.map(String).filter((one, at, all) => one !== "" && one !== all[at - 1]);
    expect(pictures).toEqual([
      "client to n1 moving",
      "appendEntries to n2 moving,appendEntries to n3 lost",
      "appendEntries to n2 moving",
      "appendAck to n1 moving",
      "client to (client) moving",
    ]);
  });

  test("shows a write to a crashed node as lost, and no answer from that node", async () => {
    const { replay } = await record(`${START}# a\ncrash n1\ntry write x = 1 on n1\nwait 10ms`);
    const writes = replay.transits.filter(({ message }) => message.kind === "client");
    expect(writes.map(({ message, arrivedMs }) => [message.to, arrivedMs])).toEqual([["n1", undefined]]);
    expect(replay.requests).toMatchObject([{ answer: { type: "refused" } }]);
  });

  test("names the node that leads as the receiver of a change of the members, even beside an old leader", async () => {
    const { replay, momentsAtRest } = await record(`${START}# a\nadd n4\npause n1 for 20s\nwait 10s\n# b\nremove n1`);
    const successor = momentsAtRest[0].nodes.find(({ id, view }) => id !== "n1" && view.role === "leader");
    expect(replay.requests.map(({ type, node }) => [type, node])).toEqual([
      ["add", "n1"],
      ["remove", successor.id],
    ]);
  });

  test("shows a read with its value, and leaves out the reads that `expect` statements make", async () => {
    const { replay } = await record(
      `${START}# a\nget x\nput x 1\nafter 1ms expect read x = 1\nexpect no acknowledged write lost\nread x from n1 stale`,
    );
    expect(replay.requests.map(({ type, answer }) => [type, answer.value])).toEqual([
      ["read", null],
      ["write", undefined],
      ["staleRead", "1"],
    ]);
  });

  test.each([
    ["add n4", "learner n4, joint, voter n4", []],
    ["partition n1 | n2 n3\nbegin add n4\nwait 4s\nexpect leader != n1", "learner n4", []],
    ["remove n2", "check, joint, removed n2", ["n2"]],
    ["remove n1", "check, joint, removed n1", ["n1"]],
    ["remove n2\nrestart n1 n3\nwait leader", "check, joint, removed n2", ["n2"]],
    ["wipe n3\nreplace n3", "check, joint, learner n3, joint, voter n3", []],
  ])(
    "labels each configuration entry and marks the removed nodes after the statements %j",
    async (statements, changes, removed) => {
      const { verdict, replay, momentsAtRest } = await record(`${START}# a\n${statements}`);
      expect(verdict.failure).toBeNull();
      const shown = replay.entries.flatMap(({ configuration }) => configuration?.change ?? []);
      expect(shown.map((change) => Object.values(change).join(" ")).join(", ")).toBe(changes);
      expect(momentsAtRest[0].nodes.filter(({ isRemoved }) => isRemoved).map(({ id }) => id)).toEqual(removed);
    },
  );

  test('labels a configuration entry "settings" if it changes the feature level, and "check" if it changes nothing', () => {
    const configuration = { voters: [{ id: "n1", incarnation: "a" }], outgoing: [], learners: [], leaseMs: 0 };
    const log = recoveredLog({ index: 1, term: 1 }, configuration, []);
    const changeTo = (next) => shownConfiguration({ index: 2, configuration: next }, log).change.type;
    expect([changeTo(configuration), changeTo({ ...configuration, featureLevel: 2 })]).toEqual(["check", "settings"]);
  });

  test("hides heartbeats, except one whose response makes the leader resend missing entries", async () => {
    const { schedules } = await record(`${START}isolate n3\nwrite x = 1 on n1\nwait 150ms\n# a\nheal\nwait 500ms`);
    const messages = Array.from({ length: 300 }, (_, at) => schedules[0].messagesAt(at / 300)).flat();
    const answers = messages.filter(({ message }) => message.kind === "heartbeatAck");
    expect([...new Map(answers.map(({ id, message }) => [id, message.from])).values()]).toEqual(["n3"]);
  });

  test("shows a fault as active from its statement until it is healed, resumed or expired", async () => {
    const { momentsAtRest } = await record(
      `${START}# a\nisolate n3\npause n2 n3\n# b\nresume n2\n# c\nheal\ncut n1 > n2 for 5ms\n# d\nwait 10ms\nwipe n3`,
    );
    expect(momentsAtRest.map(({ faults }) => faults.map(({ kind, nodes }) => `${kind} ${nodes}`.trim()))).toEqual([
      ["isolate n3", "pause n2", "pause n3"],
      ["isolate n3", "pause n3"],
      ["pause n3", "cut"],
      [],
    ]);
    expect(momentsAtRest[3].nodes[2]).toMatchObject({ isDown: true, view: { last: 0 } });
  });

  test.each([
    ["a pause that a restart has ended", "crash n2\npause n2\nrestart n2\nwait n2 follower"],
    ["a hidden slow disk whose time is over", "disk n2 slow 200ms for 2ms\ndisk n2 slow 10ms for 5ms\nwait 10ms"],
  ])("shows no active fault for %s", async (_, statements) => {
    const { verdict, momentsAtRest } = await record(`${START}# a\n${statements}`);
    expect([verdict.failure, momentsAtRest[0].faults]).toEqual([null, []]);
  });

  test("shows a slow-disk fault as active again once a shorter slow-disk fault on the same node has ended", async () => {
    const { momentsAtRest } = await record(
      `${START}# a\ndisk n2 slow 200ms\nwait 1ms\ndisk n2 slow 10ms for 5ms\nwait 1ms\n# b\nwait 10ms`,
    );
    expect(momentsAtRest.map(({ faults }) => faults.map(({ statement }) => statement))).toEqual([
      ["disk n2 slow 10ms"],
      ["disk n2 slow 200ms"],
    ]);
  });

  test("shows pre-votes and pre-candidates only if the reader turns them on", async () => {
    const { replay } = await record(`${START}# a\nisolate n3\nwait n3 candidate\nwait 10ms`);
    const [step] = replay.steps;
    const shown = (withPreVotes: boolean) => {
      const schedule = new StepSchedule(replay.transits, step, { ...PLAIN, withPreVotes });
      const messages = Array.from({ length: 200 }, (_, at) => schedule.messagesAt(at / 200)).flat();
      const { role } = new RecordedRun(replay).momentAt(step.untilMs, withPreVotes).nodes[2].view;
      return [role, messages.some(({ message }) => message.kind === "preVoteRequest")];
    };
    expect(shown(false)).toEqual(["follower", false]);
    expect(shown(true)).toEqual(["preCandidate", true]);
  });

  test("that runs for minutes is cut off at a size limit, while the scenario itself runs to its end", async () => {
    const { replay, verdict, schedules } = await record("cluster of 9\n# a\nwait 3m\n# b\nexpect no leader");
    expect(replay).toMatchObject({ isCutShort: true, steps: [{ caption: { en: "a" } }] });
    expect(replay.records.length + replay.transits.length).toBeLessThan(REPLAY_EVENTS_MAX + 9);
    expect(new Set(replay.records.map(({ atMs }) => atMs)).size).toBe(replay.records.length);
    expect(schedules[0].duration).toBe(STEP_SCREEN_MS_MAX);
    expect(verdict.failure).toMatchObject({ line: 5 });
  });
});

describe("the key-value state that a replay shows for a node", () => {
  const START = "cluster of 3, lease none\nwait n1 commit 1\nwait all applied\nwait 10ms\n";

  /** Returns what each step shows of `node`: its newest keys, their total number, and the end of its snapshot. */
  async function statesOf(node: string, statements: string): Promise<string[]> {
    const { verdict, replay } = await record(START + statements);
    expect(verdict.failure).toBeNull();
    const run = new RecordedRun(replay);
    return replay.steps.map(({ untilMs }) => {
      const { keys, snapshot } = run.stateAt(node, untilMs);
      const pairs = keys?.newest.map(({ key, value }) => `${key}=${value}`) ?? [];
      const end = snapshot === null ? [] : [`snapshot ${snapshot.index}/${snapshot.term}`];
      return [...pairs, keys === null ? "down" : `(${keys.count})`, ...end].join(" ");
    });
  }

  test("has a write only once the node has applied it, and ignores a compare-and-set that has failed", async () => {
    const statements = `# a\nhold Heartbeat\nwrite x = 1 on n1\nexpect n2 has entry 2\n# b\nrelease\nwait all applied
      # c\ntry cas x 5 -> 6\nwait all applied\n# d\ncas x 1 -> 2\nwait all applied\n# e\ndelete x\nwait all applied`;
    expect(await statesOf("n2", statements)).toEqual(["(0)", "x=1 (1)", "x=1 (1)", "x=2 (1)", "(0)"]);
  });

  test("disappears when the node crashes, and comes back from the node's snapshot when it restarts", async () => {
    const statements = `# a\nwrite x = 1 on n1\nwait all applied\nsnapshot n2\nwrite x = 2 on n1\nwait all applied
      # b\ncrash n2\n# c\nhold any to n2\nrestart n2\nwait n2 follower\nwait 10ms\n# d\nrelease\nwait all applied\n# e\nwipe n2`;
    expect(await statesOf("n2", statements)).toEqual([
      "x=2 (1) snapshot 2/1",
      "down snapshot 2/1",
      "x=1 (1) snapshot 2/1",
      "x=2 (1) snapshot 2/1",
      "down",
    ]);
  });

  test("lists the four most recently written keys that still exist", async () => {
    const writes = [..."edcba"].map((key) => `write ${key} = 1 on n1`).join("\n");
    const statements = `# a\nwrite 60 keys\n${writes}\n# b\nwrite e = 2 on n1\n# c\ndelete a`;
    expect(await statesOf("n1", statements)).toEqual([
      "a=1 b=1 c=1 d=1 (65)",
      "e=2 a=1 b=1 c=1 (65)",
      "e=2 b=1 c=1 d=1 (64)",
    ]);
  });

  test("shortens a long key to its end and a long value to its beginning, without splitting a character", async () => {
    const states = await statesOf("n1", `# a\nwrite "users/profiles/1001" = "${"😀".repeat(100)}" on n1`);
    expect(states).toEqual([`…/profiles/1001=${"😀".repeat(14)}… (1)`]);
  });
});
