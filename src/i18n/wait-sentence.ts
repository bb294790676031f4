/** Says what a starting node waits for, in the output of `graft node` and in `graft status`. */
import type { FormationWait } from "../lib/wire/formation-types.ts";
import type { MessageKey, Translate } from "./messages.ts";

export function waitSentence(translate: Translate, on: FormationWait, cluster: string): string {
  let wait = causeOf(translate, on, cluster);
  if ("joining" in on && on.joining !== undefined)
    wait = translate("line.waitsBesideJoiners", { wait, nodes: on.joining.join(", ") });
  if ("keyMismatch" in on && on.keyMismatch !== undefined)
    wait = translate("line.waitsKeyMismatch", { wait, nodes: on.keyMismatch.join(", ") });
  return wait;
}

function causeOf(translate: Translate, on: FormationWait, cluster: string): string {
  switch (on.type) {
    case "members":
      return translate("line.waitsMembers", { count: on.known.length, size: on.size, known: on.known.join(", ") });
    case "unlike":
      return translate("line.waitsUnlike", { other: on.node, size: on.size, leaseMs: on.leaseMs });
    case "proposer":
      return translate(proposerKey(on), { proposer: on.proposer });
    case "answers":
      return translate("line.waitsAnswers", { from: on.from.join(", ") });
    case "admission":
      if (on.members.length === 0) return translate("line.waitsCluster", { cluster });
      return translate("line.waitsAdmission", { members: on.members.join(", ") });
    case "catchUp":
      return translate("line.waitsCatchUp");
    case "replay":
      return translate("line.waitsReplay", { applied: on.appliedIndex, committed: on.commitIndex });
  }
}

function proposerKey({ reason, heard, bound }: Extract<FormationWait, { type: "proposer" }>): MessageKey {
  if (reason === "restarting") return "line.waitsRestartingMember";
  if (reason === "otherFolder") return "line.waitsProposerFolder";
  if (!heard) return "line.waitsLostProposer";
  return bound ? "line.waitsBound" : "line.waitsProposer";
}
