/**
 * Pins the wire format with one frame of each message type in hex. A change here is a change of the protocol. To accept
 * one, run vitest with `-u`, and explain in raft.proto why old nodes can handle it.
 */
import { expect, test } from "vitest";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import type { Body } from "../../../src/lib/raft/core/message.ts";
import type { ClientRequest, ClientResponse } from "../../../src/lib/service/ports/client-listener.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import type { Frame } from "../../../src/lib/wire/codec-types.ts";
import { createClientCodec } from "../../../src/lib/wire/listener-codec.ts";
import { fromHex, toHex } from "./bytes.ts";

const codec = createCodec();
const from = { id: "n1", incarnation: "inc" };

function frameOf(body: Body | null, to: string | null): Frame {
  const message = body === null ? null : { from, to, term: 300, body };
  return { clusterId: "cid", boot: "boot", from, message };
}

const last = { index: 12, term: 299 };

/** The fields that follow the 32-byte signature: version, cluster id, sender, incarnation and boot id. */
const HEAD = "08011203636964" + "1a026e31" + "2203696e63" + "2a04626f6f74";
const TO_N2 = "32026e32";
const TERM_300 = "38ac02";

const configuration = {
  voters: [from, { id: "n2", incarnation: "i2" }],
  outgoing: [from],
  learners: [],
  leaseMs: 44,
};
const MEMBERS = "0a090a026e311203696e63" + "0a080a026e3212026932" + "12090a026e311203696e63" + "202c";
const entries: Entry[] = [
  { type: "noOp", index: 13, term: 299 },
  { type: "command", index: 14, term: 300, command: fromHex("c0de") },
  { type: "command", index: 15, term: 300, command: new Uint8Array() },
  { type: "configuration", index: 16, term: 300, configuration },
];

const status = { featureLevel: 2, leaseMs: 44, appliedIndex: 11, isReplaying: true };

const golden: [string, Frame, string][] = [
  ["presence", frameOf(null, null), "820100"],
  ["presence as an answer", { ...frameOf(null, null), answers: "twin" }, "8201060a047477696e"],
  [
    "preVoteRequest",
    frameOf({ type: "preVoteRequest", nextTerm: 301, last, isHinted: false, tiebreaker: 0 }, null),
    `${TERM_300}8a010808ad02100c18ab02`,
  ],
  [
    "preVoteRequest with a tiebreaker",
    frameOf({ type: "preVoteRequest", nextTerm: 301, last, isHinted: false, tiebreaker: 300 }, null),
    `${TERM_300}8a010b08ad02100c18ab0228ac02`,
  ],
  [
    "preVoteResponse",
    frameOf({ type: "preVoteResponse", nextTerm: 301, granted: true }, "n2"),
    `${TO_N2}${TERM_300}92010508ad021001`,
  ],
  ["voteRequest", frameOf({ type: "voteRequest", last, transfer: true }, null), `${TERM_300}9a0107080c10ab021801`],
  [
    "voteResponse",
    frameOf({ type: "voteResponse", granted: true, early: false }, "n2"),
    `${TO_N2}${TERM_300}a2010408011001`,
  ],
  ["heartbeat", frameOf({ type: "heartbeat", round: 1, commitIndex: 12 }, null), `${TERM_300}aa01040801100c`],
  [
    "heartbeatAck",
    frameOf(
      { type: "heartbeatAck", round: Number.MAX_SAFE_INTEGER, verifiedIndex: 12, matchIndex: 11, priority: 5 },
      "n2",
    ),
    `${TO_N2}${TERM_300}b2010f08ffffffffffffff0f100c180b2005`,
  ],
  [
    "heartbeatAck with a status",
    frameOf({ type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0, status }, "n2"),
    `${TO_N2}${TERM_300}b2010a08012802302c380b4001`,
  ],
  [
    "heartbeatAck with the names of commands",
    frameOf(
      {
        type: "heartbeatAck",
        round: 1,
        verifiedIndex: 0,
        matchIndex: 0,
        priority: 0,
        status: { ...status, commands: "ungWv4" },
      },
      "n2",
    ),
    `${TO_N2}${TERM_300}b2011208012802302c380b40014a06756e67577634`,
  ],
  ["timeoutNow", frameOf({ type: "timeoutNow" }, "n2"), `${TO_N2}${TERM_300}ba0100`],
  [
    "appendEntries",
    frameOf({ type: "appendEntries", prev: last, entries, commitIndex: 11 }, "n2"),
    `${TO_N2}${TERM_300}820247080c10ab02180b220508ab021200220708ac021a02c0de220508ac021a00222708ac022222${MEMBERS}`,
  ],
  ["appendAck", frameOf({ type: "appendAck", matchIndex: 12 }, "n2"), `${TO_N2}${TERM_300}8a0202080c`],
  [
    "appendRefusal",
    frameOf({ type: "appendRefusal", prevIndex: 13, hint: last }, "n2"),
    `${TO_N2}${TERM_300}920207080d100c18ab02`,
  ],
  [
    "installSnapshot",
    frameOf({ type: "installSnapshot", last, configuration, totalBytes: 9, offset: 7, data: fromHex("c0de") }, "n2"),
    `${TO_N2}${TERM_300}9a0231080c10ab021a22${MEMBERS}200928073202c0de`,
  ],
  [
    "snapshotAck",
    frameOf({ type: "snapshotAck", lastIndex: 12, offset: 9, installed: true }, "n2"),
    `${TO_N2}${TERM_300}a20206080c10091801`,
  ],
  ["readIndexRequest", frameOf({ type: "readIndexRequest", requestId: 5 }, "n2"), `${TO_N2}${TERM_300}aa02020805`],
  [
    "readIndexResponse",
    frameOf({ type: "readIndexResponse", requestId: 5, index: 12 }, "n2"),
    `${TO_N2}${TERM_300}b202040805100c`,
  ],
];

