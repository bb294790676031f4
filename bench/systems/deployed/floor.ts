/**
 * The floor shows what a synced, replicated write over NATS costs in Node.js when nothing else is done. It has no
 * terms, sessions, checks, reads or recovery. A lock is two writes and excludes nobody, and a change is published
 * once for all its watches.
 */
import { EventEmitter, on } from "node:events";
import { join } from "node:path";
import type { NatsConnection } from "nats";
import { BENCH_PROGRAM } from "../../clusters/program.ts";
import { isInstalled, until } from "../../clusters/scratch.ts";
import type { BenchBroker } from "../../harness/arguments.ts";
import { brokerAbsence, deployBroker, loadNats } from "./broker.ts";
import { FLOOR_MEMBER, FLOOR_SUBJECTS, type FloorMemberOptions } from "./floor-member.ts";
import { HEALTHY_MS_MAX, MEMBERS, Members, type StoreClient, type System } from "./system.ts";

const SILENCE_MS_MAX = 10_000;
const LOCK_RECORD = new Uint8Array(32);

export const floorSystem = (kind: BenchBroker): System => ({
  rows: ["puts", "latency", "lock-latency", "fleet-puts", "fleet-locks", "large", "fan-out"],
  absent: async () => (isInstalled("nats") ? brokerAbsence(kind) : "the package nats is not installed"),
  connect: connectFloor,
  async deploy(folder, _route, size = MEMBERS) {
    const broker = await deployBroker(kind);
    const commands = Array.from({ length: size }, (_, member) => {
      const options: FloorMemberOptions = { member, size, servers: broker.url, file: join(folder, `${member}`) };
      return [process.execPath, BENCH_PROGRAM, FLOOR_MEMBER, JSON.stringify(options)];
    });
    const ready = new Set<number>();
    const members = new Members(commands, (member) => ready.add(member));
    return {
      title: `floor, ${broker.title}`,
      members,
      broker,
      retriesItself: false,
      leader: () =>
        until("the start of the floor", HEALTHY_MS_MAX, async () => {
          members.checkAlive();
          return ready.size === size ? 0 : null;
        }),
      address: () => broker.url,
      connect: () => connectFloor(broker.url),
      close: () => members.close().then(() => broker.close()),
    };
  },
});

/**
 * `request` of `nats` makes a timer and a random id for each call, which a floor must not pay for. Here all
 * calls share one of each.
 */
function requesterOn(connection: NatsConnection): (subject: string, bytes?: Uint8Array) => Promise<void> {
  const inbox = `${loadNats().createInbox()}.`;
  const pending = new Map<number, { resolve(): void; reject(error: Error): void }>();
  let lastId = 0;
  let overdueId = 0;
  connection.subscribe(`${inbox}*`, {
    callback(_, { subject, headers }) {
      const id = Number(subject.slice(inbox.length));
      if (headers?.hasError) pending.get(id)?.reject(new Error("the floor has no leader"));
      else pending.get(id)?.resolve();
      pending.delete(id);
    },
  });
  const timer = setInterval(() => {
    for (const [id, { reject }] of pending) if (id <= overdueId) reject(new Error("the floor has not answered"));
    overdueId = lastId;
  }, SILENCE_MS_MAX);
  void connection.closed().then(() => clearInterval(timer));
  return (subject, bytes) =>
    new Promise((resolve, reject) => {
      pending.set(++lastId, { resolve, reject });
      connection.publish(subject, bytes, { reply: inbox + lastId });
    });
}

async function connectFloor(servers: string): Promise<StoreClient> {
  const connection = await loadNats().connect({ servers });
  const request = requesterOn(connection);
  const changes = new EventEmitter();
  const never = new AbortController().signal;
  const put: StoreClient["put"] = (key, value) => request(FLOOR_SUBJECTS.put + key, value);
  return {
    put,
    get: () => Promise.reject(new Error("the floor has no reads")),
    /** Watches one key from now on. The watches of a connection share one subscription. */
    async *watch(key, _after, signal) {
      if (changes.listenerCount(key) === 0)
        connection.subscribe(FLOOR_SUBJECTS.change + key, { callback: (_, { data }) => changes.emit(key, data) });
      const changed = on(changes, key, { signal });
      await request(FLOOR_SUBJECTS.watch + key);
      yield { values: [], cursor: "" };
      for await (const values of changed) yield { values, cursor: "" };
    },
    async withLock(name, work) {
      await put(name, LOCK_RECORD);
      await work(never);
      await put(name, LOCK_RECORD);
    },
    close: () => connection.close(),
  };
}
