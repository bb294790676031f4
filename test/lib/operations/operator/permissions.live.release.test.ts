/** Tests the operator's channel on real NATS servers, with the permissions of the example configuration. */
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { connectKv } from "../../../../src/lib/client/session/connect.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import { backup } from "../../../../src/lib/operations/backup/backup.ts";
import { clusterStatus } from "../../../../src/lib/operations/operator/status.ts";
import { REAL_SERVERS } from "../../../conformance/servers.ts";
import { eventually } from "../../../support/eventually.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { clusterUnder, EXAMPLE, exampleWithout } from "./cluster-under.ts";

const NO_BACKUP = { code: "BACKUP_FAILED", values: { reason: "notPermitted" } };

describe.each(REAL_SERVERS)("$name", ({ executable }) => {
  test.skipIf(executable === null)(
    "only the operator's NATS user can request the status or a backup, and subscribe to the replies",
    async () => {
      const { log, as } = await clusterUnder(EXAMPLE, executable);
      await eventually(async () => expect((await clusterStatus(as("admin"))).state).toBe("healthy"));
      const file = join(await testFolder(), "backup");
      expect(await backup(file, as("admin"))).toMatchObject({ cluster: "graft" });
      for (const user of ["client", "n1"]) {
        await expect(backup(file, as(user))).rejects.toMatchObject(NO_BACKUP);
        await expect(clusterStatus(as(user))).rejects.toMatchObject({ code: "NATS_REFUSED" });
        const link = await connectNats(as(user));
        onTestFinished(() => link.close());
        const refusal = new Promise((resolve) => link.subscribe("graft-operator.graft.>", () => undefined, resolve));
        expect(await refusal).toMatch(/Permissions Violation for Subscription/);
        const denial = new Promise((resolve) => link.watch({ onPublicationRefused: resolve }));
        link.publish("graft.graft.operator.status", new Uint8Array(), link.newInbox());
        expect(await denial).toBe("graft.graft.operator.status");
      }
      expect(log).toEqual([]);
    },
  );

  test.skipIf(executable === null)(
    "nodes that may not receive the operator's requests still serve clients, and each logs the refusal once",
    async () => {
      const { log, as } = await clusterUnder(exampleWithout(".operator.*"), executable);
      const { client, close } = await connectKv(as("client"));
      onTestFinished(close);
      await client.put("k", Buffer.from("v"));
      expect(await client.get("k")).toMatchObject({ key: "k" });
      expect((await clusterStatus(as("admin"))).state).toBe("noCluster");
      const noAnswer = { code: "BACKUP_FAILED", values: { reason: "noAnswer" } };
      await expect(backup(join(await testFolder(), "backup"), as("admin"))).rejects.toMatchObject(noAnswer);
      const nodesThatLogged = (text: string) => log.filter(({ msg }) => msg.includes(text)).map(({ node }) => node);
      expect(nodesThatLogged("does not let this node receive operator requests").sort()).toEqual(["n1", "n2", "n3"]);
      expect(log).toHaveLength(3);
    },
  );
});
