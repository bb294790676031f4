/** Says what changes if a new configuration replaces an earlier file. */
import { publicKeysIn } from "../../../lib/nats/nkeys.ts";
import type { EarlierFile } from "./earlier-file.ts";
import { type NatsConfigMessage, natsConfigText as text } from "./text.ts";

/** A string is matched too, because a `#` or `//` inside it begins no comment. */
const STRING_OR_COMMENT = /("[^"]*"|'[^']*')|(?:#|\/\/).*/g;

/** The comment that stands above the key of each user. */
const USER_COMMENT = /^\s*#\s*([\w-]+)\s*$/;

/** The lines of the printed users that differ between configurations: a key, or a row of subjects. */
const KEY_OR_SUBJECTS = /^(nkey: \w+|"[^"]*"(, "[^"]*")*)$/;

/** Returns no message if the same keys can log in, and the earlier file has no settings of its own. */
export const changesFrom = ({ file, content }: EarlierFile, configuration: string): NatsConfigMessage[] => [
  ...loginChanges(loginsIn(content), loginsIn(configuration)),
  ...droppedSettings(file, content, configuration),
];

/** The server knows a user only by its key, so the keys are compared. The names only label the result. */
function loginChanges(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): NatsConfigMessage[] {
  const gaining = usersOnlyIn(after, before);
  const losing = usersOnlyIn(before, after);
  const groups = [
    ["from.gained", [...gaining].filter((user) => !losing.has(user))],
    ["from.replaced", [...gaining].filter((user) => losing.has(user))],
    ["from.lost", [...losing].filter((user) => !gaining.has(user))],
  ] as const;
  return groups.filter(([, users]) => users.length > 0).map(([key, users]) => text(key, { users: users.join(", ") }));
}

const usersOnlyIn = (logins: ReadonlyMap<string, string>, others: ReadonlyMap<string, string>): Set<string> =>
  new Set([...logins].filter(([key]) => !others.has(key)).map(([, user]) => user));

/** Returns the user's name for each public key. A key that was added by hand without a name is its own name. */
function loginsIn(configuration: string): Map<string, string> {
  const lines = configuration.split("\n");
  const logins = new Map<string, string>();
  for (const [index, line] of lines.entries()) {
    const [, user] = USER_COMMENT.exec(lines[index - 1] ?? "") ?? [];
    for (const key of publicKeysIn(settingOf(line))) logins.set(key, user ?? key);
  }
  return logins;
}

/** The message gives only the number of a line, because the line may hold a password. */
function droppedSettings(file: string, content: string, configuration: string): NatsConfigMessage[] {
  const kept = new Set(configuration.split("\n").map(settingOf));
  const index = content
    .split("\n")
    .map(settingOf)
    .findIndex((setting) => !kept.has(setting) && !KEY_OR_SUBJECTS.test(setting));
  return index === -1 ? [] : [text("from.ownSettings", { file, line: index + 1 })];
}

/** Returns a line without its comment and its indentation. */
const settingOf = (line: string): string => line.replace(STRING_OR_COMMENT, "$1").trim();
