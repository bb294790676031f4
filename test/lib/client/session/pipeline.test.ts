/** The client's side of a pipelined session, against a cluster whose answers the test decides. */
import { expect, test } from "vitest";
import { SessionActivity } from "../../../../src/lib/client/session/activity.ts";
import { SessionClient, storeClientOf } from "../../../../src/lib/client/session/session-client.ts";
import type { RequestOutcome } from "../../../../src/lib/client/session/transport.ts";
import type { ClientErrorCode, ClientRequest } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { ownProposalOf } from "../../../../src/lib/wire/client-codec.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const codec = createClientCodec();
const ok = (index = 1, result: Uint8Array = new Uint8Array()): RequestOutcome => ({
  kind: "reply",
  bytes: codec.encodeResponse({ type: "ok", index, result }),
});
const refusal = (code: ClientErrorCode, message = ""): RequestOutcome => ({
  kind: "reply",
  bytes: codec.encodeResponse({ type: "error", code, message, mayHaveExecuted: false, leader: null }),
});
const UNKNOWN = refusal("INVALID_REQUEST", "not a ClientRequest that this node understands (unknownBody)");
const PUT = encodeCommand({ type: "put", key: "a", value: new Uint8Array() });

/**
 * Returns a client whose requests, except registrations, go to `answer`, which returns null to leave one unanswered.
 * `line` describes the request: "1/3 from 2" means client 1 and sequence number 3, where 2 is the lowest sequence
 * number whose answer the client still waits for.
 */
function rig(answer: (line: string, request: ClientRequest) => RequestOutcome | null, options = {}) {
  const clock = new VirtualClock();
  const sent: string[] = [];
  let clients = 0;
  const send = async (bytes: Uint8Array, timeoutMs: number): Promise<RequestOutcome> => {
    const decoded = codec.decodeRequest(bytes);
    if (!decoded.ok) throw new Error(decoded.problem);
    const { request } = decoded;
    if (request.type === "register") return ok(++clients);
    const line =
      request.type === "read"
        ? `${request.store ? "store " : ""}read`
        : `${request.clientId}/${request.sequence}${request.pipelining ? ` from ${request.pipelining.floor}` : ""}`;
    sent.push(line);
    return (
      answer(line, request) ??
      new Promise((resolve) => clock.at(clock.nowMs() + timeoutMs, () => resolve({ kind: "timedOut" })))
    );
  };
  const transport = { propose: send, read: send, onLeader: () => () => {}, leaderAnnouncements: 0 };
  const client = new SessionClient({ transport, codec, clock, random: () => 0.5, ...options });
  const pass = async (ms: number) => {
    for (let passed = 0; passed <= ms; passed += 100) {
      await new Promise(setImmediate);
      clock.pass(100);
    }
  };
  /** Returns "ok" or the error code of each call. */
  const outcomes = async (calls: Promise<unknown>[], ms = 6000) => {
    const all = Promise.all(
      calls.map((call) =>
        call.then(
          () => "ok",
          (error) => error.code,
        ),
      ),
    );
    await pass(ms);
    return all;
  };
  const execute = (count: number, bytes = 1) =>
    Array.from({ length: count }, () => client.execute(new Uint8Array(bytes)));
  return { clock, client, store: storeClientOf(client), sent, pass, outcomes, execute };
}

test("a new client sends only about 8 KiB, or two large commands, before it waits for an answer", async () => {
  for (const [bytes, inFlight] of [
    [1000, 8],
    [250_000, 2],
  ] as const) {
    const { sent, pass, outcomes, execute } = rig(() => null);
    const all = outcomes(execute(inFlight + 5, bytes), 0);
    await pass(100);
    expect(sent).toHaveLength(inFlight);
    await pass(6000);
    expect((await all).slice(inFlight - 1)).toEqual(["UNCERTAIN", ...Array(5).fill("TIMED_OUT")]);
  }
});

