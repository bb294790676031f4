/** The warnings of `graft status` show the figures that the nodes have sent, in both languages. */
import { expect, onTestFinished, test, vi } from "vitest";
import { statusLines } from "../../../src/cli/terminal/status-lines.ts";
import { badNewsOf } from "../../../src/cli/terminal/status-warnings.ts";
import { formatTimeWithZone } from "../../../src/i18n/format.ts";
import { alarmText } from "../../../src/i18n/status-messages.ts";
import type { ApplicationFindings, LongWait } from "../../../src/lib/operations/application/findings.ts";
import type { ClusterStatus } from "../../../src/lib/operations/operator/cluster-status.ts";
import { encodeStatus, type NodeStatus, statusFrom } from "../../../src/lib/operations/operator/node-status.ts";
import { successorId } from "../../../src/lib/wire/lineage.ts";
import { judged, statusOf } from "../../lib/operations/operator/statuses.ts";

const HEALTHY = judged(["n1", "n2", "n3"].map((id) => statusOf(id)));
const withFindings = (application: ApplicationFindings): ClusterStatus => ({ ...HEALTHY, application });
const essenceOfFindings = (status: ClusterStatus) => badNewsOf(status, "en").essence;
const one = <Item>(item: Item) => ({ count: 1, items: [item] });

/** Returns the lines after the first that a cluster without any trouble does not have. */
const addedLines = (status: ClusterStatus, language: "en" | "zh" = "en"): string[] =>
  statusLines(status, language)
    .slice(1)
    .filter((line) => !statusLines({ ...HEALTHY, clusterId: status.clusterId }, language).includes(line));

const WAIT: LongWait = {
  namespace: "default",
  name: "orders",
  kind: "lock",
  waiters: 3,
  wait: { ageMs: 12_000, mayBeOlder: false },
  holders: 1,
  holder: { client: "web-1", ageMs: 65_000, mayBeOlder: false },
};
const LIMIT = {
  namespace: "shop",
  limit: "holders",
  used: 100,
  allowed: 100,
  client: "hog",
  usedByClient: 97,
} as const;
const EXPIRY = { namespace: "default", client: "web-2", ttlMs: 5000, agoMs: 42_000 };

test.each<[string, ApplicationFindings, string, RegExp]>([
  [
    "a reached limit",
    { limits: one(LIMIT) },
    'WARNING: in the namespace shop, the limit holders is reached: 100 of 100. The client "hog" uses most: 97. Look for a leak, or run: graft limits set --namespace shop holders=VALUE',
    /shop.*holders 已用满：已用 100，上限 100.*"hog".*97/,
  ],
  [
    "a limit on watches",
    { limits: one({ ...LIMIT, limit: "watchers", used: 98, watched: "config/" }) },
    'the limit watchers is nearly reached: 98 of 100. The client "hog" uses most: 97, for example to watch "config/".',
    /即将用满：已用 98，上限 100.*97.*"config\/"/,
  ],
  [
    "a long wait",
    { longWaits: { count: 3, items: [WAIT] } },
    'WARNING: 3 requests wait for the lock "orders", the oldest for 12.0 s. The client "web-1" has held it for 1 m 05 s.\n2 more such locks have waiters.',
    /3 个请求.*"orders".*12\.0 s.*"web-1".*1 分 5 秒.*\n另有 2 个这样的锁/,
  ],
  [
    "a long wait for a semaphore, whose age is a lower bound",
    { longWaits: one({ ...WAIT, holders: 4, wait: { ageMs: 12_000, mayBeOlder: true } }) },
    'the oldest for at least 12.0 s. It has 4 holders, and the client "web-1" has held it longest, for 1 m 05 s.',
    /12\.0 s 以上.*4 个持有者/,
  ],
  [
    "a long wait after a restore",
    { longWaits: one({ ...WAIT, kind: "once", waiters: 1, holders: 0, holder: null }) },
    '1 call waits for the once "orders", the oldest for 12.0 s. The cluster was restored',
    /1 个调用.*恢复/,
  ],
  [
    "an expired lease",
    { expiredLeases: one({ ...EXPIRY, held: 5, names: ["a", "b", "c"], ephemeralKeys: 2 }) },
    'WARNING: the lease of the client "web-2" expired 42.0 s ago (TTL 5.0 s). The client lost "a", "b", "c" and 2 more, 2 ephemeral keys.',
    /"web-2".*42\.0 s 前过期.*5\.0 s.*"a"、"b"、"c"，另有 2 个、2 个临时键/,
  ],
  [
    "the paused schedules",
    {
      pausedSchedules: {
        count: 7,
        items: [
          { namespace: "default", name: "report" },
          { namespace: "shop", name: "sync" },
        ],
      },
    },
    'WARNING: 7 schedules are paused: "report", "sync" (namespace shop) and 5 more',
    /7 个定时任务已暂停："report"、"sync"（命名空间 shop），另有 5 个/,
  ],
  [
    "a run in the future",
    { futureRuns: one({ namespace: "default", name: "report", runner: "web-3", dueMs: 1e12, aheadMs: 7_200_000 }) },
    `the last run of the schedule "report" was for ${formatTimeWithZone(1e12)}, which is 2 h 00 m in the future, and no tick runs until then. Compare the clock of its replica "web-3"`,
    /"report".*2 小时.*"web-3"/,
  ],
  [
    "a schedule whose runs outlast its interval",
    { overruns: { count: 2, items: [{ namespace: "default", name: "report", runMs: 2500, skipped: 14 }] } },
    'the runs of the schedule "report" outlast its interval: the last one took 2.5 s. It has skipped 14 ticks in all',
    /"report".*2\.5 s.*14 个触发点.*\n另有 1 个定时任务/,
  ],
])("status names %s", (_, application, english, chinese) => {
  expect(addedLines(withFindings(application)).join("\n")).toContain(english);
  expect(addedLines(withFindings(application), "zh").join("\n")).toMatch(chinese);
  expect(essenceOfFindings(withFindings(application))).not.toEqual(essenceOfFindings(HEALTHY));
});

