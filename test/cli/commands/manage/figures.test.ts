/** Compares the sizes, times and rates in the output of the operator's commands with the values of a fake cluster. */
import { afterEach, expect, test, vi } from "vitest";
import { BACKUP_COMMAND } from "../../../../src/cli/commands/backup/backup.ts";
import { HOLD_FLAGS } from "../../../../src/cli/commands/lock/arguments.ts";
import { LOCKS_COMMAND } from "../../../../src/cli/commands/lock/locks.ts";
import { CLIENTS_COMMAND } from "../../../../src/cli/commands/manage/clients.ts";
import { LIMITS_COMMAND } from "../../../../src/cli/commands/manage/limits.ts";
import { NAMESPACES_COMMAND } from "../../../../src/cli/commands/manage/namespaces.ts";
import { JOB_COMMAND } from "../../../../src/cli/commands/schedule/control.ts";
import { SCHEDULES_COMMAND } from "../../../../src/cli/commands/schedule/list.ts";
import { type CliCommand, runCommand } from "../../../../src/cli/framework/command.ts";
import * as clients from "../../../../src/lib/client/connect.ts";
import { SCHEDULES_PREFIX } from "../../../../src/lib/client/jobs/schedules/state.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import * as operators from "../../../../src/lib/operations/manage/operator.ts";
import { storedState } from "../../../lib/operations/jobs/records.ts";
import { FakeStream } from "../../fake-environment.ts";

const MIB = 2 ** 20;

afterEach(() => void vi.restoreAllMocks());

/** Runs a command on `fake`, which serves as its operator or its client. Returns the lines, with `|` between cells. */
async function run(command: CliCommand, line: string, fake: object): Promise<string[]> {
  const connection = { close: async () => {}, ...fake } as never;
  vi.spyOn(operators, "connectOperator").mockResolvedValue(connection);
  vi.spyOn(clients, "connect").mockResolvedValue(connection);
  const output = new FakeStream({ columns: 200, rows: 24 });
  let nowMs = 0;
  const environment = {
    env: {},
    stdout: output,
    stderr: output,
    nowMs: () => (nowMs += 1000),
    onSignal: () => () => {},
  };
  expect(await runCommand(command, { ...environment, args: line.split(" ") }), output.text).toBe(0);
  return output.text.split(/[\r\n]/).map((row) => row.trim().replace(/ {2,}/g, "|"));
}

const CLIENT = {
  client: "web",
  namespace: "shop",
  leaseId: "l1",
  ttlMs: 15_000,
  ageMs: 125_000,
  mayBeOlder: true,
  claims: 2,
  load: { requestsPerSecond: 12.5, bytesPerSecond: 3584, cpuRatio: 0.02 },
};

test("graft clients shows the TTL, the age and the rates of a client", async () => {
  // A leader of the previous release refuses the request for the recent clients.
  const recentClients = () => Promise.reject(new GraftError("INVALID_REQUEST", "unknown"));
  const fake = { clients: async () => [CLIENT], recentClients, evict: async () => {} };
  expect(await run(CLIENTS_COMMAND, "list", fake)).toContain("web|shop|15.0 s|>= 2 m 05 s|2|12.5/s|3.5KiB/s|2%|l1");
  expect((await run(CLIENTS_COMMAND, "evict web", fake))[0]).toContain("runs out within 15.0 s.");
});

test("graft clients does not say that nobody uses a leader that cannot tell", async () => {
  const recentClients = () => Promise.reject(new GraftError("INVALID_REQUEST", "unknown"));
  const lines = await run(CLIENTS_COMMAND, "list", { clients: async () => [], recentClients });
  expect(lines[0]).toContain("lists only the clients that have a lease");
});

test("graft clients shows the busiest first, one without a name by its reply subject, and counts the rest", async () => {
  const use = { namespace: "shop", leaseId: null, requestsPerSecond: 80, bytesPerSecond: 1024, cpuRatio: 0.41 };
  const items = [
    { ...use, client: "_INBOX.a", name: "screens" },
    { ...use, client: "_INBOX.b", leaseId: "l1", cpuRatio: 0.1 },
    { ...use, client: "_INBOX.c", cpuRatio: 0 },
  ];
  const fake = { clients: async () => [CLIENT], recentClients: async () => ({ items, count: 7 }) };
  expect((await run(CLIENTS_COMMAND, "list", fake)).slice(1, 5)).toEqual([
    "screens|shop|-|-|-|80.0/s|1KiB/s|41%|-",
    "web|shop|15.0 s|>= 2 m 05 s|2|80.0/s|1KiB/s|10%|l1",
    "_INBOX.c|shop|-|-|-|80.0/s|1KiB/s|0%|-",
    expect.stringContaining("The load of 4 less busy clients is not listed."),
  ]);
});

const SHOP = {
  name: "shop",
  bytes: 1.5 * MIB,
  historyBytes: 2560,
  keys: 7,
  leases: 6,
  holders: 5,
  waiters: 4,
  watchers: 3,
  limits: { storeBytes: 256 * MIB, historyBytes: 8 * MIB, leaseTtlMs: 600_000, leases: 1000 },
};

