/**
 * The library imports its timers and clocks from `platform/timers.ts`, so that its tests run
 * the same code as its users.
 */
import { expect, test } from "vitest";
import { bareCode, importsOf, type Source, sourcesUnder, withoutComments } from "./sources.ts";

/** These files define the timers and clocks. */
const EXEMPT = /^src\/lib\/platform\/(timers|host-time|bundled-[\w-]+)\.ts$/;

const TIMER = /(?<![.#\w])(?:(?:set|clear)(?:Timeout|Interval|Immediate)|queueMicrotask)\b/g;
const CLOCK = /\b(?:performance\.now|Date\.now|process\.hrtime|AbortSignal\.timeout)\b|\bnew Date\(\)/g;
const IMPORT_OF_TIMERS = /import \{([^}]*)\} from "(?:\.|[./]+\/platform)\/timers\.ts"/;

function globalsUsed(source: Source): string[] {
  const code = bareCode(source.text).replaceAll("globalThis.", "");
  const imported: string[] = IMPORT_OF_TIMERS.exec(withoutComments(source.text))?.[1]?.match(/\w+/g) ?? [];
  const timers = (code.match(TIMER) ?? []).filter((name) => !imported.includes(name));
  const modules = importsOf(source).filter(({ specifier }) => specifier.startsWith("node:timers"));
  const used = new Set([...timers, ...(code.match(CLOCK) ?? []), ...modules.map(({ specifier }) => specifier)]);
  return [...used].map((name) => `${source.path}: ${name}`);
}

test("the library uses none of Node's timers and clocks directly", () => {
  const library = sourcesUnder("src/lib").filter(({ path }) => !EXEMPT.test(path));
  expect(library.flatMap(globalsUsed), "Import these from src/lib/platform/timers.ts").toEqual([]);
});

test.each([
  ["setTimeout", "setTimeout(work, 1);"],
  ["setImmediate", "globalThis.setImmediate(work);"],
  ["clearTimeout", 'import { setTimeout } from "../platform/timers.ts";\nclearTimeout(setTimeout(work, 1));'],
  ["performance.now", "const startedMs = performance.now();"],
  ["Date.now", "const clock = { wallMs: Date.now };"],
  ["new Date()", "const today = new Date();"],
  ["node:timers/promises", 'import { scheduler } from "node:timers/promises";'],
])("the check for direct use of Node's timers and clocks reports %s", (name, text) => {
  expect(globalsUsed({ path: "x.ts", text })).toEqual([`x.ts: ${name}`]);
});

test.each(["socket.setTimeout(1);", "// setTimeout(work, 1);", "new Date(dueMs);"])(
  "the check for direct use of Node's timers and clocks allows %s",
  (text) => {
    expect(globalsUsed({ path: "x.ts", text })).toEqual([]);
  },
);
