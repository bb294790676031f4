/**
 * The codec of protocol `graft`. Each of the three messages of graft.proto has its own subject and no envelope.
 *
 * Invariant: `decodeElection` never throws. It bounds the bytes before decoding, validates every field, and returns no
 * view of its input. A name must be a single subject token, because responses go to a subject that contains it.
 *
 * Any publisher could send the highest possible term, after which no election could be held. A node therefore ignores
 * terms above `lastTermAt`. That limit rises faster than elections use up terms, so a higher term soon becomes
 * available. Go nodes accept any term up to 2^64 - 1, and our nodes do not follow them beyond the limit.
 */
import type { Term } from "../../raft/core/types.ts";
import { boundsProblem } from "../../wire/bounds.ts";
import type { DecodeProblem } from "../../wire/codec-types.ts";
import { checkedCount, isCount } from "../../wire/counts.ts";
import { checkedName, isName } from "../../wire/names.ts";
import { bytesFrom, copyOf } from "../../wire/protobuf.ts";
import { GoHeartbeat, GoVoteRequest, GoVoteResponse } from "../../wire/schema.ts";
import { GO_HEARTBEAT, GO_VOTE_REQUEST, GO_VOTE_RESPONSE, type Shape } from "../../wire/shapes.ts";
import type { ElectionMessage } from "./ports.ts";

/** A NATS server with default settings accepts messages of this size. */
export const ELECTION_BYTES_MAX = 1024 * 1024 - 4096;
export const TERM_MAX = 2 ** 52;
/**
 * This allows one election a second for 130 years. Lower terms are valid at any wall time, because a host's clock may
 * not be set yet.
 */
const TERMS_UNDATED = 2 ** 32;

/**
 * Returns the highest valid term at `wallMs`, the ms since 1970. No cluster has held an election in each of those ms.
 */
export const lastTermAt = (wallMs: number): Term => Math.min(Math.max(wallMs, TERMS_UNDATED), TERM_MAX);

type Kind = ElectionMessage["type"];

export type DecodedElection =
  | { readonly ok: true; readonly message: ElectionMessage }
  | { readonly ok: false; readonly problem: DecodeProblem };

/** @throws TypeError or RangeError if a name or term is invalid, or the position is too large. */
export function encodeElection(message: ElectionMessage): Uint8Array {
  const bytes = encoded(message);
  if (bytes.length > ELECTION_BYTES_MAX)
    throw new RangeError(`the message has ${bytes.length} bytes, but the limit is ${ELECTION_BYTES_MAX}`);
  return bytes;
}

function encoded(message: ElectionMessage): Uint8Array {
  const Term = checkedCount(message.term, "term");
  switch (message.type) {
    case "voteRequest": {
      const Candidate = checkedName(message.candidate, "candidate");
      return GoVoteRequest.encode({ Term, Candidate, CurrentState: message.position }).finish();
    }
    case "voteResponse": {
      const voter = message.voter === null ? "" : checkedName(message.voter, "voter");
      return GoVoteResponse.encode({ Term, Granted: message.granted, voter }).finish();
    }
    case "heartbeat":
      return GoHeartbeat.encode({ Term, Leader: checkedName(message.leader, "leader") }).finish();
  }
}

/**
 * `subjectCandidate` is the candidate named in a vote's subject; the vote itself does not name one. A term above
 * `lastTerm` is out of range.
 */
export function decodeElection(
  kind: Kind,
  bytes: Uint8Array,
  subjectCandidate: string,
  lastTerm: Term = TERM_MAX,
): DecodedElection {
  if (bytes.length > ELECTION_BYTES_MAX) return { ok: false, problem: "tooLarge" };
  const problem = boundsProblem(bytes, SHAPES[kind]);
  if (problem !== null) return { ok: false, problem };
  const message = attempted(() => decoded(kind, copyOf(bytes), subjectCandidate));
  if (typeof message === "string") return { ok: false, problem: message };
  return message.term <= lastTerm ? { ok: true, message } : { ok: false, problem: "outOfRange" };
}

const SHAPES: Readonly<Record<Kind, Shape>> = {
  voteRequest: GO_VOTE_REQUEST,
  voteResponse: GO_VOTE_RESPONSE,
  heartbeat: GO_HEARTBEAT,
};

function attempted(decode: () => ElectionMessage | DecodeProblem): ElectionMessage | DecodeProblem {
  try {
    return decode();
  } catch {
    return "malformed";
  }
}

function decoded(kind: Kind, bytes: Uint8Array, subjectCandidate: string): ElectionMessage | DecodeProblem {
  switch (kind) {
    case "voteRequest": {
      const { Term, Candidate, CurrentState } = GoVoteRequest.decode(bytes);
      if (!isCount(Term)) return "outOfRange";
      return isName(Candidate)
        ? { type: kind, term: Term, candidate: Candidate, position: bytesFrom(CurrentState) }
        : "malformed";
    }
    case "voteResponse": {
      const { Term, Granted, voter } = GoVoteResponse.decode(bytes);
      if (!isCount(Term)) return "outOfRange";
      if (voter !== "" && !isName(voter)) return "malformed";
      return {
        type: kind,
        term: Term,
        candidate: subjectCandidate,
        granted: Granted,
        voter: voter === "" ? null : voter,
      };
    }
    case "heartbeat": {
      const { Term, Leader } = GoHeartbeat.decode(bytes);
      if (!isCount(Term)) return "outOfRange";
      return isName(Leader) ? { type: kind, term: Term, leader: Leader } : "malformed";
    }
  }
}
