/**
 * One pass over an import file. It yields each key once, and checks what only the whole file shows.
 *
 * Objects of type `item` must be followed by the `list` object that counts them, which reveals a file that was cut off.
 * etcd's answer has a count too. Other objects need none.
 */
import { type ImportRequest, kvText } from "../arguments.ts";
import { type FileMessage, ImportFileError, shown } from "./file-error.ts";
import {
  base64Likelihood,
  formatOf,
  type ImportEntry,
  importEntryOf,
  looksEncoded,
  refuseUnknownFields,
} from "./formats.ts";
import { type JsonObject, jsonObjects } from "./json-objects.ts";
import { SeenKeys } from "./seen-keys.ts";

/** This bounds the memory of `SeenKeys`, at 320 MiB. */
const KEYS_MAX = 12_000_000;

/**
 * The keys that stand for live replicas of a job, and the count of shards that those have agreed on. They are
 * recognized by name, because older exports do not mark them.
 */
const REPLICA_KEY = /^_graft\/(?:starts\/|shards\/[^/]+\/(?:(?:replicas|newcomers|failures|counts)\/|count$))/;

type CountedWarning = "leasedSkipped" | "ephemeralSkipped" | "replicasSkipped" | "noLifetimes" | "flagsDropped";

const LIST_FIELDS = ["type", "prefix", "count", "at"];
const ETCD_ANSWER_FIELDS = ["header", "kvs", "more", "count"];

/** etcd's gateway writes numbers as strings. */
const isSet = (number: unknown): boolean => String(number ?? 0) !== "0";

export class FilePass {
  /** The keys that were left out because they were to vanish. */
  skipped = 0;
  /** The number of keys that each warning is about. */
  readonly #counts = new Map<CountedWarning, number>();
  readonly #request: ImportRequest;
  readonly #seen = new SeenKeys();
  /** The items since the last list, and the elements of the current `kvs`. */
  readonly #uncounted = { items: 0, kvs: 0 };
  readonly #etcd = { keys: 0, values: 0 };
  #lastLine = 0;
  #isAllEncoded = true;
  /** What the values of the objects that name no format look like. */
  readonly #likelihoods = new Set<ReturnType<typeof base64Likelihood>>();

  constructor(request: ImportRequest) {
    this.#request = request;
  }

  /**
   * Yields the entries that each chunk completes.
   * @throws ImportFileError, or the error of `chunks`
   */
  async *entries(chunks: AsyncIterable<Buffer>): AsyncGenerator<ImportEntry[]> {
    for await (const objects of jsonObjects(chunks)) {
      const entries: ImportEntry[] = [];
      for (const object of objects) {
        this.#lastLine = object.line;
        const entry = this.#isEndOfList(object) ? null : this.#newEntry(object);
        if (entry !== null) entries.push(entry);
      }
      yield entries;
    }
    // Even the list of an empty store has its last line, so an empty file is an export that failed.
    if (this.#lastLine === 0) throw new ImportFileError(1, kvText("empty"));
    if (this.#request.isPartial) return;
    if (this.#uncounted.items > 0) throw new ImportFileError(this.#lastLine, kvText("noCount"));
    if (this.#etcd.keys > 0 && this.#etcd.values === 0) throw new ImportFileError(this.#lastLine, kvText("keysOnly"));
  }

  /** What the user should know about a file that has passed. */
  get warnings(): FileMessage[] {
    return [...[...this.#counts].map(([warning, count]) => kvText(warning, { count })), ...this.#encodingWarnings()];
  }

  #encodingWarnings(): FileMessage[] {
    if (this.#isAllEncoded && this.#seen.size > 0) return [kvText("looksEncoded")];
    return this.#likelihoods.has("likely") && !this.#likelihoods.has("impossible") ? [kvText("valuesLookEncoded")] : [];
  }

  /** Also compares the count of a list with the objects before it. */
  #isEndOfList(object: JsonObject): boolean {
    const { fields, line, isInKvs } = object;
    const isEtcdAnswer = "header" in fields && !("key" in fields);
    if (isInKvs || !(isEtcdAnswer || fields.type === "list")) return false;
    refuseUnknownFields(object, isEtcdAnswer ? ETCD_ANSWER_FIELDS : LIST_FIELDS);
    const counter = isEtcdAnswer ? "kvs" : "items";
    const count = String(fields.count ?? 0);
    const found = this.#uncounted[counter];
    if (count !== String(found) && !this.#request.isPartial)
      throw new ImportFileError(line, kvText("wrongCount", { count: shown(count), found }));
    this.#uncounted[counter] = 0;
    return true;
  }

  /** Returns null for a key that is skipped, or that was seen before. */
  #newEntry(object: JsonObject): ImportEntry | null {
    const { fields, line, isInKvs } = object;
    const { type = "get" } = fields;
    if (type !== "item" && type !== "get")
      throw new ImportFileError(line, kvText("wrongType", { type: shown(JSON.stringify(type)) }));
    if (type === "item") this.#uncounted.items += 1;
    if (isInKvs) this.#uncounted.kvs += 1;
    const format = formatOf(object);
    const entry = importEntryOf(object, format);
    if (format === "etcd") this.#etcd.keys += 1;
    if (format === "etcd" && "value" in fields) this.#etcd.values += 1;
    this.#isAllEncoded &&= format === "graft" && looksEncoded(object);
    if (format === "graft" && !("type" in fields)) this.#likelihoods.add(base64Likelihood(fields.value));
    if (!this.#isNew(entry, line)) return null;
    if (isSet(fields.flags)) this.#count("flagsDropped");
    return this.#unlessTemporary(entry, object);
  }

  /** A key that was to vanish must not become a lasting one unnoticed. */
  #unlessTemporary(entry: ImportEntry, { fields, line }: JsonObject): ImportEntry | null {
    if (REPLICA_KEY.test(entry.key)) return this.#skip("replicasSkipped");
    if (fields.ephemeral) return this.#request.leased === "keep" ? entry : this.#skip("ephemeralSkipped");
    if (entry.ttlMs !== null) return entry;
    if (fields.type === "item" && !("ttlMs" in fields)) this.#count("noLifetimes");
    return isSet(fields.lease) ? this.#leased(entry, line) : entry;
  }

  #count(warning: CountedWarning): void {
    this.#counts.set(warning, (this.#counts.get(warning) ?? 0) + 1);
  }

  #skip(reason: CountedWarning): null {
    this.skipped += 1;
    this.#count(reason);
    return null;
  }

  #isNew(entry: ImportEntry, line: number): boolean {
    const earlier = this.#seen.add(entry, line);
    if (earlier?.isSame === false)
      throw new ImportFileError(line, kvText("twoValues", { key: shown(entry.key), earlier: earlier.line }));
    if (this.#seen.size > KEYS_MAX) throw new ImportFileError(line, kvText("manyKeys", { keysMax: KEYS_MAX }));
    return earlier === null;
  }

  /** An export does not say when a lease ends, and a lock or a registration must not become permanent by accident. */
  #leased(entry: ImportEntry, line: number): ImportEntry | null {
    const { leased } = this.#request;
    if (leased === null) throw new ImportFileError(line, kvText("leased", { key: shown(entry.key) }));
    return leased === "keep" ? entry : this.#skip("leasedSkipped");
  }
}
