/** What every view of the page receives, and what it offers. */
import type { PageAction, PanelName } from "../protocol.ts";
import type { Model, Moment } from "./model.ts";
import type { Player } from "./player.ts";

export interface Context {
  readonly model: Model;
  readonly player: Player;
  /** What the user has chosen. A `term` of null follows the latest election. `fault` is the id of a mark. */
  readonly choice: { term: number | null; panel: PanelName; fault: number | null };
  /** Sends a command of the prompt. `notice` is shown until the answer arrives, and names the line by default. */
  command(line: string, notice?: string): void;
  act(action: PageAction): void;
  /** Brings the card of an election into view. */
  showElection(term: number): void;
  /** Brings the fault of a mark into view in the list of faults. */
  showFault(markId: number): void;
  toast(text: string, ok: boolean): void;
}

export interface View {
  readonly element: Element;
  /** Shows `moment`. The page calls this a few times a second, and after each input. */
  show(moment: Moment): void;
}
