/** The way back to a client whose query the coordinator serves. */
import type { StoreResult } from "../../../wire/store-codec.ts";

export interface StoreReply {
  /** The query may be held until this time. */
  readonly untilMs: number;
  /** Answers a query that is being served. */
  send(result: StoreResult): void;
  /**
   * Answers a query that was held. One change can wake thousands, so `result` is called only when it is the client's turn, and only
   * if the term's duties still run then.
   */
  sendInTurn(result: () => StoreResult, expectedBytes?: number): void;
  /** Tells the client to ask again, of whichever node leads then. */
  retry(): void;
}
