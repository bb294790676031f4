/** The built `graft cluster` and `graft status --watch` as jobs of a shell, on a real terminal. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { withoutSequences } from "../cli/fake-terminal.ts";
import { freePort } from "../support/free-port.ts";
import { GRAFT, GraftProcess } from "../support/graft-cluster.ts";
import { isRunning } from "../support/is-running.ts";
import { hasTerminal } from "./run-terminal.ts";

const CTRL_Z = "\x1a";
const PROMPT_HINT = "or type help";

/** Types the command for a cluster, followed by `suffix`, into an interactive bash. */
async function startJob(suffix: string) {
  const port = await freePort();
  const env = { ...process.env, LANG: "C.UTF-8", LC_ALL: "", TERM: "xterm", HISTFILE: "/dev/null" };
  const shell = spawn("script", ["-qfc", "exec bash --norc -i", "/dev/null"], { env });
  let screen = "";
  shell.stdout.setEncoding("utf8").on("data", (text: string) => {
    screen += text;
  });
  /** Types the keys into the shell, and clears the output collected so far. */
  const type = (keys: string): void => {
    screen = "";
    shell.stdin.write(keys);
  };
  const shows = (text: string | RegExp) => expect.poll(() => withoutSequences(screen)).toMatch(text);
  const command = `${process.execPath} ${GRAFT} cluster --size 1 --port ${port}`;
  type(`stty cols 200 rows 50; sh -c 'echo pid=$$; exec ${command}' ${suffix}\n`);
  await shows(/pid=\d+\s/);
  const pid = Number(/pid=(\d+)/.exec(screen)?.[1]);
  onTestFinished(async () => {
    if (isRunning(pid)) for (const signal of ["SIGTERM", "SIGCONT"]) process.kill(pid, signal);
    shell.kill("SIGKILL");
  });
  await shows("leads term");
  const put = () => new GraftProcess(["kv", "put", "a", "1", "--nats", `127.0.0.1:${port}`]).ended;
  /**
   * Checks that the cluster keeps serving while text is typed into the shell. A background job that wrongly reads the
   * terminal is only stopped (SIGTTIN) when there is input.
   */
  const expectToServe = async (): Promise<void> => {
    expect((await put()).code).toBe(0);
    type("sleep 0.3\necho $((6 * 7))\n");
    await shows(/^42$/m);
    expect((await put()).code).toBe(0);
  };
  const expectPromptAfterFg = async (): Promise<void> => {
    type("fg\n");
    await shows(PROMPT_HINT);
    type("quit\r");
    await expect.poll(() => isRunning(pid)).toBe(false);
  };
  const numberAfter = (label: string): number => Number(new RegExp(`${label}(\\d+)`).exec(screen)?.[1]);
  return { pid, port, type, shows, numberAfter, expectToServe, expectPromptAfterFg };
}

describe.skipIf(!hasTerminal)("graft cluster as a shell job (skipped without `script`)", { timeout: 90_000 }, () => {
  test("serves clients when it is started with &, and shows its prompt after fg", async () => {
    const job = await startJob("&");
    await job.expectToServe();
    await job.expectPromptAfterFg();
  });

  test.each(["Ctrl-Z", "SIGSTOP"])(
    "serves clients after %s and bg, and shows its prompt again after fg",
    async (how) => {
      const job = await startJob("");
      await job.shows(PROMPT_HINT);
      if (how === "Ctrl-Z") job.type(CTRL_Z);
      else process.kill(job.pid, "SIGSTOP");
      await job.shows("Stopped");
      job.type("bg\n");
      await job.expectToServe();
      await job.expectPromptAfterFg();
    },
  );

  test("exits with 0 when it is killed after Ctrl-Z and bg", async () => {
    const job = await startJob("");
    await job.shows(PROMPT_HINT);
    job.type(CTRL_Z);
    await job.shows("Stopped");
    job.type("bg; kill %1; wait %1; echo code=$?\n");
    await job.shows(/code=\d/);
    await job.shows("code=0");
  });
});

test.skipIf(!hasTerminal)(
  "a SIGTSTP for status --watch alone does not stop the script that has started it (skipped without `script`)",
  async () => {
    const job = await startJob("&");
    const watch = `${process.execPath} ${GRAFT} status --watch --nats 127.0.0.1:${job.port}`;
    job.type(`sh -c '${watch} & echo script=$$ watch=$!; wait'\n`);
    await job.shows(/watch=\d+\s[\s\S]*ready/);
    const [scriptPid, watchPid] = ["script=", "watch="].map(job.numberAfter);
    onTestFinished(() => void process.kill(watchPid, "SIGKILL"));
    const stateOf = (pid: number) => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1];
    process.kill(watchPid, "SIGTSTP");
    await expect.poll(() => stateOf(watchPid)).toMatch(/^T/);
    expect(stateOf(scriptPid)).toMatch(/^S/);
  },
);
