/**
 * Pins the messages of the operator's channel as release 0.2.0 sends them. Later releases must still read these bytes.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeReply, decodeRequest } from "../../../../src/lib/operations/backup/transfer-messages.ts";
import { explain } from "../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { encodeStatus, statusFrom } from "../../../../src/lib/operations/operator/node-status.ts";
import { HEALTHY } from "../diagnostics/leader-change/healthy.ts";
import { judged, statusOf } from "./statuses.ts";

const fixture = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));

test("status answers recorded from release 0.2.0 are still read as a healthy cluster", () => {
  const answers = JSON.parse(fixture("fixtures/status-1.json").toString());
  const statuses = answers.map((answer) => statusFrom(Buffer.from(JSON.stringify(answer))));
  expect(judged(statuses)).toMatchObject({ state: "healthy", leader: "n1", term: 2 });
});

test.each(["overloaded", "lowMemory"] as const)(
  "the newer leader-change cause %s is encoded so that release 0.2.0 reads it as eventLoopBlocked",
  (cause) => {
    const won = { node: "n1", boot: "b", atMs: 1, term: 2, previous: null, silenceMs: null, hint: null, askedMs: 1 };
    const why = explain({ ...won, type: "leads", campaign: "electionTimeout", health: HEALTHY }, null, []);
    const status = statusOf("n1", {}, { lastLeaderChange: { ...why, cause } });
    const bytes = encodeStatus(status);
    expect(JSON.parse(Buffer.from(bytes).toString()).lastLeaderChange.cause).toBe("eventLoopBlocked");
    expect(statusFrom(bytes)).toEqual(status);
  },
);

test.each([
  '{"type":"open","clusterId":"c","transfer":"t"}',
  '{"type":"read","clusterId":"c","transfer":"t","offset":7,"length":262144}',
  '{"type":"close","clusterId":"c","transfer":"t"}',
])("a backup request in the format of release 0.2.0 is still decoded: %s", (text) => {
  expect(decodeRequest(Buffer.from(text))).toEqual(JSON.parse(text));
});

test("backup replies in the format of release 0.2.0 are still decoded", () => {
  expect(decodeReply(Buffer.from("00abcd", "hex"))).toEqual({ type: "data", data: Buffer.from("abcd", "hex") });
  expect(decodeReply(Buffer.from("010201000000000000", "hex"))).toEqual({ type: "preparing", bytes: 258 });
  const ready = Buffer.concat([
    Buffer.from("020700000000000400", "hex"),
    fixture("../backup/fixtures/version-1.backup"),
  ]);
  expect(decodeReply(ready)).toMatchObject({ type: "ready", dataCrc: 7, chunkBytesMax: 262_144 });
});

test("the newer not-ready reason diskHung is encoded so that earlier releases read it as catchingUp", () => {
  const alarms = [{ type: "diskHung", node: "n1", message: "", values: { syncMs: 30_000 } }] as const;
  const status = statusOf("n1", {}, { notReady: "diskHung", alarms });
  const bytes = encodeStatus(status);
  expect(JSON.parse(Buffer.from(bytes).toString()).notReady).toBe("catchingUp");
  expect(statusFrom(bytes)).toEqual(status);
});
