/** The scenario player on a fake backend: the calls that it makes, and how it reports a line that fails. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { KvHistory } from "../../../src/lab/checkers/history.ts";
import { failureText } from "../../../src/lab/console/scenario-text.ts";
import type { Fault } from "../../../src/lab/faults/fault.ts";
import type {
  Backend,
  ClusterView,
  Finding,
  ScenarioAnswer,
  ScenarioNode,
  ScenarioRequest,
} from "../../../src/lab/scenario/backend.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { play } from "../../../src/lab/scenario/play.ts";
import { WriteHistory } from "../../../src/lab/scenario/write-history.ts";
import type { ClientHost } from "../../../src/lab/workload/clients/process.ts";

const viewed = (id: string, more: Partial<ScenarioNode> = {}): ScenarioNode => ({
  id,
  isRunning: true,
  role: "follower",
  term: 2,
  commitIndex: 5,
  appliedIndex: 5,
  snapshotIndex: 0,
  hasLease: false,
  stopCode: null,
  membership: "voter",
  isCrossed: false,
  waitsFor: [],
  boundTo: null,
  ...more,
});

/** A backend in which n2 leads, nothing changes by itself, and every call is answered at once. */
class FakeBackend implements Backend {
  readonly kind;
  nowMs = 0;
  readonly found: Finding[] = [];
  readonly done: string[] = [];
  view: ClusterView = {
    nodes: [viewed("n1"), viewed("n2", { role: "leader", hasLease: true }), viewed("n3")],
    committedIndex: 5,
    votes: [{ voter: "n1", candidate: "n2", term: 2 }],
    held: [],
  };
  answer: (requested: ScenarioRequest) => ScenarioAnswer = () => ({ type: "done", value: null });

  constructor(kind: "simulator" | "live" = "simulator") {
    this.kind = kind;
  }

  async begin(): Promise<void> {
    this.done.push("begin");
  }

  get clientHost(): ClientHost {
    throw new Error("this backend has no named clients");
  }

  currentView(): ClusterView {
    return this.view;
  }

  async until(check: (view: ClusterView) => boolean, withinMs: number): Promise<boolean> {
    await Promise.resolve();
    if (check(this.view)) return true;
    this.nowMs += withinMs;
    return false;
  }

  async request(requested: ScenarioRequest): Promise<ScenarioAnswer> {
    this.done.push(`${this.nowMs} ${JSON.stringify(requested)}`);
    return this.answer(requested);
  }

  async fault(fault: Fault<string>): Promise<void> {
    this.done.push(`${this.nowMs} ${JSON.stringify(fault)}`);
  }

  loadKeys(): readonly string[] {
    return [];
  }

  async end(): Promise<void> {
    this.done.push("end");
  }
}

const outcomeOf = async (text: string, backend = new FakeBackend()): Promise<string> => {
  const { failure } = await play(parseScenario(`cluster of 3\n${text}`), backend);
  return failure === null ? "passed" : failureText(translatorFor("en"), "story", failure);
};

