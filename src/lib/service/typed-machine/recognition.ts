/** Recognises a typed state machine and its bytes. A node that has none needs this too, so it loads nothing else. */
import type { StateMachine } from "../ports/state-machine.ts";
import type { TypedMachine } from "./typed-machine.ts";

const isTyped = (machine: StateMachine): machine is TypedMachine => "isTyped" in machine;

/** Returns the user's state machine if it is a typed one, and null if it works on bytes or is absent. */
export const typedMachineOf = (machine: StateMachine | null): TypedMachine | null =>
  machine !== null && isTyped(machine) ? machine : null;

const OPENING_BRACE = 0x7b;

/** Whether bytes may be meant for a typed state machine, whose commands and snapshots begin with a JSON object. */
export const looksTyped = (bytes: Uint8Array): boolean => bytes[0] === OPENING_BRACE;
