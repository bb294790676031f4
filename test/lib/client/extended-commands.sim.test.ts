/**
 * *Extended* commands and queries are those that need feature level 3. These tests check how they travel from a client
 * to the store.
 */
import { deepStrictEqual } from "node:assert";
import { expect, test } from "vitest";
import { CLUSTER_NAME } from "../../../src/lab/simulator/scenario/environment.ts";
import { StoreAccess } from "../../../src/lib/client/calls/store-access.ts";
import { commandsOver } from "../../../src/lib/client/session/connect.ts";
import { decodeEnvelope, encodeEnvelope } from "../../../src/lib/service/apply/envelope.ts";
import { LifetimeRule } from "../../../src/lib/service/ports/lifetime-rule.ts";
import { ownProposalOf } from "../../../src/lib/wire/client-codec.ts";
import { createClientCodec } from "../../../src/lib/wire/listener-codec.ts";
import { extendedCommands, loggedCommands, storeResults } from "../../../src/lib/wire/store-codec.ts";
import { fromHex, toHex } from "../wire/bytes.ts";
import { type Simulation, simulated } from "./simulated.ts";

function rawClient(sim: Simulation) {
  const { link, host } = sim.client();
  const { client } = commandsOver({ cluster: CLUSTER_NAME, link, clock: host.clock, random: () => 0.5 });
  return { client, store: new StoreAccess(client, host.clock) };
}

const put = (key: string) => ({ transaction: { writes: [{ key, value: Uint8Array.of(1) }] } });

test.each([0, 1, 127, 128, 16_384, 262_144])(
  "a command of %d bytes that needs feature level 3 is encoded as the protobuf field LoggedCommand.client_command",
  (bytes) => {
    const command = new Uint8Array(bytes).fill(7);
    const pipelining = { floor: 2, target: "extended" } as const;
    const request = { type: "propose", clientId: 9, sequence: 3, command, pipelining } as const;
    const envelope = encodeEnvelope(request);
    expect(Buffer.compare(envelope.subarray(26), loggedCommands.encode({ clientCommand: command }))).toBe(0);
    // `deepStrictEqual` is much faster than `toEqual` on large byte arrays.
    deepStrictEqual(decodeEnvelope(envelope), request);
    expect(decodeEnvelope(Buffer.concat([envelope, Uint8Array.of(0x12, 0)]))).toBeNull();
  },
);

test(
  "feature level 3 commands and older commands of one session are executed in the order of the calls",
  simulated(async (sim) => {
    const { client, store } = rawClient(sim);
    const extended = async (key: string) =>
      storeResults.decode((await client.submit(ownProposalOf(extendedCommands.encode(put(key))), "extended")).result);
    const results = await Promise.all([extended("a"), store.execute(put("a")), extended("a")]);
    const [first, second, third] = results.map((result) => result?.transaction);
    expect([second?.previous, third?.previous]).toEqual([[first?.revision], [second?.revision]]);
    await sim.expectEqualStates();
  }),
);

test("a lifetime rule travels beside its command, and an unknown one is refused", () => {
  const pipelining = { floor: 2, target: "extended", lifetimeRule: LifetimeRule.KEEP_TTL } as const;
  const request = { type: "propose", clientId: 9, sequence: 3, command: Uint8Array.of(7), pipelining } as const;
  const message = ownProposalOf(request.command, undefined, pipelining.lifetimeRule).inSession(9, 3, pipelining);
  expect(toHex(message)).toBe("3a0b0809100318022a01073001");
  const codec = createClientCodec();
  expect(codec.decodeRequest(message)).toMatchObject({ request: { pipelining } });
  expect(codec.decodeRequest(fromHex("3a0b0809100318022a01073005"))).toEqual({ ok: false, problem: "outOfRange" });
  const envelope = encodeEnvelope({ ...request, namespace: "shop" });
  expect(decodeEnvelope(envelope)).toEqual({ ...request, namespace: "shop" });
  expect(decodeEnvelope(envelope.fill(5, 1, 2))).toBeNull();
});
