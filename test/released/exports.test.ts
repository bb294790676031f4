/**
 * No name that the released version (commit 2ca22b8) exports may be lost. Types do not exist at run time, so they are looked up in
 * the API report, which `npm run check:api` keeps equal to the code.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as graft from "../../src/index.ts";

const words = (text: string): string[] => text.trim().split(/\s+/);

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

test("every released function, class and constant is still exported", () => {
  expect(VALUES.filter((name) => !(name in graft))).toEqual([]);
});

test("every released type is still exported", () => {
  const report = readFileSync(new URL("../../scripts/api/graft-ts.api.md", import.meta.url), "utf8");
  const exports = report.matchAll(/^export (?:(?:abstract )?class |interface |type |\{ (?:\w+ as )?)(\w+)/gm);
  const exported = new Set([...exports].map(([, name]) => name));
  expect(TYPES.filter((name) => !exported.has(name))).toEqual([]);
});
