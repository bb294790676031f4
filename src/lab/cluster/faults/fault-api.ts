/** Convenience methods for injecting faults. Each one is a shorthand for `Cluster.inject`. */

import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { type DurationRange, parseDurationRange } from "../../../lib/platform/duration.ts";
import { optionalOptions } from "../../../lib/platform/optional-options.ts";
import { parseDuration } from "../../../lib/platform/timer-duration.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { InjectOptions } from "../../faults/active-fault.ts";
import { type Fault, type LinkCondition, reorderingOf } from "../../faults/fault.ts";
import { checkedFaultOptions } from "./check-fault.ts";

/** A number of ms, or a text such as "500ms", "3s" or "2m". */
export type Duration = number | string;

/**
 * The options that all faults share. A fault also takes its duration by itself: `crash("2s")` is
 * `crash({ forMs: "2s" })`.
 */
export interface FaultOptions {
  /** Like `InjectOptions.forMs`, but also accepts a text such as "3s". */
  readonly forMs?: Duration | null | undefined;
  readonly force?: boolean;
}

/** @throws GraftError INVALID_OPTION */
export function durationOf(option: string, duration: Duration): number {
  const ms = typeof duration === "string" ? parseDuration(duration) : duration;
  if (typeof ms !== "number") throw invalidOption(option, duration, "ms, or a time such as 500ms, 3s or 2m");
  return ms;
}

/** Also takes a text with a sign, such as "-1m30s". @throws GraftError INVALID_OPTION */
export function signedDurationOf(option: string, duration: Duration): number {
  if (typeof duration !== "string") return durationOf(option, duration);
  return (duration.startsWith("-") ? -1 : 1) * durationOf(option, duration.replace(/^[+-]/, ""));
}

/** Takes two durations, one for both ends, or a range such as "20ms-80ms". @throws GraftError INVALID_OPTION */
function rangeOf(min: Duration, max: Duration | undefined): DurationRange {
  const range = typeof min === "string" && max === undefined ? parseDurationRange(min) : null;
  return range ?? { minMs: durationOf("minMs", min), maxMs: durationOf("maxMs", max ?? min) };
}

const isOptions = (value: Duration | FaultOptions | undefined): value is FaultOptions => isRecord(value);

const isDuration = (value: unknown): value is Duration => typeof value === "number" || typeof value === "string";

/**
 * Reads the arguments of `delay` and `reorder`. The second is the longest delay, unless it is
 * options or follows a range.
 */
function delayArguments(
  min: Duration,
  second: Duration | FaultOptions | undefined,
  ...rest: readonly (Duration | FaultOptions | undefined)[]
): { readonly max: Duration | undefined; readonly lifetime: FaultOptions } {
  const isRange = typeof min === "string" && parseDurationRange(min) !== null;
  if (isRange || isOptions(second)) return { max: undefined, lifetime: mergedOptions(second, ...rest) };
  return { max: second, lifetime: mergedOptions(...rest) };
}

/** Tells the last arguments of a fault method from a node id or a list of them. */
export const isLifetime = (value: unknown): value is Duration | FaultOptions =>
  isRecord(value) || typeof value === "number" || (typeof value === "string" && /^\d/.test(value));

/**
 * Merges the last arguments of a fault method, each of which is a duration or options. Later
 * options override earlier ones.
 * @throws GraftError INVALID_OPTION, also if a duration by itself is not the only duration
 */
export function mergedOptions<Options extends FaultOptions>(
  ...given: readonly (Duration | Options | undefined)[]
): Partial<Options> {
  const entries = given.flatMap((one) =>
    isDuration(one)
      ? [["forMs", one]]
      : Object.entries(optionalOptions("options", one, "a duration, or an object with forMs and force")),
  );
  const defined = entries.filter(([, value]) => value !== undefined);
  const durations = defined.filter(([name]) => name === "forMs").map(([, value]) => value);
  if (durations.length > 1 && given.some(isDuration))
    throw invalidOption("forMs", durations.map(String).join(" and "), "only one duration");
  return Object.fromEntries(defined);
}

/**
 * Where the option `strength` is a time too, a number could mean either it or the duration.
 * @throws GraftError INVALID_OPTION
 */
export function refuseBareNumber(strength: string, ...given: readonly unknown[]): void {
  const ms = given.find((one) => typeof one === "number");
  if (ms === undefined) return;
  throw invalidOption(
    "options",
    ms,
    `{ ${strength}: ${ms} } for the fault's strength, or { forMs: ${ms} } for its duration`,
  );
}

/**
 * The first argument of `pause`, `isolate` and their like may be null, which lasts until `heal`, and
 * `options.forMs` overrides it.
 */
export const asOptions = (forMs?: Duration | FaultOptions | null): FaultOptions | undefined =>
  forMs === null || isDuration(forMs) ? { forMs } : forMs;

/** Merges and checks the last arguments of a fault method. @throws GraftError INVALID_OPTION */
export function injectOptions(lifetime?: Duration | FaultOptions, options?: FaultOptions): InjectOptions {
  const { forMs, force } = checkedFaultOptions(mergedOptions(lifetime, options));
  if (isDuration(options)) throw invalidOption("options", options, "an object with forMs and force");
  if (forMs === undefined) return { force };
  return { force, forMs: forMs === null ? null : durationOf("forMs", forMs) };
}

