/** What `graft nats-config` prints, and whether a real nats-server accepts that configuration. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { NATS_CONFIG_COMMAND } from "../../../src/cli/commands/nats-config/command.ts";
import { runCommand } from "../../../src/cli/framework/command.ts";
import { startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import { natsConfig } from "../../../src/lib/operations/nats-config/nats-config.ts";
import { REAL_SERVERS } from "../../conformance/servers.ts";
import { EXAMPLE } from "../../support/nats-keys.ts";
import { FakeEnvironment, jsonLines } from "../fake-environment.ts";

async function run(...args: string[]) {
  const fake = new FakeEnvironment({ args });
  const exitCode = await runCommand(NATS_CONFIG_COMMAND, fake.environment);
  return { exitCode, stdout: fake.stdout.text, stderr: fake.stderr.text };
}

const usersOf = async (...args: string[]) =>
  jsonLines((await run("--json", ...args)).stdout).filter(({ type }) => type === "user");

test("examples/nats-server.conf equals the output of nats-config for two namespaces and one read-only user", async () => {
  const { stdout } = await run("--read-write", "client=default,shop", "--read-only", "shop");
  expect(stdout).toBe(readFileSync(EXAMPLE, "utf8"));
});

test("--nodes and --read-only may be repeated, and a read-only user gets no permission to write", async () => {
  const users = await usersOf("--nodes=a", "--nodes=b", "--read-only=shop", "--read-only=x=default", "--name=c");
  expect(users.map(({ name }) => name)).toEqual(["a", "b", "shop-reader", "x", "admin"]);
  expect(users[2]).toMatchObject({
    variable: "GRAFT_NKEY_SHOP_READER",
    publish: ["graft.c.ns.shop.read", "graft.c.ns.shop.read.*", "graft.c.ns.shop.who"],
  });
  expect(String(users[3]?.publish)).not.toContain("propose");
});

test("a user that is named both as a node and as a client gets the permissions of both", async () => {
  const users = await usersOf("--nodes=n1", "--read-write=n1=default");
  expect(users.map(({ name }) => name)).toEqual(["n1", "admin"]);
  expect(users[0]?.publish).toEqual(expect.arrayContaining(["graft.graft.from.n1.>", "graft.graft.propose"]));
});

test.each([
  ["a namespace that is named like the operator", "--read-write=admin", "admin"],
  ["a namespace that is named like a node", "--read-write=n2", "n2"],
  ["a namespace that is named like the reader of another", "--read-write=a-reader --read-only=a", "a-reader"],
  ["two users that would share a variable", "--read-write=a-b=x,a_b=y", "a_b"],
  ["a node that is named like the operator", "--nodes=admin", "admin"],
  ["a wildcard", "--read-write=shop,>", ">"],
  ["a name that would end its quotes", '--operator=a"}', 'a"}'],
  ["an empty item", "--nodes=a,,b", ""],
])("%s is refused with an error that quotes the name, and no configuration is printed", async (_, args, value) => {
  const { exitCode, stdout, stderr } = await run(...args.split(" "));
  expect({ exitCode, stdout }).toEqual({ exitCode: 2, stdout: "" });
  expect(stderr).toContain(`"${value}"`);
});

test("a misspelt readOnly is refused instead of giving write access", () => {
  const clients = [{ namespace: "shop", readonly: true }];
  expect(() => natsConfig({ clients })).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
});

test.skipIf(process.platform === "win32")(
  "with --login password, the suggested shell command does not start the server if a password is empty",
  async () => {
    const [check] = /! env .* && /.exec((await run("--login=password")).stdout) ?? [""];
    const outputWith = (password: string) => {
      const env = { PATH: process.env.PATH, GRAFT_PASSWORD_N1: '"secret="', GRAFT_PASSWORD_ADMIN: password };
      return spawnSync("sh", ["-c", `${check}echo started`], { env, encoding: "utf8" }).stdout;
    };
    for (const empty of ["", " ", '""', "''"]) expect(outputWith(empty)).toBe(`GRAFT_PASSWORD_ADMIN=${empty}\n`);
    expect(outputWith('"secret"')).toBe("started\n");
  },
);

describe.each(REAL_SERVERS)("$name with the generated configuration", ({ executable }) => {
  test.skipIf(executable === null)("does not start with an empty nkey", async () => {
    const { text, users } = natsConfig();
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const { variable } of users) vi.stubEnv(variable, "");
    await expect(startNatsServer({ executable: executable ?? "", configuration: text })).rejects.toThrow(
      /requires a user/,
    );
  });

  test.skipIf(executable === null)(
    "takes passwords from variables, and accepts user names that look like a keyword or a number",
    async () => {
      const { text, users } = natsConfig({
        nodes: ["port", "1k"],
        clients: [{ namespace: "true" }],
        login: "password",
      });
      const start = () => startNatsServer({ executable: executable ?? "", configuration: text });
      await expect(start()).rejects.toThrow(/GRAFT_PASSWORD_PORT/);
      onTestFinished(() => void vi.unstubAllEnvs());
      for (const { name, variable } of users) vi.stubEnv(variable, `"1 #${name}"`);
      const server = await start();
      onTestFinished(() => server.close());
      for (const { name } of users)
        await (await connectNats({ servers: server.url, name, user: name, pass: `1 #${name}` })).close();
      const wrong = connectNats({ servers: server.url, name: "test", user: "true", pass: "1 #port" });
      await expect(wrong).rejects.toMatchObject({ code: "NATS_REFUSED" });
    },
  );
});
