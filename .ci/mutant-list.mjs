// Known bugs, each a few replacements of text in the sources. One that breaks nothing has no place here: of those that were
// tried, a TimeoutNow to an heir that lags only loses an election, a change of members before the leader has committed in its
// term is safe as long as it is joint, and a lease word that is not cleared at the step down runs no longer than it may. Two
// are left to unit tests, since the moment that they need is too short in a simulated world: what is executed again after one
// of two snapshots in a row was taken up (`test/lib/driver/apply/state-machine-host.test.ts`), and an answer to a former life's read
// (`test/lib/driver/clients.test.ts`). So is the former life of a reused log segment (`test/lib/storage`): its batches would have to
// end where those of the present life do.
// The text of a replacement must stand in its file (`npm run simulate -- --mutants --check`, and a test on every run).
const HELD = "    if (writes || !isDurable(turn.state, restsOn)) release.push(message);";
const releasedEarly = (type) => HELD.replace("if (", `if (message.body.type !== "${type}" && (`).replace("))", ")))");
const edit = (file, find, put) => ({ file, find, put });
const mutant = (name, what, ...edits) => ({ name, what, edits });

export const MUTANTS = [
  mutant(
    "vote-cleared",
    "who hears of a leader forgets its vote (graft)",
    edit(
      "src/lib/core/follower.ts",
      "  if (leader !== null) state.heardLeaderAtMs = turn.nowMs;",
      "  if (leader !== null) state.heardLeaderAtMs = turn.nowMs;\n" +
        "  if (leader !== null && state.votedFor !== null) { state.votedFor = null; turn.hardStateChanged = true; }",
    ),
    edit("src/lib/core/invariants.ts", '  must(kept, "oneVotePerTerm", state);\n', "  void kept;\n"),
    edit("src/lib/core/vote.ts", "  return knownLeader(state) === null;", "  return knownLeader !== null;"),
  ),
  mutant(
    "vote-before-sync",
    "a vote leaves before it is durable",
    edit("src/lib/core/turn.ts", HELD, releasedEarly("voteResponse")),
  ),
  mutant(
    "ack-before-sync",
    "entries are acknowledged before they are durable",
    edit("src/lib/core/turn.ts", HELD, releasedEarly("appendAck")),
  ),
  mutant(
    "vote-forgotten",
    "a restart keeps the term and forgets the vote",
    edit("src/lib/core/state.ts", "votedFor: options.hardState.votedFor,", "votedFor: null,"),
  ),
  mutant(
    "own-vote-early",
    "a candidate counts its own vote before it is durable",
    edit(
      "src/lib/core/candidate.ts",
      "    granted: new Set(),\n    refused: new Set(),\n    early",
      "    granted: new Set([state.self.id]),\n    refused: new Set(),\n    early",
    ),
    edit(
      "src/lib/core/invariants.ts",
      '  must(!votes.granted.has(self.id) || state.durableWriteId >= writeOfOwnVote, "ownVoteIsDurable", state);',
      "  void writeOfOwnVote;",
    ),
  ),
  mutant(
    "own-entry-early",
    "a leader counts its own copy before it is durable",
    edit("src/lib/core/replication.ts", "leader, log.durableIndex, (", "leader, lastPosition(log).index, ("),
  ),
  mutant(
    "old-term-commit",
    "entries of older terms are counted for commit (Figure 8)",
    edit(
      "src/lib/core/replication.ts",
      "reached <= state.commitIndex || termAt(log, reached) !== state.term",
      "reached <= state.commitIndex",
    ),
  ),
  mutant(
    "two-changes",
    "a change of members begins before the last is done",
    edit("src/lib/core/membership.ts", '  if (!isSettled(state)) return "changeUnderWay";\n', ""),
  ),
  mutant(
    "read-without-round",
    "a read is confirmed without asking a majority",
    edit(
      "src/lib/core/read-index.ts",
      "read.round !== null && read.round <= confirmed;",
      "read.index !== null && confirmed >= 0;",
    ),
  ),
  mutant(
    "read-by-older-round",
    "a read is confirmed by a round that was sent before it came",
    edit("src/lib/core/read-index.ts", "read.round ??= leader.round;", "read.round ??= leader.round - 1;"),
  ),
  mutant(
    "read-before-no-op",
    "a new leader reads before it has committed in its term",
    edit("src/lib/core/read-index.ts", "  if (state.commitIndex < leader.firstIndex) return;\n", ""),
  ),
  mutant(
    "verified-kept",
    "verifiedIndex outlives its term",
    edit("src/lib/core/follower.ts", "  state.verifiedIndex = 0;\n", ""),
  ),
  mutant(
    "commit-unverified",
    "a follower believes a commitIndex beyond what was verified",
    edit(
      "src/lib/core/append.ts",
      "Math.min(leaderCommit, turn.state.verifiedIndex)",
      "Math.min(leaderCommit, lastPosition(turn.state.log).index)",
    ),
  ),
  mutant(
    "shorter-log-wins",
    "a log that is one entry short gets the vote",
    edit("src/lib/core/log.ts", "return candidate.index >= own.index;", "return candidate.index >= own.index - 1;"),
  ),
  mutant(
    "longer-log-wins",
    "a longer log of an older term gets the vote",
    edit("src/lib/core/log.ts", "  if (candidate.term !== own.term) return candidate.term > own.term;\n", ""),
  ),
  mutant(
    "any-incarnation",
    "what a lost disk promised is expected of its successor",
    edit(
      "src/lib/core/step.ts",
      "  if (member !== undefined && sameMember(member, from)) return true;",
      "  if (member !== undefined) return true;",
    ),
    edit(
      "src/lib/core/state.ts",
      "progress !== undefined && sameMember(progress.member, member) ? progress : undefined",
      "progress",
    ),
    edit(
      "src/lib/core/quorum.ts",
      "side.some((voter) => sameMember(voter, member))",
      "side.some((voter) => voter.id === member.id)",
    ),
    edit("src/lib/core/vote.ts", "known === undefined || sameMember(known, state.self)", "true"),
  ),
  mutant(
    "session-not-restored",
    "a snapshot's sessions are dropped",
    edit(
      "src/lib/driver/apply/sessions.ts",
      "    this.#sessions = sessions;",
      "    this.#sessions = new Map(); void sessions;",
    ),
  ),
  mutant(
    "no-sessions",
    "a retry is executed again",
    edit("src/lib/driver/apply/sessions.ts", "sequence <= session.sequence", "sequence < session.sequence"),
  ),
  mutant(
    "stale-disk-answer",
    "an answer of the disk counts for entries written over since",
    edit(
      "src/lib/core/log.ts",
      "last.index > log.durableIndex && termAt(log, last.index) === last.term",
      "last.index > log.durableIndex && last.index <= lastPosition(log).index",
    ),
    edit("src/lib/core/log.ts", "  dropFromWrites(log, index);\n", ""),
  ),
  mutant(
    "snapshot-wrong-term",
    "a snapshot says the leader's term for that of its last entry",
    edit("src/lib/core/snapshot.ts", "? null : { index, term };", "? null : { index, term: state.term };"),
  ),
  mutant(
    "no-prev-check",
    "entries are taken whatever stands before them",
    edit(
      "src/lib/core/append.ts",
      "if (!matches(state, request.prev))",
      "if (request.prev.index > lastPosition(state.log).index)",
    ),
  ),
  mutant(
    "no-truncation",
    "a conflicting end of the log stays",
    edit("src/lib/core/append.ts", "truncateFrom(state.log, first.index);", "return;"),
  ),
  mutant(
    "restart-lost",
    "the log is not told that a snapshot took its place",
    edit("src/lib/core/snapshot.ts", "    turn.restartFrom = last;\n", ""),
  ),
  mutant(
    "small-majority",
    "half of the voters are a majority",
    edit("src/lib/core/quorum.ts", "Math.floor(voters / 2) + 1", "Math.ceil(voters / 2)"),
  ),
  mutant(
    "false-refusal",
    "what may yet commit is said not to be executed",
    edit(
      "src/lib/driver/requests/pending-proposals.ts",
      'failure("UNCERTAIN", "the lead was lost before the outcome was known: it may yet commit", true,',
      'failure("NOT_LEADER", "the lead was lost", false,',
    ),
  ),
  mutant(
    "answer-by-index",
    "who lost the lead waits on, and takes another leader's entry at the same index for its own",
    edit("src/lib/driver/requests/pending-proposals.ts", "accepted.term === term ? response : OVERRULED", "response"),
    edit("src/lib/driver/requests/pending-proposals.ts", "of this.#accepted.takeAll())", "of [])"),
  ),
  mutant(
    "read-too-early",
    "a read is served an entry before its index is applied",
    edit(
      "src/lib/driver/requests/pending-proposals.ts",
      "if (read.index <= this.#appliedIndex) read.serve();",
      "if (read.index <= this.#appliedIndex + 1) read.serve();",
    ),
  ),
  mutant(
    "snapshot-goes-back",
    "an older snapshot takes the place of a newer one",
    edit(
      "src/lib/driver/snapshots/snapshot-manager.ts",
      "      if (latest !== null && latest.last.index > piece.last.index) return;\n",
      "",
    ),
  ),
  mutant(
    "lease-despite-early-vote",
    "a leader elected with an early vote takes a lease at once",
    edit("src/lib/core/lease.ts", "return withEarlyVote ? nowMs", "return withEarlyVote && leaseMs < 0 ? nowMs"),
  ),
  mutant(
    "restart-forgets-acks",
    "a restarted voter believes that it has acknowledged nobody",
    edit("src/lib/core/lease.ts", "state.lastAckAtMs = nowMs;", "state.lastAckAtMs = Number.NEGATIVE_INFINITY;"),
  ),
  mutant(
    "lease-from-arrival",
    "a lease runs from when its acknowledgement arrives",
    edit(
      "src/lib/core/lease.ts",
      "const untilMs = sentAtMs + leaseMs - marginMs;",
      "const untilMs = state.lastAckAtMs + leaseMs - marginMs;",
    ),
  ),
  mutant(
    "lease-without-margin",
    "a lease runs to its very end, whatever the clocks",
    edit("src/lib/core/types.ts", "=> 2 * DRIFT_MAX * leaseMs;", "=> 0 * DRIFT_MAX * leaseMs;"),
  ),
  mutant(
    "sleep-unnoticed",
    "what was sent before the machine slept renews the lease",
    edit("src/lib/core/lease.ts", "  state.role.rounds.length = 0;\n  state.role.lease = null;", ""),
  ),
  mutant(
    "no-fsync",
    "the disk is never asked to sync",
    edit("src/lab/simulator/disk.ts", "        await file.sync();\n", ""),
  ),
  mutant(
    "old-majority-only",
    "while members change, the old voters alone decide",
    edit(
      "src/lib/core/quorum.ts",
      "outgoing.length === 0 ? [voters] : [voters, outgoing];",
      "outgoing.length === 0 ? [voters] : [outgoing];",
    ),
  ),
  mutant(
    "new-majority-only",
    "while members change, the new voters alone decide",
    edit(
      "src/lib/core/quorum.ts",
      "outgoing.length === 0 ? [voters] : [voters, outgoing];",
      "outgoing.length === 0 ? [voters] : [voters];",
    ),
  ),
  mutant(
    "single-change-too-soon",
    "members change one at a time, without a joint configuration, before the leader has committed in its term (Ongaro, 2015)",
    edit("src/lib/core/membership.ts", '  if (state.commitIndex < leader.firstIndex) return "noOwnCommitYet";\n', ""),
    edit(
      "src/lib/core/membership.ts",
      "outgoing: same ? [] : before.voters, learners",
      "outgoing: same ? [] : [], learners",
    ),
  ),
  mutant(
    "learner-counted",
    "learners are counted with the voters",
    edit(
      "src/lib/core/quorum.ts",
      "const sides = ({ voters, outgoing }: Configuration)",
      "const sides = ({ voters, outgoing, learners }: Configuration)",
    ),
    edit(
      "src/lib/core/quorum.ts",
      "outgoing.length === 0 ? [voters] : [voters, outgoing];",
      "outgoing.length === 0 ? [[...voters, ...learners]] : [[...voters, ...learners], outgoing];",
    ),
  ),
  mutant(
    "anonymous-votes",
    "two copies of one vote are two votes (graft)",
    edit(
      "src/lib/core/candidate.ts",
      "  if (granted) role.refused.delete(id);\n",
      "  if (granted) role.refused.delete(id);\n" +
        "  const more = configurationIn(turn.state).voters.find((voter) => !role.granted.has(voter.id));\n" +
        "  if (granted && role.granted.has(id) && more !== undefined) role.granted.add(more.id);\n",
    ),
  ),
  mutant(
    "close-forgets",
    "closing in order clears the vote (graft)",
    edit(
      "src/lib/driver/driver.ts",
      "    await closed(transport);\n",
      "    const { term } = this.#parts.state;\n" +
        "    const gone = { formation: null, hardState: { term, votedFor: null }, entries: [], restartFrom: null };\n" +
        "    await new Promise<void>((resolve) => { try { storage.append(gone, () => resolve()); } catch { resolve(); } });\n" +
        "    await closed(transport);\n",
    ),
  ),
  mutant(
    "leader-for-ever",
    "a leader that is cut off leads on (graft)",
    edit(
      "src/lib/core/leader.ts",
      "  if (nowMs - quorumContactMs(state, leader, nowMs) > state.timing.electionTimeoutMaxMs)\n",
      "  if (nowMs < 0)\n",
    ),
  ),
  mutant(
    "late-append-truncates",
    "an AppendEntries that is late cuts off what came after it",
    edit(
      "src/lib/core/append.ts",
      "  state.verifiedIndex = Math.max(state.verifiedIndex, lastIndex);\n",
      "  if (lastPosition(state.log).index > lastIndex && state.commitIndex <= lastIndex) truncateFrom(state.log, lastIndex + 1);\n" +
        "  state.verifiedIndex = Math.max(state.verifiedIndex, lastIndex);\n",
    ),
  ),
  mutant(
    "old-leader-obeyed",
    "entries of a leader of an older term are taken",
    edit(
      "src/lib/core/step.ts",
      "if (message.term < state.term) return",
      'if (message.term < state.term && message.body.type !== "appendEntries") return',
    ),
  ),
  mutant(
    "refusal-hides-term",
    "a refused PreVote does not tell its asker of the newer term",
    edit(
      "src/lib/core/step.ts",
      'message.body.type === "preVoteResponse" && message.term <= state.term',
      'message.body.type === "preVoteResponse"',
    ),
  ),
  mutant(
    "install-keeps-suffix",
    "the log behind an installed snapshot stays, though it conflicts",
    edit(
      "src/lib/core/log.ts",
      "  log.base = base;\n  log.entries = [];\n",
      "  log.entries = log.entries.slice(Math.max(0, base.index - log.base.index));\n  log.base = base;\n",
    ),
  ),
  mutant(
    "loss-unnoticed",
    "a batch that was lost is never sent again",
    edit(
      "src/lib/core/replication.ts",
      "  if (ack.verifiedIndex >= lastSent) return takeForAnswer(progress, ack);",
      "  if (lastSent >= 0) return takeForAnswer(progress, ack);",
    ),
  ),
  mutant(
    "own-early-vote-unmarked",
    "a candidate that has just acknowledged a leader takes no account of it",
    edit(
      "src/lib/core/candidate.ts",
      "early: new Set(isEarly(state, turn.nowMs) ? [state.self.id] : []),",
      "early: new Set(isEarly(state, -1) ? [] : []),",
    ),
  ),
  mutant(
    "first-term-kept",
    "of two terms in one write the first is kept",
    edit("src/lib/driver/persist.ts", "last = waiting.hardState ?? last", "last ??= waiting.hardState"),
  ),
  mutant(
    "full-disk-acknowledges",
    "what found no room on the disk is acknowledged",
    edit(
      "src/lib/driver/persist.ts",
      'body.type === "appendAck" || (body.type',
      'body.type === "timeoutNow" || (body.type',
    ),
  ),
  mutant(
    "torn-write-read",
    "the log's checksums are not looked at",
    edit(
      "src/lib/storage/segment.ts",
      "  if (crc32(segment.subarray(position + 8, end)) !== segment.readUInt32LE(position + 4)) return null;\n",
      "",
    ),
  ),
  mutant(
    "name-not-synced",
    "the folder is not synced after a snapshot has got its name",
    edit("src/lib/storage/snapshots.ts", "    await this.#fileSystem.syncFolder(this.#folder);\n", ""),
  ),
  mutant(
    "hint-believed",
    "who is told that its leader is gone takes its lease for over",
    edit(
      "src/lib/core/hint.ts",
      "  role.isLeaderGone = true;\n",
      "  role.isLeaderGone = true;\n  state.lastAckAtMs = Number.NEGATIVE_INFINITY;\n",
    ),
  ),
  mutant(
    "client-id-from-index",
    "a client's id follows from a log index, which a restore repeats",
    edit(
      "src/lib/driver/requests/admission.ts",
      "return this.#register(request, respond);",
      "return this.#askToExecute(request, clientIds.withOffset(respond));",
    ),
  ),
];
