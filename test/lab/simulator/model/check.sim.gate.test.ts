/**
 * Tests the model checker, which searches all states exhaustively. It finds no violation in the Raft core, finds
 * deliberate bugs by a shortest path, and counts as many states as a naive search.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test, vi } from "vitest";

import { checkModel, type ModelOptions } from "../../../../src/lab/simulator/model/check.ts";
import {
  dependsOnFreshness,
  happen,
  keyOf,
  MODEL_IDS,
  type ModelEvent,
  type ModelNode,
  newNode,
  type Permutation,
  renamedMessage,
  renamedNode,
} from "../../../../src/lab/simulator/model/node.ts";
import { StateTable } from "../../../../src/lab/simulator/model/table.ts";
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import { nextRandom } from "../../../../src/lib/raft/core/random.ts";
import { runModelCommand } from "../../../cli/commands.ts";

const DEPTH = 10;
const OPTIONS: ModelOptions = { depth: DEPTH, statesMax: 5_000_000, termMax: 2, crashes: 1 };

describe("the model of an election of three servers", () => {
  test(`violates no invariant in any state that is reachable in ${DEPTH} events`, {
    timeout: 1_200_000,
  }, () => {
    const { violation, depth, states, transitions, isCut, termsLed } = checkModel(OPTIONS);
    expect(violation?.what ?? null).toBe(null);
    expect({ depth, isCut }).toEqual({ depth: DEPTH, isCut: false });
    expect(states).toBeGreaterThan(100_000);
    expect(transitions).toBeGreaterThan(3 * states);
    // Only term 1 gets a leader, because a leader of term 2 needs twelve events. `npm run soak` searches that deep.
    expect(termsLed).toEqual([1]);
  });

  test("also explores what a server does with a message when it has not heard from its leader recently", {
    timeout: 1_200_000,
  }, async () => {
    vi.resetModules();
    vi.doMock("../../../../src/lab/simulator/model/node.ts", async (original) => ({
      ...(await original<object>()),
      dependsOnFreshness: () => false,
    }));
    const { checkModel: checkFresh } = await import("../../../../src/lab/simulator/model/check.ts");
    vi.doUnmock("../../../../src/lab/simulator/model/node.ts");
    expect(checkFresh(OPTIONS).states).toBeLessThan(checkModel(OPTIONS).states);
  });

  test("gives the same result each time it is explored", () => {
    const options = { ...OPTIONS, depth: 7 };
    expect(checkModel(options)).toEqual(checkModel(options));
  });

  test("is explored completely if no server may enter a new term", () => {
    const verdict = checkModel({ ...OPTIONS, depth: 1_000, termMax: 0, crashes: 0 });
    expect(verdict).toMatchObject({ isComplete: true, isCut: false, violation: null });
    expect(verdict.depth).toBeLessThan(20);
  });

  test("is cut short when the number of states exceeds the limit", () => {
    const verdict = checkModel({ ...OPTIONS, statesMax: 100 });
    expect(verdict).toMatchObject({ isCut: true, isComplete: false, depth: 4 });
  });
});

interface ModelState {
  readonly nodes: readonly ModelNode[];
  readonly messages: ReadonlyMap<string, Message>;
}

const PERMUTATIONS: readonly Permutation[] = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
];

function eventsOf({ nodes, messages }: ModelState): (readonly [number, ModelEvent])[] {
  return nodes.flatMap((node, place) => {
    const events: ModelEvent[] = [{ type: "deadline" }];
    if (node.writes.length > 0) events.push({ type: "sync" });
    if (node.crashesLeft > 0)
      for (let kept = 0; kept <= node.writes.length; kept++) events.push({ type: "crash", kept });
    for (const message of messages.values()) {
      const { id } = node.state.self;
      if (message.from.id === id || (message.to !== null && message.to !== id)) continue;
      events.push({ type: "receive", message, leaderIsFresh: true });
      if (dependsOnFreshness(node, message)) events.push({ type: "receive", message, leaderIsFresh: false });
    }
    return events.map((event) => [place, event] as const);
  });
}

/** Returns the smallest text of a state among all renamings of the servers. */
const leastName = ({ nodes, messages }: ModelState): string =>
  PERMUTATIONS.map((permutation) => {
    const named = MODEL_IDS.map((_, place) => {
      const node = nodes[permutation.indexOf(place)];
      return node === undefined ? "" : keyOf(renamedNode(node, permutation));
    });
    const output = [...messages.values()].map((message) => keyOf(renamedMessage(message, permutation))).sort();
    return [...named, ...output].join("\n");
  }).sort()[0] ?? "";

/** Counts the states at each depth by a plain breadth-first search, which shares and hashes no states. */
function naiveCounts(depth: number): number[] {
  const first: ModelState = { nodes: MODEL_IDS.map((id) => newNode(id, OPTIONS.crashes)), messages: new Map() };
  const known = new Set([leastName(first)]);
  let level = [first];
  return Array.from({ length: depth }, () => {
    level = level.flatMap((modelState) =>
      eventsOf(modelState).flatMap(([place, event]) => {
        const node = modelState.nodes[place];
        if (node === undefined) return [];
        const { node: next, sent } = happen(node, event);
        const messages = new Map([
          ...modelState.messages,
          ...sent.map((message) => [keyOf(message), message] as const),
        ]);
        const reached = { nodes: modelState.nodes.with(place, next), messages };
        const name = leastName(reached);
        if (known.has(name)) return [];
        known.add(name);
        return [reached];
      }),
    );
    return known.size;
  });
}

