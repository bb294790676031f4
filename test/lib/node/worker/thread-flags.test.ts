/** Tests which Node.js command-line flags a worker thread inherits. */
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

test("a worker thread inherits all Node.js flags if none of them is meant only for the main program", () => {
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
])(
  "a worker thread does not inherit %s from the command line or NODE_OPTIONS, but inherits the other flags",
  (flag) => {
    const kept = { execArgv: ["--import", "tsx"], env: { NODE_OPTIONS: '--require "my  file.cjs"' } };
    startedWith([...flag.split(" "), ...kept.execArgv], kept.env.NODE_OPTIONS);
    expect(withThreadFlags((options) => options)).toMatchObject(kept);
    process.execArgv = kept.execArgv;
    vi.stubEnv("NODE_OPTIONS", `${kept.env.NODE_OPTIONS} ${flag}`);
    expect(withThreadFlags((options) => options)).toMatchObject(kept);
  },
);

test("a worker thread does not inherit process-wide flags, which Node.js would refuse, or their values", async () => {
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

test("the error of a worker thread that fails to start lists any --require and --import modules, in English and in Chinese", () => {
  const error = { message: "boom", values: { node: "n1", reason: "boom" } };
  startedWith([]);
  expect(withPreloads("n1", error)).toEqual(error);
  process.execArgv = ["-r", "./a.cjs", "--no-warnings"];
  vi.stubEnv("NODE_OPTIONS", "--import=b");
  const noted = { code: "NODE_STOPPED", ...withPreloads("n1", error) } as const;
  for (const text of [noted.message, operatingErrorMessage("en", noted), operatingErrorMessage("zh", noted)])
    expect(text).toMatch(/boom.* n1 .*--import=b, -r \.\/a\.cjs.*isMainThread/);
});
