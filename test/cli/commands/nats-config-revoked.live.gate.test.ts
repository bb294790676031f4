/** A key that `graft nats-config` has left out of a configuration does not come back in a later one. */
import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { NATS_CONFIG_COMMAND } from "../../../src/cli/commands/nats-config/command.ts";
import { runCommand } from "../../../src/cli/framework/command.ts";
import { newNkeyUser } from "../../conformance/accounts.ts";
import { testFolder } from "../../support/live-cluster.ts";
import { FakeEnvironment } from "../fake-environment.ts";

const REFUSED = { exitCode: 2, stdout: "", stderr: expect.stringContaining("holds a revoked key") };

/** Makes the keys and the configuration of the users `shop` and `batch`. */
async function configured() {
  const folder = await testFolder();
  const path = (name: string): string => join(folder, name);
  const flags = { "--keys": folder, "--from": path("graft.conf") };
  async function print(flag: keyof typeof flags, users: string, ...more: string[]) {
    const fake = new FakeEnvironment({ args: [flag, flags[flag], "--read-write", users, ...more] });
    const exitCode = await runCommand(NATS_CONFIG_COMMAND, fake.environment);
    return { exitCode, stdout: fake.stdout.text, stderr: fake.stderr.text };
  }
  const change = async (flag: keyof typeof flags, users: string): Promise<void> =>
    writeFileSync(path("graft.conf"), (await print(flag, users)).stdout);
  await change("--keys", "shop,batch");
  return { path, print, change, key: readFileSync(path("batch.pub"), "utf8").trim() };
}

test.each([
  ["--from", "--from"],
  ["--from", "--keys"],
  ["--keys", "--from"],
  ["--keys", "--keys"],
] as const)("a key that was revoked with %s is refused when its user is added with %s", async (revoking, adding) => {
  const { print, change } = await configured();
  await change(revoking, "shop");
  await change(revoking, "shop,reports");
  expect(await print(adding, "shop,batch")).toEqual(REFUSED);
});

test("a key that is revoked with --from is refused although the folder had no record", async () => {
  const { path, print, change } = await configured();
  rmSync(path("graft-keys.txt"));
  await change("--from", "shop");
  expect(await print("--from", "shop,batch")).toEqual(REFUSED);
});

test("a revoked key is refused as a seed alone, under another user's name, and in another cluster", async () => {
  const { path, print, change } = await configured();
  await change("--from", "shop");
  renameSync(path("batch.nk"), path("night.nk"));
  expect(await print("--from", "shop,night")).toEqual(REFUSED);
  expect(await print("--keys", "batch", "--name", "second")).toEqual(REFUSED);
});

test("a revoked user gets a new key once its files are deleted", async () => {
  const { path, print, change, key } = await configured();
  await change("--from", "shop");
  for (const name of ["batch.nk", "batch.pub"]) rmSync(path(name));
  const { stdout, stderr } = await print("--from", "shop,batch");
  expect(stderr).toContain("made a new key for batch");
  expect(stdout).not.toContain(key);
});

test("a key that was left out by mistake is used again once its line is deleted from the record", async () => {
  const { path, print, change, key } = await configured();
  await change("--from", "shop");
  const record = path("graft-keys.txt");
  writeFileSync(record, readFileSync(record, "utf8").replace(`revoked graft batch ${key}`, ""));
  expect((await print("--from", "shop,batch")).stdout).toContain(key);
});

test("an output that has not replaced the file of --from revokes nothing", async () => {
  const { print, key } = await configured();
  await print("--from", "shop");
  expect((await print("--from", "shop,batch")).stdout).toContain(key);
  expect((await print("--keys", "shop,batch")).stdout).toContain(key);
});

test("a key that waits in the folder for its user, or that another cluster uses, is not revoked", async () => {
  const { path, print, change, key } = await configured();
  const { publicKey } = newNkeyUser();
  writeFileSync(path("reports.pub"), publicKey);
  await change("--from", "shop,batch");
  await print("--keys", "other", "--name", "second");
  expect((await print("--keys", "shop,batch,reports")).stdout).toMatch(new RegExp(`${key}.*${publicKey}`, "s"));
});

test("a malformed line of the record is refused with its number", async () => {
  const { path, print } = await configured();
  appendFileSync(path("graft-keys.txt"), "revoked batch\n");
  expect(await print("--from", "shop")).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("line 8 of") });
});
