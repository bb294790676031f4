/** The prompt of the built program, on a terminal, driven by key presses. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { STEADY_FLAGS, testFolder } from "../support/live-cluster.ts";
import { hasTerminal, Terminal, THREE_NODES_COMMITTED } from "./run-terminal.ts";

const CTRL_C = "\x03";
const LEADS = /(n\d) leads term (\d+)/;
/** Prints once in each thread that loads it. */
const PRINTING_MACHINE = `
import { isMainThread } from "node:worker_threads";
import { defineMachine } from "${new URL("../../dist/index.js", import.meta.url)}";
if (!isMainThread) {
  console.log("to stdout");
  console.error("to stderr");
}
export default defineMachine({ initial: () => ({}), commands: { nothing() {} }, queries: {} });
`;

describe.skipIf(!hasTerminal)(
  "on a terminal (skipped: there is no `script` of util-linux)",
  { timeout: 90_000 },
  () => {
    test("a user partitions the leader, sees a new leader, heals, and reads the cause with `why`", async () => {
      // With these long timeouts, a stall of a busy host neither starts an election nor is reported as the cause of
      // one.
      const terminal = new Terminal(["--size", "3", ...STEADY_FLAGS]);
      // Wait until all followers have heard from the leader. Otherwise they could not report that it fell silent.
      await terminal.seen(THREE_NODES_COMMITTED);
      const [, first] = await terminal.seen(LEADS);
      terminal.type("partition leader\r");
      await terminal.seen(/no message passes between \[n\d\] and \[n\d, n\d\] for 1 m 00 s/);
      const [, next] = await terminal.seen(new RegExp(`((?!${first})n\\d) was elected\\b`));
      expect(next).not.toBe(first);
      terminal.type("heal\r");
      await terminal.seen(/healed 1 fault/);
      await terminal.seen(new RegExp(`(${next} was elected because|election in term \\d+:) ${first} was cut off`));
      terminal.type("why\r");
      await terminal.seen(
        new RegExp(`> why\\n +how ${next} became the leader of term \\d+\\n +cause +${first} was cut off`),
      );
      terminal.type("quit\r");
      expect(await terminal.exitCode()).toBe(0);
      expect(terminal.text()).toMatch(/cluster stopped after [^\n]*$/);
    });

    test("pasted lines run in order, and the output of first, added and restarted nodes stays on the screen", async () => {
      const machine = join(await testFolder(), "machine.mjs");
      writeFileSync(machine, PRINTING_MACHINE);
      const terminal = new Terminal(["--size", "1", "--state-machine", machine, ...STEADY_FLAGS]);
      await terminal.seen(LEADS);
      terminal.type("add\rrestart n2 force\rheal n2\r");
      await terminal.seen(/n2 has started again[\s\S]*n2 has no fault of its own/);
      terminal.type("quit\r");
      expect(await terminal.exitCode()).toBe(0);
      expect(terminal.text().match(/^to stdout$/gm)).toHaveLength(3);
      expect(terminal.text().match(/^to stderr$/gm)).toHaveLength(3);
      expect(terminal.text()).not.toMatch(/NODE +ROLE/);
    });

    test("Ctrl-C clears the line, and closes the cluster gracefully if the line is empty", async () => {
      const terminal = new Terminal(["--size", "1", "--lang", "zh"]);
      await terminal.seen(/n1 当选的起因/);
      terminal.type("crash 领");
      await terminal.seen(/> crash 领$/);
      terminal.type(CTRL_C);
      await terminal.seen(/>$/);
      terminal.type(CTRL_C);
      expect(await terminal.exitCode()).toBe(0);
      expect(terminal.text()).toMatch(/集群已停止[^\n]*$/);
      expect(terminal.text()).not.toContain("> crash");
    });

    test("with --no-prompt typed text is not executed, and Ctrl-C stops the cluster", async () => {
      const terminal = new Terminal(["--size", "1", "--no-prompt"]);
      await terminal.seen(/n1 leads term \d+/);
      terminal.type("quit\r");
      terminal.type(CTRL_C);
      expect(await terminal.exitCode()).toBe(0);
      expect(terminal.text()).not.toContain("> quit");
    });
  },
);