test("status names an unanswered request", () => {
  const status = withFindings({ areClientsUnknown: true });
  expect(addedLines(status).join("\n")).toContain("Locks, leases and limits: unknown.");
  expect(addedLines(status, "zh").join("\n")).toMatch(/未知/);
});

test("a name that a client has chosen cannot move the cursor or begin a line", () => {
  const [line, ...more] = addedLines(withFindings({ longWaits: one({ ...WAIT, name: "\x1b[2J\n\x9bALARM" }) }));
  expect(line).not.toMatch(/\p{Cc}/u);
  expect(more).toEqual([]);
});

test("status --watch does not print again when only the age of a wait has changed", () => {
  const later = { ...WAIT, waiters: 4, wait: { ageMs: 13_000, mayBeOlder: false } };
  const [before, after] = [WAIT, later].map((wait) => essenceOfFindings(withFindings({ longWaits: one(wait) })));
  expect(after).toEqual(before);
});

const asReceived = (status: NodeStatus): NodeStatus => statusFrom(encodeStatus(status)) ?? expect.unreachable();

test("a node that is short of CPU is named, and the cluster stays healthy", () => {
  const short = asReceived(statusOf("n2", {}, { cpuShortage: { waitedPercent: 61, windowMs: 10_000 } }));
  const status = judged([statusOf("n1"), short, statusOf("n3")]);
  expect(status.state).toBe("healthy");
  expect(addedLines(status)).toEqual([
    expect.stringMatching(/^WARNING: n2 is short of CPU: .* 61% of the last 10\.0 s/),
  ]);
  expect(addedLines(status, "zh")).toEqual([expect.stringMatching(/n2 的 CPU 不足.*10\.0 s.*61%/)]);
});

test("a slow handler is named in place of the CPU, and the cluster stays healthy", () => {
  const slowHandler = { kind: "query", name: "total", waitedPercent: 61, windowMs: 10_000 } as const;
  const status = judged([asReceived(statusOf("n1", {}, { slowHandler })), statusOf("n2"), statusOf("n3")]);
  expect(status.state).toBe("healthy");
  expect(addedLines(status)).toEqual([expect.stringMatching(/^WARNING: .* n1 .* 61% .*10\.0 s.* the query "total"/)]);
  expect(addedLines(status, "zh")).toEqual([expect.stringMatching(/10\.0 s.*n1.*61%.*查询 "total"/)]);
  expect(essenceOfFindings(status)).not.toEqual(essenceOfFindings(HEALTHY));
});

test.each([
  ["diskSlow", { syncMs: 800 }],
  ["leaseTooShort", { roundTripMs: 800 }],
] as const)("the alarm %s names a handler in place of the CPU and the connection", (type, time) => {
  const values = { ...time, handler: "earn", handlerKind: "command", waitedPercent: 70 };
  const alarm = { type, node: "n1", message: "", values };
  expect(alarmText(alarm, "en")).toMatch(/^(?!.*(CPU|connection)).*800 ms.*70%.*the command "earn"/);
  expect(alarmText(alarm, "zh")).toMatch(/^(?!.*(CPU|连接)).*800 ms.*70%.*命令 "earn"/);
});

