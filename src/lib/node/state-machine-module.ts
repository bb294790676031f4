/**
 * Loads the user's state machine. It is given as a module that each worker imports, because an object with methods
 * cannot be passed between threads. The module exports `createStateMachine`, or a typed state machine as its default.
 *
 * If the module fails before the first command, the node does not start and the error names the file. The state machine
 * receives each command and query as a plain Uint8Array of its own, which it may keep or change.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { GraftError, invalidOption, isRecord, reasonOf } from "../errors.ts";
import { PRIVATE_FILE } from "../platform/permissions.ts";
import {
  hasRunWithoutMachine,
  MARKERS,
  type MachineKind,
  markedKind,
  mayOpen,
} from "../service/ports/folder-marker.ts";
import type { StateMachine, StateMachineFactory } from "../service/ports/state-machine.ts";
import { isMachineDefinition, type MachineDefinition } from "../service/typed-machine/definition.ts";
import { importModule } from "./import-module.ts";
import { needsLoader, TYPESCRIPT_ADVICE } from "./typescript-module.ts";
import { type HandlerWrapper, wrappedDefinition, wrappedMachine } from "./wrapped-handlers.ts";

const MODULE_ALLOWED =
  "the path or file: URL of a module that exports createStateMachine, or the result of defineMachine as its default";

export type LoadedMachine = StateMachineFactory & {
  readonly kind: MachineKind;
  /** The names of the commands of a typed state machine. */
  readonly commands?: readonly string[];
};

const METHODS = ["apply", "query", "snapshot", "restore"] as const;

/**
 * Returns the URL of the module. A relative path is resolved against the working directory.
 * @throws GraftError INVALID_OPTION if `module` is neither a string nor a URL.
 */
export function machineUrl(module: string | URL): string {
  if (module instanceof URL) return String(module);
  if (typeof module !== "string") throw invalidOption("stateMachine", module, MODULE_ALLOWED);
  if (module.startsWith("file:")) return module;
  return pathToFileURL(resolve(module)).href;
}

/** A thread imports each URL once, so a node that starts again in the same thread runs the code of the first start. */
const moduleHashes = new Map<string, string>();

/** Returns the SHA-256 of a module's file, or null if the URL names no readable file. Call it before the import. */
export function moduleHashOf(url: string): string | null {
  try {
    const hash =
      moduleHashes.get(url) ??
      createHash("sha256")
        .update(readFileSync(new URL(url)))
        .digest("hex");
    moduleHashes.set(url, hash);
    return hash;
  } catch {
    // A loader may still resolve the URL. Otherwise the import reports the error.
    return null;
  }
}

/**
 * Returns a factory for the state machine of a definition, or of the module with the given URL.
 * @throws GraftError MACHINE_UNUSABLE if the module cannot be loaded or exports no state machine. The factory throws
 * the same code if it cannot create the state machine.
 */
export async function loadMachine(
  source: string | MachineDefinition,
  wrapper?: HandlerWrapper,
): Promise<LoadedMachine> {
  if (typeof source !== "string") return typedFactory("definition", source, wrapper);
  const { createStateMachine: create, default: exported } = await exportsOf(source);
  if (typeof create === "function")
    return Object.assign(
      bytesFactory(source, () => create(), wrapper),
      { kind: "bytes" } as const,
    );
  // A module that was compiled to CommonJS has its default export one level deeper.
  const definition = [exported, isRecord(exported) ? exported.default : null].find(isMachineDefinition);
  if (definition !== undefined) return typedFactory(source, definition, wrapper);
  throw unusable(source, "it exports no function createStateMachine, and no result of defineMachine as its default");
}

async function exportsOf(url: string): Promise<Readonly<Record<string, unknown>>> {
  try {
    return await importModule(url);
  } catch (cause) {
    const advice = needsLoader(url, cause) ? `. ${TYPESCRIPT_ADVICE}` : "";
    throw unusable(url, `${reasonOf(cause)}${advice}`, cause);
  }
}

