/** A scripted leader behind the real `MembersListener`. */
import { GraftError } from "../../../../src/lib/errors.ts";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { MembersListener } from "../../../../src/lib/node/server/members-listener.ts";
import type { MembersHost, MembersReport } from "../../../../src/lib/raft/ports/members.ts";
import { FakeListener } from "../../raft/driver/fake-listener.ts";

export const REPORT: MembersReport = {
  cluster: "zy",
  term: 7,
  featureLevel: 3,
  leaseMs: 300,
  members: [{ id: "n1", role: "leader", silentMs: 0, behind: 0, replaying: false }],
};

export const never = (): Promise<never> => new Promise(() => undefined);

/** Starts a node that listens for requests about members. `asked` records the changes that it receives. */
export function listenAsLeader(
  link: NatsLink,
  host: Partial<MembersHost> = {},
  clusterId = "c1",
  rivalId: string | null = null,
) {
  const asked: string[] = [];
  const all: MembersHost = {
    list: async () => REPORT,
    remove: async (id) => void asked.push(`remove ${id}`),
    lead: async (id) => void asked.push(`lead ${id}`),
    ...host,
  };
  const clients = new FakeListener();
  const clientListener = new MembersListener({
    listener: clients,
    link,
    clusterName: "zy",
    clusterId,
    rivals: { current: rivalId },
    host: all,
    log: () => undefined,
  });
  clientListener.open(() => undefined);
  return { link, clientListener, clients, asked };
}

export const codeOf = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => "done",
    (error: unknown) => (error instanceof GraftError ? error.code : error),
  );
