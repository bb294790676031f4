/** Says what changes if a new configuration replaces an earlier file. */
import type { EarlierFile } from "./earlier-file.ts";
import { type Login, loginsIn, settingOf } from "./logins.ts";
import { inCluster, NO_PERMISSIONS, rightsOnlyIn } from "./rights.ts";
import { type NatsConfigMessage, natsConfigText as text } from "./text.ts";

/** The logins of one configuration by their public keys. The server knows a user only by its key. */
type Logins = ReadonlyMap<string, Login>;

/**
 * Matches a line with a user's key, such as `nkey: UABC`, or with a row of quoted subjects. The comparison of logins
 * and rights reports changes of these lines, so `droppedSettings` skips them.
 */
const KEY_OR_SUBJECTS = /^(nkey: \w+|"[^"]*"(, "[^"]*")*)$/;

/**
 * Lists what changes if `configuration` replaces the earlier file: who can log in, the cluster's name, each user's
 * rights, and settings that were added to the file by hand and would be lost. The list is empty if nothing changes.
 */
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

/**
 * Reports the users who gain a login, get another key, or lose their login. The server knows a user only by its key,
 * and the name is just a comment in the file. So the keys are compared, and the names only label the result.
 */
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
 * Reports the rights that each user gains or loses. A login is compared with the earlier login of the same key. If its
 * key is new, it is compared with the login that it replaces, which has the same user name.
 *
 * The subjects contain the cluster's name, so renaming the cluster would seem to change every right. That change has
 * its own message, so the earlier subjects are translated to the new name first.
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

/**
 * Names the user in a message about rights. If a key file was renamed, say from `shop.nk` to `admin.nk`, everyone who
 * still has the key of `shop` gets the rights of `admin`. The label then gives both names.
 */
const labelOf = ({ user }: Login, former: Login | undefined): NatsConfigMessage =>
  former === undefined || former.user === user ? () => user : text("from.renamed", { user, former: former.user });

/**
 * Reports the first setting of the earlier file that the new configuration lacks, such as one that was added by hand.
 * That line may hold a password, so the message gives only its number.
 */
function droppedSettings(file: string, content: string, configuration: string): NatsConfigMessage[] {
  const kept = new Set(configuration.split("\n").map(settingOf));
  const index = content
    .split("\n")
    .map(settingOf)
    .findIndex((setting) => !kept.has(setting) && !KEY_OR_SUBJECTS.test(setting));
  return index === -1 ? [] : [text("from.ownSettings", { file, line: index + 1 })];
}
