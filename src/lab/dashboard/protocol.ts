/**
 * The messages that the dashboard's server sends to the page on `/stream?trace`, and the requests that the page posts.
 * Both sides import this file, so it uses neither Node's types nor the DOM's. Times count from the start of the
 * server's process.
 */
import type { Language } from "../../i18n/language.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import type { EntryView, StoreView, TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import type { JobsView } from "../../lib/operations/jobs/report.ts";

/** Something that the connection to a running cluster does not let the page see. */
export type BlindSpot = "permission" | "unanswered" | "events" | "disconnected";

export interface About {
  readonly type: "about";
  readonly name: string;
  /** True if the dashboard observes a cluster of other processes over NATS. */
  readonly isAttached: boolean;
  readonly takesCommands: boolean;
  readonly electionTimeoutMaxMs: number;
  readonly isWriting: boolean;
  readonly blindSpots: readonly BlindSpot[];
  /** The site of each node by its id, also of a node that has been removed. Absent if the cluster has no sites. */
  readonly sites?: Readonly<Record<string, string | null>>;
  /** The round trip of each pair of sites, under a key such as "eu:us". */
  readonly rttMs?: Readonly<Record<string, number>>;
}

export interface TraceUpdate {
  readonly type: "trace";
  readonly nowMs: number;
  readonly records: readonly TraceRecord[];
  readonly entries: readonly EntryView[];
}

export type InBothLanguages<Value = string> = Readonly<Record<Language, Value>>;

/** A leader's first commit. Unless `isDone`, the leader was last seen at `atMs`, still waiting for that commit. */
export interface FirstCommit {
  readonly atMs: number;
  readonly isDone: boolean;
}

/** One leader's time in office. A later message for the same term replaces an earlier one. */
export interface Leadership {
  readonly type: "leadership";
  readonly term: number;
  readonly leader: string;
  readonly fromMs: number;
  /** Null while the node leads. */
  readonly untilMs: number | null;
  /** When the previous leader was last known to work. No write could commit from then until `firstCommit`. */
  readonly outageFromMs: number;
  /** Null if the election was not recorded. */
  readonly firstCommit: FirstCommit | null;
  readonly why: Why | null;
  readonly cause: InBothLanguages | null;
  /** Why the previous leader stepped down, if it has reported that. */
  readonly steppedDown: InBothLanguages | null;
}

/** An injected fault. A later message with the same id replaces an earlier one. */
export interface FaultMark {
  readonly type: "fault";
  readonly id: number;
  /** The fault as a command of the prompt. */
  readonly statement: string;
  readonly kind: string;
  readonly nodes: readonly string[];
  /** The affected links, in one direction each. An end of null matches every node. */
  readonly links: readonly { readonly from: string | null; readonly to: string | null; readonly isCut: boolean }[];
  readonly fromMs: number;
  readonly untilMs: number | null;
}

/** A fault that has not ended. */
export interface FaultInForce {
  /** The number that `heal #2` takes. */
  readonly id: number;
  /** The id of the fault's latest `FaultMark`. */
  readonly markId: number;
  readonly statement: string;
  /** Null if the fault does not act on messages. */
  readonly hits: number | null;
  /** Null if the fault does not end by itself. */
  readonly endsAtMs: number | null;
}

export interface FaultsMessage {
  readonly type: "faults";
  /** Oldest first. */
  readonly faults: readonly FaultInForce[];
}

/** A time in which the dashboard has not observed the cluster. */
export interface ObservationGap {
  readonly fromMs: number;
  /** Null while the gap lasts. */
  readonly untilMs: number | null;
}

export interface GapsMessage {
  readonly type: "gaps";
  /** Oldest first. */
  readonly gaps: readonly ObservationGap[];
}

/** The measurements of about one second. A value is null if nothing was measured. */
export interface Sample {
  readonly type: "sample";
  /** This is `atMs` of the previous sample, unless nothing was measured between the two. */
  readonly fromMs: number;
  readonly atMs: number;
  readonly commitsPerSecond: number;
  readonly commit: MeanAndMax;
  readonly sync: MeanAndMax;
  readonly heartbeatGap: MeanAndMax;
  /** Entries waited during the whole second, and none was committed. */
  readonly isStalled: boolean;
}

