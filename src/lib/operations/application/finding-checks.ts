/** Checks the findings in a node's answer. */
import { isTime } from "../../client/jobs/records.ts";
import { isCount } from "../../wire/counts.ts";
import {
  type Check,
  isFlag,
  isKnownOrLater,
  isNumber,
  isText,
  listOf,
  optional,
  orNull,
  shaped,
} from "../../wire/json-checks.ts";
import type {
  ClientFindings,
  ExpiredLease,
  FindingList,
  FutureRun,
  LongWait,
  PausedSchedule,
  ReachedLimit,
  ScheduleFindings,
  ScheduleOverrun,
} from "./findings.ts";

const findingsOf = <Item>(isItem: Check<Item>): Check<FindingList<Item> | undefined> =>
  optional(shaped<FindingList<Item>>({ count: isCount, items: listOf(isItem) }));

const NAME = { namespace: isText, name: isText };
const AGE = { ageMs: isNumber, mayBeOlder: isFlag };

const isReachedLimit = shaped<ReachedLimit>({
  namespace: isText,
  limit: isKnownOrLater,
  used: isCount,
  allowed: isCount,
  client: isText,
  usedByClient: isCount,
  watched: optional(isText),
});

const isLongWait = shaped<LongWait>({
  ...NAME,
  kind: isKnownOrLater,
  waiters: isCount,
  wait: shaped<LongWait["wait"]>(AGE),
  holders: isCount,
  holder: orNull(shaped<NonNullable<LongWait["holder"]>>({ ...AGE, client: isText })),
});

const isExpiredLease = shaped<ExpiredLease>({
  namespace: isText,
  client: isText,
  ttlMs: isNumber,
  agoMs: isNumber,
  held: isCount,
  names: listOf(isText),
  ephemeralKeys: isCount,
});

const isFutureRun = shaped<FutureRun>({
  ...NAME,
  runner: isText,
  dueMs: (value): value is number => isTime(value),
  aheadMs: isNumber,
});

export const isClientFindings = shaped<ClientFindings>({
  limits: findingsOf(isReachedLimit),
  longWaits: findingsOf(isLongWait),
  expiredLeases: findingsOf(isExpiredLease),
});

export const isScheduleFindings = shaped<ScheduleFindings>({
  pausedSchedules: findingsOf(shaped<PausedSchedule>(NAME)),
  futureRuns: findingsOf(isFutureRun),
  overruns: findingsOf(shaped<ScheduleOverrun>({ ...NAME, runMs: isNumber, skipped: isNumber })),
});
