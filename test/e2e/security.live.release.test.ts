/** The built commands against servers that require authentication. No output reveals a secret. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect, type NatsConnection, nkeyAuthenticator } from "nats";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { connectKv, connectMembers } from "../../src/lib/client/session/connect.ts";
import { newNkeyUser, Operator } from "../conformance/accounts.ts";
import { Authority, opensslMissing } from "../conformance/certificates.ts";
import { SAMPLED_SERVERS } from "../conformance/servers.ts";
import { STEADY, settledLeader } from "../support/live-cluster.ts";
import { EXAMPLE, withNewKeys } from "../support/nats-keys.ts";
import { Running } from "./run-cluster.ts";

const KV = fileURLToPath(new URL("../../dist/kv.js", import.meta.url));

const folder = mkdtempSync(join(tmpdir(), "graft-secure-cluster-"));
afterAll(() => rmSync(folder, { recursive: true }));

const file = (name: string, text: string): string => {
  const path = join(folder, name);
  writeFileSync(path, text, { mode: 0o600 });
  return path;
};

async function serve(executable: string | null, configuration: string): Promise<NatsServer> {
  const server = await startNatsServer({ executable: executable ?? "", configuration });
  onTestFinished(() => server.close());
  return server;
}

interface Ended {
  readonly code: number;
  readonly reported: string;
}

/** Runs the `kv` command, and resolves with its exit code and both output streams, even if it fails. */
const kv = (env: NodeJS.ProcessEnv, ...args: readonly string[]): Promise<Ended> =>
  new Promise((resolve) => {
    const options = { env: { ...process.env, LANG: "C.UTF-8", ...env } };
    const child = execFile(process.execPath, [KV, ...args], options, (_, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, reported: stdout + stderr }),
    );
  });

interface Mode {
  readonly name: string;
  readonly configuration: string;
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly secrets: readonly string[];
}

function modes(): Mode[] {
  const right = newNkeyUser();
  const wrong = newNkeyUser();
  const operator = new Operator();
  const creds = operator.newUser("me");
  const foreign = new Operator().newUser("me");
  const all = [
    {
      name: "user and password",
      configuration: 'authorization { users: [ {user: "me", password: "s3cret-right"} ] }\n',
      right: ["--user", "me"],
      wrong: ["--user", "me", "--password", "s3cret-wrong"],
      env: { NATS_PASSWORD: "s3cret-right" },
      secrets: ["s3cret"],
    },
    {
      name: "a token",
      configuration: 'authorization { token: "s3cret-right" }\n',
      right: ["--token", "s3cret-right"],
      wrong: ["--token", "s3cret-wrong"],
      env: {},
      secrets: ["s3cret"],
    },
    {
      name: "an nkey",
      configuration: `authorization { users: [ {nkey: ${right.publicKey}} ] }\n`,
      right: ["--nkey", file("right.nk", right.seed)],
      wrong: ["--nkey", file("wrong.nk", wrong.seed)],
      env: {},
      secrets: [right.seed, wrong.seed],
    },
    {
      name: "creds",
      configuration: operator.configuration(),
      right: ["--creds", file("right.creds", creds)],
      wrong: ["--creds", file("wrong.creds", foreign)],
      env: {},
      secrets: [creds, foreign].flatMap((text) => text.split("\n").filter((line) => /^(SU|ey)/.test(line))),
    },
  ];
  return opensslMissing ? all : [...all, tlsMode()];
}

function tlsMode(): Mode {
  const authority = new Authority(folder, "ca");
  const other = new Authority(folder, "other");
  const server = authority.sign("server", "IP:127.0.0.1");
  const mine = authority.sign("me", "DNS:me");
  const forged = other.sign("me", "DNS:me");
  const flags = ({ cert, key }: typeof mine) => ["--tlsca", authority.cert, "--tlscert", cert, "--tlskey", key];
  return {
    name: "certificates",
    configuration: `tls {\n cert_file: "${server.cert}"\n key_file: "${server.key}"\n ca_file: "${authority.cert}"\n verify: true\n}\n`,
    right: flags(mine),
    wrong: flags(forged),
    env: {},
    secrets: [mine.key, forged.key].flatMap((path) => readFileSync(path, "latin1").split("\n").slice(1, -2)),
  };
}

const MODES = modes();

