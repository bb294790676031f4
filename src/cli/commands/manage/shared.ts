/** What `graft namespaces`, `limits`, `clients` and `locks` share: their catalog, their connection and their operands. */
import { MANAGE_EN } from "../../../i18n/en/manage.ts";
import { formatSpan } from "../../../i18n/format.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { suggest } from "../../../i18n/suggest.ts";
import { clipText, printable } from "../../../i18n/text-width.ts";
import { MANAGE_ZH } from "../../../i18n/zh/manage.ts";
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import { connect } from "../../../lib/client/connect.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { isChannelUnusable } from "../../../lib/operations/manage/leader-requests.ts";
import { connectOperator, type Operator } from "../../../lib/operations/manage/operator.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { NAMESPACE_LIMIT_RANGES, type NamespaceLimits } from "../../../lib/store/limits.ts";
import type { EntryAge } from "../../../lib/store/listings.ts";
import { type ClusterTarget, connectionOptions, type StoreTarget, storeOptions } from "../../args/client-flags.ts";
import { formatLimitValue, formatSize, parseLimitValue } from "../../args/limit-values.ts";
import { usageError } from "../../args/usage.ts";
import type { CommandRun } from "../../define-command.ts";

export const manageTranslator = createTranslator({ en: MANAGE_EN, zh: MANAGE_ZH });
export const manageText = textsOf(manageTranslator);

export const LIMIT_NAMES = Object.keys(NAMESPACE_LIMIT_RANGES) as (keyof NamespaceLimits)[];

export async function asOperator<T>(target: ClusterTarget, use: (operator: Operator) => Promise<T>): Promise<T> {
  const operator = await connectOperator(connectionOptions(target));
  return use(operator).finally(() => operator.close());
}

/**
 * For what a client of the namespace can do too. `asClient` runs if the NATS user is not the operator, or the cluster is too old for the
 * operator's request.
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

/** Warns if the quotas exceed the memory. The command has already done its work, so a failure here only costs the warning. */
export async function warnOfCapacity(run: CommandRun, operator: Operator): Promise<void> {
  const capacity = await operator.capacity().catch(() => null);
  if (capacity === null) return;
  run.emitJson("capacity", capacity);
  const { quotaBytes, node, capacityBytes, isOvercommitted } = capacity;
  if (!isOvercommitted) return;
  const values = { node: node ?? "", capacity: formatSize(capacityBytes ?? 0) };
  const translate = manageTranslator(run.language);
  run.printError(
    quotaBytes === null
      ? translate("capacity.unlimited", values)
      : translate("capacity.exceeded", { ...values, quota: formatSize(quotaBytes) }),
  );
}

export const formatAge = ({ ageMs, mayBeOlder }: EntryAge): string => `${mayBeOlder ? ">= " : ""}${formatSpan(ageMs)}`;

export const shownOperand = (text: string): string => clipText(printable(text), 200);

/**
 * Parses operands such as `storeBytes=4GiB`.
 * @throws UsageError
 */
export function limitOperands(operands: readonly string[]): Partial<NamespaceLimits> {
  const limits: Partial<Record<keyof NamespaceLimits, number>> = {};
  for (const operand of operands) {
    const [typed = "", ...rest] = toHalfWidth(operand).split("=");
    const name = LIMIT_NAMES.find((each) => each.toLowerCase() === typed.toLowerCase());
    if (name === undefined) {
      const near = suggest(typed, LIMIT_NAMES);
      throw usageError(
        manageText("unknownLimit", { name: shownOperand(typed), names: near ?? LIMIT_NAMES.join(", ") }),
      );
    }
    if (name in limits) throw usageError(manageText("repeatedLimit", { name }));
    const [text, [min, max]] = [rest.join("="), NAMESPACE_LIMIT_RANGES[name]];
    const value = parseLimitValue(name, text);
    if (value === null || value < min || value > max) {
      const [from, to] = [formatLimitValue(name, min), formatLimitValue(name, max)];
      const key = name.endsWith("Bytes") ? "badSize" : "badLimit";
      throw usageError(manageText(key, { name, value: shownOperand(text), from, to }));
    }
    limits[name] = value;
  }
  return limits;
}
