/**
 * The floor shows what a synced, replicated write over NATS costs in Node.js when nothing else is done. It has no terms, sessions,
 * checks, reads or recovery. A lock is two writes and excludes nobody, and a change is published once for all its watches.
 */
import { EventEmitter, on } from "node:events";
import { join } from "node:path";
import type { BenchBroker } from "../arguments.ts";
import { isInstalled, until } from "../peers/scratch.ts";
import { BENCH_PROGRAM } from "../program.ts";
import { brokerAbsence, deployBroker, loadNats } from "./broker.ts";
import { FLOOR_MEMBER, FLOOR_SUBJECTS, type FloorMemberOptions } from "./floor-member.ts";
import { HEALTHY_MS_MAX, MEMBERS, Members, type StoreClient, type System } from "./system.ts";

const REQUEST = { timeout: 10_000 };
const LOCK_RECORD = new Uint8Array(32);

export const floorSystem = (kind: BenchBroker): System => ({
  rows: ["puts", "latency", "fleet-puts", "fleet-locks", "large", "fan-out"],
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

async function connectFloor(servers: string): Promise<StoreClient> {
  // By default, `nats` captures a stack trace for each request.
  const connection = await loadNats().connect({ servers, noAsyncTraces: true });
  const changes = new EventEmitter();
  const never = new AbortController().signal;
  const put: StoreClient["put"] = (key, value) => connection.request(FLOOR_SUBJECTS.put + key, value, REQUEST);
  return {
    put,
    get: () => Promise.reject(new Error("the floor has no reads")),
    /** Watches one key from now on. The watches of a connection share one subscription. */
    async *watch(key, _after, signal) {
      if (changes.listenerCount(key) === 0)
        connection.subscribe(FLOOR_SUBJECTS.change + key, { callback: (_, { data }) => changes.emit(key, data) });
      const changed = on(changes, key, { signal });
      await connection.request(FLOOR_SUBJECTS.watch + key, undefined, REQUEST);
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
