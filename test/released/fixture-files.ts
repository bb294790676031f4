/** Reads the fixtures of a release, and sends their recorded requests to a cluster of the current code. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { connect } from "nats";
import { onTestFinished } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import { createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";

export interface Exchange {
  readonly request: string;
  readonly response: string;
}

interface OkResponse {
  readonly index: number;
  readonly result: string;
}

/** The releases that have feature level 4. */
export const LEVEL_4_RELEASES: readonly string[] = releasesSince("0.16.0");

/** The fixtures of the only release that could both hold a typed state machine at level 3, and raise it. */
export const MACHINE_HELD_AT_LEVEL_3 = "0.16.0/typed-level-3";

/** The fixtures of typed state machines at feature level 3. */
export const MACHINES_WITH_COMMANDS: readonly string[] = ["0.15.0/typed", MACHINE_HELD_AT_LEVEL_3];

export function fixturesOf<Manifest>(version: string) {
  const root = join(import.meta.dirname, "fixtures", version);
  const manifest: Manifest = JSON.parse(readFileSync(join(root, "manifest.json"), "utf8"));
  const unzipped = (...path: string[]): Buffer => gunzipSync(readFileSync(join(root, ...path)));

  /**
   * Unpacks the data folder of node `id` into a temporary folder that is removed after the test, and returns its path.
   */
  async function dataFolderOf(id: string): Promise<string> {
    const folder = join(await testFolder(), id);
    mkdirSync(folder, { recursive: true });
    for (const file of readdirSync(join(root, id)))
      writeFileSync(join(folder, basename(file, ".gz")), unzipped(id, file));
    return folder;
  }

  return { manifest, unzipped, dataFolderOf };
}

export function okResponse(bytes: Uint8Array): OkResponse {
  const decoded = createClientCodec().decodeResponse(bytes);
  if (!decoded.ok || decoded.response.type !== "ok") throw new Error(`not a result: ${JSON.stringify(decoded)}`);
  return { index: decoded.response.index, result: toHex(decoded.response.result) };
}

/** Returns a function that sends a request in hex to the cluster `fixture`. */
export async function rawClient(
  servers: string,
  namespace = "default",
): Promise<(subject: "propose" | "read", exchange: Exchange) => Promise<OkResponse>> {
  const [inboxPrefix, root] =
    namespace === "default"
      ? ["_INBOX", "graft.fixture"]
      : [`graft-ns.fixture.${namespace}`, `graft.fixture.ns.${namespace}`];
  const nats = await connect({ servers, inboxPrefix });
  onTestFinished(() => nats.close());
  return async (subject, { request }) =>
    okResponse((await nats.request(`${root}.${subject}`, fromHex(request), { timeout: 5_000 })).data);
}
