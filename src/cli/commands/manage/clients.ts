/** `graft clients`: lists the clients that have a lease or have used the leader lately, and evicts one. */
import { formatSize, formatSpan } from "../../../i18n/format.ts";
import { printable, tableLines } from "../../../i18n/text-width.ts";
import { isGraftError } from "../../../lib/errors.ts";
import type { ClientUse, RecentClient, RecentClients } from "../../../lib/operations/client-load.ts";
import type { ClientStatus } from "../../../lib/operations/manage/messages.ts";
import type { Operator } from "../../../lib/operations/manage/operator.ts";
import { optionalFlag, parseName } from "../../args/arguments.ts";
import { clientFlags, NAMESPACE_FLAG, targetOf } from "../../args/client-flags.ts";
import { switchFlag } from "../../args/flags.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { asOperator, formatAge, shownOperand } from "../../framework/operator.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { manageTranslator, manageText as text } from "./shared.ts";

const COLUMNS = ["client", "namespace", "ttl", "age", "claims", "requests", "traffic", "time", "lease"] as const;

type ListedClient = ClientStatus | ClientWithoutLease;

interface ClientWithoutLease {
  readonly namespace: string;
  /** The client's name, or else the prefix of its reply subjects. */
  readonly client: string;
  readonly load: ClientUse;
}

export const CLIENTS_COMMAND = defineCommand({
  name: "graft clients",
  intro: text("clients.intro"),
  subcommands: [
    { name: "list", synopsis: "list", help: text("clients.list") },
    { name: "evict", synopsis: "evict CLIENT|LEASE [--now]", help: text("clients.evict") },
  ],
  synonyms: { ls: "list", kick: "evict", kill: "evict", remove: "evict", revoke: "evict" },
  defaultSubcommand: "list",
  flags: clientFlags(
    "10s",
    { ...NAMESPACE_FLAG, default: null, help: text("help.namespace") },
    // It gives up the exclusion of a lock, so it must be typed.
    switchFlag("now", { help: text("help.now"), variable: null }),
  ),
  takenBy: { now: ["evict"] },
  examples: [["evict web-1:4107", text("clients.example")]],
  exit: text("clients.exit"),
  settingsOf(typed) {
    const { command, operands, given } = typed;
    if (operands.length !== (command === "evict" ? 1 : 0)) throw typed.badArguments();
    const namespace = optionalFlag(given, "namespace", parseName);
    return {
      ...targetOf(typed),
      scope: namespace === null ? {} : { namespace },
      evicted: operands[0],
      now: given.has("now"),
    };
  },
  perform: (run, settings) =>
    asOperator(settings, async (operator) => {
      const { scope, evicted, now } = settings;
      const clients = await operator.clients(scope);
      if (evicted !== undefined) return evict(run, operator, clients, evicted, now);
      show(run, clients, await operator.recentClients(scope).catch(nullIfUnknown));
      return 0;
    }),
  processEnvironment: () => thisProcess,
});

/** A leader of the previous release does not know the request. */
function nullIfUnknown(error: unknown): null {
  if (isGraftError(error) && error.code === "INVALID_REQUEST") return null;
  throw error;
}

function show(run: CommandRun, leases: readonly ClientStatus[], recent: RecentClients | null): void {
  const translate = manageTranslator(run.language);
  const clients = busiestFirst(leases, recent?.items ?? []);
  const unlisted = recent === null ? 0 : recent.count - recent.items.length;
  for (const client of clients) run.emitJson("leaseId" in client ? "client" : "clientWithoutLease", client);
  const others = recent && { withoutLease: clients.length - leases.length, unlisted };
  run.emitJson("clients", { count: leases.length, ...others });
  if (clients.length > 0) run.print(table(run, clients).join("\n"));
  if (run.json) return;
  if (recent === null) run.printError(translate("clients.onlyLeases"));
  else if (clients.length === 0) run.printError(translate("clients.none"));
  if (unlisted > 0) run.printError(translate("clients.unlisted", { count: unlisted }));
}

/** Gives each recent client its lease, if it has one. The leases of the other clients follow. */
function busiestFirst(leases: readonly ClientStatus[], recent: readonly RecentClient[]): ListedClient[] {
  const unmatched = new Map(leases.map((lease) => [`${lease.namespace} ${lease.leaseId}`, lease]));
  const active = recent.map(({ namespace, leaseId, ...load }): ListedClient => {
    const key = `${namespace} ${leaseId}`;
    const lease = unmatched.get(key);
    unmatched.delete(key);
    return lease === undefined ? { namespace, client: load.name ?? load.client, load } : { ...lease, load };
  });
  return [...active, ...unmatched.values()];
}

function table({ language }: CommandRun, clients: readonly ListedClient[]): string[] {
  const translate = manageTranslator(language);
  const rows = clients.map((listed) => {
    const { client, namespace, load } = listed;
    const lease = "leaseId" in listed ? listed : null;
    const cells = [
      printable(client),
      namespace,
      lease && formatSpan(lease.ttlMs, language),
      lease && formatAge(lease, language),
      lease && String(lease.claims),
      load && `${load.requestsPerSecond.toFixed(1)}/s`,
      load && `${formatSize(Math.round(load.bytesPerSecond))}/s`,
      load && `${Math.round(100 * load.cpuRatio)}%`,
      lease && printable(lease.leaseId),
      lease?.isEvicted ? translate("clients.isEvicted") : "",
    ];
    return cells.map((cell) => cell ?? "-");
  });
  return tableLines([COLUMNS.map((column) => translate(`column.${column}`)), ...rows]);
}

/** Clients choose their own names and lease ids, so any of them may be another's too. Then nobody is evicted. */
async function evict(
  run: CommandRun,
  operator: Operator,
  clients: readonly ClientStatus[],
  wanted: string,
  now: boolean,
): Promise<ExitCode> {
  const matching = clients.filter(({ client, leaseId }) => client === wanted || leaseId === wanted);
  const [found] = matching;
  const values = { client: shownOperand(wanted), count: matching.length };
  if (found === undefined) {
    run.fail("UNKNOWN_CLIENT", text("clients.unknown", values), { client: wanted });
    return 3;
  }
  if (matching.length > 1) {
    run.print(table(run, matching).join("\n"));
    run.fail("INVALID_OPTION", text("clients.ambiguous", values), { option: "client", value: wanted });
    return 2;
  }
  await operator.evict(found, { now });
  const { client, namespace, leaseId, ttlMs } = found;
  run.emitJson("evicted", { client, namespace, leaseId, now });
  const shown = { client: printable(client), namespace, ttl: formatSpan(ttlMs, run.language) };
  run.print(manageTranslator(run.language)(now ? "clients.ended" : "clients.evicted", shown));
  return 0;
}
