import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { FLAGS } from "../../src/cli/args/flags.ts";
import { CLUSTER_COMMAND } from "../../src/cli/commands/cluster/command.ts";
import { EN } from "../../src/i18n/en/commands.ts";
import { failureMessage, operatingErrorMessage } from "../../src/i18n/error-message.ts";
import { environmentLanguage, LANGUAGES } from "../../src/i18n/language.ts";
import { CATALOGS, createTranslator, fill, placeholdersOf, translatorFor } from "../../src/i18n/messages.ts";
import { ZH } from "../../src/i18n/zh/commands.ts";
import { type ErrorCode, type ErrorValues, GraftError } from "../../src/lib/errors.ts";
import { CONNECTION, connectionRefused, natsRefused } from "../../src/lib/nats/errors.ts";
import type { Cause, RoleName } from "../../src/lib/raft/core/effect.ts";

const keys = Object.keys(EN) as (keyof typeof EN)[];

/**
 * The types keep these tables complete. A new code, cause or role does not compile until it is listed here, and the
 * tests fail until it has a message.
 */
const ERRORS: Readonly<Record<ErrorCode, ErrorValues>> = {
  INVALID_OPTION: { option: "size", value: 0, allowed: "1 to 99" },
  NATS_UNREACHABLE: { servers: "nats://127.0.0.1:1" },
  NATS_REFUSED: { server: "nats://127.0.0.1:1", reason: "Authorization Violation" },
  NATS_PAYLOAD_TOO_SMALL: { servers: "nats://127.0.0.1:1", allowedBytes: 1024, neededBytes: 300_000 },
  NATS_SERVER_NOT_FOUND: {},
  WORKER_NOT_FOUND: { file: "raft-node.cjs" },
  BROKER_FAILED: { reason: "address already in use" },
  CLUSTER_EXISTS: { cluster: "graft", members: "n1, n2, n3" },
  CLUSTER_SUPERSEDED: { cluster: "graft", node: "n2", successor: "n1", folder: "/data/n2", file: "/data/n2/f" },
  OLD_CLUSTER_RUNNING: { cluster: "graft", nodes: "n2, n3" },
  DATA_FOLDER_NOT_EMPTY: { folder: "/data/n1", file: "segment-0.log" },
  NOTHING_TO_RESCUE: { folder: "/data/n1" },
  RESTORE_UNFINISHED: { folder: "/data/n1", command: "rescue" },
  CLUSTER_FULL: { cluster: "graft", node: "n4", members: "n1, n2, n3" },
  NODE_REMOVED: { node: "n2", cluster: "graft", folder: "/data/n2" },
  CLUSTER_SIZE_DIFFERS: { folder: "/data", size: 5, found: 3 },
  DATA_FOLDER_IN_USE: { folder: "/data/n1" },
  DATA_FOLDER_OF_ANOTHER: { folder: "/data/n1", expected: "n1 of graft", found: "n2 of graft" },
  DATA_FOLDER_UNREADABLE: { folder: "/data/n1", reason: "EACCES" },
  DATA_FOLDER_LOST: { folder: "/data/n1", file: "/data/n1/1.log" },
  LOG_DAMAGED: { file: "/data/n1/1.log", offset: 4096 },
  NATS_LOST: { reason: "the connection to nats://127.0.0.1:1 was lost" },
  NATS_CLOSED: { servers: "nats://127.0.0.1:1" },
  STATE_MISSING: { file: "/data/n1/graft-state.json" },
  STATE_EMPTY: { file: "/data/n1/graft-state.json" },
  STATE_CORRUPT: { file: "/data/n1/graft-state.json" },
  STATE_NOT_SAVED: { file: "/data/n1/graft-state.json", reason: "EACCES" },
  TWO_LEADERS: { leader: "n1", other: "n2", term: 7 },
  HOOK_FAILED: { reason: "not a function" },
  STORAGE_FAILED: { reason: "EIO" },
  DISK_FULL: { reason: "ENOSPC" },
  STATE_DIVERGED: { index: 7, nodes: "n1, n3 | n2" },
  APPLY_FAILED: { index: 7, reason: "division by zero" },
  DUPLICATE_ID: { node: "n1" },
  NODE_STOPPED: { node: "n1" },
  CLUSTER_STOPPED: { name: "graft" },
  UNKNOWN_NODE: { node: "n9" },
  NOT_A_VOTER: { node: "n4" },
  MACHINE_UNUSABLE: { file: "file:///app/machine.js", reason: "it exports no function createStateMachine" },
  MACHINE_REJECTED: { handler: "take", reason: "only 1 left" },
  SIMULATION_FAILED: { seed: 7 },
  LEAD_LOST: { node: "n1" },
  NODE_RUNNING: { node: "n2" },
  ALREADY_MEMBER: { node: "n2" },
  LAST_VOTER: { node: "n1" },
  TOO_FEW_VOTERS: { node: "n1" },
  FAULT_BREAKS_QUORUM: { fault: "pause n1", left: "n2", needed: 2 },
  CLUSTER_SUPERVISED: { cluster: "graft" },
  CHANGE_UNDER_WAY: {},
  NOT_LEADER: {},
  TIMED_OUT: { timeoutMs: 100 },
  OVERLOADED: { reason: "the disk of the leader is full" },
  TOO_LARGE: { bytes: 300_000, allowedBytes: 262_144 },
  SESSION_EXPIRED: {},
  CLIENT_CLOSED: {},
  UNCERTAIN: { reason: "no answer in time" },
  NO_LEADER: {},
  WRONG_CLUSTER: { cluster: "orders", expected: "a1", found: "b2" },
  AMBIGUOUS_CLUSTER: { cluster: "orders", clusterIds: "a1, b2" },
  LOCK_LOST: { name: "invoice/42" },
  LEASE_EXPIRED: {},
  UNKNOWN_NAMESPACE: { namespace: "shop" },
  NAMESPACE_EXISTS: { namespace: "shop" },
  INVALID_VALUE: { key: "flags/a", reason: "value.on: expected a boolean" },
  LIMIT_EXCEEDED: { limit: "storeBytes", value: 2000, allowed: 1000, namespace: "shop" },
  FEATURE_NOT_ENABLED: { nodes: "n2, n3", reason: "the request needs feature level 2" },
  INVALID_REQUEST: { reason: "unknown command" },
  SNAPSHOT_FAILED: { reason: "snapshot() gave String where a Uint8Array was due" },
  SNAPSHOT_UNREADABLE: { reason: "cut short" },
  BACKUP_UNREADABLE: { file: "/backups/a", reason: "EACCES" },
  BACKUP_NOT_WRITTEN: { file: "/backups/a", reason: "ENOSPC" },
  BACKUP_FAILED: { cluster: "graft", details: "n1: DISK_FULL" },
  NOT_RECORDING: { node: "n1" },
  RECORDING_NOT_WRITTEN: { file: "/data/n1/x.graft", reason: "EEXIST" },
  RECORDING_UNREADABLE: { reason: "a checksum is wrong, at byte 9" },
  RESTARTS_EXHAUSTED: { node: "n1", max: 3, withinMs: 60_000 },
  INVARIANT_BROKEN: { reason: "two votes in term 3" },
};
const CAUSES: Readonly<Record<Cause, true>> = {
  started: true,
  connected: true,
  disconnected: true,
  electionTimeout: true,
  leaderGone: true,
  preVoteWon: true,
  electionWon: true,
  electionLost: true,
  heardLeader: true,
  heardHigherTerm: true,
  votedForOther: true,
  lostQuorum: true,
  timeoutNow: true,
  removed: true,
  diskFailed: true,
  diskStalled: true,
  closed: true,
};
const ROLES: Readonly<Record<RoleName, true>> = {
  follower: true,
  preCandidate: true,
  candidate: true,
  leader: true,
  stopped: true,
};
const CHINESE_TEXT = /\p{Script=Han}/u;

