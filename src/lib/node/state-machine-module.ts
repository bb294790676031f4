/**
 * The user's state machine, as a module that each node's worker loads for itself: a machine is no value that could be handed
 * from thread to thread.
 *
 * Laws: whatever the module does wrong before the first command, the node does not start, and the error names the file. What the
 * machine is asked is its own: a plain Uint8Array, wherever the log has it from, which it may keep or change.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { GraftError, invalidOption, reasonOf } from "../errors.ts";
import type { StateMachine, StateMachineFactory } from "../ports/state-machine.ts";

/** Put there by `program.ts`: code that V8 had compiled before may not import by itself. */
declare const __import: ((url: string) => Promise<Readonly<Record<string, unknown>>>) | undefined;

const importModule = typeof __import === "undefined" ? (url: string) => import(url) : __import;

const METHODS = ["apply", "query", "snapshot", "restore"] as const;

/**
 * Returns the URL of the module. A relative path is resolved against the working directory.
 * @throws GraftError INVALID_OPTION if `module` is neither a string nor a URL.
 */
export function machineUrl(module: string | URL): string {
  if (module instanceof URL) return String(module);
  if (typeof module !== "string")
    throw invalidOption("stateMachine", module, "the path or file: URL of a module that exports createStateMachine");
  if (module.startsWith("file:")) return module;
  return pathToFileURL(resolve(module)).href;
}

/** @throws GraftError MACHINE_UNUSABLE where it cannot be loaded, or exports no `createStateMachine` that gives a machine. */
export async function loadMachine(url: string): Promise<StateMachineFactory> {
  let create: unknown;
  try {
    ({ createStateMachine: create } = await importModule(url));
  } catch (cause) {
    throw unusable(url, reasonOf(cause), cause);
  }
  if (typeof create !== "function") throw unusable(url, "it exports no function createStateMachine");
  return () => {
    let machine: unknown;
    try {
      machine = create();
    } catch (cause) {
      throw unusable(url, `createStateMachine threw: ${reasonOf(cause)}`, cause);
    }
    if (machine instanceof Promise) {
      machine.catch(() => undefined); // Nobody awaits it, and its rejection must not end the process.
      throw unusable(url, "createStateMachine returns a promise, but it must return the state machine itself");
    }
    if (!isMachine(machine)) throw unusable(url, `createStateMachine gives nothing with ${METHODS.join(", ")}`);
    return withCopiedInputs(machine);
  };
}

/** Marks in the data folder of a node: whose machine it was written with, the user's or ours. One of before there were marks has none. */
const OWN_MACHINE = "own-machine";
const KEY_VALUE_STORE = "key-value-store";

/**
 * `open`s a node's folder, unless it was written with the other kind of machine: that would apply commands that are not its own, leave
 * some of its own behind, and in time replace the state by a snapshot of something else.
 * @throws GraftError INVALID_OPTION, before anything was touched
 */
export async function openWithMachineCheck<Node>(
  folder: string,
  isOwn: boolean,
  open: () => Promise<Node>,
): Promise<Node> {
  const [mark, other] = isOwn ? [OWN_MACHINE, KEY_VALUE_STORE] : [KEY_VALUE_STORE, OWN_MACHINE];
  if (existsSync(join(folder, other))) throw isOwn ? machineOfAnother(folder) : machineMissing(folder);
  const node = await open();
  try {
    if (!existsSync(join(folder, mark))) writeFileSync(join(folder, mark), "");
  } catch {
    // The node can do without; the next start tries again.
  }
  return node;
}

function machineMissing(folder: string): GraftError {
  const values = { option: "stateMachine", value: "none", allowed: `the module with which ${folder} was written` };
  return new GraftError("INVALID_OPTION", `${folder} is of a state machine of its own, and none was given`, values);
}

function machineOfAnother(folder: string): GraftError {
  const values = { option: "stateMachine", value: "given", allowed: `none: ${folder} is of the key-value store` };
  return new GraftError("INVALID_OPTION", `${folder} is of the key-value store, and another machine was given`, values);
}

/**
 * The log holds Buffers where it was read back from the disk, and plain arrays elsewhere: `String(command)` would differ from node to
 * node. It holds many commands in one page of memory, and sends that page to others.
 */
const withCopiedInputs = (machine: StateMachine): StateMachine => ({
  apply: (command, index) => machine.apply(new Uint8Array(command), index),
  query: (query) => machine.query(new Uint8Array(query)),
  snapshot: () => machine.snapshot(),
  restore: (chunks) => machine.restore(chunks),
});

function isMachine(value: unknown): value is StateMachine {
  if (typeof value !== "object" || value === null) return false;
  return METHODS.every((name) => typeof Reflect.get(value, name) === "function");
}

const unusable = (file: string, reason: string, cause?: unknown): GraftError =>
  new GraftError(
    "MACHINE_UNUSABLE",
    `the state machine ${file} cannot be used: ${reason}`,
    { file, reason },
    { cause },
  );
