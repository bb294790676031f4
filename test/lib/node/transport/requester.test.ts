import { describe, expect, test } from "vitest";
import type { RequestOutcome } from "../../../../src/lib/client/session/transport.ts";
import type { LinkWatcher } from "../../../../src/lib/nats/link.ts";
import { RETRY_WAIT_MS } from "../../../../src/lib/nats/link.ts";
import { directSubject, events, LEADERS, whoListens } from "../../../../src/lib/nats/subjects.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import { CLUSTER_FIELD_BYTES_MAX, encodeExpectedCluster } from "../../../../src/lib/wire/cluster-ids.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { MemoryLink, MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { CountingRequester } from "./counting-requester.ts";

const PROPOSE = "graft.zy.propose";
const READ = "graft.zy.read";

/** A link whose server refuses some subjects, until the test grants the permission. */
class GuardedLink extends MemoryLink {
  /** The prefix of the refused subjects. */
  refused = "";
  readonly #nats: MemoryNats;
  readonly #reported: LinkWatcher[] = [];

  constructor(nats: MemoryNats) {
    super(nats);
    this.#nats = nats;
  }

  override watch(watcher: LinkWatcher): void {
    super.watch(watcher);
    this.#reported.push(watcher);
  }

  override publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    if (!this.#refuses(subject)) return super.publish(subject, bytes, reply);
    this.#nats.later(() => {
      for (const { onPublicationRefused } of this.#reported) onPublicationRefused?.(subject, "Permissions Violation");
    });
    return true;
  }

  override subscribe(...requested: Parameters<MemoryLink["subscribe"]>) {
    const [subject, , onRefused] = requested;
    if (!this.#refuses(subject)) return super.subscribe(...requested);
    this.#nats.later(() => onRefused("Permissions Violation"));
    return { drain: () => undefined };
  }

  #refuses(subject: string): boolean {
    return this.refused !== "" && subject.startsWith(this.refused);
  }
}

test.each<[string, string, RequestOutcome]>([
  ["publish requests", PROPOSE, { kind: "timedOut" }],
  // The subscription is refused before the first request, so that request is never sent.
  ["subscribe to answers", "_INBOX.", { kind: "disconnected", wasSent: false }],
])(
  "a client without permission to %s gets NATS_REFUSED, and is served once the permission is granted",
  async (_, refused, first) => {
    const clock = new VirtualClock();
    const link = new GuardedLink(new MemoryNats(clock));
    link.refused = refused;
    const requester = new CountingRequester({ link, clusterName: "zy", clock });
    const request = (subject: string): Promise<RequestOutcome> => {
      const outcome = requester.request(subject, new Uint8Array([1]), 60_000);
      clock.settle();
      return outcome;
    };
    expect(await request(PROPOSE)).toEqual(first);
    await expect(request(PROPOSE)).rejects.toMatchObject({
      code: "NATS_REFUSED",
      values: { reason: "Permissions Violation" },
    });
    if (refused === PROPOSE) expect(await request(READ)).toEqual({ kind: "noResponders" });
    link.refused = "";
    clock.pass(RETRY_WAIT_MS);
    expect(await request(PROPOSE)).toEqual({ kind: "noResponders" });
  },
);

test("a client batches the requests of one event-loop turn only up to the server's max_payload", () => {
  class NarrowLink extends MemoryLink {
    override readonly payloadBytesMax = 4096;
    readonly sizes: number[] = [];

    override publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
      if (subject === PROPOSE) this.sizes.push(bytes.length);
      return super.publish(subject, bytes, reply);
    }
  }
  const clock = new VirtualClock();
  const link = new NarrowLink(new MemoryNats(clock));
  const requester = new CountingRequester({ link, clusterName: "zy", clock });
  const outcomes: string[] = [];
  for (const size of [1500, 1500, 1500, 4096 - CLUSTER_FIELD_BYTES_MAX, 1500])
    requester.submit(PROPOSE, new Uint8Array(size), 1000, ({ kind }) => outcomes.push(kind));
  clock.settle();
  expect(outcomes).toHaveLength(5);
  expect(link.sizes).toHaveLength(4);
  expect(Math.max(...link.sizes)).toBe(4096 - CLUSTER_FIELD_BYTES_MAX + encodeExpectedCluster(null).length);
});

