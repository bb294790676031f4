/**
 * `graft-kv`: reads and writes the key-value machine of a running cluster. Law: this file only connects `cli/` to the process
 * it runs in; it decides nothing.
 */
import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { connectKv } from "../../lib/client/connect.ts";
import { runKvCommand } from "../commands/kv.ts";
import { exitWith, thisProcess } from "../this-process.ts";

void runKvCommand({
  ...thisProcess,
  readFile: (path) => (path === "-" ? buffer(process.stdin) : readFile(path)),
  connect: (target) => connectKv({ ...target, name: "graft-kv" }),
}).then(exitWith);
