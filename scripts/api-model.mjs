// Reads the rolled-up declaration file. TypeScript 7 has no compiler API, and api-extractor's own model reflows the
// code in `@example`. The file is generated, so its indentation shows where each declaration and each member begins.

/** Splits a doc comment into `{ text, throws, examples, deprecated, isInternal }`. */
function parseComment(comment) {
  const body = comment.replace(/^\s*\/\*\*|\*\/\s*$/g, "").replace(/^ *\* ?/gm, "");
  const [text, ...tags] = body.split(/(?:^|\s)(?=@(?:throws|example|deprecated|internal|param|returns)\b)/m);
  const isTagOnly = text.startsWith("@");
  const all = isTagOnly ? [text, ...tags] : tags;
  const tagged = (name) => all.filter((tag) => tag.startsWith(name)).map((tag) => tag.slice(name.length).trim());
  return {
    text: [isTagOnly ? "" : text.trim(), ...tagged("@param"), ...tagged("@returns").map((it) => `Returns: ${it}`)]
      .join("\n")
      .trim(),
    throws: tagged("@throws"),
    examples: tagged("@example").map((code) => code.replace(/^```\w*\n|\n```$/g, "")),
    deprecated: tagged("@deprecated"),
    isInternal: tagged("@internal").length > 0,
  };
}

/**
 * A file's opening comment may stand before the comment of its first declaration. Only the last comment is captured.
 */
const COMMENTS = /^(\/\*\*(?:[^*]|\*(?!\/))*\*\/\n+)*(?![\s/])/.source;
/** A declaration ends at an empty line, and a member before the next line that is not indented. */
const DECLARATION = new RegExp(`${COMMENTS}(.+(?:\\n.+)*)`, "gm");
const MEMBER = new RegExp(`${COMMENTS}(.+(?:\\n[ })\\]>].*)*)`, "gm");

const statementsOf = (source, pattern) =>
  [...source.matchAll(pattern)].map(([, comment = "", code]) => ({ comment: parseComment(comment), code }));

function declarationOf({ comment, code }) {
  const [, kind, name] =
    /^(?:export )?(?:declare )?(?:abstract )?(function|class|interface|type|const) ([\w$]+)/.exec(code) ?? [];
  if (kind === undefined) return [];
  const whole = code.replace(/^(export )?(declare )?/, "");
  const [, head, body] = kind === "class" || kind === "interface" ? (/^(.*) \{\n([\s\S]*)\n\}$/.exec(whole) ?? []) : [];
  const members = statementsOf(body?.replace(/^ {4}/gm, "") ?? "", MEMBER).filter(
    (member) => !member.comment.isInternal && !/^(#private|private |protected )/.test(member.code),
  );
  return [{ kind, name, comment, code: head ?? whole, members }];
}

/** Returns all declarations, and for each entry a map from its exported names to the names of their declarations. */
export function apiModel(source) {
  const namespaces = source.matchAll(/declare namespace (\w+)Entry \{\s*export \{([^}]*)\}/g);
  const entries = [...namespaces].map(([, entry, list]) => {
    const specifiers = list.split(",").map((item) => item.trim().split(" as "));
    return [entry, new Map(specifiers.map(([local, exported = local]) => [exported, local]))];
  });
  return {
    declarations: statementsOf(source, DECLARATION).flatMap(declarationOf),
    entries: Object.fromEntries(entries),
  };
}
