// Part of check-client.mjs: a cluster of one node, on a nats-server that requires TLS.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { ROOT, withScratchFolder } from "./project.mjs";

export const missingTlsTools = () => ["openssl", "nats-server"].filter((tool) => spawnSync(tool, ["--help"]).error);

function writeCertificates(folder) {
  const openssl = (line) => execFileSync("openssl", line.split(" "), { cwd: folder, stdio: "pipe" });
  writeFileSync(join(folder, "server.ext"), "subjectAltName=IP:127.0.0.1");
  openssl("req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -keyout ca.key -out ca.pem");
  openssl("req -newkey rsa:2048 -nodes -subj /CN=server -keyout server.key -out server.csr");
  openssl("x509 -req -CA ca.pem -CAkey ca.key -CAcreateserial -extfile server.ext -in server.csr -out server.pem");
}

function urlOf(server) {
  return new Promise((resolve, reject) => {
    server.on("close", (code) => reject(new Error(`nats-server exited with ${code}`)));
    createInterface({ input: server.stderr }).on("line", (line) => {
      const address = /client connections on (\S+)/.exec(line)?.[1];
      if (address !== undefined) resolve(`nats://${address}`);
    });
  });
}

/** Calls `work` with the server's URL and the file of its certificate authority. */
export const withTlsCluster = (work) =>
  withScratchFolder(async (folder) => {
    const { startNode } = await import(pathToFileURL(join(ROOT, "dist/index.js")).href);
    writeCertificates(folder);
    const flags = "--addr 127.0.0.1 --port -1 --tls --tlscert server.pem --tlskey server.key".split(" ");
    const server = spawn("nats-server", flags, { cwd: folder });
    const closed = once(server, "close");
    try {
      const caFile = join(folder, "ca.pem");
      const nats = { servers: await urlOf(server), tls: { caFile } };
      const node = await startNode({ cluster: { name: "graft", size: 1 }, nats, dataDir: join(folder, "n1") });
      await work(nats.servers, caFile).finally(() => node.close());
    } finally {
      server.kill();
      await closed;
    }
  });
