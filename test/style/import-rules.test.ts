/** The import rules of docs/internals/architecture.md. Imports of types count too. */
import { describe, expect, test } from "vitest";
import { importsOf, isGenerated, type Source, sourcesUnder } from "./sources.ts";

const within = (path: string, ...places: string[]) => places.some((place) => path.startsWith(place));

const lib = (...names: string[]) => names.map((name) => `src/lib/${name}`);

/** The layers of src/lib, from the highest to the lowest. */
const LAYERS = [
  "node",
  "operations",
  "client",
  "storage",
  "service",
  "store",
  "nats",
  "wire",
  "service/ports",
  "raft",
  "platform",
  "limit-errors.ts",
  "errors.ts",
  "given-value.ts",
  "thrown-value.ts",
];

/** Returns the place in `layers` of the longest one that holds `path`, or -1. */
function layerIn(layers: readonly string[], folder: string, path: string): number {
  const holding = layers.filter((layer) => within(`${path}/`, `${folder}${layer}/`));
  return layers.indexOf(holding.sort((one, other) => other.length - one.length)[0]);
}

const layerOf = (path: string) => layerIn(LAYERS, "src/lib/", path);

const SERVICE = "src/lib/service/";
const SERVICE_LAYERS = [
  "service.ts",
  "admission.ts",
  "typed-machine/cluster",
  "requests",
  "memory",
  "apply",
  "typed-machine",
  "typed-machine/state",
  "ports",
];

const serviceLayerOf = (path: string) => layerIn(SERVICE_LAYERS, SERVICE, path);

/** The only files of the service that a client may load. */
const SHARED_WITH_CLIENTS = [
  "ports/",
  "typed-machine/definition.ts",
  "typed-machine/format.ts",
  "typed-machine/state/json.ts",
];

const LAB_LAYERS = [
  "index.ts",
  "console",
  "dashboard",
  "chaos",
  "timing",
  "simulator",
  "scenario",
  "cluster",
  "workload",
  "broker",
  "faults",
  "checkers",
  "rng.ts",
];

const labLayerOf = (path: string) => LAB_LAYERS.indexOf(path.split("/")[2] ?? "");

const SIMULATOR = "src/lab/simulator/";
const SIMULATOR_LAYERS = ["application", "search", "scenario", "workloads", "faults", "environment", "model"];

const simulatorLayerOf = (path: string) => SIMULATOR_LAYERS.indexOf(path.split("/")[3] ?? "");

const CLI_LAYERS = [
  "bin",
  "main.ts",
  "subcommands.ts",
  "commands",
  "framework",
  "terminal",
  "environment.ts",
  "args",
  "inherited",
  "svg.ts",
];

const cliLayerOf = (path: string) => CLI_LAYERS.indexOf(path.split("/")[2] ?? "");

/** The other commands that a command may import. Each file that lies directly in `commands` is a command too. */
const COMMAND_IMPORTS: Record<string, string[]> = {
  scenario: ["cluster", "simulate"],
  schedule: ["lock"],
  machine: ["backup"],
};

const commandOf = (path: string) => /^src\/cli\/commands\/([^/]+)/.exec(path)?.[1];

function importsOtherCommand(from: string, to: string): boolean {
  const own = commandOf(from);
  const other = commandOf(to);
  if (own === undefined || other === undefined) return false;
  return own !== other && !COMMAND_IMPORTS[own]?.includes(other);
}

const CLIENT = "src/lib/client/";
const CLIENT_LAYERS = [
  "connect.ts",
  "graft.ts",
  "jobs",
  "kv",
  "claims",
  "watch",
  "limits.ts",
  "machine.ts",
  "ping.ts",
  "live-queries",
  "context.ts",
  "monitor",
  "watch-stream",
  "lease",
  "calls",
  "session",
  "values",
  "simulation-seam.ts",
];

const clientLayerOf = (path: string) => CLIENT_LAYERS.indexOf(path.split("/")[3] ?? "");

const DRIVER = "src/lib/raft/driver/";
const DRIVER_LAYERS = [
  "driver.ts",
  "driver-parts.ts",
  "inbox.ts",
  "shared-appends.ts",
  "sleep-watch.ts",
  "slow-votes.ts",
  "report.ts",
  "members-report.ts",
  "handovers",
  "driver-deps.ts",
  "disk-space.ts",
  "leadership-offers.ts",
  "persist.ts",
  "snapshots",
  "driver-errors.ts",
];

