/** Six small applications. Each has one usual mistake, unless it is created with `isFixed`. */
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

/** The mistake: a handler reads the clock to see whether a reservation has run out. */
const seats = (isFixed) => ({
  initial: () => ({ untilMs: 0 }),
  commands: {
    reserve(state, nowMs) {
      if (state.untilMs <= (isFixed ? nowMs : Date.now())) state.untilMs = nowMs + 900_000;
    },
  },
});

const reservations = () => ({
  async replica({ graft, signal }) {
    for (;;) {
      await graft.machine().commands.reserve(Date.now());
      await sleep(5000 * Math.random(), null, { signal });
    }
  },
});

/** By name: the function that creates the application, its options, and what its mistake causes. */
export const applications = (isFixed, defineMachine) => ({
  locks: [locks(isFixed), {}, "a number was issued twice"],
  elections: [elections(isFixed), {}, "a former leader gave a command"],
  uncertainWrites: [uncertainWrites(isFixed), {}, "an order was counted twice"],
  machine: [reservations, { stateMachine: defineMachine(seats(isFixed)) }, "the nodes differ after reserve"],
  schedules: [schedules(isFixed), { startAt: "2030-01-01T02:59:50Z" }, /the report was sent [2-9] times/],
  shards: [shards(isFixed), {}, "a message was lost"],
});
