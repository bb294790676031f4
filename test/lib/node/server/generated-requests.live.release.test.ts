/**
 * Sends generated messages to every subject on which a node has subscribed. The server has no
 * permissions, so all of them arrive.
 */
import fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { connect } from "../../../../src/lib/client/connect.ts";
import { ClientLink } from "../../../../src/lib/nats/client-link.ts";
import { connectOperator } from "../../../../src/lib/operations/manage/operator.ts";
import type { ClientRequest } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { type ExtendedCommand, extendedCommands } from "../../../../src/lib/wire/store-codec.ts";
import { CONNECT, RawClient } from "../../../conformance/raw-client.ts";
import { SAMPLED_SERVERS } from "../../../conformance/servers.ts";
import { ownCluster } from "../../../e2e/own-cluster.ts";
import { eventually } from "../../../support/eventually.ts";
import { SEED } from "../../../support/seed.ts";
import { LEASE, oddEncodings, storeQuery } from "../../wire/odd-encodings.ts";

const MESSAGES_PER_SUBJECT = 80;
/**
 * The most bytes for a subject and its reply subject. The server allows 4096 in a protocol line, including the sizes.
 */
const SUBJECTS_BYTES_MAX = 4080;

// This file keeps binary data in Latin-1 strings, with one byte in each character.
const latin1 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("latin1");
const anyBytes = fc.uint8Array({ maxLength: 40 }).map(latin1);
const anyToken = anyBytes.map((text) => text.replace(/[ \t\r\n.]/g, "") || "x");

const wildcardValue = fc.oneof(
  { arbitrary: fc.constant("shop"), weight: 2 },
  fc.constantFrom("status", "manage", "backup", "trace"),
  fc.constantFrom("n1", "n2", "all", "default", "*", ">", "__proto__", "\xe9".repeat(1400)),
  anyToken,
);

const replyEnd = fc.oneof(
  { arbitrary: fc.nat().map(String), weight: 3 },
  anyToken,
  fc.constantFrom("", "*", ">", "a..b", "\0", "\v", "\xc2\x85", "\xef\xbb\xbf"),
  fc
    .tuple(fc.constantFrom("a", "\xe9", "\xc3\xa9", "a."), fc.integer({ min: 1000, max: 4096 }))
    .map(([text, count]) => text.repeat(count)),
);

function replyFor(pattern: string): fc.Arbitrary<string> {
  const ofClient = pattern.includes(".ns.") ? "graft-ns.graft.shop." : "_INBOX.";
  const proper = pattern.includes(".operator.") ? "graft-operator.graft." : ofClient;
  const other = fc.constantFrom(
    "",
    "graft-ns.graft.mail.",
    "graft-operator.graft.",
    "graft.graft.from.n1.",
    "$SYS.",
    "_GR_.",
  );
  return fc
    .tuple(fc.oneof({ arbitrary: fc.constant(proper), weight: 4 }, other), replyEnd)
    .map((parts) => parts.join(""));
}

const headers = fc.oneof(
  fc.constant(""),
  anyBytes,
  fc
    .tuple(fc.constantFrom("", " 503", " x"), anyBytes, anyBytes)
    .map(([status, name, value]) => `NATS/1.0${status}\r\n${name}: ${value}\r\n\r\n`),
);

const storeCommand = fc
  .constantFrom<ExtendedCommand[]>(
    { grantLease: { ...LEASE, ttlMs: 1000, presence: `graft-ns.graft.shop.${"😀".repeat(230)}` } },
    { acquire: { lease: LEASE, claim: 1, name: "job" } },
    { acquireLocks: { lease: LEASE, claim: 2, names: ["job", "other"] } },
    { release: { lease: LEASE, claim: 1 } },
    { transaction: { lease: LEASE, writes: [{ key: "k", ephemeral: true, ttlMs: 5 }] } },
    { increment: { key: "k", by: 1 } },
    { deletePrefix: { prefix: "k" } },
    { revokeLease: LEASE },
  )
  .map((command) => extendedCommands.encode(command));

const request = oddEncodings(
  fc
    .oneof<fc.Arbitrary<ClientRequest>[]>(
      fc.constant({ type: "register" }),
      fc.record({
        type: fc.constant("read"),
        consistency: fc.constantFrom("linearizable", "stale"),
        query: oddEncodings(storeQuery),
        store: fc.record({ waitMs: fc.nat(50) }),
      }),
      fc
        .tuple(oddEncodings(storeCommand), fc.constantFrom("machine", "store", "extended", "extended"))
        .map(([command, target]) => ({
          type: "propose",
          clientId: 0,
          sequence: 0,
          command,
          pipelining: { floor: 0, target },
        })),
    )
    .map(createClientCodec().encodeRequest),
);

