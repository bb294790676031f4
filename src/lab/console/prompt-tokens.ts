/**
 * The table of prompt commands. The help, the completion, the suggestions and the grammar all read it, so they cannot
 * disagree.
 */

import { SIMULATED_KEYWORDS } from "../faults/kinds-of-fault.ts";
import { FAULT_KEYWORDS } from "../scenario/language/parse-fault.ts";

/** A main command has its own line in the overview. */
const main = <Keyword extends string>(keyword: Keyword, example: string) =>
  ({ keyword, example, isMain: true }) as const;
const more = <Keyword extends string>(keyword: Keyword, example: string) =>
  ({ keyword, example, isMain: false }) as const;

/** The commands, in the order of the help. */
export const PROMPT_COMMANDS = [
  main("status", "status"),
  main("show", "show n1"),
  main("log", "log n1"),
  main("crash", "crash leader"),
  main("pause", "pause n2 3s"),
  main("partition", "partition leader | followers"),
  main("link", "link n1>n2 drop 30%"),
  main("disk", "disk n3 full"),
  main("heal", "heal"),
  main("why", "why"),
  main("put", "put a 1"),
  main("get", "get a"),
  main("transfer", "transfer n3"),
  main("chaos", "chaos on gentle"),
  main("help", "help pause"),
  main("quit", "quit"),
  more("isolate", "isolate n1 5s"),
  more("cut", "cut n1 <> n2 10s"),
  more("block", "block AppendEntries from leader 5s"),
  more("stop", "stop n2"),
  more("restart", "restart n2"),
  more("resume", "resume n2"),
  more("slow", "slow n2 20ms every 100ms"),
  more("disconnect", "disconnect n3 2s"),
  more("clog", "clog n3 2s"),
  more("clock", "clock n2 jump 5m"),
  more("wipe", "wipe n3"),
  more("add", "add"),
  more("remove", "remove n2"),
  more("replace", "replace n3"),
  more("tear", "tear n2"),
  more("corrupt", "corrupt n3 log"),
  more("broker", "broker restart"),
  more("hold", "hold Heartbeat to follower 5s"),
  more("release", "release"),
  more("delete", "delete a"),
  more("keys", "keys"),
] as const;

export type PromptKeyword = (typeof PROMPT_COMMANDS)[number]["keyword"];

export const PROMPT_KEYWORDS: readonly PromptKeyword[] = PROMPT_COMMANDS.map(({ keyword }) => keyword);

export const isPromptKeyword = (keyword: string): keyword is PromptKeyword =>
  PROMPT_KEYWORDS.some((known) => known === keyword);

export const exampleOf = (keyword: PromptKeyword): string =>
  PROMPT_COMMANDS.find((one) => one.keyword === keyword)?.example ?? keyword;

/** The keywords of the faults that need the simulator. Only a scenario plays `power loss` live, as a crash. */
export const REFUSED_KEYWORDS: readonly string[] = [...SIMULATED_KEYWORDS, "power"];

/**
 * The faults that a live cluster supports. `heal` is left out, because at the prompt it is a command that ends faults
 * of every kind.
 */
export const LIVE_FAULT_KEYWORDS: readonly string[] = FAULT_KEYWORDS.filter(
  (keyword) => !REFUSED_KEYWORDS.includes(keyword) && keyword !== "heal" && keyword !== "clients",
);

/** Likely guesses, each with the command to suggest instead. */
export const SYNONYMS: Readonly<Record<string, PromptKeyword>> = {
  // The nearest spelling of a word such as `unblock` is the fault itself.
  ...Object.fromEntries(LIVE_FAULT_KEYWORDS.map((fault) => [`un${fault}`, "heal"])),
  unhold: "release",
  kill: "crash",
  start: "restart",
  revive: "restart",
  reboot: "restart",
  freeze: "pause",
  thaw: "resume",
  unpause: "resume",
  unfreeze: "resume",
  split: "partition",
  set: "put",
  write: "put",
  read: "get",
  del: "delete",
  list: "keys",
  scan: "keys",
  leader: "status",
  nodes: "status",
  faults: "status",
  ls: "status",
  inspect: "show",
  state: "show",
  info: "show",
  entries: "log",
  fix: "heal",
  recover: "heal",
  repair: "heal",
  reconnect: "heal",
  clients: "chaos",
  join: "add",
  leave: "remove",
  stepdown: "transfer",
};

/** The prompt has no command for these words, and their nearest spellings are unrelated. Each has its own advice. */
export const MISSING_COMMANDS: ReadonlyMap<string, "prompt.noLocks" | "prompt.noClear"> = new Map([
  ["lock", "prompt.noLocks"],
  ["locks", "prompt.noLocks"],
  ["unlock", "prompt.noLocks"],
  ["clear", "prompt.noClear"],
  ["cls", "prompt.noClear"],
]);
