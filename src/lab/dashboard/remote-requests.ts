/** Sends the dashboard's requests to all nodes, accepts their replies for a limited time, and remembers refusals. */
import type { GraftError } from "../../lib/errors.ts";
import type { LinkFrame } from "../../lib/nats/link.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { REFUSED_MS } from "./status-poller.ts";

/** A reply is accepted for this long. A node that has been paused for longer has stopped tracing anyway. */
export const REPLY_MS = 2000;

type Verb = "trace" | "status";

export class RemoteRequests {
  readonly #channel: OperatorChannel;
  readonly #nowMs: () => number;
  readonly #refusedAtMs = new Map<Verb, number>();
  /** The requests whose replies are still accepted. */
  #open: { readonly untilMs: number; readonly end: () => void }[] = [];

  constructor(channel: OperatorChannel, nowMs: () => number) {
    this.#channel = channel;
    this.#nowMs = nowMs;
  }

  /** Whether NATS has refused `verb`, and no reply to it has arrived since. */
  isRefused(verb: Verb): boolean {
    return this.#refusedAtMs.has(verb);
  }

  /** Sends nothing if NATS has recently refused `verb`. */
  send(verb: Verb, bytes: Uint8Array, onReply: (frame: LinkFrame, atMs: number) => void): void {
    const nowMs = this.#nowMs;
    if (nowMs() - (this.#refusedAtMs.get(verb) ?? Number.NEGATIVE_INFINITY) < REFUSED_MS) return;
    const untilMs = nowMs() + REPLY_MS;
    const end = this.#channel.send(verb, null, bytes, {
      onReply: (frame: LinkFrame): void => {
        const atMs = nowMs();
        this.#refusedAtMs.delete(verb);
        // When the process wakes from a sleep, it may read an old reply before `endExpired` has been called.
        if (atMs < untilMs) onReply(frame, atMs);
      },
      onError: ({ code }: GraftError): void => {
        if (code === "NATS_REFUSED") this.#refusedAtMs.set(verb, nowMs());
      },
    });
    this.#open.push({ untilMs, end });
  }

  /** Stops listening for the replies that would be too late at `nowMs`. */
  endExpired(nowMs: number): void {
    for (const { untilMs, end } of this.#open) if (untilMs <= nowMs) end();
    this.#open = this.#open.filter(({ untilMs }) => untilMs > nowMs);
  }
}
