/**
 * Imports a module of the application. No other file of a node's worker may leave a dynamic import in the bundle: the
 * lab's worker keeps this file apart, because tsx rewrites each file that has one (`scripts/bundles.mjs`).
 */
import { isTypeScript, registerTsx } from "./typescript-module.ts";

export async function importModule(url: string): Promise<Readonly<Record<string, unknown>>> {
  if (isTypeScript(url)) await registerTsx();
  return import(url);
}
