import { describe, expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { spansText, spansWidth } from "../../../src/lab/cluster/text/span.ts";
import { type NodeRow, nodeTableLines } from "../../../src/lab/console/node-table.ts";
import { reportOf } from "../../cli/fake-environment.ts";

const LOG = { commitIndex: 1_204_518, appliedIndex: 1_204_517, logBytes: 35_651_584, snapshotIndex: 1_200_000 };

const ROWS: readonly NodeRow[] = [
  { id: "n1", status: "answering", report: reportOf("n1", { term: 4, leader: "n2", heartbeats: 120, ...LOG }) },
  {
    id: "n2",
    status: "answering",
    report: reportOf("n2", { role: "leader", term: 4, leader: "n2", heartbeats: 1234, lastContactMs: 3, ...LOG }),
  },
  { id: "n3", status: "noAnswer", report: reportOf("n3", { term: 3, heartbeats: 99, lastContactMs: 2100 }) },
  { id: "n4", status: "down", report: null },
  {
    id: "n5",
    status: "answering",
    report: reportOf("n5", { role: "preCandidate", term: 4, leader: null, connected: false }),
  },
  { id: "n6", status: "starting", report: null },
];

const content = { name: "graft", nats: "nats://127.0.0.1:4222", rows: ROWS, runningMs: 12_345 };

const drawn = (language: "en" | "zh", size: { columns: number; rows: number }, rows = ROWS): string =>
  nodeTableLines(translatorFor(language), { ...content, rows }, size)
    .map((line) => spansText(line, false).trimEnd())
    .join("\n");

describe("the node table", () => {
  test("writes minutes out in Chinese, and still fits into 80 columns", () => {
    const rows = [...ROWS, { id: "n7", status: "answering", report: reportOf("n7", { lastContactMs: 754_000 }) }];
    const lines = nodeTableLines(
      translatorFor("zh"),
      { ...content, rows, runningMs: 3_900_000 },
      { columns: 80, rows: 24 },
    );
    const text = lines.map((line) => spansText(line, false)).join("\n");
    expect(text).toMatch(/1 小时 5 分钟.*12 分 34 秒/s);
    expect(text).not.toContain("…");
  });

  test("names each node's site in a column of its own", () => {
    const rows = ROWS.slice(0, 2).map((row, at) => ({ ...row, site: ["eu", "asia"][at] }));
    expect(drawn("en", { columns: 80, rows: 24 }, rows)).toMatch(
      /^NODE SITE ROLE .*\nn1 {3}eu {3}follower .*\nn2 {3}asia leader /m,
    );
  });

  test("shows each node's role, term, leader, heartbeats, last contact and log position", () =>
    expect(`\n${drawn("en", { columns: 80, rows: 24 })}\n`).toMatchInlineSnapshot(`
      "

      graft  6 nodes  term 4  leader n2  12.3 s  nats://127.0.0.1:4222

      NODE ROLE          TERM LEADER BEATS CONTACT  COMMIT APPLIED   LOG    SNAP
      n1   follower         4 n2       120   12 ms 1204518 1204517 34.0M 1200000
      n2   leader           4 n2      1234    3 ms 1204518 1204517 34.0M 1200000
      n3   no answer        3 n1        99   2.1 s       0       0     0       0
      n4   down             - -          -       -       -       -     -       -
      n5   pre-candidate    4 -         10 no NATS       0       0     0       0
      n6   starting         - -          -       -       -       -     -       -
      "
    `));

  test("keeps its columns with Chinese characters, which are two columns wide", () =>
    expect(`\n${drawn("zh", { columns: 80, rows: 24 })}\n`).toMatchInlineSnapshot(`
      "

      graft  6 个节点  任期 4  领导者 n2  12.3 s  nats://127.0.0.1:4222

      节点  角色      任期  领导者  心跳       联系   已提交   已应用   日志     快照
      n1    跟随者       4  n2       120      12 ms  1204518  1204517  34.0M  1200000
      n2    领导者       4  n2      1234       3 ms  1204518  1204517  34.0M  1200000
      n3    无应答       3  n1        99      2.1 s        0        0      0        0
      n4    已停止       -  -          -          -        -        -      -        -
      n5    预候选人     4  -         10  NATS 断开        0        0      0        0
      n6    启动中       -  -          -          -        -        -      -        -
      "
    `));

  test("shows no term when all nodes are down", () => {
    const rows = ROWS.map(({ id }): NodeRow => ({ id, status: "down", report: null }));
    expect(drawn("en", { columns: 80, rows: 24 }, rows)).toContain("graft  6 nodes  term -  no leader");
  });

  test("is cut to a narrow terminal", () =>
    expect(`\n${drawn("zh", { columns: 24, rows: 24 })}\n`).toMatchInlineSnapshot(`
      "

      graft  6 个节点  任期 …

      节点 角色     任期 领…
      n1   跟随者      4 n2 …
      n2   领导者      4 n2 …
      n3   无应答      3 n1 …
      n4   已停止      - -  …
      n5   预候选人    4 -  …
      n6   启动中      - -  …
      "
    `));

  test("says how many nodes are left out on a terminal with few rows", () =>
    expect(`\n${drawn("en", { columns: 80, rows: 8 })}\n`).toMatchInlineSnapshot(`
      "

      graft  6 nodes  term 4  leader n2  12.3 s  nats://127.0.0.1:4222

      NODE ROLE          TERM LEADER BEATS CONTACT  COMMIT APPLIED   LOG    SNAP
      n1   follower         4 n2       120   12 ms 1204518 1204517 34.0M 1200000
      n2   leader           4 n2      1234    3 ms 1204518 1204517 34.0M 1200000
      ... and 4 more
      "
    `));

  test("uses wider gaps between columns on a wide terminal", () =>
    expect(drawn("en", { columns: 100, rows: 24 }).split("\n")[3]).toBe(
      "NODE  ROLE           TERM  LEADER  BEATS  CONTACT   COMMIT  APPLIED    LOG     SNAP",
    ));

  test("fits 80 columns with indexes in the millions and a log of any size", () => {
    for (const logBytes of [0, 999, 1023, 262_144, 35_651_584, 999 * 2 ** 30]) {
      const report = reportOf("n2", {
        role: "leader",
        term: 4321,
        leader: "n12",
        heartbeats: 98_765,
        ...LOG,
        logBytes,
      });
      for (const language of ["en", "zh"] as const) {
        const rows: readonly NodeRow[] = [{ id: "n12", status: "answering", report }];
        expect(drawn(language, { columns: 80, rows: 24 }, rows)).not.toContain("…");
      }
    }
  });

  describe("of a restored cluster", () => {
    const term = 1_799_075_533_014;
    const index = 1_799_075_533_012_032;
    const log = { ...LOG, commitIndex: index, appliedIndex: index - 1, snapshotIndex: index - 32 };
    const rows: readonly NodeRow[] = [
      { id: "n1", status: "answering", report: reportOf("n1", { role: "leader", term, heartbeats: 98_765, ...log }) },
      { id: "n2", status: "answering", report: reportOf("n2", { term: 0, leader: null, connected: false }) },
    ];

    test("shows the last digits of terms and indexes in 80 columns, and the whole term above them", () =>
      expect(`\n${drawn("en", { columns: 80, rows: 24 }, rows)}\n`).toMatchInlineSnapshot(`
        "

        graft  2 nodes  term 1799075533014  leader n1  12.3 s  nats://127.0.0.1:4222

        NODE ROLE           TERM LEADER BEATS CONTACT  COMMIT APPLIED   LOG    SNAP
        n1   leader        …3014 n1     98765   12 ms …012032 …012031 34.0M …012000
        n2   follower          0 -         10 no NATS       0       0     0       0
        "
      `));

    test("fits 80 columns in Chinese", () =>
      expect(drawn("zh", { columns: 80, rows: 24 }, rows)).toMatch(/…3014 .* …012032 +…012031 +34.0M +…012000\n/));

    test("shows whole numbers on a wide terminal", () =>
      expect(drawn("en", { columns: 120, rows: 24 }, rows)).toMatch(`${index}  ${index - 1}  34.0M  ${index - 32}`));

    test("shortens the term in the summary rather than cutting off the address of NATS", () => {
      const late = { ...content, nats: "nats://127.0.0.1:42220", rows, runningMs: 754_000 };
      const [, summary = []] = nodeTableLines(translatorFor("en"), late, { columns: 80, rows: 24 });
      expect(spansText(summary, false)).toBe(
        "graft  2 nodes  term …3014  leader n1  12 m 34 s  nats://127.0.0.1:42220",
      );
    });
  });

  test.each([
    [12_345_678, "12345678"],
    [123_456_789, "…456789"],
  ])("shows the index %i in 80 columns as %s", (index, shown) => {
    const log = { ...LOG, commitIndex: index, appliedIndex: index, snapshotIndex: index };
    const rows: readonly NodeRow[] = [{ id: "n1", status: "answering", report: reportOf("n1", log) }];
    expect(drawn("en", { columns: 80, rows: 24 }, rows)).toMatch(new RegExp(`${shown} +${shown} +34.0M +${shown}$`));
  });

  test("shrinks to one line on a very small terminal", () =>
    expect(drawn("en", { columns: 30, rows: 4 })).toBe("graft  6 nodes  term 4  lead…"));

  test("never exceeds the terminal's size, and leaves one line for the cursor", () => {
    for (const language of ["en", "zh"] as const) {
      for (let rows = 1; rows < 14; rows += 1) {
        // Each height is tried with a third of the widths.
        for (let columns = 1 + (rows % 3); columns < 90; columns += 3) {
          const lines = nodeTableLines(translatorFor(language), content, { columns, rows });
          expect(lines.length).toBeLessThanOrEqual(Math.max(1, rows - 1));
          for (const line of lines) expect(spansWidth(line)).toBeLessThan(columns);
        }
      }
    }
  });

  test("shows the leader of the latest term, and never an outdated or unresponsive one", () => {
    const leads = (id: string, term: number, status: NodeRow["status"] = "answering"): NodeRow => ({
      id,
      status,
      report: reportOf(id, { role: "leader", term }),
    });
    const follows = (id: string, term: number): NodeRow => ({
      id,
      status: "answering",
      report: reportOf(id, { term }),
    });
    const size = { columns: 80, rows: 24 };
    expect(drawn("en", size, [leads("n1", 3), leads("n2", 5), leads("n3", 4)])).toContain("term 5  leader n2");
    expect(drawn("en", size, [leads("n1", 3), follows("n2", 4)])).toContain("term 4  no leader");
    expect(drawn("en", size, [leads("n1", 3, "noAnswer"), leads("n2", 2, "down")])).toContain("no leader");
  });
});
