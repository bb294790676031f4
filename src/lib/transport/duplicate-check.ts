/**
 * Finds out, before a node takes part, whether another process runs on its data: on two machines that share one folder, each has the
 * lock to itself, and what one writes to the log the other writes over.
 *
 * Laws: who is alone is held up by one round trip, in which NATS says that nobody listens where this node would (503). That it does not
 * say so proves nothing: it may not have noticed yet that our former life is gone, or somebody listens to all subjects. Then we say
 * that we are here, and have a double only if the answer names us (`double-watch`), which is then told as well.
 */

import { noLog } from "../nats/log.ts";
import { liveness, subscriptionToOwnName } from "../nats/subjects.ts";
import { within } from "../platform/deadline.ts";
import type { Clock } from "../ports/clock.ts";
import type { Codec } from "../ports/codec.ts";
import type { TransportIdentity } from "../ports/transport.ts";
import { Endpoint, newEndpointStats } from "./endpoint.ts";
import type { NatsLink } from "./link-transport.ts";

/** A double answers within some 50 ms. */
const ANSWER_MS = 250;
const POLL_INTERVAL_MS = 25;
const NOTHING = new Uint8Array();

export interface DuplicateCheckDeps {
  /** Left open. */
  readonly link: NatsLink;
  readonly codec: Codec;
  readonly clock: Clock;
  /** Random for each run of the process. */
  readonly boot: string;
}

export async function hasDuplicate(deps: DuplicateCheckDeps, identity: TransportIdentity): Promise<boolean> {
  const { link, clock } = deps;
  if ((await within(hasNoResponders(link, identity), ANSWER_MS, clock)) === true) return false;
  let answer: (isDuplicate: boolean) => void = () => undefined;
  const answered = new Promise<boolean>((resolve) => {
    answer = resolve;
  });
  const endpoint = new Endpoint(
    { ...deps, stats: newEndpointStats(), log: noLog, publish: link.publish.bind(link) },
    identity,
    { onMessage: ignore, onConnected: ignore, onDisconnected: ignore, onDuplicateId: () => answer(true) },
  );
  const ownName = subscriptionToOwnName(identity.clusterName, identity.nodeId);
  const subscription = link.subscribe(ownName, ({ subject, bytes }) => endpoint.receive(subject, bytes), ignore);
  endpoint.announcePresence();
  const timer = clock.at(clock.nowMs() + ANSWER_MS, () => answer(false));
  const isOver = (): void => answer(false);
  waitForNoResponders(deps, identity, answered).then(isOver, isOver); // the connection may be closed meanwhile
  const isDuplicate = await answered;
  timer.cancel();
  await endpoint.close();
  subscription.drain();
  return isDuplicate;
}

const ignore = (): void => undefined;

/** The server answers what nobody listens to before it answers the ping behind it. */
async function hasNoResponders(link: NatsLink, { clusterName, nodeId }: TransportIdentity): Promise<boolean> {
  const inbox = link.newInbox();
  let gotNoResponders = false;
  const answers = link.subscribe(
    inbox,
    ({ isNoResponders }) => {
      gotNoResponders ||= isNoResponders;
    },
    ignore,
  );
  link.publish(liveness(clusterName, nodeId), NOTHING, inbox);
  await (link.taken?.() ?? link.flush()).catch(ignore);
  answers.drain();
  return gotNoResponders;
}

/** The server notices within ms that a process has died on its machine. */
async function waitForNoResponders(
  { link, clock }: DuplicateCheckDeps,
  identity: TransportIdentity,
  over: Promise<boolean>,
): Promise<void> {
  while ((await within(over, POLL_INTERVAL_MS, clock)) === "late") if (await hasNoResponders(link, identity)) return;
}
