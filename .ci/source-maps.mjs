// Removes the bundled dependencies from a source map. They would be the larger part of it, and users do not have those files.
import { decode, encode } from "@jridgewell/sourcemap-codec";

/** Takes and returns the map as JSON text. */
export function withoutDependencies(text) {
  const map = JSON.parse(text);
  const sources = map.sources.filter((source) => !source.includes("node_modules/"));
  if (sources.length === map.sources.length) return text;
  const newIndexes = map.sources.map((source) => sources.indexOf(source));
  const isOwn = ([, source]) => newIndexes[source] >= 0;
  const lines = decode(map.mappings).map((segments) =>
    // A segment that has only a column marks the line as unmapped. Otherwise the last mapping before the line would apply.
    segments.every(isOwn)
      ? segments.map(([column, source, ...original]) => [column, newIndexes[source], ...original])
      : [[0]],
  );
  return JSON.stringify({ ...map, sources, mappings: encode(lines) });
}
