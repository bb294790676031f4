/** What `graft nats-config --from` takes from an earlier file, what it reports, and what it refuses. */
import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { NATS_CONFIG_COMMAND } from "../../../src/cli/commands/nats-config/command.ts";
import { runCommand } from "../../../src/cli/framework/command.ts";
import { newNkeyUser } from "../../conformance/accounts.ts";
import { read } from "../../docs/pages.ts";
import { testFolder } from "../../support/live-cluster.ts";
import { FakeEnvironment, jsonLines } from "../fake-environment.ts";

const OPTIONS =
  "--name billing --operator ops --nodes n1,n2,n3,n4,n5 --read-write client=default,shop --read-only reports=shop";
const COMMAND_LINE = /^# {3}graft nats-config .*$/m;

async function run(args: readonly string[], env = {}) {
  const fake = new FakeEnvironment({ args, env });
  const exitCode = await runCommand(NATS_CONFIG_COMMAND, fake.environment);
  return { exitCode, stdout: fake.stdout.text, stderr: fake.stderr.text };
}

/**
 * Runs nats-config to make a folder of keys and a configuration file. The returned function `from` runs `nats-config
 * --from` on that file.
 */
async function configured(options = OPTIONS, folderName = "keys") {
  const keys = join(await testFolder(), folderName);
  const file = join(dirname(keys), "graft.conf");
  const { stdout: text } = await run(["--keys", keys, ...options.split(" ")]);
  writeFileSync(file, text);
  return { keys, file, text, from: (...args: string[]) => run(["--from", file, ...args]) };
}

