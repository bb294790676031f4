/**
 * Every authentication method against real servers: valid credentials connect, and the error for
 * invalid ones names the cause.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { type GraftError, isGraftError } from "../../src/lib/errors.ts";
import { connectNats, type NatsLink } from "../../src/lib/nats/connection.ts";
import type { NatsSecurity } from "../../src/lib/nats/security.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { newNkeyUser, Operator } from "./accounts.ts";
import { Authority, opensslMissing, type Signed } from "./certificates.ts";
import { REAL_SERVERS } from "./servers.ts";

const folder = mkdtempSync(join(tmpdir(), "graft-security-"));
afterAll(() => rmSync(folder, { recursive: true }));

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

const file = (name: string, text: string): string => {
  const path = join(folder, name);
  writeFileSync(path, text, { mode: 0o600 });
  return path;
};

async function admitted(server: NatsServer, security: NatsSecurity, url = server.url): Promise<NatsLink> {
  const link = await connectNats({ servers: [url], name: "test", ...security });
  cleanups.push(() => link.close());
  await link.flush();
  return link;
}

async function refusal(server: NatsServer, security: NatsSecurity, url = server.url): Promise<GraftError> {
  const error: unknown = await connectNats({ servers: [url], name: "test", ...security }).then(
    () => "it was let in",
    (reason: unknown) => reason,
  );
  if (!isGraftError(error)) throw new Error(`no GraftError: ${String(error)}`);
  expect(error.message).toContain(server.url);
  return error;
}

/** Checks that no secret appears in the error's message, stack, values or cause. */
function expectNoSecrets(error: GraftError, ...secrets: readonly string[]): void {
  const { message, stack, values, cause } = error;
  const reported = [message, stack, JSON.stringify(values), String(cause)].join("\n");
  for (const secret of secrets) expect(reported).not.toContain(secret);
}