describe("after a leader has announced itself, a client", () => {
  const clock = new VirtualClock();

  /** Sets up a client, the leader n2, and a hung former leader n1 that gets every request on the shared subject. */
  function scene() {
    const nats = new MemoryNats(clock);
    const received: string[] = [];
    const hanging = new Set(["n1"]);
    const listen = (link: MemoryLink, id: string, subject: string, queue?: string) =>
      link.subscribe(
        subject,
        ({ reply }) => {
          received.push(id);
          if (!hanging.has(id)) link.publish(reply, new Uint8Array([7]));
        },
        () => undefined,
        queue,
      );
    listen(nats.connect(), "n1", PROPOSE, LEADERS);
    const leader = nats.connect();
    const link = new GuardedLink(nats);
    const clientListener = listen(leader, "n2", directSubject("n2", PROPOSE));
    const requester = new CountingRequester({ link, clusterName: "zy", clock });
    const request = async (): Promise<string> => {
      const outcome = requester.request(PROPOSE, new Uint8Array([1]), 100);
      clock.settle();
      clock.pass(101);
      return (await outcome).kind;
    };
    const announce = (): void => {
      leader.publish(events("zy", "n2"), new TextEncoder().encode('{"type":"listens","node":"n2","clusterId":"c1"}'));
      clock.settle();
    };
    return { received, hanging, link, clientListener, request, announce };
  }

  test("sends its requests to that leader's own subject, so that a hung former leader does not get them", async () => {
    const { received, request, announce } = scene();
    expect(await request()).toBe("timedOut");
    announce();
    expect([await request(), await request(), received]).toEqual(["reply", "reply", ["n1", "n2", "n2"]]);
  });

  test("resends a request on the subject shared by all leaders when the announced leader no longer listens", async () => {
    const { received, clientListener, request, announce } = scene();
    announce();
    clientListener.drain();
    expect([await request(), received]).toEqual(["timedOut", ["n1"]]);
  });

  test("uses the subject that all leaders share if it may not publish to that leader's own subject", async () => {
    const { received, link, request, announce } = scene();
    link.refused = directSubject("n2", PROPOSE);
    announce();
    expect([await request(), received]).toEqual(["timedOut", []]);
    announce();
    expect([await request(), received]).toEqual(["timedOut", ["n1"]]);
    link.refused = "";
    link.flap();
    clock.settle();
    announce();
    expect([await request(), received]).toEqual(["reply", ["n1", "n2"]]);
  });

  test("forgets that leader when a request times out, and sends the next request on the subject that all leaders share", async () => {
    const { received, hanging, request, announce } = scene();
    announce();
    hanging.add("n2");
    expect([await request(), await request(), received]).toEqual(["timedOut", "timedOut", ["n2", "n1"]]);
  });
});

