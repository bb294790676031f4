/** Counts what the seeds of an application have reached. A tally is a plain value, which can leave a worker thread. */
import { SCHEDULES_PREFIX } from "../../../lib/client/jobs/schedules/state.ts";
import { SHARDS_PREFIX } from "../../../lib/client/jobs/shards/state.ts";
import { LockKind } from "../../../lib/wire/store-messages.ts";
import type { SimulatedWork } from "./options.ts";

export type WorkName = Pick<SimulatedWork, "kind" | "name">;

export interface WorkTally extends WorkName {
  runs: number;
  struck: number;
  /** The time from the start of the application to the earliest run, or Infinity. */
  firstRunMs: number;
  /** For a schedule that has not run, the time of day of its next tick. */
  nextTickMs: number | null;
}

export interface ServiceTally {
  readonly name: string;
  calls: number;
  struck: number;
}

/** A fake that a service has handed to a replica without a wrapper. */
export interface UnwrappedFake {
  /** The member or the method of the service, such as "pool.connect". */
  readonly source: string;
  /** One of the fake's `async` methods. */
  readonly method: string;
  /** The code that would wrap the fake. */
  readonly line: string;
}

export interface Tally {
  seeds: number;
  faults: number;
  /** The calls that the replicas have made, of their clients and of services. */
  calls: number;
  lostClaims: number;
  uncertainWrites: number;
  /** The number of dead replicas whose code has run again. */
  wokenDead: number;
  /** By the code or the name of the error. */
  readonly crashes: Map<string, number>;
  /** By the id of the work. */
  readonly work: Map<string, WorkTally>;
  /** By name. */
  readonly services: Map<string, ServiceTally>;
  /** The first one of each source. */
  readonly unwrappedFakes: Map<string, UnwrappedFake>;
  /** The methods at which the search for unwrapped fakes has used up a budget. */
  readonly searchStoppedAt: Set<string>;
  /** The methods with an argument that rules out a late request. */
  readonly noLateRequestsAt: Set<string>;
  /** The first programming error in code that `check` has not awaited, or null. */
  errorAfterCheck: string | null;
}

/** Names may be random, and each seed would then add its own. */
const NAMES_MAX = 10_000;

export const ALL_LOCKS: WorkName = { kind: "locks", name: "" };

export const emptyTally = (): Tally => ({
  seeds: 0,
  faults: 0,
  calls: 0,
  lostClaims: 0,
  uncertainWrites: 0,
  wokenDead: 0,
  crashes: new Map(),
  work: new Map(),
  services: new Map(),
  unwrappedFakes: new Map(),
  searchStoppedAt: new Set(),
  noLateRequestsAt: new Set(),
  errorAfterCheck: null,
});

export const workIdOf = ({ kind, name }: WorkName): string => `${kind} ${name}`;

/**
 * Returns the work that runs under a claim. Schedules and shards take claims of elections, under prefixes of their own.
 */
export function workUnder(claim: { readonly kind: LockKind; readonly name: string }): WorkName {
  if (claim.kind !== LockKind.ELECTION) return ALL_LOCKS;
  if (claim.name.startsWith(SCHEDULES_PREFIX))
    return { kind: "schedule", name: claim.name.slice(SCHEDULES_PREFIX.length) };
  if (claim.name.startsWith(SHARDS_PREFIX)) {
    const [escaped = ""] = claim.name.slice(SHARDS_PREFIX.length).split("/");
    return { kind: "shards", name: escaped.replace(/%25|%2F/g, decodeURIComponent) };
  }
  return { kind: "election", name: claim.name };
}

/** Returns the row of the work, and adds one if the tally has none. */
export function rowOfWork(tally: Tally, { kind, name }: WorkName): WorkTally {
  const id = workIdOf({ kind, name });
  const row = tally.work.get(id) ?? { kind, name, runs: 0, struck: 0, firstRunMs: Infinity, nextTickMs: null };
  if (tally.work.size < NAMES_MAX) tally.work.set(id, row);
  return row;
}

/** Returns the row of the service, and adds one if the tally has none. */
export function rowOfService({ services }: Tally, name: string): ServiceTally {
  const row = services.get(name) ?? { name, calls: 0, struck: 0 };
  if (services.size < NAMES_MAX) services.set(name, row);
  return row;
}

export function addUnwrappedFakes({ unwrappedFakes }: Tally, fakes: Iterable<UnwrappedFake>): void {
  for (const fake of fakes)
    if (!unwrappedFakes.has(fake.source) && unwrappedFakes.size < NAMES_MAX) unwrappedFakes.set(fake.source, fake);
}

export function addMethods(listed: Set<string>, methods: Iterable<string>): void {
  for (const method of methods) if (listed.size < NAMES_MAX) listed.add(method);
}

/** Counts one fault for each work that any of its victims is running. */
export function countHit(tally: Tally, victims: readonly { readonly runningWork: readonly string[] }[]): void {
  for (const id of new Set(victims.flatMap(({ runningWork }) => runningWork))) {
    const row = tally.work.get(id);
    if (row !== undefined) row.struck += 1;
  }
}

export function countCrashes({ crashes }: Tally, cause: string, count = 1): void {
  crashes.set(cause, (crashes.get(cause) ?? 0) + count);
}

export function addToTally(sum: Tally, added: Tally): void {
  for (const key of ["seeds", "faults", "calls", "lostClaims", "uncertainWrites", "wokenDead"] as const)
    sum[key] += added[key];
  for (const [cause, count] of added.crashes) countCrashes(sum, cause, count);
  for (const work of added.work.values()) {
    const row = rowOfWork(sum, work);
    row.runs += work.runs;
    row.struck += work.struck;
    row.firstRunMs = Math.min(row.firstRunMs, work.firstRunMs);
    row.nextTickMs ??= work.nextTickMs;
  }
  for (const { name, calls, struck } of added.services.values()) {
    const row = rowOfService(sum, name);
    row.calls += calls;
    row.struck += struck;
  }
  addUnwrappedFakes(sum, added.unwrappedFakes.values());
  addMethods(sum.searchStoppedAt, added.searchStoppedAt);
  addMethods(sum.noLateRequestsAt, added.noLateRequestsAt);
  sum.errorAfterCheck ??= added.errorAfterCheck;
}
