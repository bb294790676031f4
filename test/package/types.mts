/** The package's declarations, compiled with the strictest settings, once as an ES module and once as CommonJS. */
import {
  type Cluster,
  defineMachine,
  type ElectedNode,
  type Graft,
  GraftError,
  type GraftNode,
  type InputSchema,
  type MachineClient,
  type NatsConnection,
  type RaftNode,
  runChaos,
  startNode,
} from "graft-ts";
import { type Graft as ClientOnly, connect } from "graft-ts/client";
import { type SetupContext, startCluster } from "graft-ts/lab";

export async function useBothEntries(connection: NatsConnection): Promise<void> {
  const cluster: Cluster = await startCluster({ size: 3 });
  await runChaos(cluster, { level: "brutal" });
  await startNode({ cluster: { name: "jobs", size: 3 }, dataDir: "n1", thread: "same", nats: { connection } });
  // @ts-expect-error The size is a number. This fails if the declarations have decayed to `any`.
  await startCluster({ size: "3" });
}

export async function useClientEntry(): Promise<Graft> {
  await using cluster = await startCluster({ port: 4222 });
  const clients: ClientOnly[] = [await cluster.connect(), await connect({ cluster: cluster.name })];
  return clients[1] as ClientOnly;
}

export const codeOf = (error: unknown): string | null => (error instanceof GraftError ? error.code : null);

const counter = defineMachine({
  initial: () => ({ sum: 0 }),
  schemas: { parse: {} as InputSchema<string, number> },
  commands: { add: (state, n: number) => (state.sum += n), parse: (state, n) => (state.sum = n) },
  queries: { sum: (state) => state.sum },
});

export async function useTypedMachine({ commands, queries }: MachineClient<typeof counter>): Promise<number[]> {
  // @ts-expect-error The input is a number.
  await commands.add("1");
  // @ts-expect-error There is no such query.
  await queries.product();
  // @ts-expect-error Handlers are synchronous.
  defineMachine({ initial: () => ({}), commands: { async late() {} } });
  return [await commands.add(1), await commands.parse("1"), await queries.sum(undefined, { consistency: "stale" })];
}

/** Under `declaration`, the package must export every type that an inferred type names. */
export const commandsOf = (graft: Graft) => graft.machine<typeof counter>().commands;
export const queriesOf = (graft: Graft) => graft.machine<typeof counter>().queries;

/** The options of a connection take unset environment variables, and `after` takes the `next` of a page. */
export async function useUnsetOptions(unset: undefined, next: string | null): Promise<void> {
  const { NATS_TOKEN, NATS_CA, POD_NAME } = process.env;
  const { kv } = await connect({ cluster: "jobs", name: POD_NAME, token: NATS_TOKEN, tls: { caFile: NATS_CA } });
  await kv.list({ after: next });
  await kv.json("settings/", {} as InputSchema<number>).list({ after: unset });
  // @ts-expect-error A condition that is missing by mistake must not turn into an unconditional delete.
  await kv.delete("a", { revision: unset });
}

interface Database {
  query(text: string): Promise<{ rows: unknown[] }>;
  query(text: string, callback: (error: Error) => void): void;
  transaction<T>(work: () => Promise<T>): Promise<T>;
}

/**
 * The simulator's `service()` wraps a fake object. The wrapper has the type of a client whose methods return promises,
 * and the fake's synchronous methods return promises too.
 */
export function useServices({ service }: SetupContext, fake: Database): Database {
  const cache = service("cache", {
    size: () => 1,
    clear() {},
    parse: (text: string) => JSON.parse(text),
    echo: <T extends object>(value: T): T => value,
    fail(): never {
      throw new Error("refused");
    },
  });
  cache.size() satisfies Promise<number>;
  void [cache.clear().then, cache.echo({}).then, cache.fail().then];
  // @ts-expect-error The result is a promise, and not `any`.
  cache.parse("1") satisfies number;
  return service("db", fake);
}

/** `service()` accepts a fake whose methods use a type parameter. */
export function storeOf<T>(
  { service }: SetupContext,
  values: Map<string, T>,
): { get(key: string): Promise<T | undefined> } {
  const store = service("store", { get: (key: string) => values.get(key) }, { lateRequests: false });
  void store.get("a").then((value) => value);
  return store;
}

interface Cache {
  get(key: string): Promise<string>;
  get(key: string, callback: (value: string) => void): void;
}

/** The wrapper from `service()` returns a promise even from a method's overload that takes a callback. */
export function useCache({ service }: SetupContext, fake: Cache): Promise<string> {
  const cache = service("cache", fake);
  cache.get("a", (value) => value.length) satisfies Promise<void>;
  return cache.get("a");
}

interface Bank {
  readonly send: () => Promise<string> & { abort(): void };
  pay(this: { readonly secret: string }): Promise<void>;
}

/**
 * The wrapper from `service()` needs no `this` from its caller, and returns plain promises without the extra methods of
 * the fake's promises.
 */
export function useBank({ service }: SetupContext, fake: Bank): Promise<void> {
  const bank = service("bank", fake);
  // @ts-expect-error The promise has no such method.
  bank.send().abort();
  return bank.pay();
}

/** The members and the constructor that `vi.fn` and `jest.fn` add to a function. */
type Mocked<Method> = Method & { new (...args: unknown[]): object; mock: { calls: unknown[] }; mockClear(): void };

/**
 * If a fake's method is a mock function, the method of the wrapper from `service()` does not have the type of a mock.
 */
export function useMailer(
  { service }: SetupContext,
  send: Mocked<(to: string) => Promise<number>>,
  transaction: Mocked<Database["transaction"]>,
): Promise<number> {
  const mailer = service("mailer", { send });
  const wrapper: typeof mailer = { send: (to) => mailer.send(to) };
  // @ts-expect-error Only the fake's method has this member.
  void mailer.send.mock;
  // A generic method keeps its whole type.
  return service("db", { transaction }).transaction(() => wrapper.send("ann"));
}

/** A node of either protocol is an `ElectedNode`. */
export const asElected = (node: RaftNode | GraftNode): ElectedNode => node;

/** JSON keys take the input of their schema, and return its output. */
export async function useJsonKeys(
  { kv }: Graft,
  schema: InputSchema<{ n: string }, number>,
): Promise<number | undefined> {
  const typed = kv.json("settings/", schema);
  await typed.put("a", { n: "7" });
  const entry = await typed.get("a");
  // @ts-expect-error The value is a number. This fails if it has decayed to `any`.
  entry?.value satisfies string | undefined;
  // @ts-expect-error The key may be missing.
  entry.value;
  return entry?.value;
}