describe("a client that knows no leader", () => {
  /**
   * Sets up a hung former leader n1, which gets every request on the shared subject, and a node n2 that starts to serve
   * clients when the test calls `open`.
   */
  function scene() {
    const clock = new VirtualClock();
    const nats = new MemoryNats(clock);
    const received: string[] = [];
    const hung = nats.connect();
    for (const [subject, queue] of [[PROPOSE, LEADERS], [whoListens("zy")]] as const)
      hung.subscribe(
        subject,
        ({ bytes }) => received.push(`n1: ${bytes.join()}`),
        () => undefined,
        queue,
      );
    const clientListener = new NatsClientListener({
      link: nats.connect(),
      clusterName: "zy",
      clusterId: "c1",
      nodeId: "n2",
    });
    let isSlow = false;
    const open = (): void => {
      clientListener.open((_, respond) => {
        received.push("n2");
        if (!isSlow) respond({ type: "ok", index: 1, result: new Uint8Array() });
      });
      clock.settle();
    };
    const slow = (is: boolean): void => {
      isSlow = is;
    };
    const connect = () => {
      const link = nats.connect();
      const requester = new CountingRequester({ link, clusterName: "zy", clock });
      const outcomes: string[] = [];
      const request = (bytes = REGISTER, timeoutMs = 1000): void => {
        requester.submit(PROPOSE, bytes, timeoutMs, ({ kind }) => outcomes.push(kind));
        clock.settle();
      };
      return { link, requester, outcomes, request };
    };
    return { clock, received, open, slow, connect };
  }

  const REGISTER = createClientCodec().encodeRequest({ type: "register" });
  const QUESTION = "n1: ";

  test("asks which node leads and sends its requests there, so that a hung former leader does not delay them", () => {
    const { open, connect, received } = scene();
    open();
    const { outcomes, request } = connect();
    request();
    request();
    expect([outcomes, received]).toEqual([
      ["reply", "reply"],
      [QUESTION, "n2", "n2"],
    ]);
  });

  test("asks again which node leads after a reconnect, and after a request has timed out", () => {
    const { clock, open, slow, connect, received } = scene();
    open();
    const { link, outcomes, request } = connect();
    link.flap();
    clock.settle();
    request();
    slow(true);
    request();
    clock.pass(1000);
    slow(false);
    request();
    expect(outcomes).toEqual(["reply", "timedOut", "reply"]);
    expect(received).toEqual([QUESTION, QUESTION, "n2", "n2", QUESTION, "n2"]);
  });

  test("waits 500 ms for a leader to identify itself, and then sends its unexpired requests in order on the subject that all leaders share", () => {
    const { clock, connect, received } = scene();
    const { requester, outcomes, request } = connect();
    request(new Uint8Array([1]), 100);
    request(new Uint8Array([2]));
    request(new Uint8Array([3]));
    expect(requester.waiting).toBe(3);
    clock.pass(499);
    expect([received, outcomes]).toEqual([[QUESTION], ["timedOut"]]);
    clock.pass(1);
    const field = encodeExpectedCluster(null).join();
    expect(received).toEqual([QUESTION, `n1: 2,${field}`, `n1: 3,${field}`]);
    clock.pass(500);
    expect([outcomes, requester.waiting]).toEqual([["timedOut", "timedOut", "timedOut"], 0]);
  });

  test("sends its waiting requests to a leader that announces itself meanwhile", () => {
    const { open, connect, received } = scene();
    const { outcomes, request } = connect();
    request();
    open();
    expect([outcomes, received]).toEqual([["reply"], [QUESTION, "n2"]]);
  });

  test("reports its waiting requests as not sent when it is closed or loses NATS", () => {
    const { clock, connect, received } = scene();
    const outcomes: RequestOutcome[] = [];
    for (const end of ["close", "flap"] as const) {
      const { link, requester } = connect();
      requester.submit(PROPOSE, REGISTER, 1000, (outcome) => outcomes.push(outcome));
      clock.settle();
      if (end === "close") requester.close();
      else link.flap();
      clock.settle();
    }
    expect(outcomes).toEqual([
      { kind: "closed", wasSent: false },
      { kind: "disconnected", wasSent: false },
    ]);
    expect(received).toEqual([QUESTION, QUESTION, QUESTION]);
  });
});

test("a client whose inbox is still forbidden sends no request when it tries the inbox again", async () => {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);
  const received: string[] = [];
  nats.connect().subscribe(
    PROPOSE,
    ({ subject }) => received.push(subject),
    () => {},
  );
  const link = new GuardedLink(nats);
  link.refused = "_INBOX.";
  const requester = new CountingRequester({ link, clusterName: "zy", clock });
  clock.pass(RETRY_WAIT_MS + 1000);
  const outcome = requester.request(PROPOSE, Uint8Array.of(1), 1000);
  clock.pass(2000);
  expect([await outcome, received]).toEqual([{ kind: "disconnected", wasSent: false }, []]);
});
