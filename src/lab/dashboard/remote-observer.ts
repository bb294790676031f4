/**
 * Feeds the dashboard from a running cluster. It only reads: it requests traces over the operator's channel while a
 * page is connected, and listens to the events that the nodes publish anyway. What NATS or old nodes do not give is
 * named on the page as a blind spot.
 */
import { randomBytes } from "node:crypto";
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { WhyLineFilter } from "../../i18n/why-sentence.ts";
import type { GraftError } from "../../lib/errors.ts";
import type { LinkFrame } from "../../lib/nats/link.ts";
import { eventSender, members as membersSubject, subscriptionToEvents } from "../../lib/nats/subjects.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import { WhyHistory, type WhyUpdate } from "../../lib/operations/diagnostics/leader-change/history.ts";
import { parseObservation } from "../../lib/operations/diagnostics/leader-change/parse.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { statusFrom } from "../../lib/operations/operator/node-status.ts";
import { type TraceQuery, traceFrom } from "../../lib/operations/operator/trace.ts";
import { DEFAULT_TIMING } from "../../lib/raft/core/types.ts";
import { objectIn } from "../../lib/wire/json.ts";
import { answerFrom } from "../../lib/wire/members-messages.ts";
import { eventLine } from "../cluster/text/event-line.ts";
import { FEED_PERIOD_MS, Feed, inBothLanguages } from "./feed.ts";
import { touchesGap } from "./gaps.ts";
import type { ObserverEnvironment } from "./lab-observer.ts";
import type { BlindSpot, EventLine } from "./protocol.ts";
import { RemoteNodes } from "./remote-nodes.ts";
import type { Dashboard } from "./server.ts";
import { REFUSED_MS, StatusPoller } from "./status-poller.ts";

const EVENT_BYTES_MAX = 8192;
const STORE_PERIODS = 3;
const MEMBERS_PERIODS = 10;
/** A reply is accepted for this long. A node that has been paused for longer has stopped tracing anyway. */
const REPLY_MS = 2000;
/** If two ticks are this far apart, the process was suspended or blocked, and has sent no requests meanwhile. */
const LATE_TICK_MS = 500;
/** NATS is pinged once no trace has arrived for this long, so that its answer comes before a gap would begin. */
const PING_AFTER_MS = 300;
const EMPTY = new Uint8Array();

type Pages = Pick<Dashboard, "trace" | "broadcast">;
type Request = "trace" | "status" | "members";

export class RemoteObserver {
  readonly feed: Feed;
  readonly poller: StatusPoller;
  prefix = "";
  namespace = "default";
  readonly #channel: OperatorChannel;
  readonly #environment: ObserverEnvironment;
  readonly #server: Pages;
  readonly #language: Language;
  readonly #nodes: RemoteNodes;
  readonly #name = randomBytes(8).toString("hex");
  readonly #whyLines = new WhyLineFilter(translatorFor("en"));
  readonly #refusedAtMs = new Map<Request, number>();
  /** The requests whose replies are still accepted, oldest first. */
  #open: { readonly untilMs: number; readonly end: () => void }[] = [];
  #timing = DEFAULT_TIMING;
  #mayReadEvents = true;
  #stopTicking: (() => void) | null = null;
  /** Since when requests have been sent without a break. */
  #askingSinceMs = 0;
  #tickedAtMs = 0;
  #tracedAtMs = 0;
  #periods = 0;