export type MeanAndMax = readonly [meanMs: number, maxMs: number] | null;

export interface StoreMessage {
  readonly type: "store";
  /** The node whose store this is. */
  readonly node: string;
  readonly prefix: string;
  readonly store: StoreView;
}

/** The alarms of `graft status`, as its sentences. */
export interface AlarmsMessage {
  readonly type: "alarms";
  readonly alarms: readonly InBothLanguages[];
}

export interface JobsMessage {
  readonly type: "jobs";
  readonly filter: string;
  /** Null if no node has reported its jobs. */
  readonly view: JobsView | null;
}

export const STORY_STEPS = { election: 5, crash: 5, partition: 5, snapshot: 4, fencing: 5 } as const;
export type StoryName = keyof typeof STORY_STEPS;

export type PanelName = "logs" | "store" | "charts" | "events" | "jobs" | "faults";

/** What the page shows for one step of a story. The sentence has the key `story.<name>.<step>`. */
export interface Scene {
  readonly values: Readonly<Record<string, string | number>>;
  /** Replaces the step's sentence, if that would not be true. */
  readonly sentence?: "story.noCommit";
  /** The panel that the sentence is about. Without one, it is about the ring. */
  readonly panel?: PanelName;
  /** The filter of the Store tab during this step. */
  readonly prefix?: string;
  /** The interval to replay in slow motion. Without it, the page shows the present. */
  readonly replay?: readonly [fromMs: number, untilMs: number];
}

export interface StoryMessage {
  readonly type: "story";
  /** Null if no story is running. */
  readonly name: StoryName | null;
  /** Counts from 1. It is 0 while the story is being prepared. */
  readonly step: number;
  readonly scene: Scene | null;
  readonly isBusy: boolean;
  readonly failure: InBothLanguages | null;
}

type Spans = readonly { readonly text: string; readonly style: string }[];

/** A line of the event log. `spans` is in the language of the command. */
export interface EventLine {
  readonly type: "line";
  readonly spans: Spans;
  readonly translations?: InBothLanguages<Spans>;
}

/** The outcome of a command. */
export interface CommandAnswer {
  readonly type: "answer";
  readonly ok: boolean;
  readonly text: string;
}

export type PageMessage =
  | About
  | TraceUpdate
  | Leadership
  | FaultMark
  | FaultsMessage
  | GapsMessage
  | Sample
  | StoreMessage
  | AlarmsMessage
  | JobsMessage
  | StoryMessage
  | EventLine
  | CommandAnswer;

/**
 * How many bytes of UTF-8 each field of the page takes. A key and a value have the store's limits. A filter takes a
 * whole key, because the page reads a long value by filtering for its key.
 */
export const FIELD_BYTES_MAX = { key: 1024, value: 250 * 1024, filter: 1024, command: 8192 } as const;

/** Spells a site for a command, in which these two words would end the list of names. */
export const siteInCommand = (name: string): string => (name === "for" || name === "force" ? `"${name}"` : name);

/** The body of `POST /action`. */
export type PageAction =
  | { readonly type: "story"; readonly name: StoryName }
  | { readonly type: "next" | "endStory" }
  /** `language` is that of the answer. */
  | { readonly type: "put"; readonly key: string; readonly value: string; readonly language: Language }
  | { readonly type: "writes"; readonly isOn: boolean }
  | { readonly type: "namespace"; readonly name: string }
  | { readonly type: "jobs"; readonly filter: string }
  | { readonly type: "prefix"; readonly prefix: string };

/** How many leaderships, faults, gaps, samples and entries the server and the page each keep. */
export const KEPT = { leaderships: 64, faults: 128, gaps: 128, samples: 300, entries: 2000 } as const;

/** Sets a key of `map`, and deletes the oldest key if there are then more than `sizeMax`. */
export function setBounded<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, sizeMax: number): void {
  map.set(key, value);
  for (const oldest of map.keys()) {
    if (map.size <= sizeMax) return;
    map.delete(oldest);
  }
}
