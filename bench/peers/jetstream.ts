/**
 * Runs a JetStream key-value bucket: a cluster of nats-servers, and one stream with a replica on each.
 *
 * A put is a message on the bucket's subject, as in any JetStream client. The response comes once a majority has stored
 * it. By default a server syncs its files every two minutes, so an acknowledged put survives a process crash but not a
 * power failure. From nats-server 2.10 on, `sync_interval: always` syncs each write. All connections go to the stream's
 * leader, which saves a hop.
 */
import type { NatsLink } from "../../src/lib/raft/ports/nats-link.ts";
import { BUCKET, jetStreamSystem } from "../deployed/jetstream.ts";
import { deployInScratch } from "../deployed/system.ts";
import { openLinks } from "./over-nats.ts";
import { type Done, filledValue, keyName, type Peer, type PeerKind, type PeerOptions, prepared } from "./peer.ts";

export interface JetStreamOptions {
  readonly syncAlways: boolean;
}

const nameOf = (syncAlways: boolean): string => (syncAlways ? "JetStream (synced)" : "JetStream (synced every 2 min)");

export const jetStream = ({ syncAlways }: JetStreamOptions): PeerKind => ({
  name: nameOf(syncAlways),
  absent: jetStreamSystem(syncAlways).absent,
  start: (options) => startJetStream(options, syncAlways),
});

async function startJetStream({ nodes, connections, valueBytes }: PeerOptions, syncAlways: boolean): Promise<Peer> {
  const servers = await deployInScratch(jetStreamSystem(syncAlways), nodes);
  const links = await openLinks([servers.leader], connections);
  const value = filledValue(valueBytes);
  const subjects = prepared((key) => `$KV.${BUCKET}.${keyName(key)}`);
  const gets = prepared((key) => Buffer.from(JSON.stringify({ last_by_subj: subjects(key) })));
  return {
    name: nameOf(syncAlways),
    sync: syncAlways ? "each write (sync_interval: always)" : "every 2 minutes (its default)",
    reads: "by the stream's leader, which does not ask the others",
    connections: links.map((link) => {
      const inbox = new Inbox(link);
      return {
        put: (key, done) => inbox.request(subjects(key), value, '"seq":', done),
        get: (key, done) => inbox.request(`$JS.API.STREAM.MSG.GET.KV_${BUCKET}`, gets(key), '"data":', done),
      };
    }),
    cpuUs: servers.cpuUs,
    async close() {
      await Promise.all(links.map((link) => link.close()));
      await servers.close();
    },
  };
}

/** Receives all responses on one subscription. The `request` of the nats package costs nearly twice the CPU. */
class Inbox {
  readonly #link: NatsLink;
  readonly #prefix: string;
  readonly #waiting = new Map<string, { readonly sign: string; readonly done: Done }>();
  #tokens = 0;

  constructor(link: NatsLink) {
    this.#link = link;
    this.#prefix = `${link.newInbox()}.`;
    link.subscribe(
      `${this.#prefix}*`,
      ({ subject, bytes }) => this.#receive(subject, bytes),
      () => {},
    );
  }

  /** `sign` is a text that occurs only in a successful response. */
  request(subject: string, bytes: Uint8Array, sign: string, done: Done): void {
    this.#tokens += 1;
    const token = this.#tokens.toString(36);
    this.#waiting.set(token, { sign, done });
    if (!this.#link.publish(subject, bytes, this.#prefix + token)) this.#settle(token, "not connected");
  }

  #receive(subject: string, bytes: Uint8Array): void {
    const token = subject.slice(this.#prefix.length);
    const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
    const sign = this.#waiting.get(token)?.sign ?? "";
    this.#settle(token, text.includes(sign) && !text.includes('"error":') ? null : text);
  }

  #settle(token: string, problem: string | null): void {
    const waiting = this.#waiting.get(token);
    this.#waiting.delete(token);
    waiting?.done(problem === null ? null : new Error(`JetStream: ${problem}`));
  }
}
