/**
 * Preloaded into each process and thread of a live test. It appends the warnings of Node.js to the file that
 * `fail-on-warnings.ts` reads. Unlike `--redirect-warnings`, it leaves stderr as a user would see it.
 */
const { appendFileSync } = require("node:fs");

process.on("warning", (warning) => {
  const file = process.env.TEST_WARNINGS_FILE;
  // Leave out the package's own warnings. Each of those is a GraftWarning, or an error that had no listener.
  const isFromNode = warning.name.endsWith("Warning") && warning.name !== "GraftWarning";
  // Tests use the fake timers of node:test on purpose, and those are experimental before Node 23.
  const isExpected = warning.message.startsWith("The MockTimers API");
  if (file !== undefined && isFromNode && !isExpected)
    appendFileSync(file, `${process.argv.join(" ")}\n${warning.stack}\n`);
});
