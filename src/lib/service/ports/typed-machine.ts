/**
 * All that the driver knows of a typed state machine. Only the leader runs a typed command, and the log holds its
 * *outcome*: the result, and the change of the state. `src/lib/service/typed-machine/cluster` does that work behind these interfaces.
 * Raft needs none of it, so a reader of the driver may take each of them to be absent.
 */
import type { Proposal } from "../../raft/core/event.ts";
import type { FollowerStatus, Heartbeat, Message } from "../../raft/core/message.ts";
import type { Leader } from "../../raft/core/state.ts";
import type { Index } from "../../raft/core/types.ts";
import type { ClientResponse, Respond } from "./client-listener.ts";
import type { StateMachine } from "./state-machine.ts";

/** Takes part in the driver's messages, requests and drains. */
export interface TypedMachinePort {
  /** Called with each message that arrives. */
  hear(message: Message): void;
  /** Returns the fields that the next heartbeat must carry. */
  heartbeatFields(): Partial<Heartbeat>;
  /** Returns the fields that a heartbeat acknowledgement must add to `status`. */
  statusFields(status: FollowerStatus): Partial<FollowerStatus>;
  /** While this is true, the node reports the priority 0, so that leadership does not return to it. */
  readonly yieldsPriority: boolean;

  /** Returns the response that refuses a client's command, or null if the command may be admitted. */
  refusal(command: Uint8Array): ClientResponse | null;
  /** Whether a new command of `clientId` would queue behind those of `waiting` that are held up since `cutoffMs`. */
  wouldBeLate(clientId: number, waiting: readonly Proposal[], cutoffMs: number): boolean;
  /** Returns the proposals that the leader must append at once. The others stay in `waiting`, oldest first. */
  take(leader: Leader, waiting: Proposal[]): Proposal[];
  /** Whether `take` would leave the typed commands in `waiting`. */
  readonly holdsCommands: boolean;
  /** Whether `take` has entries to return even if no proposal waits. */
  readonly hasOwnEntries: boolean;

  /** While this is true, the machine's queries must go through `holdQuery`. */
  readonly holdsQueries: boolean;
  /** Calls either `admit` or `respond` later. */
  holdQuery(admit: () => void, respond: Respond): void;

  beforeDrain(): void;
  afterDrain(): void;
  /** The entries up to this index must leave the log as soon as a snapshot covers them. 0 if there are none. */
  readonly obsoleteIndex: Index;
}

/** The replicated state, as the sessions apply the log to it. They pass the logged bytes on unread. */
export interface TypedState {
  /** Whether the first outcome has been applied. */
  readonly hasOutcomes: boolean;
  /** Whether the state is the work of logged commands, as below feature level 4. The first outcome ends that. */
  readonly hasCommands: boolean;
  applyPart(part: Uint8Array): void;
  /** Whether a logged outcome was computed on the applied state, and all its parts were applied. */
  fits(outcome: Uint8Array): boolean;
  /** Applies an outcome that fits, and returns its result. */
  applyOutcome(outcome: Uint8Array, index: Index): Uint8Array;
  /** Returns the name of the handler that runs `call`, or undefined if this node has none for it. */
  handlerOf(kind: "command" | "query", call: Uint8Array): string | undefined;
}

/** The application's state machine. */
export interface OwnStateMachine extends StateMachine {
  /** Absent if the commands are only bytes. */
  readonly commandNames?: TypedState;
}

/** Decides from which entry on a log belongs to a typed state machine. A node without the module needs this too. */
export interface StartRule {
  /** Whether the machine starts with `entry`, which holds a command that looks typed. It may throw to stop the node. */
  startsWith(entry: Uint8Array, index: Index, hasModule: boolean): boolean;
}

/** Which commands the members have, in the two fields of a heartbeat. */
export interface CommandsRecord {
  readonly commonCommands: string;
  readonly extraCommands: string;
}

/** Keeps the last record in the data folder. The driver only passes this on. */
export interface CommandsFile {
  readonly stored: CommandsRecord | null;
  /**
   * Writes `record` unless it is stored already. Nothing is written while another write runs or the disk is full, so
   * call this again and again.
   * @throws GraftError STORAGE_FAILED
   */
  save(record: CommandsRecord): Promise<void>;
}

/** Whether the log has produced the machine's state. Until then each node has what its own `initial` has returned. */
export const hasReplicatedState = (machine: TypedState): boolean => machine.hasOutcomes || machine.hasCommands;

const OPENING_BRACE = 0x7b;

/** Whether bytes may be meant for a typed state machine, whose commands and snapshots begin with a JSON object. */
export const looksTyped = (bytes: Uint8Array): boolean => bytes[0] === OPENING_BRACE;
