/**
 * Listening to a cluster, as nobody of it: a plain connection that subscribes and says nothing.
 *
 * Law: what is handed on was understood as a node would understand it: bounded, verified where the cluster has a key, and said
 * by whom its subject names. The rest is counted. While the connection is away, what is said is missed, and that is counted too.
 */

import { decodeElection } from "../../../lib/compat/election-codec.ts";
import { heartbeats, voteRequests } from "../../../lib/compat/election-subjects.ts";
import type { ElectionMessage } from "../../../lib/compat/ports.ts";
import { connectNats } from "../../../lib/nats/connection.ts";
import { natsRefused, natsUnreachable } from "../../../lib/nats/errors.ts";
import { noLog } from "../../../lib/nats/log.ts";
import type { NatsOptions } from "../../../lib/nats/options.ts";
import { appliedSender, parseSubject, subscriptionToAllFrom } from "../../../lib/nats/subjects.ts";
import { realClock } from "../../../lib/platform/real-clock.ts";
import type { AppliedMessage } from "../../../lib/ports/applied.ts";
import type { Codec, Frame } from "../../../lib/ports/codec.ts";
import { openClusterKeys } from "../../../lib/transport/cluster-keys.ts";
import type { LinkFrame, NatsLink } from "../../../lib/transport/link-transport.ts";
import { decodeAppliedMessage } from "../../../lib/wire/applied-message.ts";
import { createCodec } from "../../../lib/wire/codec.ts";
import { type KeySource, noKeys } from "../../../lib/wire/signature.ts";

export interface RaftHandlers {
  onFrame(frame: Frame): void;
  onApplied(word: AppliedMessage): void;
}

export interface ObserverLink {
  readonly counters: Readonly<ObserverCounters>;
  close(): Promise<void>;
}

export interface ObserverCounters {
  /** Not understood, or not signed by the cluster. */
  unreadable: number;
  /** How often the connection was lost. */
  gaps: number;
}

export interface ObserverLinkOptions extends NatsOptions {
  readonly cluster: string;
  readonly clusterKeyFile?: string;
}

/** Protocol `raft`. @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION */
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

/** False: not understood. */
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

/** Protocol `graft`. Votes go to the candidate, whatever its cluster: what those of another cluster say is heard as well. */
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

type SubjectHandler = readonly [subject: string, hear: (frame: LinkFrame) => void];

/** Resolves once the server has heard of every subscription. */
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
  await flushed(link);
  const [refusal] = refusals;
  if (refusal === undefined) return { counters, close: () => link.close() };
  await link.close();
  throw natsRefused(link.servers, "a subscription", refusal);
}

/** A refusal of a subscription comes before the answer to the flush. */
async function flushed(link: NatsLink): Promise<void> {
  try {
    await link.flush();
  } catch (cause) {
    throw natsUnreachable(link.servers, cause);
  }
}
