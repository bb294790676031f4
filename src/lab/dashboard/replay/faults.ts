/** Works out from a scenario's statements when each fault that the ring marks begins and ends. */
import type { ScenarioFault } from "../../faults/fault.ts";
import { isOfNetwork, nodesOf, split } from "../../faults/kinds-of-fault.ts";
import { hides } from "../../faults/node-plan.ts";
import { faultMark } from "../fault-mark.ts";
import type { FaultMark } from "../protocol.ts";

type Statement = ScenarioFault<string>;

/**
 * A hold, or a block of one kind of message, leaves the link intact. The page shows those messages waiting or getting
 * lost instead.
 */
function isMarked(fault: Statement): boolean {
  if (fault.type === "hold") return false;
  if (fault.type === "block") return fault.filter.kind === null;
  if (fault.type === "disk") return fault.how.type !== "well";
  return isOfNetwork(fault) || isFreeze(fault);
}

const isFreeze = ({ type }: Statement): boolean => type === "pause" || type === "suspend";

/** The statements after which a frozen process is frozen no more. */
const THAWS: readonly Statement["type"][] = ["resume", "crash", "powerLoss", "wipe"];

function ends(statement: Statement, fault: Statement): boolean {
  if (statement.type === "heal") return isOfNetwork(fault);
  if (!nodesOf(fault).some((node) => nodesOf(statement).includes(node))) return false;
  if (statement.type === "disk") return statement.how.type === "well" && fault.type === "disk";
  return THAWS.includes(statement.type) && isFreeze(fault);
}

/** Returns the parts of `mark` before and after `cover` in time. */
function around(mark: FaultMark, cover: FaultMark): FaultMark[] {
  const endMs = mark.untilMs ?? Number.POSITIVE_INFINITY;
  const coverEndMs = cover.untilMs ?? Number.POSITIVE_INFINITY;
  const before = { ...mark, untilMs: Math.min(endMs, cover.fromMs) };
  const after = { ...mark, fromMs: Math.max(mark.fromMs, coverEndMs) };
  return [...(mark.fromMs < cover.fromMs ? [before] : []), ...(coverEndMs < endMs ? [after] : [])];
}

export class FaultLog {
  readonly #faults: { readonly fault: Statement; mark: FaultMark }[] = [];

  /** A fault is not marked while a later one hides it, so it may have several marks. */
  get marks(): FaultMark[] {
    const marks = this.#faults.flatMap(({ fault, mark }, at) => {
      let parts = [mark];
      for (const later of this.#faults.slice(at + 1))
        if (hides(later.fault, fault)) parts = parts.flatMap((part) => around(part, later.mark));
      return parts;
    });
    return marks.map((mark, id) => ({ ...mark, id }));
  }

  add(statement: Statement, atMs: number, forMs: number | null): void {
    this.#end((fault) => ends(statement, fault), atMs);
    if (!isMarked(statement)) return;
    const lastsMs = forMs ?? ("forMs" in statement ? statement.forMs : null);
    for (const fault of isOfNetwork(statement) ? [statement] : split(statement)) {
      const mark = faultMark(this.#faults.length, fault, atMs);
      this.#faults.push({ fault, mark: { ...mark, untilMs: lastsMs === null ? null : atMs + lastsMs } });
    }
  }

  /** A new process is not frozen, even if the scenario has paused the node while it was down. */
  nodeStarted(node: string, atMs: number): void {
    this.#end((fault) => isFreeze(fault) && nodesOf(fault).includes(node), atMs);
  }

  #end(which: (fault: Statement) => boolean, atMs: number): void {
    for (const known of this.#faults)
      if ((known.mark.untilMs ?? Number.POSITIVE_INFINITY) > atMs && which(known.fault))
        known.mark = { ...known.mark, untilMs: atMs };
  }
}
