/**
 * Writes and reads the snapshot of a typed state machine. Neither side holds the whole text, so the size of the state
 * is not limited by the length of a string, and the event loop runs between the chunks.
 *
 * A snapshot consists of lines of JSON:
 *
 *     {"typedMachine": 1, "inUse": [NAME, ...]}      the version, and the names of the commands that are in use
 *     [depth, key, value, depth, key, value, ...]    any number of such lines
 *     null                                           the end
 *
 * The triples list the state's tree, each parent before its children. The value of an object or array is `{}` or `[]`,
 * and its children follow with a depth that is greater by one. The key of the root and of an array's element is null.
 */
import { GraftError, isRecord } from "../../errors.ts";
import { jsonOrUndefined } from "../../platform/json.ts";
import { isHandlerName } from "./definition.ts";
import type { Json } from "./json.ts";

export interface MachineSnapshot {
  /** The state must be canonical (see `json.ts`), which also makes it immutable. */
  readonly state: Json;
  readonly inUse: readonly string[];
}

const VERSION = 1;
/** A chunk ends with the first value that brings it to this size. */
const CHUNK_CHARACTERS = 64 * 1024;
const NEWLINE = 0x0a;

const line = (text: string): Uint8Array => Buffer.from(`${text}\n`);

export function* writeSnapshot({ state, inUse }: MachineSnapshot): Generator<Uint8Array> {
  yield line(JSON.stringify({ typedMachine: VERSION, inUse }));
  let text = "";
  for (const triple of triplesOf(state, null, 0)) {
    text += text === "" ? triple : `,${triple}`;
    if (text.length < CHUNK_CHARACTERS) continue;
    yield line(`[${text}]`);
    text = "";
  }
  yield line(`[${text}]\nnull`);
}

function* triplesOf(value: Json, key: string | null, depth: number): Generator<string> {
  const place = `${depth},${JSON.stringify(key)}`;
  if (typeof value !== "object" || value === null) {
    yield `${place},${JSON.stringify(value)}`;
  } else if (isArray(value)) {
    yield `${place},[]`;
    for (const element of value) yield* triplesOf(element, null, depth + 1);
  } else {
    yield `${place},{}`;
    for (const name of Object.keys(value)) yield* triplesOf(value[name] ?? null, name, depth + 1);
  }
}

const isArray = (value: Json): value is readonly Json[] => Array.isArray(value);

/** @throws GraftError SNAPSHOT_UNREADABLE */
export async function readSnapshot(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<MachineSnapshot> {
  const tree = new TreeBuilder();
  let inUse: readonly string[] | null = null;
  let hasEnded = false;
  for await (const value of linesOf(chunks)) {
    if (hasEnded) throw unreadable("it goes on after its end");
    if (inUse === null) inUse = namesIn(value);
    else if (value === null) hasEnded = true;
    else if (!Array.isArray(value) || value.length % 3 !== 0) throw unreadable(MALFORMED);
    else for (let at = 0; at < value.length; at += 3) tree.add(value[at], value[at + 1], value[at + 2]);
  }
  if (inUse === null) throw unreadable(FOREIGN);
  if (!hasEnded) throw unreadable("it ends early");
  return { state: tree.finish(), inUse };
}

function namesIn(header: unknown): readonly string[] {
  if (!isRecord(header) || typeof header.typedMachine !== "number") throw unreadable(FOREIGN);
  if (header.typedMachine !== VERSION) throw unreadable(`its version ${header.typedMachine} is unknown here`);
  if (!Array.isArray(header.inUse) || !header.inUse.every(isHandlerName)) throw unreadable(MALFORMED);
  return header.inUse;
}

/** Yields the value of each complete line, or undefined for a line that is not JSON. */
async function* linesOf(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<unknown> {
  let pieces: Uint8Array[] = [];
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      yield jsonOrUndefined(Buffer.concat([...pieces, chunk.subarray(start, end)]).toString());
      pieces = [];
      start = end + 1;
    }
    if (start < chunk.length) pieces.push(chunk.subarray(start));
  }
  if (pieces.length > 0) yield undefined;
}

/** Builds a canonical value from its triples. */
class TreeBuilder {
  readonly #roots: Json[] = [];
  /** The objects and arrays that may still get children. The one at index n receives the triples of depth n. */
  readonly #open: (Json[] | Record<string, Json>)[] = [this.#roots];

  add(depth: unknown, key: unknown, value: Json): void {
    const parent = typeof depth === "number" ? this.#open[depth] : undefined;
    if (parent === undefined) throw unreadable(MALFORMED);
    while (this.#open.at(-1) !== parent) Object.freeze(this.#open.pop());
    const isParent = typeof value === "object" && value !== null;
    const child = isParent ? (Array.isArray(value) ? [] : Object.create(null)) : value;
    if (Array.isArray(parent)) parent.push(child);
    else if (typeof key === "string") parent[key] = child;
    else throw unreadable(MALFORMED);
    if (isParent) this.#open.push(child);
  }

  finish(): Json {
    for (const parent of this.#open) Object.freeze(parent);
    const [root] = this.#roots;
    if (this.#roots.length !== 1 || typeof root !== "object" || root === null) throw unreadable(MALFORMED);
    return root;
  }
}

const FOREIGN = "another kind of state machine wrote it";
const MALFORMED = "its state is malformed";

const unreadable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the typed state machine cannot read the snapshot: ${reason}`, { reason });
