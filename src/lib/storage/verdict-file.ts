/**
 * Stores the verdict that a data folder must stay stopped, because another cluster runs in the place of its own
 * (`node/bootstrap/succession-guard.ts`). Without the file, the node would serve old data as soon as it starts while
 * that other cluster is down.
 *
 *     superseded.json: { clusterId, code, nodes }
 *
 * The verdict counts only for the cluster id that it names. Version 0.10 and earlier do not know the file, so their
 * rescue leaves it in the folder of the new cluster. An operator overrules a verdict by deleting the file.
 */
import { join } from "node:path";
import { GraftError } from "../errors.ts";
import type { Identity } from "../raft/ports/storage.ts";
import { objectIn } from "../wire/json.ts";
import { isText, oneOf, shaped } from "../wire/json-checks.ts";
import type { FileSystem } from "./file-system.ts";
import { readSmallFile, replaceSmallFile } from "./small-file.ts";

export const VERDICT_FILE = "superseded.json";

export interface FolderVerdict {
  /** The id of the folder's own cluster. */
  readonly clusterId: string;
  /**
   * CLUSTER_SUPERSEDED: a restore or a rescue has replaced the folder's cluster. OLD_CLUSTER_RUNNING: the folder is a
   * second restore, which has never run and would replace the first one.
   */
  readonly code: "CLUSTER_SUPERSEDED" | "OLD_CLUSTER_RUNNING";
  /** The nodes of the other cluster that were heard. */
  readonly nodes: string;
}

const isVerdict = shaped<FolderVerdict>({
  clusterId: isText,
  code: oneOf("CLUSTER_SUPERSEDED", "OLD_CLUSTER_RUNNING"),
  nodes: isText,
});

export const writeVerdict = (fileSystem: FileSystem, folder: string, verdict: FolderVerdict): Promise<void> =>
  replaceSmallFile(fileSystem, folder, VERDICT_FILE, `${JSON.stringify(verdict)}\n`);

/**
 * Returns the verdict in the folder's file, or null if it is about another cluster than `clusterId`. A damaged file
 * counts, because a node that runs by mistake loses writes, and one that stays stopped by mistake does not.
 */
export async function readVerdict(
  fileSystem: FileSystem,
  folder: string,
  clusterId: string,
): Promise<FolderVerdict | null> {
  const verdict = objectIn(await readSmallFile(fileSystem, join(folder, VERDICT_FILE)));
  if (!isVerdict(verdict)) return { clusterId, code: "CLUSTER_SUPERSEDED", nodes: "?" };
  return verdict.clusterId === clusterId ? verdict : null;
}

/** Returns the error with which the node stops, and with which it then refuses the folder. */
export function verdictError(
  { code, nodes }: FolderVerdict,
  { clusterName: cluster, nodeId: node }: Pick<Identity, "clusterName" | "nodeId">,
  folder: string,
): GraftError {
  const file = join(folder, VERDICT_FILE);
  const joining = `To add ${node} to it, start it with \`join: true\` on an empty folder`;
  if (code === "CLUSTER_SUPERSEDED") {
    const overruling = `If that cluster was a stray copy, stop it and delete ${file}`;
    const message = `a restore or a rescue has replaced the cluster ${cluster}, and ${nodes} was seen running the new one. ${joining}. ${overruling}`;
    return new GraftError(code, message, { cluster, node, successor: nodes, folder, file });
  }
  const overruling = `To replace it and lose its writes, stop it, and then restore again or delete ${file}`;
  const message = `the cluster ${cluster} has already been restored or rescued, and was seen running on ${nodes}. ${joining}. ${overruling}`;
  return new GraftError(code, message, { cluster, node, nodes, folder, file, reason: "secondRestore" });
}
