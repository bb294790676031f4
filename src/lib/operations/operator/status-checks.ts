/** Checks the parts of a node's status that arrives over NATS. */

import type { Member } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { DetectorReport, TransportCounters } from "../../raft/ports/transport.ts";
import type { MemoryUsage } from "../../service/ports/memory.ts";
import { isCount } from "../../wire/counts.ts";
import type { FormationWait } from "../../wire/formation-types.ts";
import {
  isFlag,
  isKnownOrLater,
  isNumber,
  isText,
  listOf,
  optional,
  orNull,
  shaped,
  tagged,
} from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";
import type { Why, WhyEvidence } from "../diagnostics/leader-change/explain.ts";
import type { Stall } from "../diagnostics/leader-change/observation.ts";
import { isThreadLoad } from "../diagnostics/leader-change/parse.ts";

const isMember = shaped<Member>({ id: isName, incarnation: isText });
const isNames = listOf(isName);

export const isReport = shaped<NodeReport>({
  id: isName,
  incarnation: isText,
  clusterName: isText,
  clusterId: isText,
  voters: listOf(isMember),
  outgoing: listOf(isMember),
  learners: listOf(isMember),
  featureLevel: isCount,
  leaseMs: isNumber,
  role: isKnownOrLater,
  term: isCount,
  votedFor: orNull(isMember),
  leader: orNull(isName),
  connected: isFlag,
  heartbeats: isCount,
  lastContactMs: orNull(isNumber),
  electionsWon: isCount,
  lastCause: orNull(isKnownOrLater<NonNullable<NodeReport["lastCause"]>>),
  syncs: isCount,
  diskFull: isFlag,
  logBytes: isNumber,
  lastIndex: isCount,
  commitIndex: isCount,
  appliedIndex: isCount,
  snapshotIndex: isCount,
  ignored: shaped<NodeReport["ignored"]>({ notMember: isCount, otherIncarnation: isCount }),
  traffic: shaped<TransportCounters>({
    framesSent: isCount,
    framesReceived: isCount,
    bytesSent: isNumber,
    bytesReceived: isNumber,
    droppedDisconnected: isCount,
    malformed: isCount,
    unauthenticated: isCount,
    misaddressed: isCount,
    otherCluster: isCount,
    reconnects: isCount,
  }),
  detector: orNull(
    shaped<DetectorReport>({
      connectionsEnded: isCount,
      probes: isCount,
      missed: isCount,
      noResponders: isKnownOrLater,
    }),
  ),
  uptimeMs: isNumber,
});

export const isFormationWait = tagged<FormationWait>({
  members: { known: isNames, size: isCount, joining: optional(isNames), keyMismatch: optional(isNames) },
  unlike: { node: isName, size: isCount, leaseMs: isNumber },
  proposer: {
    proposer: isName,
    bound: isFlag,
    heard: isFlag,
    reason: optional(isKnownOrLater<"otherFolder" | "restarting">),
    keyMismatch: optional(isNames),
  },
  answers: { from: isNames },
  admission: { members: isNames, tooManyVoters: optional(isCount), keyMismatch: optional(isNames) },
  catchUp: {},
  replay: { appliedIndex: isCount, commitIndex: isCount },
});

export const isMemoryUsage = shaped<MemoryUsage>({
  heapBytes: isNumber,
  heapLimitBytes: isNumber,
  residentBytes: isNumber,
  residentLimitBytes: isNumber,
  budgetPercent: isNumber,
});

export const isWhy = shaped<Why>({
  leader: isName,
  term: isCount,
  atMs: isNumber,
  previous: orNull(isName),
  cause: isKnownOrLater,
  blamed: isNames,
  forMs: orNull(isNumber),
  final: isFlag,
  evidence: shaped<WhyEvidence>({
    silenceMs: orNull(isNumber),
    hint: orNull(isKnownOrLater<NonNullable<WhyEvidence["hint"]>>),
    campaign: isKnownOrLater,
    askedMs: isNumber,
    steppedDown: orNull(isKnownOrLater<WhyEvidence["campaign"]>),
    quorumSilenceMs: orNull(isNumber),
    stops: listOf(shaped<Stall>({ kind: isKnownOrLater, atMs: isNumber, forMs: isNumber })),
    diskOwesMs: orNull(isNumber),
    syncMaxMs: orNull(isNumber),
    reconnects: orNull(isNumber),
    natsEchoMs: orNull(isNumber),
    errorCode: orNull(isText),
    missedBy: isNames,
    unheardTerm: optional(isCount),
    load: optional(isThreadLoad),
  }),
});