describe("the English and Chinese message catalogs", () => {
  test("have the same keys in the same order", () => expect(Object.keys(ZH)).toEqual(Object.keys(EN)));

  test.each(keys)("both have a text for %s, with the same placeholders", (key) => {
    expect(EN[key].trim()).not.toBe("");
    expect(ZH[key].trim()).not.toBe("");
    expect(placeholdersOf(ZH[key]).sort()).toEqual(placeholdersOf(EN[key]).sort());
  });

  test("have no Chinese in English messages, and no untranslated Chinese message", () => {
    for (const key of keys) expect(EN[key], key).not.toMatch(CHINESE_TEXT);
    const untranslated = keys.filter((key) => !CHINESE_TEXT.test(ZH[key]));
    expect(untranslated).toEqual([]);
  });

  test("always translate 'revision' with the same Chinese word", () => {
    const named = keys.filter((key) => EN[key].includes("{revision}"));
    expect(named.length).toBeGreaterThan(1);
    for (const key of named) expect(ZH[key], key).toContain("版本");
  });

  test("have a message for every cause of a leader change, every role and every error code", () => {
    const named = [
      ...Object.keys(CAUSES).map((cause) => `cause.${cause}`),
      ...Object.keys(ROLES).map((role) => `role.${role}`),
      ...Object.keys(ERRORS).map((code) => `error.${code}`),
    ];
    for (const key of named) expect(keys).toContain(key);
    const unknown = keys.filter((key) => /^(cause|role|error)\./.test(key) && !named.includes(key));
    expect(unknown).toEqual([
      "error.slowLogin",
      "error.loginRefused",
      "error.credentialsRefused",
      "error.credsRefused",
      "error.reconnectRefused",
      "error.natsPermission",
      "error.namespacePermission",
      "error.natsOperation",
      "error.successorStarting",
      "error.secondRestore",
      "error.machineAddedLater",
      "error.votersSilent",
      "error.votersNotStoring",
      "error.votersCatchingUp",
      "error.namespaceDeleting",
      "error.notACounter",
      "error.memoryAlarm",
      "error.leak",
      "error.tooManyNamespaces",
      "error.commandLacking",
      "error.namespaceUnserved",
      "error.clusterReplaced",
      "error.owner",
      "error.threadFailed",
      "error.preloads",
      "error.fileOwner",
      "error.nodeCrashed",
      "error.noSuccessor",
      "error.notTakenOver",
      "error.successorDiskFull",
      "error.successorReplaying",
      "error.successorSilent",
      "error.memberDataLost",
      "error.fullAndSupervised",
      "error.sizeNeeded",
      "error.idTaken",
      "error.unexpected",
      "error.unexpectedAt",
      "error.output",
    ]);
  });
});

