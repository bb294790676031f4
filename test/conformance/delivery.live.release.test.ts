/** Message delivery and ordering: random conversations of several clients, compared with a naive model of NATS. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SEED } from "../support/seed.ts";
import { CONNECT, RawClient } from "./raw-client.ts";
import { randomOf } from "./rng.ts";
import { SERVER_KINDS, type TestServer } from "./servers.ts";

function matches(pattern: string, subject: string): boolean {
  const patterns = pattern.split(".");
  const tokens = subject.split(".");
  return (
    patterns.every((one, i) => {
      if (tokens[i] === undefined) return false;
      return one === ">" || one === "*" || one === tokens[i];
    }) &&
    (patterns.at(-1) === ">" || patterns.length === tokens.length)
  );
}

interface Subscription {
  readonly client: number;
  readonly sid: string;
  readonly pattern: string;
  readonly queue: string | null;
  delivered: number;
  max: number;
}

/** The subscriptions that must receive one published message: all of `plain`, and one member of each queue group. */
interface Due {
  readonly plain: readonly Subscription[];
  readonly groups: readonly (readonly Subscription[])[];
}

class Account {
  readonly subscriptions: Subscription[] = [];

  due(subject: string): Due {
    const fitting = this.subscriptions.filter(({ pattern }) => matches(pattern, subject));
    const queues = new Set(fitting.flatMap(({ queue }) => (queue === null ? [] : [queue])));
    return {
      plain: fitting.filter(({ queue }) => queue === null),
      groups: [...queues].map((queue) => fitting.filter((one) => one.queue === queue)),
    };
  }

  delivered(subscription: Subscription): void {
    subscription.delivered += 1;
    if (subscription.max > 0 && subscription.delivered >= subscription.max) this.remove(subscription);
  }

  unsubscribe(subscription: Subscription, max: number): void {
    if (max > subscription.delivered) subscription.max = max;
    else this.remove(subscription);
  }

  remove(subscription: Subscription): void {
    const at = this.subscriptions.indexOf(subscription);
    if (at >= 0) this.subscriptions.splice(at, 1);
  }
}

const PATTERNS = ["a", "a.b", "a.*", "*.b", "a.>", ">", "*", "*.*", "a.b.c", "a.*.c", "b.>"];
const SUBJECTS = ["a", "b", "a.b", "a.c", "b.b", "a.b.c", "a.x.c", "b.c.d.e"];
const QUEUES = [null, null, "q", "p"];

const pick = <T>(from: readonly T[], random: (bound: number) => number): T => {
  const one = from[random(from.length)];
  if (one === undefined) throw new Error("nothing to pick from");
  return one;
};

/** Returns each message in `output` as `sid subject payload`. */
const messagesIn = (output: string): string[] =>
  [...output.matchAll(/MSG (\S+) (\S+) \d+\r\n([^\r]*)\r\n/g)].map(
    ([, subject, sid, payload]) => `${sid} ${subject} ${payload}`,
  );

async function converse(
  port: number,
  watcher: RawClient,
  random: (bound: number) => number,
  steps: number,
): Promise<void> {
  const clients = await Promise.all([0, 1, 2].map(() => RawClient.connect(port)));
  for (const client of clients) await client.exchange(CONNECT);
  const account = new Account();
  const trace: string[] = [];
  const on = async (client: number, line: string): Promise<void> => {
    trace.push(`${client}: ${line.trimEnd()}`);
    await clients[client]?.exchange(line);
  };
  for (let step = 0; step < steps; step++) {
    const client = random(3);
    const draw = random(10);
    const own = account.subscriptions.filter((one) => one.client === client);
    if (draw < 3) {
      const pattern = pick(PATTERNS, random);
      const queue = pick(QUEUES, random);
      const subscription = { client, sid: `s${step}`, pattern, queue, delivered: 0, max: 0 };
      account.subscriptions.push(subscription);
      await on(client, `SUB ${pattern} ${queue === null ? "" : `${queue} `}s${step}\r\n`);
    } else if (draw < 5 && own.length > 0) {
      const subscription = pick(own, random);
      const max = random(4);
      account.unsubscribe(subscription, max);
      await on(client, `UNSUB ${subscription.sid}${max === 0 ? "" : ` ${max}`}\r\n`);
    } else {
      const subject = pick(SUBJECTS, random);
      const due = account.due(subject);
      await on(client, `PUB ${subject} 2\r\n${10 + (step % 90)}\r\n`);
      const arrived = await Promise.all(clients.map(async (each) => messagesIn(await each.news())));
      settle(account, due, `${subject} ${10 + (step % 90)}`, arrived, trace);
    }
  }
  // A late disconnect event would reach the wildcards of the next conversation.
  await Promise.all(clients.map((client) => client.end()));
  for (const client of clients) await watcher.untilDisconnectOf(client);
}