for (const kind of REAL_SERVERS) {
  describe.skipIf(kind.missing)(kind.name, () => {
    async function serve(configuration: string): Promise<NatsServer> {
      const server = await startNatsServer({ configuration, executable: kind.executable ?? "" });
      cleanups.push(() => server.close());
      return server;
    }

    const VIOLATION = /Authorization Violation/;

    test("the right password connects, and a wrong one is refused without appearing in the error", async () => {
      const server = await serve('authorization { users: [ {user: "me", password: "s3cret-right"} ] }\n');
      await admitted(server, { user: "me", pass: "s3cret-right" });
      const { port } = server;
      await admitted(server, {}, `nats://me:s3cret-right@127.0.0.1:${port}`);
      for (const error of [
        await refusal(server, { user: "me", pass: "s3cret-wrong" }),
        await refusal(server, {}, `nats://me:s3cret-wrong@127.0.0.1:${port}`),
        await refusal(server, {}),
      ]) {
        expect(error).toMatchObject({ code: "NATS_REFUSED", values: { reason: expect.stringMatching(VIOLATION) } });
        expectNoSecrets(error, "s3cret-wrong");
      }
    });

    test("the right token connects, and a wrong one is refused without appearing in the error", async () => {
      const server = await serve('authorization { token: "s3cret-right" }\n');
      await admitted(server, { token: "s3cret-right" });
      const error = await refusal(server, { token: "s3cret-wrong" });
      expect(error).toMatchObject({ code: "NATS_REFUSED", values: { reason: expect.stringMatching(VIOLATION) } });
      expectNoSecrets(error, "s3cret-wrong");
    });

    test("an nkey file is read again at each connection, and a wrong seed is refused", async () => {
      const right = newNkeyUser();
      const wrong = newNkeyUser();
      const server = await serve(`authorization { users: [ {nkey: ${right.publicKey}} ] }\n`);
      const nkeyFile = file("user.nk", `# of a test\n${right.seed}\n`);
      await admitted(server, { nkeyFile });
      file("user.nk", wrong.seed);
      const error = await refusal(server, { nkeyFile });
      expect(error).toMatchObject({ code: "NATS_REFUSED", values: { reason: expect.stringMatching(VIOLATION) } });
      expectNoSecrets(error, wrong.seed);
    });

    test("a connection over the account's limit is refused with that reason", async () => {
      const limits = "limits { max_connections: 1 }";
      const server = await serve(`accounts { A { users: [ {user: me, password: pw} ], ${limits} } }\n`);
      await admitted(server, { user: "me", pass: "pw" });
      const error = await refusal(server, { user: "me", pass: "pw" });
      expect(error).toMatchObject({ code: "NATS_REFUSED" });
      expect(error.values.reason).toMatch(/maximum account active connections exceeded/);
    });

    test("a creds file of the server's operator connects, and one of another operator is refused", async () => {
      const operator = new Operator();
      const server = await serve(operator.configuration());
      await admitted(server, { credsFile: file("right.creds", operator.newUser("me")) });
      const outsider = new Operator().newUser("me");
      const error = await refusal(server, { credsFile: file("wrong.creds", outsider) });
      expect(error).toMatchObject({ code: "NATS_REFUSED", values: { reason: expect.stringMatching(VIOLATION) } });
      expectNoSecrets(error, ...outsider.split("\n").filter((line) => /^(SU|ey)/.test(line)));
    });

    describe.skipIf(opensslMissing)(`TLS${opensslMissing ? " (skipped: no openssl)" : ""}`, () => {
      let authority: Authority;
      let other: Authority;
      let own: Signed;
      beforeAll(() => {
        authority = new Authority(folder, `ca-${kind.name.replaceAll(" ", "-")}`);
        other = new Authority(folder, `other-${kind.name.replaceAll(" ", "-")}`);
        own = authority.sign("server", "IP:127.0.0.1");
      });

      const tlsBlock = ({ cert, key }: Signed, more = ""): string =>
        `tls {\n cert_file: "${cert}"\n key_file: "${key}"\n ${more}\n}\n`;

      test("a server certificate from a private CA is accepted only with that CA's file", async () => {
        const server = await serve(tlsBlock(own));
        await admitted(server, { tls: { caFile: authority.cert } });
        await admitted(server, { tls: { caFile: authority.cert } }, `tls://127.0.0.1:${server.port}`);
        for (const security of [{}, { tls: { caFile: other.cert } }]) {
          const error = await refusal(server, security);
          expect(error.code).toBe("NATS_REFUSED");
          expect(error.values.reason).toMatch(/signed by nobody that is trusted here/);
        }
      });

      test("a server certificate for another host name is refused", async () => {
        const server = await serve(tlsBlock(authority.sign("elsewhere", "DNS:elsewhere")));
        const error = await refusal(server, { tls: { caFile: authority.cert } });
        expect(error.code).toBe("NATS_REFUSED");
        expect(error.values.reason).toMatch(/is for another name .*127\.0\.0\.1/);
      });

      test("a server that verifies clients accepts a valid client certificate, and a missing or foreign one is refused", async () => {
        const server = await serve(tlsBlock(own, `ca_file: "${authority.cert}"\n verify: true`));
        const mine = authority.sign("me", "DNS:me");
        const forged = other.sign("me", "DNS:me");
        const caFile = authority.cert;
        await admitted(server, { tls: { caFile, certFile: mine.cert, keyFile: mine.key } });
        const none = await refusal(server, { tls: { caFile } });
        expect(none).toMatchObject({ code: "NATS_REFUSED" });
        expect(none.values.reason).toMatch(/asks for a TLS client certificate/);
        const bad = await refusal(server, { tls: { caFile, certFile: forged.cert, keyFile: forged.key } });
        expect(bad).toMatchObject({ code: "NATS_REFUSED" });
        expect(bad.values.reason).toMatch(/does not accept the TLS client certificate/);
      });

      test("the option handshakeFirst connects to a server that expects TLS first, and the error explains it if only one side does", async () => {
        const old = await serve("");
        const [, major, minor] = /^(\d+)\.(\d+)/.exec(old.version) ?? [];
        if (Number(major) === 2 && Number(minor) < 11) return; // Older servers lack handshake_first.
        const tls = { caFile: authority.cert };
        // The server sends INFO only after a silence that is longer than the client's timeout.
        const server = await serve(tlsBlock(own, 'handshake_first: "3s"'));
        await admitted(server, { tls: { ...tls, handshakeFirst: true } });
        const silent = await refusal(server, { tls });
        expect(silent).toMatchObject({ code: "NATS_REFUSED" });
        expect(silent.values.reason).toMatch(/wants TLS before anything else: .*--tlsfirst/);
        await admitted(await serve(tlsBlock(own, 'handshake_first: "1s"')), { tls });
        const plain = await refusal(await serve(tlsBlock(own)), { tls: { ...tls, handshakeFirst: true } });
        expect(plain).toMatchObject({ code: "NATS_REFUSED" });
        expect(plain.values.reason).toMatch(/does not begin with TLS/);
      });

      test("tls: null connects without TLS to a server on which TLS is optional", async () => {
        const server = await serve(`${tlsBlock(own)}allow_non_tls: true\n`);
        await admitted(server, { tls: null });
        expect((await refusal(server, {})).values.reason).toContain("--no-tls");
        for (const protocol of ["raft", "graft"] as const) {
          const cluster = { name: protocol, size: 1 };
          const nats = { servers: server.url, tls: null };
          const options = { cluster, nats, dataDir: mkdtempSync(join(folder, "node-")) };
          await (await (protocol === "raft" ? startNode(options) : startNode({ ...options, protocol }))).close();
        }
      });

      test("a server without TLS is refused if a CA file is given", async () => {
        const server = await serve("");
        await admitted(server, {});
        const error = await refusal(server, { tls: { caFile: authority.cert } });
        expect(error).toMatchObject({ code: "NATS_REFUSED", values: { reason: "no tls" } });
      });
    });
  });
}

