/** A client's connection whose traffic passes through gates, which may hold it back. */
import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../lib/nats/link.ts";

/** Each gate runs its callbacks in order, now or later. */
interface Gates {
  /** Receives everything that the link reports. */
  input(callback: () => void): void;
  /** Receives everything that the client publishes. */
  output(send: () => void): void;
}

export class GatedLink implements NatsLink {
  readonly #inner: NatsLink;
  readonly #gates: Gates;

  constructor(inner: NatsLink, gates: Gates) {
    this.#inner = inner;
    this.#gates = gates;
  }

  get servers(): readonly string[] {
    return this.#inner.servers;
  }

  get isUp(): boolean {
    return this.#inner.isUp;
  }

  get server(): string | undefined {
    return this.#inner.server;
  }

  get connection(): string {
    return this.#inner.connection;
  }

  get payloadBytesMax(): number {
    return this.#inner.payloadBytesMax;
  }

  publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    const kept = Uint8Array.from(bytes);
    let isAccepted = this.isUp;
    if (isAccepted)
      this.#gates.output(() => {
        isAccepted = this.#inner.publish(subject, kept, reply);
      });
    return isAccepted;
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription {
    const receive = (frame: LinkFrame): void => {
      // The bytes are a view of the socket's buffer, so a frame that may have to wait needs a copy.
      const { subject, reply, isNoResponders, bytes } = frame;
      const kept = { subject, reply, isNoResponders, bytes: Uint8Array.from(bytes) };
      this.#gates.input(() => onFrame(kept));
    };
    return this.#inner.subscribe(subject, receive, (reason) => this.#gates.input(() => onRefused(reason)), queue);
  }

  newInbox(): string {
    return this.#inner.newInbox();
  }

  async flush(): Promise<void> {
    await this.#inner.flush().finally(() => new Promise<void>((resolve) => this.#gates.input(resolve)));
  }

  watch(watcher: LinkWatcher): void {
    const gates = this.#gates;
    this.#inner.watch({
      onDown: (reason) => gates.input(() => watcher.onDown?.(reason)),
      onEnded: (error) => gates.input(() => watcher.onEnded?.(error)),
      onUp: () => gates.input(() => watcher.onUp?.()),
      onPublicationRefused: (subject, reason) => gates.input(() => watcher.onPublicationRefused?.(subject, reason)),
      onKeptOut: (reason) => gates.input(() => watcher.onKeptOut?.(reason)),
    });
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}
