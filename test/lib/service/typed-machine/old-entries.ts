/** What a leader wrote below feature level 4, beside its clients' commands. */
import { join } from "node:path";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";
import { openStorage } from "../../../../src/lib/storage/open-storage.ts";
import { realFileSystem } from "../../../../src/lib/storage/real-file-system.ts";

/** The record that all members know the commands `names`. */
export const encodeInUse = (names: readonly string[]): Uint8Array => Buffer.from(JSON.stringify({ inUse: names }));

/** Took the place of a command whose validator had returned a promise. */
export const PLACEHOLDER: Uint8Array = Buffer.from('{"rejected":"async"}');

export type Call = readonly [name: string, input: unknown];

/**
 * Writes the data folders of a cluster at level 3 into `root`. `logs` has the commands that each member has logged, by
 * its id, which also names its folder.
 */
export async function writeOldFolders(
  root: string,
  clusterName: string,
  logs: Readonly<Record<string, readonly Call[]>>,
): Promise<void> {
  const voters = Object.keys(logs).map((id, at) => ({ id, incarnation: String(at + 1).repeat(32) }));
  const formation = { clusterId: "c".repeat(32), configuration: configurationOfVoters(voters, 0, 3) };
  const record = encodeInUse(Object.values(logs).flatMap((calls) => calls.map(([name]) => name)));
  for (const { id, incarnation } of voters) {
    const commands = [record, ...(logs[id] ?? []).map(([name, input]) => encodeCall("command", name, input))];
    const entries = commands.map((command, at) => ({
      type: "command" as const,
      index: at + 1,
      term: 1,
      command: encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command }),
    }));
    const place = { fileSystem: realFileSystem, folder: join(root, id), clusterName, nodeId: id };
    const storage = await openStorage({ ...place, makeIncarnation: () => incarnation });
    const batch = { formation, hardState: { term: 1, votedFor: null }, entries, restartFrom: null };
    await new Promise<void>((resolve, reject) => storage.append(batch, (error) => (error ? reject(error) : resolve())));
    await storage.close();
  }
}
