/**
 * Checks, before a node starts, whether another process runs on the same data. Two hosts that share a folder may each
 * get the lock, and would overwrite each other's log.
 *
 * Normally the check takes one round trip, in which NATS answers 503 for the node's liveness subject. A missing 503
 * proves nothing: the server may not have noticed yet that the previous run is gone, or an observer may subscribe to
 * all subjects. The node then announces its presence, and has a duplicate only if a reply names its boot id
 * (`duplicate-watch.ts`). In that case the duplicate is notified too.
 */

import type { NatsLink } from "../../nats/link.ts";
import { noLog } from "../../nats/log.ts";
import { hasNoResponders } from "../../nats/no-responders.ts";
import { liveness, subscriptionToOwnName } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";
import type { TransportIdentity } from "../../raft/ports/transport.ts";
import type { Codec } from "../../wire/codec-types.ts";
import { Endpoint, newTransportCounters } from "./endpoint.ts";

/** A duplicate node answers within about 50 ms. */
const ANSWER_MS = 250;
const POLL_INTERVAL_MS = 25;
const NOTHING = new Uint8Array();

export interface DuplicateCheckDeps {
  /** The check leaves the link open. */
  readonly link: NatsLink;
  readonly codec: Codec;
  readonly clock: Clock;
  /** A random id for each run of the process. */
  readonly boot: string;
}

export async function hasDuplicate(deps: DuplicateCheckDeps, identity: TransportIdentity): Promise<boolean> {
  const { link, clock } = deps;
  if ((await within(isNotRunning(link, identity), ANSWER_MS, clock)) === true) return false;
  const { promise: answered, resolve: answer } = withResolvers<boolean>();
  const endpoint = new Endpoint(
    { ...deps, counters: newTransportCounters(), log: noLog, publish: link.publish.bind(link) },
    identity,
    { onMessage: ignore, onConnected: ignore, onDisconnected: ignore, onDuplicateId: () => answer(true) },
  );
  const ownName = subscriptionToOwnName(identity.clusterName, identity.nodeId);
  const subscription = link.subscribe(ownName, ({ subject, bytes }) => endpoint.receive(subject, bytes), ignore);
  endpoint.announcePresence();
  const timer = clock.at(clock.nowMs() + ANSWER_MS, () => answer(false));
  const isOver = (): void => answer(false);
  waitForNoResponders(deps, identity, answered).then(isOver, isOver); // The connection may close meanwhile.
  const isDuplicate = await answered;
  timer.cancel();
  await endpoint.close();
  subscription.drain();
  return isDuplicate;
}

const ignore = (): void => undefined;

const isNotRunning = (link: NatsLink, { clusterName, nodeId }: TransportIdentity): Promise<boolean> =>
  hasNoResponders(link, liveness(clusterName, nodeId), NOTHING);

/**
 * Polls until the 503 arrives or `over` settles. A server notices within milliseconds that a process on its own host
 * has died.
 */
async function waitForNoResponders(
  { link, clock }: DuplicateCheckDeps,
  identity: TransportIdentity,
  over: Promise<boolean>,
): Promise<void> {
  while ((await within(over, POLL_INTERVAL_MS, clock)) === "late") if (await isNotRunning(link, identity)) return;
}
