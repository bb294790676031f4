/** The operator's verb `findings`, with which `graft status` asks one node about the trouble of the clients. */
import { isGraftError } from "../../errors.ts";
import { objectIn } from "../../wire/json.ts";
import { isClientFindings } from "../application/finding-checks.ts";
import type { ApplicationFindings, ClientFindings } from "../application/findings.ts";
import { addresseeOf } from "./addressing.ts";
import type { OperatorChannel } from "./channel.ts";
import { type ClusterStatus, isNonMember, latestAnswer } from "./cluster-status.ts";
import type { OperatorHandler } from "./listener.ts";

const REPLY_BYTES_MAX = 1024 * 1024;

export const findingsHandler =
  (survey: () => Promise<ClientFindings>): OperatorHandler =>
  async (_request, reply) =>
    reply(Buffer.from(JSON.stringify({ type: "findings", ...(await survey()) })));

function findingsFrom(bytes: Uint8Array): ClientFindings | null {
  const { type, ...findings } = objectIn(bytes, REPLY_BYTES_MAX) ?? {};
  return type === "findings" && isClientFindings(findings) ? findings : null;
}

/** Asks the leader, because only it knows the watches. Without a leader, it asks the node that has applied most. */
export async function requestClientFindings(
  channel: OperatorChannel,
  status: ClusterStatus,
  timeoutMs: number,
): Promise<ApplicationFindings> {
  const leader = status.nodes.find((node) => node.id === status.leader && !isNonMember(node));
  const node = leader?.detail ?? latestAnswer(status);
  if (node === null) return {};
  try {
    const isAnswer = (reply: Uint8Array): boolean => findingsFrom(reply) !== null;
    const reply = await channel.request("findings", addresseeOf(node), new Uint8Array(), timeoutMs, isAnswer);
    return findingsFrom(reply) ?? {};
  } catch (error) {
    if (!isGraftError(error)) throw error;
    return { areClientsUnknown: true };
  }
}
