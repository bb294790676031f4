/**
 * Everything that the dashboard adds to a cluster in this process: the trace, the stories and the steady writes. All of
 * it ends when the last page disconnects.
 */
import type { Graft } from "../../lib/client/graft.ts";
import { type OperatorChannel, openOperatorChannel } from "../../lib/operations/operator/channel.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import type { SiteLayout } from "../faults/sites.ts";
import { Feed } from "./feed.ts";
import { LabObserver, type ObserverEnvironment } from "./lab-observer.ts";
import type { About, PageAction, PageMessage } from "./protocol.ts";
import { StatusPoller } from "./status-poller.ts";
import { STORY_KEYS_PREFIX } from "./stories.ts";
import { StoryRunner } from "./story-runner.ts";

const WRITE_PERIOD_MS = 250;
const WRITTEN_KEYS = ["a", "b", "c", "d"];

export class LabSession {
  readonly #environment: ObserverEnvironment;
  readonly #takesCommands: boolean;
  readonly #feed: Feed;
  readonly #observer: LabObserver;
  readonly #poller: StatusPoller;
  #running: { readonly cluster: Cluster; readonly about: About; readonly stories: StoryRunner } | null = null;
  #client: Promise<Graft> | null = null;
  #channel: Promise<OperatorChannel> | null = null;
  #stopWriting: (() => void) | null = null;
  #isClosed = false;

  constructor(environment: ObserverEnvironment, send: (message: PageMessage) => void, takesCommands: boolean) {
    this.#environment = environment;
    this.#takesCommands = takesCommands;
    this.#feed = new Feed(send);
    this.#observer = new LabObserver(this.#feed, environment);
    this.#poller = new StatusPoller(this.#feed, environment, () => this.#operatorChannel());
  }

  async start(cluster: Cluster, layout: SiteLayout | null = null): Promise<void> {
    const { timing } = await cluster.access();
    if (this.#isClosed) return;
    const { electionTimeoutMaxMs } = timing;
    const about: About = {
      type: "about",
      name: cluster.name,
      isAttached: false,
      takesCommands: this.#takesCommands,
      electionTimeoutMaxMs,
      isWriting: false,
      blindSpots: [],
      ...(layout !== null && { rttMs: layout.rttMs }),
    };
    const stories = new StoryRunner({
      cluster,
      feed: this.#feed,
      nowMs: this.#environment.nowMs,
      collect: () => this.#observer.collect(),
      client: () => this.#connected(cluster),
      filterStore: (prefix) => {
        this.#observer.prefix = prefix;
        this.#observer.namespace = "default";
      },
    });
    this.#running = { cluster, about, stories };
    this.#observer.start(cluster, timing);
    this.#sendAbout();
  }

  #sendAbout(): void {
    if (this.#running === null) return;
    const { cluster, about } = this.#running;
    const sites = cluster.places.sites.length > 0 && { sites: Object.fromEntries(this.#observer.nodeSites) };
    this.#feed.set({ ...about, ...sites, isWriting: this.#stopWriting !== null });
  }

  event(event: ClusterEvent, atMs: number): void {
    this.#observer.event(event, atMs);
    this.#running?.stories.event(event);
    if (event.type === "nodeStarted" && event.site !== undefined) this.#sendAbout();
  }

  /** Notes that the user writes or deletes a key. */
  keyChanges(key: string): void {
    if (key.startsWith(STORY_KEYS_PREFIX)) this.#running?.stories.interrupt();
  }

  greeting(): PageMessage[] {
    return this.#feed.greeting(this.#environment.nowMs());
  }

  setWatched(isWatched: boolean): void {
    if (this.#isClosed) return;
    this.#observer.setWatched(isWatched);
    this.#poller.setWatched(isWatched);
    if (isWatched) return;
    void this.#channel?.then((channel) => channel.close()).catch(() => undefined);
    this.#channel = null;
    this.#setWriting(false);
    this.#running?.stories.end();
  }

  perform(action: PageAction): void {
    if (action.type === "namespace") this.#observer.namespace = action.name;
    if (action.type === "prefix") this.#observer.prefix = action.prefix;
    if (action.type === "jobs") this.#poller.filter = action.filter;
    if (this.#running === null || !this.#takesCommands) return;
    const { stories } = this.#running;
    if (action.type === "writes") this.#setWriting(action.isOn);
    if (action.type === "writes" && action.isOn) stories.interrupt();
    if (action.type === "next") stories.next();
    if (action.type === "endStory") stories.end();
    if (action.type !== "story") return;
    // Other writes would push the story's entries out of sight.
    this.#setWriting(false);
    stories.begin(action.name);
  }

  close(): void {
    this.setWatched(false);
    this.#isClosed = true;
    this.#observer.close();
    this.#running = null;
  }

  /** Opens the channel on first use. After a failure, the next call tries again. */
  async #operatorChannel(): Promise<OperatorChannel> {
    if (this.#running === null) throw new Error("the cluster has not started");
    const { cluster } = this.#running;
    this.#channel ??= cluster
      .access()
      .then(({ nats }) => openOperatorChannel({ ...nats, cluster: cluster.name, name: "graft-dashboard" }));
    const opening = this.#channel;
    return await opening.catch((error: unknown) => {
      if (this.#channel === opening) this.#channel = null;
      throw error;
    });
  }

  /** Opens the client on first use. The cluster closes it. After a failure, the next call tries again. */
  #connected(cluster: Cluster): Promise<Graft> {
    this.#client ??= cluster.connect({ name: "dashboard" }).catch((error: unknown) => {
      this.#client = null;
      throw error;
    });
    return this.#client;
  }

  /** Writes one key at a time. A write that fails is not repeated, because the timeline shows the outage. */
  #setWriting(isWriting: boolean): void {
    if (this.#running === null) return;
    const { cluster } = this.#running;
    let count = 0;
    let isWaiting = false;
    const write = async (): Promise<void> => {
      isWaiting = true;
      count += 1;
      const key = `demo/${WRITTEN_KEYS[count % WRITTEN_KEYS.length]}`;
      await this.#connected(cluster)
        .then(({ kv }) => kv.put(key, String(count)))
        .catch(() => undefined);
      isWaiting = false;
    };
    this.#stopWriting?.();
    this.#stopWriting = isWriting ? this.#environment.timers.every(WRITE_PERIOD_MS, () => isWaiting || write()) : null;
    this.#sendAbout();
  }
}