describe("the translated message of an error", () => {
  test.each(Object.entries(ERRORS) as [ErrorCode, ErrorValues][])(
    "with the code %s is one line that contains the error's values, in English and in Chinese",
    (code, values) => {
      const english = operatingErrorMessage("en", { code, values, message: "fallback" });
      const chinese = operatingErrorMessage("zh", { code, values, message: "fallback" });
      expect(chinese).toMatch(CHINESE_TEXT);
      for (const text of [english, chinese]) {
        expect(text).not.toMatch(/fallback|\{|\n/);
        if (code !== "TIMED_OUT") for (const value of Object.values(values)) expect(text).toContain(String(value));
      }
    },
  );

  test("falls back to the error's original message if a placeholder has no value", () =>
    expect(operatingErrorMessage("zh", { code: "LOG_DAMAGED", values: { file: "f" }, message: "bad log\nmore" })).toBe(
      "bad log",
    ));

  test("about an option names the command-line flag, and truncates a long value", () => {
    const values = { option: "credsFile", value: "/no (ENOENT)", allowed: "a file that can be read" };
    const message = operatingErrorMessage("en", { code: "INVALID_OPTION", values, message: "" });
    expect(message).toBe('the setting --creds cannot be "/no (ENOENT)"; allowed: a file that can be read.');
    const long = { option: "key", value: "k".repeat(70_000), allowed: "at most 65535 bytes" };
    expect(operatingErrorMessage("en", { code: "INVALID_OPTION", values: long, message: "" }).length).toBeLessThan(300);
  });

  test("with an unknown code from a later version falls back to the error's original message", () => {
    const error = JSON.parse('{ "code": "MOON_TOO_FULL", "values": { "phase": 1 }, "message": "wait a week" }');
    expect(operatingErrorMessage("zh", error)).toBe("wait a week");
  });

  test("about another node's data folder names both the folder's owner and the node that tried to open it", () => {
    const values = {
      folder: "/d",
      expectedClusterName: "a",
      expectedNodeId: "n1",
      foundClusterName: "b",
      foundNodeId: "n2",
    };
    const error = { code: "DATA_FOLDER_OF_ANOTHER", message: "", values } as const;
    expect(operatingErrorMessage("en", error)).toContain("/d belongs to n2 of cluster b, not to n1 of cluster a;");
    expect(operatingErrorMessage("zh", error)).toContain("/d 属于集群 b 的 n2，而不是集群 a 的 n1；");
  });

  test("about a failed worker thread gives the cause of the failure", () =>
    expect(
      operatingErrorMessage("en", {
        code: "NODE_STOPPED",
        values: { node: "n1", reason: "out of memory" },
        message: "",
      }),
    ).toBe("its worker failed: out of memory"));

  test("escapes control characters in the error's values", () => {
    const error = new GraftError("STORAGE_FAILED", "m", { reason: "a\nb\x1b[2J" });
    expect(failureMessage("en", error)).not.toMatch(/\p{Cc}/u);
  });
});

test.each([
  [CONNECTION, "'Authorization Violation'", /refused the login.*--nkey/, /拒绝了登录.*--nkey/],
  [CONNECTION, "'maximum connections exceeded'", /refused the connection/, /拒绝了连接/],
  [
    "a request",
    'Permissions Violation for Publish to "graft.a.read"',
    /lacks a permission.*graft\.a\.read/,
    /缺少权限/,
  ],
  ["an inbox", "maximum subscriptions exceeded", /accepted the connection, but/, /接受了连接/],
])(
  "when NATS refuses %s with %s, the error message says what was refused, in English and in Chinese",
  (what, reason, english, chinese) => {
    const error = natsRefused({ servers: ["nats://h:1"] }, what, reason);
    expect(operatingErrorMessage("en", error)).toMatch(english);
    expect(operatingErrorMessage("zh", error)).toMatch(chinese);
  },
);

test("a refused creds file is explained by its JWT, and not by the server's configuration, which has no users", () => {
  const error = connectionRefused({ servers: ["nats://h:1"] }, "'Authorization Violation'", "creds");
  expect(operatingErrorMessage("en", error)).toMatch(/expired.*revoked.*nsc push/);
  expect(operatingErrorMessage("zh", error)).toMatch(/过期.*吊销.*nsc push/);
  expect(operatingErrorMessage("en", error)).not.toContain("reload");
});

test("the message for an unexpected exception is one line with its source location and no stack", () => {
  const message = failureMessage("en", new Error("boom\n    at secret (file.js:1:1)"));
  expect(message).toMatch(/^unexpected failure: boom \(at messages\.test\.ts:\d+:\d+\)\.$/);
  expect(failureMessage("zh", new Error("boom"))).toMatch(/^意外故障：boom（出处 messages\.test\.ts:\d+:\d+）。$/);
  expect(failureMessage("en", "boom")).toBe("unexpected failure: boom.");
  expect(failureMessage("en", Object.assign(new Error("boom"), { stack: "boom" }))).toBe("unexpected failure: boom.");
});

test("fill returns null if a placeholder has no value", () => {
  expect(fill("{a} and {b}", { a: 1 })).toBeNull();
  expect(fill("{a} and {toString}", { a: 1 })).toBeNull();
  expect(fill("{a} and {b}", { a: "{b}", b: "$&" })).toBe("{b} and $&");
});

test("a translator inserts values into a message unchanged, whatever they contain", () => {
  fc.assert(
    fc.property(fc.string(), (node) => {
      expect(translatorFor("en")("line.nodeStarted", { node })).toBe(`${node} started`);
    }),
  );
});

test("createTranslator works with any pair of English and Chinese catalogs", () => {
  const inLanguage = createTranslator({
    en: { up: "{node} started", idle: "idle" },
    zh: { up: "{node} 已启动", idle: "空闲" },
  });
  expect(inLanguage("en")("up", { node: "n1" })).toBe("n1 started");
  expect(inLanguage("zh")("idle")).toBe("空闲");
  // @ts-expect-error The placeholder has no value.
  expect(inLanguage("zh")("up")).toBe("{node} 已启动");
});

describe("environmentLanguage", () => {
  test.each([
    [{}, "en"],
    [{ LANG: "zh_CN.UTF-8" }, "zh"],
    [{ LANG: "zh" }, "zh"],
    [{ LANG: "zh-Hant" }, "zh"],
    [{ LANG: "zha_CN" }, "en"],
    [{ LANG: "C" }, "en"],
    [{ LANG: "zh_CN", LC_MESSAGES: "en_GB" }, "en"],
    [{ LANG: "en_US", LC_MESSAGES: "zh_TW" }, "zh"],
    [{ LANG: "zh_CN", LC_MESSAGES: "zh_CN", LC_ALL: "C.UTF-8" }, "en"],
    [{ LANG: "zh_CN", LC_ALL: "" }, "zh"],
  ])("given the environment variables %j, chooses the language %s", (env, language) =>
    expect(environmentLanguage(env)).toBe(language),
  );
});

describe("the help text of graft cluster", () => {
  test.each(LANGUAGES)("lists every option and its default in the language %s", (language) => {
    const help = CLUSTER_COMMAND.help(translatorFor(language), "graft cluster");
    for (const flag of FLAGS) {
      const line = help.split("\n").find((text) => new RegExp(`--${flag.name}(?![a-z-])`).test(text.slice(0, 40)));
      expect(line, flag.name).toBeDefined();
      if (flag.default !== null) expect(line).toContain(flag.default);
    }
    expect(Object.keys(CATALOGS[language]).filter((key) => help.includes(key))).toEqual([]);
    expect(help).not.toMatch(/\{|\n\n\n/);
    expect(help.endsWith("\n")).toBe(true);
  });
});
