/** A node answers a typed query only from a state that the log has produced, and never from its own `initial`. */
import { describe, expect, test } from "vitest";
import { lastPosition } from "../../../../../src/lib/raft/core/log.ts";
import {
  encodeEnvelope,
  encodeOutcomeEnvelope,
  encodePartEnvelope,
} from "../../../../../src/lib/service/apply/envelope.ts";
import { EARLY_QUERIES_MAX } from "../../../../../src/lib/service/typed-machine/cluster/early-queries.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { decodeMachineResult, encodeCall } from "../../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { byteStringOf } from "../../../../../src/lib/store/keys/bytes.ts";
import { encodeQuery } from "../../../../../src/lib/store/keys/format.ts";
import { follower, type Rig, readyLeader } from "../../../raft/driver/rig.ts";
import { entriesOf } from "../logged-outcomes.ts";
import { encodeInUse } from "../old-entries.ts";

const PRICE = encodeCall("query", "price", undefined);
const NO_SESSION = { type: "propose", clientId: 0, sequence: 0 } as const;

const shop = (price: number) =>
  new TypedMachine(
    defineMachine({
      initial: () => ({ price }),
      commands: { set: (state, next: number) => (state.price = next) },
      queries: { price: (state) => state.price },
    }),
  );

const ask = (rig: Rig, consistency: "stale" | "linearizable" = "stale", query = PRICE) =>
  rig.request({ type: "read", consistency, query }).answers;

const pricesIn = (answers) => answers.map((answer) => answer.type === "ok" && decodeMachineResult(answer.result).value);

/** The leader n2 sends these commands, and commits them. */
function replicate(rig: Rig, commands: readonly Uint8Array[]): void {
  const prev = lastPosition(rig.state.log);
  const entries = commands.map((command, at) => ({ type: "command", index: prev.index + 1 + at, term: 1, command }));
  rig.receive("n2", 1, { type: "appendEntries", prev, entries, commitIndex: prev.index + commands.length });
  rig.sync();
}

describe("a stale query at a follower whose state is still its own initial one", () => {
  test("waits for the last entry of the first outcome, and sees the cluster's state", async () => {
    const rig = await follower({ typedMachine: shop(0) });
    const { parts, last } = entriesOf(shop(5).firstOutcome(1));
    const answers = ask(rig);
    replicate(rig, parts.map(encodePartEnvelope));
    expect([answers, ask(rig)]).toEqual([[], []]);
    replicate(rig, [encodeOutcomeEnvelope(NO_SESSION, last)]);
    expect(pricesIn(answers)).toEqual([5]);
  });

  test("is answered after the commands of a leader that holds the cluster at level 3", async () => {
    const rig = await follower({ typedMachine: shop(5), featureLevel: 3 });
    const answers = ask(rig);
    const commands = [encodeInUse(["set"]), encodeCall("command", "set", 6)];
    replicate(
      rig,
      commands.map((command) => encodeEnvelope({ ...NO_SESSION, command })),
    );
    expect(pricesIn(answers)).toEqual([6]);
  });

  test("fails if no state has come after 10 s, or if the node stops", async () => {
    const rig = await follower({ typedMachine: shop(0) });
    const first = ask(rig);
    rig.clock.pass(10_000);
    const second = ask(rig);
    await rig.driver.close();
    expect([first, second]).toMatchObject([[{ code: "NOT_LEADER" }], [{ code: "NODE_STOPPED" }]]);
  });

  test("is refused while too many others wait", async () => {
    const rig = await follower({ typedMachine: shop(0) });
    for (let count = 0; count < EARLY_QUERIES_MAX; count += 1) ask(rig);
    expect(ask(rig)).toMatchObject([{ code: "OVERLOADED" }]);
  });

  test("is answered at once if it reads a key", async () => {
    const rig = await follower({ typedMachine: shop(0) });
    expect(ask(rig, "stale", encodeQuery({ type: "get", key: byteStringOf("k") }))).toMatchObject([{ type: "ok" }]);
  });
});

describe.each(["stale", "linearizable"] as const)("a %s query at a leader without a first outcome", (consistency) => {
  test("is refused with the name of a member that lacks the state machine", async () => {
    const rig = await readyLeader({ typedMachine: shop(5) });
    const answers = ask(rig, consistency);
    rig.report("n3");
    expect(answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }]);
  });

  test("is answered once the first outcome is applied", async () => {
    const rig = await readyLeader({ typedMachine: shop(5), size: 1 });
    const answers = ask(rig, consistency);
    rig.clock.settle();
    expect(answers).toEqual([]);
    while (rig.storage.sync()) rig.clock.settle();
    expect(pricesIn(answers)).toEqual([5]);
  });
});
