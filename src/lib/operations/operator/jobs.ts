/**
 * The operator's verb `jobs`, with which `graft status` and the dashboard ask one node for the schedules
 * and shards in its store.
 */
import { isTime } from "../../client/jobs/records.ts";
import { GraftError } from "../../errors.ts";
import { isCount } from "../../wire/counts.ts";
import { objectIn } from "../../wire/json.ts";
import { isFlag, isNumber, isText, listOf, oneOf, optional, orNull, shaped } from "../../wire/json-checks.ts";
import { isScheduleFindings } from "../application/finding-checks.ts";
import type {
  DetailedSchedule,
  GroupReport,
  JobsView,
  JobTotals,
  OwnedShards,
  RunReport,
  ScheduleDetail,
} from "../jobs/report.ts";
import { addresseeOf } from "./addressing.ts";
import type { OperatorChannel } from "./channel.ts";
import { type ClusterStatus, latestAnswer } from "./cluster-status.ts";
import type { OperatorHandler } from "./listener.ts";

const REPLY_BYTES_MAX = 1024 * 1024;

export const jobsHandler =
  (view: (filter: string) => Promise<JobsView>): OperatorHandler =>
  async (request, reply) => {
    const { filter, totalsOnly } = objectIn(request) ?? {};
    const reason = "a request for jobs is a JSON object with the text filter";
    if (!isText(filter)) throw new GraftError("INVALID_REQUEST", reason, { reason });
    const lists = totalsOnly === true ? { schedules: [], groups: [] } : {};
    reply(Buffer.from(JSON.stringify({ type: "jobs", ...(await view(filter)), ...lists })));
  };

const isWallMs = (value: unknown): value is number => isTime(value);
const NAME = { namespace: isText, name: isText };
const SHARD_COUNTS = { shards: isCount, unserved: isCount, failing: isCount };

const isRun = shaped<RunReport>({
  dueMs: isWallMs,
  startedMs: isWallMs,
  endedMs: orNull(isWallMs),
  outcome: oneOf("running", "succeeded", "failed"),
  runner: isText,
  error: orNull(isText),
});

const isDetail = shaped<ScheduleDetail>({
  times: (value) => isText(value) || isNumber(value),
  timeZone: isText,
  nextMs: isWallMs,
  runs: listOf(isRun),
  error: orNull(isText),
});

const isSchedule = shaped<DetailedSchedule>({
  ...NAME,
  hasFailed: isFlag,
  isPaused: isFlag,
  overdueMs: isNumber,
  lastSuccessMs: orNull(isWallMs),
  failures: optional(isNumber),
  failedMs: optional(isWallMs),
  detail: orNull(isDetail),
});

const isGroup = shaped<GroupReport>({
  ...NAME,
  ...SHARD_COUNTS,
  replicas: isCount,
  failuresSeen: isCount,
  replicasLost: isCount,
  shares: listOf(shaped<OwnedShards>({ client: orNull(isText), count: isCount, shards: isText })),
  failures: listOf(shaped<GroupReport["failures"][number]>({ shard: isText, error: isText })),
});

const isView = shaped<JobsView>({
  atMs: isWallMs,
  totals: shaped<JobTotals>({
    schedules: isCount,
    failed: isCount,
    overdue: isCount,
    paused: isCount,
    ...SHARD_COUNTS,
  }),
  schedules: listOf(isSchedule),
  groups: listOf(isGroup),
  findings: isScheduleFindings,
});

function viewFrom(bytes: Uint8Array): JobsView | null {
  const { type, ...view } = objectIn(bytes, REPLY_BYTES_MAX) ?? {};
  return type === "jobs" && isView(view) ? view : null;
}

/** Asks the node that has applied most. Resolves to null if that fails. */
export async function requestJobs(
  channel: OperatorChannel,
  status: ClusterStatus,
  query: { readonly filter: string; readonly totalsOnly?: boolean },
  timeoutMs: number,
): Promise<JobsView | null> {
  const node = latestAnswer(status);
  if (node === null) return null;
  return await channel
    .request(
      "jobs",
      addresseeOf(node),
      Buffer.from(JSON.stringify(query)),
      timeoutMs,
      (reply) => viewFrom(reply) !== null,
    )
    .then(viewFrom, () => null);
}
