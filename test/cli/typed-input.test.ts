/**
 * Durations, letter case, full-width characters and NATS_URL, as people type them. These tests only
 * parse; nothing connects.
 */
import { describe, expect, test, vi } from "vitest";
import { parseNatsUrls } from "../../src/cli/args/nats-url.ts";
import { usageMessage } from "../../src/cli/args/usage.ts";
import { CLUSTER_COMMAND } from "../../src/cli/commands/cluster/command.ts";
import { KV_COMMAND } from "../../src/cli/commands/kv/command.ts";
import { MEMBERS_COMMAND } from "../../src/cli/commands/manage/members.ts";
import { NODE_COMMAND } from "../../src/cli/commands/node/command.ts";
import { CAMPAIGN_COMMAND } from "../../src/cli/commands/simulate/command.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import { durationOf, LinkFaults, signedDurationOf } from "../../src/lab/cluster/faults/fault-api.ts";
import { parsePromptLine } from "../../src/lab/console/prompt-grammar.ts";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";

const IDS = ["n1", "n2", "n3"];
const cluster = (line: string) => CLUSTER_COMMAND.parse(line.split(" "), {});
const simulate = (line: string) => CAMPAIGN_COMMAND.parse(line.split(" "), {});
const kv = (...args: string[]) => KV_COMMAND.parse(args, {});
const statementOf = (line: string) => parseScenario(`cluster of 3\n${line}`).statements[0]?.action;

describe("a duration", () => {
  test.each([
    ["50ms", 50],
    ["1.5s", 1500],
    ["1m30s", 90_000],
    ["1m1s5ms", 61_005],
    ["１．５ｓ", 1500],
  ])("written as %s means the same in flags, at the prompt, in scenarios and in the API", (text, ms) => {
    expect(cluster(`--duration ${text} --heartbeat ${text} --election-timeout 30m-1h`)).toMatchObject({
      settings: { durationMs: ms, timing: { heartbeatMs: ms } },
    });
    expect(kv("get", "k", "--timeout", text)).toMatchObject({ settings: { timeoutMs: ms } });
    expect(parsePromptLine(`pause n1 ${text}`, IDS)).toMatchObject({ command: { fault: { forMs: ms } } });
    expect(statementOf(`wait ${text}`)).toEqual({ type: "pass", forMs: ms });
    expect(durationOf("forMs", text)).toBe(ms);
    expect(simulate(`--minutes ${text}`)).toMatchObject({ settings: { limitMs: ms } });
  });

  test.each(["150ms-300ms", "150ms..300ms", "150-300ms", "0.15s-0.3s", "１５０ms～３００ms"])(
    "range written as %s means the same in flags, at the prompt and in scenarios",
    (text) => {
      expect(cluster(`--heartbeat 50 --election-timeout ${text}`)).toMatchObject({
        settings: { timing: { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 50 } },
      });
      const condition = { minMs: 150, maxMs: 300 };
      expect(statementOf(`link n1>n2 delay ${text}`)).toMatchObject({ weather: condition });
      expect(parsePromptLine(`link n1>n2 delay ${text} 5s`, IDS)).toMatchObject({
        command: { fault: { weather: condition }, forMs: 5000 },
      });
    },
  );

  test("may be given to the fault injection API as a range or as a negative value", async () => {
    const inject = vi.fn();
    await new LinkFaults(inject, "n1", "n2").delay("150ms-1.5s");
    expect(inject.mock.calls[0]?.[0]).toMatchObject({ weather: { minMs: 150, maxMs: 1500 } });
    expect(signedDurationOf("jumpMs", "-1m30s")).toBe(-90_000);
  });

  test("without a unit is accepted only by options that have a default unit", () => {
    expect(simulate("--minutes 2 --fault-ms 2 --trace t")).toMatchObject({
      settings: { limitMs: 120_000, faultMs: 2 },
    });
    for (const line of ["--duration 10", "--election-timeout 1-2s"]) expect(cluster(line).type).toBe("misused");
    for (const line of ["pause n1 10", "pause n1 30s1m", "link n1>n2 delay 1-2s"])
      expect(parsePromptLine(line, IDS).type).toBe("problem");
    expect(statementOf("clock n1 jump -1m30s")).toMatchObject({ ms: -90_000 });
  });
});