async function typedFactory(
  file: string,
  definition: MachineDefinition,
  wrapper?: HandlerWrapper,
): Promise<LoadedMachine> {
  const { TypedMachine } = await import("../service/typed-machine/typed-machine.ts");
  const create = (): StateMachine => {
    try {
      return new TypedMachine(wrapper ? wrappedDefinition(definition, wrapper) : definition);
    } catch (cause) {
      throw unusable(file, `initial failed: ${reasonOf(cause)}`, cause);
    }
  };
  return Object.assign(create, { kind: "typed", commands: Object.keys(definition.commands) } as const);
}

function bytesFactory(url: string, create: () => unknown, wrapper?: HandlerWrapper): StateMachineFactory {
  return () => {
    let machine: unknown;
    try {
      machine = create();
    } catch (cause) {
      throw unusable(url, `createStateMachine threw: ${reasonOf(cause)}`, cause);
    }
    if (machine instanceof Promise) {
      machine.catch(() => undefined); // Nothing awaits the promise, and its rejection must not end the process.
      throw unusable(url, "createStateMachine returns a promise, but it must return the state machine itself");
    }
    if (!isMachine(machine))
      throw unusable(url, `createStateMachine must return an object with the methods ${METHODS.join(", ")}`);
    return wrapper ? wrappedMachine(withCopiedInputs(machine), wrapper) : withCopiedInputs(machine);
  };
}

/**
 * Calls `open`, unless the folder was written with another kind of state machine. The wrong state machine would
 * misread the commands in the log, and would later replace the state with a snapshot of its own.
 * @throws GraftError INVALID_OPTION, before the folder is changed
 */
export async function openWithMachineCheck<Node>(
  folder: string,
  kind: MachineKind,
  open: (wasStore: boolean) => Promise<Node>,
): Promise<Node> {
  const hasFile = (name: string): boolean => existsSync(join(folder, name));
  const found = markedKind(hasFile);
  const wasStore = hasRunWithoutMachine(hasFile);
  if (found !== null && !mayOpen(kind, found, wasStore))
    throw found === "store" ? machineAddedLater(folder, kind) : wrongKind(folder, kind, found);
  const node = await open(wasStore);
  try {
    for (const marker of MARKERS[kind])
      if (!existsSync(join(folder, marker))) writeFileSync(join(folder, marker), "", { mode: PRIVATE_FILE });
  } catch {
    // The node works without the marker, and the next start tries again.
  }
  return node;
}

export function wrongKind(folder: string, given: MachineKind, found: MachineKind): GraftError {
  if (found === "store")
    return invalidOption("stateMachine", "given", `none: ${folder} was written by the key-value store`);
  const names = { store: "none", bytes: "a state machine of bytes", typed: "a typed state machine" };
  return invalidOption("stateMachine", names[given], `the module with which ${folder} was written`);
}

/** The folder does not show whether only this node was started without the state machine, or the whole cluster. */
function machineAddedLater(folder: string, given: MachineKind): GraftError {
  const { message, values } = wrongKind(folder, given, "store");
  const advice =
    "A state machine of bytes cannot be added later. If the other nodes run it, start this node with `join: true` on an empty folder. " +
    "Otherwise start a new cluster of another name on empty folders, or leave the option out.";
  return new GraftError("INVALID_OPTION", `${message} ${advice}`, { ...values, folder, reason: "machineAddedLater" });
}

/**
 * Copies each command and query. Entries that were read from disk are Buffers and others are plain arrays, so
 * `String(command)` would differ between nodes. Commands also share memory with the log, which the node sends to its
 * peers.
 */
const withCopiedInputs = (machine: StateMachine): StateMachine => ({
  apply: (command, index) => machine.apply(new Uint8Array(command), index),
  query: (query) => machine.query(new Uint8Array(query)),
  snapshot: () => machine.snapshot(),
  restore: (chunks) => machine.restore(chunks),
  hasCanonicalSnapshots: machine.hasCanonicalSnapshots === true,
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
