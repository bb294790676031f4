/** Tests what a node without a cluster says that it waits for, in each situation that makes it wait. */
import { describe, expect, onTestFinished, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import type { Language } from "../../../../src/i18n/language.ts";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import { waitSentence } from "../../../../src/i18n/wait-sentence.ts";
import { formationSubject } from "../../../../src/lib/nats/subjects.ts";
import { type FormationDeps, FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import { RESTARTING } from "../../../../src/lib/node/bootstrap/formation-peers.ts";
import { LinkFormationTransport } from "../../../../src/lib/node/bootstrap/formation-transport.ts";
import { describeWait } from "../../../../src/lib/node/readiness.ts";
import { encodeStatus, statusFrom } from "../../../../src/lib/operations/operator/node-status.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import { createFormationCodec } from "../../../../src/lib/wire/formation-codec.ts";
import type { FormationRecord, FormationWait } from "../../../../src/lib/wire/formation-types.ts";
import { type KeySource, noKeys } from "../../../../src/lib/wire/signature.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { judged, statusOf } from "../../operations/operator/statuses.ts";

const ignore = (): void => undefined;
const keyOf =
  (byte: number): KeySource =>
  () => [Buffer.alloc(32, byte)];
const memberOf = (id: string, incarnation = "first") => ({ id, incarnation });

interface Settings extends Partial<FormationDeps> {
  readonly keys?: KeySource;
  readonly record?: FormationRecord;
}

function network() {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);

  function start(id: string, { keys = noKeys, record = { type: "free" }, ...settings }: Settings = {}) {
    const log = (message: string): void => void node.logged.push(message);
    const link = nats.connect();
    const driver = new FormationDriver({
      clusterName: "graft",
      self: memberOf(id),
      aim: "form",
      size: 3,
      leaseMs: 300,
      formation: null,
      clock,
      store: { record, save: async () => undefined, form: async () => undefined },
      transport: new LinkFormationTransport({ link, keys, clusterName: "graft", nodeId: id, clock, log }),
      makeId: () => "cluster",
      participant: () => null,
      onWait: (on) => {
        node.waits = on;
      },
      onRemoved: ignore,
      ...settings,
    });
    const node = {
      id,
      waits: null as FormationWait | null,
      logged: [] as string[],
      isFormed: false,
      says: (language: Language = "en") => waitSentence(translatorFor(language), node.waits, "graft"),
      stop: () => driver.close(),
    };
    driver.run().then(() => {
      node.isFormed = true;
    }, ignore);
    onTestFinished(node.stop);
    return node;
  }

  async function pass(ms: number): Promise<void> {
    for (const endMs = clock.nowMs() + ms; clock.nowMs() < endMs; clock.pass(125))
      for (let turn = 0; turn < 4; turn += 1) {
        clock.pass(0);
        await new Promise(setImmediate);
      }
  }
  return { nats, start, pass };
}

/** Returns what `graft status` prints if only these nodes answer. Their answers pass through the wire format. */
function statusText(nodes: readonly { id: string; waits: FormationWait | null }[], language: Language = "en"): string {
  const statuses = nodes.map(({ id, waits }) =>
    statusFrom(encodeStatus(statusOf(id, {}, { report: null, notReady: "forming", waitingFor: waits }))),
  );
  const status = judged(statuses);
  expect(status.state).toBe("forming");
  return statusLines(status, language).join("\n");
}

describe("when cluster keys differ", () => {
  const formation = { clusterId: "cluster", configuration: configurationOfVoters([memberOf("n1")], 300) };

  test.each([
    ["has no key", keyOf(1), noKeys],
    ["has another key", keyOf(1), keyOf(2)],
    ["alone has a key", noKeys, keyOf(2)],
  ])("a joining node that %s names the key and its option, and so does the member", async (_, theirs, own) => {
    const { start, pass } = network();
    const member = start("n1", { formation, keys: theirs });
    const joiner = start("n2", { aim: "join", keys: own });
    await pass(5_000);
    for (const { logged } of [member, joiner])
      expect(logged).toEqual([expect.stringMatching(/cluster key.*clusterKeyFile or --cluster-key-file/)]);
    expect(joiner.says()).toMatch(/from n1 are dropped.*cluster key.*--cluster-key-file/);
    expect(joiner.says("zh")).toMatch(/来自 n1.*集群密钥.*--cluster-key-file/);
    expect(statusText([joiner])).toContain(`n2: ${joiner.says()}`);
    expect(describeWait(joiner.waits)).toMatch(/n1 do not match its cluster key \(clusterKeyFile\)/);
  });

  test.each([
    ["has been given the right key", 1_000, ["n1", "n2"]],
    ["has stopped", 11_000, ["n1"]],
  ])("a forming node stops blaming a node that %s", async (_, ms, known) => {
    const { start, pass } = network();
    const first = start("n1", { keys: keyOf(1) });
    const second = start("n2");
    await pass(1_000);
    expect(first.waits).toEqual({ type: "members", known: ["n1"], size: 3, keyMismatch: ["n2"] });
    second.stop();
    if (known.includes("n2")) start("n2", { keys: keyOf(1) });
    await pass(ms);
    expect(first.waits).toEqual({ type: "members", known, size: 3 });
  });

  test("a node names at most 16 senders, and none whose name is no node id", async () => {
    const { nats, start, pass } = network();
    const node = start("n1");
    await pass(250);
    const link = nats.connect();
    const ids = Array.from({ length: 20 }, (_, at) => `x${at + 10}`);
    for (const id of ["no/id", ...ids]) link.publish(`graft.graft.form.${id}`, Buffer.alloc(40, 1));
    await pass(250);
    expect(node.waits).toMatchObject({ keyMismatch: ids.slice(0, 16) });
  });
});

test("a forming node says that a joining node does not count, and does not blame it for its size", async () => {
  const { start, pass } = network();
  const nodes = [start("n1", { size: 2 }), start("n2", { aim: "join", size: null })];
  await pass(1_000);
  expect(nodes[0].says()).toBe(
    "no cluster yet: 1 of 2 nodes are present (n1); not counting n2, because a node with --join forms no cluster",
  );
  expect(statusText(nodes)).toMatch(/is forming.*n1: no cluster yet.*n2: no cluster to join yet/s);
});

test("nodes that differ only in their lease name --lease", async () => {
  const { start, pass } = network();
  const nodes = [start("n1"), start("n2", { leaseMs: 200 })];
  await pass(1_000);
  for (const language of ["en", "zh"] as const) expect(nodes[0].says(language)).toMatch(/n2.*200.*--lease/);
});

test("when a proposer has lost its folder, it and the others say so, and following their advice forms a cluster", async () => {
  const { start, pass } = network();
  const ids = ["n1", "n2", "n3"];
  const proposal = { clusterId: "old", proposer: memberOf("n1"), members: ids.map((id) => memberOf(id)), leaseMs: 300 };
  const nodes = ["n2", "n3"].map((id) => start(id, { record: { type: "bound", proposal } }));
  await pass(1_000);
  expect(nodes[0].says()).toMatch(/if n1 is down, restart that node.*If that data is lost/);
  nodes.push(start("n1", { self: memberOf("n1", "second") }));
  await pass(1_000);
  for (const node of nodes) expect(node.says()).toMatch(/n1 proposed one, but now runs on another data folder.*empty/);
  expect(statusText(nodes, "zh")).toContain("n1：集群尚未组成：n1 曾发起提议");
  expect(describeWait(nodes[0].waits)).toContain("n1 no longer has the data folder");

  for (const node of nodes) node.stop();
  const fresh = ids.map((id) => start(id, { self: memberOf(id, "third") }));
  await pass(1_000);
  expect(fresh.map(({ isFormed }) => isFormed)).toEqual([true, true, true]);
});

test("a forming node does not call a member that is starting a proposer", async () => {
  const { nats, start, pass } = network();
  const node = start("n2");
  await pass(250);
  const body = { type: "bound", clusterId: "old", proposer: memberOf("n1", RESTARTING) } as const;
  const question = createFormationCodec("graft", noKeys).encode({ from: memberOf("n1"), size: 0, leaseMs: 0, body });
  nats.connect().publish(formationSubject("graft", "n1"), question);
  await pass(2_000);
  expect(node.says()).toMatch(/n1 was seen starting with the data of a cluster of this name/);
  expect(describeWait(node.waits)).toContain("n1 belongs to a cluster of that name");
});

test("when all nodes only join, the status advises their old folders or a restore, and does not say that they form a cluster", async () => {
  const { start, pass } = network();
  const nodes = ["n1", "n2", "n3"].map((id) => start(id, { aim: "join" }));
  await pass(1_000);
  const [verdict] = statusText(nodes).split("\n\n");
  expect(verdict).toMatch(/^No member .* only wait to join it: n1, n2, n3.*old data folders.*Restore from a backup/s);
  expect(verdict).not.toMatch(/forming|--size/);
  expect(statusText(nodes, "zh")).toMatch(/没有任何成员应答.*原来的数据目录.*从备份恢复/s);
});

test("when a member that is still starting answers beside a joining node, the status advises no restore", () => {
  const joiner = { id: "n2", waits: { type: "admission", members: [] } as const };
  const [verdict] = statusText([{ id: "n1", waits: null }, joiner]).split("\n\n");
  expect(verdict).toContain("is forming");
  expect(verdict).not.toMatch(/No member|Restore/);
});

test("when the joining nodes receive messages with another key, the status advises the key and not a restore", () => {
  const nodes = [{ id: "n2", waits: { type: "admission", members: [], keyMismatch: ["n1"] } as const }];
  for (const language of ["en", "zh"] as const) {
    const [verdict] = statusText(nodes, language).split("\n\n");
    expect(verdict).toContain("--cluster-key-file");
    expect(verdict).not.toContain("recovery.md");
  }
});
