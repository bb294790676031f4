/**
 * Splits a stream of JSON text into objects, so that only one of them is in memory at a time. The objects may
 * follow one another, as in JSON Lines, or be in an array at the top level, or in the array `kvs` of an object,
 * which is how etcd answers.
 *
 * This file only finds where each object ends, and `JSON.parse` reads it. The streaming parsers on npm do not serve:
 * `@streamparser/json` drops a U+FEFF from some strings, and `stream-json` takes over twice the time and names no line.
 */
import { GzipError } from "../../../../lib/platform/input.ts";
import { textChunks, UndecodableText } from "../../../../lib/platform/text-chunks.ts";
import { kvText } from "../arguments.ts";
import { ImportFileError, shown } from "./file-error.ts";

/** The largest value, with every byte escaped, takes 1.5 million characters. */
const OBJECT_CHARACTERS_MAX = 4_000_000;
/** This ends an input that is endless, or that decompresses without end. */
const FILE_GIB_MAX = 16;

export type JsonFields = Readonly<Record<string, unknown>>;

export interface JsonObject {
  readonly fields: JsonFields;
  /** The line on which the object begins. */
  readonly line: number;
  /** Whether the object is an element of `kvs`. The object around it follows its last element, with an empty `kvs`. */
  readonly isInKvs: boolean;
}

/**
 * Yields the objects that each chunk completes.
 * @throws ImportFileError, or the error of `chunks`
 */
export async function* jsonObjects(chunks: AsyncIterable<Buffer>): AsyncGenerator<Iterable<JsonObject>> {
  const splitter = new Splitter();
  let characters = 0;
  try {
    for await (const text of textChunks(chunks)) {
      characters += text.length;
      if (characters > FILE_GIB_MAX * 2 ** 30)
        throw new ImportFileError(splitter.line, kvText("largeFile", { gibMax: FILE_GIB_MAX }));
      yield splitter.split(text);
    }
  } catch (error) {
    if (error instanceof UndecodableText) throw new ImportFileError(splitter.line, kvText("notUnicode"));
    if (!(error instanceof GzipError)) throw error;
    throw new ImportFileError(splitter.line, kvText(error.isTruncated ? "gzipTruncated" : "gzipDamaged"));
  }
  splitter.end();
}

/** An object whose closing brace has not been read yet. */
interface OpenObject {
  readonly line: number;
  source: string;
  depth: number;
  /** The number of its own fields, which reveals a field that is given twice. */
  colons: number;
  /** Only the first array in an object can be `kvs`. */
  arrays: number;
  isInString: boolean;
  isEscaped: boolean;
}

const STRING_STOP = /["\\\n]/g;
const SEPARATOR = /[\s,]/;
const BEFORE_KVS = /"kvs"\s*:\s*\[$/;

class Splitter {
  line = 1;
  #open: OpenObject | null = null;
  /** The object whose `kvs` is being read. */
  #outer: OpenObject | null = null;
  #isInArray = false;

  *split(text: string): Generator<JsonObject> {
    for (let at = 0; at < text.length; ) {
      const open = this.#open;
      if (open === null) {
        this.#between(text, at++);
        continue;
      }
      const end = this.#scan(open, text, at);
      open.source += text.slice(at, end);
      at = end;
      if (open.source.length > OBJECT_CHARACTERS_MAX)
        throw new ImportFileError(open.line, kvText("largeObject", { charactersMax: OBJECT_CHARACTERS_MAX }));
      if (open.depth === 0) {
        this.#open = null;
        yield { fields: fieldsOf(open), line: open.line, isInKvs: this.#outer !== null };
      } else if (this.#isAtKvs(open)) {
        this.#outer = open;
        this.#open = null;
      }
    }
  }

  end(): void {
    if (this.#open !== null) throw notAnObject(this.#open.source, this.#open.line);
    if (this.#isInArray || this.#outer !== null) throw new ImportFileError(this.line, kvText("openArray"));
  }

  #isAtKvs({ depth, arrays, source }: OpenObject): boolean {
    return this.#outer === null && depth === 1 && arrays === 1 && BEFORE_KVS.test(source.slice(-64));
  }

  /** Handles one character between two objects. */
  #between(text: string, at: number): void {
    const character = text.charAt(at);
    const outer = this.#outer;
    if (character === "{")
      this.#open = {
        line: this.line,
        source: "{",
        depth: 1,
        colons: 0,
        arrays: 0,
        isInString: false,
        isEscaped: false,
      };
    else if (character === "\n") this.line += 1;
    else if (outer !== null && character === "]") {
      outer.source += "]";
      this.#open = outer;
      this.#outer = null;
    } else if (outer === null && character === (this.#isInArray ? "]" : "[")) this.#isInArray = !this.#isInArray;
    else if (!SEPARATOR.test(character)) throw notAnObject(text.slice(at).split("\n", 1)[0] ?? "", this.line);
  }

  /** Returns the position after the object's closing brace or after its first `[`, or else the end of the text. */
  #scan(open: OpenObject, text: string, start: number): number {
    for (let at = start; at < text.length; at += 1) {
      if (open.isEscaped) {
        open.isEscaped = false;
        continue;
      }
      if (open.isInString) {
        STRING_STOP.lastIndex = at;
        if (!STRING_STOP.test(text)) break;
        at = STRING_STOP.lastIndex - 1;
      }
      const character = text[at];
      if (character === '"') open.isInString = !open.isInString;
      else if (character === "\\") open.isEscaped = true;
      else if (open.isInString) throw notAnObject(open.source + text.slice(start, at), open.line);
      else if (character === "\n") this.line += 1;
      else if (character === ":" && open.depth === 1) open.colons += 1;
      else if (character === "{") open.depth += 1;
      else if (character === "}" && --open.depth === 0) return at + 1;
      else if (character === "[" && ++open.arrays === 1) return at + 1;
    }
    return text.length;
  }
}

function fieldsOf({ source, line, colons }: OpenObject): JsonFields {
  let fields: JsonFields;
  try {
    fields = JSON.parse(source);
  } catch {
    throw notAnObject(source, line);
  }
  if (Object.keys(fields).length < colons) throw new ImportFileError(line, kvText("repeatedField"));
  return fields;
}

/** An indented object is shown on one line, because its first line holds only a brace. */
const notAnObject = (source: string, line: number): ImportFileError =>
  new ImportFileError(
    line,
    kvText("notAnObject", {
      text: shown(
        source
          .slice(0, 2000)
          .replace(/\s*\n\s*/g, " ")
          .trimEnd(),
      ),
    }),
  );
