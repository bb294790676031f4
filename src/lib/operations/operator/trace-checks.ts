/** Checks the parts of a node's trace that arrives over NATS. */

import type { Timing } from "../../raft/core/types.ts";
import { isCount } from "../../wire/counts.ts";
import {
  isFlag,
  isKnownOrLater,
  isNumber,
  isText,
  type JsonShape,
  listOf,
  oneOf,
  optional,
  orNull,
  shaped,
} from "../../wire/json-checks.ts";
import { isName } from "../../wire/names.ts";
import type { NodeTrace } from "../diagnostics/trace/node-tracer.ts";
import type { Durations, Measurements } from "../diagnostics/trace/sampling.ts";
import type {
  EntryView,
  KeyView,
  LeaseView,
  LockView,
  MessageView,
  NamespaceView,
  NodeView,
  StoreView,
  TraceRecord,
} from "../diagnostics/trace/views.ts";

const isPair = (value: unknown): value is readonly [number, number] =>
  Array.isArray(value) && value.length === 2 && value.every(isCount);

const isNodeView = shaped<NodeView>({
  role: isKnownOrLater,
  term: isCount,
  votedFor: orNull(isName),
  leader: orNull(isName),
  votes: listOf(isName),
  connected: isFlag,
  isVoter: isFlag,
  timerMs: orNull(isNumber),
  leaseMs: orNull(isNumber),
  fullLeaseMs: isNumber,
  base: isCount,
  last: isCount,
  commit: isCount,
  applied: isCount,
  terms: listOf(isPair),
});

const isMessageView = shaped<MessageView>({
  kind: isKnownOrLater,
  from: isName,
  to: orNull(isName),
  term: isCount,
  index: isCount,
  count: optional(isCount),
  ok: optional(isFlag),
});

const isTraceRecord = shaped<TraceRecord>({
  atMs: isNumber,
  node: isName,
  view: optional(isNodeView),
  sent: optional(isMessageView),
  received: optional(isMessageView),
  status: optional(oneOf("down", "removed")),
  isKey: optional(oneOf(true)),
});

const isLockView = shaped<LockView>({
  kind: isKnownOrLater,
  name: isText,
  holders: listOf(shaped<LockView["holders"][number]>({ client: isText, token: isCount })),
  waiters: listOf(isText),
  holderCount: isCount,
  waiterCount: isCount,
});

const KEY_FIELDS = { key: isText, bytes: isCount, revision: isCount };
const isKeyWithText = shaped<KeyView & { text: string }>({ ...KEY_FIELDS, text: isText, isCut: isFlag });
const isKeyWithoutText = shaped<KeyView & { text: null }>({ ...KEY_FIELDS, text: (text) => text === null });

const isKeyView = (value: unknown): value is KeyView => isKeyWithText(value) || isKeyWithoutText(value);

const isStoreView = shaped<StoreView>({
  namespace: optional(
    shaped<NamespaceView>({ name: isName, bytes: isNumber, quotaBytes: isNumber, all: listOf(isName) }),
  ),
  keyCount: isCount,
  keys: listOf(isKeyView),
  locks: listOf(isLockView),
  leases: listOf(shaped<LeaseView>({ client: isText, ttlMs: isNumber, leftMs: orNull(isNumber) })),
  hasMore: isFlag,
});

const isDurations = shaped<Durations>({ count: isCount, sumMs: isNumber, maxMs: isNumber });

export const NODE_TRACE: JsonShape<NodeTrace> = {
  records: listOf(isTraceRecord),
  entries: listOf(shaped<EntryView>({ index: isCount, term: isCount, kind: isKnownOrLater, name: isText })),
  measurements: shaped<Measurements>({ commit: isDurations, sync: isDurations, heartbeatGap: isDurations }),
  store: orNull(isStoreView),
};

export const isTiming = shaped<Timing>({
  electionTimeoutMinMs: isNumber,
  electionTimeoutMaxMs: isNumber,
  heartbeatMs: isNumber,
  earlyStartStepMs: isNumber,
});