describe("the model checker's search", () => {
  test("counts the states that a naive search counts, at every depth", () => {
    const depth = 5;
    const counts: number[] = [];
    checkModel({ ...OPTIONS, depth, onLevel: (_, states) => counts.push(states) });
    expect(counts).toEqual(naiveCounts(depth));
  });

  test("may treat servers as symmetric, because no server's behaviour depends on its id", () => {
    const random = { seed: 1 };
    const pick = <T>(from: readonly T[]): T | undefined => from[Math.floor(nextRandom(random) * from.length)];
    const received = new Set<string>();
    for (let walk = 0; walk < 40; walk++) {
      let modelState: ModelState = { nodes: MODEL_IDS.map((id) => newNode(id, OPTIONS.crashes)), messages: new Map() };
      for (let events = 0; events < 40; events++) {
        const [place = 0, event] = pick(eventsOf(modelState)) ?? [];
        const node = modelState.nodes[place];
        if (node === undefined || event === undefined) break;
        const { node: next, sent } = happen(node, event);
        for (const permutation of PERMUTATIONS) {
          const named =
            event.type === "receive" ? { ...event, message: renamedMessage(event.message, permutation) } : event;
          const other = happen(renamedNode(node, permutation), named);
          expect(other.node).toEqual(renamedNode(next, permutation));
          const expected = sent.map((message) => keyOf(renamedMessage(message, permutation)));
          expect(other.sent.map(keyOf).sort()).toEqual(expected.sort());
        }
        if (event.type === "receive") received.add(event.message.body.type);
        const messages = new Map([
          ...modelState.messages,
          ...sent.map((message) => [keyOf(message), message] as const),
        ]);
        modelState = { nodes: modelState.nodes.with(place, next), messages };
      }
    }
    expect([...received]).toContain("heartbeat");
  });

  test("treats two states as different even if only one 32-bit word of their encoding differs", () => {
    const table = new StateTable();
    let added = 0;
    for (let word = 0; word < 12; word++)
      for (let value = 0; value < 20_000; value++) {
        const state = new Uint32Array(12);
        state[word] = value;
        if (table.add(state, 0, 0) !== null) added += 1;
        if (value % 1000 === 0) expect(table.add(state, 0, 0)).toBe(null);
      }
    // The state whose words are all zero occurs in each of the twelve rounds, but is added only once.
    expect(added).toBe(12 * 20_000 - 11);
  });
});

const MUTANTS = fileURLToPath(new URL("../../../mutants/run.mjs", import.meta.url));

describe("a deliberate bug in the Raft core", () => {
  test.each([
    ["vote-before-sync", /has voted for n\d and for n\d in term 1/],
    ["vote-forgotten", /the vote on the disk for n\d in term 1 is written over/],
    ["vote-cleared", /the vote on the disk for n\d in term 1 is written over/],
  ])("(%s) is found by the model checker, by a shortest sequence of events", (name, what) => {
    const args = [MUTANTS, "--mutants", "--model", "--only", name, "--depth", "10", "--json"];
    const found = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
    expect(found.violation).toMatchObject({ what: expect.stringMatching(what), events: 9 });
    const lines: string[] = found.violation.path;
    expect(lines.filter((line) => /^ +\d+\. /.test(line))).toHaveLength(9);
  });

  test("that cannot affect elections is missed by the model checker, so the mutation run exits with 1", () => {
    const args = [MUTANTS, "--mutants", "--model", "--only", "no-sessions", "--depth", "4", "--json"];
    expect(spawnSync(process.execPath, args, { encoding: "utf8" }).status).toBe(1);
  });
});

describe("the command `simulate --model`", () => {
  const run = async (...args: string[]): Promise<{ code: number; out: string; err: string }> => {
    const reported = { out: "", err: "" };
    const stdout = { write: (text: string) => (reported.out += text) };
    const stderr = { write: (text: string) => (reported.err += text) };
    const code = await runModelCommand({ args: ["--model", ...args], stdout, stderr, language: "en", nowMs: () => 0 });
    return { code, ...reported };
  };

  test("prints the number of states at each depth, or a one-line summary with --json", async () => {
    expect(await run("--depth", "4")).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^1 event: 3 states\n(.*\n)*all 69 states within 4 events are sound/),
    });
    const { out } = await run("--depth", "4", "--json");
    expect(JSON.parse(out)).toMatchObject({ depth: 4, states: 69, violation: null, isCut: false });
    expect((await run("--depth", "4", "--lang", "zh")).out).toContain("4 个事件以内的全部 69 个状态都没有问题");
  });

  test("exits with 3 at the state limit, and with 2 for invalid arguments", async () => {
    expect(await run("--depth", "9", "--states", "500")).toMatchObject({
      code: 3,
      out: expect.stringContaining("stopped after"),
    });
    expect((await run("--depth", "0")).code).toBe(2);
    expect((await run("--bogus")).code).toBe(2);
    expect(await run("--help")).toMatchObject({ code: 0, out: expect.stringContaining("--depth N") });
    expect((await run("--help", "--lang", "zh")).out).toContain("从初始状态起");
  });
});
