/** Records the trials of `failover`, under the same names whether they are live or simulated. */
import type { Trial } from "../../src/lab/timing/trial.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { BenchPart } from "../harness/bench.ts";
import { type CaseTitle, rowsUnder } from "../harness/label.ts";
import { settingSuffix } from "../harness/setting.ts";

/** The end of the name of the main measurement. */
export const TO_LEADER = ": to a new leader";

function namesOf({ options }: BenchPart, title: CaseTitle): { name: string; row: ReturnType<typeof rowsUnder> } {
  const english = title("en");
  const hasOwnBroker = english.includes("nats-server");
  const broker = hasOwnBroker ? "" : `, ${options.simulated ? "simulated" : options.broker}`;
  return {
    name: `${english}, ${sizeOf(options)} nodes${broker}${settingSuffix(options.setting)}`,
    row: rowsUnder(title, hasOwnBroker ? { ...options, broker: "nats-server" } : options),
  };
}

export function recordFailover(part: BenchPart, title: CaseTitle, trial: Trial): void {
  const { record } = part;
  const { name, row } = namesOf(part, title);
  record.spread(`${name}${TO_LEADER}`, "ms", row("row.leader")).add(trial.ledMs);
  if (trial.leasedMs !== null) record.spread(`${name}: to its lease`, "ms", row("row.lease")).add(trial.leasedMs);
  if (trial.writes !== null)
    record.spread(`${name}: to the first acknowledged write`, "ms", row("row.write")).add(trial.writes.wroteMs);
  record.share(`${name}: terms without a leader`, trial.lostTerms > 0, row("row.lostTerms"));
}

export function recordPhases(part: BenchPart, title: CaseTitle, { noticedMs, ledMs, writes }: Trial): void {
  const { record } = part;
  const { name, row } = namesOf(part, title);
  record.spread(`${name}: noticing`, "ms", row("row.noticing")).add(noticedMs);
  record.spread(`${name}: voting`, "ms", row("row.voting")).add(ledMs - noticedMs);
  // The client's response may reach this thread before the leader's announcement does.
  if (writes !== null)
    record.spread(`${name}: first commit`, "ms", row("row.commit")).add(Math.max(0, writes.wroteMs - ledMs));
}
