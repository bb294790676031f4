/**
 * Calls the whole public API with wrong arguments, as a JavaScript program may. Each call must be refused with a
 * GraftError that blames the argument, or, where `public-api.ts` tolerates the value, be answered. No call may
 * end in another exception.
 */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "nats";
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import * as graft from "../../src/index.ts";
import { within } from "../../src/lib/platform/deadline.ts";
import { sourcesUnder } from "../style/sources.ts";
import { settledLeader } from "../support/live-cluster.ts";
import { type Call, callsFor, type Parameter } from "./parameters.ts";
import { ANY_JSON, type Environment, NOT_PUBLIC, PUBLIC_API } from "./public-api.ts";

type Owner = keyof typeof PUBLIC_API;

/** The error codes that mean that an argument was wrong. */
const REFUSALS: readonly string[] = ["INVALID_OPTION", "UNKNOWN_NODE"];
const CONSTRUCTORS = ["GraftError", "KvClient"];
/** A call that takes this long is taken to hang. */
const PATIENCE_MS = 15_000;
const HANGS = "never settled";
const SOURCES = sourcesUnder("src");

const withoutNote = (name: string): string => name.replace(/ \(.*/, "");

const declaresClass = (source: string, name: string | null): boolean =>
  new RegExp(`export class ${name}[ <]`).test(source);

let environment: Environment;
let targets: Record<Owner, object>;
const opened: { close(): Promise<void> }[] = [];

async function kept<T extends { close(): Promise<void> }>(opening: Promise<T>): Promise<T> {
  const value = await opening;
  opened.unshift(value);
  return value;
}

beforeEach(async () => {
  if (opened.length > 0) return;
  const folder = mkdtempSync(join(tmpdir(), "graft-arguments-"));
  opened.unshift({ close: async () => rmSync(folder, { recursive: true, force: true }) });
  const quiet = { logLevel: "silent", record: true } as const;
  // The cluster gets a key, because the fault that corrupts messages is refused on a cluster without one.
  const clusterKeyFile = join(folder, "cluster.key");
  writeFileSync(clusterKeyFile, "ab".repeat(32), { mode: 0o600 });
  const cluster = await kept(graft.startCluster({ sites: { eu: 1 }, clusterKeyFile, ...quiet }));
  const servers = (await cluster.access()).nats.servers.join(",");
  // A function that reads its servers from NATS_URL must connect to this test's broker.
  vi.stubEnv("NATS_URL", servers);
  const access = { servers, name: "test", cluster: cluster.name };
  const node = (name: string) => ({
    id: "n1",
    cluster: { name, size: 1 },
    nats: { servers },
    dataDir: join(folder, name),
  });
  const commands = (await kept(graft.connectClient(access))).client;
  environment = { cluster, commands, servers, folder, connection: await kept(connect({ servers })) };
  const client = await cluster.connect();
  await cluster.connect({ name: "worker" });
  targets = {
    exports: graft,
    KvClient: (await kept(graft.connectKv(access))).client,
    Kv: client.kv,
    JsonKv: client.kv.json("json/", ANY_JSON),
    Locks: client.locks,
    Election: client.election("test"),
    Schedule: client.schedule("test", { everyMs: 60_000 }),
    Shards: client.shards("test", 2),
    Limits: client.limits,
    Graft: client,
    CommandClient: commands,
    MembersClient: (await kept(graft.connectMembers(access))).client,
    Operator: await kept(graft.connectOperator(access)),
    ClientConnection: await kept(graft.connectKv(access)),
    GraftNode: await kept(graft.startNode({ protocol: "graft", ...node("election") })),
    "RaftNode (worker)": await kept(graft.startNode({ ...node("worker"), ...quiet })),
    "RaftNode (same thread)": await kept(graft.startNode({ ...node("same"), ...quiet, thread: "same" })),
    LinkFaults: cluster.link("n1", null),
    ClusterNode: cluster.node("n1"),
    ClusterClient: cluster.client("worker"),
    ClusterSite: (await kept(graft.startCluster({ sites: { eu: 1, us: 1 }, ...quiet }))).site("eu"),
    BrokerFaults: cluster.broker,
    Cluster: cluster,
  };
  await settledLeader(cluster);
});

async function closeAll(): Promise<void> {
  vi.unstubAllEnvs();
  for (const each of opened.splice(0)) await within(each.close(), PATIENCE_MS).catch(() => undefined);
}

// A call that was wrongly accepted may have damaged a node, so after a failure the next test gets new nodes and
// clients.
afterEach(({ task }) => (task.result?.state === "fail" ? closeAll() : undefined));
afterAll(closeAll);

/**
 * Returns the names of an object's methods, without those that the source of their class marks
 * as internal or protected.
 */
function publicMethodsOf(target: object): string[] {
  const names = new Set<string>();
  for (let layer = target; layer !== null && layer !== Object.prototype; layer = Object.getPrototypeOf(layer)) {
    const className = Object.hasOwn(layer, "constructor") ? layer.constructor.name : null;
    const source = SOURCES.find(({ text }) => declaresClass(text, className))?.text ?? "";
    for (const name of Object.getOwnPropertyNames(layer)) {
      const isMethod = target === graft || typeof Object.getOwnPropertyDescriptor(layer, name)?.value === "function";
      const hidden = new RegExp(`(@internal\\s*\\*/|protected)\\s+(override )?(async )?${name}[(<]`);
      if (isMethod && name !== "constructor" && typeof Reflect.get(target, name) === "function" && !hidden.test(source))
        names.add(name);
    }
  }
  return [...names];
}

/** Makes one call, and closes whatever it has started. */
async function perform(owner: Owner, name: string, args: readonly unknown[]): Promise<void> {
  const target = targets[owner];
  const method = Reflect.get(target, name);
  const isConstructor = owner === "exports" && CONSTRUCTORS.includes(name);
  const answer: Partial<graft.LinkFaults & graft.Cluster> | undefined = await (isConstructor
    ? new method(...args)
    : method.apply(target, args));
  // `link` and `links` only select links. Their arguments are checked when a fault is injected.
  if (owner === "Cluster" && name.startsWith("link")) await answer?.drop?.(0);
  // An iterator checks its arguments when it is first read.
  if (["watch", "observe"].includes(name) && owner !== "Cluster")
    for await (const _ of answer as AsyncIterable<unknown>) break;
  if (owner === "exports" || name === "connect" || name === "mirror") await answer?.close?.();
}

/** Returns what is wrong with the outcome of a call, or null. */
async function problemWith(owner: Owner, name: string, { args, expected }: Call): Promise<string | null> {
  try {
    if ((await within(perform(owner, name, args), PATIENCE_MS)) === "late") return HANGS;
    return expected === "refused" ? "was accepted" : null;
  } catch (error) {
    if (!graft.isGraftError(error)) return `threw ${error instanceof Error ? error : typeof error}`;
    if (expected === "accepted" && error.code === "INVALID_OPTION") return `was refused: ${error.message}`;
    return expected === "refused" && !REFUSALS.includes(error.code) ? `failed with ${error.code}` : null;
  } finally {
    if (environment.cluster.faults.length > 0) await environment.cluster.heal();
  }
}

test("PUBLIC_API, the list of methods that are tested with wrong arguments, covers every class that the package exports", () => {
  const textOf = (file: string): string => SOURCES.find(({ path }) => path === file)?.text ?? "";
  const exported = ["src", "src/lab"].flatMap((folder) =>
    [...textOf(`${folder}/index.ts`).matchAll(/\{([^}]*)\} from "\.\/(.*?)"/g)].flatMap(([, names = "", file]) =>
      (names.match(/\w+/g) ?? []).filter((name) => declaresClass(textOf(`${folder}/${file}`), name)),
    ),
  );
  // A NodeHandle is only ever handed out as a ClusterNode, and a GraftError has no methods.
  const covered = [...Object.keys(PUBLIC_API).map(withoutNote), "NodeHandle", "GraftError"];
  expect(exported).toContain("Cluster");
  expect(exported.filter((name) => !covered.includes(name))).toEqual([]);
});

describe.each(Object.keys(PUBLIC_API) as Owner[])("%s", (owner) => {
  const rows: [string, readonly Parameter[] | ((environment: Environment) => readonly Parameter[])][] = Object.entries(
    PUBLIC_API[owner],
  );

  test("has no public method that is missing from the table PUBLIC_API", () => {
    const internal = NOT_PUBLIC[withoutNote(owner)] ?? [];
    const methods = publicMethodsOf(targets[owner]).filter((name) => !internal.includes(name));
    expect(new Set(rows.map(([row]) => withoutNote(row)))).toEqual(new Set(methods));
  });

  test.each(rows)("%s refuses each wrong argument with a GraftError", { timeout: 120_000 }, async (row, described) => {
    const parameters = typeof described === "function" ? described(environment) : described;
    const problems: string[] = [];
    for (const call of callsFor(parameters)) {
      const problem = await problemWith(owner, withoutNote(row), call);
      if (problem !== null) problems.push(`${call.label}: ${problem}`);
      if (problem === HANGS) break;
    }
    expect(problems).toEqual([]);
  });
});
