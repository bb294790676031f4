/**
 * Changes a key by reading it, computing the next value, and writing that if the key is unchanged. A
 * conflict repeats all three.
 */
import { GraftError } from "../../errors.ts";
import { type Backoff, backoffMs } from "../../platform/backoff.ts";
import type { Clock } from "../../platform/clock.ts";
import { abortable, abortablePause, linkSignals } from "../../platform/signals.ts";
import type { Expectation } from "../../store/keys/format.ts";
import type { ClientContext } from "../context.ts";
import type { CasOutcome } from "../session/kv-client.ts";
import { checkedValue, type Value } from "../values/kv-arguments.ts";
import { entryOf, type StoredEntry } from "../values/kv-entry.ts";
import { SLOW_FUNCTION_MS, type TurnsBySpeed, type UpdateTurns } from "./update-turns.ts";

export const UPDATE_ATTEMPTS_MAX = 100;
const CONFLICT_PAUSE: Backoff = { firstMs: 10, maxMs: 1000 };

export interface UpdateSteps {
  readonly read: () => Promise<StoredEntry | null>;
  readonly compute: (entry: StoredEntry | null) => Value | Promise<Value>;
  readonly write: (expectation: Expectation, value: Uint8Array) => Promise<CasOutcome>;
}

export interface UpdateDeps {
  readonly context: ClientContext;
  readonly random: () => number;
  readonly updateTurns: TurnsBySpeed;
}

/**
 * Returns the entry that was written. An error is never followed by another attempt, because an
 * uncertain write may have counted.
 */
export async function update(
  { context, random, updateTurns }: UpdateDeps,
  key: string,
  steps: UpdateSteps,
  signal: AbortSignal | undefined,
): Promise<StoredEntry> {
  const { clock } = context;
  const attempt = (): Promise<Attempt> => attemptUpdate(clock, key, steps, signal);
  let last = await attempt();
  for (let conflicts = 1; last.type === "conflict"; conflicts += 1) {
    if (conflicts === UPDATE_ATTEMPTS_MAX) throw tooManyConflicts(key);
    // The pause is drawn from its whole range, so that clients which have collided do not collide again.
    const pauseMs = random() * backoffMs(CONFLICT_PAUSE, conflicts - 1);
    const waiting = linkSignals(signal, context.closed);
    await abortablePause(clock, pauseMs, waiting.signal);
    const turns: UpdateTurns = last.computeMs < SLOW_FUNCTION_MS ? updateTurns.quick : updateTurns.slow;
    last = await turns.inTurn(key, waiting.signal, attempt).finally(waiting.unlink);
  }
  return last.entry;
}

/** The outcome of one attempt. `computeMs` is the time that the application's function took. */
type Attempt =
  | { readonly type: "written"; readonly entry: StoredEntry }
  | { readonly type: "conflict"; readonly computeMs: number };

async function attemptUpdate(
  clock: Clock,
  key: string,
  { read, compute, write }: UpdateSteps,
  signal: AbortSignal | undefined,
): Promise<Attempt> {
  const entry = await read();
  const expectation: Expectation = entry === null ? { type: "absent" } : { type: "revision", revision: entry.revision };
  const startMs = clock.nowMs();
  const computed = await abortable(Promise.resolve(compute(entry)), signal);
  const value = new Uint8Array(checkedValue(computed, { what: "value", key }));
  const computeMs = clock.nowMs() - startMs;
  const { done, revision } = await write(expectation, value);
  return done ? { type: "written", entry: entryOf(key, revision, value) } : { type: "conflict", computeMs };
}

function tooManyConflicts(key: string): GraftError {
  const reason = `the key ${key} was changed during each of ${UPDATE_ATTEMPTS_MAX} attempts to update it`;
  return new GraftError("OVERLOADED", reason, { key, reason });
}
