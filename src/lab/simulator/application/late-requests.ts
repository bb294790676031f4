/**
 * Decides whether a request may arrive late, and notes the methods whose arguments rule that out.
 *
 * A late request needs a true copy of its arguments. That also rules out a callback, such as the body of a transaction,
 * which no real client runs after its timeout.
 */
import { type Budget, isCopyable } from "./copies.ts";
import { addMethods, type Tally } from "./tally.ts";

/** In a run, this many members of each method's arguments are examined although no fault delays their request. */
const BUDGET_MEMBERS = 1000;

interface Request {
  readonly method: string;
  readonly lateRequests: boolean;
  readonly args: unknown[];
}

export class LateRequests {
  readonly #tally: Tally;
  readonly #budgets = new Map<string, Budget>();

  constructor(tally: Tally) {
    this.#tally = tally;
  }

  /** Examines the first requests of each method, so that the report does not depend on where the faults hit. */
  onRequest(request: Request): void {
    const budget = this.#budgets.get(request.method) ?? { members: BUDGET_MEMBERS };
    this.#budgets.set(request.method, budget);
    this.#examine(request, budget);
  }

  mayBeLate(request: Request): boolean {
    return this.#examine(request, { members: Infinity });
  }

  #examine({ method, lateRequests, args }: Request, budget: Budget): boolean {
    if (!lateRequests) return false;
    if (isCopyable(args, budget)) return true;
    addMethods(this.#tally.noLateRequestsAt, [method]);
    return false;
  }
}
