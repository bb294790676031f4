/**
 * Moves the timers that an application creates onto the clock of its simulated host.
 *
 * Fake timers replace functions, and so miss `const { setTimeout } = require("node:timers/promises")` and
 * `promisify(setTimeout)` at the top of a module. All of those create one of Node's two timer objects, so the object is
 * taken over while it is constructed.
 */
import { AsyncResource } from "node:async_hooks";
import type { Timer } from "../../../lib/platform/clock.ts";
import type { Host } from "../environment/host.ts";

type Callback = (...args: unknown[]) => void;

/** Clearing a timer sets its callback to null. */
interface NodeTimeout {
  refresh(): this;
  close(): this;
  _onTimeout: Callback | null;
  _idleTimeout: number;
  readonly _repeat: number | null;
  readonly _timerArgs?: unknown[];
}

interface NodeImmediate {
  _onImmediate: Callback | null;
  readonly _argv?: unknown[];
}

const NEVER_MS = 2 ** 31 - 1;
/** An immediate takes some time, so that a loop of them does not stop the clock. */
const IMMEDIATE_MS = 0.5;

export class VirtualTimers {
  readonly #pending = new Set<NodeTimeout>();

  /** Returns the delay of the timer. */
  takeOver(timer: object, host: Host): number {
    // The callback runs in the asynchronous context in which the timer was set.
    const scope = new AsyncResource("GraftTimer");
    if ("_onTimeout" in timer) return this.#timeout(timer as NodeTimeout, host, scope);
    this.#immediate(timer as NodeImmediate, host, scope);
    return IMMEDIATE_MS;
  }

  close(): void {
    for (const timeout of this.#pending) timeout.close();
  }

  #timeout(timeout: NodeTimeout, { clock }: Host, scope: AsyncResource): number {
    const { _idleTimeout: delayMs, _timerArgs: args = [] } = timeout;
    let virtual: Timer | undefined;
    const fire = (): void => {
      const callback = timeout._onTimeout;
      this.#pending.delete(timeout);
      if (!callback) return;
      if (timeout._repeat !== null) timeout.refresh();
      // A timer that has fired can still be refreshed.
      else timeout.close()._onTimeout = callback;
      scope.runInAsyncScope(callback, timeout, ...args);
    };
    timeout._idleTimeout = NEVER_MS;
    timeout.refresh = () => {
      this.#pending.add(timeout);
      virtual?.cancel();
      virtual = clock.at(clock.nowMs() + delayMs, fire);
      return timeout;
    };
    timeout.refresh();
    return delayMs;
  }

  #immediate(immediate: NodeImmediate, { clock }: Host, scope: AsyncResource): void {
    const { _onImmediate: callback, _argv: args = [] } = immediate;
    let hasPassed = false;
    immediate._onImmediate = () => {
      hasPassed = true;
    };
    clock.at(clock.nowMs() + IMMEDIATE_MS, () => {
      if (callback && (hasPassed || immediate._onImmediate)) scope.runInAsyncScope(callback, immediate, ...args);
    });
  }
}
