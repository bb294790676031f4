/** Tests the connection of `connectMembers`, over the embedded broker. */
import { expect, onTestFinished, test, vi } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { connectMembers } from "../../../../src/lib/client/session/connect.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import { codeOf, listenAsLeader, never, REPORT } from "./members-leader.ts";

test("closing the client rejects a pending list with CLIENT_CLOSED and a pending removal with UNCERTAIN", async () => {
  const list = vi.fn(never).mockResolvedValueOnce(REPORT);
  const remove = vi.fn(never);
  const broker = await startBroker();
  const link = await connectNats({ servers: [broker.url], name: "n1" });
  onTestFinished(async () => {
    await link.close();
    await broker.close();
  });
  listenAsLeader(link, { list, remove });
  await link.flush();
  const { client: admin, close } = await connectMembers({
    servers: broker.url,
    name: "admin",
    cluster: "zy",
    callTimeoutMs: Number.POSITIVE_INFINITY,
  });
  const removal = codeOf(admin.remove("n3"));
  await expect.poll(() => remove).toHaveBeenCalled();
  const codes = Promise.all([codeOf(admin.list()), removal]);
  await close();
  expect(await codes).toEqual(["CLIENT_CLOSED", "UNCERTAIN"]);
  expect(await codeOf(admin.list())).toBe("CLIENT_CLOSED");
});
