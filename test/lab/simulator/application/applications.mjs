/** Eleven small applications. Each has one usual mistake, unless it is created with `isFixed`. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

/** The mistake: the work under a lock writes through `graft.kv`, which is not fenced. */
const locks = (isFixed) => () => {
  const numbers = [];
  return {
    async replica({ graft, signal, log }) {
      while (!signal.aborted) {
        await graft.locks.request("numbers", async ({ kv }) => {
          const number = Number((await kv.get("last"))?.string() ?? 0) + 1;
          await sleep(200);
          await (isFixed ? kv : graft.kv).put("last", String(number));
          log("issues number", number);
          numbers.push(number);
        });
        await sleep(3000, null, { signal });
      }
    },
    check: () => assert(numbers.length > 5 && new Set(numbers).size === numbers.length, "a number was issued twice"),
  };
};

/** The mistake: the leader trusts its signal, and the device does not check the fencing token. */
const elections = (isFixed) => () => {
  const tokens = [];
  const command = async (token) => {
    await sleep(50);
    if (!isFixed || token >= (tokens.at(-1) ?? 0)) tokens.push(token);
  };
  return {
    replica: ({ graft, signal }) =>
      graft.election("controller").run(
        async ({ signal, fencingToken }) => {
          while (!signal.aborted) {
            await command(fencingToken);
            await sleep(500, null, { signal });
          }
        },
        { signal },
      ),
    check: () =>
      assert(
        tokens.length > 5 && tokens.every((token, at) => token >= (tokens[at - 1] ?? 0)),
        "a former leader gave a command",
      ),
  };
};

/** The mistake: a nightly job has a new idempotency key in each attempt. */
const schedules = (isFixed) => () => {
  const mails = new Set();
  return {
    replica: ({ graft, signal, log }) =>
      graft.schedule("report", { cron: "0 3 * * *" }).run(
        async ({ dueAt }) => {
          await sleep(300);
          mails.add(isFixed ? dueAt.toISOString() : randomUUID());
          log("sends the report");
          await sleep(100);
        },
        { signal },
      ),
    check: () => assert(mails.size === 1, `the report was sent ${mails.size} times`),
  };
};

/** The mistake: a consumer stores its offset before it has handled the message. */
const shards = (isFixed) => () => {
  const handled = new Set();
  return {
    replica: ({ graft, signal, log }) =>
      graft.shards("queues", 3).run(
        async ({ shard, kv, signal }) => {
          for (let at = Number((await kv.get(`offset/${shard}`))?.string() ?? 0); at < 10 && !signal.aborted; at++) {
            if (!isFixed) await kv.put(`offset/${shard}`, String(at + 1));
            await sleep(700);
            handled.add(`${shard}/${at}`);
            log(`handles ${shard}/${at}`);
            if (isFixed) await kv.put(`offset/${shard}`, String(at + 1));
          }
          await sleep(3_600_000, null, { signal });
        },
        { signal },
      ),
    check: () => assert(handled.size === 30, "a message was lost"),
  };
};

/** The mistake: a write that has failed with UNCERTAIN is simply repeated. */
const uncertainWrites = (isFixed) => () => {
  let orders = 0;
  return {
    async replica({ graft: { kv }, signal }) {
      while (orders < 30) {
        const order = ++orders;
        const count = () => (isFixed ? kv.put(`orders/${order}`, "") : kv.increment("count"));
        await count().catch(count);
        await sleep(2000, null, { signal });
      }
    },
    async check({ graft: { kv } }) {
      const counted = isFixed ? (await kv.list("orders/")).items.length : Number((await kv.get("count")).string());
      assert(counted > 5 && counted <= orders, "an order was counted twice");
    },
  };
};

/** The mistake: a replica asks whether a seat is free, and then takes it with a command that does not check again. */
const seats = (isFixed) => ({
  initial: () => ({ owners: {} }),
  commands: {
    reserve({ owners }, { seat, owner }) {
      if (isFixed && seat in owners) return false;
      owners[seat] = owner;
      return true;
    },
  },
  queries: { firstFree: ({ owners }) => Object.keys(owners).length },
});

function reservations() {
  const sold = [];
  return {
    async replica({ graft, signal }) {
      const { commands, queries } = graft.machine();
      for (;;) {
        const seat = await queries.firstFree();
        await sleep(1000 * Math.random(), null, { signal });
        if (await commands.reserve({ seat, owner: Math.random() })) sold.push(seat);
        await sleep(5000 * Math.random(), null, { signal });
      }
    },
    check: () => assert.ok(new Set(sold).size === sold.length, "a seat was sold twice"),
  };
}

/**
 * The mistake: a payment that has timed out is repeated with a new idempotency key, although only its
 * reply may have been lost.
 */
const lostReplies =
  (isFixed) =>
  ({ service }) => {
    const payments = new Map();
    const bank = service("bank", { pay: (key, invoice) => void payments.set(key, invoice) });
    async function pay(invoice) {
      for (let attempt = 1; ; attempt++)
        try {
          return await bank.pay(isFixed ? invoice : `${invoice}#${attempt}`, invoice);
        } catch (error) {
          if (error.name !== "TimeoutError") throw error;
        }
    }
    return {
      async replica({ graft }) {
        for (const invoice of ["invoice/1", "invoice/2"]) await graft.once(invoice, () => pay(invoice));
      },
      check: () => assert.equal(payments.size, 2, "an invoice was paid twice"),
    };
  };

