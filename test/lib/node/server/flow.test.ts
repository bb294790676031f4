/** How the leader shares the log, its connection and its CPU time among clients. */
import { describe, expect, test } from "vitest";
import { ClientAccount, ClientAccounts } from "../../../../src/lib/node/server/flow/client-accounts.ts";
import {
  ADMITTED_WITHIN_MS,
  CommandScheduler,
  QUEUED_COST_MAX,
} from "../../../../src/lib/node/server/flow/command-scheduler.ts";
import { FairQueue } from "../../../../src/lib/node/server/flow/fair-queue.ts";
import {
  CLAIMS_IN_A_ROW_MAX,
  CLAIMS_WITHOUT_ROOM_MAX,
  ReadScheduler,
  SERVED_WITHIN_MS,
  SLICE_MS,
  WAITING_READS_MAX,
} from "../../../../src/lib/node/server/flow/read-scheduler.ts";
import type { ClientResponse, Enqueue, OnRequest, Respond } from "../../../../src/lib/service/ports/client-listener.ts";
import { storeQueries } from "../../../../src/lib/wire/store-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const ok = (bytes = 0): ClientResponse => ({ type: "ok", index: 1, result: new Uint8Array(bytes) });
const codeOf = (response: ClientResponse) => (response.type === "ok" ? "ok" : response.code);

describe("the fair queue", () => {
  function drain(queue: FairQueue<{ expectedCost: number; name: string; cost: number }>) {
    const names: string[] = [];
    while (queue.size > 0) queue.runNext(({ name, cost }) => (names.push(name) > 0 ? cost : 0));
    return names;
  }

  test("gives each client an equal share, measured by the cost of its jobs, and keeps each client's jobs in order", () => {
    const queue = new FairQueue<{ expectedCost: number; name: string; cost: number }>();
    for (let at = 0; at < 3; at++) queue.push("large", { expectedCost: 0, name: `L${at}`, cost: 25 });
    for (let at = 0; at < 6; at++) queue.push("small", { expectedCost: 0, name: `s${at}`, cost: 10 });
    expect(drain(queue).join(" ")).toBe("L0 s0 s1 s2 L1 s3 s4 L2 s5");
  });

  test("puts a small job ahead of the large ones of many clients", () => {
    const queue = new FairQueue<{ expectedCost: number; name: string; cost: number }>();
    const names = Array.from({ length: 200 }, (_, at) => `c${at}`);
    for (const name of names) queue.push(name, { expectedCost: 1000, name, cost: 1000 });
    queue.push("late", { expectedCost: 0, name: "late", cost: 10 });
    expect(drain(queue)).toEqual(["late", ...names]);
  });
});