describe("a command line", () => {
  test.each([
    ["-v", "--version"],
    ["--log-level INFO", "--log-level info"],
    ["--lang zh-CN", "--lang zh"],
    ["--lang zh_CN.UTF-8", "--lang zh"],
    ["--size＝５", "--size 5"],
    ["－－size　５　　--json", "--size 5 --json"],
    ["--size 5　--data　数据，１", "--size 5 --data 数据，１"],
    ["--nats a：1，b:２", "--nats a:1,b:2"],
  ])("with the spelling %s is parsed like %s", (typed, plain) => {
    expect(cluster(plain).type).not.toBe("misused");
    expect(cluster(typed)).toEqual(cluster(plain));
  });

  test("does not convert full-width characters to ASCII in keys, values, file names or passwords", () => {
    const text = "ａ，１＝％　--json";
    for (const value of [text, "－－help", "get　x"])
      expect(kv("put", text, value)).toMatchObject({
        json: false,
        settings: { request: { key: text, value: { text: value } } },
      });
    expect(kv("put　k", `--file＝${text}`, "--user", text, "--password", text)).toMatchObject({
      settings: { request: { key: "k", value: { file: text } }, security: { user: text, pass: text } },
    });
    expect(parseNatsUrls("nats://u:ａ，１@a:1，nats://u:p@b:2")).toEqual(["nats://u:ａ，１@a:1", "nats://u:p@b:2"]);
    expect(kv("put", "flag", "-v").type).toBe("misused");
  });

  test("of the simulator may contain full-width characters", () => {
    expect(simulate("--skip　１－３，７ --trace＝１，２")).toMatchObject({
      settings: { skip: [1, 2, 3, 7], trace: "１，２" },
    });
  });

  test.each([
    [["--sedes", "3"], "there is no option --sedes; did you mean --seeds?"],
    [["--seeds"], "--seeds needs a value: a whole number from 1 to 10000000."],
    [["--lang", "de"], '--lang cannot be "de"; allowed: en or zh'],
  ])("of the simulator that is invalid gets graft's own usage message: %j", (args, text) => {
    const invocation = CAMPAIGN_COMMAND.parse(args, {});
    if (invocation.type !== "misused") throw new Error("the arguments were accepted");
    expect(usageMessage(translatorFor("en"), invocation.problem, "graft simulate", CAMPAIGN_COMMAND)).toContain(text);
  });
});

describe("the prompt and scenarios", () => {
  test.each([
    ["partition　n1，n2｜n3", "partition n1,n2|n3"],
    ["link n１＞n2 drop ３０％", "link n1>n2 drop 30%"],
    ["cut n1《》n2", "cut n1<>n2"],
  ])("read the full-width input %s as %s", (typed, plain) => {
    expect(parsePromptLine(typed, IDS)).toEqual(parsePromptLine(plain, IDS));
    expect(statementOf(typed)).toEqual(statementOf(plain));
  });

  test("keep keys and values as they are", () => {
    expect(parsePromptLine("put　键，１　值＝５０％　！", IDS)).toMatchObject({
      command: { key: "键，１", value: "值＝５０％　！" },
    });
    expect(statementOf('write　ａ１＝"５，＂　＃"')).toMatchObject({ operation: { key: "ａ１", value: "５，＂　＃" } });
  });
});

describe("NATS_URL", () => {
  const env = { NATS_URL: "nats://a:1,nats://b:2" };
  const servers = ["nats://a:1", "nats://b:2"];

  test("is read by node, kv and members, and not by cluster", () => {
    expect(NODE_COMMAND.parse(["--data", "d"], env)).toMatchObject({ settings: { nats: { servers } } });
    expect(KV_COMMAND.parse(["list"], env)).toMatchObject({ settings: { nats: servers } });
    expect(MEMBERS_COMMAND.parse(["list"], env)).toMatchObject({ settings: { nats: servers } });
    expect(CLUSTER_COMMAND.parse([], env)).toMatchObject({ settings: { nats: null, broker: "embedded" } });
  });

  test("is overridden by --nats, and counts as unset when it is empty", () => {
    expect(KV_COMMAND.parse(["list", "--nats", "c:3"], { NATS_URL: "?" })).toMatchObject({
      settings: { nats: ["c:3"] },
    });
    expect(KV_COMMAND.parse(["list"], { NATS_URL: "" })).toMatchObject({
      settings: { nats: ["nats://127.0.0.1:4222"] },
    });
  });

  test("is named in the error if it is invalid, and its password is left out", () => {
    const invocation = KV_COMMAND.parse(["list"], { NATS_URL: "http://u:secret@a" });
    const message = invocation.type === "misused" ? usageMessage(translatorFor("en"), invocation.problem) : "";
    expect(message).toContain('NATS_URL cannot be "http://a"');
  });
});