const jsonValue = fc.oneof(fc.constantFrom("", "shop"), fc.jsonValue({ maxDepth: 2 }));
const json = fc.record({
  type: fc.constantFrom("list", "remove", "namespaces", "clients", "setLimits", "listens", "rollCall", "why"),
  ...Object.fromEntries(
    ["id", "node", "namespace", "after", "client", "server", "limits"].map((name) => [name, jsonValue]),
  ),
});

const body = fc.oneof(
  fc.constant(""),
  fc.oneof(
    anyBytes,
    fc.tuple(fc.constantFrom("[", "\0", "\xff"), fc.nat(20_000)).map(([text, count]) => text.repeat(count)),
  ),
  request.map(latin1),
  fc.array(request, { minLength: 1, maxLength: 8 }).map((requests) => latin1(encodeBatch(requests))),
  json.map((value) => latin1(Buffer.from(JSON.stringify(value)))),
);

const messageTo = (pattern: string): fc.Arbitrary<string> =>
  fc.tuple(wildcardValue, replyFor(pattern), headers, body).map(([token, reply, head, payload]) => {
    const subjects = `${pattern.replace(/[*>]/g, () => token)} ${reply}`.slice(0, SUBJECTS_BYTES_MAX);
    const line = head === "" ? `PUB ${subjects}` : `HPUB ${subjects} ${head.length}`;
    return `${line} ${head.length + payload.length}\r\n${head}${payload}\r\n`;
  });

describe.each(SAMPLED_SERVERS)("$name", ({ missing, start }) => {
  test.skipIf(missing)(
    `randomly generated messages never disconnect or stop a node, or make a client of another namespace lose its lock (seed ${SEED})`,
    { timeout: 120_000 },
    async () => {
      const server = await start();
      onTestFinished(() => server.close());
      const subscribe = vi.spyOn(ClientLink.prototype, "subscribe");
      onTestFinished(() => subscribe.mockRestore());
      const errors: string[] = [];
      // Collect uncaught exceptions, each of which would end a node's thread in production.
      const onUncaught = (error: Error): number => errors.push(error.message);
      process.on("uncaughtExceptionMonitor", onUncaught);
      onTestFinished(() => void process.off("uncaughtExceptionMonitor", onUncaught));
      await ownCluster(3, {
        thread: "same",
        cluster: { name: "graft", size: 3 },
        nats: { servers: server.url },
        logLevel: "error",
        onLog: (line) => errors.push(line),
      });
      const links = [...new Set(subscribe.mock.contexts as ClientLink[])].filter(({ isUp }) => isUp);
      const losses: string[] = [];
      for (const link of links) link.watch({ onDown: (reason) => losses.push(reason) });

      const access = { cluster: "graft", servers: server.url };
      const operator = await connectOperator(access);
      onTestFinished(() => operator.close());
      for (const name of ["shop", "mail"]) await eventually(() => operator.createNamespace(name));
      const mail = await connect({ ...access, namespace: "mail" });
      onTestFinished(() => mail.close());
      const lock = await mail.locks.acquire("job");

      const { calls, contexts } = subscribe.mock;
      const patterns = new Set(
        calls.filter((_, at) => links.includes(contexts[at] as ClientLink)).map(([subject]) => subject),
      );
      expect([...patterns]).toEqual(
        expect.arrayContaining([
          "graft.graft.ns.*.read",
          "graft.graft.operator.*",
          "graft.graft.from.*.all",
          "$SRV.PING",
        ]),
      );
      const sender = await RawClient.connect(server.port);
      onTestFinished(() => sender.end());
      await sender.exchange(`${CONNECT}SUB graft-ns.graft.shop.> 1\r\n`);
      for (const pattern of [...patterns].sort()) {
        // Adding the subject's length to the seed gives subjects different messages, and is the same in every run.
        const messages = fc.sample(messageTo(pattern), {
          seed: SEED + pattern.length,
          numRuns: MESSAGES_PER_SUBJECT,
        });
        await sender.exchange(messages.join(""));
        await lock.kv.put("last", pattern);
        await Promise.allSettled(links.map((link) => link.flush()));
        expect({ losses, errors, isLost: lock.lost.aborted }, pattern).toEqual({
          losses: [],
          errors: [],
          isLost: false,
        });
      }
      expect(sender.output.match(/^MSG graft-ns/gm)?.length).toBeGreaterThan(20);
      await lock.release();
    },
  );
});
