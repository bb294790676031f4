/** The licence notices must say which copies the build has altered. Apache-2.0, section 4(b), requires that. */
import { expect, test } from "vitest";
import { BUNDLED_PACKAGES } from "../../scripts/bundles.mjs";
import { thirdPartyNotices } from "../../scripts/notices.mjs";

test("the notices say of each altered copy of a package how it was altered", () => {
  const inputs = Object.fromEntries(BUNDLED_PACKAGES.map((name) => [`node_modules/${name}/index.js`, {}]));
  const notices = thirdPartyNotices({ outputs: { "dist/index.js": { inputs } } });
  const altered = [...notices.matchAll(/^(\S+) \S+ \(.*\)\n\nThis copy was altered: \w/gm)].map(([, name]) => name);
  // uPlot is copied only to run in browsers, and @exodus/bytes only so that require() can load it.
  expect(altered).toEqual(BUNDLED_PACKAGES.filter((name) => !["uplot", "@exodus/bytes"].includes(name)).sort());
});
