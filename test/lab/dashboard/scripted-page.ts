/** A dashboard without a cluster, whose server sends each page exactly the messages that a test gives. */
import { onTestFinished } from "vitest";
import type { PageMessage } from "../../../src/lab/dashboard/protocol.ts";
import { openDashboard } from "../../../src/lab/dashboard/server.ts";

/** The timeline shows the last minute at first, which is from 40 s to 100 s. */
const NOW_MS = 100_000;

const ABOUT = {
  type: "about",
  name: "graft",
  isAttached: false,
  takesCommands: false,
  electionTimeoutMaxMs: 4000,
  isWriting: false,
  blindSpots: [],
};

export const trace = (records = []) => ({ type: "trace", nowMs: NOW_MS, records, entries: [] });

export const view = (fields: object) => ({
  role: "follower",
  term: 3,
  votedFor: "n1",
  leader: "n1",
  votes: [],
  connected: true,
  isVoter: true,
  timerMs: null,
  leaseMs: null,
  fullLeaseMs: 2000,
  base: 0,
  last: 47,
  commit: 45,
  applied: 42,
  terms: [[1, 3]],
  ...fields,
});

export const leadership = (term: number, fields: object) => ({
  type: "leadership",
  term,
  leader: `n${term}`,
  untilMs: null,
  firstCommit: null,
  why: null,
  cause: null,
  steppedDown: null,
  ...fields,
});

/**
 * Returns the address of a server that sends the description of a cluster, and then the messages. It keeps repeating
 * the description, so that the page does not take it for hung on a slow host.
 */
export async function serveMessages(messages: readonly object[], aboutFields: object = {}): Promise<string> {
  const about = { ...ABOUT, ...aboutFields };
  const server = await serveGreeting(() => [about, trace(), ...messages] as PageMessage[]);
  const repeating = setInterval(() => server.trace(about as PageMessage), 1000);
  onTestFinished(() => clearInterval(repeating));
  return server.url;
}

/** Returns a server that runs until the test ends. */
export async function serveGreeting(greeting: () => PageMessage[], port = 0) {
  const ignore = (): void => {};
  const server = await openDashboard({
    port,
    language: "en",
    labels: {},
    onWatched: ignore,
    onTraced: ignore,
    onCommand: ignore,
    onAction: ignore,
    greeting,
  });
  onTestFinished(() => server.close());
  return server;
}
