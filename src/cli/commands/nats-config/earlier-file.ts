/**
 * Reads the file of `graft nats-config --from`, and finds the command that it records in a comment.
 *
 * Invariant: the command is only split into words and parsed. Nothing of it is run or expanded.
 */
import { statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { codeOf } from "../../../lib/errors.ts";
import { readKeyFile } from "../../../lib/platform/text-file.ts";
import { parseCommandLine } from "../../args/arguments.ts";
import { problemSentence } from "../../args/usage.ts";
import { shellWords } from "../../terminal/shell-command.ts";
import { ConfigFileError } from "./file-error.ts";
import { CONFIG_FLAGS, type ConfigSettings, configChoicesOf, configSettingsOf } from "./settings.ts";
import { natsConfigText as text, unreadableText } from "./text.ts";

export interface EarlierFile {
  readonly file: string;
  readonly content: string;
  readonly settings: ConfigSettings & { readonly keyFolder: string };
}

interface RecordedCommand {
  /** The first line is 1. */
  readonly line: number;
  /** The text after `graft nats-config`. */
  readonly flags: string;
}

const COMMAND = /^\s*#[#\s]*graft\s+nats-config\s(.*--keys.*)$/;

/** @throws ConfigFileError */
export function readEarlierFile(file: string): EarlierFile {
  const content = contentOf(file);
  return { file, content, settings: settingsOf(file, commandIn(file, content)) };
}

/**
 * A missing folder would be made, and every user would get a new key.
 * @throws ConfigFileError
 */
export function requireKeyFolder({ file, settings: { keyFolder: folder } }: EarlierFile): void {
  try {
    statSync(folder);
  } catch (error) {
    throw new ConfigFileError("from", file, text("from.noFolder", { file, folder, reason: codeOf(error) }));
  }
}

/** A comment may be in a legacy encoding. Only keys, subjects and the command are read, and no text is copied. */
function contentOf(file: string): string {
  try {
    return readKeyFile("from", file);
  } catch (error) {
    throw new ConfigFileError("from", file, unreadableText(file, error));
  }
}

function commandIn(file: string, content: string): RecordedCommand {
  if (content.trim() === "") throw new ConfigFileError("from", file, text("from.empty", { file }));
  const mentioned = content.split("\n").flatMap((row, index) => {
    const [, flags] = COMMAND.exec(row) ?? [];
    return flags === undefined ? [] : [{ line: index + 1, flags: flags.trim() }];
  });
  // The user's own notes may mention the command too. The record differs from them in spelling out the defaults.
  const complete = mentioned.filter(({ flags }) => ["--name", "--operator"].every((flag) => flags.includes(flag)));
  const [command, ...others] = complete.length > 0 ? complete : mentioned;
  if (command === undefined) throw new ConfigFileError("from", file, text("from.noCommand", { file }));
  const other = others.find(({ flags }) => flags !== command.flags);
  if (other === undefined) return command;
  throw new ConfigFileError("from", file, text("from.twoCommands", { file, line: command.line, other: other.line }));
}

function settingsOf(file: string, { line, flags }: RecordedCommand): EarlierFile["settings"] {
  const words = shellWords(flags) ?? [];
  const parsed = parseCommandLine(words, {}, CONFIG_FLAGS, (given, _, every) =>
    configChoicesOf({ given, every }, true),
  );
  if (parsed.type === "run" && parsed.settings.keyFolder !== null)
    return { ...configSettingsOf(parsed.settings), keyFolder: resolve(dirname(file), parsed.settings.keyFolder) };
  const problemIn = (language: Language): string =>
    parsed.type === "misused"
      ? problemSentence(translatorFor(language), parsed.problem, { flags: CONFIG_FLAGS })
      : text("from.onlyOptions")(language);
  throw new ConfigFileError("from", file, (language) =>
    text("from.badCommand", { file, line, problem: problemIn(language) })(language),
  );
}