describe("the leader's command scheduler", () => {
  function rig() {
    const clock = new VirtualClock();
    const log: { name: number; respond: Respond }[] = [];
    const answers: string[] = [];
    const scheduler = new CommandScheduler(clock, (request, respond) => {
      if (request.type === "propose") log.push({ name: request.command[0] ?? 0, respond });
    });
    const submit = (client: ClientAccount, name: number, bytes: number) => {
      const command = new Uint8Array(bytes).fill(name);
      scheduler.submit(client, { type: "propose", clientId: 0, sequence: 0, command }, (response) =>
        answers.push(`${name} ${codeOf(response)}`),
      );
      command.fill(255); // The socket's buffer is reused.
    };
    /** Slowly executes the commands in the log one at a time, and returns their names in that order. */
    const executeAll = () => {
      for (const { respond } of log) {
        clock.freeze(100);
        respond(ok());
        clock.settle();
      }
      return log.map(({ name }) => name);
    };
    return { clock, scheduler, log, answers, submit, executeAll, a: new ClientAccount("a"), b: new ClientAccount("b") };
  }

  test("a client's small command overtakes another client's large commands that wait to enter the log", () => {
    const { log, submit, executeAll, a, b } = rig();
    for (const name of [1, 2, 3, 4]) submit(a, name, 100_000);
    submit(b, 9, 100);
    expect(log.map(({ name }) => name)).toEqual([1, 2, 9]);
    expect(executeAll()).toEqual([1, 2, 9, 3, 4]);
  });

  test("a small command never passes an earlier one of its own client", () => {
    const { submit, executeAll, a, b } = rig();
    for (const name of [0, 1]) submit(a, name, 100_000);
    submit(b, 2, 100_000);
    submit(b, 3, 100);
    expect(executeAll()).toEqual([0, 1, 2, 3]);
  });

  test("a large command is admitted even while many clients keep the log busy with one small command each", () => {
    const { clock, log, submit, a } = rig();
    for (let at = 0; at < 80; at++) submit(new ClientAccount(`modest ${at}`), 1, 1000);
    submit(a, 2, 100_000);
    clock.freeze(100);
    for (const { respond } of log.slice(0, 10)) respond(ok());
    clock.settle();
    expect(log.at(-1)?.name).toBe(2);
  });

  test("two clients with large commands take turns", () => {
    const { submit, executeAll, a, b } = rig();
    for (const name of [0, 1, 2, 3, 4]) submit(a, name, 100_000);
    for (const name of [11, 12]) submit(b, name, 100_000);
    expect(executeAll()).toEqual([0, 1, 2, 11, 3, 12, 4]);
  });

  test("a client's large command is not starved by thousands of small commands from another client", () => {
    const { log, submit, clock, a, b } = rig();
    for (let at = 0; at < 2000; at++) submit(a, 1, 20);
    submit(b, 2, 250_000);
    submit(b, 3, 20);
    for (const { respond } of log) {
      respond(ok());
      clock.settle();
    }
    const names = log.map(({ name }) => name);
    expect(names.slice(0, 100).filter((name) => name > 1)).toEqual([2, 3]);
  });

  test("a command that has waited too long is refused with OVERLOADED, and so are the later commands of its client", () => {
    const { clock, scheduler, answers, submit, executeAll, a, b } = rig();
    for (const name of [1, 2, 3]) submit(a, name, 100_000);
    clock.pass(ADMITTED_WITHIN_MS - 1000);
    submit(a, 4, 10);
    submit(b, 5, 100_000);
    expect([scheduler.waitMs, answers]).toEqual([ADMITTED_WITHIN_MS - 1000, []]);
    clock.pass(1500);
    expect(answers).toEqual(["3 OVERLOADED", "4 OVERLOADED"]);
    expect([scheduler.waitMs, scheduler.queued, scheduler.refused, a.queuedCommandCost]).toEqual([1500, 1, 2, 0]);
    submit(a, 6, 100_000);
    expect(executeAll()).toEqual([1, 2, 5, 6]);
    expect(scheduler.waitMs).toBe(0);
  });

  test("the retry of a queued command is not admitted separately, and gets the same answer", () => {
    const { scheduler, answers, submit, executeAll, a, b } = rig();
    for (const name of [1, 2]) submit(a, name, 100_000);
    const command = new Uint8Array(100_000).fill(3);
    for (const copy of ["first", "retry"])
      scheduler.submit(b, { type: "propose", clientId: 7, sequence: 1, command }, () => answers.push(copy));
    expect(executeAll()).toEqual([1, 2, 3]);
    expect(answers).toEqual(["1 ok", "2 ok", "first", "retry"]);
  });

  test("a retry of a small command is answered together with the original, without waiting behind large commands", () => {
    const { scheduler, log, answers, submit, a, b } = rig();
    for (const name of [1, 2]) submit(a, name, 100_000);
    const command = new Uint8Array(1500);
    for (const copy of ["first", "retry"])
      scheduler.submit(b, { type: "propose", clientId: 7, sequence: 1, command }, () => answers.push(copy));
    log.at(-1)?.respond(ok());
    expect(answers).toEqual(["first", "retry"]);
  });

  test("still allows queued commands extra time on a slow log after one retried command was answered quickly", () => {
    const { clock, scheduler, log, submit, a } = rig();
    const propose = (sequence: number) =>
      scheduler.submit(a, { type: "propose", clientId: 7, sequence, command: new Uint8Array(3000) }, () => {});
    for (const sequence of [1, 2]) propose(sequence);
    clock.pass(1000);
    propose(2);
    for (const { respond } of log.splice(0)) respond(ok());
    for (let at = 0; at < 5; at++) submit(a, 1, 3000);
    expect(log).toHaveLength(5);
    // The scheduler has measured a slow log, so it lets queued commands wait longer before it refuses them.
    for (let at = 0; at < 20; at++) submit(a, 1, 3000);
    clock.pass(ADMITTED_WITHIN_MS + 1500);
    expect(scheduler.refused).toBe(0);
  });

  test("a client whose queue is full is refused, and another client is not", () => {
    const { answers, submit, a, b } = rig();
    for (let bytes = 0; bytes <= QUEUED_COST_MAX.client; bytes += 200_000) submit(a, 1, 200_000);
    for (const name of [1, 1]) submit(a, name, 200_000);
    submit(a, 2, 200_000);
    submit(b, 3, 200_000);
    expect(answers).toEqual(["2 OVERLOADED"]);
  });

  test("commands that are still queued when the node stops serving clients get NOT_LEADER, and never enter the log", () => {
    const { scheduler, answers, submit, executeAll, a } = rig();
    for (const name of [1, 2, 3]) submit(a, name, 100_000);
    scheduler.refuseAll();
    expect(executeAll()).toEqual([1, 2]);
    expect(answers).toEqual(["3 NOT_LEADER", "1 ok", "2 ok"]);
  });
});

