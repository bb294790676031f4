/** What a running node shows of its typed state machine: the hash of the module, a bug, and a slow handler. */
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { connect, connectOperator, startNode } from "../../../../src/index.ts";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { ClientAccounts } from "../../../../src/lib/node/server/flow/client-accounts.ts";
import { CpuWaits } from "../../../../src/lib/operations/diagnostics/cpu-waits.ts";
import { clusterStatus } from "../../../../src/lib/operations/operator/status.ts";
import { STEADY, testFolder } from "../../../support/live-cluster.ts";

const MODULE = `const priceOf = (state, room) => state.prices[room].cents;
const spin = () => { for (const end = performance.now() + 20; performance.now() < end; ); };
export default {
  initial: () => ({ prices: {} }),
  commands: { book: (state, room) => priceOf(state, room), earn: spin },
  queries: { price: (state, room) => state.none[room], total: spin },
  schemas: {},
  [Symbol.for("graft-ts.machine")]: true,
};`;

test("a node reports the module that it has loaded, the bugs of its handlers, and their time", async () => {
  const folder = await testFolder();
  const stateMachine = join(folder, "hotel.mjs");
  writeFileSync(stateMachine, MODULE);
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const noteHandler = vi.spyOn(CpuWaits.prototype, "noteHandler");
  const chargeSession = vi.spyOn(ClientAccounts.prototype, "chargeSession");
  const lines: string[] = [];
  const node = await startNode({
    cluster: { name: "hotel", size: 1 },
    nats: { servers: broker.url },
    dataDir: join(folder, "n1"),
    thread: "same",
    stateMachine,
    timing: STEADY,
    onLog: (line) => lines.push(line),
  });
  onTestFinished(() => node.close());
  const target = { cluster: "hotel", servers: broker.url, callTimeoutMs: 30_000 };
  const graft = await connect({ ...target, name: "desk" });
  onTestFinished(() => graft.close());
  const { commands, queries } = graft.machine<never>();

  await expect(commands.book("101")).rejects.toMatchObject({
    values: { cause: "threw", reason: expect.stringContaining("cents") },
  });
  await expect(queries.price("secret")).rejects.toMatchObject({
    code: "MACHINE_REJECTED",
    message: expect.stringContaining("secret"),
  });
  expect(lines.map((line) => JSON.parse(line)).filter(({ frames }) => frames)).toMatchObject([
    {
      kind: "command",
      handler: "book",
      frames: expect.arrayContaining([expect.stringMatching(/hotel.mjs:1:\d+$/)]),
    },
    { kind: "query", handler: "price", error: "TypeError" },
  ]);
  expect(lines.join()).not.toMatch(/cents|secret|priceOf/);

  await commands.earn();
  const operator = await connectOperator(target);
  onTestFinished(() => operator.close());
  const [desk] = (await operator.recentClients()).items;
  expect(desk?.name).toBe("desk");
  expect(chargeSession).toHaveBeenCalledWith(
    expect.any(Number),
    expect.toSatisfy((ms) => ms >= 19),
  );
  await queries.total();
  const timed = noteHandler.mock.calls
    .filter(([, tookMs]) => tookMs >= 19)
    .map(([{ kind, name }]) => `${kind} ${name}`);
  expect(timed).toEqual(expect.arrayContaining(["command earn", "query total"]));

  writeFileSync(stateMachine, "a later deployment");
  const { nodes } = await clusterStatus(target);
  expect(nodes[0]?.detail?.moduleHash).toBe(createHash("sha256").update(MODULE).digest("hex"));
});
