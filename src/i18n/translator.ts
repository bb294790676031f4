/**
 * Fills the templates of a catalog. Each key has a template in every language, with the same `{name}` placeholders. The
 * types check that a caller fills all placeholders. This file imports no catalog, so the dashboard can bundle it.
 *
 * `{count|key|keys}` gives the first form if the value of `count` is 1, and otherwise the second.
 * Chinese needs no such forms.
 *
 * A Chinese template has a space between its words and a placeholder, which suits a value such as "n1". That space is
 * left out where the value is Chinese too.
 */
import type { Language } from "./language.ts";

export type Catalog = Readonly<Record<string, string>>;

export type Placeholders<Template extends string> = Template extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Counted}|${string}` ? Counted : Name) | Placeholders<Rest>
  : never;

type Values<Name extends string = string> = Readonly<Record<Name, string | number>>;

/** A template without placeholders takes no values. If the catalog is not declared `as const`, values are unchecked. */
export type ValuesArgument<Template extends string> = string extends Template
  ? [values?: Values]
  : [Placeholders<Template>] extends [never]
    ? []
    : [values: Values<Placeholders<Template>>];

/** Returns the message for a key of the catalog `English`, with its placeholders filled. */
export interface Translator<English extends Catalog> {
  <Key extends keyof English>(key: Key, ...values: ValuesArgument<English[Key]>): string;
  readonly language: Language;
}

const PLACEHOLDER = /\{([A-Za-z]+)\}/g;
const PLURAL = /\{([A-Za-z]+)\|([^|{}]*)\|([^|{}]*)\}/g;

export const placeholdersOf = (template: string): string[] =>
  [...template.matchAll(PLACEHOLDER)].map(([, name]) => name ?? "");

const CHINESE = "[\\p{Script=Han}（）“”]";
const SPACED_PLACEHOLDER = new RegExp(`((?<=${CHINESE}) )?${PLACEHOLDER.source}( (?=${CHINESE}))?`, "gu");
const BEGINS_IN_CHINESE = new RegExp(`^${CHINESE}`, "u");
const ENDS_IN_CHINESE = new RegExp(`${CHINESE}$`, "u");

function spaced(before: string, value: string, after: string): string {
  const left = BEGINS_IN_CHINESE.test(value) ? "" : before;
  const right = ENDS_IN_CHINESE.test(value) ? "" : after;
  return `${left}${value}${right}`;
}

/** Fills the placeholders. Returns null if one has no value, so that the caller can use another message. */
export function fill(template: string, values: Values): string | null {
  if (placeholdersOf(template).some((name) => !Object.hasOwn(values, name))) return null;
  return template
    .replace(PLURAL, (_, name: string, one: string, other: string) => (String(values[name]) === "1" ? one : other))
    .replace(SPACED_PLACEHOLDER, (_, before = "", name: string, after = "") =>
      spaced(before, String(values[name]), after),
    );
}

/**
 * Returns a function that gives the translator for a language. The English catalog defines the keys and placeholders.
 *
 * @example
 * const translatorFor = createTranslator({ en: { up: "{node} started" }, zh: { up: "{node} 已启动" } });
 * translatorFor("zh")("up", { node: "n1" }); // "n1 已启动"
 */
export function createTranslator<const English extends Catalog>(catalogs: {
  readonly en: English;
  readonly zh: Readonly<Record<keyof NoInfer<English>, string>>;
}): (language: Language) => Translator<English> {
  return (language) => {
    const translate = (key: keyof English, ...[values]: readonly (Values | undefined)[]): string => {
      const template = catalogs[language][key];
      return fill(template, values ?? {}) ?? template;
    };
    return Object.assign(translate, { language });
  };
}
