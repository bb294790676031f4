/** Starts three nodes on a real NATS server with the permissions of a configuration file. */
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { startNatsServer } from "../../../../src/lab/broker/nats-server.ts";
import { ownCluster } from "../../../e2e/own-cluster.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { EXAMPLE, withNewKeys } from "../../../support/nats-keys.ts";

export { EXAMPLE };

/** Returns the example configuration, in which no permission allows the subjects that contain `part`. */
export const exampleWithout = (part: string): string => readFileSync(EXAMPLE, "utf8").replaceAll(part, ".other");

export async function clusterUnder(source: string | URL, executable: string | null) {
  const folder = await testFolder();
  const configuration = withNewKeys(source, folder);
  const clusterKeyFile = join(folder, "cluster.keys");
  await writeFile(clusterKeyFile, "ab".repeat(32));
  const server = await startNatsServer({ executable: executable ?? "", configuration });
  onTestFinished(() => server.close());
  const login = (user: string) => ({ servers: server.url, nkeyFile: join(folder, `${user}.nk`) });
  const log: { node: string; msg: string }[] = [];
  await ownCluster(3, {
    thread: "same",
    cluster: { name: "graft", size: 3 },
    nats: login("{node}"),
    clusterKeyFile,
    logLevel: "warn",
    onLog: (line) => log.push(JSON.parse(line)),
  });
  return { log, as: (user: string) => ({ ...login(user), cluster: "graft", name: user }) };
}
