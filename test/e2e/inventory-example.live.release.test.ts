/** `examples/inventory.ts` as a process of its own. It is built first, as docs/testing.md shows for Node.js 20. */
import { mkdir, symlink } from "node:fs/promises";
import { join, relative } from "node:path";
import { build } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { ROOT } from "../docs/pages.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { Program } from "../support/program.ts";

test("inventory.ts loads, pages, sells and expires although the leader crashes during the load", async () => {
  const folder = await testFolder();
  await mkdir(join(folder, "node_modules"));
  await symlink(ROOT, join(folder, "node_modules/graft-ts"), "junction");
  await build({
    entryPoints: ["inventory.ts", "inventory-machine.ts"].map((name) => join(ROOT, "examples", name)),
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
    tsconfigRaw: "{}",
    outdir: folder,
    outExtension: { ".js": ".mjs" },
  });
  const stateMachine = join(folder, "inventory-machine.mjs");
  const cluster = await startCluster({ size: 3, stateMachine, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  const NATS_URL = (await cluster.access()).nats.servers.join();
  const program = new Program(relative(ROOT, join(folder, "inventory.mjs")), [], { NATS_URL });

  await program.shows("loaded 20000 items");
  await cluster.node(await cluster.waitForLeader()).crash();
  expect(program.lines).not.toContain("loaded 100000 items");
  expect(await program.exited).toBe(0);
  expect(program.lines.slice(4)).toEqual([
    "loaded 100000 items",
    "6000 items are low in stock",
    "bought 3: true",
    "cannot reserve 50, only 37 left",
    "sku-99: 90 left",
    "sku-99: 99 left",
  ]);
}, 120_000);
