/** Says in words who votes in a configuration, and how many of them a decision needs. */
import { majority } from "../../../lib/raft/core/quorum.ts";
import type { MemberIds } from "../replay/format.ts";
import { t } from "./text.ts";

const majorityText = (ids: readonly string[]): string =>
  t("members.majority", { count: majority(ids.length), nodes: ids.join(" ") });

export const quorumText = ({ voters, outgoing }: MemberIds): string =>
  outgoing.length === 0
    ? t("members.quorum", { majority: majorityText(voters) })
    : t("members.jointQuorum", { old: majorityText(outgoing), new: majorityText(voters) });
