/** Tests what the status says about a leader that it cannot reach, members that are cut off, and the last quorum. */
import { describe, expect, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import { judged, membersOf, statusOf } from "./statuses.ts";

const [n1, n2, n3] = ["n1", "n2", "n3"].map((id) => statusOf(id));
const dropping = (counts) => ({ traffic: { ...n1.report.traffic, ...counts } });
const leaderless = (id, report = {}) =>
  statusOf(id, { role: "follower", leader: null, ...report }, { notReady: "noLeader" });
const textOf = (statuses, language = "en") => statusLines(judged(statuses), language).join("\n");

describe("if the leader does not answer", () => {
  test.each([
    ["a majority answers", [n2, leaderless("n3")], "noLeader"],
    ["only that follower answers", [n2], "noQuorum"],
  ])(
    "while a follower is in touch with it and %s, the text names the routes, and the state stays",
    (_, statuses, state) => {
      const text = textOf(statuses);
      expect(text).toMatch(/^The leader .* through this NATS server\. n1 leads term 2, according to n2\.\n.*routes/);
      expect(text).not.toMatch(/has no (leader|quorum)|cannot accept writes|rescue/);
      expect(textOf(statuses, "zh")).toContain("路由");
      expect(judged(statuses).state).toBe(state);
    },
  );

  test.each([
    ["no follower is in touch with it", [leaderless("n2", { leader: "n1" }), leaderless("n3")]],
    ["its term is over", [n2, leaderless("n3", { term: 3 })]],
  ])("and %s, the text says that there is no leader", (_, statuses) => {
    expect(textOf(statuses)).toMatch(/^The cluster graft has no leader/);
  });
});

test("if a follower still names a leader that has answered as a follower, the text does not blame the routes", () => {
  expect(textOf([leaderless("n1"), n2, n3])).toMatch(/^The cluster graft has no leader/);
});

describe("the cluster key", () => {
  const wary = statusOf("n1", dropping({ unauthenticated: 40 }));

  test.each([
    ["has dropped messages for their signature", [n1, n2, leaderless("n3", dropping({ unauthenticated: 40 }))]],
    ["has no key, while the others have one", [wary, n2, leaderless("n3", dropping({ malformed: 40 }))]],
  ])("is named as a candidate for the only member without a leader, if it %s", (_, statuses) => {
    expect(textOf(statuses)).toMatch(
      /^n3 is not in touch with the leader, although .* may have another cluster key.*routes/m,
    );
    expect(textOf(statuses, "zh")).toMatch(/n3.*集群密钥/);
  });

  test.each([
    ["every member has a leader again", [wary, n2, statusOf("n3", dropping({ unauthenticated: 40 }))]],
    ["no member has a leader", ["n2", "n3"].map((id) => leaderless(id, dropping({ unauthenticated: 40 })))],
    ["only a member with a leader has dropped messages", [wary, n2, leaderless("n3")]],
    ["the dropped messages were only malformed", [n1, n2, leaderless("n3", dropping({ malformed: 40 }))]],
  ])("is not named if %s", (_, statuses) => {
    expect(textOf(statuses)).not.toMatch(/cluster.key/);
  });
});

test("the only member without a leader gets a line about its connection and its NATS server", () => {
  expect(textOf([n1, n2, leaderless("n3")])).toMatch(
    /^n3 is not in touch with the leader, although .* NATS.*routes.*configuration/m,
  );
});

describe("the warning that one more failure would stop the writes", () => {
  const among = (report, ...ids) => ids.map((id) => statusOf(id, report));
  const five = { voters: membersOf("n1", "n2", "n3", "n4", "n5") };
  const withAlarm = (type) => statusOf("n3", {}, { alarms: [{ type, node: "n3", message: "", values: {} }] });
  const successor = { id: "n3", incarnation: "new" };

  test.each([
    ["one of three voters is down", [n1, n2], "n3 is"],
    ["one of three voters has no leader", [n1, n2, leaderless("n3")], "n3 is"],
    ["one of three voters has a full disk", [n1, n2, withAlarm("diskFull")], "n3 is"],
    [
      "the successor of a voter is still a learner",
      [statusOf("n1", { learners: [successor] }), n2, statusOf("n3", successor, { notReady: "catchingUp" })],
      "n3 is",
    ],
    ["two of five voters are down", among(five, "n1", "n2", "n3"), "n4, n5 are"],
    [
      "one of three outgoing voters is down",
      among({ ...five, outgoing: membersOf("n1", "n2", "n3") }, "n1", "n2", "n4", "n5"),
      "n3 is",
    ],
  ])("appears if %s", (_, statuses, out) => {
    expect(textOf(statuses)).toContain(`One more failure would stop the writes, because ${out} out.`);
  });

  test.each([
    ["one of five voters is down", among(five, "n1", "n2", "n3", "n4")],
    ["both of two voters work", among({ voters: membersOf("n1", "n2") }, "n1", "n2")],
    ["only a learner is down", among({ learners: membersOf("n4") }, "n1", "n2", "n3")],
    ["a voter only has a slow disk", [n1, n2, withAlarm("diskSlow")]],
    ["the writes have stopped already", [n1]],
  ])("does not appear if %s", (_, statuses) => {
    expect(textOf(statuses)).not.toContain("One more failure");
  });
});

const listOf = (term, leader, silences) => ({
  waitedMs: 1000,
  members: {
    cluster: "graft",
    term,
    members: Object.entries(silences).map(([id, silentMs]) => ({
      id,
      role: id === leader ? "leader" : "follower",
      silentMs,
      behind: 0,
    })),
  },
});
const textWith = (statuses, list) => statusLines(judged(statuses, list), "en").join("\n");

describe("a follower that does not answer", () => {
  test("is not called out if the leader has heard from it meanwhile, and the text names the routes", () => {
    const text = textWith([n1, n2], listOf(2, "n1", { n1: 0, n2: 50, n3: 999 }));
    expect(text).toMatch(/^The leader hears from n3, but no answer .* routes/m);
    expect(text).not.toContain("One more failure");
  });

  test("is called out if the leader last heard from it before the command began", () => {
    const text = textWith([n1, n2], listOf(2, "n1", { n1: 0, n2: 50, n3: 1000 }));
    expect(text).toContain("because n3 is out");
    expect(text).not.toContain("routes");
  });

  test("counts for the quorum in the text if the leader hears from it, and the state stays", () => {
    const list = listOf(2, "n1", { n1: 0, n2: 9000, n3: 50 });
    expect(textWith([n1], list)).toMatch(
      /^The cluster graft has a leader and a majority.*\n.*n3.*\n.*because n2 is out/,
    );
    expect(judged([n1], list).state).toBe("noQuorum");
  });
});

test("a leader that does not answer is not called out while its followers are in touch with it", () => {
  expect(textOf([n2, n3])).not.toContain("One more failure");
});

test("if only one follower answers, the text names the silent nodes and says what their failure would mean", () => {
  expect(textOf([n2])).toContain("If the nodes that do not answer (n1, n3) are really down, there is no quorum");
});

test.each([
  ["the leader has just stepped down", () => textOf([leaderless("n1"), n2, n3])],
  [
    "a leader is elected while the command waits",
    () => textWith([leaderless("n2"), leaderless("n3")], listOf(3, "n3", { n1: 0, n2: 0, n3: 0 })),
  ],
])("no member is called cut off or out if %s", (_, text) => {
  expect(text()).not.toMatch(/is not in touch with the leader|One more failure/);
});
