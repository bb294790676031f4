// Collects the licence notices of the packages whose code is in the bundles.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ALTERATIONS } from "./bundles.mjs";
import { ROOT, readJson } from "./project.mjs";

const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const NOTICE_FILE = /^(licen[cs]e|notice|copying)/i;

function noticeOf(folder) {
  const { name, version, license } = readJson(join(folder, "package.json"));
  const files = readdirSync(folder).filter((file) => NOTICE_FILE.test(file));
  if (files.length === 0) throw new Error(`${name} is bundled, but has no licence file.`);
  const texts = files.sort().map((file) => readFileSync(join(folder, file), "utf8").trim());
  const alteration = Object.hasOwn(ALTERATIONS, name) ? [`This copy was altered: ${ALTERATIONS[name]}.`] : [];
  return [`${name} ${version} (${license})`, ...alteration, ...texts].join("\n\n");
}

/** Returns the text of the notices file for esbuild's `metafile`. */
export function thirdPartyNotices({ outputs }) {
  const sources = Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set(sources.flatMap((source) => PACKAGE_FOLDER.exec(source) ?? []));
  const notices = [...folders].map((folder) => noticeOf(join(ROOT, folder))).sort();
  const head =
    "The files in this folder contain code or type declarations of the following packages. All of that code is bundled\n" +
    "and minified, without its unused parts. Any further change to a copy is stated below the name of its package.";
  return `${[head, ...notices].join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}
