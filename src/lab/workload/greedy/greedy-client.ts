/**
 * Clients that ask for as much as they can at once, through ordinary calls. The simulator, chaos and the benchmarks
 * run them beside a `Bystander`. A greedy client works in rounds, and each round starts all its calls without
 * waiting for any of them.
 */
import { isGraftError } from "../../../lib/errors.ts";
import { type LoadBatch, type LoadClient, numberedValue, numberOf, times } from "./load-client.ts";

export const GREEDY_KINDS = ["reads", "writes", "watches", "resumes", "burst", "locks"] as const;
export type GreedyKind = (typeof GREEDY_KINDS)[number];

export interface GreedySizes {
  /** The size of a large value. */
  readonly valueBytes: number;
  /** The gets of a large value in one round. */
  readonly reads: number;
  /** The puts of large values in one round. */
  readonly writes: number;
  /** The watches that one large value reaches, and the connections over which they are spread. */
  readonly watches: number;
  readonly watchConnections: number;
  /** The watches that resume together, and the writes of other keys that they have missed. */
  readonly resumes: number;
  readonly missedWrites: number;
  /** The small puts in one round. */
  readonly burst: number;
  /** The lock requests in one round. */
  readonly locks: number;
}

export interface GreedyDeps {
  /** Opens a further connection. The caller closes all of them. */
  readonly connect: () => Promise<LoadClient>;
  /** Begins the name of every key and lock. */
  readonly prefix: string;
  readonly sizes: GreedySizes;
  /** Ends the watches. Thousands of them listen to it, so it should be that of a `sharedController`. */
  readonly signal: AbortSignal;
  /**
   * Called for each call or delivery that has succeeded. `bytes` counts a value once for each
   * connection that it had to cross.
   */
  readonly onDone: (bytes: number) => void;
  readonly onFailure: (error: unknown) => void;
}

/** Resolves when all calls of the round have settled. */
export type Round = () => Promise<void>;

/** Writes what the kind needs, at a modest pace, and returns its round. Rejects if a call of that preparation fails. */
export const prepareGreedy = (kind: GreedyKind, deps: GreedyDeps): Promise<Round> => KINDS[kind](deps);

/** A greedy client may be slowed down, but is refused only at a stated limit. */
export const isStatedLimit = (error: unknown): boolean =>
  isGraftError(error) && (error.code === "OVERLOADED" || error.code === "LIMIT_EXCEEDED");

const SMALL = new Uint8Array(64);
/** Writes go to few keys, so the store stays small however long the load runs. */
const LARGE_KEYS = 16;
const SMALL_KEYS = 500;
/** The calls that a preparation makes at once. */
const MODEST_CALLS = 250;
/** Each of these connections requests every lock, so that most requests wait in a queue. */
const LOCK_CONNECTIONS = 4;

const KINDS: Readonly<Record<GreedyKind, (deps: GreedyDeps) => Promise<Round>>> = {
  async reads(deps) {
    const { prefix, sizes } = deps;
    const client = await deps.connect();
    await client.put(`${prefix}large`, new Uint8Array(sizes.valueBytes));
    return () => allAtOnce(deps, sizes.reads, sizes.valueBytes, () => client.get(`${prefix}large`));
  },

  /** The client writes under a lock, so its own renewals compete with its writes. */
  async writes(deps) {
    const { prefix, sizes } = deps;
    const client = await deps.connect();
    const value = new Uint8Array(sizes.valueBytes);
    const write = () =>
      allAtOnce(deps, sizes.writes, value.length, (at) => client.put(`${prefix}large/${at % LARGE_KEYS}`, value));
    return () => client.withLock(`${prefix}import`, write).catch(deps.onFailure);
  },

  watches: prepareWatches,
  resumes: prepareResumes,

  async burst(deps) {
    const { prefix, sizes } = deps;
    const client = await deps.connect();
    return () =>
      allAtOnce(deps, sizes.burst, SMALL.length, (at) => client.put(`${prefix}small/${at % SMALL_KEYS}`, SMALL));
  },

  async locks(deps) {
    const clients = await Promise.all(times(LOCK_CONNECTIONS, deps.connect));
    const names = Math.ceil(deps.sizes.locks / LOCK_CONNECTIONS);
    const requestAll = (client: LoadClient) =>
      allAtOnce(deps, names, 0, (at) => client.withLock(`${deps.prefix}lock/${at}`, async () => undefined));
    return async () => void (await Promise.all(clients.map(requestAll)));
  },
};

/** A round writes one large value, and waits until every watch has shown it. */
async function prepareWatches(deps: GreedyDeps): Promise<Round> {
  const { prefix, sizes, signal, onDone, onFailure } = deps;
  const key = `${prefix}config`;
  const writer = await deps.connect();
  const clients = await Promise.all(times(sizes.watchConnections, deps.connect));
  const perClient = Math.ceil(sizes.watches / clients.length);
  let number = 0;
  await writer.put(key, numberedValue(number));
  const watches = clients.flatMap((client) =>
    times(perClient, () => client.watch(key, null, signal)[Symbol.asyncIterator]()),
  );
  await Promise.all(watches.map((watch) => watch.next()));
  const filler = new Uint8Array(sizes.valueBytes);
  return async () => {
    number += 1;
    const written = writer.put(key, numberedValue(number, filler));
    const shown = watches.map((watch) =>
      untilShown(watch, number).then(() => onDone(filler.length / perClient), onFailure),
    );
    await written.then(() => Promise.all(shown), onFailure);
  };
}

/**
 * Each watch has its own prefix, with one change behind many writes of other keys. Every round resumes
 * from the same old cursors.
 */
async function prepareResumes(deps: GreedyDeps): Promise<Round> {
  const { prefix, sizes, signal } = deps;
  const client = await deps.connect();
  const tenant = (at: number): string => `${prefix}tenant/${at}/`;
  const cursors: string[] = [];
  await modestly(sizes.resumes, async (at) => {
    for await (const { cursor } of client.watch(tenant(at), null, signal)) {
      cursors[at] = cursor;
      return;
    }
  });
  await modestly(sizes.missedWrites, (at) => client.put(`${prefix}small/${at % SMALL_KEYS}`, SMALL));
  await modestly(sizes.resumes, (at) => client.put(`${tenant(at)}plan`, SMALL));
  return () =>
    allAtOnce(deps, sizes.resumes, SMALL.length, async (at) => {
      for await (const { values } of client.watch(tenant(at), cursors[at] ?? null, signal))
        if (values.length > 0) return;
    });
}

async function untilShown(watch: AsyncIterator<LoadBatch>, number: number): Promise<void> {
  for (let next = await watch.next(); next.done !== true; next = await watch.next())
    if (next.value.values.some((value) => numberOf(value) >= number)) return;
}

type Call = (index: number) => Promise<unknown>;

async function allAtOnce({ onDone, onFailure }: GreedyDeps, count: number, bytes: number, call: Call): Promise<void> {
  const done = (): void => onDone(bytes);
  await Promise.all(times(count, (at) => call(at).then(done, onFailure)));
}

async function modestly(count: number, call: Call): Promise<void> {
  for (let from = 0; from < count; from += MODEST_CALLS)
    await Promise.all(times(Math.min(MODEST_CALLS, count - from), (at) => call(from + at)));
}
