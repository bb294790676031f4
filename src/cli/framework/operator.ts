/** What the commands that send an operator's requests share: their connection, and how they show ages and operands. */
import { formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { printable, shortenText } from "../../i18n/text-width.ts";
import { hasCode } from "../../lib/client/calls/store-access.ts";
import { connect } from "../../lib/client/connect.ts";
import type { Graft } from "../../lib/client/graft.ts";
import { isChannelUnusable } from "../../lib/operations/manage/leader-requests.ts";
import { connectOperator, type Operator } from "../../lib/operations/manage/operator.ts";
import type { EntryAge } from "../../lib/store/entry-age.ts";
import { type ClusterTarget, connectionOptions, type StoreTarget, storeOptions } from "../args/client-flags.ts";

export async function asOperator<T>(target: ClusterTarget, use: (operator: Operator) => Promise<T>): Promise<T> {
  const operator = await connectOperator(connectionOptions(target));
  return use(operator).finally(() => operator.close());
}

/**
 * For what a client of the namespace can do too. `asClient` runs if the NATS user is not the operator, or no node
 * receives the operator's requests.
 */
export function asOperatorOrClient<T>(
  target: StoreTarget,
  use: (operator: Operator) => Promise<T>,
  asClient: (graft: Graft) => Promise<T>,
): Promise<T> {
  return asOperator(target, (operator) =>
    use(operator).catch(async (first: unknown) => {
      if (!isChannelUnusable(first)) throw first;
      const graft = await connect({ ...storeOptions(target), callTimeoutMs: target.timeoutMs });
      try {
        return await asClient(graft);
      } catch (error) {
        // The operator is no client, and needs to know why the operator's request has failed.
        throw hasCode(error, "NATS_REFUSED") && !hasCode(first, "NATS_REFUSED") ? first : error;
      } finally {
        await graft.close();
      }
    }),
  );
}

export const formatAge = ({ ageMs, mayBeOlder }: EntryAge, language: Language): string =>
  `${mayBeOlder ? ">= " : ""}${formatSpan(ageMs, language)}`;

export const shownOperand = (text: string): string => shortenText(printable(text), 200);
