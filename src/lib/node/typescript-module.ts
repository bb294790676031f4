/**
 * Lets a thread import a state machine that is written in TypeScript, in the way in which the
 * application's main thread can.
 */
import { createRequire } from "node:module";
import { isAbsolute, join } from "node:path";
import { pathToFileURL } from "node:url";
import { isMainThread } from "node:worker_threads";

export const isTypeScript = (url: string): boolean => /\.[cm]?tsx?([?#].*)?$/.test(url);

export const TYPESCRIPT_ADVICE =
  "To load TypeScript, run the application with tsx, or with Node 22.18 or later and only syntax that Node can strip. " +
  "Or compile the module and pass the .js file";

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
