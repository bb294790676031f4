/** Builds the views of a node's state, log and store that the dashboard shows. It runs only on request. */
import { isUtf8 } from "node:buffer";
import { JOBS_PREFIX } from "../../../client/jobs/records.ts";
import type { Clock } from "../../../platform/clock.ts";
import type { Entry } from "../../../raft/core/entry.ts";
import { type Log, lastPosition, termAt } from "../../../raft/core/log.ts";
import { isVoter } from "../../../raft/core/quorum.ts";
import { configurationIn, knownLeader, type ServerState } from "../../../raft/core/state.ts";
import { decodeEnvelope } from "../../../service/apply/envelope.ts";
import { isKvFormat } from "../../../service/ports/store.ts";
import { type ByteString, byteStringOf, textOf } from "../../../store/keys/bytes.ts";
import { decodeCommand } from "../../../store/keys/format.ts";
import type { StoredLease } from "../../../store/leases.ts";
import type { Lock } from "../../../store/lock.ts";
import type { Namespace } from "../../../store/namespaces.ts";
import type { Store } from "../../../store/store.ts";
import { extendedCommands, LockKind } from "../../../wire/store-codec.ts";
import type { EntryView, LockView, NodeView, StoreView, ValuePreview, Viewer } from "./views.ts";

export interface ViewerDeps {
  readonly state: ServerState;
  readonly store: Store;
  readonly clock: Pick<Clock, "nowMs">;
  /** Returns when the leader will end a client's lease, or null if this node does not lead. */
  readonly leaseDeadlineMs: (lease: StoredLease, namespace: Namespace) => number | null;
}

const TERMS_MAX = 6;
const ENTRIES_MAX = 16;
const KEYS_MAX = 50;
/** The limit for locks and for leases. */
const ROWS_MAX = 20;
const CLAIMS_MAX = 5;
const TEXT_LENGTH_MAX = 120;
/** The limit for the one value that the user reads. It is sent three times a second. */
const OPEN_VALUE_LENGTH_MAX = 32_768;

export const createViewer = (deps: ViewerDeps): Viewer => ({
  view: () => viewOf(deps.state, deps.clock.nowMs()),
  entries: () => deps.state.log.entries.slice(-ENTRIES_MAX).map(entryView),
  store: (prefix, namespace = "") => storeView(deps, prefix, namespace),
});

function viewOf(state: ServerState, nowMs: number): NodeView {
  const { role, log, lease } = state;
  const deadlineMs = "electionDeadlineMs" in role ? role.electionDeadlineMs : Number.POSITIVE_INFINITY;
  const hasLease = lease !== null && lease.fromMs <= nowMs && nowMs < lease.untilMs;
  return {
    role: role.name,
    term: state.term,
    votedFor: state.votedFor?.id ?? null,
    leader: knownLeader(state)?.id ?? null,
    votes: "granted" in role ? [...role.granted] : [],
    connected: state.connected,
    isVoter: isVoter(configurationIn(state), state.self),
    timerMs: Number.isFinite(deadlineMs) ? Math.max(0, Math.round(deadlineMs - nowMs)) : null,
    leaseMs: hasLease ? Math.round(lease.untilMs - nowMs) : null,
    fullLeaseMs: configurationIn(state).leaseMs,
    base: log.base.index,
    last: lastPosition(log).index,
    commit: state.commitIndex,
    applied: state.appliedIndex,
    terms: termsOf(log),
  };
}

/** Terms never decrease along a log, so a binary search finds the first entry of each. */
function termsOf(log: Log): NodeView["terms"] {
  const terms: [number, number][] = [];
  const first = Math.max(1, log.base.index);
  for (let end = lastPosition(log).index; end >= first && terms.length < TERMS_MAX; ) {
    const term = termAt(log, end) ?? 0;
    let low = first;
    for (let high = end; low < high; ) {
      const middle = Math.floor((low + high) / 2);
      if (termAt(log, middle) === term) high = middle;
      else low = middle + 1;
    }
    terms.unshift([low, term]);
    end = low - 1;
  }
  return terms;
}

