/**
 * Feeds the dashboard from a running cluster. It only reads: it requests traces over the operator's channel while a
 * page is connected, and listens to the events that the nodes publish anyway. The page names the data that is
 * unavailable as blind spots.
 */
import { randomBytes } from "node:crypto";
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { WhyLineFilter } from "../../i18n/why-sentence.ts";
import type { LinkFrame, LinkSubscription } from "../../lib/nats/link.ts";
import { eventSender, subscriptionToEvents } from "../../lib/nats/subjects.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import { WhyHistory, type WhyUpdate } from "../../lib/operations/diagnostics/leader-change/history.ts";
import { parseObservation } from "../../lib/operations/diagnostics/leader-change/parse.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { statusFrom } from "../../lib/operations/operator/node-status.ts";
import { type TraceQuery, traceFrom } from "../../lib/operations/operator/trace.ts";
import { DEFAULT_TIMING } from "../../lib/raft/core/types.ts";
import { objectIn } from "../../lib/wire/json.ts";
import { isName } from "../../lib/wire/names.ts";
import { eventLine } from "../cluster/text/event-line.ts";
import { FEED_PERIOD_MS, Feed, inBothLanguages } from "./feed.ts";
import { touchesGap } from "./gaps.ts";
import type { ObserverEnvironment } from "./lab-observer.ts";
import type { BlindSpot, EventLine } from "./protocol.ts";
import { RemoteNodes } from "./remote-nodes.ts";
import { REPLY_MS, RemoteRequests } from "./remote-requests.ts";
import type { Dashboard } from "./server.ts";
import type { ShownCluster } from "./shown-cluster.ts";
import { Silence } from "./silence.ts";
import { StatusPoller } from "./status-poller.ts";

const EVENT_BYTES_MAX = 8192;
/** The store is read in every third period. */
const STORE_PERIODS = 3;
/** The missing cause of an election is requested in every tenth period. */
const CAUSE_PERIODS = 10;
/** NATS is pinged once no trace has arrived for this long, so that its answer comes before a gap would begin. */
const PING_AFTER_MS = 300;
const EMPTY = new Uint8Array();

type Pages = Pick<Dashboard, "trace" | "broadcast">;

export class RemoteObserver {
  readonly feed: Feed;
  readonly poller: StatusPoller;
  prefix = "";
  namespace = "default";
  readonly #channel: OperatorChannel;
  readonly #environment: ObserverEnvironment;
  readonly #server: Pages;
  readonly #language: Language;
  readonly #shown: ShownCluster;
  readonly #events: LinkSubscription;
  readonly #nodes: RemoteNodes;
  readonly #requests: RemoteRequests;
  readonly #name = randomBytes(8).toString("hex");
  readonly #whyLines = new WhyLineFilter(translatorFor("en"));
  #timing = DEFAULT_TIMING;
  #mayReadEvents = true;
  #stopTicking: (() => void) | null = null;
  readonly #silence = new Silence();
  #periods = 0;
  #isClosed = false;

  constructor(
    channel: OperatorChannel,
    environment: ObserverEnvironment,
    server: Pages,
    language: Language,
    shown: ShownCluster,
  ) {
    this.#shown = shown;
    this.#channel = channel;
    this.#environment = environment;
    this.#server = server;
    this.#language = language;
    this.feed = new Feed((message) => server.trace(message));
    this.poller = new StatusPoller(this.feed, environment, async () => channel, shown);
    this.#nodes = new RemoteNodes(this.feed);
    this.#requests = new RemoteRequests(channel, environment.nowMs);
    const whys = new WhyHistory((update) => this.#explained(update));
    const onEvent = ({ subject, bytes }: LinkFrame): void => {
      const { testimony, clusterId } = objectIn(bytes, EVENT_BYTES_MAX) ?? {};
      const observation = parseObservation(eventSender(subject) ?? "", testimony);
      if (observation === null || this.#isClosed) return;
      if (isName(clusterId) && shown.shows(clusterId)) whys.handle(observation);
    };
    this.#events = channel.link.subscribe(subscriptionToEvents(channel.cluster), onEvent, () => {
      this.#mayReadEvents = false;
    });
  }

  setWatched(isWatched: boolean): void {
    this.poller.setWatched(isWatched);
    this.#stopTicking?.();
    this.#stopTicking = isWatched ? this.#environment.timers.every(FEED_PERIOD_MS, () => this.#tick()) : null;
    const nowMs = this.#environment.nowMs();
    this.#silence.restart(nowMs);
    this.#periods = 0;
    this.feed.restartSample(nowMs);
    this.#requests.endExpired(Number.POSITIVE_INFINITY);
  }

  close(): void {
    this.#isClosed = true;
    this.setWatched(false);
    this.#events.drain();
  }