describe("the leader's read scheduler", () => {
  const QUERIES = {
    get: storeQueries.encode({ get: { key: "k" } }),
    renewal: storeQueries.encode({ renewLease: { lease: { id: "l" } } }),
    claim: storeQueries.encode({ awaitClaim: { leaseId: "l", claim: 1 } }),
  };

  function rig({ eachMs = 0, resultBytes = 0 } = {}) {
    const clock = new VirtualClock();
    const uplink = { hasRoom: true, sent() {} };
    const counts = { built: 0 };
    const answers: string[] = [];
    const enqueueRead = (respond: Respond, enqueue: Enqueue) =>
      enqueue(() => {
        counts.built += 1;
        clock.freeze(eachMs);
        respond(ok(resultBytes));
      }, respond);
    const admit: OnRequest = (_, respond, enqueue) => enqueueRead(respond, enqueue);
    const scheduler = new ReadScheduler({ clock, admit, uplink });
    scheduler.open();
    const read = (client: ClientAccount, kind: keyof typeof QUERIES = "get") =>
      scheduler.submit(
        client,
        { type: "read", consistency: "linearizable", query: QUERIES[kind], store: { waitMs: 0 } },
        (response) => answers.push(`${client.id} ${kind} ${codeOf(response)}`),
      );
    const makeRoom = () => {
      uplink.hasRoom = true;
      scheduler.requestTurn();
      clock.settle();
    };
    return {
      clock,
      uplink,
      counts,
      answers,
      scheduler,
      read,
      makeRoom,
      a: new ClientAccount("a"),
      b: new ClientAccount("b"),
    };
  }

  test("while the connection to NATS is congested, only lease renewals and queries about lock claims are answered", () => {
    const { clock, uplink, counts, answers, read, makeRoom, a } = rig();
    uplink.hasRoom = false;
    for (const kind of ["get", "renewal", "claim"] as const) read(a, kind);
    clock.settle();
    expect([counts.built, ...answers]).toEqual([2, "a renewal ok", "a claim ok"]);
    makeRoom();
    expect(answers.at(-1)).toBe("a get ok");
  });

  test("while the connection to NATS is congested, only a limited number of lock queries are answered, and the rest wait", () => {
    const { clock, uplink, answers, read, makeRoom, a } = rig();
    uplink.hasRoom = false;
    for (let at = 0; at < 100; at++) read(a, "claim");
    clock.settle();
    expect(answers).toHaveLength(CLAIMS_WITHOUT_ROOM_MAX);
    makeRoom();
    expect(answers).toHaveLength(100);
  });

  test("an ordinary read is not starved by a flood of queries about lock claims, and its waiting time is reported", () => {
    const { clock, scheduler, uplink, answers, read, makeRoom, a, b } = rig();
    uplink.hasRoom = false;
    for (let at = 0; at < 1000; at++) read(a, "claim");
    read(b);
    clock.pass(300);
    expect(scheduler.waitMs).toBe(300);
    makeRoom();
    expect([answers.indexOf("b get ok"), scheduler.waitMs]).toEqual([CLAIMS_WITHOUT_ROOM_MAX + CLAIMS_IN_A_ROW_MAX, 0]);
  });

  test("a client's single read overtakes the many queued reads of another client", () => {
    const { uplink, answers, read, makeRoom, a, b } = rig();
    uplink.hasRoom = false;
    for (let at = 0; at < 100; at++) read(a);
    read(b);
    makeRoom();
    expect(answers.indexOf("b get ok")).toBe(1);
  });

  test("a client's small reads stay ahead of another client's large reads, even if the thread paused during one of them", () => {
    const { clock, uplink, scheduler, makeRoom, a, b } = rig();
    const order: string[] = [];
    const queue = (client: ClientAccount, bytes: number, pauseMs = 0) => {
      const serve = () => {
        order.push(client.id);
        client.bytes += bytes;
        clock.freeze(pauseMs);
      };
      scheduler.enqueueResult(client, serve, () => {}, bytes);
    };
    uplink.hasRoom = false;
    for (let at = 0; at < 3; at++) queue(a, 200_000);
    queue(b, 10, 100);
    queue(b, 10);
    makeRoom();
    expect(order.join("")).toBe("bbaaa");
  });

  test("expensive reads yield to the event loop every few ms, and reads that have waited too long are refused", () => {
    const { clock, answers, read, a } = rig({ eachMs: 3 });
    let lastMs = clock.now;
    let longestMs = 0;
    for (let at = 0; at < 400; at++) read(a);
    const measure = () => {
      longestMs = Math.max(longestMs, clock.now - lastMs);
      lastMs = clock.now;
      if (answers.length < 400) clock.afterInput(measure);
    };
    measure();
    clock.settle();
    expect(longestMs).toBeLessThanOrEqual(SLICE_MS + 3);
    const served = Math.ceil(SERVED_WITHIN_MS / 3) + 1;
    expect(answers).toEqual(answers.map((_, at) => (at < served ? "a get ok" : "a get OVERLOADED")));
  });

  test("a client with too many queued reads gets OVERLOADED for the next read, but can still renew its lease", () => {
    const { uplink, answers, read, makeRoom, a, b } = rig();
    uplink.hasRoom = false;
    for (let at = 0; at <= WAITING_READS_MAX.client; at++) read(a);
    read(a, "renewal");
    read(a, "claim");
    read(b);
    expect(answers).toEqual(["a get OVERLOADED", "a renewal ok", "a claim ok"]);
    makeRoom();
    expect(a.waitingReads + b.waitingReads).toBe(0);
  });

  test("when other clients have filled the read queue, a client with few reads is still admitted", () => {
    const { uplink, answers, read, b } = rig();
    uplink.hasRoom = false;
    const many = Array.from({ length: 16 }, (_, at) => new ClientAccount(`c${at}`));
    for (let at = 0; at < WAITING_READS_MAX.all / 16; at++) for (const client of many) read(client);
    read(b);
    for (const client of many.slice(0, 1)) read(client);
    expect(answers).toEqual(["c0 get OVERLOADED"]);
  });

  test("a result above the read's resultBytesMax is not sent, and the error gives its size", () => {
    const { scheduler, a } = rig({ resultBytes: 1000 });
    const answers: ClientResponse[] = [];
    for (const resultBytesMax of [999, 1000])
      scheduler.submit(a, { type: "read", consistency: "stale", query: QUERIES.get, resultBytesMax }, (one) =>
        answers.push(one),
      );
    expect(answers).toMatchObject([{ code: "OVERLOADED", resultBytes: 1000 }, { type: "ok" }]);
  });

  test("if the node stops in the middle of a read, all other queued reads get NOT_LEADER, including those of the same client", () => {
    const { uplink, answers, scheduler, read, makeRoom, a, b } = rig();
    uplink.hasRoom = false;
    scheduler.enqueueResult(
      a,
      () => scheduler.close(),
      () => {},
      0,
    );
    read(a);
    read(b);
    makeRoom();
    expect(answers).toEqual(["b get NOT_LEADER", "a get NOT_LEADER"]);
  });

  test("reads that are still queued when the node stops serving clients get NOT_LEADER", () => {
    const { uplink, answers, scheduler, read, a } = rig();
    uplink.hasRoom = false;
    read(a);
    scheduler.close();
    expect(answers).toEqual(["a get NOT_LEADER"]);
  });
});

test("the leader reports the busiest clients of the last measuring period, and identifies each by its inbox prefix", () => {
  const accounts = new ClientAccounts(0);
  for (let at = 0; at < 8; at++)
    for (const token of ["x", "y"]) accounts.of(`_INBOX.c${at}.${token}`, 100).bytes += 5000 * at;
  const busiest = accounts.busiest(10_000);
  expect(busiest.map(({ client }) => client)).toEqual([7, 6, 5, 4, 3].map((at) => `_INBOX.c${at}`));
  expect(busiest[0]?.bytesPerSecond).toBe(7000);
  expect(accounts.busiest(20_000)).toEqual([]);
});