const driverLayerOf = (path: string) => DRIVER_LAYERS.indexOf(path.split("/")[4] ?? "");

/** The work of a claim receives a fenced `Kv`, so this file names that type. */
const isClientException = (from: string, to: string) =>
  from === `${CLIENT}claims/work.ts` && to === `${CLIENT}kv/kv.ts`;

const isSharedWithClients = (path: string) => within(path, ...SHARED_WITH_CLIENTS.map((name) => SERVICE + name));

/** Each rule returns true if `from` must not import the file `to`. */
const FILE_RULES: Record<string, (from: string, to: string) => boolean> = {
  "the library imports only the library": (from, to) =>
    within(from, "src/lib/", "workers/raft-node.ts") && !within(to, "src/lib/"),
  "the lab does not import the commands": (from, to) =>
    within(from, "src/lab/", "workers/", "src/index.ts") && within(to, "src/cli/"),
  "only benchmarks import benchmarks, apart from the row of graft bench": (from, to) =>
    !within(from, "bench/") &&
    within(to, "bench/") &&
    !(from === "src/cli/subcommands.ts" && to === "bench/subcommand.ts"),
  "messages import neither the lab nor the commands": (from, to) =>
    within(from, "src/i18n/") && !within(to, "src/i18n/", "src/lib/"),
  "a folder of the library imports only the folders below it": (from, to) =>
    within(from, "src/lib/") && within(to, "src/lib/") && layerOf(to) < layerOf(from),
  "a folder of the lab imports only the folders below it": (from, to) =>
    within(from, "src/lab/") && within(to, "src/lab/") && labLayerOf(to) < labLayerOf(from),
  "a folder of the simulator imports only the folders below it": (from, to) =>
    within(from, SIMULATOR) && within(to, SIMULATOR) && simulatorLayerOf(to) < simulatorLayerOf(from),
  "a folder of the command line imports only the folders below it": (from, to) =>
    within(from, "src/cli/") && within(to, "src/cli/") && cliLayerOf(to) < cliLayerOf(from),
  "a command imports no other command": importsOtherCommand,
  "the core imports nothing": (from, to) => within(from, ...lib("raft/core/")) && !within(to, ...lib("raft/core/")),
  "ports import only the core and the platform": (from, to) =>
    within(from, ...lib("raft/ports/")) && !within(to, ...lib("raft/ports/", "raft/core/", "platform/", "errors.ts")),
  "a client loads nothing of a node": (from, to) =>
    (within(from, ...lib("client/", "store/keys/")) || isSharedWithClients(from)) &&
    within(to, ...lib("raft/driver/", "storage/", "service/")) &&
    !isSharedWithClients(to),
  "a folder of the service imports only the folders below it": (from, to) =>
    within(from, SERVICE) && within(to, SERVICE) && serviceLayerOf(to) < serviceLayerOf(from),
  "a folder of the driver imports only the folders below it": (from, to) =>
    within(from, DRIVER) && within(to, DRIVER) && driverLayerOf(to) < driverLayerOf(from),
  "a folder of the client imports only the folders below it": (from, to) =>
    within(from, CLIENT) &&
    within(to, CLIENT) &&
    clientLayerOf(to) < clientLayerOf(from) &&
    !isClientException(from, to),
  "only node/ assembles a node": (from, to) =>
    within(from, "src/lib/") && !within(from, ...lib("node/")) && within(to, ...lib("raft/driver/driver.ts")),
};

/** For each npm dependency, the folders that may import it. Keeping it in one place makes it easy to replace. */
const PACKAGES: Record<string, string[]> = {
  nats: lib("nats/"),
  protobufjs: lib("wire/"),
  long: lib("wire/generated/"),
  croner: lib("client/jobs/cron/ticks.ts"),
  "prom-client": lib("operations/probes/prometheus.ts"),
  piscina: ["src/lab/simulator/"],
  comlink: [...lib("node/"), "src/lab/cluster/", "workers/"],
  pino: [...lib("node/"), "workers/"],
  "pino-std-serializers": lib("node/json-log.ts"),
  uplot: ["src/lab/dashboard/page/"],
  "string-width": ["src/i18n/"],
  "@exodus/bytes": lib("platform/text-file.ts"),
};

