/** Schedules and shards of the current client, on a cluster of a released version. */
import { expect, onTestFinished, test } from "vitest";
import { Program } from "../support/program.ts";
import { releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";

test.skipIf(releasedMissing)(`schedules and shards work on a cluster of version 0.3.0${releasedSkipNote}`, async () => {
  const cluster = await (await releasedLibrary("0.3.0")).startCluster({ size: 1, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const env = { NATS_URL: (await cluster.access()).nats.servers.join(), EVERY_MS: "200" };
  const cron = new Program("examples/cron.js", [], env);
  const replicas = [1, 2].map(() => new Program("examples/shards.js", [], env));
  await expect.poll(() => new Set(cron.lines).size).toBeGreaterThan(2);
  await expect.poll(() => replicas.map(({ lines }) => lines.at(-1)?.split(" ").at(-1))).toEqual(["15", "15"]);
});
