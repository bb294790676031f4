/** Follows what the manual says about unusual configurations of a nats-server. */
import { execFile } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { natsConfig, startNode } from "../../src/index.ts";
import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { Authority } from "../conformance/certificates.ts";
import { currentNatsServer, SAMPLED_SERVERS } from "../conformance/servers.ts";
import { GraftProcess } from "../support/graft-cluster.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { withNewKeys } from "../support/nats-keys.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { sectionAt } from "./operator-steps.ts";

const noTools = missingTools("bash", "openssl", "sed");

const codeAt = (link: string): string => sectionAt(link).blocks[0]?.code ?? "";

describe.each(SAMPLED_SERVERS)(
  `the NATS server $name${skipNoteFor(noTools)}`,
  { timeout: 60_000 },
  ({ executable }) => {
    const isMissing = executable === null || noTools !== null;

    async function start(configuration: string): Promise<NatsServer> {
      const server = await startNatsServer({ executable: executable ?? "", configuration });
      onTestFinished(() => server.close());
      return server;
    }

    /** Returns the port. `startNatsServer` would wait for a greeting, which `handshake_first` holds back. */
    async function startWithTls(settings: string, folder: string): Promise<string> {
      const file = join(folder, "tls.conf");
      writeFileSync(file, `listen: "127.0.0.1:-1"\ntls { ${settings} }\n`);
      const server = new GraftProcess([file], {}, [executable ?? "", "--config"]);
      onTestFinished(async () => void (await server.kill()));
      const [, port = ""] = await server.prints(/client connections on 127\.0\.0\.1:(\d+)\n/);
      return port;
    }

    function shell(commands: string, cwd: string) {
      const PATH = [dirname(executable ?? ""), dirname(process.execPath), process.env.PATH].join(delimiter);
      return promisify(execFile)("bash", ["-ec", commands], { cwd, env: { ...process.env, PATH } });
    }

    async function startOnlyNode(name: string, { url: servers }: NatsServer, keys: string): Promise<void> {
      const nats = { servers, nkeyFile: join(keys, "n1.nk") };
      const options = { cluster: { name, size: 1 }, nats, dataDir: join(keys, "n1"), timing: STEADY };
      const node = await startNode({ ...options, thread: "same", logLevel: "silent" });
      onTestFinished(() => node.close());
      await expect.poll(() => node.state).toBe("leader");
    }

    // Debian's server lacks handshake_first.
    const tlsFirst = ["handshake_first: true", "handshake_first: true, verify: true"];
    test.skipIf(isMissing).each(["", "verify: true", ...(executable === currentNatsServer ? tlsFirst : [])])(
      "gives its certificate to the check of a renewal, which prints no error, with the TLS settings {%s}",
      async (settings) => {
        const folder = await testFolder();
        const authority = new Authority(folder, "ca");
        const { cert, key } = authority.sign("server", "IP:127.0.0.1");
        const port = await startWithTls(
          `cert_file: "${cert}", key_file: "${key}", ca_file: "${authority.cert}"\n${settings}`,
          folder,
        );
        const [check = ""] =
          /^node -e [\s\S]*?> served\.pem$/m.exec(
            codeAt("reference/nats-details.md#the-certificate-that-a-server-uses"),
          ) ?? [];
        expect(await shell(check.replaceAll("4222", port), folder)).toEqual({ stdout: "", stderr: "" });
        const fingerprintOf = (file: string): string => new X509Certificate(readFileSync(file)).fingerprint256;
        expect(fingerprintOf(join(folder, "served.pem"))).toBe(fingerprintOf(cert));
      },
    );

    test.skipIf(isMissing)(
      "serves two clusters if their accounts are merged, and only the second if both files are included",
      async () => {
        const first = await testFolder();
        const second = await testFolder();
        const print = async (...args: string[]) => (await new GraftProcess(["nats-config", ...args]).ended).stdout;
        const outputs = await Promise.all([print("--keys", first), print("--keys", second, "--name", "second")]);
        writeFileSync(join(first, "graft.conf"), outputs[0]);
        writeFileSync(join(first, "second.conf"), outputs[1]);

        const included = await start(outputs.join(""));
        await expect(startOnlyNode("graft", included, first)).rejects.toMatchObject({ code: "NATS_REFUSED" });

        await shell(codeAt("reference/nats-details.md#two-clusters-on-one-server"), first);
        const both = readFileSync(join(first, "both.conf"), "utf8");
        expect(both).toContain("$SYS.ACCOUNT.SECOND.DISCONNECT");
        const merged = await start(both);
        await Promise.all([startOnlyNode("graft", merged, first), startOnlyNode("second", merged, second)]);
      },
    );

    test.skipIf(isMissing)(
      "refuses the sentinel as the operator with the advice to add a user, and admits the manual's user",
      async () => {
        const keys = await testFolder();
        const added = `users: [\n${codeAt("reference/test-clusters.md#the-sentinel")}`;
        const { url } = await start(withNewKeys(natsConfig().text, keys).replace("users: [", added));
        const sentinel = (...login: string[]) =>
          new GraftProcess(["cluster", "--sentinel", "--nats", url, "--duration", "100ms", ...login]).ended;
        const asOperator = ["--nkey", join(keys, "admin.nk")];
        expect(
          await Promise.all([
            sentinel(...asOperator),
            sentinel(...asOperator, "--lang", "zh"),
            sentinel("--user", "sentinel", "--password", "secret"),
          ]),
        ).toMatchObject([
          { code: 1, stderr: expect.stringMatching(/No user that .* may subscribe to graft\.graft\.from\.>\.$/m) },
          { code: 1, stderr: expect.stringMatching(/都不能运行哨兵.*订阅 graft\.graft\.from\.> 的用户/) },
          // No cluster runs on this server.
          { code: 1, stdout: expect.stringMatching(/listening to graft.*no message was received/s) },
        ]);
      },
    );
  },
);
