/** Checks that the page about the commands agrees with the commands' own tables of flags. */
import { describe, expect, test } from "vitest";
import { loadSubcommands } from "../../src/cli/subcommands.ts";
import { read } from "./pages.ts";

const subcommands = await loadSubcommands();

const flagsIn = (text: string): string[] => [...text.matchAll(/`--([a-z][a-z-]*)/g)].map(([, name = ""]) => name);

describe.each(["docs/reference/commands.md", "docs/zh/reference/commands.md"])("%s", (page) => {
  const [overview = "", shared = "", ...sections] = read(page).split(/^## /m);

  test.each(subcommands)(
    "documents every flag and subcommand of graft $name, and no flag that the command lacks",
    ({ name, command, modes }) => {
      const section = sections.find((text) => text.startsWith(`\`graft ${name}\``)) ?? expect.unreachable("no section");
      expect(overview).toContain(`(#graft-${name})`);
      const flags = [command, ...modes].flatMap((each) => each.flags ?? []).map((flag) => flag.name);
      const documented = flagsIn(shared + section);
      expect(flags.filter((flag) => !documented.includes(flag))).toEqual([]);
      expect(flagsIn(section).filter((flag) => !flags.includes(flag))).toEqual([]);
      for (const form of command.subcommands ?? []) expect(section).toMatch(new RegExp(`(\`|${name} )${form.name}\\b`));
    },
  );
});