/** Removes the expected deliveries of `message` from `arrived`, and fails if one is missing or an extra one remains. */
function settle(account: Account, due: Due, message: string, arrived: string[][], trace: readonly string[]): void {
  const take = ({ client, sid }: Subscription): boolean => {
    const at = arrived[client]?.indexOf(`${sid} ${message}`) ?? -1;
    if (at >= 0) arrived[client]?.splice(at, 1);
    return at >= 0;
  };
  const explanation = () => `seed ${SEED}\n${trace.join("\n")}\narrived ${JSON.stringify(arrived)}`;
  for (const subscription of due.plain) {
    expect(take(subscription), `${subscription.sid} got nothing: ${explanation()}`).toBe(true);
    account.delivered(subscription);
  }
  for (const members of due.groups) {
    const served = members.filter(take);
    expect(served.length, `a group was served ${served.length} times: ${explanation()}`).toBe(1);
    for (const subscription of served) account.delivered(subscription);
  }
  expect(arrived, explanation()).toEqual([[], [], []]);
}

for (const kind of SERVER_KINDS) {
  describe.skipIf(kind.missing)(kind.name, () => {
    let server: TestServer;
    beforeAll(async () => {
      server = await kind.start();
    });
    afterAll(() => server.close());

    test("when several clients subscribe and publish at random, each message reaches exactly its subscribers, once", async () => {
      const random = randomOf(SEED);
      const watcher = await RawClient.connect(server.port);
      await watcher.exchange(`${CONNECT}SUB graft.disconnect 1\r\n`);
      for (let conversation = 0; conversation < 20; conversation++) await converse(server.port, watcher, random, 80);
      await watcher.end();
    });

    test("the messages of one publisher arrive in order, on one subject and across several", async () => {
      const writer = await RawClient.connect(server.port);
      const reader = await RawClient.connect(server.port);
      await reader.exchange(`${CONNECT}SUB o.> 1\r\nSUB o.1 2\r\nSUB o.* g 3\r\n`);
      await writer.exchange(CONNECT);
      const count = 20_000;
      for (let from = 0; from < count; from += 500) {
        const lines = Array.from({ length: 500 }, (_, i) => `PUB o.${(from + i) % 3} 6\r\n${100_000 + from + i}\r\n`);
        writer.send(lines.join(""));
      }
      await writer.exchange("");
      const output = await reader.news();
      const bySid = (sid: string) =>
        [...output.matchAll(/MSG o\.\d (\d) 6\r\n(\d{6})\r\n/g)]
          .filter(([, each]) => each === sid)
          .map(([, , payload]) => Number(payload) - 100_000);
      const all = Array.from({ length: count }, (_, i) => i);
      expect(bySid("1")).toEqual(all);
      expect(bySid("3")).toEqual(all);
      expect(bySid("2")).toEqual(all.filter((i) => i % 3 === 1));
      await Promise.all([writer.end(), reader.end()]);
    });

    test("after a member of a queue group disconnects, the remaining member gets all messages", async () => {
      const [requester, ...members] = await Promise.all([0, 1, 2].map(() => RawClient.connect(server.port)));
      const [first, second] = members;
      if (requester === undefined || first === undefined || second === undefined) throw new Error("unreachable");
      await requester.exchange(`${CONNECT}SUB graft.disconnect 9\r\nSUB r 8\r\n`);
      for (const member of members) await member.exchange(`${CONNECT}SUB work crew 1\r\n`);
      await first.end();
      await requester.untilDisconnectOf(first);
      await requester.exchange("PUB work r 1\r\nx\r\n".repeat(50));
      expect(messagesIn((await second.news()).replaceAll(" r 1\r\n", " 1\r\n"))).toHaveLength(50);
      expect(requester.output).not.toContain("NATS/1.0 503");
      await Promise.all([requester.end(), second.end()]);
    });
  });
}
