/**
 * The five guided stories. Each acts on the real cluster and yields one scene for each sentence in the page's catalog.
 * The reader's next click resumes the story, and ending it early runs its `finally` block.
 */
import { hasCode } from "../../lib/client/calls/store-access.ts";
import type { TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import { TRAILING_ENTRIES } from "../../lib/raft/core/state.ts";
import { storeCommands } from "../../lib/wire/store-codec.ts";
import { formatOutage } from "./outage.ts";
import { PausableClient } from "./pausable-client.ts";
import type { Scene, StoryName } from "./protocol.ts";
import { StoryFailure, type StoryTools } from "./story-tools.ts";

type Story = (tools: StoryTools) => AsyncGenerator<Scene, void>;

/** The keys that the stories write begin with this. */
export const STORY_KEYS_PREFIX = "demo/";

/** Returns whether a story only replays the past, so that it stays true whatever happens to the cluster. */
export const isRecording = (name: StoryName): boolean => name === "election";

/** One of these nodes can fail without stopping the cluster. */
const NODES_MIN = 3;

const live = (values: Scene["values"]): Scene => ({ values, panel: "logs" });

/** A story that shows the store has a prefix of its own, so that no other keys push its keys out of sight. */
const inStore = (values: Scene["values"], prefix: string): Scene => ({ values, panel: "store", prefix });

const replay = (values: Scene["values"], fromMs: number, untilMs: number): Scene => ({
  values,
  replay: [fromMs, untilMs],
});

const majorityOf = (size: number): number => Math.floor(size / 2) + 1;

async function* election(tools: StoryTools): AsyncGenerator<Scene, void> {
  const hasAllRecords = (): boolean => !tools.feed.history.nodesAt(tools.nowMs()).some(({ isStarting }) => isStarting);
  const first = await tools.until(() => hasAllRecords() && tools.feed.leaderships[0]);
  const moments = tools.feed.history.election(first);
  if (moments === null) throw new StoryFailure("story.failed.notRecorded");
  const { startMs, preVoteMs, candidateMs, wonMs } = moments;
  const size = tools.feed.history.nodesAt(wonMs).length;
  const values = { leader: first.leader, term: first.term, size, majority: majorityOf(size) };
  const quietMs = tools.feed.history.beforeFirstCampaign(moments);
  yield replay(values, quietMs, quietMs);
  yield replay(values, Math.max(quietMs, startMs), preVoteMs);
  yield replay(values, preVoteMs, candidateMs);
  yield replay(values, candidateMs, wonMs);
  // The commit may have happened while the reader was at the earlier steps.
  const commit = tools.feed.leaderships[0]?.firstCommit;
  if (commit?.isDone) yield replay(values, wonMs, commit.atMs);
  else yield { ...replay(values, wonMs, wonMs), sentence: "story.noCommit" };
}

async function* crash(tools: StoryTools): AsyncGenerator<Scene, void> {
  const { leader: old, term: oldTerm } = await tools.healthy(NODES_MIN);
  yield { values: { old, oldTerm } };
  try {
    await tools.inject({ type: "crash", nodes: [old] });
    const next = await tools.electionAfter(oldTerm);
    const { leader, term, startMs, candidateMs, wonMs, endMs } = next;
    const majority = majorityOf(tools.cluster.nodeIds.length);
    const values = { old, leader, term, majority, outage: formatOutage(next) };
    yield replay(values, startMs, candidateMs);
    yield replay(values, candidateMs, wonMs);
    yield replay(values, wonMs, endMs);
    await tools.endFault();
    await tools.caughtUp(old);
    yield live(values);
  } finally {
    await tools.endFault();
  }
}

const PARTITION_PREFIX = `${STORY_KEYS_PREFIX}partition/`;

const putCommand = (key: string): Uint8Array =>
  storeCommands.encode({ transaction: { writes: [{ key, value: Buffer.from("lost") }] } });

/** Returns the first record of `node` since `fromMs` that passes `check`. */
const firstRecord = (tools: StoryTools, node: string, fromMs: number, check: (record: TraceRecord) => boolean) =>
  tools.until(() =>
    tools.feed.history.between(fromMs, tools.nowMs()).find((record) => record.node === node && check(record)),
  );

async function* partition(tools: StoryTools): AsyncGenerator<Scene, void> {
  const { leader: old, term: oldTerm } = await tools.healthy(NODES_MIN);
  const { kv } = await tools.client();
  await kv.put(`${PARTITION_PREFIX}start`, "kept");
  await tools.caughtUp(old);
  yield live({ old });
  try {
    await tools.inject({ type: "isolate", nodes: [old] });
    // These writes go to the old leader only. An ordinary client would repeat them at the new leader.
    const lost = ["p", "q", "r"].map((key) =>
      tools.cluster.node(old).submitToStore(putCommand(PARTITION_PREFIX + key)),
    );
    await Promise.all(lost);
    const { leader, term } = await tools.electionAfter(oldTerm);
    const values = { old, oldTerm, leader, term };
    yield live(values);
    for (const key of ["x", "y"]) await kv.put(PARTITION_PREFIX + key, "kept");
    yield live(values);
    const healedMs = tools.nowMs();
    await tools.endFault();
    const { commit } = await tools.until(() => tools.view(leader));
    const repaired = await firstRecord(tools, old, healedMs, ({ view }) => (view?.commit ?? 0) >= commit);
    yield { ...replay(values, healedMs, repaired.atMs), panel: "logs" };
    yield inStore(values, PARTITION_PREFIX);
  } finally {
    await tools.endFault();
  }
}

/** A node keeps TRAILING_ENTRIES behind its snapshot, so a follower must miss more than that. */
const MISSED_WRITES = TRAILING_ENTRIES + 200;
const WRITES_AT_ONCE = 200;

async function* snapshot(tools: StoryTools): AsyncGenerator<Scene, void> {
  const { cluster } = tools;
  const { leader } = await tools.healthy(NODES_MIN);
  const node = cluster.nodeIds.findLast((id) => id !== leader) ?? leader;
  const { last } = await tools.caughtUp(node);
  try {
    await tools.inject({ type: "crash", nodes: [node] });
    yield live({ node, last });
    const { kv } = await tools.client();
    for (let done = 0; done < MISSED_WRITES; done += WRITES_AT_ONCE) {
      tools.signal.throwIfAborted();
      const length = Math.min(WRITES_AT_ONCE, MISSED_WRITES - done);
      await Promise.all(Array.from({ length }, (_, at) => kv.put("demo/n", String(done + at + 1))));
    }
    yield live({ node, count: MISSED_WRITES });
    const others = cluster.nodeIds.filter((id) => id !== node);
    for (const id of others) await tools.caughtUp(id).then(() => cluster.node(id).takeSnapshot());
    const missedFrom = (await tools.until(() => tools.view(leader))).last - MISSED_WRITES;
    await tools.until(() => others.every((id) => (tools.view(id)?.base ?? 0) > missedFrom));
    yield live({ node, base: tools.view(leader)?.base ?? 0 });
    const healedMs = tools.nowMs();
    await tools.endFault();
    const started = await firstRecord(tools, node, healedMs, ({ view }) => view?.connected === true);
    const installed = await firstRecord(tools, node, healedMs, ({ view }) => (view?.applied ?? 0) > missedFrom);
    yield replay({ node, leader: await cluster.waitForLeader() }, started.atMs, installed.atMs);
  } finally {
    await tools.endFault();
  }
}

const FENCING_PREFIX = `${STORY_KEYS_PREFIX}fencing/`;
const LOCK = `${FENCING_PREFIX}printer`;
const KEY = `${FENCING_PREFIX}page`;
const TTL_MS = 5000;

async function* fencing(tools: StoryTools): AsyncGenerator<Scene, void> {
  await tools.healthy(1);
  const clients: PausableClient[] = [];
  const open = async (name: string): Promise<PausableClient> => {
    const client = await PausableClient.connect(tools.cluster, name);
    clients.push(client);
    await client.takeLease(TTL_MS);
    return client;
  };
  try {
    const alice = await open("alice");
    await alice.request(LOCK);
    const first = await tools.until(() => alice.token());
    await alice.put(KEY, "alice");
    yield inStore({ first }, FENCING_PREFIX);
    const bob = await open("bob");
    await bob.request(LOCK);
    yield inStore({}, FENCING_PREFIX);
    alice.pause();
    yield inStore({ seconds: TTL_MS / 1000 }, FENCING_PREFIX);
    const second = await tools.until(() => bob.token());
    await bob.put(KEY, "bob");
    yield inStore({ first, second }, FENCING_PREFIX);
    const error = await alice.put(KEY, "alice").then(
      () => new Error("the cluster accepted a write with an old fencing token"),
      (refusal: unknown) => refusal,
    );
    if (!hasCode(error, "LOCK_LOST")) throw error;
    yield inStore({ first, second }, FENCING_PREFIX);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

export const STORIES: Readonly<Record<StoryName, Story>> = { election, crash, partition, snapshot, fencing };
