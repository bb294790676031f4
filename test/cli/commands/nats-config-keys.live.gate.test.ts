/**
 * What `graft nats-config --keys` reads, writes and refuses. The tests of the guides try its output on a real server.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { NATS_CONFIG_COMMAND } from "../../../src/cli/commands/nats-config/command.ts";
import { runCommand } from "../../../src/cli/framework/command.ts";
import { newNkeyUser } from "../../conformance/accounts.ts";
import { ROOT } from "../../docs/pages.ts";
import { testFolder } from "../../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../../support/tools.ts";
import { FakeEnvironment, jsonLines } from "../fake-environment.ts";

const USER = newNkeyUser();
const SEED = Buffer.from(USER.seed).toString();
const KEY = USER.publicKey;
const OTHER_KEY = newNkeyUser().publicKey;
const noBash = missingTools("bash");

async function run(...args: string[]) {
  const fake = new FakeEnvironment({ args });
  const exitCode = await runCommand(NATS_CONFIG_COMMAND, fake.environment);
  expect(fake.stdout.text + fake.stderr.text).not.toMatch(/SU[A-Z2-7]{56}/);
  return { exitCode, stdout: fake.stdout.text, stderr: fake.stderr.text };
}

async function folderWith(files: Record<string, string | Buffer>): Promise<string> {
  const folder = await testFolder();
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

const filesIn = (folder: string): Record<string, string> =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));

const mistyped = (key: string): string => key.slice(0, 20) + (key[20] === "A" ? "B" : "A") + key.slice(21);

test("nats-config --keys creates an nkey pair for each user in a new folder, and a second run changes nothing", async () => {
  const folder = join(await testFolder(), "keys");
  const { stdout, stderr } = await run("--keys", folder);
  const files = filesIn(folder);
  for (const user of ["n1", "n2", "n3", "client", "admin"]) {
    expect(stderr).toContain(`made a new key for ${user}:`);
    expect(stdout).toMatch(new RegExp(`# ${user}\n +nkey: ${files[`${user}.pub`]}`));
    if (process.platform !== "win32") expect(statSync(join(folder, `${user}.nk`)).mode & 0o777).toBe(0o600);
  }
  expect(await run("--keys", folder)).toEqual({ exitCode: 0, stdout, stderr: "" });
  expect(filesIn(folder)).toEqual(files);
});

test("nats-config --keys prints the same configuration after the private keys (seed files) are removed from its folder", async () => {
  const folder = await folderWith({ "n1.nk": SEED });
  const { stdout } = await run("--keys", folder);
  for (const name of readdirSync(folder)) if (name.endsWith(".nk")) rmSync(join(folder, name));
  expect(await run("--keys", folder)).toEqual({ exitCode: 0, stdout, stderr: "" });
});

test("key files that belong to no configured user are named on stderr, and stay in the folder", async () => {
  const files = { "old.nk": SEED, "shop.pub": OTHER_KEY, "graft.conf": "" };
  const folder = await folderWith(files);
  const { stdout, stderr } = await run("--keys", folder);
  expect(stderr).toMatch(/left out.*: old\.nk, shop\.pub\.\n$/);
  expect(stdout).not.toMatch(new RegExp(`${KEY}|${OTHER_KEY}`));
  expect(filesIn(folder)).toMatchObject(files);
});

test.each<[string, (key: string) => string | Buffer]>([
  ["a byte order mark, blanks and CRLF", (key) => `\uFEFF ${key} \t\r\n\r\n`],
  ["UTF-16", (key) => Buffer.from(`\uFEFF${key}\r\n`, "utf16le")],
  ["a comment and a label", (key) => `# 节点\nKEY = "${key}"\n`],
])("key files with %s are read", async (_, saved) => {
  const folder = await folderWith({ "n1.nk": saved(SEED), "n2.pub": saved(OTHER_KEY) });
  expect(jsonLines((await run("--keys", folder, "--json")).stdout).slice(0, 2)).toMatchObject([
    { name: "n1", nkey: KEY },
    { name: "n2", nkey: OTHER_KEY },
  ]);
});

test.each<[string, Record<string, string>, string[], RegExp]>([
  ["a mistyped public key", { "admin.pub": mistyped(KEY) }, [], /admin\.pub must hold/],
  ["a seed in place of a public key", { "admin.pub": SEED }, [], /admin\.pub must hold/],
  ["a file with two public keys", { "admin.pub": `${KEY}\n${OTHER_KEY}` }, [], /admin\.pub must hold one/],
  ["a mistyped seed", { "admin.nk": mistyped(SEED) }, [], /admin\.nk must hold/],
  ["an empty seed beside a public key", { "admin.nk": "", "admin.pub": KEY }, [], /admin\.nk must hold/],
  ["a pair that disagrees", { "admin.nk": SEED, "admin.pub": OTHER_KEY }, [], /admin\.pub is not .*admin\.nk/],
  ["one key for two users", { "n2.nk": SEED, "admin.pub": KEY }, [], /n2\.nk and .*admin\.pub hold the same/],
  ["--login password", {}, ["--login", "password"], /--keys .* --login password/],
  ["a node that is named like the operator", {}, ["--nodes", "admin"], /"admin"/],
])("nats-config --keys exits with 2 and writes nothing when it meets %s", async (_, files, args, message) => {
  const folder = await folderWith(files);
  const result = await run("--keys", folder, ...args);
  expect(result).toEqual({ exitCode: 2, stdout: "", stderr: expect.stringMatching(message) });
  expect(filesIn(folder)).toEqual(files);
});

test("a file in place of the folder is refused with INVALID_OPTION", async () => {
  const file = join(await folderWith({ "n1.nk": SEED }), "n1.nk");
  const { exitCode, stdout } = await run("--keys", file, "--json");
  expect(exitCode).toBe(2);
  expect(jsonLines(stdout)).toMatchObject([{ code: "INVALID_OPTION", values: { option: "keys", value: file } }]);
});

test.skipIf(noBash !== null)(
  `if nats-config --keys cannot write a new key, it leaves no partial key file behind${skipNoteFor(noBash)}`,
  async () => {
    const folder = await folderWith({ "n1.nk": SEED });
    const command = [process.execPath, join(ROOT, "dist/graft.js"), "nats-config", "--lang=en", "--keys", folder];
    const script = 'ulimit -f 0 && exec "$@"';
    expect(spawnSync("bash", ["--norc", "-c", script, "bash", ...command], { encoding: "utf8" })).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(/so keep .*n1\.nk.*could not save a new key for n2 \(EFBIG/s),
    });
    expect(filesIn(folder)).toEqual({ "n1.nk": SEED });
  },
);

test.skipIf(noBash !== null).each([
  ["--nodes=n1", "--read-write client=default"],
  ["--name=-c --nodes=a --nodes=b --operator=op --read-only=shop,r=default", "--read-only shop,r=default"],
])(
  `the output for %s begins with a command line that reproduces the same output${skipNoteFor(noBash)}`,
  async (args, ending) => {
    const folder = join(await testFolder(), "it's $HOME\nport: 1");
    const { stdout } = await run("--keys", relative(".", folder), ...args.split(" "));
    const [, line = ""] = /^# {3}graft nats-config (.*)$/m.exec(stdout) ?? [];
    const words = execFileSync("bash", ["--norc", "-c", `printf '%s\\0' ${line}`], { encoding: "utf8" }).split("\0");
    expect(line).toContain(ending);
    expect(words).toContain(folder);
    expect(await run(...words.slice(0, -1))).toEqual({ exitCode: 0, stdout, stderr: "" });
  },
);
