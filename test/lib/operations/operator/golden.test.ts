/** Pins the messages of the operator's channel as the previous release sends them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeReply, decodeRequest } from "../../../../src/lib/operations/backup/transfer-messages.ts";
import { explain } from "../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { encodeStatus, statusFrom } from "../../../../src/lib/operations/operator/node-status.ts";
import { HEALTHY } from "../diagnostics/leader-change/healthy.ts";
import { statusOf } from "./statuses.ts";

const fixture = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));

const bytesOf = (status: object): Buffer => Buffer.from(JSON.stringify({ type: "status", ...status }));

test.each(["overloaded", "lowMemory"] as const)(
  "the leader-change cause %s is sent as it is, and is also read from the field exactCause",
  (cause) => {
    const won = { node: "n1", boot: "b", atMs: 1, term: 2, previous: null, silenceMs: null, hint: null, askedMs: 1 };
    const why = explain({ ...won, type: "leads", campaign: "electionTimeout", health: HEALTHY }, null, []);
    const status = statusOf("n1", {}, { lastLeaderChange: { ...why, cause } });
    expect(JSON.parse(Buffer.from(encodeStatus(status)).toString()).lastLeaderChange.cause).toBe(cause);
    const lastLeaderChange = { ...why, cause: "eventLoopBlocked", exactCause: cause };
    expect(statusFrom(bytesOf({ ...status, lastLeaderChange }))).toEqual(status);
  },
);

test.each([
  '{"type":"open","clusterId":"c","transfer":"t"}',
  '{"type":"read","clusterId":"c","transfer":"t","offset":7,"length":262144}',
  '{"type":"close","clusterId":"c","transfer":"t"}',
])("a backup request is decoded: %s", (text) => {
  expect(decodeRequest(Buffer.from(text))).toEqual(JSON.parse(text));
});

test("the replies to backup requests are decoded", () => {
  expect(decodeReply(Buffer.from("00abcd", "hex"))).toEqual({ type: "data", data: Buffer.from("abcd", "hex") });
  expect(decodeReply(Buffer.from("010201000000000000", "hex"))).toEqual({ type: "preparing", bytes: 258 });
  const ready = Buffer.concat([
    Buffer.from("020700000000000400", "hex"),
    fixture("../backup/fixtures/version-1.backup"),
  ]);
  expect(decodeReply(ready)).toMatchObject({ type: "ready", dataCrc: 7, chunkBytesMax: 262_144 });
});

test("the not-ready reason diskHung is sent as it is, and is also read from catchingUp with the alarm diskHung", () => {
  const alarms = [{ type: "diskHung", node: "n1", message: "", values: { syncMs: 30_000 } }] as const;
  const status = statusOf("n1", {}, { notReady: "diskHung", alarms });
  expect(JSON.parse(Buffer.from(encodeStatus(status)).toString()).notReady).toBe("diskHung");
  expect(statusFrom(bytesOf({ ...status, notReady: "catchingUp" }))).toEqual(status);
});
