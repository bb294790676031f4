/** Schedules and shards with real processes: `graft schedule`, `graft schedules`, and the example for shards. */
import { setTimeout as sleep } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";
import { Program } from "../support/program.ts";

let cluster: GraftCluster;
beforeAll(async () => {
  cluster = await GraftCluster.start({ size: 1 });
});
afterAll(() => cluster.close());

const schedule = (flags: string, script: string, on = cluster): GraftProcess =>
  on.spawn(["schedule", ...flags.split(" "), "--json", "--", "sh", "-c", script]);
const startsOf = ({ json }: GraftProcess) => json.filter(({ type }) => type === "started");

test("three processes get 10 of 30 shards each, and only 7 shards move when a fourth process starts", async () => {
  const start = () => new Program("examples/shards.js", [], { NATS_URL: cluster.url });
  const sharesOf = (all: Program[]) => all.map(({ lines }) => Number(lines.at(-1)?.split(" ").at(-1))).sort();
  const three = [start(), start(), start()];
  // Wait until all three processes have run long enough to count as stable. Before that, a fourth process would be
  // treated as their equal, and more shards would move.
  const proven = async () => (await cluster.run("kv", "list", "_graft/shards/mailboxes/replicas/", "--json")).json;
  await expect.poll(async () => (await proven()).filter(({ key }) => key !== undefined).length).toBe(3);
  await expect.poll(() => sharesOf(three)).toEqual([10, 10, 10]);
  const linesBefore = three.flatMap(({ lines }) => lines).length;
  const fourth = start();
  await expect.poll(() => sharesOf([...three, fourth])).toEqual([7, 7, 8, 8]);
  expect([three.flatMap(({ lines }) => lines).length - linesBefore, fourth.lines.length]).toEqual([7, 7]);
  expect(await fourth.kill("SIGTERM")).toBe(0);
  await expect.poll(() => sharesOf(three)).toEqual([10, 10, 10]);
});

