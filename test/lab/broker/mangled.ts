/**
 * Feeds malformed byte streams to the broker's code, without a network. The seed determines the streams. Each stream
 * goes to two brokers: to one as a single packet, and to the other in random chunks. Both must answer alike, because
 * packet boundaries mean nothing in the protocol. Neither may keep anything of a finished stream.
 */
import { Socket } from "node:net";
import { type BrokerClientDeps, Client } from "../../../src/lab/broker/client.ts";
import { ClientSocket } from "../../../src/lab/broker/client-socket.ts";
import { EndOfTurn } from "../../../src/lab/broker/end-of-turn.ts";
import { resolveOptions } from "../../../src/lab/broker/options.ts";
import { Router } from "../../../src/lab/broker/router.ts";
import { newCounters } from "../../../src/lab/broker/stats.ts";
import { TRANSCRIPTS } from "../../conformance/transcripts.ts";

type Random = (bound: number) => number;

/** A fake socket that accepts every write at once, and collects the bytes in `output`. */
class EagerSocket extends Socket {
  output = "";

  override write(chunk: Uint8Array | string, ...rest: readonly unknown[]): boolean {
    this.output += typeof chunk === "string" ? chunk : Buffer.from(chunk).toString("latin1");
    const done = rest.at(-1);
    if (typeof done === "function") done();
    return true;
  }

  override end(): this {
    return this;
  }
}

class House implements BrokerClientDeps {
  readonly options = resolveOptions({ controlLineBytesMax: 4096, lingerMs: 1, chooseMember: () => 0 });
  readonly router = new Router(this.options.matchCacheEntriesMax, this.options.chooseMember);
  readonly counters = newCounters();
  pendingBytes = 0;
  readonly #turn = new EndOfTurn();
  #ids = 0;

  clientConnected(): void {}

  clientEnded(): void {}

  /** Sends the packets over a new connection, and returns the broker's output. "|" marks the end of the connection. */
  handle(packets: readonly Buffer[]): string {
    const socket = new EagerSocket();
    const link: ClientSocket = new ClientSocket(socket, this.#turn, {
      onBytes: (packet) => client.take(packet),
      onLost: (reason) => client.drop(reason),
      onPending: (changeBytes) => {
        this.pendingBytes += changeBytes;
      },
    });
    const client: Client = new Client(++this.#ids, "127.0.0.1", link, this);
    for (const packet of packets) {
      const lent = Buffer.from(packet);
      socket.emit("data", lent);
      lent.fill("?");
    }
    link.endOfTurn();
    socket.emit("end");
    socket.emit("close", false);
    socket.destroy();
    if (client.heldBytes > 0) throw new Error(`${client.heldBytes} bytes are held for a client that has gone`);
    return socket.output;
  }

  /** Counts what the broker still holds. Both numbers must be 0 when no client is connected. */
  leftovers(): Record<string, number> {
    return { subscriptions: this.router.subscriptions, pendingBytes: this.pendingBytes };
  }
}

const CONVERSATIONS = TRANSCRIPTS.filter(({ input }) => input.length < 2000).map(({ input }) =>
  Buffer.from(input, "latin1"),
);
const WORDS = [
  "\r\n",
  "\n",
  " ",
  "PUB ",
  "HPUB ",
  "SUB ",
  "UNSUB ",
  "CONNECT {",
  "-1",
  "999999999",
  "1048576",
  ">",
  "*",
  ".",
];

const slice = (bytes: Buffer, random: Random): Buffer => {
  const from = random(bytes.length + 1);
  return bytes.subarray(from, from + random(bytes.length - from + 1));
};
const insert = (bytes: Buffer, at: number, part: Uint8Array): Buffer =>
  Buffer.concat([bytes.subarray(0, at), part, bytes.subarray(at)]);
const conversation = (random: Random): Buffer => CONVERSATIONS[random(CONVERSATIONS.length)] ?? Buffer.alloc(0);

const MANGLERS: readonly ((bytes: Buffer, random: Random) => Buffer)[] = [
  (bytes, random) => {
    const copy = Buffer.from(bytes);
    for (let i = random(4); i >= 0; i--) copy[random(copy.length)] = random(256);
    return copy;
  },
  (bytes, random) => bytes.subarray(0, random(bytes.length)),
  (bytes, random) => insert(bytes, random(bytes.length), Buffer.from(WORDS[random(WORDS.length)] ?? "")),
  (bytes, random) => insert(bytes, random(bytes.length), slice(bytes, random)),
  (bytes, random) => insert(bytes, random(bytes.length), slice(conversation(random), random)),
  (bytes, random) => Buffer.concat([bytes.subarray(0, random(bytes.length)), conversation(random)]),
  (bytes, random) => insert(bytes, random(bytes.length), Buffer.alloc(random(9000), random(256))),
  (bytes, random) =>
    Buffer.from(
      bytes.toString("latin1").replace(/\d+/, () => String(random(2 ** 31))),
      "latin1",
    ),
];

export function mangled(random: Random): Buffer {
  let bytes = conversation(random);
  for (let i = random(3); i >= 0 && bytes.length > 0; i--) {
    bytes = MANGLERS[random(MANGLERS.length)]?.(bytes, random) ?? bytes;
  }
  return bytes;
}

function inChunks(bytes: Buffer, random: Random): Buffer[] {
  const cuts = Array.from({ length: 1 + random(6) }, () => random(bytes.length + 1)).sort((a, b) => a - b);
  return [0, ...cuts]
    .map((from, i) => bytes.subarray(from, cuts[i] ?? bytes.length))
    .filter(({ length }) => length > 0);
}

export interface Fuzzed {
  readonly refused: number;
  readonly delivered: number;
  readonly leftovers: readonly Record<string, number>[];
  readonly cacheEntries: number;
}

/**
 * Feeds `streams` malformed streams to two brokers, and throws if their answers differ. Awaits `pause` at intervals.
 */
export async function parseMangled(streams: number, random: Random, pause: () => Promise<void>): Promise<Fuzzed> {
  const whole = new House();
  const cut = new House();
  for (let i = 0; i < streams; i++) {
    const bytes = mangled(random);
    const output = whole.handle([bytes]);
    const again = cut.handle(inChunks(bytes, random));
    if (output !== again) throw new Error(`stream ${i} in chunks is answered otherwise: ${bytes.toString("hex")}`);
    if (i % 500 === 499) await pause();
  }
  await pause();
  return {
    refused: whole.counters.protocolErrors,
    delivered: whole.counters.messagesOut,
    leftovers: [whole.leftovers(), cut.leftovers()],
    cacheEntries: whole.router.cacheEntries,
  };
}
