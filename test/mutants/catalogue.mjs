// Reads the mutants (deliberate bugs that the tests must catch) in catalogue/*.txt, and applies their edits in memory.
// docs/internals/verification.md describes the format.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/project.mjs";

export const KINDS = ["unit", "seeds", "scenario", "chaos"];

/** The name of the simulation profile in which each seed chooses its own workload and faults. */
export const MIXED = "mixed";
/**
 * The most simulation seeds that may be tried to catch one mutant. A mutant that needs more gets a scenario or a unit
 * test instead.
 */
const BUDGET_MAX = 600;

const FOLDER = join(ROOT, "test/mutants/catalogue");
const HEADING = /^\[([a-z0-9-]+)\] (.+)$/;
const CATCHER = /^(unit|seeds|scenario|chaos): (.+)$/;
const EDIT_LINE = /^([-+])(?: (.*))?$/;

const readText = (path) => readFileSync(path, "utf8").replaceAll("\r\n", "\n");

/**
 * Parses a catcher: the unit test, scenario, simulation or chaos run that must detect a mutant. In the result, `target`
 * is the catcher's text in the catalogue, and `file` is its test or scenario file.
 */
function parseCatcher(kind, target) {
  if (kind === "scenario") return { kind, target, file: `test/scenarios/${target}` };
  if (kind !== "unit") {
    const [, profile, budget] = /^([a-z]+) ([1-9]\d*)$/.exec(target) ?? [];
    if (Number(budget) <= BUDGET_MAX) return { kind, target, profile, budget: Number(budget) };
    throw new Error(`"${kind}: ${target}" must name a profile, and then a budget of 1 to ${BUDGET_MAX} seeds.`);
  }
  const [, file, title] = /^(\S+) > (.+)$/.exec(target) ?? [];
  return file === undefined ? null : { kind, target, file, titles: [title] };
}

function parseEdits(lines) {
  const edits = [];
  let file = "";
  let previousSign = "";
  for (const line of lines) {
    const [, sign = "", text = ""] = EDIT_LINE.exec(line) ?? [];
    if (sign === "") file = line;
    if (sign === "-" && previousSign !== "-") edits.push({ file, find: [], replace: [] });
    if (sign === "-") edits.at(-1).find.push(text);
    if (sign === "+") edits.at(-1)?.replace.push(text);
    previousSign = sign;
  }
  return edits.map(({ file, find, replace }) => ({ file, find: find.join("\n"), replace: replace.join("\n") }));
}

function parseMutant(paragraph) {
  const [heading, ...lines] = paragraph.split("\n");
  const [, name, description] = HEADING.exec(heading) ?? [];
  const edits = parseEdits(lines.filter((line) => !CATCHER.test(line)));
  const catchers = lines
    .filter((line) => CATCHER.test(line))
    .map((line) => parseCatcher(...CATCHER.exec(line).slice(1)));
  if (name === undefined || edits.length === 0 || catchers.length === 0 || catchers.includes(null))
    throw new Error(`A mutant needs a name, a sentence, an edit and a valid catcher:\n${paragraph}`);
  return { name, description, edits, catchers };
}

export const parseCatalogue = (text) =>
  text
    .replace(/^#.*\n/gm, "")
    .split(/\n{2,}/)
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => paragraph !== "")
    .map(parseMutant);

/** Returns all mutants. The `area` of a mutant is the name of its catalogue file. */
export const readCatalogue = () =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith(".txt"))
    .sort()
    .flatMap((file) =>
      parseCatalogue(readText(join(FOLDER, file))).map((mutant) => ({ ...mutant, area: file.slice(0, -4) })),
    );

/**
 * Applies a mutant's edits in memory. Returns the changed text of each file by absolute path, and a message for each
 * edit that does not match the source.
 */
export function applyEdits({ edits }) {
  const sources = new Map();
  const problems = [];
  for (const { file, find, replace } of edits) {
    const path = join(ROOT, file);
    if (file === "" || !existsSync(path)) {
      problems.push(`The file "${file}" does not exist.`);
      continue;
    }
    const fragments = (sources.get(path) ?? readText(path)).split(find);
    if (fragments.length === 2) sources.set(path, fragments.join(replace));
    else problems.push(`This text occurs ${fragments.length - 1} times in ${file}, but must occur once:\n${find}`);
  }
  return { sources, problems };
}

/** Returns every reason why one of `mutants` cannot be run on the present code. */
export const misfits = (mutants) =>
  mutants.flatMap((mutant) => {
    const missing = mutant.catchers.filter(({ file }) => file !== undefined && !existsSync(join(ROOT, file)));
    const isNameTaken = mutants.find(({ name }) => name === mutant.name) !== mutant;
    return [
      ...applyEdits(mutant).problems,
      ...missing.map(({ file }) => `The file "${file}" does not exist.`),
      ...(isNameTaken ? ["Another mutant has the same name."] : []),
    ].map((problem) => `[${mutant.name}] ${problem}`);
  });
