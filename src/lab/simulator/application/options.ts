/** The public types of `simulate`, and the checks of its options. */
import { types } from "node:util";
import { type ConnectOptions, checkedClientSettings } from "../../../lib/client/connect.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { checkedOptions, checkedSignal, checkedWhole, checkFunction } from "../../../lib/client/values/arguments.ts";
import { invalidOption } from "../../../lib/errors.ts";
import { WAIT_MS_MAX } from "../../../lib/raft/core/types.ts";
import { isMachineDefinition, type MachineDefinition } from "../../../lib/service/typed-machine/definition.ts";

/** What the main function of a simulated process receives. */
export interface ReplicaContext {
  readonly graft: Graft;
  /** Aborts when the process should stop, as at SIGTERM. */
  readonly signal: AbortSignal;
  /** Such as `replica-1`. A replica keeps its name when it starts again. */
  readonly name: string;
  /** Adds a line to the story of a failure. It takes the arguments of `console.log`. */
  readonly log: (...values: unknown[]) => void;
}

/** An application under `simulate`. */
export interface SimulatedApplication {
  /** The main function of a process. It is called at each start of each replica. */
  readonly replica: (context: ReplicaContext) => unknown;
  /** Runs when all replicas have stopped, with a client that no fault hits. It throws to fail the seed. */
  readonly check?: (context: Pick<ReplicaContext, "graft" | "log">) => unknown;
}

/** Whether a method already returns plain promises. The first test is for `any` and `never`, which would pass too. */
type ReturnsPromises<Result> = [Result] extends [Promise<unknown> & string]
  ? false
  : [Result, keyof Result] extends [Promise<unknown>, keyof Promise<unknown>]
    ? true
    : false;

/**
 * Whether a method returns promises except in its last overload, which in many clients takes a callback and returns
 * nothing. `Result` is that of the last overload.
 */
type HasCallbackForm<Method, Result> = [Result] extends [Promise<unknown>]
  ? false
  : // biome-ignore lint/suspicious/noConfusingVoidType: this is the return type of a method
    [Result, Method] extends [void, (...args: never) => Promise<unknown>]
    ? true
    : false;

/**
 * The type of a method, kept for its generics and overloads. A mock function also has members such as `mock`, which a
 * service's method lacks, so its type is dropped if the one `Signature` describes all its calls.
 */
type KeptType<Method, Signature> = [keyof Method] extends [never]
  ? OmitThisParameter<Method>
  : Signature & Pick<Method, keyof Method> & (new (...args: unknown[]) => never) extends Method
    ? unknown
    : OmitThisParameter<Method>;

/**
 * A fake that `service` has wrapped. Each of its methods returns a promise, and one that already did keeps its type.
 */
export type SimulatedService<Fake> = {
  // Each method gets up to three signatures, and TypeScript uses the first that fits a call. If the fake has a type
  // parameter, TypeScript cannot resolve the conditions of the first and the third. The second has no condition, so the
  // method can still be called.
  [Key in keyof Fake]: Fake[Key] extends (...args: infer Args) => infer Result
    ? (ReturnsPromises<Result> extends true ? KeptType<Fake[Key], (...args: Args) => Result> : unknown) &
        ((...args: Args) => Promise<Awaited<Result>>) &
        (HasCallbackForm<Fake[Key], Result> extends true ? OmitThisParameter<Fake[Key]> : unknown)
    : Fake[Key];
};

/** The options of `service`. */
export interface ServiceOptions {
  /**
   * Whether a request may arrive after its timeout, and so after later calls. With false it is lost instead, as on a
   * single connection. The default is true, except for a service that a replica creates, or that a fake creates while
   * it serves a replica's call.
   */
  readonly lateRequests?: boolean;
}

/** What the function that creates an application receives. */
export interface SetupContext {
  /**
   * Wraps a fake of the outside world, such as a database. A replica's call of one of its methods takes time,
   * appears in the story, and may time out, whether or not it takes effect. A callback that is passed to it freezes
   * and dies with its replica.
   */
  readonly service: <Fake extends object>(name: string, fake: Fake, options?: ServiceOptions) => SimulatedService<Fake>;
}

