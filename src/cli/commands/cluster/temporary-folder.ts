/** Explains the loss of a node's files in a cluster that runs without `--data`. */
import { dirname } from "node:path";
import { operatingErrorMessage } from "../../../i18n/error-message.ts";
import type { ClusterEvent } from "../../../lab/cluster/events.ts";

/** The usual advice is about volumes and `--join`, which a cluster in a temporary folder does not have. */
export function withTemporaryFolderAdvice(event: ClusterEvent): ClusterEvent {
  if (!("error" in event) || event.error?.code !== "DATA_FOLDER_LOST") return event;
  const values = { ...event.error.values, temporaryFolder: dirname(String(event.error.values.folder)) };
  const error = { ...event.error, values };
  return { ...event, error: { ...error, message: operatingErrorMessage("en", error) } };
}