describe("the scenario player", () => {
  test("runs each line at its time, with names resolved to node ids", async () => {
    const backend = new FakeBackend();
    const text = "let old be leader\nat 2s crash old\nafter 500ms pause followers for 1s\ncut leader > follower";
    expect(await outcomeOf(text, backend)).toBe("passed");
    expect(backend.done).toEqual([
      "begin",
      '2000 {"type":"crash","nodes":["n2"]}',
      '2500 {"type":"pause","nodes":["n1","n3"],"forMs":1000}',
      '2500 {"type":"cut","links":[{"from":"n2","to":"n1"}]}',
      "end",
    ]);
  });

  test("leaves a node that the scenario adds later out of `crash all`, but includes it in a partition", async () => {
    const backend = new FakeBackend();
    const reserve = viewed("n4", { isRunning: false, role: null, membership: "none", isReserve: true });
    backend.view = { ...backend.view, nodes: [...backend.view.nodes, reserve] };
    expect(await outcomeOf("crash all\npartition leader\nadd n4", backend)).toBe("passed");
    expect(backend.done.slice(1, 3)).toEqual([
      '0 {"type":"crash","nodes":["n1","n2","n3"]}',
      '0 {"type":"partition","sides":[["n2"],["n1","n3","n4"]]}',
    ]);
  });

  test.each([
    ["expect leader = n2"],
    ["expect n1 follower\nexpect n1 not leader\nexpect n2 leader"],
    ["expect term 2\nexpect term > 1\nexpect n3 term <= 2\nlet t be term\nexpect term = t"],
    ["expect n1 votes n2 in term 2\nexpect no vote from n3 in term 2\nexpect no vote from n1 for n3 in term 2"],
    ["expect all applied\nexpect n1 applied\nexpect n1 voter\nexpect n1 not learner\nexpect n1 member"],
    ["expect one lease\nexpect n2 has a lease\nexpect n1 has no lease\nexpect n1 has no snapshot"],
    ["write k = 1\nexpect write k acknowledged\nexpect no held any"],
    ["expect leader = n2 for 10s\nwait n1 running"],
  ])("passes a true condition: %s", async (text) => {
    expect(await outcomeOf(text)).toBe("passed");
  });

  test.each([
    [
      "expect leader = n1",
      /^story:2: failed after 0\.000 s: expect leader = n1\n {2}The condition was false\.\n {2}Actual state:/,
    ],
    ["expect leader != n1\nexpect no leader", /story:3: failed/],
    ["wait n1 leader within 3s", /failed after 3\.000 s: .*\n {2}The condition did not become true within 3\.000 s/],
    ["expect n3 down", /n2: leader, term 2, commit 5, applied 5, lease\n/],
    ["let x be follower\nexpect leader = x", /story:3/],
    ["write k = 1\nexpect read k = 1", /Expected: k is "1"\. Actual: nothing\./],
    ["write k = 1\nexpect no acknowledged write lost", /Expected: k is "1"\. Actual: nothing\./],
    ["write k = 1 fails", /Expected: failure\. Actual: success\./],
    ["expect write k acknowledged", /The condition was false/],
  ])("fails a false condition: %s", async (text, expected) => {
    expect(await outcomeOf(text)).toMatch(expected);
  });

  test("distinguishes error codes, and a refusal from an unknown outcome", async () => {
    const backend = new FakeBackend();
    backend.answer = () => ({ type: "refused", code: "OVERLOADED" });
    expect(await outcomeOf("write k = 1 fails with OVERLOADED\nwrite k = 3 fails\ntry write k = 2", backend)).toBe(
      "passed",
    );
    expect(await outcomeOf("write k = 1 fails with NO_LEADER", backend)).toMatch(
      /Expected: failure with NO_LEADER\. Actual: OVERLOADED, definitely not executed/,
    );
    backend.answer = () => ({ type: "unknown", code: "UNCERTAIN" });
    expect(await outcomeOf("write 3 keys", backend)).toMatch(/success\. Actual: UNCERTAIN, may have been executed/);
  });

  test("reports a violated invariant rather than a failed `expect` if both occur", async () => {
    const backend = new FakeBackend();
    backend.found.push({ checker: "leases", what: "two at once" });
    expect(await outcomeOf("expect no leader", backend)).toMatch(/The leases checker found: two at once/);
    expect(await outcomeOf("", backend)).toMatch(/The leases checker found/);
  });

  test("fails a line that names the leader when there is none", async () => {
    const backend = new FakeBackend();
    backend.view = { ...backend.view, nodes: [viewed("n1"), viewed("n2")] };
    expect(await outcomeOf("crash leader", backend)).toMatch(/There is no leader now\./);
    expect(await outcomeOf("expect leader != n1", backend)).toMatch(/The condition was false/);
  });

  test("refuses a scenario that needs virtual time on a live cluster, before it runs any line", async () => {
    const backend = new FakeBackend("live");
    expect(await outcomeOf("crash n1\ndrop held any", backend)).toBe(
      "story:3: failed after 0.000 s: drop held any\n  Only the simulator can do this.",
    );
    expect(backend.done).toEqual([]);
    expect(await outcomeOf("crash n1", backend)).toBe("passed");
  });
});

describe("the check of a key's final value", () => {
  const newHistory = (
    ...writes: readonly (readonly [value: string, begunMs: number, answer: ScenarioAnswer | null, endMs: number])[]
  ) => {
    const one = new WriteHistory();
    for (const [value, begunMs, answer, endMs] of writes) {
      const end = one.begin("k", value, begunMs);
      if (answer !== null) end(answer, endMs);
    }
    return one;
  };
  const done: ScenarioAnswer = { type: "done", value: null };

  test("accepts the value of the last acknowledged write, or of a write that may have followed it", () => {
    expect(newHistory(["a", 0, done, 1], ["b", 2, done, 3]).allowed().get("k")).toEqual(["b"]);
    expect(newHistory(["a", 0, done, 1], ["b", 2, null, 0]).allowed().get("k")).toEqual(["a", "b"]);
    expect(newHistory(["a", 0, done, 5], ["b", 2, done, 3]).allowed().get("k")).toEqual(["a", "b"]);
    const refused: ScenarioAnswer = { type: "refused", code: "NO_LEADER" };
    const unknown: ScenarioAnswer = { type: "unknown", code: "UNCERTAIN" };
    expect(newHistory(["a", 0, done, 1], ["b", 2, refused, 3], ["c", 4, unknown, 5]).allowed().get("k")).toEqual([
      "a",
      "c",
    ]);
  });

  test("reads the history as often for 1,000 keys as for 10", async () => {
    const operations = vi.spyOn(KvHistory.prototype, "operations");
    onTestFinished(() => operations.mockRestore());
    const readsFor = async (keys: number): Promise<number> => {
      const backend = new FakeBackend();
      const store = new Map<string, string>();
      backend.answer = (request) => {
        if (request.type === "write") store.set(request.key, request.value);
        return { type: "done", value: request.type === "read" ? (store.get(request.key) ?? null) : null };
      };
      operations.mockClear();
      expect(await outcomeOf(`write ${keys} keys\nexpect no acknowledged write lost`, backend)).toBe("passed");
      return operations.mock.calls.length;
    };
    expect(await readsFor(1000)).toBe(await readsFor(10));
  });

  test("is made only if a write to the key was acknowledged", () => {
    expect(newHistory(["a", 0, null, 0]).keys()).toEqual([]);
    expect(newHistory(["a", 0, done, 1]).keys()).toEqual(["k"]);
  });
});
