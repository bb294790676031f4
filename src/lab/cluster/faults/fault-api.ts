/** Faults in few words. Law: what is said here is `Cluster.inject`; nothing has another way. */
import type { NodeId } from "../../../lib/core/types.ts";
import { invalidOption } from "../../../lib/errors.ts";
import { type DurationRange, parseDurationRange } from "../../../lib/input/duration.ts";
import { parseDuration } from "../../../lib/platform/timer-duration.ts";
import type { Fault, LinkCondition } from "../../scenario/language/syntax.ts";
import type { InjectOptions } from "./active-fault.ts";
import { checkedFaultOptions } from "./check-fault.ts";

/** ms, or a text such as "500ms", "3s", "2m". */
export type Duration = number | string;

export interface FaultOptions {
  /** As `InjectOptions.forMs`, or a text. */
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

/**
 * Converts the options of a fault method. `lifetime` is the method's own `forMs` argument, which `options.forMs` overrides.
 * @throws GraftError INVALID_OPTION
 */
export function injectOptions(options?: FaultOptions, lifetime?: Duration | null): InjectOptions {
  const { forMs = lifetime, force } = checkedFaultOptions(options);
  if (forMs === undefined) return { force };
  return { force, forMs: forMs === null ? null : durationOf("forMs", forMs) };
}

type Inject = (fault: Fault<NodeId>, options: InjectOptions) => Promise<void>;

/** What can be done to the messages from one node to another; `null` is anybody. */
export class LinkFaults {
  readonly #inject: Inject;
  readonly #links: readonly { readonly from: NodeId | null; readonly to: NodeId | null }[];

  constructor(inject: Inject, from: NodeId | null, to: NodeId | null, isBothWays = false) {
    this.#inject = inject;
    this.#links = [{ from, to }, ...(isBothWays ? [{ from: to, to: from }] : [])];
  }

  /** None passes. */
  cut(options?: FaultOptions): Promise<void> {
    return this.#do({ type: "cut", links: this.#links }, options);
  }

  /** Each is lost by this chance, from 0 to 1. */
  drop(chance: number, options?: FaultOptions): Promise<void> {
    return this.#weather({ type: "drop", chance }, options);
  }

  /** Each comes twice by this chance. */
  duplicate(chance: number, options?: FaultOptions): Promise<void> {
    return this.#weather({ type: "duplicate", chance }, options);
  }

  /** In each a bit is flipped by this chance. */
  corrupt(chance: number, options?: FaultOptions): Promise<void> {
    return this.#weather({ type: "corrupt", chance }, options);
  }

  /** Each takes so many ms longer, and none overtakes another. */
  async delay(minMs: Duration, maxMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#weather({ type: "delay", ...rangeOf(minMs, maxMs) }, options);
  }

  /** Each takes so many ms longer, whatever becomes of the others. */
  async reorder(minMs: Duration, maxMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#weather({ type: "reorder", ...rangeOf(minMs, maxMs) }, options);
  }

  /** None of a kind passes: `AppendEntries`, `RequestVote`, ... as scenarios name them. */
  async block(kind: string, options?: FaultOptions): Promise<void> {
    for (const { from, to } of this.#links) await this.#do({ type: "block", filter: { kind, from, to } }, options);
  }

  #weather(weather: LinkCondition, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "link", links: this.#links, weather }, options);
  }

  async #do(fault: Fault<NodeId>, options?: FaultOptions): Promise<void> {
    await this.#inject(fault, injectOptions(options));
  }
}

/** What can be done to the broker that the cluster has started; all nodes talk through it, so `force` is needed but to restart it. */
export class BrokerFaults {
  readonly #inject: Inject;

  constructor(inject: Inject) {
    this.#inject = inject;
  }

  /** Its connections end and its port is shut, until the fault ends. Default 60 s. */
  async stop(forMs?: Duration, options?: FaultOptions): Promise<void> {
    await this.#inject({ type: "brokerStop", forMs: null }, injectOptions(options, forMs));
  }

  /** Stopped, and started on the same port after `downMs`. Default 100. */
  async restart(downMs: Duration = 100): Promise<void> {
    await this.#inject({ type: "broker", downMs: durationOf("downMs", downMs) }, {});
  }

  /** It stands still, with its connections open. Default 60 s. */
  async pause(forMs?: Duration, options?: FaultOptions): Promise<void> {
    await this.#inject({ type: "brokerPause", forMs: null }, injectOptions(options, forMs));
  }
}
