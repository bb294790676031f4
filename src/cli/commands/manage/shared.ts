/** What `graft namespaces`, `limits` and `clients` share: their catalog, and the limits that they parse and check. */
import { MANAGE_EN } from "../../../i18n/en/manage.ts";
import { formatSize } from "../../../i18n/format.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { suggest } from "../../../i18n/suggest.ts";
import { MANAGE_ZH } from "../../../i18n/zh/manage.ts";
import type { Operator } from "../../../lib/operations/manage/operator.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { NAMESPACE_LIMIT_RANGES, type NamespaceLimits } from "../../../lib/store/limits.ts";
import { formatLimitValue, parseLimitValue } from "../../args/limit-values.ts";
import { usageError } from "../../args/usage.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { shownOperand } from "../../framework/operator.ts";

export const manageTranslator = createTranslator({ en: MANAGE_EN, zh: MANAGE_ZH });
export const manageText = textsOf(manageTranslator);

export const LIMIT_NAMES = Object.keys(NAMESPACE_LIMIT_RANGES) as (keyof NamespaceLimits)[];

/**
 * Warns if the quotas exceed the memory. The command has already done its work, so a failure
 * here only costs the warning.
 */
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
    const text = rest.join("=");
    const [min, max] = NAMESPACE_LIMIT_RANGES[name];
    const value = parseLimitValue(name, text);
    if (value === null || value < min || value > max) {
      const from = formatLimitValue(name, min);
      const to = formatLimitValue(name, max);
      const key = name.endsWith("Bytes") ? "badSize" : "badLimit";
      throw usageError(manageText(key, { name, value: shownOperand(text), from, to }));
    }
    limits[name] = value;
  }
  return limits;
}
