/** Runs the commands of the README's transcripts, and compares the lines that they show, apart from the numbers. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { hasTerminal, Terminal, THREE_NODES_COMMITTED } from "../e2e/run-terminal.ts";
import { STEADY_FLAGS, testFolder } from "../support/live-cluster.ts";
import { codeBlocksOf, ROOT, read } from "./pages.ts";

const shapeOf = (text: string): string =>
  text
    .replace(/\d+(\.\d+)?/g, "N")
    .replace(/ +/g, " ")
    .trim();

describe.each([
  ["README.md", "en"],
  ["README.zh-CN.md", "zh"],
])("%s", (page, language) => {
  function transcriptOf(command: string): { args: string[]; lines: string[] } {
    const block = codeBlocksOf(read(page)).find(({ code }) => code.startsWith(`$ npx graft ${command}`));
    const [typed = "", ...lines] = block?.code.trimEnd().split("\n") ?? [];
    expect(lines.length).toBeGreaterThan(2);
    return { args: [...typed.split(" ").slice(4), "--lang", language], lines: lines.map(shapeOf) };
  }

  async function run(command: string, args: string[]): Promise<{ status: number | null; output: string }> {
    const words = [
      join(ROOT, "dist/graft.js"),
      command,
      ...args.map((arg) => arg.replace("node_modules/graft-ts/", ROOT)),
    ];
    const { status, stdout, stderr } = spawnSync(process.execPath, words, {
      cwd: await testFolder(),
      encoding: "utf8",
      timeout: 180_000,
    });
    return { status, output: shapeOf(stdout + stderr) };
  }

  test.skipIf(!hasTerminal)(
    "shows what graft cluster really prints after `crash leader` is typed (needs script of util-linux)",
    async () => {
      const { args, lines } = transcriptOf("cluster");
      // A long election timeout ensures that, even on a busy host, NATS reports the crash before a follower times out.
      const terminal = new Terminal([...args, "--election-timeout", "3000-6000"]);
      await terminal.seen(THREE_NODES_COMMITTED);
      terminal.type("crash leader\r");
      // The cause after "because" is not compared, since it differs if the election ends before the crash is reported.
      for (const line of lines.map((line) => line.replace(/(because|起因：).*/, "$1")))
        await expect.poll(() => shapeOf(terminal.text())).toContain(line);
      terminal.type("quit\r");
      expect(await terminal.exitCode()).toBe(0);
    },
  );

  test.skipIf(!hasTerminal)("shows what graft cluster really prints after the leader's site is isolated", async () => {
    const { args, lines } = transcriptOf("cluster --sites");
    const terminal = new Terminal([...args, ...STEADY_FLAGS]);
    await terminal.seen(THREE_NODES_COMMITTED);
    terminal.type("transfer n1\r");
    await terminal.seen(/^n1 +eu +(leader|领导者) /m);
    terminal.type("isolate eu\r");
    // The first election has printed some of these lines too.
    const sinceIsolation = () => shapeOf(terminal.text()).match(/N > isolate eu.*/s)?.[0] ?? "";
    for (const line of lines) await expect.poll(sinceIsolation).toContain(line);
    terminal.type("quit\r");
    expect(await terminal.exitCode()).toBe(0);
  });

  test("shows the table that graft bench really prints, apart from the numbers", { timeout: 200_000 }, async () => {
    const { args, lines } = transcriptOf("bench");
    const { status, output } = await run("bench", args);
    for (const line of lines) expect(output).toContain(line);
    expect(status).toBe(0);
  });

  test("shows what graft simulate really prints when it finds a double payment", { timeout: 200_000 }, async () => {
    const { args, lines } = transcriptOf("simulate");
    const { status, output } = await run("simulate", args);
    // The frozen replica and the number of payments are not compared, because they depend on the seeds.
    for (const line of lines.filter((line) => !/freezes|冻结/.test(line)))
      expect(output).toContain(line.replace(/ N !== N$/, ""));
    expect(status).toBe(1);
  });
});