  #tick(): void {
    const nowMs = this.#environment.nowMs();
    const { isUp } = this.#channel.link;
    this.#silence.tick(nowMs, isUp);
    this.#requests.endExpired(nowMs);
    this.#nodes.findSilent(nowMs, this.#silence.askingSinceMs);
    this.feed.tick(nowMs);
    this.#describe(nowMs, isUp);
    if (isUp) this.#ask(nowMs);
  }

  #ask(nowMs: number): void {
    const storeOf = this.#periods % STORE_PERIODS === 1 ? this.#nodes.storeSource(nowMs) : null;
    const query: TraceQuery = {
      observer: this.#name,
      sentAtMs: this.#environment.nowMs(),
      storeOf,
      prefix: this.prefix,
      namespace: this.namespace,
    };
    this.#requests.send("trace", Buffer.from(JSON.stringify(query)), ({ bytes, isNoResponders }, atMs) => {
      // Unlike silence, the answer of NATS that nobody listens shows that the nodes are gone.
      if (isNoResponders) return this.feed.observed(atMs);
      const reply = traceFrom(bytes);
      if (reply === null || !this.#shown.shows(reply.clusterId) || this.poller.isFromNonMember(reply)) return;
      this.#silence.traceArrived(atMs);
      this.#timing = reply.timing;
      this.#nodes.addTrace(reply, atMs);
    });
    if (this.#periods % CAUSE_PERIODS === 2) this.#requestMissingCause();
    if (this.#silence.unansweredMs(nowMs) >= PING_AFTER_MS) this.#ping();
    this.#periods += 1;
  }

  /**
   * Frozen nodes are as silent as a dead connection. If NATS answers a ping, it has read the requests before the ping,
   * so the silence is that of the nodes, unless it has refused those requests.
   */
  #ping(): void {
    const { nowMs } = this.#environment;
    const untilMs = nowMs() + REPLY_MS;
    const onAnswer = (): void => {
      if (!this.#requests.isRefused("trace") && nowMs() < untilMs) this.feed.observed(nowMs());
    };
    // A ping fails if the connection is lost, and then a gap begins.
    this.#channel.link.flush().then(onAnswer, () => {});
  }

  /** Requests the cause of the latest election, if the dashboard has not seen its events. */
  #requestMissingCause(): void {
    if (this.feed.leaderships.at(-1)?.why !== null) return;
    this.#requests.send("status", EMPTY, ({ bytes }) => {
      const status = statusFrom(bytes);
      if (
        status === null ||
        !this.#shown.shows(status.report?.clusterId ?? null) ||
        this.poller.isFromNonMember(status)
      )
        return;
      const why = status.lastLeaderChange;
      if (why?.evidence) this.feed.explain(why, this.#timing.heartbeatMs);
    });
  }

  #describe(nowMs: number, isUp: boolean): void {
    const blindSpots: BlindSpot[] = [];
    if (!isUp) blindSpots.push("disconnected");
    if (this.#requests.isRefused("trace")) blindSpots.push("permission");
    else if (this.#silence.unansweredMs(nowMs) > REPLY_MS) blindSpots.push("unanswered");
    if (!this.#mayReadEvents) blindSpots.push("events");
    this.feed.set({
      type: "about",
      name: this.#channel.cluster,
      isAttached: true,
      takesCommands: false,
      isWriting: false,
      electionTimeoutMaxMs: this.#timing.electionTimeoutMaxMs,
      blindSpots,
    });
  }

  #explained(update: WhyUpdate): void {
    const { why } = update;
    const atMs = this.#timeOf(why);
    const isKnown = this.feed.leaderships.some(({ term }) => term === why.term);
    if (!isKnown) this.feed.leaderElected(why.leader, why.term, atMs);
    this.feed.explain(why, this.#timing.heartbeatMs);
    if (!this.#whyLines.shouldPrint(update)) return;
    const lineAtMs = update.refined ? this.#environment.nowMs() : atMs;
    const translations = inBothLanguages((language) => eventLine(language, { type: "why", ...update }, lineAtMs));
    const line: EventLine = { type: "line", spans: translations[this.#language], translations };
    this.#server.broadcast(line);
  }

  /**
   * Returns the time of an election whose event has just arrived. An event that has waited for this process to wake up
   * is placed in the gap by the new leader's wall clock.
   */
  #timeOf(why: Why): number {
    const nowMs = this.#environment.nowMs();
    const gap = this.feed.gapsUpTo(nowMs).at(-1);
    if (gap === undefined || !touchesGap([gap], [nowMs, nowMs])) return nowMs;
    return Math.max(gap.fromMs, nowMs - Math.max(0, Date.now() - why.atMs));
  }
}
