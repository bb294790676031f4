/** Chooses and describes the requests of a scenario that the client's box shows. */
import type { ScenarioRequest } from "../../scenario/backend.ts";
import type { ShownRequest } from "./format.ts";
import { shortened } from "./values.ts";

/** Returns null if the request is not shown. */
export function shownRequest(request: ScenarioRequest): ShownRequest | null {
  switch (request.type) {
    case "write":
      return { type: "write", text: shortened(`${request.key} = ${request.value}`) };
    case "read":
      return { type: request.isStale ? "staleRead" : "read", text: shortened(request.key) };
    case "add":
    case "remove":
    case "replace":
      return { type: request.type, text: request.node };
    default:
      return null;
  }
}

/** The simulator hands such a request directly to the node that leads. */
export const changesMembers = ({ type }: ScenarioRequest): boolean => ["add", "remove", "replace"].includes(type);

/** The way of a request is known only if the scenario names the node that receives it. */
export function receiverOf(request: ScenarioRequest): string | null {
  if (request.type === "write") return request.on;
  return request.type === "read" ? request.from : null;
}
