/** The transport of formation messages, which nodes use before they are a cluster, over the embedded broker. */
import { describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import type { LinkWatcher } from "../../../../src/lib/nats/link.ts";
import { formationSender, formationSubject, subscriptionToFormation } from "../../../../src/lib/nats/subjects.ts";
import { FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import { LinkFormationTransport } from "../../../../src/lib/node/bootstrap/formation-transport.ts";
import { realClock } from "../../../../src/lib/platform/real-clock.ts";
import { createFormationCodec } from "../../../../src/lib/wire/formation-codec.ts";
import type { FormationMessage } from "../../../../src/lib/wire/formation-types.ts";
import { noKeys } from "../../../../src/lib/wire/signature.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const messageOf = (id: string): FormationMessage => ({
  from: { id, incarnation: `${id}-1` },
  size: 3,
  leaseMs: 300,
  body: { type: "free" },
});

async function node(url: string, nodeId: string) {
  const link = await connectNats({ servers: [url], name: nodeId });
  onTestFinished(() => link.close());
  const logged: string[] = [];
  const log = (_: string, values: object): void => void logged.push(JSON.stringify(values));
  const transport = new LinkFormationTransport({
    link,
    keys: noKeys,
    clusterName: "zy",
    nodeId,
    clock: realClock,
    log,
  });
  const messages: FormationMessage[] = [];
  await transport.start(
    (message) => messages.push(message),
    () => {},
  );
  return { link, transport, messages, logged };
}

test("formation messages use the documented subject graft.<cluster>.form.<node>", () => {
  expect(formationSubject("zy", "n1")).toBe("graft.zy.form.n1");
  expect(subscriptionToFormation("zy")).toBe("graft.zy.form.*");
  expect(formationSender("graft.zy.form.n1")).toBe("n1");
  for (const subject of ["graft.zy.from.n1.all", "graft.zy.form", "graft.zy.form.n1.x", "x.zy.form.n1"])
    expect(formationSender(subject)).toBeNull();
});

describe("over a broker", () => {
  test("a formation message reaches the other nodes until they close their transport", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const n1 = await node(broker.url, "n1");
    const n2 = await node(broker.url, "n2");
    n1.transport.send(messageOf("n1"));
    await n1.link.flush();
    await n2.link.flush();
    expect(n2.messages).toEqual([messageOf("n1")]);
    expect(n1.messages).toEqual([]);
    n2.transport.close();
    n1.transport.send(messageOf("n1"));
    await n1.link.flush();
    await n2.link.flush();
    expect(n2.messages).toHaveLength(1);
  });

  test("a message with a wrong sender and an undecodable one are dropped, and each problem is logged once", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const n1 = await node(broker.url, "n1");
    const n2 = await node(broker.url, "n2");
    const codec = createFormationCodec("zy", noKeys);
    for (const bytes of [codec.encode(messageOf("n3")), new Uint8Array([1]), new Uint8Array([2])])
      n1.link.publish(formationSubject("zy", "n1"), bytes);
    await n1.link.flush();
    await n2.link.flush();
    expect(n2.messages).toEqual([]);
    expect(n2.logged).toHaveLength(2);
  });
});

test("formation fails with NATS_REFUSED when the server refuses the node's messages", async () => {
  const link = new MemoryNats(realClock).connect();
  const clock = new VirtualClock();
  const watchers: LinkWatcher[] = [];
  link.watch = (watcher) => void watchers.push(watcher);
  let emit = (): void => {};
  const waits = new Promise<void>((resolve) => {
    emit = resolve;
  });
  const driver = new FormationDriver({
    clusterName: "zy",
    self: messageOf("n1").from,
    size: 3,
    leaseMs: 300,
    formation: null,
    clock,
    aim: "form",
    participant: () => null,
    onRemoved: () => undefined,
    store: { record: { type: "free" }, save: async () => {}, form: async () => {} },
    transport: new LinkFormationTransport({
      link,
      keys: noKeys,
      clusterName: "zy",
      nodeId: "n1",
      clock,
      log: () => {},
    }),
    makeId: () => "0",
    onWait: () => emit(),
  });
  const refused = expect(driver.run()).rejects.toMatchObject({ code: "NATS_REFUSED", values: { reason: "no" } });
  await waits;
  for (const { onPublicationRefused } of watchers) onPublicationRefused?.("graft.zy.form.n1", "no");
  await refused;
});
