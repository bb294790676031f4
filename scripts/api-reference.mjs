// Renders the API reference from the doc comments: one page for each package entry and each language.
import { apiModel } from "./api-model.mjs";
import { Translations } from "./api-translations.mjs";

const NOTICE = '<!-- Written by "npm run api" from the doc comments. Do not edit. -->';

/**
 * A name that several entries export stands on one page only, so each page leaves out the exports of
 * the entries in `without`.
 */
const PAGES = [
  {
    entry: "client",
    without: [],
    file: "api-client",
    title: "Client API reference",
    intro:
      "These are the exports of `graft-ts/client`, which `graft-ts` exports too. Begin with [`connect`](#connect).",
  },
  {
    entry: "index",
    without: ["client", "lab"],
    file: "api",
    title: "Node API reference",
    intro:
      "`graft-ts` exports these names for nodes and their operation, besides [the client API](api-client.md) and [the test API](api-lab.md). Begin with [`startNode`](#startnode).",
  },
  {
    entry: "lab",
    without: ["client"],
    file: "api-lab",
    title: "Test API reference",
    intro: "These are the exports of `graft-ts/lab`. [Testing](../testing.md) shows how to use them.",
  },
];

const SECTIONS = [
  { title: "Functions and constants", kinds: ["function", "const"] },
  { title: "Classes", kinds: ["class"] },
  { title: "Types", kinds: ["interface", "type"] },
];

/** These declarations would repeat a page of the manual. */
const REPLACED = { ErrorCode: "[Error codes](errors.md) lists the values, with their causes and remedies." };

/** The tests compile the blocks that are marked `ts`, which a bare signature would not survive. */
const exampleBlock = (code) => `\`\`\`ts\n${code}\n\`\`\``;
const signatureBlock = (code) => `\`\`\`typescript\n${code}\n\`\`\``;
const indented = (text) => text.replace(/^(?=.)/gm, "  ");

/** Markdown would take a placeholder such as `<id>` outside code for HTML. */
const escaped = (text) => text.replace(/`[^`]*`|[<*]/g, (match) => (match.length === 1 ? `\\${match}` : match));

/** Here and below, `translate` turns an English text into the language of the page. */
function proseOf({ text, throws, deprecated }, translate) {
  const parts = [
    ...deprecated.map((it) => `${translate("**Deprecated.**")} ${escaped(translate(it))}`),
    text === "" ? "" : escaped(translate(text)),
    ...throws.map((it) => `${translate("**Throws**")} ${escaped(translate(it))}`),
  ];
  return parts.filter((part) => part !== "").join("\n");
}

function renderMember({ comment, code }, translate) {
  const signature = code
    .replace(/\/\*\*[\s\S]*?\*\//g, "")
    .replaceAll("readonly ", "")
    .replace(/\s+/g, " ")
    .replace(/;( \}|$)/g, "$1");
  const details = [proseOf(comment, translate), ...comment.examples.map(exampleBlock)].filter((part) => part !== "");
  return [`- \`${signature}\`${details.length > 0 ? " —" : ""}`, ...details.map(indented)].join("\n");
}

/** The signature of a type can hold the doc comments of its fields. */
function renderSignature(code, translate) {
  const translated = code.replace(/\/\*\*([\s\S]*?)\*\//g, (comment, body) => {
    const text = body.replace(/^ *\*/gm, "").trim();
    return translate(text) === text ? comment : `/** ${translate(text).replace(/\s+/g, " ")} */`;
  });
  return signatureBlock(translated.replaceAll("readonly ", "").replaceAll("    ", "  ").replace(/ +$/gm, ""));
}

function renderDeclaration({ name, comment, code, members }, translate) {
  if (name in REPLACED) return translate(REPLACED[name]);
  const isPlain = /^(class|interface) \w+$/.test(code);
  const parts = [
    isPlain ? "" : renderSignature(code, translate),
    proseOf(comment, translate),
    ...comment.examples.map(exampleBlock),
    members.map((member) => renderMember(member, translate)).join("\n"),
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

/**
 * Returns the exports of an entry in alphabetical order, each with its declarations. An
 * overloaded function has several.
 */
function exportsOf({ declarations, entries }, { entry, without }) {
  const names = [...entries[entry].keys()].filter((name) => !without.some((other) => entries[other].has(name)));
  return names
    .sort((a, b) => a.localeCompare(b, "en"))
    .map((name) => {
      const own = declarations.filter((declaration) => declaration.name === entries[entry].get(name));
      if (own.length === 0) throw new Error(`The declaration of ${name} was not found.`);
      return { name, kind: own[0].kind, declarations: own };
    });
}

/** Returns the types that the signatures of these exports name, but that the package does not export. */
function supportingTypes({ declarations, entries }, exports) {
  const exported = new Set(Object.values(entries).flatMap((names) => [...names].flat()));
  const signatures = exports
    .flatMap((it) => it.declarations)
    .flatMap((it) => [it, ...it.members])
    .filter(({ code }) => !code.startsWith("constructor"));
  const named = new Set(
    signatures.flatMap(({ code }) => code.replace(/\/\*\*[\s\S]*?\*\//g, "").match(/\b[A-Z]\w*/g) ?? []),
  );
  return declarations
    .filter(({ name, kind }) => kind !== "function" && kind !== "class" && named.has(name) && !exported.has(name))
    .map((declaration) => ({ name: declaration.name, declarations: [declaration] }));
}

function renderPage(model, { entry, without, title, intro }, { otherLanguage, translate }) {
  const exports = exportsOf(model, { entry, without });
  const renderExport = ({ name, declarations }) => [
    `### ${name}`,
    ...declarations.map((declaration) => renderDeclaration(declaration, translate)),
  ];
  const sections = SECTIONS.flatMap((section) => {
    const own = exports.filter(({ kind }) => section.kinds.includes(kind));
    return own.length === 0 ? [] : [`## ${translate(section.title)}`, ...own.flatMap(renderExport)];
  });
  return [
    `# ${translate(title)}`,
    NOTICE,
    otherLanguage,
    translate(intro),
    ...sections,
    `## ${translate("Supporting types")}`,
    translate("The signatures above name these types, but the package does not export them."),
    ...supportingTypes(model, exports).flatMap(renderExport),
  ].join("\n\n");
}

/** Returns the pages as [path in the repository, text]. `source` is the rolled-up declaration file. */
export function referencePages(source) {
  const model = apiModel(source);
  // Declarations of one name are numbered in that file, as in `Link_2`. The pages show the exported names.
  const exportedNames = new Map(
    Object.values(model.entries).flatMap((names) => [...names].map(([name, local]) => [local, name])),
  );
  const renamed = (text) =>
    text.replace(/\b\w+_\d\b/g, (local) => exportedNames.get(local) ?? local.replace(/_\d$/, ""));
  const chinese = new Translations();
  const pages = PAGES.flatMap((page) => {
    const english = `reference/${page.file}.md`;
    const translated = `zh/reference/${page.file}.md`;
    return [
      { file: english, otherLanguage: `[简体中文](../${translated})`, translate: (text) => text },
      { file: translated, otherLanguage: `[English](../../${english})`, translate: (text) => chinese.translate(text) },
    ].map((language) => [`docs/${language.file}`, renamed(`${renderPage(model, page, language)}\n`)]);
  });
  chinese.check();
  return pages;
}
