/**
 * Answers the roll calls of clients, whatever the node's role. A client that only a restored cluster answers makes one
 * to find out whether its own cluster is gone or merely has no leader (`client/session/cluster-choice.ts`).
 *
 * A node subscribes only while it has a rival. Otherwise NATS could no longer tell a client at once, with a 503, that
 * no node listens.
 */
import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { ANY_NAMESPACE, isAnswerable, whoListens } from "../../nats/subjects.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { encodePresent, rollCallIn } from "../../wire/listener-events.ts";
import type { Rivals } from "../transport/rivals.ts";

interface RollCallDeps {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly clusterId: string;
  readonly rivals: Rivals;
}

export function answerRollCalls({ link, clusterName, clusterId, rivals }: RollCallDeps): void {
  let subscriptions: LinkSubscription[] = [];
  const receive = (frame: LinkFrame): void => {
    if (rollCallIn(frame.bytes) === clusterId && isAnswerable(clusterName, frame))
      link.publish(frame.reply, encodePresent(clusterId));
    if (rivals.current === null) for (const subscription of subscriptions.splice(0)) subscription.drain();
  };
  // The client listener logs a refusal of these subjects.
  const subscribe = (namespace: string): LinkSubscription =>
    link.subscribe(whoListens(clusterName, namespace), receive, () => {});
  rivals.onAppear(() => {
    if (subscriptions.length === 0) subscriptions = [DEFAULT_NAMESPACE, ANY_NAMESPACE].map(subscribe);
  });
}