const EARN = { kind: "command", name: "earn", waitedPercent: 90, windowMs: 10_000 } as const;
const BY_EARN = { handler: "earn", handlerKind: "command", waitedPercent: 90 };
const alarmOf = (type: string, values: object, node = "n1") => ({ type, node, message: "", values }) as never;
const QUEUED = [alarmOf("commandsQueued", { waitMs: 3000 }), alarmOf("readsQueued", { waitMs: 500 })];
const VICTIMS: ApplicationFindings = {
  longWaits: { count: 3, items: [WAIT] },
  expiredLeases: one({ ...EXPIRY, held: 1, names: ["a"], ephemeralKeys: 0 }),
  overruns: one({ namespace: "default", name: "report", runMs: 2500, skipped: 14 }),
};
const withLeader = (more: Partial<NodeStatus>, application = VICTIMS): ClusterStatus => ({
  ...judged([statusOf("n1", {}, more), statusOf("n2"), statusOf("n3")]),
  application,
});

test.each([
  [
    "two alarms",
    [alarmOf("diskSlow", { syncMs: 800, ...BY_EARN }), alarmOf("leaseTooShort", { roundTripMs: 800, ...BY_EARN })],
  ],
  ["only a warning", []],
])("a handler that %s names is the one finding, and counts as the alarm of what waits for it", (_, alarms) => {
  const status = withLeader({ slowHandler: EARN, alarms: [...alarms, ...QUEUED] });
  expect(badNewsOf(status, "en")).toMatchObject({
    alarms: [expect.stringMatching(/^ALARM: .*the command "earn"/)],
    warnings: [],
    notes: [expect.stringMatching(/^5 findings are not listed/)],
    counts: "1 alarm",
  });
  expect(status.alarms).toHaveLength(alarms.length + QUEUED.length);
});

test("status --watch does not print again when only the victims of a named handler change", () => {
  const [before, after] = [{ overruns: VICTIMS.overruns }, VICTIMS].map((application) =>
    withLeader({ slowHandler: EARN }, application),
  );
  expect(essenceOfFindings(after)).toEqual(essenceOfFindings(before));
});

test("a named handler hides no slow disk, no reached limit, and no alarm of another node", () => {
  const alarms = [alarmOf("diskSlow", { syncMs: 800, cause: "disk" }), alarmOf("readsQueued", { waitMs: 500 }, "n2")];
  const status = withLeader({ slowHandler: EARN, alarms }, { limits: one(LIMIT) });
  expect(badNewsOf(status, "en").counts).toBe("2 alarms and 2 warnings");
});

test("without a named handler, everything that waits is shown", () => {
  expect(badNewsOf(withLeader({ alarms: QUEUED }), "en").counts).toBe("2 alarms and 5 warnings");
});

/** n3 does not answer, and the leader has not heard from it for 125 s. */
function withN3Down(n3: object, more: Partial<NodeStatus> = {}): ClusterStatus {
  const members = [
    { id: "n1", role: "leader", silentMs: 0, behind: 0, replaying: false },
    { id: "n3", role: "follower", silentMs: 125_000, replaying: false, ...n3 },
  ];
  const answers = { members: { term: 2, members } as never, waitedMs: 1000, membersAtMs: 1e12 };
  return judged([asReceived(statusOf("n1", {}, more)), statusOf("n2")], answers);
}

test.each([
  ["has answered this leader", { behind: 4, appliedIndex: 6 }, "SINCE, which is 2 m 05 s ago"],
  ["has never answered this leader", { behind: null }, "SINCE or earlier, which is at least 2 m 05 s ago"],
])("status says since when a member is down that %s", (_, n3, english) => {
  const since = formatTimeWithZone(1e12 - 125_000);
  expect(addedLines(withN3Down(n3))).toContainEqual(expect.stringContaining(english.replace("SINCE", since)));
  expect(addedLines(withN3Down(n3), "zh")).toContainEqual(expect.stringContaining(`自 ${since} 起`));
});

test("status names the typed commands that a member holds up while it is down", () => {
  const heldCommands = ["n2", "n3"].map((node) => ({ node, names: ["refund", "swap"], count: 3 }));
  const status = withN3Down({ behind: 4 }, { machine: { logs: "outcomes", bytes: 2, heldCommands } });
  expect(addedLines(status).filter((line) => line.includes("holds up"))).toEqual([
    'n3 holds up the commands "refund", "swap" and 1 more. Start it with a state machine that has them, or remove it.',
  ]);
  expect(addedLines(status, "zh")).toContainEqual(expect.stringMatching(/^n3 使以下命令.*"refund"、"swap"/));
});

