/**
 * Tests what `graft` passes from a shell to the program that it runs: signals, `nohup`, file descriptors and encodings.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GraftCluster } from "../support/graft-cluster.ts";
import { isRunning } from "../support/is-running.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const missing = process.platform === "linux" ? missingTools("bash", "script") : "needs Linux";
const SLEEPER = "sh -c 'echo up; exec sleep 60'";

describe.skipIf(missing !== null).concurrent(`in a shell${skipNoteFor(missing)}`, () => {
  let cluster: GraftCluster;
  beforeAll(async () => {
    cluster = await GraftCluster.start({ size: 1 });
  });
  afterAll(() => cluster.close());

  /** Runs a bash script, in which `$graft` is the built command. */
  const bash = (script: string) => cluster.shell(script, { GRAFT_TIMEOUT: "30s" });

  test.for([
    ["lock", "dies of the signal", SLEEPER, "SIGINT"],
    ["elect", "dies of the signal", SLEEPER, "SIGINT"],
    ["lock", "exits with 130", `sh -c 'trap "exit 130" INT; echo up; while :; do sleep 1; done'`, "SIGINT"],
    ["lock", "exits with 7", `sh -c 'trap "exit 7" INT; echo up; while :; do sleep 1; done'`, 7],
  ] as const)(
    "after SIGINT, `graft %s` reports how its program ended: the program %s (%s), so graft ends with %s",
    async ([command, , program, code], { task }) => {
      const holder = bash(`exec $graft ${command} interrupt${task.id} --ttl 1m -- ${program}`);
      await holder.prints(/up/);
      expect((await holder.kill("SIGINT")).code).toBe(code);
      expect((await bash(`$graft locks interrupt${task.id}`).ended).stdout).toBe("");
    },
  );

  test("a program that exits with 130 by itself does not make graft die of SIGINT", async () => {
    expect((await bash("exec $graft lock own-130 -- sh -c 'exit 130'").ended).code).toBe(130);
  });

  test("if the program dies of a real-time signal, graft exits with 128 plus the signal's number", async () => {
    const { code, json } = await bash("exec $graft lock real-time --json -- sh -c 'kill -40 $$'").ended;
    expect([code, json.at(-1)]).toMatchObject([168, { type: "exited", exitCode: 168, signal: "SIG40" }]);
  });

  test("graft's exit code shows the signal that killed the program, even if the program was stopped and continued before", async () => {
    const program = `sh -c '(until grep -q stopped /proc/$$/status; do :; done; kill -CONT $$) & kill -STOP $$; kill -40 $$'`;
    expect((await bash(`exec $graft lock paused -- ${program}`).ended).code).toBe(168);
  });

  test.for([
    ["none", ""],
    ["files, a pipe and a high number", "3>&1 5</dev/null 9</etc/passwd 12< <(:) 200>/dev/null"],
    ["both ends of one pipe, as make passes them", "3< <(:) 4>/dev/fd/3"],
  ])(
    "the program has the same open file descriptors under graft lock as without it (extra descriptors: %s)",
    async ([name, redirections]) => {
      const list = "sh -c 'ls -l /proc/$$/fd; :'";
      const script = `{ ${list}; echo ===; $graft lock '${name}' -- ${list}; } ${redirections}`;
      const [direct = "", guarded = ""] = (await bash(script).ended).stdout.split("===");
      const links = (listing: string) => listing.match(/\d+ -> .*/g);
      expect(links(direct)?.length).toBeGreaterThanOrEqual(3);
      expect(links(guarded)).toEqual(links(direct));
    },
  );

  test.for([
    ["without nohup, SIGHUP reaches the program", "", 129],
    ["under nohup, SIGHUP does not reach the program", "nohup", 143],
    ["in a script that ignores SIGHUP, the signal does not reach the program", "trap '' HUP;", 143],
  ] as const)("graft lock and SIGHUP: %s", async ([, prefix, code]) => {
    const job = bash(`${prefix} $graft lock "hangup$$" -- ${SLEEPER} & echo "pid $!"; wait $!`);
    await job.prints(/up\n/);
    const pid = Number((await job.prints(/pid (\d+)/))[1]);
    process.kill(pid, "SIGHUP");
    if (code === 143) process.kill(pid, "SIGTERM");
    expect((await job.ended).code).toBe(code);
  });

  test("a node started with nohup keeps serving after its terminal has closed", async ({ expect }) => {
    const log = join(cluster.folder, "nohup.log");
    const node = `env -u _ nohup $graft node --name nohup --size 1 --duration 2m --id n1 --data ${log}.data >${log} 2>&1`;
    const terminal = bash(`SHELL=/bin/sh exec script -qc '${node} & echo "pids $$ $!."; wait' /dev/null`);
    const [shell = 0, pid = 0] = (await terminal.prints(/pids (\d+) (\d+)\./)).slice(1).map(Number);
    await expect.poll(() => readFileSync(log, "utf8")).toContain("leads term");
    await terminal.kill();
    await expect.poll(() => isRunning(shell)).toBe(false);
    const { code } = await bash("$graft kv put key value --name nohup").ended;
    expect([code, isRunning(pid)]).toEqual([0, true]);
    process.kill(pid, "SIGKILL");
  });

  test("graft elect passes SIGUSR2 on to its running program, and ignores it while it waits to be elected", async () => {
    const leader = bash(
      `exec $graft elect reopen -- sh -c 'trap "exit 5" USR2; echo ready; while :; do sleep 1; done'`,
    );
    await leader.prints(/ready/);
    const standby = bash("exec $graft elect reopen --json -- true");
    await standby.prints(/waiting/);
    standby.child.kill("SIGUSR2");
    expect([await leader.kill("SIGUSR2"), await standby.ended]).toMatchObject([{ code: 5 }, { code: 0 }]);
  });

  test("SIGUSR1 opens no Node.js debugger in any graft process, and graft elect passes it on to its running program", async () => {
    const start = (args: string) => bash(`NODE_OPTIONS=--inspect-port=0 exec $graft ${args}`);
    const program = `sh -c 'trap "exit 5" USR1; echo "watchdog $PPID."; while :; do sleep 1; done' 2>&1`;
    const leader = start(`elect debugger -- ${program}`);
    const watchdog = Number((await leader.prints(/watchdog (\d+)\./))[1]);
    const standby = start("elect debugger --json -- true");
    const node = start(`node --name debugger --size 1 --data ${join(cluster.folder, "debugger")}`);
    await Promise.all([standby.prints(/waiting/), node.prints(/leads term/)]);
    process.kill(watchdog, "SIGUSR1");
    for (const { child } of [standby, node]) child.kill("SIGUSR1");
    const ended = [await leader.kill("SIGUSR1"), await standby.ended, await node.kill("SIGTERM")];
    expect(ended.map(({ code }) => code)).toEqual([5, 0, 0]);
    for (const { stdout, stderr } of ended) expect(stdout + stderr).not.toMatch(/debugger listening|inspector/i);
  });

  test.for([
    ["lock gbk -- echo", 4],
    ["kv put gbk", 3],
  ] as const)("`graft %s` refuses an argument that is not valid UTF-8", async ([args, position]) => {
    expect(await bash(String.raw`$graft ${args} $'\xd6\xd0'`).ended).toMatchObject({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(`argument ${position} holds U+FFFD`),
    });
  });

  test("graft lock warns of an environment variable that is not valid UTF-8", async () => {
    const script = String.raw`OLD=$'\xd6\xd0' NEW=中 $graft lock variable -- true`;
    expect(await bash(script).ended).toMatchObject({
      code: 0,
      stderr:
        "graft lock: the variable OLD reaches the program with U+FFFD, which Node.js puts in place of bytes that are not UTF-8.\n",
    });
  });
});
