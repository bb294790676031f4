/** The dashboard of a cluster run: the messages that it receives, and the commands that it may send. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { pageTranslatorFor } from "../../../src/i18n/page-messages.ts";
import { ChaosControl } from "../../../src/lab/console/prompt-chaos.ts";
import type { DashboardOptions } from "../../../src/lab/dashboard/server.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import { runClusterCommand } from "../../cli/commands.ts";
import { CHAOS_REPORT, FakeEnvironment, jsonLines } from "../../cli/fake-environment.ts";

interface Reported {
  readonly type: string;
  readonly spans?: readonly { readonly text: string }[];
  readonly takesCommands?: boolean;
  readonly leader?: string | null;
  readonly nodes?: readonly { readonly id: string; readonly colour: string; readonly inContact: boolean }[];
}

/** Starts a cluster run with a dashboard. */
async function run(...args: readonly string[]) {
  const fake = new FakeEnvironment({ args: ["--dashboard", "0", ...args] });
  const reported: Reported[] = [];
  let closed = 0;
  let opened: (options: DashboardOptions) => void = () => undefined;
  const opening = new Promise<DashboardOptions>((resolve) => {
    opened = resolve;
  });
  fake.openPage = async (options) => {
    opened(options);
    return {
      url: "http://127.0.0.1:1/#secret",
      broadcast: (message) => reported.push(message),
      trace: () => {},
      async close() {
        closed += 1;
      },
    };
  };
  const exitCode = runClusterCommand(fake.environment);
  const page = await opening;
  await fake.settle();
  const lines = (): string[] =>
    reported.flatMap(({ type, spans = [] }) => (type === "line" ? [spans.map(({ text }) => text).join("")] : []));
  const end = async (): Promise<number> => {
    fake.signal("SIGINT");
    await fake.settle();
    const code = await exitCode;
    expect(closed).toBe(1);
    return code;
  };
  return { fake, reported, page, lines, end };
}

test("the dashboard's URL is printed first, and as an object with --json", async () => {
  const { fake, end } = await run("--json");
  expect(jsonLines(fake.stdout.text)[0]).toEqual({ at: 0, type: "dashboard", url: "http://127.0.0.1:1/#secret" });
  expect(await end()).toBe(0);
  expect((await run()).fake.stdout.text).toContain("dashboard: http://127.0.0.1:1/#secret\n");
});

test("no cluster is started if the dashboard's port cannot be opened", async () => {
  const fake = new FakeEnvironment({ args: ["--dashboard", "80"] });
  const values = { option: "dashboard", value: 80, allowed: "a free port (EACCES)" };
  fake.openPage = () => Promise.reject(new GraftError("INVALID_OPTION", "EACCES", values));
  expect(await runClusterCommand(fake.environment)).toBe(2);
  expect(fake.startOptions).toBeNull();
  expect(fake.stderr.text).toContain('the setting --dashboard cannot be "80"');
});

test("the nodes are asked for their status only while a dashboard page is connected", async () => {
  const { fake, reported, page, end } = await run();
  const states = () => reported.filter(({ type }) => type === "state");
  const before = states().length;
  await fake.advance(1000);
  expect(states()).toHaveLength(before);
  page.onWatched(true);
  await fake.advance(1000);
  expect(states()).toHaveLength(before + 5);
  expect(states().at(-1)).toMatchObject({ takesCommands: true, nodes: [{ id: "n1" }, { id: "n2" }, { id: "n3" }] });
  page.onWatched(false);
  await fake.advance(1000);
  expect(states()).toHaveLength(before + 5);
  await end();
});

