/** The rows of the table in `table.live.release.test.ts`: every kind of request that changes something. */
import { connect } from "../../../src/lib/client/connect.ts";
import type { Graft } from "../../../src/lib/client/graft.ts";
import type { Schedule } from "../../../src/lib/client/jobs/schedules/schedule.ts";
import { CONTROLS_PREFIX } from "../../../src/lib/client/jobs/schedules/state.ts";
import { connectMembers } from "../../../src/lib/client/session/connect.ts";
import type { MembersClient } from "../../../src/lib/client/session/members-client.ts";
import { connectOperator, type Operator } from "../../../src/lib/operations/manage/operator.ts";
import { withResolvers } from "../../../src/lib/platform/with-resolvers.ts";
import { eventually } from "../../support/eventually.ts";
import { leaseHolder } from "../own-cluster.ts";
import type { IsRequest } from "./proxy-link.ts";
import type { Site } from "./site.ts";

export interface Caller {
  /** Makes a call that succeeds, so that the caller knows the leader and has its session and lease. */
  warmUp(): Promise<unknown>;
  call(): Promise<unknown>;
  /** Recognises the message of `call` whose answer is lost. */
  readonly isRequest: IsRequest;
  isMade(): Promise<boolean>;
  /** Ends what a call that is still under way rightly waits for. */
  letEnd?(): void;
  close(): Promise<unknown>;
}

export interface Row {
  readonly name: string;
  readonly size?: number;
  /** A node cannot start with forbidden subjects, so it has no cells in those columns. */
  readonly isNode?: boolean;
  open(site: Site): Promise<Caller>;
}

const isMember = async ({ members }: Site, wanted: string) =>
  (await members.list()).members.some(({ id }) => id === wanted);

const aboutMembers = (
  name: string,
  call: (client: MembersClient, follower: string) => Promise<unknown>,
  isMade: (site: Site, follower: string) => Promise<boolean>,
): Row => ({
  name,
  size: 3,
  async open(site) {
    const leader = await leaseHolder(site.nodes);
    const follower = leader.id === "n1" ? "n2" : "n1";
    const { client, close } = await connectMembers(site.caller);
    return {
      warmUp: () => client.list(),
      call: () => call(client, follower),
      isRequest: (subject, payload) => subject === "graft.zy.members" && /"(remove|lead)"/.test(payload),
      isMade: () => isMade(site, follower),
      close,
    };
  },
});

const ofOperator = (
  name: string,
  call: (operator: Operator, site: Site) => Promise<unknown>,
  isMade: (operator: Operator) => Promise<boolean>,
): Row => ({
  name,
  async open(site) {
    await site.operator.createNamespace("old");
    await site.graft.kv.put("presence", "", { ephemeral: true });
    const operator = await connectOperator(site.caller);
    return {
      warmUp: () => operator.namespaces(),
      call: () => call(operator, site),
      isRequest: (subject, payload) =>
        subject.includes(".manage.") && /"(create|setLimits|delete|evict)"/.test(payload),
      isMade: () => isMade(site.operator),
      close: () => operator.close(),
    };
  },
});

const isProposal: IsRequest = (subject) => subject.startsWith("graft.zy.propose");

export async function openClient(
  site: Site,
  call: (graft: Graft) => Promise<unknown>,
  isMade: (graft: Graft) => Promise<boolean>,
  isRequest = isProposal,
): Promise<Caller> {
  const graft = await connect({ ...site.caller, ttlMs: 120_000 });
  return {
    warmUp: () => graft.locks.request("warm-up", () => {}),
    call: () => call(graft),
    isRequest,
    isMade: () => isMade(site.graft),
    close: () => graft.close(),
  };
}

/** Recognises the first read after a write. */
function isReadAfterProposal(): IsRequest {
  let hasProposed = false;
  return (subject, payload) => {
    hasProposed ||= isProposal(subject, payload);
    return hasProposed && subject.startsWith("graft.zy.read");
  };
}

