/** `graft locks`: shows who holds and who waits for each lock, election and `once` that is in use. */
import { formatSpan } from "../../../i18n/format.ts";
import { columns, printable } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import type { LockState } from "../../../lib/client/locks.ts";
import { SEMAPHORE_LIMIT_MAX } from "../../../lib/store/limits.ts";
import { clientFlags, connectionOptions, targetOf } from "../../args/client-flags.ts";
import { defineCommand } from "../../define-command.ts";
import { thisProcess } from "../../this-process.ts";
import { lockTranslator, text } from "./text.ts";

const KINDS = ["lock", "election", "once"] as const;

export const LOCKS_COMMAND = defineCommand({
  name: "graft locks",
  summary: text("locks.summary"),
  intro: text("locks.intro"),
  operands: "[PREFIX]",
  flags: clientFlags("5s"),
  examples: [["invoice/", text("locks.example")]],
  exit: text("locks.exit"),
  settingsOf(typed) {
    if (typed.operands.length > 1) throw typed.badArguments();
    return { ...targetOf(typed), prefix: typed.operands[0] ?? "" };
  },
  async perform(run, settings) {
    const { prefix } = settings;
    const translate = lockTranslator(run.language);
    const graft = await connect(connectionOptions(settings));
    let count = 0;
    try {
      for (const kind of KINDS)
        for (const lock of await graft.locks.queues(kind, prefix)) {
          count += 1;
          run.emitJson("lock", { kind, ...lock });
          run.print(described(translate, kind, lock).join("\n"));
        }
    } finally {
      await graft.close();
    }
    run.emitJson("locks", { prefix, count });
    if (count === 0 && !run.json) run.printError(translate("locks.none"));
    return 0;
  },
  processEnvironment: () => thisProcess,
});

function described(
  translate: ReturnType<typeof lockTranslator>,
  kind: (typeof KINDS)[number],
  lock: LockState,
): string[] {
  const { limit, holders, waiters, holderCount, waiterCount, pausedMs } = lock;
  const rows = (label: "holder" | "waiter", listed: readonly string[], total: number) =>
    [...listed, ...(total > listed.length ? [translate("locks.more", { count: total - listed.length })] : [])].map(
      (cell) => [translate(`locks.${label}`), cell] as const,
    );
  // A lock with only exclusive claims needs no modes, and an election or a `once` has none.
  const showsModes = [...holders, ...waiters].some(({ mode }) => mode === "shared");
  const who = ({ client, mode }: LockState["waiters"][number]): string =>
    showsModes ? translate(`locks.${mode}`, { client: printable(client) }) : printable(client);
  const withTokens = holders.map((one) =>
    translate("locks.token", { client: who(one), fencingToken: one.fencingToken }),
  );
  const waiting = waiters.map(who);
  const name = printable(lock.name);
  return [
    limit > 1 && limit < SEMAPHORE_LIMIT_MAX
      ? translate("locks.semaphore", { name, limit })
      : translate(`locks.${kind}`, { name }),
    ...columns([...rows("holder", withTokens, holderCount), ...rows("waiter", waiting, waiterCount)]),
    ...(pausedMs === undefined ? [] : [`  ${translate("locks.paused", { wait: formatSpan(pausedMs) })}`]),
  ];
}