test("while one command stays unanswered, a client stops sending after 1024 commands, even if all the others are answered", async () => {
  const { sent, pass, outcomes, execute } = rig((line) => (line.startsWith("1/1 ") ? null : ok()));
  const all = outcomes(execute(1100, 1), 0);
  await pass(100);
  expect(sent).toHaveLength(1024);
  await pass(6000);
  await all;
});

test("when a command is lost and the next is refused as out of order, the client resends both in order", async () => {
  const { sent, outcomes, execute } = rig((line) =>
    sent.length > 3 || line.startsWith("1/1") ? ok() : sent.length === 2 ? null : refusal("OUT_OF_ORDER"),
  );
  expect(await outcomes(execute(3))).toEqual(["ok", "ok", "ok"]);
  expect(sent).toEqual(["1/1 from 1", "1/2 from 1", "1/3 from 1", "1/2 from 2", "1/3 from 2"]);
});

test("a permanently refused command does not block the next one", async () => {
  const answers = [refusal("TOO_LARGE"), refusal("OUT_OF_ORDER"), ok()];
  const { sent, outcomes, execute } = rig(() => answers.shift() ?? null);
  expect(await outcomes(execute(2), 0)).toEqual(["TOO_LARGE", "ok"]);
  expect(sent.at(-1)).toBe("1/2 from 2");
});

test("when the session expires, a command whose attempt went unanswered fails with UNCERTAIN, and the others are resent in a new session", async () => {
  const { sent, outcomes, execute } = rig((line) =>
    line.startsWith("2/") ? ok() : sent.length === 2 ? null : refusal("SESSION_EXPIRED"),
  );
  expect(await outcomes(execute(3))).toEqual(["ok", "UNCERTAIN", "ok"]);
  expect(sent.slice(3)).toEqual(["2/1 from 1", "2/2 from 1"]);
});

test("a command that the leader does not know fails with INVALID_REQUEST, and the others are executed in order", async () => {
  const executed: number[] = [];
  const { client, store, sent, outcomes } = rig((_, request) => {
    // Answers are immediate, so a client that resends forever would otherwise hang the test.
    if (sent.length > 100) throw new Error("The client keeps resending.");
    if (request.type !== "propose" || request.pipelining?.target === "extended") return UNKNOWN;
    if (request.sequence !== Math.max((executed.at(-1) ?? 0) + 1, request.pipelining?.floor ?? 0))
      return refusal("OUT_OF_ORDER");
    executed.push(request.sequence);
    return ok();
  });
  const extended = () => client.submit(ownProposalOf(PUT), "extended");
  const calls = [store.execute(PUT), extended(), store.execute(PUT), extended(), store.execute(PUT)];
  expect(await outcomes(calls, 0)).toEqual(["ok", "INVALID_REQUEST", "ok", "INVALID_REQUEST", "ok"]);
  expect(executed).toEqual([1, 3, 5]);
});

test("when a synchronous loop takes 8 s to make thousands of calls, none of the calls times out", async () => {
  const { clock, client, outcomes } = rig(() => ok());
  const calls = Array.from({ length: 8192 }, () => {
    clock.freeze(1);
    return client.execute(new Uint8Array(1));
  });
  expect(new Set(await outcomes(calls, 0))).toEqual(new Set(["ok"]));
});

const STOP = Object.assign(new Error("stopped"), { code: "STOP" });

test("commands that are aborted before they are sent reject with the reason, are never sent, and leave no gap in the sequence", async () => {
  const { client, sent, outcomes } = rig(() => ok());
  const stop = new AbortController();
  const signals = [AbortSignal.abort(STOP), stop.signal, undefined, stop.signal, undefined, stop.signal];
  const calls = signals.map((signal) => client.execute(PUT, { signal }));
  stop.abort(STOP);
  expect(await outcomes(calls, 0)).toEqual(["STOP", "STOP", "ok", "STOP", "ok", "STOP"]);
  expect(sent.map((line) => line.split("/")[1])).toEqual(["1 from 1", "2 from 1"]);
});