for (const kind of SAMPLED_SERVERS) {
  describe.skipIf(kind.missing)(kind.name, () => {
    test.each(MODES)(
      "the commands connect with $name, report wrong credentials, and print no secret",
      async ({ configuration, right, wrong, env, secrets }) => {
        const { url } = await serve(kind.executable, configuration);
        const at = ["--nats", url];
        const running = new Running([...at, ...right, "--json", "--log-level", "trace"], env);
        await running.line(({ type }) => type === "leaderChange");
        expect(await kv(env, "put", "k", "v", ...at, ...right)).toMatchObject({ code: 0 });
        const get = ["get", "k", ...at, ...wrong];
        const [failed, ...refused] = await Promise.all([
          new Running([...at, ...wrong, "--json", "--log-level", "trace"]).finished(),
          kv({}, ...get),
          kv({}, ...get, "--json"),
        ]);
        running.child.kill("SIGINT");
        const ended = await running.finished();
        const reported = [...refused.map((each) => each.reported), JSON.stringify([ended, failed])].join("\n");
        expect([...refused.map(({ code }) => code), ended.code, failed.code]).toEqual([1, 1, 0, 1]);
        expect(failed.lines.at(-1)).toMatchObject({ type: "error", code: "NATS_REFUSED" });
        for (const { reported: line } of refused)
          expect(line).toMatch(/Authorization Violation|does not accept the TLS client certificate/);
        for (const secret of secrets) expect(reported.includes(secret)).toBe(false);
      },
    );

    describe("examples/nats-server.conf", () => {
      const configured = (): string => withNewKeys(EXAMPLE, folder);

      async function connectedAs(name: string, url: string): Promise<NatsConnection> {
        const authenticator = nkeyAuthenticator(readFileSync(join(folder, `${name}.nk`)));
        const connection = await connect({ servers: url, authenticator });
        onTestFinished(() => connection.close());
        return connection;
      }

      /** Publishes to `subject`, and returns the server's error, or "" if the server accepted the message. */
      async function answerTo(connection: NatsConnection, subject: string): Promise<string> {
        const reported: string[] = [];
        const watching = (async () => {
          for await (const { type, data } of connection.status()) reported.push(`${type} ${JSON.stringify(data)}`);
        })();
        watching.catch(() => {});
        connection.publish(subject, new Uint8Array([1]));
        await connection.flush();
        await connection.flush();
        return reported.join();
      }

      test("still lets clients read and write if optional subjects are removed from it, and the nodes log the missing permissions", async () => {
        const { url } = await serve(
          kind.executable,
          configured().replace(/"graft\.graft\.((propose|read)\.[^"]+|who)",?/g, ""),
        );
        const complaints: string[] = [];
        const cluster = await startCluster({
          nats: { servers: url, nkeyFile: join(folder, "{node}.nk") },
          timing: STEADY,
          onLog: (line) => complaints.push(line),
        });
        onTestFinished(() => cluster.close());
        const nkeyFile = join(folder, "client.nk");
        const { client, close } = await connectKv({ servers: [url], name: "test", cluster: "graft", nkeyFile });
        onTestFinished(close);
        for (const value of ["1", "2", "3"]) {
          await client.put("k", Buffer.from(value));
          expect(Buffer.from((await client.get("k", "linearizable"))?.value ?? []).toString()).toBe(value);
          await cluster.node(await settledLeader(cluster)).transferLeadership();
        }
        expect(complaints.length).toBeGreaterThan(0);
        for (const line of complaints)
          expect(line).toMatch(/NATS does not let this node subscribe to (its direct|the discovery) subject/);
      });

      test("permits everything that a cluster and its clients need, and lets nobody publish as another node", async () => {
        const { url } = await serve(kind.executable, configured());
        const complaints: string[] = [];
        const cluster = await startCluster({
          nats: { servers: url, nkeyFile: join(folder, "{node}.nk") },
          timing: STEADY,
          onLog: (line) => complaints.push(line),
        });
        onTestFinished(() => cluster.close());
        const leader = await settledLeader(cluster);
        const nkeyFile = join(folder, "client.nk");
        const { client, close } = await connectKv({ servers: [url], name: "test", cluster: "graft", nkeyFile });
        onTestFinished(close);
        await client.put("k", Buffer.from("1"));
        await cluster.node(leader).transferLeadership();
        await client.put("k", Buffer.from("2"));
        await cluster.node(leader).crash();
        await cluster.node(leader).restart();
        const found = await client.get("k", "linearizable");
        expect(Buffer.from(found?.value ?? []).toString()).toBe("2");
        const own = { servers: url, cluster: "graft", name: "test" };
        const admin = await connectMembers({ ...own, nkeyFile: join(folder, "admin.nk") });
        onTestFinished(admin.close);
        expect((await admin.client.list()).members.map(({ id }) => id)).toEqual(["n1", "n2", "n3"]);
        const outsiders = await connectMembers({ ...own, nkeyFile });
        onTestFinished(outsiders.close);
        await expect(outsiders.client.list()).rejects.toMatchObject({ code: "NATS_REFUSED" });
        expect(complaints).toEqual([]);

        const before = await cluster.node("n3").report();
        const n2 = await connectedAs("n2", url);
        const outsider = await connectedAs("client", url);
        for (const [connection, subject] of [
          [n2, "graft.graft.from.n1.all"],
          [n2, "graft.graft.from.n1.to.n3"],
          [n2, "graft.graft.propose"],
          [n2, "graft.disconnect"],
          [outsider, "graft.graft.from.n1.all"],
          [outsider, "graft.graft.from.client.all"],
          [outsider, "graft.disconnect"],
          [outsider, "graft-alive.graft.n1"],
          [outsider, "graft.graft.members"],
        ] as const)
          expect(await answerTo(connection, subject), subject).toMatch(/PERMISSIONS_VIOLATION/);
        expect(await answerTo(outsider, "graft.graft.propose.n1")).toBe("");
        expect(await answerTo(outsider, "graft.graft.who")).toBe("");
        expect(await answerTo(n2, "graft.graft.from.n2.to.n3")).toBe("");
        // n3 counts only n2's own message as malformed, which shows that the server dropped the messages forged as
        // n1's.
        await expect
          .poll(async () => (await cluster.node("n3").report()).traffic.malformed)
          .toBe(before.traffic.malformed + 1);
      });
    });
  });
}
