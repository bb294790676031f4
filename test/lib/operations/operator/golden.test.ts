/** Pins the messages of the operator's channel as the previous release sends them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeReply, decodeRequest } from "../../../../src/lib/operations/backup/transfer-messages.ts";

const fixture = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));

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
