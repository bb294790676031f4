/** Says what a refused fault would have left of the cluster, for each message of FAULT_BREAKS_QUORUM. */
import type { ErrorValues } from "../lib/errors.ts";
import type { Translate } from "./messages.ts";

export function quorumClause(translate: Translate, { reason, left = "", count = "" }: ErrorValues): string {
  if (reason === "noneWorking" || reason === "noneTogether") return translate(`quorum.${reason}`);
  return reason === "fewCopies" ? translate("quorum.fewCopies", { count }) : translate("quorum.smallGroup", { left });
}
