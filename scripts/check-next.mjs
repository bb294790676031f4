// Builds the routes of test/package/next with Next.js, and calls them in the standalone output. Run `npm run build`
// first. Only this check needs Next.js, so it is installed into a temporary project with the packed package.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { newProject, pack, step, TIMEOUT_MS } from "./packed.mjs";
import { ROOT } from "./project.mjs";

const NEXT = ["next@16.5.3", "react@19.3.1", "react-dom@19.3.1"];
const HOST = "127.0.0.1";

/** docs/reference/client-details.md gives these configurations. */
const APPLICATIONS = [
  { config: {}, routes: ["client", "main"] },
  { config: { serverExternalPackages: ["graft-ts"] }, routes: ["client", "main", "node"] },
];

function build(project, { config, routes }) {
  for (const name of ["app", ".next"]) rmSync(join(project, name), { recursive: true, force: true });
  for (const name of ["use-client.js", ...routes])
    cpSync(join(project, "next", name), join(project, "app", name), { recursive: true });
  const text = `export default ${JSON.stringify({ output: "standalone", ...config })};\n`;
  writeFileSync(join(project, "next.config.mjs"), text);
  const env = { ...process.env, NEXT_TELEMETRY_DISABLED: "1" };
  const options = { cwd: project, env, encoding: "utf8", timeout: TIMEOUT_MS };
  const { status, stdout, stderr } = spawnSync(process.execPath, ["node_modules/next/dist/bin/next", "build"], options);
  assert.equal(status, 0, stdout + stderr);
  assert.doesNotMatch(stdout + stderr, /warning/i);
}

/** The server of Next.js takes port 0 for its default port. */
async function freePort() {
  const server = createServer().listen(0, HOST);
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

async function callRoutes(output, routes, natsUrl) {
  const port = await freePort();
  const env = { ...process.env, HOSTNAME: HOST, PORT: port, NATS_URL: natsUrl, DATA_DIR: join(output, "data") };
  const options = { cwd: output, env, stdio: ["ignore", "pipe", "inherit"], timeout: TIMEOUT_MS };
  const server = spawn(process.execPath, ["server.js"], options);
  const exited = once(server, "exit");
  const ready = new Promise((resolve) => server.stdout.on("data", (text) => text.includes("Ready") && resolve()));
  try {
    await Promise.race([ready, exited]);
    for (const route of routes) {
      const response = await fetch(`http://${HOST}:${port}/${route}`);
      assert.equal(await response.text(), "it works", `The route ${route} has failed.`);
    }
  } finally {
    server.kill("SIGKILL");
    await exited;
  }
}

const { startCluster } = await import(pathToFileURL(join(ROOT, "dist/lab.js")).href);
const folder = mkdtempSync(join(tmpdir(), "graft-next-"));
const cluster = await startCluster({ size: 1 });
try {
  const project = join(folder, "project");
  step(`installing graft-ts ${NEXT.join(" ")}`);
  newProject(project, [pack(folder).path, ...NEXT]);
  const [natsUrl] = (await cluster.access()).nats.servers;
  for (const application of APPLICATIONS) {
    step(`the routes ${application.routes.join(", ")} with ${JSON.stringify(application.config)}`);
    build(project, application);
    // The output runs outside the project, so that Node cannot find a missing file in the project's node_modules.
    const output = mkdtempSync(join(folder, "output-"));
    cpSync(join(project, ".next/standalone"), output, { recursive: true, verbatimSymlinks: true });
    await callRoutes(output, application.routes, natsUrl);
  }
} finally {
  await cluster.close();
  rmSync(folder, { recursive: true, force: true });
}
