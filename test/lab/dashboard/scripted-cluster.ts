/** The observer of `graft dashboard` with one page, on virtual time. Three scripted nodes commit at a steady rate. */
import { onTestFinished, vi } from "vitest";
import { FEED_PERIOD_MS } from "../../../src/lab/dashboard/feed.ts";
import { Model } from "../../../src/lab/dashboard/page/model.ts";
import { RemoteObserver } from "../../../src/lab/dashboard/remote-observer.ts";
import { ShownCluster } from "../../../src/lab/dashboard/shown-cluster.ts";
import { noMeasurements } from "../../../src/lib/operations/diagnostics/trace/sampling.ts";
import { encodeStatus } from "../../../src/lib/operations/operator/node-status.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { statusOf } from "../../lib/operations/operator/statuses.ts";
import { view } from "./scripted-page.ts";

export const COMMITS_PER_SECOND = 20;

export const CLUSTER_ID = "own";
const MEMBERS = ["n1", "n2", "n3"];
const HEALTH = {
  stops: [],
  diskOwesMs: null,
  syncMaxMs: 1,
  natsLostAtMs: null,
  reconnects: 0,
  connected: true,
  diskFull: false,
};

/** A process that answers the dashboard. */
interface Sender {
  readonly id: string;
  readonly clusterId: string;
  readonly incarnation: string;
  readonly role: "leader" | "follower";
}

const json = (value: object): Buffer => Buffer.from(JSON.stringify(value));

export function scriptedCluster() {
  const state = {
    nowMs: 0,
    leader: "n1",
    term: 1,
    running: MEMBERS,
    /** These answer after the members. */
    strays: [] as Omit<Sender, "role">[],
    /** Frozen nodes keep their subscriptions, so NATS does not report that nobody listens. */
    isFrozen: false,
    isRefused: false,
    connection: "up" as "up" | "down" | "silent",
    /** The next trace reports these. */
    measurements: noMeasurements(),
  };
  const wallMs = (): number => 1_800_000_000_000 + state.nowMs;
  const wallClock = vi.spyOn(Date, "now").mockImplementation(wallMs);
  onTestFinished(() => wallClock.mockRestore());
  const ticks = new Set<() => void>();
  /** The events that the dashboard has not read yet. */
  const events: object[] = [];
  let onEvent = (_: object): void => {};
  let isPageOpen = false;
  let model = new Model();

  function senders(): Sender[] {
    const roleOf = (id: string) => (id === state.leader ? "leader" : "follower");
    return [
      ...state.running.map((id): Sender => ({ id, clusterId: CLUSTER_ID, incarnation: "00", role: roleOf(id) })),
      ...state.strays.map((stray): Sender => ({ ...stray, role: "follower" })),
    ];
  }

  const statusReplyOf = ({ id, ...report }: Sender): Uint8Array => encodeStatus(statusOf(id, report));

  function traceOf({ id, clusterId, incarnation, role }: Sender): Buffer {
    const { nowMs, leader, term, measurements } = state;
    state.measurements = noMeasurements();
    const commit = (nowMs * COMMITS_PER_SECOND) / 1000;
    const fields = { role, leader, term, commit, last: commit };
    return json({
      type: "trace",
      id,
      incarnation,
      clusterId,
      sentAtMs: nowMs,
      nowMs,
      members: MEMBERS,
      timing: DEFAULT_TIMING,
      prefix: "",
      records: [{ atMs: nowMs, node: id, view: view(fields) }],
      entries: [],
      measurements,
      store: null,
    });
  }

  const channel = {
    cluster: "c",
    // The nodes answer at once or never, so the wait for a status takes no time.
    clock: { nowMs: () => state.nowMs, at: (_atMs: number, callback: () => void) => void callback() },
    request: () => Promise.reject(new Error("the jobs are not scripted")),
    link: {
      get isUp() {
        return state.connection !== "down";
      },
      flush: () => (state.connection === "up" ? Promise.resolve() : new Promise(() => {})),
      subscribe(_subject: string, onFrame: typeof onEvent) {
        onEvent = onFrame;
      },
    },
    send(verb: string, _to: null, _bytes: Uint8Array, { onReply, onError }) {
      const replyOf = verb === "trace" ? traceOf : statusReplyOf;
      if (state.isRefused) onError({ code: "NATS_REFUSED" });
      else if (state.connection === "up" && !state.isFrozen) {
        for (const sender of senders()) onReply({ bytes: replyOf(sender), isNoResponders: false });
        if (state.running.length === 0) onReply({ bytes: new Uint8Array(), isNoResponders: true });
      }
      return () => {};
    },
    sendTo: () => () => {},
    newInbox: () => "inbox",
  };

  function every(periodMs: number, callback: () => void): () => void {
    if (periodMs === FEED_PERIOD_MS) ticks.add(callback);
    return () => void ticks.delete(callback);
  }

  const environment = { nowMs: () => state.nowMs, timers: { every, after: every } };
  const pages = { trace: (message) => isPageOpen && model.apply(message), broadcast: () => {} };
  const observer = new RemoteObserver(channel as never, environment, pages, "en", new ShownCluster(null));

  function readEvents(): void {
    for (const event of events.splice(0)) onEvent(event);
  }

  function openPage(): void {
    model = new Model();
    for (const message of observer.feed.greeting(state.nowMs)) model.apply(message);
    isPageOpen = true;
    observer.setWatched(true);
  }
  openPage();

  /** Lets time pass while the dashboard's timers fire and it reads its connection. */
  function run(forMs: number): void {
    for (const untilMs = state.nowMs + forMs; state.nowMs < untilMs; ) {
      state.nowMs += FEED_PERIOD_MS;
      for (const tick of ticks) tick();
      if (state.connection === "up") readEvents();
    }
  }

  return {
    state,
    run,
    readEvents,
    openPage,
    get model() {
      return model;
    },
    closePage(): void {
      isPageOpen = false;
      observer.setWatched(false);
    },
    /** Works like `run`, and also lets the answer to each ping arrive, which is a promise. */
    async runWithPings(forMs: number): Promise<void> {
      for (let passedMs = 0; passedMs < forMs; passedMs += FEED_PERIOD_MS) {
        run(FEED_PERIOD_MS);
        await Promise.resolve();
      }
    },
    /** Lets time pass while the dashboard's process does nothing. */
    sleep(forMs: number): void {
      state.nowMs += forMs;
    },
    /** n1 stops. n2 campaigns 40 ms after the last message of n1, and wins 10 ms later. */
    replaceLeader(): void {
      Object.assign(state, { leader: "n2", term: 2, running: ["n2", "n3"] });
      const testimony = {
        type: "leads",
        node: "n2",
        boot: "b",
        atMs: wallMs(),
        term: 2,
        campaign: "timeoutNow",
        previous: { node: "n1", term: 1 },
        lastLedTerm: 1,
        silenceMs: 40,
        hint: null,
        askedMs: 10,
        health: HEALTH,
      };
      events.push({ subject: "graft.c.events.n2", bytes: json({ clusterId: CLUSTER_ID, testimony }) });
    },
  };
}
