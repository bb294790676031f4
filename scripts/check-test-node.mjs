// Runs before `npm test`. On an older Node.js, npm leaves out the test runner's native binding, and the runner's
// own error hides the reason.
const [major, minor] = process.versions.node.split(".").map(Number);

if (!((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22)) {
  const { LC_ALL, LC_MESSAGES, LANG } = process.env;
  const message = (LC_ALL || LC_MESSAGES || LANG)?.startsWith("zh")
    ? `运行测试需要 Node.js 20.19 及以上的 20.x，或 22.12 及以上，当前版本是 ${process.version}。请升级后重新运行 npm ci。`
    : `The tests need Node.js 20.19 or later in version 20, or 22.12 and later, but this is ${process.version}. Upgrade it, and run "npm ci" again.`;
  process.stderr.write(`${message}\n`);
  process.exitCode = 1;
}
