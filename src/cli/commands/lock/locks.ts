/** `graft locks`: shows who holds and who waits for each lock, election and `once` that is in use. */
import { formatSpan } from "../../../i18n/format.ts";
import { columns, printable } from "../../../i18n/text-width.ts";
import type { LockState } from "../../../lib/client/claims/locks.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { CLAIM_KINDS } from "../../../lib/operations/manage/messages.ts";
import type { Operator } from "../../../lib/operations/manage/operator.ts";
import type { EntryAge } from "../../../lib/store/entry-age.ts";
import { SEMAPHORE_LIMIT_MAX } from "../../../lib/store/limits.ts";
import { clientFlags, NAMESPACE_FLAG, storeTargetOf } from "../../args/client-flags.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { asOperatorOrClient, formatAge, shownOperand } from "../../framework/operator.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { lockTranslator, text } from "./text.ts";

type FoundLock = LockState & { readonly kind: (typeof CLAIM_KINDS)[number] };

interface Found {
  readonly locks: readonly FoundLock[];
  /** Where an operator who has named no namespace would find more. */
  readonly otherNamespaces: readonly string[];
}

export const LOCKS_COMMAND = defineCommand({
  name: "graft locks",
  intro: text("locks.intro"),
  operands: "[PREFIX]",
  flags: clientFlags("5s", NAMESPACE_FLAG),
  examples: [["invoice/", text("locks.example")]],
  exit: text("locks.exit"),
  settingsOf(typed) {
    if (typed.operands.length > 1) throw typed.badArguments();
    return { ...storeTargetOf(typed), prefix: typed.operands[0] ?? "", isNamespaceGiven: typed.given.has("namespace") };
  },
  async perform(run, settings) {
    const { namespace, prefix, isNamespaceGiven } = settings;
    const translate = lockTranslator(run.language);
    const { locks, otherNamespaces } = await asOperatorOrClient<Found>(
      settings,
      async (operator) => ({
        locks: await operator.locks({ namespace, prefix }),
        otherNamespaces: isNamespaceGiven ? [] : await othersWithClaims(operator, namespace),
      }),
      async (graft) => ({ locks: await locksOfClient(graft, prefix), otherNamespaces: [] }),
    );
    for (const lock of locks) {
      run.emitJson("lock", lock);
      run.print(described(translate, lock).join("\n"));
    }
    const count = locks.length;
    run.emitJson("locks", { prefix, count, ...(otherNamespaces.length > 0 && { otherNamespaces }) });
    if (count === 0 && !run.json) run.printError(translate("locks.none", { namespace }));
    if (otherNamespaces.length > 0 && !run.json)
      run.printError(translate("locks.elsewhere", { names: shownOperand(otherNamespaces.join(", ")) }));
    return 0;
  },
  processEnvironment: () => thisProcess,
});

const othersWithClaims = async (operator: Operator, own: string): Promise<string[]> =>
  (await operator.namespaces())
    .filter(({ name, holders, waiters }) => name !== own && holders + waiters > 0)
    .map(({ name }) => name);

/** Only the operator learns the ages of claims. */
async function locksOfClient(graft: Graft, prefix: string): Promise<FoundLock[]> {
  const lists: FoundLock[][] = [];
  for (const kind of CLAIM_KINDS)
    lists.push((await graft.locks.queues(kind, prefix)).map((lock) => ({ kind, ...lock })));
  return lists.flat();
}

const hasAge = (claim: object): claim is EntryAge => "ageMs" in claim;

function described(translate: ReturnType<typeof lockTranslator>, lock: FoundLock): string[] {
  const { kind, limit, holders, waiters, holderCount, waiterCount, pausedMs } = lock;
  const rows = (label: "holder" | "waiter", listed: readonly string[], total: number) =>
    [...listed, ...(total > listed.length ? [translate("locks.more", { count: total - listed.length })] : [])].map(
      (cell) => [translate(`locks.${label}`), cell] as const,
    );
  // A lock with only exclusive claims needs no modes, and an election or a `once` has none.
  const showsModes = [...holders, ...waiters].some(({ mode }) => mode === "shared");
  const who = ({ client, mode }: LockState["waiters"][number]): string =>
    showsModes ? translate(`locks.${mode}`, { client: printable(client) }) : printable(client);
  const withAge = (one: object, claim: string): string =>
    hasAge(one) ? translate("locks.age", { claim, age: formatAge(one, translate.language) }) : claim;
  const withTokens = holders.map((one) =>
    withAge(one, translate("locks.token", { client: who(one), fencingToken: one.fencingToken })),
  );
  const waiting = waiters.map((one) => withAge(one, who(one)));
  const name = printable(lock.name);
  return [
    limit > 1 && limit < SEMAPHORE_LIMIT_MAX
      ? translate("locks.semaphore", { name, limit })
      : translate(`locks.${kind}`, { name }),
    ...columns([...rows("holder", withTokens, holderCount), ...rows("waiter", waiting, waiterCount)]),
    ...(pausedMs === undefined
      ? []
      : [`  ${translate("locks.paused", { wait: formatSpan(pausedMs, translate.language) })}`]),
  ];
}
