/** Says what changes if a new configuration replaces an earlier file. */
import type { EarlierFile } from "./earlier-file.ts";
import { type Login, loginsIn, settingOf } from "./logins.ts";
import { inCluster, NO_PERMISSIONS, rightsOnlyIn } from "./rights.ts";
import { type NatsConfigMessage, natsConfigText as text } from "./text.ts";

/** The logins of one configuration by their public keys. The server knows a user only by its key. */
type Logins = ReadonlyMap<string, Login>;

/** The lines of the printed users that differ between configurations: a key, or a row of subjects. */
const KEY_OR_SUBJECTS = /^(nkey: \w+|"[^"]*"(, "[^"]*")*)$/;

/** Returns no message if the same keys can log in with the same rights, and the file has no settings of its own. */
export function changesFrom(earlier: EarlierFile, configuration: string, cluster: string): NatsConfigMessage[] {
  const { file, content, settings } = earlier;
  const formerCluster = settings.options.cluster;
  const before = loginsIn(content);
  const after = loginsIn(configuration);
  return [
    ...loginChanges(before, after),
    ...(cluster === formerCluster ? [] : [clusterChange(before, formerCluster, cluster)]),
    ...rightChanges(before, after, formerCluster, cluster),
    ...droppedSettings(file, content, configuration),
  ];
}

/** The keys are compared, and the names only label the result. */
function loginChanges(before: Logins, after: Logins): NatsConfigMessage[] {
  const gaining = loginsOnlyIn(after, before);
  const losing = loginsOnlyIn(before, after);
  const groups = [
    ["from.gained", [...gaining.keys()].filter((user) => !losing.has(user))],
    ["from.replaced", [...gaining.keys()].filter((user) => losing.has(user))],
    ["from.lost", [...losing.keys()].filter((user) => !gaining.has(user))],
  ] as const;
  return groups.filter(([, users]) => users.length > 0).map(([key, users]) => text(key, { users: users.join(", ") }));
}

/** Returns the logins whose key `others` lacks, by the names of their users. */
const loginsOnlyIn = (logins: Logins, others: Logins): Map<string, Login> =>
  new Map([...logins].filter(([key]) => !others.has(key)).map(([, login]) => [login.user, login]));

const clusterChange = (before: Logins, former: string, cluster: string): NatsConfigMessage =>
  text("from.otherCluster", { former, cluster, users: [...before.values()].map(({ user }) => user).join(", ") });

/**
 * Compares each login with the earlier one of the same key, or else with the one whose key it replaces. A new name of
 * the cluster has its own message, so it is left out of the comparison.
 */
function rightChanges(before: Logins, after: Logins, formerCluster: string, cluster: string): NatsConfigMessage[] {
  const replaced = loginsOnlyIn(before, after);
  return [...after].flatMap(([key, login]) => {
    const former = before.get(key) ?? replaced.get(login.user);
    const formerPermissions = inCluster(former ?? NO_PERMISSIONS, formerCluster, cluster);
    const user = labelOf(login, former);
    const change =
      (message: "from.losesRight" | "from.gainsRight") =>
      (right: NatsConfigMessage): NatsConfigMessage =>
      (language) =>
        text(message, { user: user(language), right: right(language) })(language);
    return [
      ...rightsOnlyIn(formerPermissions, login, cluster).map(change("from.losesRight")),
      ...rightsOnlyIn(login, formerPermissions, cluster).map(change("from.gainsRight")),
    ];
  });
}

/** A key that has moved to another user's file takes its holders along, so both names are given. */
const labelOf = ({ user }: Login, former: Login | undefined): NatsConfigMessage =>
  former === undefined || former.user === user ? () => user : text("from.renamed", { user, former: former.user });

/** The message gives only the number of a line, because the line may hold a password. */
function droppedSettings(file: string, content: string, configuration: string): NatsConfigMessage[] {
  const kept = new Set(configuration.split("\n").map(settingOf));
  const index = content
    .split("\n")
    .map(settingOf)
    .findIndex((setting) => !kept.has(setting) && !KEY_OR_SUBJECTS.test(setting));
  return index === -1 ? [] : [text("from.ownSettings", { file, line: index + 1 })];
}