describe("before connecting", () => {
  const nowhere = "nats://127.0.0.1:1";
  const seed = newNkeyUser().seed;
  const typo = seed.slice(0, 30) + (seed[30] === "A" ? "B" : "A") + seed.slice(31);
  const creds = new Operator().newUser("me").replace(/^SU.*$/m, typo);
  test.each<[string, NatsSecurity, string]>([
    ["two ways at once", { token: "s3cret", user: "me" }, "user, token"],
    ["a password of nobody", { pass: "s3cret" }, "pass"],
    ["an nkey file that is not there", { nkeyFile: join(folder, "none") }, "nkeyFile"],
    ["an nkey file without a seed", { nkeyFile: file("noise", "s3cret") }, "nkeyFile"],
    ["a creds file without creds", { credsFile: file("seed-only", seed) }, "credsFile"],
    ["an nkey file with a mistyped seed", { nkeyFile: file("typo.nk", typo) }, "nkeyFile"],
    ["a creds file with a mistyped seed", { credsFile: file("typo.creds", creds) }, "credsFile"],
    ["a CA that is no certificate", { tls: { caFile: file("noise.pem", "s3cret") } }, "tls.caFile"],
    ["a certificate without its key", { tls: { certFile: file("cert.pem", "s3cret") } }, "tls"],
    [
      "a word in place of yes or no",
      // @ts-expect-error: from a program that no compiler has seen
      { tls: { handshakeFirst: "true" } },
      "tls.handshakeFirst",
    ],
    [
      "a key that is none",
      { tls: { certFile: file("cert2.pem", "s3cret"), keyFile: file("key2.pem", "s3cret") } },
      "tls.certFile",
    ],
  ])(
    "a configuration with %s is refused by an error that names the option and contains no secret",
    async (_, security, option) => {
      const error: unknown = await connectNats({ servers: [nowhere], name: "test", ...security }).catch(
        (reason: unknown) => reason,
      );
      if (!isGraftError(error)) throw new Error(String(error));
      expect([error.code, error.values.option]).toEqual(["INVALID_OPTION", option]);
      expectNoSecrets(error, "s3cret", seed, typo);
    },
  );
});
