/** Which flags of Node.js a thread gets. */
import { Worker } from "node:worker_threads";
import { expect, onTestFinished, test, vi } from "vitest";
import { operatingErrorMessage } from "../../../../src/i18n/error-message.ts";
import { withPreloads, withThreadFlags } from "../../../../src/lib/node/worker/thread-flags.ts";

function startedWith(execArgv: string[], variable = ""): void {
  const before = process.execArgv;
  process.execArgv = execArgv;
  vi.stubEnv("NODE_OPTIONS", variable);
  onTestFinished(() => {
    process.execArgv = before;
    vi.unstubAllEnvs();
  });
}

test("threads inherit all flags if none concerns only the main program", () => {
  startedWith(["--inspect", "--import", "tsx"], '--require "a --inspect-brk.cjs"');
  expect(withThreadFlags((options) => options)).toEqual({});
});

test.each([
  "--inspect-brk",
  "--inspect-brk=9230",
  "--inspect_brk",
  "--inspect-wait",
  "--input-type=module",
  "--input-type module",
])("%s is left out on the command line and in NODE_OPTIONS, and the other flags are kept", (flag) => {
  const kept = { execArgv: ["--import", "tsx"], env: { NODE_OPTIONS: '--require "my  file.cjs"' } };
  startedWith([...flag.split(" "), ...kept.execArgv], kept.env.NODE_OPTIONS);
  expect(withThreadFlags((options) => options)).toMatchObject(kept);
  process.execArgv = kept.execArgv;
  vi.stubEnv("NODE_OPTIONS", `${kept.env.NODE_OPTIONS} ${flag}`);
  expect(withThreadFlags((options) => options)).toMatchObject(kept);
});

test("flags for the whole process, which Node.js refuses for a thread, are left out with their values", async () => {
  startedWith(
    ["--max-old-space-size=300", "--title", "app", "--inspect-brk", "--expose-gc", "--no-warnings"],
    "--use-openssl-ca",
  );
  const { worker, execArgv } = withThreadFlags((options) => ({
    ...options,
    worker: new Worker("", { ...options, eval: true }),
  }));
  await worker.terminate();
  expect(execArgv).toEqual(["--no-warnings"]);
});

test("an error of a thread's start names the preloads in both languages, and is unchanged without any", () => {
  const error = { message: "boom", values: { node: "n1", reason: "boom" } };
  startedWith([]);
  expect(withPreloads("n1", error)).toEqual(error);
  process.execArgv = ["-r", "./a.cjs", "--no-warnings"];
  vi.stubEnv("NODE_OPTIONS", "--import=b");
  const noted = { code: "NODE_STOPPED", ...withPreloads("n1", error) } as const;
  for (const text of [noted.message, operatingErrorMessage("en", noted), operatingErrorMessage("zh", noted)])
    expect(text).toMatch(/boom.* n1 .*--import=b, -r \.\/a\.cjs.*isMainThread/);
});
