/** `graft limits`: shows and changes the limits of one namespace. */

import { formatSize } from "../../../i18n/format.ts";
import { tableLines } from "../../../i18n/text-width.ts";
import type { Operator } from "../../../lib/operations/manage/operator.ts";
import { DEFAULT_NAMESPACE } from "../../../lib/service/ports/store.ts";
import { isLimitName, type NamespaceLimits, type StoreLimits } from "../../../lib/store/limits.ts";
import { clientFlags, NAMESPACE_FLAG, type StoreTarget, storeTargetOf } from "../../args/client-flags.ts";
import { formatLimitValue } from "../../args/limit-values.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { asOperator, asOperatorOrClient } from "../../framework/operator.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { LIMIT_NAMES, limitOperands, manageTranslator, manageText as text, warnOfCapacity } from "./shared.ts";

type Values = Partial<NamespaceLimits>;

/** A client learns only the store's limits, and only the use of `storeBytes`. */
interface LimitsAndUse {
  readonly limits: Values;
  readonly used: Values;
}

export const LIMITS_COMMAND = defineCommand({
  name: "graft limits",
  intro: text("limits.intro", { names: LIMIT_NAMES.join(", ") }),
  subcommands: [
    { name: "show", synopsis: "show", help: text("limits.show") },
    { name: "set", synopsis: "set LIMIT=VALUE...", help: text("limits.set") },
  ],
  synonyms: { get: "show", list: "show", ls: "show", put: "set" },
  defaultSubcommand: "show",
  flags: clientFlags("10s", NAMESPACE_FLAG),
  examples: [["set --namespace shop storeBytes=4GiB leaseTtlMs=1m", text("limits.example")]],
  exit: text("limits.exit"),
  settingsOf(typed) {
    if ((typed.command === "set") === (typed.operands.length === 0)) throw typed.badArguments();
    return { ...storeTargetOf(typed), changes: typed.command === "set" ? limitOperands(typed.operands) : null };
  },
  async perform(run, { changes, ...target }) {
    const { namespace } = target;
    const translate = manageTranslator(run.language);
    if (changes === null) {
      const found = await asOperatorOrClient(
        target,
        (operator) => limitsAndUse(operator, namespace),
        async (graft) => ofClient(await graft.limits.get()),
      );
      run.emitJson("limits", { namespace, ...found });
      run.print(described(run, found).join("\n"));
      return 0;
    }
    warnOfExcess(run, namespace, changes, await set(run, target, changes));
    run.emitJson("set", { namespace, limits: changes });
    const values = Object.entries(changes).map(([name, value]) => `${name}=${formatLimitValue(name, value)}`);
    run.print(translate("limits.done", { namespace, values: values.join(" ") }));
    return 0;
  },
  processEnvironment: () => thisProcess,
});

async function limitsAndUse(operator: Operator, name: string): Promise<LimitsAndUse> {
  const { limits, bytes, historyBytes, leases, holders, waiters, watchers } = await operator.namespace(name);
  return { limits, used: { storeBytes: bytes, historyBytes, leases, holders, waiters, watchers } };
}

const ofClient = ({ usedBytes, ...limits }: StoreLimits & { readonly usedBytes: number }): LimitsAndUse => ({
  limits,
  used: { storeBytes: usedBytes },
});

/**
 * Changes the limits, and returns their use as far as it is known. A client of `default` may change the store's limits
 * there.
 */
function set(run: CommandRun, target: StoreTarget, changes: Values): Promise<Values> {
  const byOperator = async (operator: Operator): Promise<Values> => {
    await operator.setLimits(target.namespace, changes);
    // The limits have been changed, so a failure here only costs the warning.
    const found = await limitsAndUse(operator, target.namespace).catch(() => null);
    if (changes.storeBytes !== undefined) await warnOfCapacity(run, operator);
    return found?.used ?? {};
  };
  if (target.namespace !== DEFAULT_NAMESPACE || !Object.keys(changes).every(isLimitName))
    return asOperator(target, byOperator);
  return asOperatorOrClient(target, byOperator, async (graft) => ofClient(await graft.limits.set(changes)).used);
}

/** Only the store's limits refuse requests. Beyond the others, the oldest sessions and changes are dropped. */
function warnOfExcess(run: CommandRun, namespace: string, changes: Values, used: Values): void {
  const translate = manageTranslator(run.language);
  for (const name of LIMIT_NAMES.filter(isLimitName)) {
    const limit = changes[name];
    const use = used[name];
    if (limit === undefined || limit === 0 || use === undefined || use <= limit) continue;
    const values = { namespace, name, value: formatLimitValue(name, limit), used: formatUse(name, use) };
    run.printError(translate("limits.belowUse", values));
  }
}

const formatUse = (name: string, use: number): string => (name.endsWith("Bytes") ? formatSize(use) : String(use));

function described({ language }: CommandRun, { limits, used }: LimitsAndUse): string[] {
  const translate = manageTranslator(language);
  const rows = LIMIT_NAMES.flatMap((name) => {
    const value = limits[name];
    const use = used[name];
    if (value === undefined) return [];
    const shownUse = use === undefined ? "" : formatUse(name, use);
    return [[name, value === 0 ? translate("noLimit") : formatLimitValue(name, value), shownUse]];
  });
  return tableLines([[translate("column.limit"), translate("column.value"), translate("column.used")], ...rows]);
}
