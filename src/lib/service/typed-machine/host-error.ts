/**
 * Recognizes errors that depend on the host: one node may throw them while another runs the same command successfully.
 *
 * Such an error stops a node, so false matches must be avoided. An error of V8 must match in both its class and its
 * whole message, so a handler's own error that quotes a caller's input never matches. Fixed limits of the engine, such
 * as the longest string, are the same on every node and do not count.
 */
import { types } from "node:util";

const ENGINE_MESSAGES: ReadonlyMap<string, RegExp> = new Map([
  [
    "RangeError",
    /^(Maximum call stack size exceeded|Array buffer allocation failed|WebAssembly\.[\w.]+\(\): (could not allocate memory|Out of memory.*))$/,
  ],
  ["SyntaxError", /^Invalid regular expression: .*: (Stack overflow|Maximum call stack size exceeded)$/s],
]);

/** The longest chain of causes that is searched. The limit also ends a chain that contains itself. */
const CAUSES_MAX = 16;

/**
 * Searches `thrown` and its causes for an exhausted stack, a failed allocation or a failed system call. Returns that
 * error, or null.
 */
export function hostErrorIn(thrown: unknown): Error | null {
  try {
    let error = thrown;
    for (let depth = 0; depth <= CAUSES_MAX && types.isNativeError(error); depth += 1) {
      if (dependsOnHost(error)) return error;
      error = error.cause;
    }
  } catch {
    // A getter of the handler's own error has thrown. Such an error does not depend on the host.
  }
  return null;
}

function dependsOnHost({ name, message, code, errno, syscall }: NodeJS.ErrnoException): boolean {
  if (code === "ERR_MEMORY_ALLOCATION_FAILED") return true;
  if (typeof errno === "number" && typeof syscall === "string") return true;
  return ENGINE_MESSAGES.get(name)?.test(message) === true;
}