test("graft namespaces shows the size and the quota of each, and compares all quotas with the memory", async () => {
  const capacity = { quotaBytes: 3072 * MIB, node: "n1", capacityBytes: 896 * MIB, isOvercommitted: true };
  const lines = await run(NAMESPACES_COMMAND, "list", {
    namespaces: async () => [SHOP],
    capacity: async () => capacity,
  });
  expect(lines[1]).toBe("shop|1.5MiB|256MiB|7|6|5|4|3");
  expect(lines[2]).toContain("add up to 3GiB, but n1 has memory for a store of about 896MiB.");
});

test("graft namespaces delete shows the share of the bytes that are gone", async () => {
  const deleteNamespace = async (_, { onProgress }) => {
    for (const bytes of [8 * MIB, 6 * MIB]) onProgress({ leases: 0, bytes });
  };
  const lines = await run(NAMESPACES_COMMAND, "delete shop --yes", { deleteNamespace });
  expect(lines[2]).toContain("removing keys|25% [######..................] 2.0M/8.0M");
});

test("graft limits shows each limit and its use in the unit of its name", async () => {
  expect(await run(LIMITS_COMMAND, "show", { namespace: async () => SHOP })).toEqual(
    expect.arrayContaining(["storeBytes|256MiB|1.5MiB", "historyBytes|8MiB|2.5KiB", "leaseTtlMs|10m", "leases|1000|6"]),
  );
});

test.each([
  ["storeBytes=1MiB holders=4", ["storeBytes=1MiB 1.5MiB", "holders=4 5"]],
  ["leases=5 waiters=3 watchers=2", ["leases=5 6", "waiters=3 4", "watchers=2 3"]],
  ["storeBytes=0 holders=5 leaseTtlMs=1s", []],
])("graft limits set %s warns of exactly the limits that are below their present use", async (changes, expected) => {
  const fake = { setLimits: async () => {}, namespace: async () => SHOP, capacity: async () => null };
  const lines = await run(LIMITS_COMMAND, `set --namespace shop ${changes}`, fake);
  const warnings = lines.join("\n").matchAll(/warning: (\S+) is below .* shop, which is (\S+)\. /g);
  expect([...warnings].map(([, limit, used]) => `${limit} ${used}`)).toEqual(expected);
});

test("graft limits set also warns a user who is only a client", async () => {
  const setLimits = () => Promise.reject(new GraftError("NATS_REFUSED", "not the operator"));
  const limits = { set: async () => ({ storeBytes: MIB, usedBytes: 2 * MIB }) };
  expect((await run(LIMITS_COMMAND, "set storeBytes=1MiB", { setLimits, limits }))[0]).toMatch(/warning.* 2MiB/);
});

test("graft limits set succeeds although the use cannot be read after the change", async () => {
  const fake = { setLimits: async () => {}, namespace: () => Promise.reject(new GraftError("NO_LEADER", "none")) };
  expect((await run(LIMITS_COMMAND, "set holders=1", fake))[0]).toBe("The namespace default now has holders=1.");
});

test("graft locks shows the age of each claim, and how long a restored cluster still grants nothing", async () => {
  const holders = [{ client: "web", fencingToken: 9, ageMs: 7300, mayBeOlder: false }];
  const waiters = [{ client: "cron", ageMs: 450, mayBeOlder: false }];
  const lock = {
    kind: "lock",
    name: "a",
    limit: 1,
    holders,
    waiters,
    holderCount: 1,
    waiterCount: 4,
    pausedMs: 95_000,
  };
  const text = (await run(LOCKS_COMMAND, "--namespace shop", { locks: async () => [lock] })).join("\n");
  expect(text).toMatch(/web.*, for 7\.3 s\n.*cron, for 450 ms\n.*and 3 more\n.*about 1 m 35 s more/);
});

test("graft job history shows when a run started in the schedule's zone, and how long it took", async () => {
  const at = (seconds: number): Date => new Date(Date.UTC(2027, 0, 1, 0, 0, seconds));
  const runs = [{ dueAt: at(0), startedAt: at(2), endedAt: at(77), runner: "web", attempt: 1, outcome: "succeeded" }];
  const schedule = { name: "report", history: async () => runs, status: async () => ({ timeZone: "Asia/Kolkata" }) };
  const lines = await run(JOB_COMMAND, "history report", { schedule: () => schedule, kv: { get: async () => ({}) } });
  expect(lines[1]).toBe("2027-01-01T05:30:00.000+05:30|2027-01-01T05:30:02.000+05:30|1 m 15 s|web|1|succeeded");
});

test("graft schedules shows the interval and the next tick", async () => {
  const state = storedState(Date.UTC(2200, 0), { times: { everyMs: 90_000 } });
  const entry = { key: `${SCHEDULES_PREFIX}report`, string: () => JSON.stringify(state) };
  const list = async ({ prefix }) => ({ items: entry.key.startsWith(prefix) ? [entry] : [], next: null });
  const lines = await run(SCHEDULES_COMMAND, "report", { kv: { list } });
  expect(lines[0]).toBe("schedule report, every 1 m 30 s");
  expect(lines[2]).toMatch(/\|2200-01-01T00:00:00\.000Z$/);
});

test("the help gives the default timeout of a backup and the default TTL of a lock in seconds", async () => {
  expect((await run(BACKUP_COMMAND, "--help", {})).find((line) => line.startsWith("--timeout"))).toMatch(/\b10s\b/);
  expect(HOLD_FLAGS).toContainEqual(expect.objectContaining({ name: "ttl", default: "10s" }));
});
