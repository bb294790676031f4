/** Checks the body of `POST /action`. */

import { parseLanguageTag } from "../../i18n/language-tag.ts";
import { isRecord } from "../../lib/errors.ts";
import { jsonOrUndefined } from "../../lib/platform/json.ts";
import { isName } from "../../lib/wire/names.ts";
import { FIELD_BYTES_MAX, type PageAction, STORY_STEPS, type StoryName } from "./protocol.ts";

const isStoryName = (name: unknown): name is StoryName => typeof name === "string" && Object.hasOwn(STORY_STEPS, name);

const isFilter = (text: unknown): text is string =>
  typeof text === "string" && Buffer.byteLength(text) <= FIELD_BYTES_MAX.filter;

/** Returns null if `body` is not an action. */
export function parseAction(body: string): PageAction | null {
  const action = jsonOrUndefined(body);
  if (!isRecord(action)) return null;
  const { type, name, isOn, prefix, filter, key, value, language } = action as Readonly<Record<string, unknown>>;
  if (type === "next" || type === "endStory") return { type };
  if (type === "story" && isStoryName(name)) return { type, name };
  if (type === "put" && typeof key === "string" && typeof value === "string" && typeof language === "string")
    return { type, key, value, language: parseLanguageTag(language) ?? "en" };
  if (type === "writes" && typeof isOn === "boolean") return { type, isOn };
  if (type === "namespace" && isName(name)) return { type, name };
  if (type === "jobs" && isFilter(filter)) return { type, filter };
  if (type === "prefix" && isFilter(prefix)) return { type, prefix };
  return null;
}
