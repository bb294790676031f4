/** Publishes the digests of a node's applied entries on NATS. Digests are dropped while the connection is down. */

import type { NatsLink } from "../../../nats/link.ts";
import { appliedBy } from "../../../nats/subjects.ts";
import type { AppliedBlock, AppliedMessage } from "../../../service/ports/applied.ts";
import { encodeAppliedMessage } from "../../../wire/applied-message.ts";
import type { KeySource } from "../../../wire/signature.ts";

export interface AppliedPublisherOptions extends Omit<AppliedMessage, "block"> {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly keys: KeySource;
}

export function createAppliedPublisher({ link, clusterName, keys, clusterId, member }: AppliedPublisherOptions) {
  const subject = appliedBy(clusterName, member.id);
  return (block: AppliedBlock): void => {
    if (link.isUp) link.publish(subject, encodeAppliedMessage({ clusterId, member, block }, keys()));
  };
}
