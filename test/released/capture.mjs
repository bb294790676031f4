/** Helpers for the scripts that write fixtures: they copy data folders, and record the messages on a NATS server. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { connect } from "nats";
import protobuf from "protobufjs/minimal.js";

const SIGNATURE_BYTES = 32;
const VOTE_RESPONSE_FIELD = 20;

export const until = async (isDone) => {
  while (!(await isDone())) await pause(10);
};

export const firstOf = async (iterator) => {
  const { value } = await iterator.next();
  await iterator.return();
  return value;
};

export const hexOf = (bytes) => Buffer.from(bytes).toString("hex");

export const copyZipped = (file, target) => writeFileSync(`${target}.gz`, gzipSync(readFileSync(file)));

export function copyFolder(folder, target) {
  mkdirSync(target, { recursive: true });
  for (const file of readdirSync(folder, { withFileTypes: true }))
    if (file.isFile()) copyZipped(join(folder, file.name), join(target, file.name));
}

/** Subscribes to all subjects of the NATS server, and records every message in `traffic`. */
export async function startTap(servers) {
  const tap = await connect({ servers });
  const traffic = [];
  tap.subscribe(">", {
    callback: (_, { subject, reply, data }) => traffic.push({ subject, reply, hex: hexOf(data) }),
  });
  await tap.flush();

  /** Runs `call`, and returns the last answered request that it sent to a matching subject, with the response. */
  async function exchange(subjects, call) {
    await call();
    await tap.flush();
    // Skip requests without a response: a client may meanwhile have sent a long-polling read that is still open.
    const responseTo = (reply) => traffic.findLast(({ subject }) => subject === reply);
    const request = traffic.findLast(({ subject, reply }) => reply && subjects.test(subject) && responseTo(reply));
    return { request: request.hex, response: responseTo(request.reply).hex };
  }

  return { tap, traffic, exchange };
}

/** Picks one recorded message for each value of `keyOf`: the longest that is shorter than 1 KiB, or else the first. */
export function sample(traffic, subjects, keyOf) {
  const kept = new Map();
  for (const { hex } of traffic.filter(({ subject }) => subjects.test(subject))) {
    const key = keyOf(Buffer.from(hex, "hex"));
    const before = kept.get(key);
    if (before === undefined || (hex.length < 2048 && (hex.length > before.length || before.length >= 2048)))
      kept.set(key, hex);
  }
  return [...kept.values()];
}

/**
 * Picks one recorded Raft message for each combination of protocol version and message type. Vote responses are also
 * told apart by their last field. In the protobuf `Envelope`, the version is the first field and the message body is
 * the last.
 */
export function sampleOfFrames(traffic) {
  return sample(traffic, /^graft\.fixture\.from\.\w+\.(all|to\.\w+)$/, (bytes) => {
    const reader = protobuf.Reader.create(bytes.subarray(SIGNATURE_BYTES));
    let tag = 0;
    while (reader.pos < reader.len) {
      tag = reader.uint32();
      reader.skipType(tag & 7);
    }
    return `${bytes[SIGNATURE_BYTES + 1]} ${tag} ${tag >>> 3 === VOTE_RESPONSE_FIELD ? hexOf(bytes.subarray(-2)) : ""}`;
  });
}

/** Picks the text of one recorded event for each type of event and of observation. */
export function sampleOfEvents(traffic) {
  const events = sample(traffic, /^graft\.fixture\.events\./, (bytes) => {
    const { type, testimony } = JSON.parse(bytes);
    return `${type} ${testimony?.type}`;
  });
  return events.map((hex) => Buffer.from(hex, "hex").toString());
}