test("a command from the dashboard page runs as if it were typed at the prompt, and a caret marks the position of a mistake", async () => {
  const { fake, page, lines, end } = await run();
  const injected: unknown[] = [];
  fake.cluster.inject = async (fault) => void injected.push(fault);
  page.onCommand("crash n2");
  page.onCommand("  ");
  page.onCommand("crash n9");
  await fake.settle();
  expect(injected).toEqual([{ type: "crash", nodes: ["n2"] }]);
  expect(lines().filter((line) => line.includes("> "))).toEqual(["   0.000  > crash n2", "   0.000  > crash n9"]);
  expect(lines()).toContain("                  ^");
  page.onCommand("quit");
  await fake.settle();
  expect(fake.cluster.calls).toEqual(["close"]);
  await end();
});

test.each(["en", "zh"] as const)(
  "the advice after a fault names the page's button or tab, because the user may have clicked (%s)",
  async (language) => {
    const { fake, page, lines, end } = await run();
    const t = pageTranslatorFor(language);
    fake.cluster.inject = async () => undefined;
    page.onCommand("crash n2", language);
    await fake.settle();
    expect(lines().at(-1)).toContain(t("action.heal"));
    const values = { fault: "crash n3", left: "n1", needed: 2 };
    fake.cluster.inject = () => Promise.reject(new GraftError("FAULT_BREAKS_QUORUM", "refused", values));
    page.onCommand("crash n3", language);
    await fake.settle();
    expect(lines().at(-1)).toContain(t("panel.events"));
    await end();
  },
);

test("the Store form writes nothing while the dashboard is read only", async () => {
  const { fake, page, lines } = await run("--chaos", "gentle");
  page.onAction({ type: "put", key: "forbidden", value: "1", language: "en" });
  await fake.settle();
  expect(lines().join("\n")).not.toContain("forbidden");
});

test("the page cannot start chaos while chaos that was started elsewhere is running", async () => {
  const { fake, page, lines } = await run();
  let begun = 0;
  fake.cluster.chaos = () => {
    begun += 1;
    return new Promise(() => undefined);
  };
  const translate = translatorFor("en");
  const elsewhere = new ChaosControl({
    cluster: fake.cluster,
    translate,
    nowMs: () => 0,
    emit: () => {},
    fail: () => {},
  });
  elsewhere.begin({ type: "chaosOn", level: "gentle", seed: 1, forMs: null });
  page.onCommand("chaos on rough");
  await fake.settle();
  expect([begun, lines().at(-1)]).toEqual([1, expect.stringContaining("gentle")]);
});

test("a chaos run that was started from the dashboard ends and prints its verdict before the cluster closes", async () => {
  const { fake, page, lines, end } = await run("--json");
  fake.cluster.chaos = ({ signal }) =>
    new Promise((resolve) => {
      signal?.addEventListener("abort", () => {
        fake.cluster.calls.push("judge");
        resolve(CHAOS_REPORT);
      });
    });
  page.onCommand("chaos on rough seed 7");
  await fake.settle();
  expect(await end()).toBe(0);
  expect(fake.cluster.calls).toEqual(["judge", "close"]);
  expect(lines()).toContainEqual(expect.stringContaining("verdict: no violation"));
  const reported = jsonLines(fake.stdout.text).filter(({ type }) => String(type).startsWith("chaos"));
  expect(reported).toMatchObject([
    { type: "chaosBegins", seed: 7 },
    { type: "chaosEnded", verdict: "ok" },
  ]);
});

test("the page takes no commands during a --chaos run", async () => {
  const { fake, reported, page } = await run("--chaos", "gentle");
  fake.cluster.inject = () => Promise.reject(new Error("a fault that nobody has asked for"));
  page.onCommand("crash n2");
  await fake.settle();
  expect(reported.filter(({ type }) => type === "state").at(-1)?.takesCommands).toBe(false);
  expect(JSON.stringify(reported)).not.toContain("crash n2");
});

test("with a dashboard, the run continues after all nodes have stopped, so that they can be restarted", async () => {
  const { fake, end } = await run();
  for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error: null });
  await fake.settle();
  expect(fake.cluster.calls).toEqual([]);
  expect(await end()).toBe(0);
});