/**
 * The mistake: a relay marks a row of its outbox as sent before it publishes the row. It calls `connect`
 * itself, as a real service does.
 */
const outbox =
  (isFixed, connect) =>
  ({ service }) => {
    const unsent = new Set([1, 2, 3, 4]);
    const published = new Set();
    const db = service("db", { nextRow: () => [...unsent][0], markSent: (row) => unsent.delete(row) });
    const bus = service("bus", { publish: (row) => void published.add(row) });
    async function relay({ signal }) {
      while (!signal.aborted) {
        const row = await db.nextRow();
        if (row === undefined) await sleep(2000, null, { signal });
        else if (isFixed) await bus.publish(row).then(() => db.markSent(row));
        else await db.markSent(row).then(() => bus.publish(row));
      }
    }
    return {
      async replica({ signal }) {
        const graft = await connect({ cluster: "shop", connection: {} }); // The simulated client needs no connection.
        await graft.election("relay").run(relay, { signal });
        await graft.close();
      },
      check: () => assert.equal(published.size, 4, "a message was lost"),
    };
  };

/**
 * The mistake: subscribers use a key with a TTL as a lock, so a subscriber that is frozen for longer than the TTL still
 * ships the order.
 */
const subscriptions =
  (isFixed) =>
  ({ service }) => {
    const subscribers = new Set();
    const shipments = [];
    const orders = service("orders", { subscribe: (onOrder) => void subscribers.add(onOrder) });
    const warehouse = service("warehouse", {
      has: (order) => shipments.includes(order),
      ship: (order) => void ((isFixed && shipments.includes(order)) || shipments.push(order)),
    });
    // An order is announced again until it has been shipped.
    setInterval(() => {
      const order = ["order/1", "order/2"].find((one) => !shipments.includes(one));
      if (order !== undefined) for (const onOrder of subscribers) onOrder(order);
    }, 2000);
    return {
      replica: ({ graft: { kv } }) =>
        orders.subscribe(async (order) => {
          const { done } = await kv.compareAndSet(order, { type: "absent" }, "taken", { ttlMs: 15_000 });
          if (done && !(await warehouse.has(order))) await warehouse.ship(order);
        }),
      check: () => assert.deepEqual(shipments, ["order/1", "order/2"], "an order was shipped twice"),
    };
  };

/**
 * The mistake: after a timeout, a client asks whether its refund has arrived, and repeats the refund if not. But the
 * first request may only be late.
 */
const lateRequests =
  (isFixed) =>
  ({ service }) => {
    const refunds = [];
    const shop = service("shop", {
      refund: (id) => void ((isFixed && refunds.includes(id)) || refunds.push(id)),
      isRefunded: (id) => refunds.includes(id),
    });
    async function refund(id) {
      try {
        await shop.refund(id);
      } catch {
        if (!(await shop.isRefunded(id))) await refund(id);
      }
    }
    return {
      async replica() {
        for (let count = 0; count < 3; count++) await refund(randomUUID());
      },
      check: () => assert(refunds.length > 0 && new Set(refunds).size === refunds.length, "a refund was made twice"),
    };
  };

/** The mistake: a sender gives up after four tries, and goes on to the next mail. */
const outages =
  (isFixed) =>
  ({ service }) => {
    const sent = new Set();
    const mailer = service("mailer", { send: (mail) => void sent.add(mail) });
    async function send(mail) {
      for (let tries = 0; tries < 4; tries++)
        try {
          return await mailer.send(mail);
        } catch {}
      if (isFixed) throw new Error("the mailer does not answer");
    }
    return {
      async replica({ graft }) {
        for (const mail of ["mail/1", "mail/2", "mail/3"]) await graft.once(mail, () => send(mail));
      },
      check: () => assert.equal(sent.size, 3, "a mail was dropped"),
    };
  };

/** Maps each application's name to the function that creates it, its options, and the error that its mistake causes. */
export const applications = (isFixed, { connect, defineMachine }) => ({
  locks: [locks(isFixed), {}, "a number was issued twice"],
  elections: [elections(isFixed), {}, "a former leader gave a command"],
  uncertainWrites: [uncertainWrites(isFixed), {}, "an order was counted twice"],
  machine: [reservations, { stateMachine: defineMachine(seats(isFixed)) }, "a seat was sold twice"],
  schedules: [schedules(isFixed), { startAt: "2030-01-01T02:59:50Z" }, /the report was sent [2-9] times/],
  shards: [shards(isFixed), {}, "a message was lost"],
  lostReplies: [lostReplies(isFixed), {}, "an invoice was paid twice"],
  outbox: [outbox(isFixed, connect), {}, "a message was lost"],
  lateRequests: [lateRequests(isFixed), {}, /a refund was made twice.*isRefunded.*false.*after its timeout/s],
  outages: [outages(isFixed), {}, /a mail was dropped.*the service mailer is down/s],
  subscriptions: [subscriptions(isFixed), {}, "an order was shipped twice"],
});
