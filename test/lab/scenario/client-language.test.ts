/** The statements and conditions of named clients: what they mean, and how a mistake in one is reported. */
import { describe, expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { parseProblemText } from "../../../src/lab/console/scenario-text.ts";
import { ParseError } from "../../../src/lab/scenario/language/cursor.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import type { Action } from "../../../src/lab/scenario/language/syntax.ts";

const START = "cluster of 3\nclient alice\nclient bob\nalice locks invoice\nalice campaigns for mailer\n";

const action = (lines: string): Action | undefined => parseScenario(START + lines).statements.at(-1)?.action;

function message(lines: string, language: "en" | "zh" = "en"): string {
  try {
    parseScenario(START + lines);
  } catch (error) {
    if (error instanceof ParseError) return parseProblemText(translatorFor(language), "story", error.problem);
    throw error;
  }
  throw new Error(`this was understood: ${lines}`);
}

describe("the scenario parser, for statements about named clients,", () => {
  test.each<[string, object]>([
    ["client carol", { type: "client", client: "carol", ttlMs: null, releaseOnDisconnect: false }],
    ["client carol, ttl 2s, release on disconnect", { ttlMs: 2_000, releaseOnDisconnect: true }],
    ["crash alice", { type: "clientFault", client: "alice", fault: "crash", forMs: null }],
    ["after 1s pause bob for 3s", { type: "clientFault", client: "bob", fault: "pause", forMs: 3_000 }],
    ["begin bob locks invoice", { type: "operate", how: "begin", operation: { type: "byClient", client: "bob" } }],
    ["bob locks invoice if available fails with BUSY within 1s", { how: "fail", code: "BUSY", withinMs: 1_000 }],
  ])("understands the statement `%s`", (line, expected) => {
    expect(action(line)).toMatchObject(expected);
  });

  const put = { type: "put", key: "k", value: "v", ttlMs: null, isEphemeral: false, under: null };

  test.each<[string, object]>([
    ['locks "a/b"', { type: "lock", claim: "a/b", limit: 1, ifAvailable: false }],
    ["locks vendor limit 4 if available", { type: "lock", claim: "vendor", limit: 4, ifAvailable: true }],
    ["unlocks invoice", { type: "giveUp", claim: "invoice" }],
    ["campaigns for sweeper", { type: "campaign", claim: "sweeper" }],
    ["resigns from mailer", { type: "giveUp", claim: "mailer" }],
    ["writes k = v", put],
    ["writes k = v ttl 3s under mailer", { ...put, ttlMs: 3_000, under: "mailer" }],
    ["writes k = v ephemeral", { ...put, isEphemeral: true }],
    ['watches ""', { type: "watch", prefix: "" }],
    [
      "transacts a = 2, b = nothing if a = 1 under invoice",
      {
        type: "transact",
        writes: [
          { key: "a", value: "2" },
          { key: "b", value: null },
        ],
        expected: [{ key: "a", value: "1" }],
        under: "invoice",
      },
    ],
  ])("understands the call `alice %s`", (words, call) => {
    expect(action(`alice ${words}`)).toMatchObject({ operation: { client: "alice", call } });
  });

  test.each<[string, object]>([
    ["alice holds invoice", { type: "claim", client: "alice", claim: "invoice", state: "holds", is: true }],
    ["alice does not hold mailer", { claim: "mailer", state: "holds", is: false }],
    ["alice waits for invoice", { state: "waits", is: true }],
    ["alice does not wait for invoice", { state: "waits", is: false }],
    ["alice lost invoice", { state: "lost", is: true }],
    ["no holder of invoice", { type: "unclaimed", claim: "invoice" }],
    ["bob saw k = v", { type: "saw", client: "bob", key: "k", change: { type: "put", value: "v" } }],
    ["bob saw k expired", { type: "saw", change: { type: "expired" } }],
    ["bob sees k = nothing", { type: "sees", key: "k", value: null }],
  ])("understands the condition `expect %s`", (words, condition) => {
    expect(action(`expect ${words}`)).toMatchObject({ condition: { type: "ofClients", condition } });
  });

  test.each([
    ["client alice", "6:8: expected a name that is not in use"],
    ["client n2", "6:8: expected a name that is not in use"],
    ["client crash", "6:8: expected a name that is not in use"],
    ["let bob be leader", "6:5: expected a name that is not in use"],
    ["copy n1 as bob", "6:12: expected a name that is not in use"],
    ["bob locks mailer", "6:11: expected a name that is not in use"],
    ["client carol, lease 2s", 'expected "ttl" or "release on disconnect"'],
    ["bob unlocks invoice", "6:13: expected a lock or an election that this client requests on an earlier line"],
    ["wait no holder of invoce", "6:19: expected a lock that a client requests on an earlier line"],
    ["wait alice waits for mailer", "6:22: expected a lock that"],
    ["bob lock invoice", 'Did you mean "locks"?'],
    ["carol locks invoice", "6:1: expected a statement"],
    ["restart alice", "6:9: expected a node"],
    ["write k = v\nbob transacts k = v", "7:19: expected a value that no earlier line writes to this key"],
  ])("refuses the invalid statement %j with an explanation", (lines, expected) => {
    expect(message(lines)).toContain(expected);
  });

  test("gives its error message in Chinese, if that is the chosen language", () => {
    expect(message("bob writes k = v under invoice", "zh")).toContain("这个客户端在前面请求过的锁或参加过的选举");
  });
});

test.each(["client", "locks", "holder", "holds", "under", "ttl", "saw"])(
  "the keyword %s of client statements is not reserved, and can be the name of a node or a key",
  (word) => {
    const lines = [`let ${word} be leader`, `crash ${word}`, `wait ${word} down`, `write ${word} = ${word}`];
    expect(parseScenario(["cluster of 3", ...lines].join("\n")).statements.map((one) => one.action)).toMatchObject([
      { type: "let", name: word },
      { type: "crash", nodes: [word] },
      { condition: { type: "role", node: word } },
      { operation: { type: "write", key: word, value: word } },
    ]);
  },
);
