/** The responses that the client listener gives by itself. */
import type { ClientErrorCode, ClientResponse } from "../../../raft/ports/client-listener.ts";

export const failureResponse = (code: ClientErrorCode, message: string, mayHaveExecuted = false) =>
  ({ type: "error", code, message, mayHaveExecuted, leader: null }) as const;

export const NOT_LEADER: ClientResponse = failureResponse("NOT_LEADER", "this node does not lead");
