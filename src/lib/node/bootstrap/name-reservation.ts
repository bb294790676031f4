/**
 * Reserves a cluster's name on shared NATS servers, for a supervisor, which forms its cluster without the formation
 * protocol.
 *
 * The supervisor first announces a free node, which the members of an existing cluster answer. It then announces its
 * own cluster, and waits for a round trip to the server. Of two supervisors that do this at once, the later one
 * receives the other's announcement before its round trip ends, because a server keeps the order. So at most one goes
 * on. That one answers newcomers until its nodes run and do so themselves.
 */

import type { Clock } from "../../platform/clock.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";
import type { Member } from "../../raft/core/types.ts";
import type { Formation } from "../../raft/ports/storage.ts";
import type { FormationBody, FormationMessage, FormationTransport } from "../../wire/formation-types.ts";
import { clusterExists, namesOf } from "./formation-driver.ts";
import { ANNOUNCE_PERIOD_MS } from "./formation-peers.ts";

export interface ReservationDeps {
  readonly clusterName: string;
  readonly self: Member;
  /** The cluster that is about to be formed. */
  readonly formation: Formation;
  readonly transport: FormationTransport & { roundTrip(): Promise<void> };
  readonly clock: Clock;
}

export interface NameReservation {
  release(): void;
}

/** @throws GraftError CLUSTER_EXISTS, NATS_REFUSED or NATS_UNREACHABLE */
export async function reserveName(deps: ReservationDeps): Promise<NameReservation> {
  const { clusterName, self, formation, transport, clock } = deps;
  const { clusterId } = formation;
  const { voters: members, leaseMs } = formation.configuration;
  const formed: FormationBody = { type: "formed", clusterId, members, learners: [], isClosed: true, changeIndex: 0 };
  const send = (body: FormationBody): void => transport.send({ from: self, size: members.length, leaseMs, body });

  const refusal = withResolvers<never>();
  refusal.promise.catch(() => undefined); // A refusal may arrive while nothing awaits the promise.
  let hasAnnounced = false;
  const onMessage = ({ body }: FormationMessage): void => {
    if (body.type === "formed") refusal.reject(clusterExists(clusterName, namesOf(body.members)));
    else if (hasAnnounced) send(formed);
  };

  try {
    await transport.start(onMessage, refusal.reject);
    send({ type: "free" });
    const listened = new Promise<void>((resolve) => clock.at(clock.nowMs() + ANNOUNCE_PERIOD_MS, resolve));
    await Promise.race([refusal.promise, listened]);
    hasAnnounced = true;
    send(formed);
    await Promise.race([refusal.promise, transport.roundTrip()]);
  } catch (error) {
    transport.close();
    throw error;
  }
  return { release: () => transport.close() };
}
