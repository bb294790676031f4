/**
 * The codec of protocol `graft`: the three messages of graft.proto, each on a subject of its own, without an envelope.
 *
 * Law: `decode` is total: it bounds the bytes, then decodes, and believes a field only after it was checked; what it yields
 * holds no view of the input. A name is one token of a subject, since answers go to a subject that carries it.
 *
 * Terms have no owner: whoever may publish can name the highest that there is, and after that one there would be no election
 * more. So nobody follows into a term past `lastTermAt`, which goes on faster than elections do: behind every term that can
 * be taken there is soon another. Go nodes follow anywhere, up to 2^64 - 1; those who were led too far are left alone there.
 */
import type { Term } from "../core/types.ts";
import type { DecodeProblem } from "../ports/codec.ts";
import { boundsProblem } from "../wire/bounds.ts";
import { checkedCount, isCount } from "../wire/counts.ts";
import { copyOf } from "../wire/fields.ts";
import { checkedName, isName } from "../wire/names.ts";
import { bytesFrom, GoHeartbeat, GoVoteRequest, GoVoteResponse } from "../wire/schema.ts";
import { GO_HEARTBEAT, GO_VOTE_REQUEST, GO_VOTE_RESPONSE, type Shape } from "../wire/shapes.ts";
import type { ElectionMessage } from "./ports.ts";

/** What every NATS server takes as it comes. */
export const ELECTION_BYTES_MAX = 1024 * 1024 - 4096;
export const TERM_MAX = 2 ** 52;
/** 130 years of elections, one a second. Below it no calendar is asked: a machine may not know the date yet. */
const TERMS_UNDATED = 2 ** 32;

/** `wallMs`: since 1970. No cluster has had a term in each ms of that time. */
export const lastTermAt = (wallMs: number): Term => Math.min(Math.max(wallMs, TERMS_UNDATED), TERM_MAX);

type Kind = ElectionMessage["type"];

export type DecodedElection =
  | { readonly ok: true; readonly message: ElectionMessage }
  | { readonly ok: false; readonly problem: DecodeProblem };

/** @throws TypeError, RangeError where a name is none, a number no count, or the position too large. */
export function encodeElection(message: ElectionMessage): Uint8Array {
  const bytes = encoded(message);
  if (bytes.length > ELECTION_BYTES_MAX)
    throw new RangeError(`${bytes.length} bytes: allowed are ${ELECTION_BYTES_MAX}`);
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

/** `subjectOf`: whom a vote's subject names, since the vote itself does not. A term past `lastTerm` is out of range. */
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
