/**
 * Finds the typed handler of a call without decoding its input, which may cost more than the call itself.
 *
 * Clients write the name first, as in `{"query":"total","input":...}`. Only the first call with such a beginning is
 * decoded. A call that is written in another way is decoded each time.
 */
import type { Sessions } from "./sessions.ts";

export interface HandlerName {
  readonly kind: "command" | "query";
  readonly name: string;
}

interface KnownHandler {
  readonly handler: HandlerName;
  /** The bytes of a call up to the end of the name. */
  readonly beginning: Uint8Array;
}

export class HandlerNames {
  readonly #stateMachine: Pick<Sessions, "handlerOf">;
  /** Only the handlers of the definition get here, which bounds the lists. */
  readonly #known: Record<HandlerName["kind"], KnownHandler[]> = { command: [], query: [] };

  constructor(stateMachine: Pick<Sessions, "handlerOf">) {
    this.#stateMachine = stateMachine;
  }

  /** Returns undefined if no typed handler runs the call. */
  of(kind: HandlerName["kind"], call: Uint8Array): HandlerName | undefined {
    const known = this.#known[kind];
    for (const { handler, beginning } of known) if (beginsWith(call, beginning)) return handler;
    const name = this.#stateMachine.handlerOf(kind, call);
    if (name === undefined) return undefined;
    const handler = { kind, name };
    const beginning = Buffer.from(`{"${kind}":${JSON.stringify(name)}`);
    if (beginsWith(call, beginning)) known.push({ handler, beginning });
    return handler;
  }
}

/** Compares from the end, where the beginnings of two handlers differ. */
function beginsWith(bytes: Uint8Array, beginning: Uint8Array): boolean {
  for (let at = beginning.length - 1; at >= 0; at -= 1) if (bytes[at] !== beginning[at]) return false;
  return true;
}
