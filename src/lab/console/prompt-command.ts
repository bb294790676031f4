/** The parsed commands of the prompt, as plain data. A name such as `leader` is resolved only when the command runs. */
import type { ChaosLevel } from "../chaos/plan.ts";
import type { Fault } from "../faults/fault.ts";
import type { SyntaxProblem } from "../scenario/language/cursor.ts";
import type { NodeName } from "../scenario/language/syntax.ts";

/** The largest seed that a user may type. */
export const SEED_MAX = 999_999_999;

export type PromptCommand =
  | { readonly type: "status" | "heal" | "quit" }
  /** Ends the faults of one node. */
  | { readonly type: "healNode"; readonly node: NodeName }
  /** Ends the fault that `status` lists under this number. */
  | { readonly type: "healFault"; readonly id: number }
  /** With `all`, every retained explanation is shown instead of only the latest. */
  | { readonly type: "why"; readonly all: boolean }
  /** `show` prints the state of a node, and `log` the end of its log. */
  | { readonly type: "show" | "log"; readonly node: NodeName }
  /** A null `about` selects the overview of all commands. */
  | { readonly type: "help"; readonly about: string | null }
  | {
      readonly type: "fault";
      readonly fault: Fault<NodeName>;
      /** Null selects the fault's own duration, or else the default. */
      readonly forMs: number | null;
      readonly force: boolean;
    }
  | { readonly type: "put"; readonly key: string; readonly value: string }
  | { readonly type: "get" | "delete"; readonly key: string }
  /** An empty `prefix` selects all keys. */
  | { readonly type: "keys"; readonly prefix: string }
  /** With a null `node`, the leader chooses its successor. */
  | { readonly type: "transfer"; readonly node: NodeName | null }
  /** A null `node` selects the next free id. */
  | { readonly type: "add"; readonly node: string | null }
  | { readonly type: "remove" | "replace"; readonly node: NodeName }
  | { readonly type: "chaosOff" }
  | {
      readonly type: "chaosOn";
      readonly level: ChaosLevel;
      /** Null selects a random seed. */
      readonly seed: number | null;
      /** Null runs chaos until `chaos off`. */
      readonly forMs: number | null;
    };

/** The reason why a line could not be parsed. */
export type PromptProblem =
  | { readonly type: "unknownCommand"; readonly column: number; readonly keyword: string }
  /** `keyword` is the command whose arguments are wrong. */
  | { readonly type: "notUnderstood"; readonly keyword: string; readonly problem: SyntaxProblem }
  /** The line names a condition of a link, such as `drop 2%`, without the command `link`. */
  | { readonly type: "needsLink"; readonly column: number; readonly condition: string }
  /** A fault of nodes or links names a site, as in `crash eu`. `nodes` are those of the site. */
  | { readonly type: "needsNodes"; readonly column: number; readonly site: string; readonly nodes: readonly string[] }
  | { readonly type: "simulatedOnly"; readonly column: number; readonly keyword: string };

export type ParsedLine =
  | { readonly type: "nothing" }
  | { readonly type: "command"; readonly command: PromptCommand }
  | { readonly type: "problem"; readonly problem: PromptProblem };
