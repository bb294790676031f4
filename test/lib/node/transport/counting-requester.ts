import { Requester } from "../../../../src/lib/client/session/requester.ts";

/** A requester that counts the requests which it has accepted and not settled. */
export class CountingRequester extends Requester {
  waiting = 0;

  override submit(...[subject, bytes, timeoutMs, settle, options]: Parameters<Requester["submit"]>): void {
    const count: typeof settle = (outcome) => {
      this.waiting -= 1;
      settle(outcome);
    };
    super.submit(subject, bytes, timeoutMs, count, options);
    this.waiting += 1;
  }
}
