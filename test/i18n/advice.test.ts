/** The advice in errors and messages must do no harm when it is followed as printed. */
import { expect, test } from "vitest";
import { failureMessage } from "../../src/i18n/error-message.ts";
import { LANGUAGES } from "../../src/i18n/language.ts";
import { CATALOGS } from "../../src/i18n/messages.ts";
import { GraftError } from "../../src/lib/errors.ts";
import { limitExceeded } from "../../src/lib/limit-errors.ts";
import { folderLost, logDamaged } from "../../src/lib/storage/storage-errors.ts";

/** The library's message, and the commands' message in English and in Chinese. */
const textsOf = (error: GraftError): string[] => [
  error.message,
  failureMessage("en", error),
  failureMessage("zh", error),
];

test.each(["leases", "holders", "waiters", "watchers"])(
  "the error of the limit %s advises looking for a leak, and only then raising the limit in its namespace",
  (limit) => {
    for (const text of textsOf(limitExceeded(limit, 501, 500, "shop")))
      expect(text).toMatch(new RegExp(`(leak|泄漏).*graft limits set --namespace shop ${limit}=VALUE$`));
  },
);

test.each(["storeBytes", "leaseTtlMs"])(
  "the error of the limit %s gives the command for its namespace, and suspects no leak",
  (limit) => {
    for (const text of textsOf(limitExceeded(limit, 501, 500, "shop"))) {
      expect(text).toContain(`graft limits set --namespace shop ${limit}=VALUE`);
      expect(text).not.toMatch(/leak|泄漏/);
    }
  },
);

test.each(["memory", "namespaces"])(
  "the error of the limit %s, which cannot be raised, gives no such command",
  (limit) => {
    for (const text of textsOf(limitExceeded(limit, 1001, 1000))) expect(text).not.toContain("limits set");
  },
);

test.each(LANGUAGES)("no message gives graft limits set without the namespace (%s)", (language) => {
  const commands = Object.values(CATALOGS[language]).flatMap((text) => text.match(/graft limits set.*/g) ?? []);
  expect(commands).not.toEqual([]);
  for (const command of commands) expect(command).toContain("--namespace {namespace}");
});

test.each([logDamaged("/data/n1/1.log", 64), folderLost("/data/n1", "/data/n1/1.log")])(
  "$code advises joining only a majority, and otherwise a restore or a rescue",
  (error) => {
    for (const text of textsOf(error))
      expect(text).toMatch(/(majority|多数派).*join.*(one node|单节点).*graft restore.*graft rescue/);
  },
);

test.each([{}, { namespace: "shop" }])(
  "a command's NO_LEADER with the values %j names the routes, and how to tell the causes apart",
  (values) => {
    for (const language of LANGUAGES)
      expect(failureMessage(language, new GraftError("NO_LEADER", "", values))).toMatch(/(route|路由).*graft status/);
  },
);
