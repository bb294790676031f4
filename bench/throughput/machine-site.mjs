// Prepares three nodes with a typed state machine, for the benchmarks that are scripts of their own.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { scratch, startNatsServer } from "./processes.mjs";

/**
 * Starts nats-server. `dist` is the folder of the release, and `definition` the source of the argument of
 * `defineMachine`, which may use `imports`. In the result, `entry` is the URL of the release's library, and the
 * processes in `children` end with this one.
 */
export async function machineSite(dist, definition, imports = "") {
  const { folder, children } = scratch("graft-typed-");
  const servers = await startNatsServer(children);
  const entry = pathToFileURL(resolve(dist, "index.js")).href;
  const module = join(folder, "machine.mjs");
  writeFileSync(
    module,
    `import { defineMachine } from "${entry}"; ${imports}\nexport default defineMachine(${definition});`,
  );

  async function startNode(id) {
    const flags = ["--size", "3", "--nats", servers, "--election-timeout", "3s-4s", "--state-machine", module];
    const args = [resolve(dist, "graft.js"), "node", "--data", join(folder, id), "--lang", "en", ...flags];
    const node = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "ignore"] });
    children.push(node);
    for (let output = ""; !output.includes(`${id} started`); ) output += await once(node.stdout, "data");
    node.stdout.resume();
    return node;
  }

  return { servers, entry, children, startNode };
}
