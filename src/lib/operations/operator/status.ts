/**
 * Asks every node of a cluster for its status. No leader is needed.
 *
 * If a member stays silent, the leader is also asked for its list of members. That list shows whether the member is
 * down, or only out of this connection's reach.
 */

import { wrongCluster } from "../../client/session/cluster-errors.ts";
import type { GraftError } from "../../errors.ts";
import type { LinkFrame } from "../../nats/link.ts";
import { members as membersSubject } from "../../nats/subjects.ts";
import { within } from "../../platform/deadline.ts";
import { realClock } from "../../platform/real-clock.ts";
import type { MembersReport } from "../../raft/ports/members.ts";
import { answerFrom } from "../../wire/members-messages.ts";
import { type OperatorChannel, type OperatorOptions, openOperatorChannel } from "./channel.ts";
import { requestClientFindings } from "./client-findings.ts";
import { type Answers, type ClusterStatus, isComplete, judgeCluster } from "./cluster-status.ts";
import { requestJobs } from "./jobs.ts";
import { type NodeStatus, statusFrom } from "./node-status.ts";

export const STATUS_TIMEOUT_MS = 2000;
/** A call must end, even if a node never answers. */
const TIMEOUT_MS_MAX = 60_000;
/** After all members have answered, nodes that are not members have this long to answer. */
export const GRACE_MS = 25;
/** This is more than the nodes of the largest cluster. Further answers are ignored. */
export const ANSWERS_MAX = 256;

const EMPTY = new Uint8Array();

/**
 * Asks every node of a cluster for its status, and judges the cluster's health. It waits up to
 * `callTimeoutMs` (default 2000, at most 60,000) for nodes that do not answer. A cluster that is down or does
 * not exist is a result, not an error.
 * @throws GraftError INVALID_OPTION, NATS_UNREACHABLE; NATS_REFUSED if this user may not send the operator's requests;
 * WRONG_CLUSTER if `clusterId` is given, and only another cluster answers
 * @example
 * const { state, nodes } = await clusterStatus({ cluster: "billing", servers: "nats://localhost:4222" });
 * if (state !== "healthy") console.table(nodes, ["id", "role", "problem"]);
 */
export async function clusterStatus(options: OperatorOptions): Promise<ClusterStatus> {
  const channel = await openOperatorChannel(options);
  try {
    return await requestStatusWithJobs(channel, options.callTimeoutMs);
  } finally {
    await channel.close();
  }
}

/** Works like `clusterStatus`, on a channel that stays open. */
export async function requestStatusWithJobs(
  channel: OperatorChannel,
  timeoutMs = STATUS_TIMEOUT_MS,
): Promise<ClusterStatus> {
  const status = await requestStatus(channel, timeoutMs);
  const expectedId = channel.pin.id;
  if (expectedId !== null && status.clusterId !== null && status.clusterId !== expectedId)
    throw wrongCluster(channel.cluster, expectedId, status.clusterId);
  const waitMs = Math.min(timeoutMs, TIMEOUT_MS_MAX);
  const [view, ofClients] = await Promise.all([
    requestJobs(channel, status, { filter: "", totalsOnly: true }, waitMs),
    requestClientFindings(channel, status, waitMs),
  ]);
  const application = { ...ofClients, ...view?.findings };
  return { ...status, jobs: view?.totals ?? null, ...(Object.keys(application).length > 0 && { application }) };
}

/**
 * Leaves out the jobs and the applications' trouble, which take further requests. The result describes the cluster
 * `expectedId` if any of its nodes answers in time.
 */
export async function requestStatus(
  channel: OperatorChannel,
  timeoutMs = STATUS_TIMEOUT_MS,
  expectedId = channel.pin.id,
): Promise<ClusterStatus> {
  const halfMs = Math.min(timeoutMs, TIMEOUT_MS_MAX) / 2;
  const endsAtMs = channel.clock.nowMs() + 2 * halfMs;
  const round = new StatusRound(channel);
  const isExpected = ({ report }: NodeStatus): boolean => expectedId === null || report?.clusterId === expectedId;
  const haveAllAnswered = (): boolean => round.statuses.some(isExpected) && isComplete(round.statuses, expectedId);
  try {
    await round.wait(() => haveAllAnswered() || !round.hasSubscribers, halfMs);
    if (!haveAllAnswered() && round.hasSubscribers) {
      round.requestMembers();
      await round.wait(haveAllAnswered, halfMs);
    }
    const wasComplete = haveAllAnswered();
    await round.wait(() => false, GRACE_MS);
    // If the first node of another cluster has answered only now, its other members would be taken for down.
    if (wasComplete) await round.wait(haveAllAnswered, endsAtMs - channel.clock.nowMs());
    return judgeCluster(channel.cluster, round, expectedId);
  } finally {
    round.end();
  }
}

/** The requests of one call, and the answers so far. */
class StatusRound implements Answers {
  readonly statuses: NodeStatus[] = [];
  members: MembersReport | null = null;
  waitedMs = 0;
  membersAtMs = 0;
  hasSubscribers = true;
  readonly #startedMs: number;
  readonly #channel: OperatorChannel;
  readonly #ends: (() => void)[] = [];
  #error: GraftError | null = null;
  #onChange = (): void => undefined;

  constructor(channel: OperatorChannel) {
    this.#channel = channel;
    this.#startedMs = channel.clock.nowMs();
    const onReply = ({ bytes, isNoResponders }: LinkFrame): void => {
      if (isNoResponders) this.hasSubscribers = false;
      const status = statusFrom(bytes);
      if (status !== null && this.statuses.length < ANSWERS_MAX) this.statuses.push(status);
      this.#onChange();
    };
    const onError = (error: GraftError): void => {
      this.#error ??= error;
      this.#onChange();
    };
    this.#ends.push(channel.send("status", null, EMPTY, { onReply, onError }));
  }

  /** The status is judged without the list if this request fails. */
  requestMembers(): void {
    const channel = this.#channel;
    this.waitedMs = channel.clock.nowMs() - this.#startedMs;
    const onReply = ({ bytes }: LinkFrame): void => {
      const answer = answerFrom(bytes);
      if (answer?.type !== "members" || answer.term < (this.members?.term ?? 0)) return;
      this.members = answer;
      this.membersAtMs = Math.round(realClock.wallMs());
    };
    const handlers = { onReply, onError: () => undefined };
    this.#ends.push(channel.sendTo(membersSubject(channel.cluster), channel.newInbox(), EMPTY, handlers));
  }

  /** Waits until `isDone` returns true or `waitMs` have passed. Throws if the status request has failed. */
  async wait(isDone: () => boolean, waitMs: number): Promise<void> {
    const done = new Promise<void>((resolve) => {
      this.#onChange = () => {
        if (this.#error !== null || isDone()) resolve();
      };
    });
    this.#onChange();
    await within(done, waitMs, this.#channel.clock);
    if (this.#error !== null) throw this.#error;
  }

  end(): void {
    for (const end of this.#ends) end();
  }
}
