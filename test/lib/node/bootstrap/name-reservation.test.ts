/**
 * Tests supervisors that try to start clusters with the same name, over a fake server that delivers messages in order.
 */
import { expect, test } from "vitest";
import { ANNOUNCE_PERIOD_MS } from "../../../../src/lib/node/bootstrap/formation-peers.ts";
import { reserveName } from "../../../../src/lib/node/bootstrap/name-reservation.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import type { FormationMessage } from "../../../../src/lib/wire/formation-types.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const ONE_WAY_MS = 5;

class Server {
  readonly #clock = new VirtualClock();
  readonly #subscribers = new Map<string, (message: FormationMessage) => void>();

  /** Tries to reserve the cluster name for the supervisor `name`. Resolves to the reservation, or to the error code. */
  reserve(name: string) {
    const clock = this.#clock;
    const roundTrip = () => new Promise<void>((resolve) => clock.at(clock.nowMs() + 2 * ONE_WAY_MS, resolve));
    const transport = {
      start: async (onMessage: (message: FormationMessage) => void) => void this.#subscribers.set(name, onMessage),
      send: (message: FormationMessage) => this.broadcast(name, message),
      close: () => void this.#subscribers.delete(name),
      roundTrip,
    };
    const self = { id: "n1", incarnation: name };
    const formation = { clusterId: name, configuration: configurationOfVoters([self]) };
    return reserveName({ clusterName: "graft", self, formation, transport, clock }).catch((error) => error.code);
  }

  broadcast(sender: string, message: FormationMessage): void {
    this.#clock.at(this.#clock.nowMs() + 2 * ONE_WAY_MS, () => {
      for (const [name, onMessage] of this.#subscribers) if (name !== sender) onMessage(message);
    });
  }

  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed++) {
      await new Promise(setImmediate);
      this.#clock.pass(1);
    }
  }
}

const RESERVED = { release: expect.any(Function) };

test.each([1, 20, ANNOUNCE_PERIOD_MS - 5, ANNOUNCE_PERIOD_MS + 5, 1000])(
  "a supervisor that tries to reserve a cluster name %i ms after another is refused, even before the other's nodes run",
  async (laterMs) => {
    const server = new Server();
    const first = server.reserve("a");
    await server.pass(laterMs);
    const second = server.reserve("b");
    await server.pass(2 * ANNOUNCE_PERIOD_MS);
    expect([await first, await second]).toEqual([RESERVED, "CLUSTER_EXISTS"]);
  },
);

test("if two supervisors reserve one cluster name at the same moment, at least one is refused", async () => {
  const server = new Server();
  const both = Promise.all([server.reserve("a"), server.reserve("b")]);
  await server.pass(2 * ANNOUNCE_PERIOD_MS);
  expect(await both).toContain("CLUSTER_EXISTS");
});

test("a cluster name that was released can be reserved again", async () => {
  const server = new Server();
  const first = server.reserve("a");
  await server.pass(2 * ANNOUNCE_PERIOD_MS);
  (await first).release();
  const second = server.reserve("b");
  await server.pass(2 * ANNOUNCE_PERIOD_MS);
  expect(await second).toEqual(RESERVED);
});

test("a supervisor can reserve a cluster name although a node that has not formed a cluster yet uses that name", async () => {
  const server = new Server();
  const reserved = server.reserve("a");
  server.broadcast("m1", { from: { id: "m1", incarnation: "m" }, size: 3, leaseMs: 100, body: { type: "free" } });
  await server.pass(2 * ANNOUNCE_PERIOD_MS);
  expect(await reserved).toEqual(RESERVED);
});
