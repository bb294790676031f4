/**
 * Writes users in the format of a nats-server's configuration file.
 *
 * Invariant: a name appears only in quotes, in a comment, or behind the prefix of a variable. A bare name could be a
 * number, a boolean or a setting of the server, such as `port`.
 */
import type { NatsPermissions } from "./permissions.ts";

interface WrittenUser extends NatsPermissions {
  readonly name: string;
  readonly variable: string;
}

const LINE_LENGTH_MAX = 120;

const CREDENTIALS = {
  nkey: [
    "# Each of these variables must hold the public nkey of one user. `nk -gen user -pubout` prints a seed, which goes into a",
    "# file of that user alone, and below it the public key.",
  ],
  password: [
    "# Each of these variables must hold the password of one user, or its bcrypt hash. The server parses the value, so put",
    "# double quotes inside it, as in NAME='\"secret\"'.",
    "#",
    "# WARNING: the server accepts an empty value, and anybody can then log in as that user without a password. Shells and",
    "# Compose turn a missing secret into an empty value. This check names such variables, and keeps the server from starting:",
    "#",
    `#   ! env | grep "^GRAFT_PASSWORD_[^=]*=[\\"' ]*$" && exec nats-server -c FILE`,
    "#",
  ],
};

/** Returns a configuration that takes the key or password of each user from a variable. */
export function configurationText(cluster: string, users: readonly WrittenUser[], login: "nkey" | "password"): string {
  const head = [
    ...CREDENTIALS[login],
    "# Set the variables in the server's environment, or define them above this text, where a reload can change them.",
    "#",
    ...users.map(({ variable }) => `#   ${variable}`),
  ];
  const loginLines = ({ name, variable }: WrittenUser): string[] =>
    login === "nkey" ? [`nkey: $${variable}`] : [`user: "${name}"`, `password: $${variable}`];
  const entries = users.flatMap((user) => userLines(user, loginLines(user)));
  return fileText(cluster, head, entries);
}

/** Returns a complete configuration. `publicKeys` has a key for the name of each user, and `command` is one line. */
export function configurationWithKeys(
  cluster: string,
  users: readonly WrittenUser[],
  publicKeys: ReadonlyMap<string, string>,
  command: string,
): string {
  const head = [
    "# To change the users, start from the command that made this text. A user that it does not name cannot log in.",
    "#",
    `#   ${command}`,
  ];
  const entries = users.flatMap((user) => userLines(user, [`# ${user.name}`, `nkey: ${publicKeys.get(user.name)}`]));
  return fileText(cluster, head, entries);
}

function fileText(cluster: string, head: readonly string[], entries: readonly string[]): string {
  const lines = [
    `# The accounts and users of a nats-server for the cluster "${cluster}". \`graft nats-config\` has printed them.`,
    "#",
    ...head,
    "",
    "accounts {",
    "  SYS {",
    '    exports: [ { stream: "$SYS.ACCOUNT.*.DISCONNECT" } ]',
    "  }",
    "  GRAFT {",
    "    # The nodes learn when a connection of this account ends. No user may publish to this subject.",
    '    imports: [ { stream: { account: SYS, subject: "$SYS.ACCOUNT.GRAFT.DISCONNECT" }, to: "graft.disconnect" } ]',
    "    users: [",
    ...entries.map((line) => `      ${line}`),
    "    ]",
    "  }",
    "}",
    "system_account: SYS",
  ];
  return `${lines.join("\n")}\n`;
}

const userLines = ({ publish, subscribe }: NatsPermissions, login: readonly string[]): string[] => [
  "{",
  ...login.map((line) => `  ${line}`),
  "  permissions: {",
  ...[...listLines("publish", publish), ...listLines("subscribe", subscribe)].map((line) => `    ${line}`),
  "  }",
  "}",
];

function listLines(key: string, subjects: readonly string[]): string[] {
  const rows: string[] = [];
  for (const quoted of subjects.map((subject) => `"${subject}"`)) {
    const longer = `${rows.at(-1)}, ${quoted}`;
    if (rows.length > 0 && longer.length <= LINE_LENGTH_MAX) rows[rows.length - 1] = longer;
    else rows.push(`  ${quoted}`);
  }
  return [`${key}: [`, ...rows, "]"];
}
