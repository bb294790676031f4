/**
 * Flow control for outcomes. The window for commands (`node/server/flow/command-scheduler.ts`) counts a command by its
 * own size, but a small command can have a large outcome. Every later entry of any client would wait behind that.
 *
 * So the bytes that outcomes add have a window of their own, from the trial until they are applied. While it is full,
 * the leader runs no typed command and logs no part. An outcome that is about as small as its command is not counted.
 */

import type { Clock } from "../../../platform/clock.ts";
import { BATCHED_PATH, FlowWindow } from "../../../platform/flow-window.ts";
import type { Proposal } from "../../../raft/core/event.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import { commitLatencyMs } from "../../requests/commit-latency.ts";
import type { PendingProposals } from "../../requests/pending-proposals.ts";

/** This window covers a longer time than that for commands, so it holds back only what that one fails to see. */
const WINDOW = { ...BATCHED_PATH, gain: 4, targetMs: 50, bytesMin: 256 * 1024, bytesMax: 8 * 1024 * 1024 };

/** The window for commands has counted this much for each command, beside its bytes. */
const COUNTED_BYTES = 256;

interface WindowDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly requests: PendingProposals;
}

export class OutcomeWindow {
  readonly #deps: WindowDeps;
  readonly #window: FlowWindow;

  constructor(deps: WindowDeps) {
    this.#deps = deps;
    this.#window = new FlowWindow({ ...WINDOW, latencyMs: () => commitLatencyMs(deps.state, deps.clock.nowMs()) });
  }

  /** Whether one more entry may follow. Ask only if one waits, because the window notes that it has held one back. */
  get hasRoom(): boolean {
    return this.#window.admits();
  }

  /**
   * Counts an entry that takes the place of `commandBytes`, until its request is answered. Returns about how long the
   * entry occupies the path.
   */
  add({ requestId, command: entry }: Proposal, commandBytes: number): number {
    const { clock, requests } = this.#deps;
    const bytes = entry.length - commandBytes - COUNTED_BYTES;
    if (bytes <= 0) return 0;
    const flight = this.#window.send(bytes, clock.nowMs());
    requests.observe(requestId, ({ type }) => {
      if (type === "ok") this.#window.acknowledge(flight, clock.nowMs());
      else this.#window.abandon(flight);
    });
    return (this.#window.delayMs * bytes) / this.#window.limitBytes;
  }
}
