/**
 * Rule 10 of docs/internals/architecture.md as a table. Each row is a request that changes something, and each column
 * is a way to lose its answer. In every cell, an error other than UNCERTAIN must mean that nothing has changed.
 */
import { describe, type TestContext, test } from "vitest";
import { connectMembers } from "../../../src/lib/client/session/connect.ts";
import { isGraftError } from "../../../src/lib/errors.ts";
import { natsServerMissing, skipNote } from "../../conformance/servers.ts";
import { eventually } from "../../support/eventually.ts";
import { type Caller, openClient, ROWS, type Row } from "./requests.ts";
import { type Denied, type Site, startSite } from "./site.ts";

const REPLIES: Denied = { subscribe: ["_INBOX.>", "graft-operator.>", "graft.zy.form.*"] };
const REQUESTS: Denied = {
  publish: ["members", "operator.manage.*", "propose", "propose.*", "read", "read.*", "form.*"].map(
    (subject) => `graft.zy.${subject}`,
  ),
};
/** The client can still renew its lease, which keeps every claim that it fails to release. */
const WRITES: Denied = { publish: ["graft.zy.propose", "graft.zy.propose.*"] };
const FORBIDDEN = { "the reply subject": REPLIES, "the request's subject": REQUESTS };

interface Loss {
  readonly name: string;
  readonly size?: number;
  /** Hits when the change has been made, and the caller still waits. */
  hit(site: Site, caller: Caller): unknown;
}

const LOSSES: readonly Loss[] = [
  ...Object.entries(FORBIDDEN).map(([what, denied]) => ({
    name: `a reload forbids ${what}`,
    hit: (site: Site) => site.deny(denied),
  })),
  {
    name: "the connection ends",
    hit({ link }) {
      link.endConnections();
      link.deliverAnswers();
    },
  },
  {
    name: "the leader dies",
    size: 3,
    async hit(site) {
      await site.killLeader();
      site.link.deliverAnswers();
    },
  },
  { name: "the caller closes", hit: (_, caller) => void caller.close() },
];

const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => "done",
    (error) => (isGraftError(error) ? error.code : Promise.reject(error)),
  );

const siteFor = ({ onTestFinished }: TestContext, ...needs: { readonly size?: number }[]): Promise<Site> =>
  startSite(Math.max(...needs.map(({ size = 1 }) => size)), (cleanUp) =>
    onTestFinished(async () => void (await cleanUp())),
  );

async function open(site: Site, row: Pick<Row, "open">): Promise<Caller> {
  const caller = site.closedAtEnd(await row.open(site));
  site.closedAtEnd({ close: () => site.link.deliverAnswers() });
  return caller;
}

/** Lets the call make its change, drops the answer, and causes the loss. */
async function callWith(loss: Loss, site: Site, caller: Caller): Promise<{ outcome: Promise<string> }> {
  await caller.warmUp();
  site.link.dropAnswersAfter(caller.isRequest);
  const outcome = outcomeOf(caller.call());
  await eventually(async () => {
    if (!site.link.hasSent || !(await caller.isMade())) throw new Error("the change has not been made");
  });
  await loss.hit(site, caller);
  return { outcome };
}

/** A write of another client is committed after every change that the leader has received before. */
async function hasChanged(site: Site, caller: Caller): Promise<boolean> {
  await site.graft.kv.put("barrier", "");
  return caller.isMade();
}

describe.skipIf(natsServerMissing).concurrent(`a change whose answer is lost${skipNote}`, { timeout: 120_000 }, () => {
  for (const row of ROWS) {
    for (const [what, denied] of Object.entries(FORBIDDEN)) {
      if (!row.isNode)
        test(`${row.name} fails with NATS_REFUSED and is not made if ${what} is forbidden from the start`, async (context) => {
          const site = await siteFor(context, row);
          await site.deny(denied);
          const caller = await open(site, row);
          context.expect(await outcomeOf(caller.call())).toBe("NATS_REFUSED");
          context.expect(await hasChanged(site, caller)).toBe(false);
        });
    }

    test(`${row.name} is made only with UNCERTAIN if a reload forbids the reply subject just before the call`, async (context) => {
      const site = await siteFor(context, row);
      const caller = await open(site, row);
      await caller.warmUp();
      await site.deny(REPLIES);
      const outcome = await outcomeOf(caller.call());
      if (outcome !== "UNCERTAIN")
        context.expect([outcome, await hasChanged(site, caller)]).toEqual(["NATS_REFUSED", false]);
    });

    for (const loss of LOSSES)
      test(`${row.name} that was made succeeds or fails with UNCERTAIN if ${loss.name}`, async (context) => {
        const site = await siteFor(context, row, loss);
        const caller = await open(site, row);
        const { outcome } = await callWith(loss, site, caller);
        // A trigger waits through an outage, and its run starts only after the one that is under way.
        caller.letEnd?.();
        context.expect(await outcome).toBeOneOf(["done", "UNCERTAIN"]);
      });
  }

  test.for([
    ["only that prefix is allowed", { subscribe: ["_INBOX.>", "graft-operator.>"] }, "done"],
    ["only the operator's inbox is allowed", { subscribe: ["_INBOX_shop.>"] }, "done"],
    ["neither is allowed", { subscribe: ["_INBOX_shop.>", "graft-operator.>"] }, "NATS_REFUSED"],
  ] as const)(
    "a removal by a user with an inbox prefix of its own is made only if it succeeds: %s",
    async ([, denied, expected], context) => {
      const site = await siteFor(context, { size: 3 });
      await site.deny(denied);
      const options = { ...site.caller, inboxPrefix: "_INBOX_shop", callTimeoutMs: 30_000 };
      const { client } = site.closedAtEnd(await connectMembers(options));
      const follower = site.nodes[0].leader === "n1" ? "n2" : "n1";
      context.expect(await outcomeOf(client.remove(follower))).toBe(expected);
      await site.graft.kv.put("barrier", "");
      context.expect((await site.members.list()).members).toHaveLength(expected === "done" ? 2 : 3);
    },
  );

  describe("a request for a lock", () => {
    const lockRow = (onWork: () => void) => ({
      open: (site: Site) =>
        openClient(
          site,
          (graft) => graft.locks.request("lock", onWork),
          async (graft) => (await graft.locks.query()).some(({ name }) => name === "lock"),
        ),
    });

    for (const [what, denied] of Object.entries(FORBIDDEN))
      test(`fails with NATS_REFUSED and claims nothing if ${what} is forbidden from the start`, async (context) => {
        const site = await siteFor(context, {});
        await site.deny(denied);
        const caller = await open(site, lockRow(context.expect.unreachable));
        context.expect(await outcomeOf(caller.call())).toBe("NATS_REFUSED");
        context.expect(await hasChanged(site, caller)).toBe(false);
      });

    for (const loss of [...LOSSES, { name: "a reload forbids only writes", hit: (site: Site) => site.deny(WRITES) }])
      test(`runs its work only if it succeeds, and is released before its lease ends, if ${loss.name}`, async (context) => {
        const site = await siteFor(context, loss);
        let runs = 0;
        const caller = await open(
          site,
          lockRow(() => void runs++),
        );
        const outcome = await (await callWith(loss, site, caller)).outcome;
        context.expect(outcome).toBeOneOf(["done", "TIMED_OUT", "NATS_REFUSED", "CLIENT_CLOSED"]);
        site.link.deliverAnswers();
        await site.deny({});
        await eventually(async () => context.expect(await caller.isMade()).toBe(false));
        context.expect(runs).toBe(outcome === "done" ? 1 : 0);
      });
  });
});
