/** Follows the guide to a NATS server in operator mode, with the `nsc` that `.ci/install-release` builds. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { connect, startNode } from "../../src/index.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { REAL_SERVERS } from "../conformance/servers.ts";
import { GRAFT, GraftProcess } from "../support/graft-cluster.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { sectionAt } from "./operator-steps.ts";
import { ROOT } from "./pages.ts";

const BUILT = join(ROOT, ".ci/cache");
const missing = missingTools("bash", "jq", ...(existsSync(join(BUILT, "nsc")) ? [] : ["nsc"]));

const RECIPE = sectionAt("security.md#use-a-server-in-operator-mode").blocks[0]?.code ?? "";

/** Runs commands in `folder`, where `nsc` also keeps its keys and settings. */
function shell(commands: string, folder: string) {
  const env = {
    PATH: [BUILT, process.env.PATH].join(delimiter),
    HOME: folder,
    NODE_OPTIONS: process.env.NODE_OPTIONS,
    NSC_NO_SELF_UPDATE: "1",
  };
  const graft = `graft() { "${process.execPath}" "${GRAFT}" "$@"; }`;
  return promisify(execFile)("bash", ["-eo", "pipefail", "-c", `${graft}\n${commands}`], { cwd: folder, env });
}

/** Starts a server that trusts a new NATS operator, and knows no account but `SYS`. */
async function startInOperatorMode(executable: string, folder: string): Promise<string> {
  await shell("nsc add operator test --sys && nsc generate config --nats-resolver --config-file server.conf", folder);
  const configuration = readFileSync(join(folder, "server.conf"), "utf8").replace("./jwt", join(folder, "jwt"));
  const server = await startNatsServer({ executable, configuration });
  onTestFinished(() => server.close());
  await shell(`nsc edit operator --account-jwt-server-url ${server.url}`, folder);
  return server.url;
}

describe.each(REAL_SERVERS)(`$name in operator mode${skipNoteFor(missing)}`, ({ executable }) => {
  test.skipIf(executable === null || missing !== null)(
    "serves nodes, a client and the operator with the guide's users, delivers disconnect events, and refuses a revoked user",
    async () => {
      const folder = await testFolder();
      const servers = await startInOperatorMode(executable ?? "", folder);
      await shell(RECIPE, folder);
      const credsOf = (user: string): string => join(folder, `${user}.creds`);
      const graft = (user: string, ...args: string[]) =>
        new GraftProcess([...args, "--nats", servers, "--creds", credsOf(user)]).ended;

      const nodes = await Promise.all(
        ["n1", "n2", "n3"].map((id) =>
          startNode({
            cluster: { name: "graft", size: 3 },
            nats: { servers, credsFile: credsOf(id) },
            dataDir: join(folder, id),
            timing: STEADY,
            logLevel: "silent",
          }),
        ),
      );
      onTestFinished(async () => void (await Promise.all(nodes.map((node) => node.close()))));
      const client = await connect({ cluster: "graft", servers, credsFile: credsOf("client"), callTimeoutMs: 30_000 });
      await client.kv.put("greeting", "hello");
      await client.close();
      await expect.poll(async () => (await nodes[0]?.report())?.detector?.connectionsEnded).toBeGreaterThan(0);
      await expect.poll(async () => (await graft("admin", "status")).stdout).toContain("is healthy");
      expect(await graft("client", "kv", "get", "greeting")).toMatchObject({ code: 0, stdout: "hello" });

      await shell("nsc revocations add-user --account GRAFT --name client && nsc push --account GRAFT", folder);
      expect(await graft("client", "kv", "get", "greeting")).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/refused the login.*expired.*revoked.*nsc push/),
      });
    },
  );
});