/** Creates the application and its outside world for one run. */
export type CreateApplication = (context: SetupContext) => SimulatedApplication | Promise<SimulatedApplication>;

/** A kind of fault that `simulate` injects. */
export type SimulatedFault = "kill" | "freeze" | "cut" | "deploy" | "nodes" | "nats" | "service";

/** The options of `simulate`. */
export interface SimulateOptions {
  /** The number of seeds, up to 10,000,000. The default is 50, or 1 if `seed` is given. */
  readonly seeds?: number;
  /** The first seed. The default is 1. */
  readonly seed?: number;
  /** The number of replicas, from 1 to 20. The default is 3. */
  readonly replicas?: number;
  /**
   * The virtual time in which faults begin, up to an hour. The default is 20,000, or more to reach work that
   * first runs within a minute.
   */
  readonly forMs?: number;
  /**
   * The virtual time between the end of the last fault and the stop of the replicas, up to an hour. The default is
   * 30,000, or more if the application uses long TTLs or a long `callTimeoutMs`.
   */
  readonly calmMs?: number;
  /** The time of day at which the replicas start. The default is 2030-01-01T12:00:00Z. */
  readonly startAt?: Date | string | number;
  /** The kinds of fault. The default is true, which means all of them. */
  readonly faults?: readonly SimulatedFault[] | boolean;
  /** The options of each replica's client, and the defaults for its own calls of `connect`. */
  readonly client?: Pick<ConnectOptions, "ttlMs" | "callTimeoutMs" | "releaseOnDisconnect" | "maxRuns" | "logger">;
  /** The result of `defineMachine`. Its handlers run on the virtual clock. */
  readonly stateMachine?: MachineDefinition | undefined;
  /** Ends the search, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** How far the faults have reached one schedule, election or group of shards, or all locks together. */
export interface SimulatedWork {
  /** The work of `once` counts among the locks. */
  readonly kind: "schedule" | "election" | "shards" | "locks";
  /** It is empty for the locks. */
  readonly name: string;
  /** How often the work was started. A shard counts once each time that a replica takes it. */
  readonly runs: number;
  /** The number of faults that hit a replica, or the cluster, while that replica was running the work. */
  readonly struck: number;
}

/** How far the faults have reached the services of one name. */
export interface SimulatedCalls {
  readonly name: string;
  /** How often a replica called one of the methods. */
  readonly calls: number;
  /** The number of faults of the kind `service` that hit these calls. An outage counts once. */
  readonly struck: number;
}

/** What `simulate` has tried, summed over all seeds. */
export interface SimulateReport {
  readonly seeds: number;
  readonly faults: number;
  /** The claims that were lost, or whose holder was killed. */
  readonly lostClaims: number;
  /** The writes that failed with UNCERTAIN. */
  readonly uncertainWrites: number;
  /**
   * The processes that ended with an uncaught error such as LOCK_LOST, or called `process.exit`
   * with a code other than 0.
   */
  readonly crashes: number;
  /** The same crashes, by the code or the name of the error. */
  readonly crashCauses: Readonly<Record<string, number>>;
  /** The work that the replicas have asked for, up to 10,000 names. */
  readonly work: readonly SimulatedWork[];
  /** The services that the application has created, up to 10,000 names. */
  readonly services: readonly SimulatedCalls[];
  /**
   * Names what was not checked, each with the remedy: work that never ran or was never hit, replicas that made no
   * call, fakes that lack a `service`, and failed assertions that went to `onError`.
   */
  readonly warnings: readonly string[];
  /**
   * The methods, such as `db.insert`, whose values used up the budget of the search for fakes that lack a `service`.
   * `warnings` may then miss such a fake. The field is absent if the search never stopped.
   */
  readonly searchStoppedAt?: readonly string[];
  /**
   * The methods, such as `db.transaction`, that got an argument that cannot be copied, such as a callback or an
   * instance of a class. Such a request is lost instead of arriving late. The field is absent if there is no such
   * method.
   */
  readonly noLateRequestsAt?: readonly string[];
}

const SIMULATED_FAULTS: readonly SimulatedFault[] = ["kill", "freeze", "cut", "deploy", "nodes", "nats", "service"];
export const SEEDS_MAX = 10_000_000;
export const FIRST_SEED_MAX = Number.MAX_SAFE_INTEGER - SEEDS_MAX;

export interface SimulateSettings extends Required<SimulateOptions> {
  readonly create: CreateApplication;
  readonly startAt: number;
  readonly faults: readonly SimulatedFault[];
  /** The survey may raise a default, but not a given value. */
  readonly isDefault: Readonly<Record<"forMs" | "calmMs", boolean>>;
  /** True if the survey has seen a schedule. */
  readonly hasSchedules?: boolean;
  /** True if the run repeats a failure, so that its story may be told. */
  readonly isForStory?: boolean;
}

/** The settings that decide which work the faults can reach. */
export type FaultWindow = Pick<SimulateSettings, "forMs" | "faults">;

export const hasFaults = ({ faults, forMs }: FaultWindow): boolean => faults.length > 0 && forMs > 0;

/** A dead replica keeps its claims for a lease, and its successors must have time for the work after that. */
export const calmMsFor = (clientLimitsMs: readonly number[]): number =>
  Math.min(WAIT_MS_MAX, 6 * Math.max(5000, ...clientLimitsMs));

const NAMES = ["seeds", "seed", "replicas", "forMs", "calmMs", "startAt", "faults", "client", "stateMachine"] as const;
const CLIENT_NAMES = ["ttlMs", "callTimeoutMs", "releaseOnDisconnect", "maxRuns", "logger"] as const;

/** @throws GraftError INVALID_OPTION */
export function simulateSettings(create: CreateApplication, given?: SimulateOptions): SimulateSettings {
  checkFunction("application", create);
  const options = checkedOptions("options", given, [...NAMES, "signal"]);
  const { stateMachine } = options;
  if (stateMachine !== undefined && !isMachineDefinition(stateMachine))
    throw invalidOption("stateMachine", stateMachine, "the result of defineMachine");
  const client = checkedOptions("client", options.client, CLIENT_NAMES);
  checkedClientSettings(client);
  if (client.callTimeoutMs !== undefined) checkedWhole("callTimeoutMs", client.callTimeoutMs, 1, WAIT_MS_MAX);
  const calmMs = calmMsFor([client.ttlMs ?? 0, client.callTimeoutMs ?? 0]);
  return {
    create,
    seeds: checkedWhole("seeds", options.seeds ?? (options.seed === undefined ? 50 : 1), 1, SEEDS_MAX),
    seed: checkedWhole("seed", options.seed ?? 1, 0, FIRST_SEED_MAX),
    replicas: checkedWhole("replicas", options.replicas ?? 3, 1, 20),
    forMs: checkedWhole("forMs", options.forMs ?? 20_000, 0, WAIT_MS_MAX),
    calmMs: checkedWhole("calmMs", options.calmMs ?? calmMs, 0, WAIT_MS_MAX),
    startAt: checkedStart(options.startAt ?? "2030-01-01T12:00:00Z"),
    faults: checkedFaults(options.faults ?? true),
    isDefault: { forMs: options.forMs === undefined, calmMs: options.calmMs === undefined },
    client,
    stateMachine,
    signal: checkedSignal(options.signal),
  };
}

function checkedStart(startAt: Date | string | number): number {
  const isTime = ["string", "number"].includes(typeof startAt) || types.isDate(startAt);
  const ms = isTime ? new Date(startAt).getTime() : Number.NaN;
  if (ms >= 0) return ms;
  throw invalidOption("startAt", startAt, "a date from 1970 on, such as 2030-01-01T02:59:50Z");
}

function checkedFaults(faults: readonly SimulatedFault[] | boolean): readonly SimulatedFault[] {
  if (typeof faults === "boolean") return faults ? SIMULATED_FAULTS : [];
  const wrong = Array.isArray(faults) ? faults.filter((kind) => !SIMULATED_FAULTS.includes(kind)) : [faults];
  if (wrong.length === 0) return faults;
  throw invalidOption("faults", wrong[0], `true, false, or an array of ${SIMULATED_FAULTS.join(", ")}`);
}
