/** The way back to a client whose query the coordinator serves. */
import type { StoreResult } from "../../wire/store-codec.ts";

export interface Reply {
  /** The query may be held until this time. */
  readonly untilMs: number;
  send(result: StoreResult): void;
  /** Tells the client to ask again, of whichever node leads then. */
  retry(): void;
}
