/**
 * Three routed nats-servers with the permissions of examples/nats-server.conf. The leader's server freezes
 * without closing its sockets, and the same node leads again from another server while its old subscriptions are
 * still in the queue group.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, nkeyAuthenticator } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { newFormation } from "../../src/lab/cluster/formation.ts";
import { connectKv, connectMembers } from "../../src/lib/client/session/connect.ts";
import { openNode } from "../../src/lib/node/open-node.ts";
import { DEFAULT_TIMING } from "../../src/lib/raft/core/types.ts";
import { createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { SAMPLED_SERVERS } from "../conformance/servers.ts";
import { EXAMPLE, withNewKeys } from "../support/nats-keys.ts";
import { ServerCluster } from "./server-routes.ts";

const NODES = ["n1", "n2", "n3"];
const REQUEST_OPTIONS = { timeout: 30_000 };
const CALLS = 40;

const nothing = (): void => {};
const QUIET = { debug: nothing, info: nothing, warn: nothing, error: nothing };
const codec = createClientCodec();

/** Starts one node on each server. n1 has the highest priority, so it leads whenever it can. */
async function startNodes(nats: ServerCluster, folder: string) {
  const nodes = await Promise.all(
    NODES.map((nodeId, i) =>
      openNode({
        nodeId,
        clusterName: "graft",
        folder: join(folder, nodeId),
        natsServers: [nats.urls[i] ?? ""],
        security: { nkeyFile: join(folder, "{node}.nk") },
        timing: DEFAULT_TIMING,
        snapshotEvery: 100_000,
        priority: nodeId === "n1" ? 1 : 0,
        log: QUIET,
        observer: { onLease: nothing, onAnnounce: nothing, onStopped: nothing },
      }),
    ),
  );
  onTestFinished(async () => void (await Promise.all(nodes.map((node) => node.close()))));
  const opened = nodes.map(
    ({ identity, formation, latest }) =>
      [identity.nodeId, { incarnation: identity.incarnation, formation, latest }] as const,
  );
  const formation = newFormation(new Map(opened), { leaseMs: 0, featureLevel: 4 }, "f".repeat(32));
  await Promise.all(nodes.map((node) => node.form(formation)));
  return Promise.all(nodes.map((node) => node.start()));
}

describe("when the leader's NATS server freezes", () => {
  for (const kind of SAMPLED_SERVERS)
    test.skipIf(kind.missing)(
      `every request is still answered after the leader has moved to another server, on ${kind.name}`,
      { timeout: 120_000 },
      async () => {
        const folder = mkdtempSync(join(tmpdir(), "graft-freeze-"));
        onTestFinished(() => rmSync(folder, { recursive: true }));
        const nats = await ServerCluster.start(kind.executable ?? "", 3, withNewKeys(EXAMPLE, folder));
        onTestFinished(() => nats.close());
        await expect.poll(() => nats.isJoined()).toBe(true);
        const [n1] = await startNodes(nats, folder);
        await expect.poll(() => n1?.report().role).toBe("leader");
        const servers = [nats.urls[2] ?? ""];
        const access = { servers, name: "test", cluster: "graft", callTimeoutMs: 30_000 };
        const kv = await connectKv({ ...access, nkeyFile: join(folder, "client.nk") });
        onTestFinished(kv.close);
        await kv.client.put("before", Buffer.from("1"));

        nats.servers[0]?.freeze();
        await expect.poll(() => n1?.report().traffic.reconnects).toBeGreaterThan(0);
        await expect.poll(() => n1?.report().role).toBe("leader");

        // A client that sends each request once gets an answer to every one, although the frozen
        // server receives some of them.
        const authenticator = nkeyAuthenticator(readFileSync(join(folder, "client.nk")));
        const raw = await connect({ servers, authenticator });
        onTestFinished(() => raw.close());
        const register = codec.encodeRequest({ type: "register" });
        const read = codec.encodeRequest({ type: "read", consistency: "stale", query: new Uint8Array() });
        for (const subject of ["propose", "propose.n1", "read", "read.n1"]) {
          const request = () =>
            raw.request(`graft.graft.${subject}`, subject.startsWith("read") ? read : register, REQUEST_OPTIONS);
          const answers = await Promise.all(Array.from({ length: CALLS }, request));
          expect(answers.map(({ data }) => codec.decodeResponse(data))).toContainEqual({
            ok: true,
            response: expect.objectContaining({ code: "UNCERTAIN", mayHaveExecuted: true }),
          });
        }

        // A client with a session retries by itself, and each command is executed once.
        for (let call = 0; call < CALLS; call++) await kv.client.put(`key${call}`, Buffer.from("1"));
        const { items } = await kv.client.list({ prefix: "key", after: "", consistency: "linearizable" });
        expect(items).toHaveLength(CALLS);

        // Membership requests and NATS service pings must be answered too. Their subjects have no queue group.
        const admin = await connectMembers({ ...access, nkeyFile: join(folder, "admin.nk") });
        onTestFinished(admin.close);
        for (let call = 0; call < 10; call++) {
          expect((await admin.client.list()).members).toHaveLength(3);
          expect((await raw.request("$SRV.PING.graft-graft.n1", "", REQUEST_OPTIONS)).json()).toMatchObject({
            id: "n1",
          });
        }
      },
    );
});
