/** Which failed starts a scenario tolerates. It starts a node again only if formation has lost NATS. */
import { afterEach, expect, test, vi } from "vitest";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { natsRefused, natsUnreachable } from "../../../../src/lib/nats/errors.ts";
import { FormationDriver } from "../../../../src/lib/node/bootstrap/formation-driver.ts";
import { SuccessionGuard } from "../../../../src/lib/node/bootstrap/succession-guard.ts";

afterEach(() => vi.restoreAllMocks());

async function failureOf(faults) {
  const text = `cluster of 3, formed by themselves; wait leader within 20s; write a = 1; ${faults}; wait 15s; expect n2 running`;
  return (await simulateScenario(parseScenario(text.replaceAll("; ", "\n")), { seed: 1 })).failure;
}

test.each([
  ["crash n2 for 1s", 1000, "disconnect n2 for 4s"],
  ["crash n2 for 1s", 1000, "broker restart for 3s"],
  ["isolate n2; crash n2 for 1s", 1200, "broker restart for 3s"],
])(
  "a member of a self-formed cluster that loses NATS during its start runs once NATS is back: %s, %i ms, %s",
  async (crash, firstWaitMs, loss) => {
    const formations = vi.spyOn(FormationDriver.prototype, "run");
    const hasHit = () => formations.mock.settledResults.some(({ value }) => value?.code === "NATS_UNREACHABLE");
    // The formation lasts only a few ms, so the fault moves until it hits.
    for (let waitMs = firstWaitMs; waitMs < firstWaitMs + 30 && !hasHit(); waitMs += 1)
      expect(await failureOf(`${crash}; wait ${waitMs}ms; ${loss}`)).toBeNull();
    expect(hasHit()).toBe(true);
  },
);

test("a formation that NATS refuses is a violation", async () => {
  vi.spyOn(FormationDriver.prototype, "run").mockRejectedValueOnce(
    natsRefused({ servers: [] }, "a subscription", "not allowed"),
  );
  expect(await failureOf("crash n2 for 1s")).toMatchObject({
    checker: "start",
    what: expect.stringMatching(/does not start: .* refused a subscription/),
  });
});

test("a start that fails with NATS_UNREACHABLE before its formation has begun is a violation", async () => {
  vi.spyOn(SuccessionGuard.prototype, "start").mockRejectedValueOnce(natsUnreachable([]));
  expect(await failureOf("crash n2 for 1s")).toMatchObject({
    checker: "start",
    what: expect.stringMatching(/^n2#2 does not start: .* no NATS server answered/),
  });
});
