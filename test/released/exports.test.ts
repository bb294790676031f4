/**
 * No name that a released version exports may be lost. Types do not exist at run time, so they are looked up in
 * the API report, which `npm run check:api` keeps equal to the code.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { fixtureFolderOf, releasesSince } from "../../scripts/releases.mjs";
import * as client from "../../src/client.ts";
import * as graft from "../../src/index.ts";
import * as lab from "../../src/lab/index.ts";
import { errorCodeType, exportedTypes } from "./api-report.mjs";

const words = (text: string): string[] => text.trim().split(/\s+/);

/** The functions, classes and constants that release 0.1.0 exports. */
const VALUES = words(`
  DEFAULT_TIMING GraftError KvClient connectClient connectKv connectMembers isGraftError runChaos startCluster
  startNode
`);

const TYPES = words(`
  ActiveFault BrokerFaults CasOutcome Cause ChaosLevel ChaosOptions ChaosReport ChaosViolation ClientConnection
  ClientConnectionOptions ClockTrouble Cluster ClusterEvent ClusterNode ClusterOptions CommandClient Consistency
  DiskFault DiskTrouble Duration ElectedNode ErrorCode ErrorValues Expectation Fault FaultOptions Filter FormationWait
  GraftNode GraftNodeEvents GraftNodeOptions GraftReport Guard InThread InjectOptions KvEntry KvKey Lead LeadOptions
  LeaderChange Link LinkFaults LinkWeather ListOptions LogLevel Member MemberChange MemberReport MembersClient
  MembersReport NatsAccess NatsConnection NatsSecurity NatsSource NatsTls NodeHandle NodeId NodeReport Outcome Page
  PositionHooks RaftNats RaftNode RaftNodeEvents RaftNodeOptions RecordOptions RestartOptions RoleName StateChange
  StateHash StateMachine StateMachineFactory Term TimelineEntry Timing Why WhyCause WhyEvidence
`);

type Names = Record<"values" | "types", Record<string, string>> & { errorCodes: string };

/** The names that each release since 0.3.0 exports, as recorded in its fixtures. */
const LATER = releasesSince("0.3.0").map((version): [string, Names] => [
  version,
  JSON.parse(readFileSync(new URL(`fixtures/${fixtureFolderOf(version)}/exports.json`, import.meta.url), "utf8")),
]);

const reportOf = (name: string): string =>
  readFileSync(new URL(`../../scripts/api/${name}.api.md`, import.meta.url), "utf8");

test.each([
  ["graft-ts", "0.1.0", VALUES, graft],
  ...LATER.flatMap(([version, { values }]): [string, string, string[], object][] => [
    ["graft-ts", version, words(values.index ?? ""), graft],
    ["graft-ts/client", version, words(values.client ?? ""), client],
    ["graft-ts/lab", version, words(values.lab ?? ""), lab],
  ]),
])(
  "the module %s still exports every function, class and constant that it exported in release %s",
  (_entry, _version, names, module) => {
    expect(names.filter((name) => !(name in module))).toEqual([]);
  },
);

test.each([
  ["graft-ts", "0.1.0", TYPES],
  ...LATER.flatMap(([version, { types }]): [string, string, string[]][] => [
    ["graft-ts", version, words(types.index ?? "")],
    ["graft-ts-lab", version, words(types.lab ?? "")],
  ]),
])("the API report %s still lists every type that release %s exported", (report, _version, names) => {
  const exported = exportedTypes(reportOf(report));
  expect(names.filter((name) => !exported.includes(name))).toEqual([]);
});

test.each(LATER)("every error code of release %s still exists", (_version, names) => {
  const codes = errorCodeType(reportOf("graft-ts"));
  expect(words(names.errorCodes).filter((code) => !codes.includes(`"${code}"`))).toEqual([]);
});