function packageProblem(from: string, specifier: string): string | null {
  if (specifier.startsWith("node:"))
    return within(from, ...lib("raft/core/", "raft/ports/")) ? "no platform here" : null;
  if (specifier.startsWith("nats/") && from !== "src/lib/nats/adapter.ts")
    return "only the adapter knows the internals";
  const name = specifier.split("/", specifier.startsWith("@") ? 2 : 1).join("/");
  return within(from, ...(PACKAGES[name] ?? [])) ? null : `${name} belongs elsewhere`;
}

const violations = (sources: readonly Source[]): string[] =>
  sources.flatMap((source) =>
    importsOf(source).flatMap(({ specifier, target }) => {
      const problem =
        target === null
          ? packageProblem(source.path, specifier)
          : Object.keys(FILE_RULES).find((rule) => FILE_RULES[rule]?.(source.path, target));
      return problem ? [`${source.path} imports ${target ?? specifier}: ${problem}`] : [];
    }),
  );

/** Returns one cycle for each import that closes one in a depth-first search. */
function cycles(sources: readonly Source[]): string[] {
  const targets = new Map(
    sources.map((source) => [source.path, importsOf(source).flatMap(({ target }) => target ?? [])]),
  );
  const done = new Set<string>();
  const visit = (path: string, trail: string[]): string[] => {
    if (trail.includes(path)) return [[...trail.slice(trail.indexOf(path)), path].join(" -> ")];
    if (done.has(path)) return [];
    done.add(path);
    return (targets.get(path) ?? []).flatMap((target) => visit(target, [...trail, path]));
  };
  return [...targets.keys()].flatMap((path) => visit(path, []));
}

