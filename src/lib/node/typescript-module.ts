/**
 * Lets a thread import a state machine that is written in TypeScript, in the way in which the
 * application's main thread can.
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { isAbsolute, join } from "node:path";
import { pathToFileURL } from "node:url";
import { isMainThread } from "node:worker_threads";
import { codeOf } from "../errors.ts";
import { isInstanceOf } from "../thrown-value.ts";

export const isTypeScript = (url: string): boolean => /\.[cm]?tsx?([?#].*)?$/.test(url);

export const TYPESCRIPT_ADVICE =
  "To load TypeScript, use Node 22.18 or later, only syntax that Node can strip, and relative imports that end in .ts. " +
  "Or compile the module and pass the .js file. " +
  'Or run the application with tsx (NODE_OPTIONS="--import tsx" under a test runner)';

const TYPES_FAILED = /^ERR_(UNKNOWN_FILE_EXTENSION|\w*TYPESCRIPT\w*|\w*TYPE_STRIPPING)$/;
/** Node refuses imports that compilers accept: "./a.js" or "./a" for a.ts, an alias, a folder, or plain JSON. */
const IMPORT_FAILED = /^((ERR_)?MODULE_NOT_FOUND|ERR_UNSUPPORTED_DIR_IMPORT|ERR_IMPORT_ATTRIBUTE_MISSING)$/;

/** Whether a loader of TypeScript may cure the error with which the import of `url` has failed. */
export function needsLoader(url: string, error: unknown): boolean {
  if (!isTypeScript(url)) return false;
  if (IMPORT_FAILED.test(codeOf(error))) return existsSync(new URL(url));
  return TYPES_FAILED.test(codeOf(error)) || isInstanceOf(error, SyntaxError);
}

/** Matches `tsx`, `tsx/esm` and the path of tsx's loader, as the value of `--import`. */
const TSX_IMPORT = /^(?:--import=)?(tsx(?:\/esm)?|.*[\\/]tsx[\\/]dist[\\/](?:loader|esm[\\/]index)\.mjs)$/;

/**
 * Registers tsx in this worker if the process was started with it. A worker inherits Node's flags, which is enough for
 * type stripping. But on older versions of Node, such as 20, tsx registers itself in the main thread only.
 */
export async function registerTsx(): Promise<void> {
  if (isMainThread) return;
  const flags = [...process.execArgv, ...(process.env.NODE_OPTIONS ?? "").split(/\s+/)];
  const loader = flags.map((flag) => TSX_IMPORT.exec(flag)?.[1]).find((match) => match !== undefined);
  if (loader === undefined) return;
  const isLocated = loader.startsWith("file:") || isAbsolute(loader);
  const load = createRequire(isLocated ? loader : join(process.cwd(), "index.js"));
  load("tsx/cjs/api").register();
  // The CommonJS build of this API cannot find its own hooks (tsx 4.23), so the ES module beside it is used.
  const esmApi = await import(pathToFileURL(load.resolve("tsx/esm/api").replace(/\.cjs$/, ".mjs")).href);
  esmApi.register();
}