test("a command that is aborted in flight fails with UNCERTAIN at once, is not sent again, and does not block the next one", async () => {
  const { client, sent, pass, outcomes } = rig((line) =>
    line.startsWith("1/1") ? null : line.endsWith("from 1") ? refusal("OUT_OF_ORDER") : ok(),
  );
  const stop = new AbortController();
  const first = client.execute(PUT, { signal: stop.signal });
  const second = client.execute(PUT);
  await pass(0);
  stop.abort(STOP);
  await expect(first).rejects.toMatchObject({ code: "UNCERTAIN", cause: STOP });
  expect(await outcomes([second])).toEqual(["ok"]);
  expect(sent).toEqual(["1/1 from 1", "1/2 from 1", "1/2 from 2"]);
});

test.each<[string, RequestOutcome, string]>([
  ["it fails with UNCERTAIN if the attempt got no answer", { kind: "timedOut" }, "UNCERTAIN"],
  ["it rejects with the abort reason if the attempt reached no node", { kind: "noResponders" }, "STOP"],
])("a command that is aborted after one attempt is not sent again: %s", async (_, reply, code) => {
  const { client, sent, outcomes } = rig(() => reply);
  const stop = new AbortController();
  const call = client.execute(PUT, { signal: stop.signal });
  await new Promise(setImmediate);
  stop.abort(STOP);
  expect(await outcomes([call])).toEqual([code]);
  expect(sent).toHaveLength(1);
});

test.each<[ClientErrorCode, string, string]>([
  ["OVERLOADED", "the leader's disk is full", ", so the command was not executed: try again later"],
  ["OVERLOADED", "the log is full", ", so the command was not executed: fix the state machine"],
  ["OVERLOADED", "leadership is being transferred", ": try again"],
  ["SESSION_EXPIRED", "the session does not exist or has expired", ": register again"],
  ["INVALID_REQUEST", "the input is wrong: not a number", ". The leader has not logged it"],
])("after an unanswered attempt, UNCERTAIN gives only the reason of the refusal %s: %s", async (code, reason, rest) => {
  const { client, sent, pass } = rig(() => (sent.length === 1 ? null : refusal(code, reason + rest)));
  const failed = client.execute(PUT).catch((error: unknown) => error);
  await pass(6000);
  expect(await failed).toMatchObject({
    code: "UNCERTAIN",
    message: `the outcome is not known: ${reason}`,
    values: { reason },
    cause: { message: reason },
  });
});

test("when a timeout aborts a command that is in doubt, neither error has the verdict of the last attempt", async () => {
  const full = refusal("OVERLOADED", "the disk is full, so the command was not executed: try again later");
  const { client, sent, pass } = rig(() => (sent.length === 1 ? null : full));
  const stop = new AbortController();
  const failed = client.execute(PUT, { signal: stop.signal }).catch((error: unknown) => error);
  await pass(3000);
  stop.abort(new DOMException("timed out", "TimeoutError"));
  const message = expect.stringMatching(/: the disk is full$/);
  expect(await failed).toMatchObject({ code: "UNCERTAIN", message, cause: { message } });
});

test("aborted commands still count towards the client's limit on bytes in flight", async () => {
  const { client, sent, pass } = rig(() => null);
  for (let count = 0; count < 5; count++) {
    const stop = new AbortController();
    client.execute(new Uint8Array(250_000), { signal: stop.signal }).catch(() => undefined);
    await pass(0);
    stop.abort();
  }
  expect(sent).toHaveLength(2);
});

test("an aborted read rejects with the reason at once, and is not repeated", async () => {
  const { client, sent, pass } = rig(() => null);
  const stop = new AbortController();
  const read = client.query(PUT, "stale", { signal: stop.signal });
  stop.abort(STOP);
  await expect(read).rejects.toBe(STOP);
  await expect(client.query(PUT, "stale", { signal: stop.signal })).rejects.toBe(STOP);
  await pass(6000);
  expect(sent).toEqual(["read"]);
});