type Inject = (fault: Fault<NodeId>, options: InjectOptions) => Promise<void>;

/**
 * Injects faults into the messages from one node to another. An end of `null` matches any node.
 *
 * @example
 * ```ts
 * await cluster.link("n1", "n2").drop(0.2, { forMs: "5s" });
 * await cluster.link("n2", "n3").delay("20ms", "80ms");
 * await cluster.heal();
 * ```
 */
export class LinkFaults {
  readonly #inject: Inject;
  readonly #links: readonly { readonly from: NodeId | null; readonly to: NodeId | null }[];

  constructor(inject: Inject, from: NodeId | null, to: NodeId | null, isBothWays = false) {
    this.#inject = inject;
    this.#links = [{ from, to }, ...(isBothWays ? [{ from: to, to: from }] : [])];
  }

  /** Drops all messages. */
  cut(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "cut", links: this.#links }, forMs, options);
  }

  /** Drops each message with probability `chance`, from 0 to 1. */
  drop(chance: number, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#setCondition({ type: "drop", chance }, forMs, options);
  }

  /** Delivers each message twice with probability `chance`. */
  duplicate(chance: number, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#setCondition({ type: "duplicate", chance }, forMs, options);
  }

  /** Flips one bit in each message with probability `chance`. */
  corrupt(chance: number, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#setCondition({ type: "corrupt", chance }, forMs, options);
  }

  /** Delays each message by `minMs` to `maxMs`, and preserves the order of messages. */
  async delay(
    minMs: Duration,
    maxMs?: Duration | FaultOptions,
    forMs?: Duration | FaultOptions,
    options?: FaultOptions,
  ): Promise<void> {
    const { max, lifetime } = delayArguments(minMs, maxMs, forMs, options);
    return this.#setCondition({ type: "delay", ...rangeOf(minMs, max) }, lifetime);
  }

  /** Delays each message independently by `minMs` to `maxMs`, so that messages can overtake each other. */
  async reorder(
    minMs: Duration,
    maxMs?: Duration | FaultOptions,
    forMs?: Duration | FaultOptions,
    options?: FaultOptions,
  ): Promise<void> {
    const { max, lifetime } = delayArguments(minMs, maxMs, forMs, options);
    return this.#setCondition(reorderingOf(rangeOf(minMs, max), max === undefined), lifetime);
  }

  /**
   * Drops all messages of one kind, named as in scenarios: `AppendEntries`, `RequestVote` and so on. A candidate that
   * loses only its `RequestVoteAnswer` messages can keep the cluster without a leader until the fault ends, because
   * each of its requests resets the voters' election timers.
   */
  block(kind: string, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#aim("block", kind, forMs, options);
  }

  /**
   * Keeps all messages of one kind back, and delivers them in order when the fault ends. The kinds are those of
   * `block`. At most 64 MiB are held for one node, and further messages are dropped.
   * @example await cluster.link("n1", "n2").hold("AppendEntries");
   */
  hold(kind: string, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#aim("hold", kind, forMs, options);
  }

  async #aim(
    type: "block" | "hold",
    kind: string,
    forMs?: Duration | FaultOptions,
    options?: FaultOptions,
  ): Promise<void> {
    for (const { from, to } of this.#links) await this.#do({ type, filter: { kind, from, to } }, forMs, options);
  }

  #setCondition(condition: LinkCondition, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "link", links: this.#links, weather: condition }, forMs, options);
  }

  async #do(fault: Fault<NodeId>, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#inject(fault, injectOptions(forMs, options));
  }
}

/**
 * Injects faults into the broker that the cluster started. All nodes communicate through the broker, so `stop` and
 * `pause` break the quorum and need `force`.
 *
 * @example
 * ```ts
 * await cluster.broker.restart("500ms");
 * await cluster.broker.pause("2s", { force: true });
 * ```
 */
export class BrokerFaults {
  readonly #inject: Inject;

  constructor(inject: Inject) {
    this.#inject = inject;
  }

  /** Closes the broker's connections and its port until the fault ends. Default duration: 60 s. */
  async stop(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#inject({ type: "brokerStop", forMs: null }, injectOptions(asOptions(forMs), options));
  }

  /** Stops the broker and starts it on the same port after `downMs`. Default: 100 ms. */
  async restart(downMs: Duration | FaultOptions = {}): Promise<void> {
    const { forMs = 100 } = isOptions(downMs) ? injectOptions(downMs) : { forMs: durationOf("downMs", downMs) };
    if (forMs === null) throw invalidOption("forMs", forMs, "a duration; stop() keeps the broker down until heal()");
    await this.#inject({ type: "broker", downMs: forMs }, {});
  }

  /** Freezes the broker and leaves its connections open. Default duration: 60 s. */
  async pause(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#inject({ type: "brokerPause", forMs: null }, injectOptions(asOptions(forMs), options));
  }
}