  constructor(channel: OperatorChannel, environment: ObserverEnvironment, server: Pages, language: Language) {
    this.#channel = channel;
    this.#environment = environment;
    this.#server = server;
    this.#language = language;
    this.feed = new Feed((message) => server.trace(message));
    this.poller = new StatusPoller(this.feed, environment, async () => channel);
    this.#nodes = new RemoteNodes(this.feed);
    const whys = new WhyHistory((update) => this.#explained(update));
    const onEvent = ({ subject, bytes }: LinkFrame): void => {
      const observation = parseObservation(eventSender(subject) ?? "", objectIn(bytes, EVENT_BYTES_MAX)?.testimony);
      if (observation !== null) whys.handle(observation);
    };
    channel.link.subscribe(subscriptionToEvents(channel.cluster), onEvent, () => {
      this.#mayReadEvents = false;
    });
  }

  setWatched(isWatched: boolean): void {
    this.poller.setWatched(isWatched);
    this.#stopTicking?.();
    this.#stopTicking = isWatched ? this.#environment.timers.every(FEED_PERIOD_MS, () => this.#tick()) : null;
    this.#askingSinceMs = this.#environment.nowMs();
    this.#periods = 0;
    this.feed.restartSample(this.#askingSinceMs);
    this.#endRequests(Number.POSITIVE_INFINITY);
  }

  #tick(): void {
    const nowMs = this.#environment.nowMs();
    const { isUp } = this.#channel.link;
    // Without a connection or without requests, the silence of a node says nothing about the node.
    if (!isUp || nowMs - this.#tickedAtMs > LATE_TICK_MS) this.#askingSinceMs = nowMs;
    this.#tickedAtMs = nowMs;
    this.#endRequests(nowMs);
    this.#nodes.findSilent(nowMs, this.#askingSinceMs);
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
    this.#send("trace", Buffer.from(JSON.stringify(query)), (bytes, atMs) => {
      const reply = traceFrom(bytes);
      if (reply === null || this.poller.isFromNonMember(reply)) return;
      this.#tracedAtMs = atMs;
      this.#timing = reply.timing;
      this.#nodes.addTrace(reply, atMs);
    });
    if (this.#periods % MEMBERS_PERIODS === 2) this.#askLeader();
    if (this.#unansweredMs(nowMs) >= PING_AFTER_MS) this.#ping();
    this.#periods += 1;
  }

  #unansweredMs(nowMs: number): number {
    return nowMs - Math.max(this.#tracedAtMs, this.#askingSinceMs);
  }

  /**
   * Frozen nodes are as silent as a dead connection. If NATS answers a ping, it has read the requests before the ping,
   * so the silence is that of the nodes, unless it has refused those requests.
   */
  #ping(): void {
    const { nowMs } = this.#environment;
    const untilMs = nowMs() + REPLY_MS;
    const onAnswer = (): void => {
      const isRefused = this.#refusedAtMs.has("trace") && this.#refusedAtMs.has("members");
      if (!isRefused && nowMs() < untilMs) this.feed.observed(nowMs());
    };
    // A ping fails if the connection is lost, and then a gap begins.
    this.#channel.link.flush().then(onAnswer, () => {});
  }

  /** Requests the list of members, and the cause of an election that the dashboard has not seen. */
  #askLeader(): void {
    this.#send("members", EMPTY, (bytes, atMs) => {
      const answer = answerFrom(bytes);
      if (answer?.type === "members") this.#nodes.addMembers(answer, atMs);
    });
    if (this.feed.leaderships.at(-1)?.why !== null) return;
    this.#send("status", EMPTY, (bytes) => {
      const status = statusFrom(bytes);
      const why = status === null || this.poller.isFromNonMember(status) ? null : status.lastLeaderChange;
      if (why?.evidence) this.feed.explain(why, this.#timing.heartbeatMs);
    });
  }

  #send(request: Request, bytes: Uint8Array, onReply: (bytes: Uint8Array, atMs: number) => void): void {
    const { nowMs } = this.#environment;
    const channel = this.#channel;
    if (nowMs() - (this.#refusedAtMs.get(request) ?? Number.NEGATIVE_INFINITY) < REFUSED_MS) return;
    const untilMs = nowMs() + REPLY_MS;
    const handlers = {
      onReply: (frame: LinkFrame): void => {
        const atMs = nowMs();
        this.#refusedAtMs.delete(request);
        // After a sleep, a reply from before it may be read before the next tick has ended its request.
        if (atMs >= untilMs) return;
        if (!frame.isNoResponders) return onReply(frame.bytes, atMs);
        // Unlike silence, the answer of NATS that nobody listens shows that the nodes are gone.
        if (request === "trace") this.feed.observed(atMs);
        else this.#nodes.observedWithoutTrace(atMs);
      },
      onError: ({ code }: GraftError): void => {
        if (code === "NATS_REFUSED") this.#refusedAtMs.set(request, nowMs());
      },
    };
    const hasChannel = this.#tracedAtMs > 0;
    const end =
      request === "members"
        ? channel.sendTo(
            membersSubject(channel.cluster),
            (hasChannel ? channel : channel.link).newInbox(),
            bytes,
            handlers,
          )
        : channel.send(request, null, bytes, handlers);
    this.#open.push({ untilMs, end });
  }

  #endRequests(nowMs: number): void {
    for (const { untilMs, end } of this.#open) if (untilMs <= nowMs) end();
    this.#open = this.#open.filter(({ untilMs }) => untilMs > nowMs);
  }

  #describe(nowMs: number, isUp: boolean): void {
    const isRefused = this.#refusedAtMs.has("trace");
    const isUnanswered = this.#unansweredMs(nowMs) > REPLY_MS;
    const blindSpots: (BlindSpot | false)[] = [
      !isUp && "disconnected",
      isRefused ? "permission" : isUnanswered && "unanswered",
      !this.#mayReadEvents && "events",
    ];
    this.feed.set({
      type: "about",
      name: this.#channel.cluster,
      isAttached: true,
      takesCommands: false,
      isWriting: false,
      electionTimeoutMaxMs: this.#timing.electionTimeoutMaxMs,
      blindSpots: blindSpots.filter((spot) => spot !== false),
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
