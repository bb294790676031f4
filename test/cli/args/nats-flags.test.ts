import { describe, expect, test } from "vitest";
import type { EnvVars } from "../../../src/cli/args/env-vars.ts";
import { usageMessage } from "../../../src/cli/args/usage.ts";
import { CLUSTER_COMMAND } from "../../../src/cli/commands/cluster/command.ts";
import { KV_COMMAND } from "../../../src/cli/commands/kv/command.ts";
import { translatorFor } from "../../../src/i18n/messages.ts";

const NATS = ["--nats", "nats://h:1"];

/** Returns the credentials and TLS settings, and checks that `graft cluster` and `graft kv` parse them alike. */
function securityOf(args: readonly string[], env: EnvVars = {}): object | null {
  const cluster = CLUSTER_COMMAND.parse(args, env);
  const kv = KV_COMMAND.parse(["get", "k", ...args], env);
  if (cluster.type !== "run" || kv.type !== "run") throw new Error(JSON.stringify([cluster, kv]));
  if (cluster.settings.nats === null) return null;
  const { servers, ...security } = cluster.settings.nats;
  expect(kv.settings).toMatchObject({ nats: servers, security });
  expect(Object.keys(kv.settings.security)).toEqual(Object.keys(security));
  return security;
}

describe("NATS credentials and TLS settings", () => {
  test.each<[string, string[], object]>([
    ["user and password", ["--user", "me", "--password", "pw"], { user: "me", pass: "pw" }],
    ["a token", ["--token", "t"], { token: "t" }],
    ["an nkey", ["--nkey", "keys/{node}.nk"], { nkeyFile: "keys/{node}.nk" }],
    ["creds", ["--creds", "me.creds"], { credsFile: "me.creds" }],
    ["a CA", ["--tlsca", "ca.pem"], { tls: { caFile: "ca.pem" } }],
    ["a certificate", ["--tlscert", "c.pem", "--tlskey", "k.pem"], { tls: { certFile: "c.pem", keyFile: "k.pem" } }],
    ["TLS first", ["--tlsfirst", "--tlsca", "ca.pem"], { tls: { caFile: "ca.pem", handshakeFirst: true } }],
    ["TLS first alone", ["--tlsfirst"], { tls: { handshakeFirst: true } }],
    ["no TLS", ["--no-tls"], { tls: null }],
    ["creds with a token", ["--creds", "c", "--token", "t"], { credsFile: "c", token: "t" }],
    ["an inbox prefix", ["--inbox-prefix", "_INBOX_{node}"], { inboxPrefix: "_INBOX_{node}" }],
    ["nothing", [], {}],
  ])("are read from options: %s", (_, args, security) => expect(securityOf([...NATS, ...args])).toEqual(security));

  test.each<[EnvVars, object]>([
    [
      { NATS_USER: "me", NATS_PASSWORD: "pw" },
      { user: "me", pass: "pw" },
    ],
    [{ NATS_TOKEN: "t" }, { token: "t" }],
    [{ NATS_NKEY: "n" }, { nkeyFile: "n" }],
    [{ NATS_CREDS: "c" }, { credsFile: "c" }],
    [{ NATS_CA: "ca", NATS_CERT: "c", NATS_KEY: "k" }, { tls: { caFile: "ca", certFile: "c", keyFile: "k" } }],
    [{ NATS_USER: "", NATS_CA: "" }, {}],
  ])("are read from the environment: %j", (env, security) => expect(securityOf(NATS, env)).toEqual(security));

  test.each<[string, keyof EnvVars, object]>([
    ["--user", "NATS_USER", { user: "flag" }],
    ["--password", "NATS_PASSWORD", { pass: "flag" }],
    ["--token", "NATS_TOKEN", { token: "flag" }],
    ["--nkey", "NATS_NKEY", { nkeyFile: "flag" }],
    ["--creds", "NATS_CREDS", { credsFile: "flag" }],
    ["--tlsca", "NATS_CA", { tls: { caFile: "flag" } }],
    ["--tlscert", "NATS_CERT", { tls: { certFile: "flag" } }],
    ["--tlskey", "NATS_KEY", { tls: { keyFile: "flag" } }],
  ])("%s takes precedence over %s", (flag, variable, security) => {
    expect(securityOf([...NATS, flag, "flag"], { [variable]: "variable" })).toEqual(security);
  });

  test("a password or a token that is typed takes precedence over the variable that would complete --user or --creds", () => {
    const env = { NATS_PASSWORD: "variable", NATS_TOKEN: "variable" };
    expect(securityOf([...NATS, "--user", "me", "--password", "flag"], env)).toEqual({ user: "me", pass: "flag" });
    expect(securityOf([...NATS, "--creds", "c", "--token", "flag"], env)).toEqual({ credsFile: "c", token: "flag" });
  });

  test("credentials in an option or a URL override those in the environment", () => {
    const env = {
      NATS_USER: "other",
      NATS_PASSWORD: "pw",
      NATS_CREDS: "c",
      NATS_CA: "ca",
      NATS_CERT: "x",
      NATS_KEY: "y",
    };
    expect(securityOf([...NATS, "--token", "t"], env)).toMatchObject({ token: "t", tls: { caFile: "ca" } });
    expect(securityOf([...NATS, "--token", "t"], env)).not.toHaveProperty("user");
    expect(securityOf(["--nats", "nats://a:b@h"], env)).not.toHaveProperty("credsFile");
    const own = { tls: { caFile: "ca", certFile: "c", keyFile: "k" } };
    expect(securityOf([...NATS, "--tlscert", "c", "--tlskey", "k"], env)).toMatchObject(own);
  });

  test("the password of a user named by an option may come from the environment", () => {
    const env = { NATS_USER: "other", NATS_PASSWORD: "pw" };
    expect(securityOf([...NATS, "--user", "me"], env)).toEqual({ user: "me", pass: "pw" });
  });

  test("the token that goes with --creds may come from the environment", () => {
    expect(securityOf([...NATS, "--creds", "c"], { NATS_TOKEN: "t" })).toEqual({ credsFile: "c", token: "t" });
    expect(securityOf([...NATS, "--creds", "c", "--user", "me"], { NATS_TOKEN: "t" })).not.toHaveProperty("token");
  });

  test.each<[string[], EnvVars]>([
    [[...NATS, "--tlsca", "ca.pem"], {}],
    [[...NATS, "--tlsfirst"], {}],
    [NATS, { NATS_CA: "ca.pem" }],
    [["--nats", "tls://h"], {}],
  ])("--no-tls is refused if the arguments %j or the environment %j ask for TLS", (args, env) => {
    const misuse = CLUSTER_COMMAND.parse([...args, "--no-tls"], env);
    if (misuse.type !== "misused") throw new Error("it was understood");
    expect(usageMessage(translatorFor("en"), misuse.problem)).toMatch(/^--no-tls cannot/);
  });

  test("without --nats, graft cluster refuses --creds, and ignores NATS credentials in the environment", () => {
    expect(securityOf([], { NATS_TOKEN: "t" })).toBeNull();
    for (const language of ["en", "zh"] as const) {
      const misuse = CLUSTER_COMMAND.parse(["--creds", "c"], {});
      if (misuse.type !== "misused") throw new Error("it was understood");
      expect(usageMessage(translatorFor(language), misuse.problem)).toMatch(/--creds.*--nats/);
    }
  });
});

