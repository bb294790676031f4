/** Concurrent commands of one client share a request. A real listener receives them, and the test plays the driver. */
import { expect, test } from "vitest";
import { SessionActivity } from "../../../../src/lib/client/session/activity.ts";
import { commandsOver } from "../../../../src/lib/client/session/connect.ts";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import {
  type ClientRequest,
  type ClientResponse,
  failureResponse,
  type Respond,
  type Target,
} from "../../../../src/lib/raft/ports/client-listener.ts";
import { encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { encodeBatch, encodeGroup } from "../../../../src/lib/wire/client-batches.ts";
import { ownProposalOf } from "../../../../src/lib/wire/client-codec.ts";
import { clientMessageFrom, createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { type Simulation, simulated } from "../simulated.ts";

type Command = Extract<ClientRequest, { type: "propose" }>;

const codec = createClientCodec();
const put = (bytes = 0) => encodeCommand({ type: "put", key: "k", value: new Uint8Array(bytes) });
const ok = (index: number, result = Uint8Array.of(index)): ClientResponse => ({ type: "ok", index, result });
const OVERLOADED = failureResponse("OVERLOADED", "full");

/** Lets `change` decide which messages the link publishes in place of each one. */
function intercept(link: NatsLink, change: (bytes: Uint8Array, reply?: string) => Uint8Array[]): void {
  const publish = link.publish.bind(link);
  link.publish = (subject, bytes, reply) => change(bytes, reply).every((each) => publish(subject, each, reply));
}

/** Describes the requests with commands in a message, such as "1-3" for a group and "4" for a single command. */
const requestsIn = (bytes: Uint8Array): string[] =>
  (clientMessageFrom(bytes).batch ?? [bytes]).flatMap((each) => {
    const decoded = codec.decodeRequest(each);
    if (!decoded.ok || decoded.request.type !== "propose") return [];
    const { sequence } = decoded.request;
    return decoded.group ? `${sequence}-${sequence + decoded.group.length - 1}` : `${sequence}`;
  });

async function rig(sim: Simulation, onCommand: (command: Command, respond: Respond) => void, namespace = "default") {
  const leader = sim.client();
  const caller = sim.client();
  const names = { clusterName: "zy", clusterId: "c1", nodeId: "n1" };
  const listener = new NatsClientListener({ ...names, link: leader.link, clock: leader.host.clock });
  const open = () =>
    listener.open((request, respond) => (request.type === "propose" ? onCommand(request, respond) : respond(ok(1))));
  open();
  await sim.sleep(10);
  const sent: string[] = [];
  intercept(caller.link, (bytes) => {
    sent.push(...requestsIn(bytes));
    return [bytes];
  });
  const { clock } = caller.host;
  const activity = new SessionActivity("zy", clock);
  const { client } = commandsOver({ cluster: "zy", namespace, link: caller.link, clock, random: () => 0.5, activity });
  /** Resolves to the command's index, or to the code or the text of its error. */
  const submit = (command = put(), signal?: AbortSignal, target: Target = "store") =>
    client.submit(ownProposalOf(command), target, signal).then(
      ({ index }) => index,
      (error) => error.code ?? error,
    );
  const burst = (count: number, bytes = 0) => Promise.all(Array.from({ length: count }, () => submit(put(bytes))));
  return { leader, caller, listener, open, client, activity, sent, submit, burst };
}

const executeAll = ({ sequence }: Command, respond: Respond) => respond(ok(sequence));

test.each(["default", "shop"])(
  "in the namespace %s, concurrent commands share a request and a lone one has its own",
  (name) =>
    simulated(async (sim) => {
      const namespaces = new Set<string | undefined>();
      const { sent, burst, listener } = await rig(
        sim,
        (command, respond) => {
          namespaces.add(command.namespace ?? "default");
          executeAll(command, respond);
        },
        name,
      );
      expect(await burst(4)).toEqual([1, 2, 3, 4]);
      await sim.sleep(10);
      expect(await burst(1)).toEqual([5]);
      expect(sent).toEqual(["1-4", "5"]);
      expect([...namespaces]).toEqual([name]);
      expect(listener.counters.requests, "five commands and the registration").toBe(6);
    })(),
);

test(
  "groups and single commands keep the order of the calls, and each gets its own index and result",
  simulated(async (sim) => {
    const { sent, client } = await rig(sim, ({ sequence }, respond) =>
      respond(ok(sequence < 2 ? sequence : sequence + 10)),
    );
    const settled: number[][] = [];
    const targets: Target[] = ["store", "store", "store", "machine", "extended", "extended", "store"];
    await Promise.all(
      targets.map((to) =>
        client.submit(ownProposalOf(put()), to).then(({ index, result }) => settled.push([index, ...result])),
      ),
    );
    expect(sent).toEqual(["1-3", "4", "5-6", "7"]);
    expect(settled).toEqual([1, 12, 13, 14, 15, 16, 17].map((index) => [index, index]));
  }),
);

test(
  "when the end of a group is refused, only those commands count as not executed, and they are sent again singly",
  simulated(async (sim) => {
    const { sent, burst } = await rig(sim, ({ sequence }, respond) => sequence > 2 && respond(OVERLOADED));
    expect(await burst(4)).toEqual(["UNCERTAIN", "UNCERTAIN", "OVERLOADED", "OVERLOADED"]);
    expect(sent.slice(0, 5)).toEqual(["1-4", "1", "2", "3", "4"]);
  }),
);

test(
  "a command of a group is answered without waiting for the others, and fails or is aborted alone",
  simulated(async (sim) => {
    const held: Respond[] = [];
    const { sent, submit } = await rig(sim, (_, respond) => held.push(respond));
    const stop = new AbortController();
    const first = submit();
    const others = [submit(put(), stop.signal), submit(), submit()];
    await sim.until(() => held.length === 4);
    held[0]?.(ok(7));
    expect(await first).toBe(7);
    stop.abort();
    for (const [at, response] of [ok(8), failureResponse("TOO_LARGE", ""), ok(9)].entries()) held[at + 1]?.(response);
    expect(await Promise.all(others)).toEqual(["UNCERTAIN", "TOO_LARGE", 9]);
    expect(sent).toEqual(["1-4"]);
  }),
);

test(
  "a command that waited for the window does not share the earlier deadline of another",
  simulated(async (sim) => {
    const { sent, submit, leader } = await rig(sim, executeAll);
    const heal = sim.isolate(leader.name);
    const early = submit();
    await sim.sleep(200);
    const late = [submit(), submit()];
    heal();
    await Promise.all([early, ...late]);
    expect(sent).toEqual(["1", "2-3"]);
  }),
);

test(
  "a duplicated group is served once, a duplicated answer counts once, and a lost answer is asked for singly",
  simulated(async (sim) => {
    const served: number[] = [];
    const { sent, burst, leader, caller } = await rig(sim, (command, respond) => {
      served.push(command.sequence);
      void sim.sleep(10 * command.sequence).then(() => executeAll(command, respond));
    });
    intercept(caller.link, (bytes) => (requestsIn(bytes).includes("1-3") ? [bytes, bytes] : [bytes]));
    let answers = 0;
    intercept(leader.link, (bytes) => (served.length > 0 && ++answers === 2 ? [] : [bytes, bytes]));
    expect(await burst(3)).toEqual([1, 2, 3]);
    expect(served).toEqual([1, 2, 3, 2]);
    expect(sent).toEqual(["1-3", "1-3", "2"]);
  }),
);

test(
  "neither a group nor its answers exceed the payload limit of NATS",
  simulated(async (sim) => {
    const result = (sequence: number) => new Uint8Array(sequence % 9 === 0 ? 1870 : 150);
    const { sent, burst, leader, caller } = await rig(sim, ({ sequence }, respond) =>
      respond(ok(sequence, result(sequence))),
    );
    let largest = 0;
    for (const { link } of [leader, caller]) {
      Object.assign(link, { payloadBytesMax: 2000 });
      intercept(link, (bytes) => {
        largest = Math.max(largest, bytes.length);
        return [bytes];
      });
    }
    expect(await burst(100, 60)).toEqual(Array.from({ length: 100 }, (_, at) => at + 1));
    expect(sent.length).toBeLessThan(30);
    expect(largest).toBeGreaterThan(1800);
    expect(largest).toBeLessThanOrEqual(2000);
  }),
);

test(
  "a group holds no more than the client's window, and the leader admits no more of it than its own",
  simulated(async (sim) => {
    let admitted = 0;
    const { sent, burst, listener } = await rig(sim, () => admitted++);
    void burst(500);
    await sim.sleep(100);
    expect(sent).toEqual(["1-89"]);
    expect([admitted, listener.load().queued.commands]).toEqual([31, 58]);
  }),
);

test(
  "after a leader has refused a group as invalid, no call fails, and groups return with the next leader",
  simulated(async (sim) => {
    const { sent, burst, caller, activity, open } = await rig(sim, executeAll);
    const { link } = caller;
    const publish = link.publish.bind(link);
    // A body that the listener does not know has the effect that a group has on a leader of the previous release.
    intercept(link, (bytes) => [requestsIn(bytes).includes("1-3") ? Uint8Array.of(0xf2, 0x01, 0) : bytes]);
    expect([...(await burst(3)), ...(await burst(2))]).toEqual([1, 2, 3, 4, 5]);
    expect(activity.retries).toEqual({});
    link.publish = publish;
    open();
    await sim.sleep(50);
    await burst(3);
    expect(sent).toEqual(["1", "2", "3", "4", "5", "6", "7-8"]);
  }),
);

test(
  "the leader stops decoding a message after 2,048 commands",
  simulated(async (sim) => {
    const { caller, listener } = await rig(sim, executeAll);
    const group = encodeGroup({
      clientId: 1,
      sequence: 1,
      floor: 1,
      extended: false,
      commands: Array(1024).fill(put()),
    });
    await sim.sleep(10);
    caller.link.publish("graft.zy.propose", encodeBatch(Array(5).fill(group)), "_INBOX.a.1");
    await sim.sleep(100);
    expect(listener.counters).toMatchObject({ requests: 2048 + 3, refused: 3 });
  }),
);

test.each([
  ["no command", { commands: [] }],
  ["1,025 commands", { commands: Array(1025).fill(put()) }],
  ["no session", { clientId: 0 }],
  ["no floor", { floor: 0 }],
  ["a floor above its sequence", { floor: 6 }],
  ["a last command beyond the session's window", { sequence: 1024, floor: 1 }],
  ["a last sequence that is not a safe integer", { sequence: 2 ** 53 - 1, floor: 2 ** 53 - 1 }],
])("a group with %s is refused", (_, change) => {
  const group = { clientId: 1, sequence: 5, floor: 5, extended: false, commands: [put(), put()] };
  expect(codec.decodeRequest(encodeGroup(group)).ok).toBe(true);
  expect(codec.decodeRequest(encodeGroup({ ...group, ...change }))).toEqual({ ok: false, problem: "outOfRange" });
});

test(
  "on a real cluster, concurrent increments count once each and in order while the leader is killed",
  simulated(async (sim) => {
    const { kv } = sim.client({ callTimeoutMs: 20_000 });
    const counts = Array.from({ length: 300 }, () => kv.increment("count"));
    await counts[100];
    await sim.replaceLeader();
    expect(await Promise.all(counts)).toEqual(counts.map((_, at) => at + 1));
    await sim.expectEqualStates();
  }),
);