describe("the source", () => {
  const sources = sourcesUnder("src", "workers");

  test("obeys the rules on which folder may import which", () => {
    expect(violations(sources)).toEqual([]);
  });

  test("has no folder in src/lib, its client, its service or its driver that is missing from the lists of layers", () => {
    expect(sources.filter(({ path }) => within(path, "src/lib/") && layerOf(path) < 0)).toEqual([]);
    expect(sources.filter(({ path }) => within(path, CLIENT) && clientLayerOf(path) < 0)).toEqual([]);
    expect(sources.filter(({ path }) => within(path, SERVICE) && serviceLayerOf(path) < 0)).toEqual([]);
    expect(sources.filter(({ path }) => within(path, DRIVER) && driverLayerOf(path) < 0)).toEqual([]);
  });

  test("has no folder in src/lab or src/lab/simulator that is missing from the lists of layers", () => {
    const paths = sources.map(({ path }) => path);
    expect(paths.filter((path) => within(path, "src/lab/") && labLayerOf(path) < 0)).toEqual([]);
    expect(paths.filter((path) => within(path, SIMULATOR) && simulatorLayerOf(path) < 0)).toEqual([]);
  });

  test("has no folder in src/cli that is missing from the list of layers", () => {
    const paths = sources.map(({ path }) => path);
    expect(paths.filter((path) => within(path, "src/cli/") && cliLayerOf(path) < 0)).toEqual([]);
  });

  test("of raft names nothing of the service, apart from the formats of the feature levels", () => {
    const service = /\b(sessions?|namespaces?|admission|coordinator|typed|the service|built-in store)\b/i;
    const raft = sources.filter(({ path }) => within(path, "src/lib/raft/") && !path.endsWith("/feature-level.ts"));
    expect(raft.filter(({ text }) => service.test(text)).map(({ path }) => path)).toEqual([]);
  });

  test("has no import cycle", () => {
    expect(cycles([...sources, ...sourcesUnder("bench")])).toEqual([]);
  });

  test("has at most two files directly in src, and four folders", () => {
    const tops = sources.filter(({ path }) => within(path, "src/")).map(({ path }) => path.split("/")[1] ?? "");
    expect(tops.filter((name) => name.endsWith(".ts")).length).toBeLessThanOrEqual(2);
    expect([...new Set(tops.filter((name) => !name.endsWith(".ts")))]).toEqual(["cli", "i18n", "lab", "lib"]);
  });

  test("has no import statement that the parser of these tests fails to find", () => {
    const overlooked = sources.filter(
      (source) =>
        !isGenerated(source) &&
        importsOf(source).length < [...source.text.matchAll(/^(import|export|\}).*\bfrom "/gm)].length,
    );
    expect(overlooked.map(({ path }) => path)).toEqual([]);
  });
});

describe("the import checks", () => {
  test.each([
    ["src/lib/node/x.ts", 'import type { X } from "../../lab/cluster/cluster.ts";', "only the library"],
    ["workers/raft-node.ts", 'import "../src/lab/faults/fault-ports.ts";', "only the library"],
    ["src/lab/x.ts", 'const x = await import("../cli/main.ts");', "not import the commands"],
    ["src/lab/faults/x.ts", 'import type { X } from "../scenario/language/syntax.ts";', "a folder of the lab"],
    ["src/lab/simulator/faults/x.ts", 'import type { X } from "../search/verdict.ts";', "a folder of the simulator"],
    ["src/cli/args/x.ts", 'import type { X } from "../framework/command.ts";', "a folder of the command line"],
    ["src/cli/framework/x.ts", 'import "../commands/kv/arguments.ts";', "a folder of the command line"],
    ["src/cli/commands/lock/x.ts", 'import "../schedule/names.ts";', "no other command"],
    ["src/cli/commands/x.ts", 'import "./dashboard.ts";', "no other command"],
    ["src/i18n/x.ts", 'import "../lab/y.ts";', "messages import neither"],
    ["src/lib/raft/core/x.ts", 'import type { X } from "../ports/storage.ts";', "imports nothing"],
    ["src/lib/raft/core/x.ts", 'import { randomInt } from "node:crypto";', "no platform"],
    ["src/lib/raft/ports/x.ts", 'export * from "../driver/inbox.ts";', "ports import only"],
    ["src/lib/raft/driver/x.ts", 'import {\n  x,\n} from "../../wire/codec.ts";', "only the folders below"],
    ["src/lib/raft/driver/x.ts", 'import "../../service/ports/store.ts";', "a folder of the library"],
    ["src/lib/raft/driver/snapshots/x.ts", 'import "../persist.ts";', "a folder of the driver"],
    ["src/lib/service/apply/x.ts", 'import "../typed-machine/cluster/command-gate.ts";', "a folder of the service"],
    ["src/lib/store/x.ts", 'import "../service/apply/sessions.ts";', "a folder of the library"],
    ["src/lib/platform/x.ts", 'import "../raft/core/types.ts";', "a folder of the library"],
    ["src/lib/client/connect.ts", 'import "../service/typed-machine/typed-machine.ts";', "a client loads nothing"],
    ["src/lib/store/x.ts", 'import "../client/graft.ts";', "only the folders below"],
    ["src/lib/client/watch/x.ts", 'import "../claims/claim.ts";', "a folder of the client"],
    ["src/lib/client/claims/x.ts", 'import type { Kv } from "../kv/kv.ts";', "a folder of the client"],
    ["src/lib/client/connect.ts", 'import "../storage/wal.ts";', "a client loads nothing"],
    ["src/lib/operations/x.ts", 'import "../raft/driver/driver.ts";', "assemble"],
    ["src/cli/x.ts", 'import { connect } from "nats";', "nats belongs elsewhere"],
    ["src/lib/nats/x.ts", 'import "nats/lib/src/connect.js";', "only the adapter"],
    ["src/cli/x.ts", 'import x from "left-pad";', "left-pad belongs elsewhere"],
  ])("report a forbidden import in the file %s: %s", (path, text, problem) => {
    expect(violations([{ path, text }])).toEqual([expect.stringContaining(problem)]);
  });

  test("find a cycle between two files that import each other", () => {
    const a = { path: "a.ts", text: 'import "./b.ts";' };
    const b = { path: "b.ts", text: 'import type { A } from "./a.ts";' };
    expect(cycles([a, b])).toEqual(["a.ts -> b.ts -> a.ts"]);
  });
});