describe.concurrent("graft schedule", () => {
  test("with --catch-up all, makes up each run that was due during a cluster outage of 10 s exactly once", async ({
    onTestFinished,
  }) => {
    const own = await GraftCluster.start({ size: 1 });
    onTestFinished(() => own.close());
    const replicas = [1, 2].map(() => schedule("outage --every 5s --catch-up all", 'echo "$GRAFT_DUE_AT" >&2', own));
    await Promise.all(replicas.map((replica) => replica.prints(/"waiting"/)));
    await Promise.any(replicas.map((replica) => replica.prints(/"exited"/)));
    await own.node("n1").kill();
    const firstMs = Math.ceil(Date.now() / 5000) * 5000;
    const missed = [0, 1].map((at) => new Date(firstMs + at * 5000).toISOString());
    const ran = () => replicas.flatMap(({ stderr }) => stderr.split("\n")).filter((line) => missed.includes(line));
    // The outage must cover two due times on the processes' real clocks. No event marks them, so the test sleeps.
    await sleep(10_000);
    expect(ran()).toEqual([]);
    own.startNode("n1");
    await Promise.any(
      replicas.map((replica) => replica.prints(new RegExp(`^${new Date(firstMs + 10_000).toISOString()}`, "m"))),
    );
    expect(ran().sort()).toEqual(missed);
  });

  test.for([
    ["SIGKILL", "SIGKILL"],
    ["SIGTERM", 130],
  ] as const)(
    "repeats a run in a second process if the first process gets %s during the run",
    async ([signal, code]) => {
      const first = schedule(`${signal} --every 500ms --ttl 5s`, "exec sleep 600");
      await first.prints(/"started"/);
      const second = schedule(`${signal} --every 500ms`, "true");
      expect((await first.kill(signal)).code).toBe(code);
      await second.prints(/"exited"/);
      await second.kill();
      expect(startsOf(second)[0]).toMatchObject({ dueAt: startsOf(first)[0]?.dueAt, attempt: 1 });
    },
  );

  test("gives up a run after its process has died --max-starts times, and goes on to the next due time", async () => {
    const first = schedule("once-only --every 500ms --max-starts 1", "exec sleep 600");
    await first.prints(/"started"/);
    await first.kill("SIGKILL");
    const second = schedule("once-only --every 500ms --max-starts 1", "true");
    await second.prints(/"exited"/);
    await second.kill();
    expect(startsOf(second)[0].dueAt).not.toBe(startsOf(first)[0].dueAt);
  });

  test("with --jitter, delays each run by an amount that is computed from the schedule's name", async () => {
    const replica = schedule("spread --every 1s --jitter 4s", "true");
    await replica.prints(/"started"/);
    const lateMs = Date.now() - Date.parse(startsOf(replica)[0].dueAt);
    await replica.kill();
    expect(lateMs).toBeGreaterThanOrEqual(Math.floor((crc32("spread") / 2 ** 32) * 4000));
  });

  test("records a run as interrupted if the program handles SIGTERM and exits with 0", async () => {
    const replica = schedule("graceful --every 500ms", "trap 'exit 0' TERM; echo trapped >&2; sleep 600 & wait");
    await replica.prints(/trapped/);
    expect((await replica.kill("SIGTERM")).json.map(({ type }) => type)).toEqual([
      "waiting",
      "started",
      "exited",
      "interrupted",
    ]);
    expect((await cluster.run("schedules", "graceful", "--json")).json).toMatchObject([
      { type: "schedule", name: "graceful", lastRun: { interrupted: true, dueAt: startsOf(replica)[0]?.dueAt } },
      { type: "schedules", count: 1 },
    ]);
  });

  test("repeats a tick whose program stops at SIGQUIT and exits with 0", async () => {
    const replica = schedule("quitting --every 500ms", "trap 'exit 0' QUIT; echo trapped >&2; sleep 600 & wait");
    await replica.prints(/trapped/);
    replica.child.kill("SIGQUIT");
    await expect.poll(() => startsOf(replica).length).toBe(2);
    expect(startsOf(replica)[1]).toMatchObject({ dueAt: startsOf(replica)[0]?.dueAt, attempt: 1 });
    await replica.kill();
  });

  test("retries a program that fails, and then goes on to the next due time", async () => {
    const replica = schedule("failing --every 500ms --retries 1", "exit 7");
    await replica.prints(/(exit code 7.*){3}/s);
    await replica.kill();
    expect(startsOf(replica).slice(0, 3)).toMatchObject([{ attempt: 1 }, { attempt: 2 }, { attempt: 1 }]);
  });

  test("names the signal that has killed a program", async () => {
    const replica = schedule("killed --every 500ms", "kill -KILL $$");
    await replica.prints(/the program was killed by SIGKILL \(exit code 137\)/);
    await replica.kill();
  });

  test("kills a program that ignores SIGTERM after --time-limit, records a failure, and goes on", async () => {
    const replica = schedule("limited --every 1s --time-limit 3s --grace 200ms", "trap '' TERM; exec sleep 600");
    await replica.prints(/"started".*"stopped".*"started"/s);
    const [first, second] = startsOf(replica);
    expect(() => process.kill(first?.pid, 0)).toThrow("ESRCH");
    expect(second?.dueAt).not.toBe(first?.dueAt);
    await replica.kill();
    expect((await cluster.run("job", "history", "limited", "--json")).json).toContainEqual(
      expect.objectContaining({ dueAt: first?.dueAt, outcome: "failed", error: expect.stringContaining("3000 ms") }),
    );
  });

  test("prints the next three due times in their time zone, and warns of an ambiguous cron expression", async () => {
    const replica = cluster.spawn(["schedule", "weekly", "--cron", "CRON_TZ=Asia/Shanghai 0 0 9 ? * 2", "--", "true"]);
    await replica.prints(/Quartz counts Sunday as 1/);
    expect((await replica.kill()).stderr).toMatch(/in Asia\/Shanghai:(\n {2}Tuesday, .* 09:00:00){3}\n/);
  });

  test("exits with 127 if the program does not exist", async () => {
    expect((await cluster.run("schedule", "absent", "--cron", "* * * * * *", "--", "./no-such-program")).code).toBe(
      127,
    );
  });

  test.for([
    ["./reprot.sh", "ENOENT", 127],
    ["reprot", "ENOENT", 127],
    ["/", "EACCES", 126],
  ] as const)(
    "warns at startup that the program %s cannot be started, and records that as the cause of the failed run",
    async ([program, reason, code]) => {
      const name = `unusable${program}`;
      const cause = `${program} cannot be started (${reason})`;
      const host = cluster.spawn(["schedule", name, "--every", "3650d", "--", program]);
      await host.prints(/next ticks/);
      expect(host.stderr).toContain(cause);
      await expect.poll(async () => (await cluster.run("job", "trigger", name)).code).toBe(0);
      expect((await host.ended).code).toBe(code);
      expect((await cluster.run("job", "history", name)).stdout).toContain(cause);
    },
  );

  test.for([
    ["sleep 600 &", /sh left processes in the background/],
    ["true & wait", /^(?!.*(background|cannot be started))/s],
  ] as const)(
    "says that it stopped background processes only if the script left some behind (script: %s)",
    async ([script, said]) => {
      const host = schedule(`left-${script.length}-${script[0]} --every 1s --grace 100ms`, script);
      await host.prints(/"exited"/);
      expect((await host.kill()).stderr).toMatch(said);
    },
  );

  test.for([
    ["en", "write 22-23,0-7"],
    ["zh", "请写成 22-23,0-7"],
  ] as const)(
    "suggests, in the language %s, what to write instead of a cron syntax that it does not support",
    async ([language, advice]) => {
      const { code, stderr } = await cluster.run(
        "schedule",
        "bad",
        "--cron",
        "0 22-7 * * *",
        "--lang",
        language,
        "--",
        "true",
      );
      expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
    },
  );

  test.for([
    ["en", "Asia/Shanghai looks like a time zone; move it to --time-zone"],
    ["zh", "Asia/Shanghai 像是时区；请改用 --time-zone 指定"],
  ] as const)("names --time-zone, in the language %s, if --cron ends with a time zone", async ([language, advice]) => {
    const flags = ["--cron", "0 5 * * * Asia/Shanghai", "--lang", language];
    const { code, stderr } = await cluster.run("schedule", "bad", ...flags, "--", "true");
    expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
  });

  test.for([
    ["--cron nightly", "nightly"],
    ["--cron @daily --time-zone Mars", "Mars"],
    ["--cron @daily --every 1s", "either --cron or --every"],
    ["--every 1s --time-zone UTC", "needs --cron"],
  ] as const)("refuses %s with exit code 2", async ([flags, message]) => {
    const { code, json } = await schedule(`bad ${flags}`, "true").ended;
    expect([code, json]).toMatchObject([2, [{ code: "INVALID_OPTION", message: expect.stringContaining(message) }]]);
  });
});

