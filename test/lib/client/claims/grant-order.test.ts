/**
 * `GrantOrder` starts a client's granted lock requests in the order of their grants, even if answers arrive out of
 * order.
 */
import { expect, test } from "vitest";
import { GrantOrder, Ticket } from "../../../../src/lib/client/lease/grant-order.ts";

function rig() {
  const order = new GrantOrder();
  const started: number[] = [];
  const send = (...locks: string[]) => {
    const ticket = new Ticket(locks);
    order.noteSent(ticket);
    return ticket;
  };
  const queue = (...locks: string[]) => {
    const ticket = send(...locks);
    order.noteWaiting(ticket);
    return ticket;
  };
  /** Reports that a request was granted. Resolves with the numbers of all requests that have started so far. */
  const grant = async (ticket: Ticket, token: number) => {
    void order.untilDue(ticket, token).then(() => started.push(ticket.number));
    await new Promise(setImmediate);
    return started;
  };
  return { order, send, queue, grant };
}

test("two requests that are granted the same lock together start in the order in which they were sent", async () => {
  const { queue, grant } = rig();
  const first = queue("a");
  const second = queue("b", "a");
  expect(await grant(second, 9)).toEqual([]);
  expect(await grant(first, 9)).toEqual([1, 2]);
});

test("a granted lock request starts at once, although other requests still wait for a different lock or were sent after the grant", async () => {
  const { order, send, queue, grant } = rig();
  queue("a");
  const waiter = queue("b");
  order.noteIndex(9);
  const free = send("c");
  send("d");
  expect(await grant(waiter, 9)).toEqual([2]);
  expect(await grant(free, 10)).toEqual([2, 3]);
});

test.each(["leave", "noteWaiting"] as const)(
  "a granted lock request does not start until an earlier, unanswered request is resolved with GrantOrder.%s",
  async (step) => {
    const { order, send, grant } = rig();
    const first = send("a");
    const second = send("b");
    const started = await grant(second, 9);
    expect(started).toEqual([]);
    order[step](first);
    await new Promise(setImmediate);
    expect(started).toEqual([2]);
  },
);

test("a request that was aborted before it was sent does not delay the start of a granted request", async () => {
  const { order, send, grant } = rig();
  const aborted = new Ticket(["a"]);
  order.leave(aborted);
  order.noteSent(aborted);
  expect(await grant(send("a"), 9)).toEqual([1]);
});
