/** Checks what the formatter cannot: that no code is written to evade it, and that comments keep to its width. */
import { describe, expect, test } from "vitest";
import { parseAst } from "vitest/node";
import { type Source, withoutComments, writtenCode } from "./sources.ts";

const COLUMNS_MAX = 120;

/**
 * Matches the comments that tools read, such as lint directives. They must stay on one line, so they may be too wide.
 */
const DIRECTIVE = /(\/\/|\*) (biome-ignore|@ts-|@type(def)? )/;

/** The parts of an ESTree node that these checks read. */
interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly elements?: readonly (SyntaxNode | null)[];
  readonly argument?: SyntaxNode;
  readonly id?: SyntaxNode;
  readonly init?: SyntaxNode | null;
  readonly left?: SyntaxNode;
  readonly right?: SyntaxNode;
}

function nodesIn(value: unknown): SyntaxNode[] {
  if (typeof value !== "object" || value === null) return [];
  const below = Object.values(value).flatMap(nodesIn);
  return "type" in value ? [value as SyntaxNode, ...below] : below;
}

const spreadsLiteral = ({ type, argument }: SyntaxNode): boolean =>
  type === "SpreadElement" && (argument?.type === "ObjectExpression" || argument?.type === "ArrayExpression");

/** Whether an array literal is destructured at once, as in `[a, b] = [1, 2]`. A literal with a spread is allowed. */
const isPacking = (target: SyntaxNode | undefined, value: SyntaxNode | null | undefined): boolean =>
  target?.type === "ArrayPattern" &&
  value?.type === "ArrayExpression" &&
  !value.elements?.some((element) => element?.type === "SpreadElement");

function isPacked({ type, id, init, left, right }: SyntaxNode, text: string): boolean {
  if (type === "VariableDeclarator") return isPacking(id, init);
  if (type !== "AssignmentExpression" || !isPacking(left, right)) return false;
  const sorted = (list: SyntaxNode | undefined) => list?.elements?.map((it) => text.slice(it?.start, it?.end)).sort();
  const isSwap = String(sorted(left)) === String(sorted(right));
  return !isSwap;
}

function evasions({ path, text }: Source): string[] {
  // Most files need not be parsed.
  if (!/\.\.\.[[{]|[^[]\]\s=\s+\[/.test(text)) return [];
  return nodesIn(parseAst(text, { lang: "ts" }))
    .filter((node) => spreadsLiteral(node) || isPacked(node, text))
    .map(({ start }) => `${path}:${text.slice(0, start).split("\n").length}`);
}

function wideComments({ path, text }: Source): string[] {
  const code = withoutComments(text).split("\n");
  return text.split("\n").flatMap((line, at) => {
    const endsInComment = code[at]?.at(-1) !== line.at(-1);
    return line.length > COLUMNS_MAX && endsInComment && !DIRECTIVE.test(line) ? `${path}:${at + 1}` : [];
  });
}

describe("the project's code", () => {
  const sources = writtenCode();

  test("never spreads a literal, as in `...[1, 2]`, and never packs assignments, as in `[a, b] = [1, 2]`", () => {
    expect(sources.flatMap(evasions)).toEqual([]);
  });

  test(`has no comment that goes past column ${COLUMNS_MAX}`, () => {
    expect(sources.flatMap(wideComments)).toEqual([]);
  });
});

describe("the formatting checks", () => {
  const problemsOf = (text: string) => [evasions, wideComments].flatMap((check) => check({ path: "x", text }));
  const words = "word ".repeat(24).trim();

  test.each([
    ["a spread of an object", "const a = { ...{ b, c }, d };"],
    ["a spread of an array", 'f(...["--size", "3"]);'],
    ["packed declarations", "let [low, high] = [0, list.length];"],
    ["packed assignments", "[low, high] = [0, list.length];"],
    ["a wide line comment", `// ${words}`],
    ["a wide doc comment", `/** ${words} */`],
    ["a wide comment after code", `f(); // ${words}`],
  ])("report %s, and give its line number", (_, text) => {
    expect(problemsOf(`// 中文\n${text}\n`)).toEqual(["x:2"]);
  });

  test.each([
    ["a conditional spread", "const a = [...[b, c].map(f), { ...(d && { d }) }];"],
    ["a swap", "[list[a], list[b]] = [list[b], list[a]];"],
    ["the first values of a collection", "const [first, second] = [...set];"],
    ["a program in a string", `const program = \`\nconst [a, b] = [1, 2];\n// ${words}\n\`;`],
    ["a wide directive", `// biome-ignore lint: ${words}`],
    ["a comment of the full width", `// ${"x".repeat(COLUMNS_MAX - 3)}`],
  ])("do not report %s", (_, text) => {
    expect(problemsOf(text)).toEqual([]);
  });
});
