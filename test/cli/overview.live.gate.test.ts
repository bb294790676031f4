/** What `graft` loads when no subcommand is selected. */
import { expect, test, vi } from "vitest";
import { select } from "../../src/cli/main.ts";

const loaded = vi.hoisted((): string[] => []);

// Every subcommand calls `defineCommand` when it is loaded.
vi.mock("../../src/cli/framework/define-command.ts", async (importOriginal) => {
  const original = await importOriginal<typeof import("../../src/cli/framework/define-command.ts")>();
  const defineCommand: typeof original.defineCommand = (definition) => {
    loaded.push(definition.name);
    return original.defineCommand(definition);
  };
  return { ...original, defineCommand };
});

test("the help, the version and a mistyped subcommand load no subcommand", async () => {
  for (const args of [[], ["--help"], ["help"], ["--version"], ["lcok"]]) await select(args);
  expect(loaded).toEqual([]);
  await select(["completion"]);
  expect(loaded).toEqual(["graft completion"]);
});
