/** The error LOCK_LOST, and the reasons for which a claim ends. */
import { GraftError } from "../../errors.ts";

const EXPLANATIONS = {
  released: "its holder has released it",
  closed: "the client was closed",
  notRenewed: "the client's lease was not renewed in time",
  disconnected: "the client has lost its connection to NATS",
  ended: "the cluster has ended the client's lease",
  evicted: "the operator has evicted the client",
  namespaceDeleted: "its namespace was deleted",
  rolledBack: "the cluster's data was rolled back",
  unconfirmed: "the cluster has not confirmed that it lasted until the end of the work",
} as const;

export type LossReason = keyof typeof EXPLANATIONS;

export const lockLost = (name: string, reason: LossReason): GraftError =>
  new GraftError("LOCK_LOST", `the claim on ${name} is over, and another client may hold it: ${EXPLANATIONS[reason]}`, {
    name,
    reason,
  });
