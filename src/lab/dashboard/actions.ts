/** Checks the body of `POST /action`. */

import { parseLanguageTag } from "../../i18n/language-tag.ts";
import { isRecord } from "../../lib/errors.ts";
import { jsonOrUndefined } from "../../lib/platform/json.ts";
import { isName } from "../../lib/wire/names.ts";
import { type PageAction, PREFIX_LENGTH_MAX, STORY_STEPS, type StoryName } from "./protocol.ts";

const isStoryName = (name: unknown): name is StoryName => typeof name === "string" && Object.hasOwn(STORY_STEPS, name);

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
  if (type === "jobs" && typeof filter === "string" && filter.length <= PREFIX_LENGTH_MAX) return { type, filter };
  if (type === "prefix" && typeof prefix === "string" && prefix.length <= PREFIX_LENGTH_MAX) return { type, prefix };
  return null;
}
