/** The leader's side of outcomes: runs commands on the state at the end of its log, and encodes what they did. */
import type { Term } from "../../raft/core/types.ts";
import { type CommandEffect, rejected } from "./calls.ts";
import { encodeMachineResult, type Problem } from "./format.ts";
import { changedState, type OutcomeChain } from "./outcome-chain.ts";
import { encodeOutcome, encodePart, isSameId, NO_OUTCOME } from "./outcome-format.ts";
import type { CommandOutcome, OutcomeEntries, OutcomeId, OutcomeRun } from "./outcomes.ts";
import { writeSnapshot } from "./snapshot.ts";
import type { Containers } from "./state/containers.ts";
import { itemBytesOf } from "./state/diff.ts";
import type { Json } from "./state/json.ts";

/** The largest change of one command, as JSON. Each node holds all of it in memory, and applies it in one step. */
export const CHANGE_BYTES_MAX = 64 * 1024 * 1024;

/** An entry holds this much of a change, or a result, or both if they are no larger together. */
const PART_BYTES = 128 * 1024;

const NOTHING = new Uint8Array();
const WITHOUT_CHILDREN: Json = [];

export type RunCommand = (state: Json, command: Uint8Array) => CommandEffect | Problem;

export class ChainRun implements OutcomeRun {
  readonly #runCommand: RunCommand;
  readonly #nextId: (term: Term) => OutcomeId;
  readonly #containers: Containers;
  #head: OutcomeId;
  #stateId: OutcomeId;
  #state: Json;
  #stateBytes: number;
  /** The last outcome of `run` with the state that it leaves. */
  #last: { readonly outcome: CommandOutcome; readonly state: Json } | null = null;

  constructor(
    { head, stateId, state, stateBytes, containers }: OutcomeChain,
    runCommand: RunCommand,
    nextId: (term: Term) => OutcomeId,
  ) {
    this.#runCommand = runCommand;
    this.#nextId = nextId;
    this.#containers = containers;
    this.#head = head;
    this.#stateId = stateId;
    this.#state = state;
    this.#stateBytes = stateBytes;
  }

  run(command: Uint8Array): CommandOutcome | Problem {
    const effect = this.#runCommand(this.#state, command);
    if ("problem" in effect) return effect;
    const { delta, growthBytes, result } = effect;
    // The test of the growth spares the encoding of a change that is far too large.
    const change = growthBytes > CHANGE_BYTES_MAX ? null : encodedDelta(delta);
    if (change === null)
      return this.#unchanged(rejected("tooLarge", `its change of the state exceeds ${CHANGE_BYTES_MAX} bytes`));
    const outcome = { stateId: this.#stateId, result, change, stateBytes: this.#stateBytes + growthBytes };
    // The leader applies the change as the other nodes will. It does so now, because that belongs to the trial's time.
    this.#last = { outcome, state: changedState(this.#state, change, this.#containers) };
    return outcome;
  }

  rejectAsSlow(reason: string): CommandOutcome {
    return this.#unchanged(rejected("tooSlow", reason));
  }

  fits({ stateId }: CommandOutcome): boolean {
    return isSameId(stateId, this.#stateId);
  }

  append(outcome: CommandOutcome, term: Term): OutcomeEntries {
    const { result, change, stateBytes } = outcome;
    const base = this.#head;
    this.#state =
      outcome === this.#last?.outcome ? this.#last.state : changedState(this.#state, change, this.#containers);
    this.#head = this.#nextId(term);
    if (change.length > 0) this.#stateId = this.#head;
    this.#stateBytes = stateBytes;
    this.#last = null;
    const id = this.#head;
    const last = (partCount: number, end: Uint8Array): Uint8Array =>
      encodeOutcome({ id, base, stateBytes, partCount, result, change: end });
    if (change.length === 0 || result.length + change.length <= PART_BYTES) return last(0, change);
    return inParts(id, [change], (partCount) => last(partCount, NOTHING));
  }

  #unchanged(result: Uint8Array): CommandOutcome {
    return { stateId: this.#stateId, result, change: NOTHING, stateBytes: this.#stateBytes };
  }
}

/** Returns null if the delta is too large. */
function encodedDelta(delta: unknown): Uint8Array | null {
  if (delta === null) return NOTHING;
  try {
    const text = JSON.stringify(delta);
    return Buffer.byteLength(text) > CHANGE_BYTES_MAX ? null : Buffer.from(text);
  } catch (error) {
    // The text would be longer than the longest string.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * Returns the first outcome of a chain, which holds the whole state. It has no limit, and is encoded as it is read. The
 * names `inUse` tell a member that commands came before it, even if that member has missed them.
 */
export function firstOutcome(state: Json, inUse: readonly string[], id: OutcomeId): OutcomeEntries {
  const result = encodeMachineResult({ ok: true });
  // `jsonBytesOf(state)` would block the thread, so the size is added up along the way. The root has no comma.
  let stateBytes = -1;
  const chunks = writeSnapshot({ state, inUse, chain: null }, (key, value) => {
    stateBytes += itemBytesOf(key, typeof value === "object" && value !== null ? WITHOUT_CHILDREN : value);
  });
  return inParts(id, chunks, (partCount) =>
    encodeOutcome({ id, base: NO_OUTCOME, stateBytes, partCount, result, change: NOTHING }),
  );
}

function* inParts(
  id: OutcomeId,
  chunks: Iterable<Uint8Array>,
  last: (partCount: number) => Uint8Array,
): Generator<Uint8Array, Uint8Array> {
  let number = 0;
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += PART_BYTES)
      yield encodePart({ id, number: number++, change: chunk.subarray(at, at + PART_BYTES) });
  return last(number);
}