const usersIn = (text: string): string => [...text.matchAll(/# (\S+)\n +nkey:/g)].map(([, user]) => user).join(" ");
const unchanged = (stdout: string) => ({ exitCode: 0, stdout, stderr: "" });
const notices = (stderr: string): string[] => stderr.match(/these users .*/g) ?? [];

describe("the options that nats-config --from reads from an earlier output", () => {
  test.each([
    [OPTIONS, "keys"],
    ["--name=-c --nodes=-a --read-only shop", 'it\'s "$HOME" `id` \\ #1; 密钥\n\u202e'],
  ])("reproduce that output exactly (options: %s, folder of keys: %j)", async (options, folderName) => {
    const { text, from } = await configured(options, folderName);
    expect(await from()).toEqual(unchanged(text));
  });

  test("are read from a file that release 0.10.0 wrote", async () => {
    const released = read("test/released/fixtures/nats-server-0.10.0.conf");
    const keys = await testFolder();
    for (const [, user, key] of released.matchAll(/# (\S+)\n +nkey: (\S+)/g))
      writeFileSync(join(keys, `${user}.pub`), key);
    const file = join(keys, "graft.conf");
    writeFileSync(file, released);
    const { stdout, stderr } = await run(["--from", file, "--keys", keys]);
    expect(stderr).toBe("");
    expect(stdout).toContain(OPTIONS);
    expect(stdout.match(/nkey: \S+/g)).toEqual(released.match(/nkey: \S+/g));
  });

  test.each<[string, (text: string) => string | Buffer]>([
    ["CRLF and a byte order mark", (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
    ["UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["a comment in Latin-1", (text) => Buffer.concat([Buffer.from("# für Müller\n", "latin1"), Buffer.from(text)])],
    ["tabs and trailing blanks", (text) => text.replace(/^/gm, "\t").replaceAll("\n", " \n")],
    ["the command at its end", (text) => text.replace(COMMAND_LINE, "") + text.match(COMMAND_LINE)],
    ["the command twice", (text) => `${text.match(COMMAND_LINE)}\n${text}`],
    ["a note that mentions the command", (text) => `# graft nats-config --keys . > new.conf\n${text}`],
    ["a key in a comment", (text) => `${text}# nkey: ${newNkeyUser().publicKey}\n`],
    ["a folder in double quotes that is relative to it", (text) => text.replace(/--keys .*keys'? /, '--keys "keys" ')],
  ])("are read from a file with %s", async (_, saved) => {
    const { file, text, from } = await configured();
    writeFileSync(file, saved(text));
    expect(await from()).toEqual(unchanged(text));
  });

  test("take precedence over the variables of the environment, even for an option that the file leaves out", async () => {
    const { file, text } = await configured("--nodes a,b,c");
    const env = {
      GRAFT_NAME: "other",
      GRAFT_NODE_IDS: "x",
      GRAFT_READ_WRITE: "y",
      GRAFT_READ_ONLY: "z",
      GRAFT_OPERATOR: "root",
      GRAFT_LOGIN: "password",
    };
    expect(await run(["--from", file], env)).toEqual(unchanged(text));
  });

  test.each([
    [["--nodes", "n1,n2,n3"], "n1 n2 n3 client shop reports ops"],
    [["--read-write", "a", "--read-write", "b"], "n1 n2 n3 n4 n5 a b reports ops"],
    [["--read-write", ""], "n1 n2 n3 n4 n5 reports ops"],
    [["--read-only="], "n1 n2 n3 n4 n5 client shop ops"],
    [["--read-write=", "--read-only="], "n1 n2 n3 n4 n5 ops"],
    [["--operator", "admin", "--name", "graft"], "n1 n2 n3 n4 n5 client shop reports admin"],
  ])("are overridden by the flags %j, and the new output records the combined options", async (flags, users) => {
    const { file, from } = await configured();
    const { stdout } = await from(...flags);
    expect(usersIn(stdout)).toBe(users);
    expect(stdout).toContain(flags.includes("--name") ? 'cluster "graft"' : 'cluster "billing"');
    writeFileSync(file, stdout);
    expect((await from()).stdout).toBe(stdout);
  });

  test("do not fall back to the default client user when a flag clears the only list of users", async () => {
    const { from } = await configured("--read-only shop");
    expect(usersIn((await from("--read-only", "")).stdout)).toBe("n1 n2 n3 admin");
  });
});

describe("the report of nats-config --from on stderr", () => {
  test("names the users that gain and lose a login, also with --json and in Chinese", async () => {
    const { from } = await configured();
    const flags = ["--nodes", "n1,n2,n3", "--read-write", "client=default,shop,batch=default"];
    const { stdout, stderr } = await from(...flags, "--json");
    expect(notices(stderr)).toEqual(["these users gain a login: batch.", "these users lose their login: n4, n5."]);
    expect(jsonLines(stdout).at(-1)).toMatchObject({ type: "natsConfig", count: 8 });
    expect((await from(...flags, "--lang", "zh")).stderr).toMatch(/将可以登录：batch。\n.*无法再登录：n4, n5。/);
  });

  test("names a user whose key was replaced, and not a user that was only renamed", async () => {
    const { keys, from } = await configured();
    for (const ending of ["nk", "pub"]) {
      rmSync(join(keys, `n1.${ending}`));
      renameSync(join(keys, `ops.${ending}`), join(keys, `admin.${ending}`));
    }
    const { stderr } = await from("--operator", "admin");
    expect(notices(stderr)).toEqual([expect.stringMatching(/with a new key, and lose that of the old key: n1\.$/)]);
  });

  test("warns that a key which was added to the file by hand loses its login", async () => {
    const { file, text, from } = await configured();
    const key = newNkeyUser().publicKey;
    writeFileSync(file, text.replace("users: [", `users: [\n{ user: "a#b", nkey = "${key}" }`));
    expect(notices((await from()).stderr)).toEqual([`these users lose their login: ${key}.`]);
  });

  test("gives the line of hand-written settings that the new output lacks, without printing their secrets", async () => {
    const { file, text, from } = await configured();
    writeFileSync(file, `# Ours\n\nauthorization { users: [ { user: app, password: "secret" } ] }\n${text}`);
    const result = await from();
    expect(result).toEqual({ exitCode: 0, stdout: text, stderr: expect.stringMatching(/output lacks.* line 3\./) });
    expect(result.stderr).not.toContain("secret");
  });
});

describe("the rights that nats-config --from reports", () => {
  const rights = (stderr: string): string[] =>
    [...stderr.matchAll(/: (.* (?:gains|loses)) the right to (.*)\.$/gm)].map(([, who, right]) => `${who}: ${right}`);

  test.each([
    [
      "a user moves to another namespace",
      "--read-write client,shop",
      ["client loses: read and write the namespace default", "client gains: read and write the namespace client"],
    ],
    ["a user is added", "--read-write client=default,shop,batch", ["batch gains: read and write the namespace batch"]],
    [
      "a user gets a second namespace",
      "--read-only reports=shop,reports=default",
      ["reports gains: read the namespace default"],
    ],
    [
      "a writer and a reader change places",
      "--read-write client=default,reports=shop --read-only shop=shop",
      ["reports gains: write to the namespace shop", "shop loses: write to the namespace shop"],
    ],
    [
      "a client becomes the operator, and the operator a reader",
      "--operator client --read-only reports=shop,ops=shop",
      ["client gains: act as the operator", "ops loses: act as the operator", "ops gains: read the namespace shop"],
    ],
    [
      "a node becomes a reader, and a reader a node",
      "--nodes n1,n2,n3,n4,reports --read-only n5=shop",
      [
        "reports loses: read the namespace shop",
        "reports gains: run the node reports",
        "n5 loses: run the node n5",
        "n5 gains: read the namespace shop",
      ],
    ],
    ["the lists only change their order", "--read-write shop,client=default --nodes n5,n4,n3,n2,n1", []],
  ])("are those that change when %s", async (_, flags, expected) => {
    const { from } = await configured();
    expect(rights((await from(...flags.split(" "))).stderr)).toEqual(expected);
  });

  test("are named in Chinese too", async () => {
    const { from } = await configured();
    const { stderr } = await from("--read-write", "client,shop", "--lang", "zh");
    expect(stderr).toMatch(/client 将失去权限：读写命名空间 default。\n.*client 将获得权限：读写命名空间 client。/);
  });

  test("are all lost in the earlier cluster if the name changes, which takes one message", async () => {
    const { from } = await configured("--name billing --read-write client=default,shop");
    const { stderr } = await from("--name", "other", "--read-only", "client=shop");
    expect(notices(stderr)).toEqual([
      expect.stringMatching(/cluster billing, .* other: n1, n2, n3, client, shop, admin/),
    ]);
    expect(rights(stderr)).toEqual(["client gains: read the namespace shop"]);
  });

  test("are compared with those of the old key if a user's key is replaced", async () => {
    const { keys, from } = await configured();
    for (const name of ["n1.nk", "n1.pub", "client.nk", "client.pub"]) rmSync(join(keys, name));
    const { stderr } = await from("--read-write", "shop", "--read-only", "reports=shop,client=default");
    expect(rights(stderr)).toEqual(["client loses: write to the namespace default"]);
  });

  test("follow a key that has moved to another user's files", async () => {
    const { keys, from } = await configured();
    for (const ending of ["nk", "pub"]) renameSync(join(keys, `reports.${ending}`), join(keys, `shop.${ending}`));
    expect(rights((await from("--read-only=")).stderr)).toEqual([
      "shop (whose key was that of reports) gains: write to the namespace shop",
    ]);
  });

  test.each<[string, (text: string) => string, string[]]>([
    [
      "the recorded command",
      (text) => text.replace("reports=shop", "reports=default"),
      ["reports loses: read the namespace shop", "reports gains: read the namespace default"],
    ],
    [
      "a row of subjects",
      (text) => text.replace(/# client\n[^\]]*\][^[]*\[\n/, '$&"orders.>", "_INBOX.mine.*"\n'),
      ["client loses: subscribe to orders.>"],
    ],
    [
      "a subject that was taken away",
      (text) => text.replace('"graft.billing.members", ', ""),
      ["n1 gains: subscribe to graft.billing.members"],
    ],
    [
      "an entry without permissions",
      (text) => text.replace(/(# shop\n.*\n)[^}]*\}/, "$1"),
      ["shop loses: publish to >", "shop loses: subscribe to >"],
    ],
    [
      "an entry in another layout, with a password beside it",
      (text) =>
        text.replace(
          /# shop\n(.*)\n[^}]*\}/,
          'permissions = { publish = { deny = ["a"], allow = ["graft.>"] }, "subscribe": ">" "password": "secret" }\n# shop\n$1',
        ),
      ["shop loses: publish to graft.>", "shop loses: subscribe to >"],
    ],
    ["subjects lose their quotes", (text) => text.replaceAll(/"(graft[^"]*)"/g, "$1"), []],
  ])("come from the file's permissions after an edit by hand: %s", async (_, edited, expected) => {
    const { file, text, from } = await configured();
    writeFileSync(file, edited(text));
    expect(rights((await from()).stderr)).toEqual(expected);
  });
});

describe("nats-config --from exits with 2 and creates no key when it is given", () => {
  const refused = (message: RegExp) => ({ exitCode: 2, stdout: "", stderr: expect.stringMatching(message) });
  const appended = (words: string) => (text: string) => text.replace(COMMAND_LINE, (line) => `${line} ${words}`);

  test.each<[string, (text: string) => string, RegExp]>([
    ["an empty file", () => "", /graft\.conf is empty/],
    ["a configuration with variables", () => read("examples/nats-server.conf"), /graft\.conf records no command/],
    ["two different commands", (text) => appended("--nodes n6")(text) + text, /different commands in lines 5 and \d+/],
    ["an unknown option", appended("--node n6"), /line 5 of .*graft\.conf cannot be used: .*--node\b/],
    ["a recorded --from", appended("--from graft.conf"), /line 5 .*--from/],
    ["a recorded --help", appended("--help"), /line 5 .*only the options/],
    ["a bad name", appended("--nodes a.b"), /line 5 .*"a\.b"/],
    ["an open quote", appended("--name 'a"), /line 5 .*closed quotes/],
    ["a second command on the line", appended("; echo done"), /line 5 .*nothing for a shell/],
    ["a substitution", appended('--keys "$(pwd)"'), /line 5 .*nothing for a shell/],
  ])("%s", async (_, edited, message) => {
    const { keys, file, text, from } = await configured();
    const names = readdirSync(keys);
    writeFileSync(file, edited(text));
    expect(await from("--read-write", "batch")).toEqual(refused(message));
    expect(readdirSync(keys)).toEqual(names);
  });

  test("a file that is missing", async () => {
    const file = join(await testFolder(), "none.conf");
    expect(await run(["--from", file])).toEqual(refused(/none\.conf cannot be read/));
    expect(jsonLines((await run(["--from", file, "--json"])).stdout)).toMatchObject([
      { code: "INVALID_OPTION", values: { option: "from", value: file } },
    ]);
  });

  test("a file with a recorded folder that is missing, unless --keys names the folder's new place", async () => {
    const { keys, from } = await configured();
    renameSync(keys, `${keys}-moved`);
    expect(await from()).toEqual(refused(/folder of keys .*keys, which cannot be found.*--keys/));
    expect(existsSync(keys)).toBe(false);
    expect(await from("--keys", `${keys}-moved`)).toEqual(unchanged(expect.stringContaining("keys-moved")));
  });

  test("an empty --nodes or --login password; without --from, an empty --read-write is refused as well", async () => {
    const { keys, from } = await configured();
    expect(await from("--nodes", "")).toEqual(refused(/--nodes needs a value/));
    expect(await from("--login", "password")).toEqual(refused(/--login password/));
    expect(await run(["--keys", keys, "--read-write", ""])).toEqual(refused(/--read-write needs a value/));
  });
});
