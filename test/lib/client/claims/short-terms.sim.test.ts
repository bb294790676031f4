/** The warning about election work that returns at once, on a simulated cluster. */
import { expect, onTestFinished, test, vi } from "vitest";
import { type Simulation, simulated } from "../simulated.ts";

/** Campaigns until `work` has run in `count` terms, and returns the terms after which the client has warned. */
async function warnedTerms(sim: Simulation, count: number, work: (term: number) => unknown) {
  const warnings: object[] = [];
  let term = 0;
  const warn = (values: object) => "election" in values && warnings.push({ term, ...values });
  const client = sim.client({ logger: { debug() {}, info() {}, error() {}, warn } });
  const stop = new AbortController();
  const lead = () => (++term > count ? stop.abort() : work(term));
  await client.election("mailer").run(lead, { signal: stop.signal });
  return warnings;
}

test(
  "an election whose work returns at once logs one warning after ten such wins, and the client keeps campaigning",
  simulated(async (sim) => {
    expect(await warnedTerms(sim, 30, () => {})).toMatchObject([{ term: 10, election: "mailer" }]);
  }, "cluster of 1"),
);

test(
  "the warning about election work that returns at once needs ten such wins in a row, and is logged only once",
  simulated(async (sim) => {
    const work = (term: number) => sim.sleep(term === 10 || term === 25 ? 101 : 90);
    expect(await warnedTerms(sim, 40, work)).toMatchObject([{ term: 20 }]);
  }, "cluster of 1"),
);

test(
  "election work that returns at once nine times causes no warning when the campaign is stopped during the tenth win",
  simulated(async (sim) => {
    expect(await warnedTerms(sim, 9, () => {})).toEqual([]);
  }, "cluster of 1"),
);

test(
  "without a logger, election work that keeps returning at once causes a process warning that names the election and the fix",
  simulated(async (sim) => {
    const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => emitWarning.mockRestore());
    const client = sim.client();
    void client.election("mailer").run(() => {});
    await sim.sleep(3000);
    await client.close();
    expect(emitWarning.mock.calls).toEqual([
      [
        expect.stringMatching(/^"mailer": .*once\(signal, "abort"\)/),
        { type: "GraftWarning", code: "GRAFT_SHORT_TERMS" },
      ],
    ]);
  }, "cluster of 1"),
);
