/** A fake NATS connection without a server. It records what is published, and the test plays the server's part. */
import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../src/lib/nats/link.ts";

export class ScriptedLink implements NatsLink {
  readonly servers = ["nats://test"];
  payloadBytesMax = 1024 * 1024;
  connection = "S/1";
  readonly published: string[] = [];
  /** The latest payload that was published. */
  bytes: Uint8Array = new Uint8Array();
  readonly listeners = new Map<string, (frame: LinkFrame) => void>();
  readonly flushes: { resolve: () => void; reject: (error: Error) => void }[] = [];
  readonly watchers: LinkWatcher[] = [];
  /** The callbacks that report a refused subscription, by subject. */
  readonly refusals = new Map<string, (reason: string) => void>();
  /** A request to one of these subjects gets a "no responders" reply. */
  readonly deserted = new Set<string>();
  /** The reply subjects of all requests. */
  readonly replies: string[] = [];
  taken?: () => Promise<void>;
  renewals = 0;
  isUp = true;
  isClosed = false;

  publish(subject: string, bytes: Uint8Array, reply = ""): boolean {
    if (this.isUp) this.published.push(subject);
    if (reply !== "") this.replies.push(reply);
    this.bytes = bytes;
    if (this.deserted.has(subject)) this.deliver(reply.replace(/[^.]*$/, "*"), new Uint8Array(), reply, true);
    return this.isUp;
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
  ): LinkSubscription {
    this.listeners.set(subject, onFrame);
    this.refusals.set(subject, onRefused);
    return { drain: () => {} };
  }

  newInbox(): string {
    return "_INBOX.test";
  }

  flush(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.flushes.push({ resolve, reject });
    });
  }

  renew(): void {
    this.renewals += 1;
  }

  watch(watcher: LinkWatcher): void {
    this.watchers.push(watcher);
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }

  fall(reason = "gone"): void {
    this.isUp = false;
    for (const watcher of this.watchers) watcher.onDown?.(reason);
  }

  rise(): void {
    this.isUp = true;
    for (const watcher of this.watchers) watcher.onUp?.();
  }

  deliver(subscription: string, bytes: Uint8Array, subject = subscription, isNoResponders = false): void {
    this.listeners.get(subscription)?.({ subject, bytes, reply: "", isNoResponders });
  }

  /** Refuses the current subscription to `subject`. */
  refuse(subject: string): void {
    const onRefused = this.refusals.get(subject);
    this.refusals.delete(subject);
    onRefused?.("Permissions Violation");
  }

  /** Completes the call of `flush` with the given index, or all calls if no index is given. */
  async answer(flush?: number): Promise<void> {
    for (const [at, { resolve }] of this.flushes.entries()) if (at === (flush ?? at)) resolve();
    await new Promise((resolve) => setImmediate(resolve));
  }
}