test.each(golden)("%s is encoded to and decoded from its golden bytes", (_, frame, rest) => {
  const hex = "00".repeat(32) + HEAD + rest;
  expect(toHex(codec.encode(frame))).toBe(hex);
  expect(codec.decode(fromHex(hex))).toEqual({ ok: true, frame });
});

test("a message that needs feature level 2 is encoded with format version 2, and one codec handles both versions in turn", () => {
  const raised = { ...configuration, featureLevel: 2, nextLeaseMs: 0 };
  const entry: Entry = { type: "configuration", index: 13, term: 300, configuration: raised };
  const plain = frameOf({ type: "appendEntries", prev: last, entries: [entry], commitIndex: 11 }, "n2");
  const marked = { ...plain, message: plain.message && { ...plain.message, featureLevel: 2 } };
  const rest = `${TO_N2}${TERM_300}820234080c10ab02180b222b08ac022226${MEMBERS}28023000`;
  const hex = `${"00".repeat(32)}0802${HEAD.slice(4)}${rest}`;
  const beat = frameOf({ type: "heartbeat", round: 1, commitIndex: 12 }, null);
  const markedBeat = { ...beat, message: beat.message && { ...beat.message, featureLevel: 2 } };
  expect(toHex(codec.encode(marked))).toBe(hex);
  for (const frame of [marked, beat, markedBeat, markedBeat, beat, marked])
    expect(codec.decode(codec.encode(frame))).toEqual({ ok: true, frame });
});

test("a heartbeat acknowledgement carries the follower's memory use in protobuf field 10", () => {
  const ack = { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 } as const;
  const frame = frameOf({ ...ack, status: { ...status, memoryPercent: 104 } }, "n2");
  const hex = `${"00".repeat(32)}${HEAD}${TO_N2}${TERM_300}b2010c08012802302c380b40015068`;
  expect(toHex(codec.encode(frame))).toBe(hex);
  expect(codec.decode(fromHex(hex))).toEqual({ ok: true, frame });
});

test("a heartbeat acknowledgement carries the digest of a typed state in protobuf fields 12 and 13", () => {
  const ack = { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 } as const;
  const frame = frameOf({ ...ack, status: { ...status, stateDigest: "none", hasRunWithoutMachine: true } }, "n2");
  const hex = `${"00".repeat(32)}${HEAD}${TO_N2}${TERM_300}b2011208012802302c380b400162046e6f6e656801`;
  expect(toHex(codec.encode(frame))).toBe(hex);
  expect(codec.decode(fromHex(hex))).toEqual({ ok: true, frame });
});

test("a heartbeat acknowledgement reports a full disk in protobuf field 14", () => {
  const ack = { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 } as const;
  const frame = frameOf({ ...ack, status: { ...status, isDiskFull: true } }, "n2");
  const hex = `${"00".repeat(32)}${HEAD}${TO_N2}${TERM_300}b2010c08012802302c380b40017001`;
  expect(toHex(codec.encode(frame))).toBe(hex);
  expect(codec.decode(fromHex(hex))).toEqual({ ok: true, frame });
});

test("a heartbeat acknowledgement repeats the common commands in protobuf field 15", () => {
  const ack = { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 } as const;
  const frame = frameOf({ ...ack, status: { ...status, commonCommands: "a" } }, "n2");
  const hex = `${"00".repeat(32)}${HEAD}${TO_N2}${TERM_300}b2010d08012802302c380b40017a0161`;
  expect(toHex(codec.encode(frame))).toBe(hex);
  expect(codec.decode(fromHex(hex))).toEqual({ ok: true, frame });
});

const clients = createClientCodec();
const query = fromHex("c0de");

const requests: [string, ClientRequest, string][] = [
  ["register", { type: "register" }, "0a00"],
  ["propose", { type: "propose", clientId: 300, sequence: 1, command: query }, "120908ac0210011a02c0de"],
  ["propose without a session", { type: "propose", clientId: 0, sequence: 0, command: query }, "12041a02c0de"],
  ["read", { type: "read", consistency: "linearizable", query }, "1a041202c0de"],
  ["stale read", { type: "read", consistency: "stale", query }, "1a0608011202c0de"],
];

test.each(requests)('the request "%s" is encoded to and decoded from its golden bytes', (_, request, hex) => {
  expect(toHex(clients.encodeRequest(request))).toBe(hex);
  expect(clients.decodeRequest(fromHex(hex))).toEqual({ ok: true, request });
});

const responses: [string, ClientResponse, string][] = [
  ["ok", { type: "ok", index: 300, result: query }, "420708ac021202c0de"],
  [
    "a refusal",
    { type: "error", code: "NOT_LEADER", message: "no", mayHaveExecuted: false, leader: "n2" },
    "4a0c080112026e6f180122026e32",
  ],
  [
    "uncertain",
    { type: "error", code: "UNCERTAIN", message: "no", mayHaveExecuted: true, leader: null },
    "4a06080512026e6f",
  ],
];

test.each(responses)('the response "%s" is encoded to and decoded from its golden bytes', (_, response, hex) => {
  expect(toHex(clients.encodeResponse(response))).toBe(hex);
  expect(clients.decodeResponse(fromHex(hex))).toEqual({ ok: true, response });
});
