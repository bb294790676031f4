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
 * Version 2 needs feature level 4, and is written once the log has held an outcome or a part of one. Its first line
 * also has the field `"chain": {"head": ID, "stateBytes": N, "commandsEndIndex": N, "partsOf": ID}`, where an ID is
 * `{"term": N, "serial": N}`. The next lines are strings, each with one part of the outcome `partsOf` in base64.
 *
 * The triples list the state's tree, each parent before its children. The value of an object or array is `{}` or `[]`,
 * and its children follow with a depth that is greater by one. The key of the root and of an array's element is null.
 */
import { GraftError, isRecord } from "../../errors.ts";
import { jsonOrUndefined } from "../../platform/json.ts";
import type { Index } from "../../raft/core/types.ts";
import { isNumber, shaped } from "../../wire/json-checks.ts";
import { isHandlerName } from "./definition.ts";
import type { OutcomeId } from "./outcomes.ts";
import { ArrayBuilder, ObjectBuilder } from "./state/container-builder.ts";
import { Containers } from "./state/containers.ts";
import { isJsonArray, type Json } from "./state/json.ts";
import { StateWalk } from "./state/state-walk.ts";

interface ChainHeader {
  readonly head: OutcomeId;
  readonly stateBytes: number;
  readonly commandsEndIndex: Index;
  readonly partsOf: OutcomeId;
}

/** What `outcome-chain.ts` keeps beside the state. */
export interface ChainSnapshot extends ChainHeader {
  readonly parts: readonly Uint8Array[];
}

export interface MachineSnapshot {
  /** The state must be canonical (see `json.ts`), which also makes it immutable. */
  readonly state: Json;
  readonly inUse: readonly string[];
  readonly chain: ChainSnapshot | null;
}

/** How a snapshot of any version begins. */
export const SNAPSHOT_START = '{"typedMachine":';

/** A chunk ends with the first value that brings it to this size. */
const CHUNK_CHARACTERS = 64 * 1024;
const NEWLINE = 0x0a;

const line = (text: string): Uint8Array => Buffer.from(`${text}\n`);

/** `visit` is called for each triple. */
export function* writeSnapshot(
  { state, inUse, chain }: MachineSnapshot,
  visit?: (key: string | null, value: Json) => void,
): Generator<Uint8Array> {
  if (chain === null) yield line(JSON.stringify({ typedMachine: 1, inUse }));
  else {
    const { parts, ...header } = chain;
    yield line(JSON.stringify({ typedMachine: 2, inUse, chain: header }));
    for (const part of parts) yield line(`"${Buffer.from(part).toString("base64")}"`);
  }
  let text = "";
  for (const walk = new StateWalk(state); walk.next(); ) {
    const { depth, key, value } = walk;
    visit?.(key, value);
    const triple = `${depth},${key === null ? key : JSON.stringify(key)},${valueText(value)}`;
    text += text === "" ? triple : `,${triple}`;
    if (text.length < CHUNK_CHARACTERS) continue;
    yield line(`[${text}]`);
    text = "";
  }
  yield line(`[${text}]\nnull`);
}

function valueText(value: Json): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  return isJsonArray(value) ? "[]" : "{}";
}

/**
 * `known` is as for `SnapshotReader`.
 * @throws GraftError SNAPSHOT_UNREADABLE
 */
export async function readSnapshot(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  known: Json = null,
  containers = new Containers(),
): Promise<MachineSnapshot> {
  const reader = new SnapshotReader(known, containers);
  for await (const chunk of chunks) reader.add(chunk);
  return reader.finish();
}

interface Header {
  readonly inUse: readonly string[];
  readonly chain: ChainHeader | null;
}

/** Makes something of the triples of a state, which it receives in their order. */
export interface TripleSink<Result> {
  add(depth: unknown, key: unknown, value: Json): void;
  finish(): Result;
}

/** Reads a snapshot from chunks that may end anywhere. Both methods throw GraftError SNAPSHOT_UNREADABLE. */
export class SnapshotParser<State> {
  readonly #tree: TripleSink<State>;
  readonly #parts: Uint8Array[] = [];
  /** The pieces of the line that is not complete yet. */
  #pieces: Uint8Array[] = [];
  #header: Header | null = null;
  #hasEnded = false;

  constructor(tree: TripleSink<State>) {
    this.#tree = tree;
  }