test("graft schedules shows a failed run, warns if the last run lies in the future, and reports a key that holds no valid schedule", async () => {
  const dueMs = Date.parse("2999-01-01T00:00Z");
  const lastRun = {
    dueMs,
    startedMs: dueMs,
    endedMs: dueMs,
    runner: "web-1",
    outcome: "failed",
    attempt: 2,
    error: "no disk",
  };
  const state = {
    times: { cron: "@daily", timeZone: "UTC" },
    nextMs: dueMs + 86_400_000,
    decidedMs: dueMs,
    skipped: 3,
    lastRun,
  };
  await cluster.run("kv", "put", "_graft/schedules/shown/a", "?");
  await cluster.run("kv", "put", "_graft/schedules/shown/b", JSON.stringify(state));
  const { code, stdout, stderr } = await cluster.run("schedules", "shown/");
  expect([code, stderr]).toEqual([1, expect.stringContaining("_graft/schedules/shown/a")]);
  expect(stdout.trimEnd().split("\n")).toEqual([
    "schedule shown/b, @daily in UTC",
    "  last run   2999-01-01T00:00:00.000Z, failed on web-1, attempt 2",
    "  error      no disk",
    "  next tick  2999-01-02T00:00:00.000Z",
    "  skipped    3",
    "  warning    the last run lies in the future; correct the clocks, and then delete the key _graft/schedules/shown/b",
  ]);
});
