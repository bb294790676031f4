/** Splits a JSON text into the texts of its parts, so that a part can be written again exactly as it was stored. */

export interface JsonSource {
  readonly text: string;
  /** The fields of an object by their names, or the items of an array by their positions. */
  readonly parts: ReadonlyMap<string | number, JsonSource>;
}

interface OpenPart {
  readonly start: number;
  readonly isObject: boolean;
  readonly parts: Map<string | number, JsonSource>;
  /** The name of the field whose value comes next. */
  name: string | null;
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;

export const NO_SOURCE: JsonSource = { text: "null", parts: new Map() };

/** `text` must be valid JSON. */
export function jsonSourceOf(text: string): JsonSource {
  const open: OpenPart[] = [];
  let part = NO_SOURCE;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === "{" || token === "[") {
      open.push({ start: index, isObject: token === "{", parts: new Map(), name: null });
      continue;
    }
    const closed = token === "}" || token === "]" ? open.pop() : undefined;
    part = { text: closed ? text.slice(closed.start, index + 1) : token, parts: (closed ?? NO_SOURCE).parts };
    const parent = open.at(-1);
    if (parent !== undefined) addPart(parent, part);
  }
  return part;
}

function addPart(parent: OpenPart, part: JsonSource): void {
  if (parent.isObject && parent.name === null) parent.name = JSON.parse(part.text);
  else {
    parent.parts.set(parent.name ?? parent.parts.size, part);
    parent.name = null;
  }
}

export const partOf = (source: JsonSource, at: string | number): JsonSource => source.parts.get(at) ?? NO_SOURCE;
