/** Tests what `failNextWrite` costs a client whose writes it does not hit. */
import { expect, onTestFinished, test, vi } from "vitest";
import { FailingWrites } from "../../../src/lab/cluster/clients/failing-writes.ts";
import { FaultySession } from "../../../src/lab/cluster/clients/faulty-session.ts";
import { encodeCall } from "../../../src/lib/service/typed-machine/format.ts";

test.each([
  ["execute", (session, command) => session.execute(command)],
  ["submit", (session, command) => session.submit({ command })],
])("a command that is sent with %s is decoded only while a fault waits for it", async (_, send) => {
  const writes = new FailingWrites();
  writes.onHit = vi.fn();
  const inner = { execute: async () => "done", submit: async () => "done" };
  const session = new FaultySession({ inner, takeWriteFault: (decode) => writes.take("web", decode) } as never);
  const command = encodeCall("command", "add", 1);
  const parse = vi.spyOn(JSON, "parse");
  onTestFinished(() => parse.mockRestore());

  expect(await send(session, command)).toBe("done");
  expect(parse).not.toHaveBeenCalledWith(Buffer.from(command).toString());

  writes.add("web", { executed: false, key: null });
  await expect(send(session, command)).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect(parse).toHaveBeenCalledWith(Buffer.from(command).toString());
  expect(writes.onHit).toHaveBeenCalledWith("web", { type: "command", name: "add" }, false);
});
