import { describe, expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { candidate, follower, heartbeat, leader, Rig, startedNode, TIMING } from "./rig.ts";

/** Waits until the driver has finished stopping, which needs no timer or disk. */
const untilStopped = (rig: Rig): Promise<void> => rig.driver.close();

const codes = (rig: Rig): (string | null)[] => rig.stopped.map((error) => error?.code ?? null);

describe("a disk that fails", () => {
  test("stops the node with STORAGE_FAILED, and the node neither sends the messages that waited for the write nor writes again", async () => {
    const rig = await startedNode();
    rig.requestVote("n2", 1);
    rig.requestVote("n3", 2);
    rig.storage.fail();
    rig.clock.settle();
    await untilStopped(rig);
    expect(rig.sent).toEqual([]);
    expect(rig.storage.appended).toHaveLength(1);
    expect(codes(rig)).toEqual(["STORAGE_FAILED"]);
    expect(rig.announced.at(-1)).toMatchObject({ to: { role: "stopped" }, cause: "diskFailed" });
    expect(rig.logged).toContainEqual({ level: "error", message: "no space left" });
  });

  test("makes the node close its storage and transport and ignore all later messages", async () => {
    const rig = await candidate();
    rig.storage.fail();
    await untilStopped(rig);
    expect([rig.transport.closed, rig.storage.closed]).toEqual([1, 1]);
    rig.requestVote("n2", 7);
    rig.clock.pass(10 * TIMING.electionTimeoutMaxMs);
    expect(rig.storage.appended).toHaveLength(1);
    expect(rig.state.term).toBe(1);
    expect(rig.clock.alarms).toBe(0);
  });

  test("with an ordinary Error stops the node with STORAGE_FAILED, which has that error as its cause", async () => {
    const rig = await candidate();
    const error = new Error("EIO: i/o error, fdatasync");
    rig.storage.fail(error);
    await untilStopped(rig);
    expect(rig.stopped[0]).toBeInstanceOf(GraftError);
    expect(rig.stopped[0]).toMatchObject({ code: "STORAGE_FAILED", values: { reason: error.message }, cause: error });
  });
});

describe("a broken invariant", () => {
  test("stops the node with INVARIANT_BROKEN and logs an error", async () => {
    const rig = await leader();
    rig.receiveHeartbeat("n2", 1);
    await untilStopped(rig);
    expect(codes(rig)).toEqual(["INVARIANT_BROKEN"]);
    expect(rig.stopped[0]?.message).toContain("electionSafety");
    expect(rig.logged).toContainEqual({ level: "error", message: expect.stringContaining("electionSafety") });
    expect(rig.announced.at(-1)?.to.role).toBe("stopped");
  });

  test("stops the node before it writes or sends anything for the messages that arrived in the same batch", async () => {
    const rig = await follower();
    const before = [...rig.journal];
    rig.arrive("n2", 2, heartbeat(1));
    rig.arrive("n3", 2, heartbeat(1));
    rig.arrive("n3", 3, { type: "voteRequest", last: { index: 0, term: 0 }, transfer: false });
    rig.clock.settle();
    await untilStopped(rig);
    expect(codes(rig)).toEqual(["INVARIANT_BROKEN"]);
    expect(rig.journal).toEqual([...before, "transport closed", "storage closed"]);
  });

  test("is reported when the storage's append() throws, which stops the node but not the process", async () => {
    const rig = await startedNode();
    rig.storage.onAppend = () => {
      throw new RangeError("the entry 7 does not follow the entry 3");
    };
    rig.receiveHeartbeat("n2", 1);
    await untilStopped(rig);
    expect(codes(rig)).toEqual(["INVARIANT_BROKEN"]);
    expect(rig.stopped[0]?.message).toContain("does not follow");
    expect(rig.sent).toEqual([]);
  });

  test("is reported when a callback that runs after a completed write throws", async () => {
    const rig = await startedNode();
    rig.receiveHeartbeat("n2", 1);
    rig.onAnnounce = () => {
      rig.onAnnounce = () => undefined;
      throw new TypeError("nobody expected a follower");
    };
    rig.sync();
    await untilStopped(rig);
    expect(codes(rig)).toEqual(["INVARIANT_BROKEN"]);
    rig.requestVote("n3", 2);
    expect(rig.storage.appended).toHaveLength(1);
  });

  test("drops the messages that were still waiting for an earlier disk write", async () => {
    const rig = await startedNode();
    rig.receiveHeartbeat("n2", 1);
    rig.receiveHeartbeat("n2", 1, 2);
    rig.receiveHeartbeat("n3", 1);
    await untilStopped(rig);
    rig.storage.sync();
    rig.clock.settle();
    expect(codes(rig)).toEqual(["INVARIANT_BROKEN"]);
    expect(rig.sent).toEqual([]);
  });
});

describe("a node that finds another node using its id", () => {
  test("stops with DUPLICATE_ID and reports it once", async () => {
    const rig = await follower();
    rig.transport.handlers.onDuplicateId();
    rig.transport.handlers.onDuplicateId();
    await untilStopped(rig);
    expect(codes(rig)).toEqual(["DUPLICATE_ID"]);
    expect(rig.stopped[0]?.values).toEqual({ node: "n1" });
    expect([rig.transport.closed, rig.storage.closed]).toEqual([1, 1]);
  });

  test("while it is starting fails with DUPLICATE_ID, and not with the connection error that follows", async () => {
    const rig = new Rig();
    rig.transport.start = async (_, handlers) => {
      handlers.onDuplicateId();
      throw new GraftError("NATS_UNREACHABLE", "closed before NATS answered");
    };
    await expect(rig.driver.start()).rejects.toMatchObject({ code: "DUPLICATE_ID" });
    await untilStopped(rig);
  });

  test("does not send a vote that was still being written", async () => {
    const rig = await startedNode();
    rig.requestVote("n2", 1);
    rig.transport.handlers.onDuplicateId();
    rig.storage.sync();
    rig.clock.settle();
    await untilStopped(rig);
    expect(rig.sentOf("voteResponse")).toEqual([]);
  });
});

describe("closing the driver", () => {
  test("happens once and is reported once, however often close() is called", async () => {
    const rig = await leader();
    await Promise.all([rig.driver.close(), rig.driver.close()]);
    await rig.driver.close();
    expect(codes(rig)).toEqual([null]);
    expect([rig.transport.closed, rig.storage.closed]).toEqual([1, 1]);
    expect(rig.announced.at(-1)).toMatchObject({ to: { role: "stopped" }, cause: "closed" });
    expect(rig.clock.alarms).toBe(0);
  });

  test("works from within a role change callback", async () => {
    const rig = await leader();
    rig.onAnnounce = () => void rig.driver.close();
    rig.transport.handlers.onDisconnected("gone");
    rig.clock.settle();
    await untilStopped(rig);
    expect(codes(rig)).toEqual([null]);
    expect(rig.announced.filter(({ to }) => to.role === "stopped")).toHaveLength(1);
  });

  test("is reported only after the transport and the storage are closed", async () => {
    const rig = await follower();
    const closing = rig.driver.close();
    expect(rig.stopped).toEqual([]);
    await closing;
    expect(rig.journal.slice(-2)).toEqual(["transport closed", "storage closed"]);
    expect(rig.stopped).toEqual([null]);
  });

  test("during a write starts no further write and sends no waiting message", async () => {
    const rig = await startedNode();
    rig.requestVote("n2", 1);
    rig.requestVote("n3", 2);
    const closing = rig.driver.close();
    rig.storage.sync();
    await closing;
    expect(rig.storage.appended).toHaveLength(1);
    expect(rig.sent).toEqual([]);
  });

  test("drops the messages in the inbox", async () => {
    const rig = await follower();
    rig.arrive("n3", 9, { type: "voteRequest", last: { index: 0, term: 0 }, transfer: true });
    const closing = rig.driver.close();
    rig.clock.settle();
    await closing;
    expect(rig.state.term).toBe(1);
  });

  test("makes the driver ignore new messages", async () => {
    const rig = await follower();
    await rig.driver.close();
    rig.arrive("n2", 1, heartbeat(2));
    expect(rig.clock.waiting).toBe(0);
  });

  test("closes the storage and reports the stop even if the transport fails to close", async () => {
    const rig = await follower();
    rig.transport.closeError = new Error("connection lost");
    await rig.driver.close();
    expect(rig.storage.closed).toBe(1);
    expect(rig.stopped).toEqual([null]);
    expect(rig.logged.at(-1)?.level).toBe("warn");
  });

  test("reports the stop even if the storage fails to close", async () => {
    const rig = await follower();
    rig.storage.closeError = new Error("EIO");
    await rig.driver.close();
    expect(rig.stopped).toEqual([null]);
  });
});