/** The schedule has a run that lasts until `letEnd`, so each control changes the control key, and nothing else does. */
const controlOfJob = (
  name: string,
  call: (schedule: Schedule) => Promise<unknown>,
  { isPaused = false, newIsRequest = () => isProposal } = {},
): Row => ({
  name,
  async open(site) {
    const schedule = site.graft.schedule("job", { cron: "@yearly" });
    const started = withResolvers<void>();
    const ended = withResolvers<void>();
    site.closedAtEnd({ close: ended.resolve });
    schedule
      .run(() => {
        started.resolve();
        return ended.promise;
      })
      .catch(started.reject);
    await schedule.trigger();
    await started.promise;
    if (isPaused) await schedule.pause();
    const revision = async () => (await site.graft.kv.get(`${CONTROLS_PREFIX}job`))?.revision;
    const before = await revision();
    const isMade = async () => (await revision()) !== before;
    const caller = await openClient(site, (graft) => call(graft.schedule("job")), isMade, newIsRequest());
    return { ...caller, letEnd: ended.resolve };
  },
});

const hasNamespace = async (operator: Operator, wanted: string) =>
  (await operator.namespaces()).some(({ name, isDeleting }) => name === wanted && !isDeleting);

export const ROWS: readonly Row[] = [
  aboutMembers(
    "the removal of a member",
    (client, follower) => client.remove(follower),
    async (site, follower) => !(await isMember(site, follower)),
  ),
  aboutMembers(
    "a transfer of leadership",
    (client, follower) => client.lead(follower),
    async ({ nodes }, follower) => nodes.some(({ leader }) => leader === follower),
  ),
  {
    name: "a node's close({ leave: true })",
    size: 2,
    isNode: true,
    async open(site) {
      const node = await site.joinAsCaller("n9");
      await eventually(async () => {
        const { members } = await site.members.list();
        if (!members.some(({ id, role }) => id === "n9" && role === "follower")) throw new Error("n9 does not vote");
      });
      return {
        warmUp: () => leaseHolder([...site.nodes, node]),
        call: () => node.close({ leave: true, timeoutMs: site.caller.callTimeoutMs }),
        isRequest: (subject) => subject === "graft.zy.form.n9",
        isMade: async () => !(await isMember(site, "n9")),
        close: () => node.close(),
      };
    },
  },
  ofOperator(
    "createNamespace",
    (operator) => operator.createNamespace("new"),
    (operator) => hasNamespace(operator, "new"),
  ),
  ofOperator(
    "deleteNamespace",
    (operator) => operator.deleteNamespace("old"),
    async (operator) => !(await hasNamespace(operator, "old")),
  ),
  ofOperator(
    "the operator's setLimits",
    (operator) => operator.setLimits("old", { leases: 7 }),
    async (operator) => (await operator.namespace("old")).limits.leases === 7,
  ),
  ofOperator(
    "an eviction",
    async (operator, site) => operator.evict((await site.operator.clients())[0]),
    async (operator) => (await operator.clients()).every(({ isEvicted }) => isEvicted),
  ),
  controlOfJob("a job's trigger", (schedule) => schedule.trigger()),
  controlOfJob("a job's trigger that waits for its run", (schedule) => schedule.trigger({ wait: true }), {
    newIsRequest: isReadAfterProposal,
  }),
  controlOfJob("a job's pause", (schedule) => schedule.pause()),
  controlOfJob("a job's resume", (schedule) => schedule.resume(), { isPaused: true }),
  controlOfJob("a job's cancel", (schedule) => schedule.cancel()),
  controlOfJob("a job's remove", (schedule) => schedule.remove()),
  {
    name: "a client's limits.set",
    open: (site) =>
      openClient(
        site,
        (graft) => graft.limits.set({ watchers: 77 }),
        async (graft) => (await graft.limits.get()).watchers === 77,
      ),
  },
  {
    name: "a client's write",
    open: (site) =>
      openClient(
        site,
        (graft) => graft.kv.put("key", "value"),
        async (graft) => (await graft.kv.get("key")) !== null,
      ),
  },
];
