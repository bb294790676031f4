// Makes a source map small enough for the package. It keeps what a stack trace needs: the file and line of our own
// code, unless it is generated.
import { decode, encode } from "@jridgewell/sourcemap-codec";

/** Takes and returns the map as JSON text. */
export function compactSourceMap(text) {
  const map = JSON.parse(text);
  const sources = map.sources.filter((source) => !/node_modules\/|\/generated\//.test(source));
  const newIndexes = map.sources.map((source) => sources.indexOf(source));
  const isOwn = ([, source]) => newIndexes[source] >= 0;
  const startsLine = ([, source, line], at, all) => at === 0 || source !== all[at - 1][1] || line !== all[at - 1][2];
  const lines = decode(map.mappings).map((segments) =>
    // A segment that has only a column marks the line as unmapped. Otherwise the last mapping
    // before the line would apply.
    segments.every(isOwn)
      ? segments.filter(startsLine).map(([column, source, line]) => [column, newIndexes[source], line, 0])
      : [[0]],
  );
  return JSON.stringify({ ...map, sources, names: [], mappings: encode(lines) });
}
