/** Tests the errors and warnings of a node that starts with an empty data folder and finds an existing cluster. */
import { expect, test, vi } from "vitest";
import { failureMessage } from "../../../../src/i18n/error-message.ts";
import { FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import type { FormationAim, FormedBody } from "../../../../src/lib/wire/formation-types.ts";

const pods = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, at) => ({ id: `pod-${from + at}`, incarnation: "old" }));

/**
 * Starts the node `id` with an empty data folder. Node pod-0 then sends it one description of an existing cluster for
 * each of `clusters`.
 */
function start(id: string, aim: FormationAim, ...clusters: readonly Partial<FormedBody>[]) {
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const onWait = vi.fn();
  const formed = { type: "formed", clusterId: "c", members: pods(0, 3), learners: [], isClosed: false } as const;
  const from = { id: "pod-0", incarnation: "old" };
  let receiveAll = (): void => undefined;
  const driver = new FormationDriver({
    aim,
    size: 3,
    leaseMs: 300,
    clusterName: "shop",
    self: { id, incarnation: "new" },
    formation: null,
    log,
    onWait,
    store: { record: { type: "free" }, save: async () => undefined, form: async () => undefined },
    transport: {
      async start(onMessage) {
        receiveAll = () => {
          for (const [changeIndex, cluster] of clusters.entries())
            onMessage({ from, size: 3, leaseMs: 300, body: { ...formed, changeIndex, ...cluster } });
        };
      },
      send: () => undefined,
      close: () => undefined,
    },
    clock: { nowMs: () => 0, at: () => ({ cancel: () => undefined }), afterInput: () => undefined },
    makeId: () => "id",
    participant: () => null,
    onRemoved: () => undefined,
  });
  const refusal = driver.run().catch((error: unknown) => error);
  const received = new Promise((resolve) => setImmediate(resolve)).then(() => receiveAll());
  return { received, refusal, warn: log.warn, onWait };
}

test("a member that starts with an empty data folder fails with an error that says that its data is gone and that it must join again", async () => {
  const error = await start("pod-2", "form", {}).refusal;
  expect(error).toMatchObject({
    code: "CLUSTER_FULL",
    message: expect.stringMatching(/its data is gone.*`join: true`/),
  });
  expect(failureMessage("en", error)).toMatch(/^pod-2 is a member .* its data is gone.*--join/);
  expect(failureMessage("zh", error)).toMatch(/^pod-2 是集群 shop 的成员.*数据已经丢失.*--join/);
});

test("the error for a non-member that finds an existing cluster suggests --join, except when a supervisor process runs the cluster", async () => {
  const open = await start("pod-9", "form", {}).refusal;
  expect(failureMessage("en", open)).toMatch(/pod-9 is not a member.*--join/);
  const supervised = await start("pod-2", "form", { isClosed: true }).refusal;
  expect(supervised).toMatchObject({ code: "CLUSTER_FULL", message: expect.not.stringContaining("join") });
  expect(failureMessage("en", supervised)).not.toContain("--join");
});

test.each([
  ["the eighth voter", "new", { members: pods(0, 7) }],
  ["the eighth voter, counting learners", "new", { members: pods(0, 3), learners: pods(3, 7) }],
])("a joining node logs one warning about too many voters when it would be %s", async (_, id, cluster) => {
  const { received, warn, onWait } = start(id, "join", cluster, { members: pods(0, 8) });
  await received;
  expect(warn.mock.calls).toEqual([
    [{ voters: 8, recommendedMax: 7 }, expect.stringContaining("more than seven voters")],
  ]);
  expect(onWait).toHaveBeenCalledWith(expect.objectContaining({ type: "admission", tooManyVoters: 8 }));
});

test.each([
  ["the seventh voter", "new", 6],
  ["a replacement among nine", "pod-2", 9],
])("a joining node logs no warning about too many voters when it would be %s", async (_, id, voters) => {
  const { received, warn } = start(id, "join", { members: pods(0, voters) });
  await received;
  expect(warn).not.toHaveBeenCalled();
});