const clipped = (text: string, lengthMax = TEXT_LENGTH_MAX): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax).replace(/[\ud800-\udbff]$/, "")}…` : text;

function entryView(entry: Entry): EntryView {
  const [kind, name = ""] = describe(entry);
  return { index: entry.index, term: entry.term, kind, name: clipped(name) };
}

type Description = readonly [kind: EntryView["kind"], name?: string];

function describe(entry: Entry): Description {
  if (entry.type !== "command") return [entry.type === "noOp" ? "noOp" : "members"];
  const envelope = decodeEnvelope(entry.command);
  if (envelope === null || envelope.type === "logged") return ["command"];
  if (envelope.type === "outcome" || envelope.type === "outcomePart") return ["command"];
  if (envelope.type !== "propose") return [envelope.type === "register" ? "session" : "expiry"];
  const { command, pipelining } = envelope;
  if (!isKvFormat(command))
    return (pipelining?.target ?? "machine") === "machine" ? ["command"] : describeStoreCommand(command);
  const decoded = decodeCommand(command);
  if (decoded === null) return ["command"];
  return [decoded.type === "put" || decoded.type === "cas" ? "put" : "delete", textOf(decoded.key)];
}

function describeStoreCommand(bytes: Uint8Array): Description {
  const command = extendedCommands.decode(bytes);
  const write = command?.transaction?.writes[0];
  if (write) return [write.remove ? "delete" : "put", write.key];
  if (command?.increment) return ["put", command.increment.key];
  if (command?.deletePrefix) return ["delete", `${command.deletePrefix.prefix}*`];
  if (command?.grantLease) return ["lease", command.grantLease.client];
  if (command?.acquire) return ["acquire", command.acquire.name];
  if (command?.acquireLocks) return ["acquire", command.acquireLocks.names.join(", ")];
  return [command?.release || command?.revokeLease ? "release" : "command"];
}

function firstOf<Item>(items: Iterable<Item>, count: number): Item[] {
  const first: Item[] = [];
  for (const item of items) if (first.push(item) === count) break;
  return first;
}

/** Lists the records of jobs last. They sort before small letters, and would leave no room for the user's keys. */
function firstKeys(keys: Namespace["state"]["keys"], prefix: ByteString) {
  const listAfter = (after: string) => keys.list({ prefix, after, limit: KEYS_MAX, withValues: false }).items;
  // Keys are UTF-8, so none has the byte 0xff.
  const before = listAfter("").filter(({ key }) => key < JOBS_PREFIX);
  const after = listAfter(`${JOBS_PREFIX}\xff`);
  const ofJobs = listAfter(before.at(-1)?.key ?? "").filter(({ key }) => key.startsWith(JOBS_PREFIX));
  return [...before, ...after, ...ofJobs].slice(0, KEYS_MAX);
}

function storeView(
  { store: { namespaces }, clock, leaseDeadlineMs }: ViewerDeps,
  prefix: string,
  wanted: string,
): StoreView {
  const namespace = namespaces.get(wanted) ?? namespaces.default;
  const { name, state } = namespace;
  const all = namespaces
    .all()
    .map((each) => each.name)
    .sort();
  const start = byteStringOf(prefix);
  const locksFrom = (first: ByteString): Lock[] => firstOf(state.queues.from(LockKind.LOCK, first), ROWS_MAX + 1);
  const chosen = prefix === "" ? [] : locksFrom(start).filter((lock) => lock.name.startsWith(start));
  const claims = chosen.flatMap(({ holders, waiters }) => [holders, waiters].flatMap((of) => firstOf(of, CLAIMS_MAX)));
  const locks = [...new Set([...chosen, ...locksFrom("")])];
  const leases = [...new Set([...claims.map(({ lease }) => lease), ...firstOf(state.leases.all(), ROWS_MAX + 1)])];
  return {
    ...(all.length > 1 && { namespace: { name, bytes: state.bytes, quotaBytes: state.limits.storeBytes, all } }),
    keyCount: state.keys.size,
    keys: firstKeys(state.keys, start).map(({ key, revision }) => {
      const value = state.keys.get(key)?.value ?? new Uint8Array();
      const preview = previewOf(value, key === start ? OPEN_VALUE_LENGTH_MAX : TEXT_LENGTH_MAX);
      return { key: textOf(key), ...preview, bytes: value.length, revision };
    }),
    locks: locks.slice(0, ROWS_MAX).map(lockView),
    leases: leases.slice(0, ROWS_MAX).map((lease) => {
      const deadlineMs = leaseDeadlineMs(lease, namespace);
      const leftMs = deadlineMs === null ? null : Math.max(0, Math.round(deadlineMs - clock.nowMs()));
      return { client: clipped(lease.client), ttlMs: lease.ttlMs, leftMs };
    }),
    hasMore: Math.max(locks.length, leases.length) > ROWS_MAX,
  };
}

/** A character has at most four bytes, so one that is cut in half lies beyond the part that is shown. */
function previewOf(value: Uint8Array, lengthMax: number): ValuePreview {
  if (!isUtf8(value)) return { text: null };
  const text = Buffer.from(value.subarray(0, 4 * lengthMax + 4)).toString();
  return { text: clipped(text, lengthMax), isCut: text.length > lengthMax };
}

const lockView = ({ kind, name, holders, waiters }: Lock): LockView => ({
  kind: kind === LockKind.LOCK ? "lock" : kind === LockKind.ELECTION ? "election" : "once",
  name: clipped(textOf(name)),
  holders: firstOf(holders, CLAIMS_MAX).map(({ lease, token }) => ({ client: clipped(lease.client), token })),
  waiters: firstOf(waiters, CLAIMS_MAX).map(({ lease }) => clipped(lease.client)),
  holderCount: holders.size,
  waiterCount: waiters.size,
});
