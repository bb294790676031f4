/**
 * `graft shards`: shows the owners of each group's shards and those that are unserved or failing, and the
 * replicas that wait for the end of another count. It also removes a retired group.
 */
import { columns, printable } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { escapedName } from "../../../lib/client/jobs/records.ts";
import {
  groupPrefixOf,
  parseShardList,
  SHARDS_PREFIX,
  type ShardOwner,
  type ShardsStatus,
  shardsStatusOf,
} from "../../../lib/client/jobs/shards/state.ts";
import { textsUnder } from "../../../lib/client/kv/texts.ts";
import { clientFlags, NAMESPACE_FLAG, storeOptions, storeTargetOf } from "../../args/client-flags.ts";
import { switchFlag } from "../../args/flags.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { refuseJobName } from "./names.ts";
import { scheduleText, scheduleTranslator } from "./text.ts";

export const SHARDS_COMMAND = defineCommand({
  name: "graft shards",
  intro: scheduleText("shards.intro"),
  operands: "[PREFIX | NAME --remove]",
  flags: clientFlags("5s", NAMESPACE_FLAG, switchFlag("remove", { help: scheduleText("help.remove"), variable: null })),
  examples: [["mail", scheduleText("shards.example")]],
  exit: scheduleText("shards.exit"),
  settingsOf(typed) {
    const [operand = "", ...others] = typed.operands;
    const isRemoving = typed.given.has("remove");
    if (others.length > 0 || (isRemoving && operand === "")) throw typed.badArguments();
    return { ...storeTargetOf(typed), operand, isRemoving };
  },
  async perform(run, settings) {
    const graft = await connect(storeOptions(settings));
    const perform = settings.isRemoving ? remove : list;
    return await perform(run, graft, settings.operand, settings.namespace).finally(() => graft.close());
  },
  processEnvironment: () => thisProcess,
});

/** Returns the status of every group that has a list or a replica among `entries`. */
export function shardGroupsOf(
  entries: Iterable<readonly [key: string, text: string]>,
  ownerOf: (claim: string) => ShardOwner | null,
): ShardsStatus[] {
  const texts = new Map(entries);
  const groups = new Map<string, Set<string>>();
  for (const [key, text] of texts) {
    const [escaped = "", kind = ""] = key.slice(SHARDS_PREFIX.length).split("/");
    if (!key.startsWith(SHARDS_PREFIX) || !["list", "replicas", "newcomers"].includes(kind)) continue;
    const name = escaped.replace(/%25|%2F/g, decodeURIComponent);
    const shards = groups.get(name) ?? new Set();
    for (const shard of parseShardList(text)) shards.add(shard);
    groups.set(name, shards);
  }
  return [...groups].map(([name, shards]) => shardsStatusOf(name, [...shards], texts, ownerOf));
}

async function groupsOf({ kv, locks }: Graft, namePrefix: string): Promise<ShardsStatus[]> {
  const prefix = SHARDS_PREFIX + escapedName(namePrefix);
  const [texts, elections] = await Promise.all([textsUnder(kv, prefix), locks.queues("election", prefix)]);
  const owners = new Map<string, ShardOwner>();
  for (const { name, holders } of elections)
    for (const { client, fencingToken } of holders) owners.set(name, { client, fencingToken });
  return shardGroupsOf(texts, (claim) => owners.get(claim) ?? null);
}

async function list(run: CommandRun, graft: Graft, prefix: string, namespace: string): Promise<ExitCode> {
  const translate = scheduleTranslator(run.language);
  const groups = await groupsOf(graft, prefix);
  for (const group of groups) {
    run.emitJson("group", group);
    run.print(described(translate, group).join("\n"));
  }
  run.emitJson("shards", { prefix, count: groups.length });
  if (groups.length === 0 && !run.json) run.printError(translate("shards.none", { namespace }));
  return 0;
}

function described(translate: ReturnType<typeof scheduleTranslator>, group: ShardsStatus): string[] {
  const { name, shards, unserved, failing, waiting } = group;
  const clients = [...new Set(shards.flatMap(({ owner }) => owner?.client ?? []))].sort();
  const ownedBy = (client: string): string[] =>
    shards.flatMap(({ shard, owner }) => (owner?.client === client ? shard : []));
  const rows = clients.map((client): [string, string] => [printable(client), ownedBy(client).join(", ")]);
  if (unserved.length > 0) rows.push([translate("shards.unserved"), unserved.join(", ")]);
  for (const { shard, failure } of shards)
    if (failure !== null) rows.push([translate("shards.failing"), translate("shards.failure", { shard, ...failure })]);
  for (const replica of waiting) rows.push([translate("shards.waiting"), translate("shards.waiter", { ...replica })]);
  const counts = { count: shards.length, unserved: unserved.length, failing: failing.length };
  return [translate("shards.title", { name, ...counts }), ...columns(rows)].map(printable);
}

async function remove(run: CommandRun, graft: Graft, name: string, namespace: string): Promise<ExitCode> {
  const translate = scheduleTranslator(run.language);
  const groups = await groupsOf(graft, "");
  if (groups.find((group) => group.name === name)?.shards.some(({ owner }) => owner !== null)) {
    run.emitJson("busy", { name });
    run.printError(translate("shards.inUse", { name: printable(name) }));
    return 3;
  }
  const names = groups.map((group) => group.name);
  if ((await graft.kv.deletePrefix(groupPrefixOf(name))) === 0) return refuseJobName(run, name, namespace, names);
  run.emitJson("removed", { name });
  run.print(translate("done.removed", { name: printable(name) }));
  return 0;
}