test("the onResult hook of a command runs before the next command is encoded", async () => {
  const { client } = rig(() => ok());
  // Two such commands fill the window, so the third waits for the answer to the first.
  const large = () => new Uint8Array(250_000);
  const steps: string[] = [];
  const submit = (name: string) => {
    const update = () => {
      steps.push(`encode ${name}`);
      return null;
    };
    return client.submit(ownProposalOf(large(), { update, onResult: () => steps.push(`note ${name}`) }), "store");
  };
  await Promise.all([submit("release"), submit("other"), submit("put")]);
  expect(steps.slice(0, 4)).toEqual(["encode release", "encode other", "note release", "encode put"]);
});

test("a command does not time out while the invalid commands before it are refused one after another", async () => {
  const { clock, outcomes, execute } = rig((line) => {
    if (!/^1\/(\d+) from \1$/.test(line)) return refusal("OUT_OF_ORDER");
    clock.freeze(500);
    return line === "1/21 from 21" ? ok() : refusal("INVALID_REQUEST");
  });
  expect(await outcomes(execute(21))).toEqual([...Array(20).fill("INVALID_REQUEST"), "ok"]);
});

test("when one command's refusal forces later commands to be resent, the retry statistics count them under that refusal's error code", async () => {
  const activity = new SessionActivity("graft", new VirtualClock());
  const answer = (line: string): RequestOutcome => {
    if (line === "1/1 from 1") return refusal("INVALID_REQUEST");
    return line.endsWith("from 1") ? refusal("OUT_OF_ORDER") : ok();
  };
  const { outcomes, execute } = rig(answer, { activity });
  expect(await outcomes(execute(3))).toEqual(["INVALID_REQUEST", "ok", "ok"]);
  expect(activity.retries).toEqual({ INVALID_REQUEST: 2 });
});

test("the retry statistics do not blame a command's retry on an earlier refusal that came before the command was made", async () => {
  const activity = new SessionActivity("graft", new VirtualClock());
  const answers = [refusal("INVALID_REQUEST"), ok(), refusal("OUT_OF_ORDER"), ok()];
  const { outcomes, execute } = rig(() => answers.shift() ?? null, { activity });
  expect(await outcomes(execute(1), 0)).toEqual(["INVALID_REQUEST"]);
  expect(await outcomes(execute(2), 0)).toEqual(["ok", "ok"]);
  expect(activity.retries).toEqual({ TIMED_OUT: 1 });
});

test("an unanswered command times out on time, although the leader keeps refusing the client's later commands", async () => {
  const { pass, outcomes, execute } = rig((line) => (line.startsWith("1/1 ") ? null : refusal("INVALID_REQUEST")));
  const first = outcomes(execute(1), 0);
  for (let count = 0; count < 12; count += 1) {
    void Promise.allSettled(execute(1));
    await pass(400);
  }
  expect(await Promise.race([first, "pending"])).toEqual(["UNCERTAIN"]);
});

test("a large command is sent whole in every attempt, and only the client's copy is freed after its result", async () => {
  const lengths: number[] = [];
  const answers = [null, refusal("OVERLOADED"), ok()];
  const { client, outcomes } = rig((_, request) => {
    if (request.type === "propose") lengths.push(request.command.length);
    return answers.length > 0 ? (answers.shift() ?? null) : ok();
  });
  const own = ownProposalOf(new Uint8Array(65_536));
  expect(await outcomes([client.submit(own)])).toEqual(["ok"]);
  const callers = new Uint8Array(65_536);
  expect(await outcomes([client.execute(callers)], 0)).toEqual(["ok"]);
  expect(lengths).toEqual([65_536, 65_536, 65_536, 65_536]);
  expect([own.command.length, callers.length]).toEqual([0, 65_536]);
});
