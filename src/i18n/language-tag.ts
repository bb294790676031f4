/** Recognises the supported languages in the forms that people and systems write them. */

/**
 * Returns the language of a BCP 47 tag or a POSIX locale name, or null if it is not supported.
 *
 * @example
 * parseLanguageTag("zh-CN"); // "zh", as for "ZH" and "zh_CN.UTF-8"
 */
export function parseLanguageTag(tag: string): "en" | "zh" | null {
  const [primary] = tag.toLowerCase().split(/[^a-z]/, 1);
  return primary === "en" || primary === "zh" ? primary : null;
}
