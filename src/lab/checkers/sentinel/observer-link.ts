/**
 * A NATS connection that subscribes to a cluster's traffic and never publishes.
 *
 * Frames are validated as a node would validate them: their size is bounded, their signature is verified if the cluster
 * has a key, and their sender must match the subject. Invalid frames are counted. Frames sent during a disconnection
 * are missed, and the disconnections are counted too.
 */

import { GraftError } from "../../../lib/errors.ts";
import { connectNats } from "../../../lib/nats/connection.ts";
import { natsRefused, natsUnreachable } from "../../../lib/nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../../lib/nats/link.ts";
import { noLog } from "../../../lib/nats/log.ts";
import type { NatsOptions } from "../../../lib/nats/options.ts";
import { appliedSender, parseSubject, subscriptionToAllFrom } from "../../../lib/nats/subjects.ts";
import { decodeElection } from "../../../lib/node/compat/election-codec.ts";
import { heartbeats, voteRequests } from "../../../lib/node/compat/election-subjects.ts";
import type { ElectionMessage } from "../../../lib/node/compat/ports.ts";
import { openClusterKeys } from "../../../lib/node/transport/cluster-keys.ts";
import { realClock } from "../../../lib/platform/real-clock.ts";
import type { AppliedMessage } from "../../../lib/service/ports/applied.ts";
import { decodeAppliedMessage } from "../../../lib/wire/applied-message.ts";
import { createCodec } from "../../../lib/wire/codec.ts";
import type { Codec, Frame } from "../../../lib/wire/codec-types.ts";
import { type KeySource, noKeys } from "../../../lib/wire/signature.ts";

export interface RaftHandlers {
  onFrame(frame: Frame): void;
  onApplied(message: AppliedMessage): void;
}

export interface ObserverLink {
  readonly counters: Readonly<ObserverCounters>;
  close(): Promise<void>;
}

export interface ObserverCounters {
  /** The number of frames that could not be decoded or were not signed with the cluster key. */
  unreadable: number;
  /** The number of times that the connection was lost. */
  gaps: number;
}

export interface ObserverLinkOptions extends NatsOptions {
  readonly cluster: string;
  readonly clusterKeyFile?: string;
}

/** Observes a cluster of protocol `raft`. @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION */
export async function observeRaft(options: ObserverLinkOptions, handlers: RaftHandlers): Promise<ObserverLink> {
  const { cluster, clusterKeyFile } = options;
  const keys = clusterKeyFile === undefined ? noKeys : openClusterKeys(clusterKeyFile, realClock, noLog);
  const counters = { unreadable: 0, gaps: 0 };
  const codec = createCodec({ keys });
  return listen(options, counters, [
    [subscriptionToAllFrom(cluster), (frame) => handleRaftFrame(frame, codec, keys, handlers) || missed(counters)],
  ]);
}

function missed(counters: ObserverCounters): void {
  counters.unreadable += 1;
}

/** Returns false if the frame is invalid. */
function handleRaftFrame(
  { subject, bytes }: LinkFrame,
  codec: Codec,
  keys: KeySource,
  handlers: RaftHandlers,
): boolean {
  const sender = appliedSender(subject);
  if (sender !== null) {
    const decoded = decodeAppliedMessage(bytes, keys());
    if (decoded.ok && decoded.message.member.id === sender) handlers.onApplied(decoded.message);
    return decoded.ok && decoded.message.member.id === sender;
  }
  const addresses = parseSubject(subject);
  const decoded = codec.decode(bytes);
  if (addresses === null || !decoded.ok || decoded.frame.from.id !== addresses.from) return false;
  if ((decoded.frame.message?.to ?? null) !== addresses.to) return false;
  handlers.onFrame(decoded.frame);
  return true;
}

/**
 * Observes a cluster of protocol `graft`. Vote subjects name the candidate but not the cluster, so other clusters'
 * votes arrive too.
 */
export async function observeGraft(
  options: ObserverLinkOptions,
  onMessage: (message: ElectionMessage) => void,
): Promise<ObserverLink> {
  const { cluster } = options;
  const counters = { unreadable: 0, gaps: 0 };
  const handlerFor =
    (kind: ElectionMessage["type"]) =>
    ({ subject, bytes }: LinkFrame): void => {
      const decoded = decodeElection(kind, bytes, subject.split(".")[1] ?? "");
      if (decoded.ok) onMessage(decoded.message);
      else missed(counters);
    };
  return listen(options, counters, [
    [heartbeats(cluster), handlerFor("heartbeat")],
    [voteRequests(cluster), handlerFor("voteRequest")],
    ["graft.*.vote_response", handlerFor("voteResponse")],
  ]);
}

type SubjectHandler = readonly [subject: string, handle: (frame: LinkFrame) => void];

/** Resolves once the server has registered every subscription. */
async function listen(
  options: ObserverLinkOptions,
  counters: ObserverCounters,
  handlers: readonly SubjectHandler[],
): Promise<ObserverLink> {
  const link = await connectNats(options);
  const refusals: string[] = [];
  for (const [subject, handle] of handlers) link.subscribe(subject, handle, (reason) => void refusals.push(reason));
  const onDown = (): void => {
    counters.gaps += 1;
  };
  link.watch({ onDown });
  // The server refuses a subscription before it responds to the flush.
  await link.flush().catch((cause: unknown) => {
    throw natsUnreachable(link.servers, cause);
  });
  const [refusal] = refusals;
  if (refusal === undefined) return { counters, close: () => link.close() };
  await link.close();
  throw subscriptionRefused(link, refusal, handlers);
}

/** A missing permission needs its own advice, because none of a cluster's usual users may listen to all nodes. */
function subscriptionRefused(link: NatsLink, reason: string, handlers: readonly SubjectHandler[]): GraftError {
  const error = natsRefused(link, "a subscription", reason);
  if (!reason.includes("Permissions Violation")) return error;
  const observedSubjects = handlers.map(([subject]) => subject).join(", ");
  return new GraftError(error.code, error.message, { ...error.values, observedSubjects });
}