test.each([
  [-480, "2001-09-09 09:46:40.000+08:00"],
  [210, "2001-09-08 22:16:40.000-03:30"],
  [0, "2001-09-09 01:46:40.000+00:00"],
])("a time that status prints has its zone, if that is %i minutes behind UTC", (minutes, text) => {
  const offset = vi.spyOn(Date.prototype, "getTimezoneOffset").mockReturnValue(minutes);
  onTestFinished(() => offset.mockRestore());
  expect(formatTimeWithZone(1e12)).toBe(text);
});

/** Each letter is the hash of one node's module, and a dash is a node without one. */
const withModules = (hashes: string): ClusterStatus =>
  judged(
    [...hashes].map((hash, at) =>
      asReceived(statusOf(`n${at + 1}`, {}, hash === "-" ? {} : { moduleHash: hash.repeat(64) })),
    ),
  );

test("different modules are shown with their nodes, and the cluster stays healthy", () => {
  const status = withModules("abb");
  expect(status.state).toBe("healthy");
  expect(addedLines(status)).toEqual([expect.stringContaining("aaaaaaaaaaaa on n1 (leader); bbbbbbbbbbbb on n2, n3.")]);
  expect(addedLines(status, "zh")).toEqual([expect.stringContaining("n2、n3 上是 bbbbbbbbbbbb")]);
  expect(essenceOfFindings(status)).not.toEqual(essenceOfFindings(withModules("bbb")));
});

test.each(["aaa", "a-a", "--a"])("the modules %s are not shown, because no two differ", (hashes) => {
  expect(addedLines(withModules(hashes))).toEqual([]);
});

test.each([
  ["disk", /^n1 has a slow disk: a sync has taken 800 ms(?!.*CPU)/, /^n1 的磁盘很慢：.*800 ms(?!.*CPU)/],
  ["cpu", /^n1 is short of CPU: a sync has taken 800 ms.* 70%(?!.*disk)/, /^n1 的 CPU 不足.*800 ms.*70%(?!.*磁盘)/],
])("the alarm diskSlow with the cause %s names only that cause", (cause, english, chinese) => {
  const alarm = {
    type: "diskSlow",
    node: "n1",
    message: "",
    values: { syncMs: 800, cause, waitedPercent: 70 },
  } as const;
  expect(alarmText(alarm, "en")).toMatch(english);
  expect(alarmText(alarm, "zh")).toMatch(chinese);
});

test("the ended alarm of the previous leader follows the leader change, and that of a bystander does not", () => {
  const evidence = { silenceMs: null, hint: null };
  const why = { leader: "n1", term: 2, atMs: 0, previous: "n2", blamed: [], cause: "unknown", final: true, evidence };
  const slow = (node: string) => {
    const alarm = { type: "diskSlow", node, message: "", values: { syncMs: 800, cause: "disk" }, endedAgoMs: 12_000 };
    return { ...asReceived(statusOf(node, {}, { endedAlarms: [alarm] })), lastLeaderChange: why };
  };
  const status = judged([statusOf("n1"), slow("n2"), slow("n3")]);
  expect(status.state).toBe("healthy");
  expect(addedLines(status)).toEqual([
    expect.stringMatching(/^Last leader change/),
    "  At that time, the disk of n2 was slow: a sync took 800 ms. That alarm ended 12.0 s ago.",
  ]);
  expect(addedLines(status, "zh")[1]).toMatch(/当时，n2 的磁盘很慢.*800 ms.*12\.0 s/);
});

test.each([
  ["formed anew", "b2", /1 m 05 s.* a1\..*does not have the data.*backup before you restart/, /a1.*1 分 5 秒.*备份/],
  ["restored", successorId("a1", 7, "0123456789"), /1 m 05 s.* a1,.*restored(?!.*backup)/, /a1.*1 分 5 秒.*取代/],
])("a cluster that was %s warns once of the old one's clients, and stays healthy", (_, clusterId, english, chinese) => {
  const asked = (id: string, durationMs: number): NodeStatus =>
    asReceived(statusOf(id, { clusterId }, { expectedClusters: [{ clusterId: "a1", durationMs }] }));
  const status = judged([asked("n1", 65_000), asked("n2", 60_000), statusOf("n3", { clusterId })]);
  expect(status.state).toBe("healthy");
  expect(addedLines(status)).toEqual([expect.stringMatching(english)]);
  expect(addedLines(status, "zh")).toEqual([expect.stringMatching(chinese)]);
});
