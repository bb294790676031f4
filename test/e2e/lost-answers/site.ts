/** A cluster on a real nats-server, whose user `caller` connects through a `ProxyLink` and can lose its permissions. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { connect } from "../../../src/lib/client/connect.ts";
import { connectMembers } from "../../../src/lib/client/session/connect.ts";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import { startNode } from "../../../src/lib/node/start-node.ts";
import { connectOperator } from "../../../src/lib/operations/manage/operator.ts";
import { eventually } from "../../support/eventually.ts";
import { STEADY } from "../../support/live-cluster.ts";
import { leaseHolder } from "../own-cluster.ts";
import { ProxyLink } from "./proxy-link.ts";

export interface Denied {
  readonly publish?: readonly string[];
  readonly subscribe?: readonly string[];
}

export type Site = Awaited<ReturnType<typeof startSite>>;

/** The user `reload<number>` shows when the server has loaded this text. */
function users(reloads: number, { publish = ["none"], subscribe = ["none"] }: Denied): string {
  const permissions = JSON.stringify({ publish: { deny: publish }, subscribe: { deny: subscribe } });
  return `authorization { users: [
    { user: admin, password: pw }
    { user: reload${reloads}, password: pw }
    { user: caller, password: pw, permissions: ${permissions} }
  ] }\n`;
}

export async function startSite(size: number, onEnd: (cleanUp: () => unknown) => void) {
  const closedAtEnd = <T extends { close(): unknown }>(opened: T): T => {
    onEnd(() => opened.close());
    return opened;
  };
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  onEnd(() => rm(folder, { recursive: true, force: true }));
  let reloads = 0;
  await writeFile(join(folder, "users.conf"), users(reloads, {}));
  // The server's own file is in a sibling of this folder, and `include` takes only a relative path.
  const server = closedAtEnd(await startNatsServer({ configuration: `include "../${basename(folder)}/users.conf"\n` }));
  const login = (user: string, servers = server.url) => ({ servers, user, pass: "pw" });

  async function start(id: string, user: string, link: ProxyLink, how: { size: number } | { join: true }) {
    const formation = "size" in how ? { cluster: { name: "zy", ...how } } : { cluster: { name: "zy" }, ...how };
    const own = { ...formation, dataDir: join(folder, id), nats: login(user, link.url) };
    const node = closedAtEnd(await startNode({ ...own, thread: "same", timing: STEADY, logLevel: "silent" }));
    node.on("error", () => {}); // A removed node stops with NODE_REMOVED.
    return node;
  }

  const links = await Promise.all(
    Array.from({ length: size }, async () => closedAtEnd(await ProxyLink.to(server.port))),
  );
  const nodes = await Promise.all(links.map((link, at) => start(`n${at + 1}`, "admin", link, { size })));
  await leaseHolder(nodes);
  const admin = { ...login("admin"), cluster: "zy", name: "admin", callTimeoutMs: 30_000 };
  const link = closedAtEnd(await ProxyLink.to(server.port));
  return {
    nodes,
    link,
    closedAtEnd,
    caller: { ...login("caller", link.url), cluster: "zy", name: "caller", callTimeoutMs: 6000 },
    graft: closedAtEnd(await connect({ ...admin, ttlMs: 60_000 })),
    operator: closedAtEnd(await connectOperator(admin)),
    members: closedAtEnd(await connectMembers(admin)).client,
    joinAsCaller: (id: string) => start(id, "caller", link, { join: true }),

    /** Reloads the server, so that these subjects, and no others, are forbidden to the caller. */
    async deny(denied: Denied) {
      reloads += 1;
      await writeFile(join(folder, "users.conf"), users(reloads, denied));
      process.kill(server.pid, "SIGHUP");
      await eventually(async () => (await connectNats({ ...login(`reload${reloads}`), name: "reload" })).close());
    },

    /** Cuts the leader off for good, which is all that the others see of a crash. */
    async killLeader() {
      const leader = await eventually(() => {
        const at = nodes.findIndex(({ id, leader }) => id === leader);
        if (at === -1) throw new Error("no node leads");
        return at;
      });
      links[leader].close();
    },
  };
}