  add(chunk: Uint8Array): void {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      this.#addLine(jsonOrUndefined(Buffer.concat([...this.#pieces, chunk.subarray(start, end)]).toString()));
      this.#pieces = [];
      start = end + 1;
    }
    if (start < chunk.length) this.#pieces.push(chunk.subarray(start));
  }

  finish(): Omit<MachineSnapshot, "state"> & { readonly state: State } {
    if (this.#pieces.length > 0) this.#addLine(undefined);
    if (this.#header === null) throw unreadable(FOREIGN);
    if (!this.#hasEnded) throw unreadable("it ends early");
    const { inUse, chain } = this.#header;
    return { state: this.#tree.finish(), inUse, chain: chain && { ...chain, parts: this.#parts } };
  }

  /** `value` is undefined for a line that is not JSON. */
  #addLine(value: unknown): void {
    if (this.#hasEnded) throw unreadable("it goes on after its end");
    if (this.#header === null) this.#header = headerIn(value);
    else if (value === null) this.#hasEnded = true;
    else if (typeof value === "string" && this.#header.chain !== null) this.#parts.push(Buffer.from(value, "base64"));
    else if (!Array.isArray(value) || value.length % 3 !== 0) throw unreadable(MALFORMED);
    else for (let at = 0; at < value.length; at += 3) this.#tree.add(value[at], value[at + 1], value[at + 2]);
  }
}

/** The parser that builds the state in memory. */
export class SnapshotReader extends SnapshotParser<Json> {
  /** `known` is the canonical state that the node has now. The parts that the snapshot repeats are not built again. */
  constructor(known: Json, containers: Containers) {
    super(new TreeBuilder(known, containers));
  }
}

const isId = shaped<OutcomeId>({ term: isNumber, serial: isNumber });

const isChain = shaped<ChainHeader>({ head: isId, stateBytes: isNumber, commandsEndIndex: isNumber, partsOf: isId });

function headerIn(header: unknown): Header {
  if (!isRecord(header) || typeof header.typedMachine !== "number") throw unreadable(FOREIGN);
  const { typedMachine: version, inUse, chain } = header;
  if (version !== 1 && version !== 2) throw unreadable(`its version ${version} is unknown here`);
  if (!Array.isArray(inUse) || !inUse.every(isHandlerName)) throw unreadable(MALFORMED);
  if (version === 1) return { inUse, chain: null };
  if (!isChain(chain)) throw unreadable(MALFORMED);
  return { inUse, chain };
}

/** Builds a canonical value from its triples. It shares with `known` whatever is equal and at the same place. */
class TreeBuilder {
  readonly #containers: Containers;
  /** Receives the root. */
  readonly #top: ArrayBuilder;
  /** The objects and arrays that may still get children. The one at index n has the depth n. */
  readonly #open: { readonly key: string; readonly builder: ArrayBuilder | ObjectBuilder }[] = [];

  constructor(known: Json, containers: Containers) {
    this.#containers = containers;
    this.#top = new ArrayBuilder(containers, [known]);
  }

  add(depth: unknown, givenKey: unknown, value: Json): void {
    if (typeof depth !== "number") throw unreadable(MALFORMED);
    this.#closeFrom(depth);
    const parent = this.#innermost;
    const lacksKey = parent instanceof ObjectBuilder && typeof givenKey !== "string";
    if (depth !== this.#open.length || lacksKey) throw unreadable(MALFORMED);
    const key = typeof givenKey === "string" ? givenKey : "";
    if (typeof value !== "object" || value === null) return parent.add(key, value);
    const Builder = isJsonArray(value) ? ArrayBuilder : ObjectBuilder;
    this.#open.push({ key, builder: new Builder(this.#containers, parent.knownChild(key)) });
  }

  finish(): Json {
    this.#closeFrom(0);
    const [root, second] = this.#top.finish() as readonly Json[];
    if (second !== undefined || typeof root !== "object" || root === null) throw unreadable(MALFORMED);
    return root;
  }

  get #innermost(): ArrayBuilder | ObjectBuilder {
    return this.#open.at(-1)?.builder ?? this.#top;
  }

  #closeFrom(depth: number): void {
    while (this.#open.length > depth) {
      const closed = this.#open.pop();
      if (closed === undefined) throw unreadable(MALFORMED);
      this.#innermost.add(closed.key, closed.builder.finish());
    }
  }
}

const FOREIGN = "another kind of state machine wrote it";
const MALFORMED = "its state is malformed";

export const malformedState = (): GraftError => unreadable(MALFORMED);

const unreadable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the typed state machine cannot read the snapshot: ${reason}`, { reason });
