/**
 * The warnings of a scenario. A warning names a line that has passed without checking what it says. It changes neither
 * the verdict nor the exit code. This file finds those that the text alone shows, and the player adds the others.
 */

import type { Action, NodeName, Scenario, SourceLine, Statement } from "./language/syntax.ts";

export type Unchecked =
  /** The node is not part of the cluster, and no line adds it. */
  | { readonly type: "unknownNode"; readonly node: string }
  /** The line names the value of a read, but does not need the read to succeed. */
  | { readonly type: "ignoredValue" }
  /** `begin` sends all writes at once, although the line says `one by one`. */
  | { readonly type: "notOneByOne" }
  /** Earlier lines took `lateMs` longer than the line's `at` allows. */
  | { readonly type: "overdue"; readonly lateMs: number }
  /** The previous line took `tookMs`, which is at least as long as the line's `after`. */
  | { readonly type: "usedUp"; readonly tookMs: number }
  /** The condition needs the cluster's answers, and the last `silentMs` of its `for` brought none. */
  | { readonly type: "silent"; readonly silentMs: number }
  /** The audit had no key to read. */
  | { readonly type: "nothingWritten" }
  /** `followers` referred to no node. */
  | { readonly type: "noFollowers" }
  /** `let ... be term` ran while no node was running. */
  | { readonly type: "noTerm" }
  /** A `block` or a `hold` has hit no message. */
  | { readonly type: "noHits" }
  /** A live cluster has played `power loss` as a crash. */
  | { readonly type: "onlyCrash" };

export type ScenarioWarning = SourceLine & Unchecked;

/** Reports what the current line has left unchecked. */
export type OnUnchecked = (unchecked: Unchecked) => void;

/** Returns the warnings that do not depend on how the scenario runs. */
export function warningsOfText(scenario: Scenario): ScenarioWarning[] {
  const ofClauses = scenario.statements.flatMap(({ line, text, action }) => {
    const unchecked = ignoredClause(action);
    return unchecked === null ? [] : [{ line, text, ...unchecked }];
  });
  return [...unknownNodes(scenario), ...ofClauses];
}

function ignoredClause(action: Action): Unchecked | null {
  if (action.type !== "operate") return null;
  const { operation, how } = action;
  if (operation.type === "read" && operation.value !== undefined && how !== "must") return { type: "ignoredValue" };
  return operation.type === "writeMany" && operation.oneByOne && how === "begin" ? { type: "notOneByOne" } : null;
}

/**
 * Warns once for each node, at the first line that names it. A line that expects UNKNOWN_NODE names such a node on
 * purpose.
 */
function unknownNodes({ cluster, statements, mentions }: Scenario): ScenarioWarning[] {
  if (cluster.isSelfFormed) return [];
  const added = addedNodes(statements);
  const onPurpose = statements.filter(({ action }) => action.type === "operate" && action.code === "UNKNOWN_NODE");
  const excused = new Set(onPurpose.map(({ line }) => line));
  const warnings = new Map<NodeName, ScenarioWarning>();
  for (const { line, text, node } of mentions) {
    const exists = Number(node.slice(1)) <= cluster.size || added.has(node);
    if (!exists && !excused.has(line) && !warnings.has(node))
      warnings.set(node, { line, text, type: "unknownNode", node });
  }
  return [...warnings.values()];
}

function addedNodes(statements: readonly Statement[]): Set<NodeName> {
  const aliases = new Map<string, NodeName>();
  const idOf = (name: NodeName): NodeName => aliases.get(name) ?? name;
  const added = new Set<NodeName>();
  for (const { action } of statements) {
    if (action.type === "let") aliases.set(action.name, idOf(action.value));
    if (action.type === "operate" && (action.operation.type === "add" || action.operation.type === "replace"))
      added.add(idOf(action.operation.node));
  }
  return added;
}
