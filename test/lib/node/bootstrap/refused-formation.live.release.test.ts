/** Tests a member whose NATS user has lost the permission to publish on its formation subject. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { natsConfig, startNode } from "../../../../src/index.ts";
import { startNatsServer } from "../../../../src/lab/broker/nats-server.ts";
import { natsServerMissing, skipNote } from "../../../conformance/servers.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { withNewKeys } from "../../../support/nats-keys.ts";

test.skipIf(natsServerMissing)(`a member that may not answer a joining node warns once${skipNote}`, async () => {
  const folder = await testFolder();
  const printed = withNewKeys(natsConfig().text, folder);
  async function serverWith(configuration: string): Promise<string> {
    const server = await startNatsServer({ configuration });
    onTestFinished(() => server.close());
    return server.url;
  }
  const start = (id: string, servers: string, more = {}) =>
    startNode({
      cluster: { name: "graft", size: 1 },
      nats: { servers, nkeyFile: join(folder, `${id}.nk`) },
      dataDir: join(folder, id),
      thread: "same",
      logLevel: "silent",
      ...more,
    });
  await (await start("n1", await serverWith(printed))).close();

  const servers = await serverWith(printed.replace('"graft.graft.form.n1"', '"nothing"'));
  const lines: string[] = [];
  const member = await start("n1", servers, { logLevel: "warn", onLog: (line: string) => lines.push(line) });
  onTestFinished(() => member.close());
  // The joining node asks four times a second, and the member tries to answer each time.
  const joining = { cluster: { name: "graft" }, join: true, signal: AbortSignal.timeout(2000) };
  await expect(start("n2", servers, joining)).rejects.toThrow();
  await expect
    .poll(() => lines.filter((line) => line.includes("formation subject")).map((line) => JSON.parse(line).reason))
    .toEqual([expect.stringContaining('Publish to "graft.graft.form.n1"')]);
});
