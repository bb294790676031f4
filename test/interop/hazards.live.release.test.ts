/**
 * Shows the known faults of nats-io/graft, and that our node does not have them. A scripted peer sends the same
 * messages to a Go node and to ours. Go must respond as the tables in docs/reference/go-graft.md say. Go reads each
 * subject independently, so messages can overtake each other. The peer therefore repeats a request, up to a limit,
 * until it gets the expected answer.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, type NatsConnection } from "nats";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { findNatsServer, type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { decodeElection, encodeElection } from "../../src/lib/node/compat/election-codec.ts";
import type { ElectionMessage } from "../../src/lib/node/compat/ports.ts";
import { Observer } from "./observer.ts";
import { buildGoNode, findGo, type NodePlace, type NodeProcess, startGo, startOurs } from "./processes.ts";

const REQUESTS_MAX = 200;

const go = await findGo();
const isMissing = go === null || (await findNatsServer()) === null;

let folder = "";
let program = "";
let server: NatsServer;
let connection: NatsConnection;
const cleanups: (() => Promise<unknown>)[] = [];

beforeAll(async () => {
  if (go === null || isMissing) return;
  folder = await mkdtemp(join(tmpdir(), "graft-interop-"));
  program = await buildGoNode(go, folder);
  server = await startNatsServer();
});
beforeEach(async () => {
  if (isMissing) return;
  connection = await connect({ servers: server.url });
  cleanups.push(() => connection.close());
});
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});
afterAll(async () => {
  if (folder === "") return;
  await server.close();
  await rm(folder, { recursive: true, force: true });
});

type Answer = Extract<ElectionMessage, { type: "voteResponse" }>;

const request = (candidate: string, term: number): Uint8Array =>
  encodeElection({ type: "voteRequest", term, candidate, position: new Uint8Array() });

/** Calls `onAnswer` with each vote response that is sent to `candidate`. */
async function onAnswersTo(candidate: string, onAnswer: (answer: Answer) => void): Promise<void> {
  connection.subscribe(`graft.${candidate}.vote_response`, {
    callback: (_, { data }) => {
      const decoded = decodeElection("voteResponse", data, candidate);
      if (decoded.ok && decoded.message.type === "voteResponse") onAnswer(decoded.message);
    },
  });
  await connection.flush();
}

/** Requests a vote until it is granted, or has been refused REQUESTS_MAX times. */
async function isGranted(cluster: string, candidate: string, term: number): Promise<boolean> {
  let requested = 1;
  const outcome = new Promise<boolean>((resolve) => {
    void onAnswersTo(candidate, ({ granted }) => {
      if (granted || requested === REQUESTS_MAX) return resolve(granted);
      requested += 1;
      connection.publish(`graft.${cluster}.vote_request`, request(candidate, term));
    }).then(() => connection.publish(`graft.${cluster}.vote_request`, request(candidate, term)));
  });
  return outcome;
}

const firstRequest = (cluster: string): Promise<{ readonly term: number; readonly candidate: string }> =>
  new Promise((resolve) => {
    connection.subscribe(`graft.${cluster}.vote_request`, {
      callback: (_, { data }) => {
        const decoded = decodeElection("voteRequest", data, "");
        if (decoded.ok && decoded.message.type === "voteRequest") resolve(decoded.message);
      },
    });
  });

const KINDS = [
  { kind: "Go", start: (place: NodePlace) => startGo(program, place), end: "endOfInput", isFaulty: true },
  { kind: "ours", start: (place: NodePlace) => startOurs(place), end: "signal", isFaulty: false },
] as const;

describe.skipIf(isMissing).each(KINDS)(
  "the implementation $kind (skipped where there is no Go or no nats-server)",
  ({ kind, start, end, isFaulty }) => {
    async function placed(name: string): Promise<{ readonly place: NodePlace; readonly node: NodeProcess }> {
      const cluster = `${name}-${kind}`;
      const place = { cluster, size: 3, url: server.url, folder: join(folder, cluster) };
      // The Go node does not flush its subscriptions, so only its first vote request shows that it is listening.
      const requester = firstRequest(cluster);
      const node = start(place);
      cleanups.push(() => node.kill());
      await requester;
      return { place, node };
    }

    test(`a candidate that receives a heartbeat of its own term ${isFaulty ? "votes again in it" : "keeps its vote"}`, async () => {
      const cluster = `heartbeat-${kind}`;
      const requester = firstRequest(cluster);
      const observer = await Observer.of(server.url, cluster);
      cleanups.push(() => observer.close());
      await placed("heartbeat");
      const { term, candidate } = await requester;
      connection.publish(`graft.${cluster}.heartbeat`, encodeElection({ type: "heartbeat", term, leader: "one" }));
      connection.publish(`graft.${cluster}.heartbeat`, encodeElection({ type: "heartbeat", term, leader: "two" }));
      expect(await isGranted(cluster, "other", term)).toBe(isFaulty);
      await connection.flush();
      await observer.settled();
      // The Observer, on which the tests of mixed clusters rely, must detect this too: two leaders in one term, and two
      // votes from one Go node.
      const ours = new Set(["one", "two", "other", ...(isFaulty ? [] : [candidate])]);
      const goVotes = isFaulty ? 2 : 0;
      expect(observer.rivalries(ours)).toEqual([{ term, leaders: ["one", "two"], goVotes }]);
      expect(observer.doubleVotes(ours)).toEqual([]);
    });

    test(`a node that is closed gracefully and restarted ${isFaulty ? "votes again" : "remembers its vote"}`, async () => {
      const { place, node } = await placed("restart");
      expect(await isGranted(place.cluster, "first", 50)).toBe(true);
      await node.close(end);
      const requester = firstRequest(place.cluster);
      const again = start(place);
      cleanups.push(() => again.kill());
      await requester;
      expect(await isGranted(place.cluster, "second", 50)).toBe(isFaulty);
    });

    test(`a vote request that is delivered twice gets ${isFaulty ? "two votes" : "one vote"}`, async () => {
      const { place } = await placed("copies");
      let grants = 0;
      const refused = new Promise<void>((resolve) => void onAnswersTo("last", () => resolve()));
      await onAnswersTo("first", ({ granted }) => {
        if (granted) grants += 1;
      });
      for (const candidate of ["first", "first", "last"])
        connection.publish(`graft.${place.cluster}.vote_request`, request(candidate, 50));
      await refused;
      await connection.flush();
      expect(grants).toBe(isFaulty ? 2 : 1);
    });
  },
);