test.each(["nats://me:s3cret@h/x", "nats://me:s3cret@h:99999", "http://s3cret@h", "nats://a:s3cret@h,b c"])(
  "the error for the invalid address %j does not repeat its password",
  (url) => {
    const cluster = CLUSTER_COMMAND.parse(["--nats", url], {});
    const kv = KV_COMMAND.parse(["get", "k", "--nats", url], {});
    if (cluster.type !== "misused" || kv.type !== "misused") throw new Error("it was understood");
    const reported = [JSON.stringify([cluster, kv]), usageMessage(translatorFor("en"), cluster.problem)];
    expect([...reported, usageMessage(translatorFor("en"), kv.problem)].join()).not.toContain("s3cret");
  },
);

const SEED = `SU${"MADEUP".repeat(10)}`.slice(0, 58);

test.each([
  [["--nkey", "file", SEED], SEED],
  [["--creds", `-----BEGIN USER NKEY SEED-----\n${SEED}`], SEED],
  [[`-----BEGIN USER NKEY SEED-----\n${SEED}`], SEED],
  [["nats://me:s3cret@h"], "s3cret"],
  [["--size", "nats://me:s3cret@h"], "s3cret"],
  [["--json=nats://me:s3cret@h"], "s3cret"],
  [["--pasword=s3cret"], "s3cret"],
])("the usage error for the arguments %j, which hold a misplaced secret, does not print the secret", (args, secret) => {
  const misuse = CLUSTER_COMMAND.parse([...NATS, ...args], {});
  if (misuse.type !== "misused") throw new Error("it was understood");
  expect(usageMessage(translatorFor("en"), misuse.problem)).not.toContain(secret);
});
