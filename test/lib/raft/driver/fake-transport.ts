/** A transport that records the messages sent, in order, and delivers only those that the test passes in. */
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import type {
  Transport,
  TransportCounters,
  TransportHandlers,
  TransportIdentity,
} from "../../../../src/lib/raft/ports/transport.ts";

export const noTraffic = (): TransportCounters => ({
  framesSent: 0,
  framesReceived: 0,
  bytesSent: 0,
  bytesReceived: 0,
  droppedDisconnected: 0,
  malformed: 0,
  unauthenticated: 0,
  misaddressed: 0,
  otherCluster: 0,
  reconnects: 0,
});

export class FakeTransport implements Transport {
  readonly counters = noTraffic();
  readonly sent: Message[] = [];
  identity: TransportIdentity | null = null;
  closed = 0;
  /** If set, `close` rejects with this error. */
  closeError: Error | null = null;
  /** Called with each message that is sent. */
  onSend: (message: Message) => void = () => undefined;
  #handlers: TransportHandlers | null = null;
  readonly #journal: string[];

  constructor(journal: string[]) {
    this.#journal = journal;
  }

  get handlers(): TransportHandlers {
    if (this.#handlers === null) throw new Error("the transport has not been started");
    return this.#handlers;
  }

  async start(identity: TransportIdentity, handlers: TransportHandlers): Promise<void> {
    this.identity = identity;
    this.#handlers = handlers;
    handlers.onConnected("");
  }

  send(message: Message): void {
    if (this.closed > 0) throw new Error("send: the transport is closed");
    this.sent.push(message);
    this.#journal.push(`send ${message.body.type}`);
    this.onSend(message);
  }

  readonly detector = { connectionsEnded: 2, probes: 1, missed: 0, noResponders: "proven" } as const;
  readonly probed: string[] = [];

  probe(id: string): void {
    this.probed.push(id);
  }

  async close(): Promise<void> {
    this.closed += 1;
    this.#journal.push("transport closed");
    if (this.closeError !== null) throw this.closeError;
  }
}
