/** `graft completion`: prints the script with which a shell completes subcommands, flags and their values. */
import { COMPLETION_EN } from "../../i18n/en/completion.ts";
import { createTranslator, textsOf } from "../../i18n/messages.ts";
import { COMPLETION_ZH } from "../../i18n/zh/completion.ts";
import type { CliCommand, LoadedSubcommand } from "../framework/command.ts";
import { completionScript, SHELLS, type Shell } from "../framework/completion-script.ts";
import { defineCommand } from "../framework/define-command.ts";
import { thisProcess } from "../framework/this-process.ts";

const text = textsOf(createTranslator({ en: COMPLETION_EN, zh: COMPLETION_ZH }));

export const completionCommand = (loadSubcommands: () => Promise<LoadedSubcommand[]>): CliCommand =>
  defineCommand({
    name: "graft completion",
    intro: text("intro"),
    subcommands: SHELLS.map((shell) => ({ name: shell, synopsis: shell, help: text("shell", { shell }) })),
    flags: [],
    examples: [["bash > ~/.local/share/bash-completion/completions/graft", text("example")]],
    exit: text("exit"),
    settingsOf({ command, operands, badArguments }) {
      if (operands.length > 0) throw badArguments();
      return command as Shell;
    },
    async perform(run, shell: Shell) {
      const script = completionScript(shell, await loadSubcommands());
      run.emitJson("completion", { shell, script });
      run.print(script);
      return 0;
    },
    processEnvironment: () => thisProcess,
  });
