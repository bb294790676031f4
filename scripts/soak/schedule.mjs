// Divides the time of a soak among its parts.

/**
 * Runs the parts in order, and returns the commands of each that passed and failed. A part gets its share of the time
 * that is left, so later parts make up for one that ends early or late. Each part runs at least one job, and no job is
 * cut short: that would hide one that hangs.
 */
export function runParts(parts, totalMs, { run, nowMs }) {
  const endMs = nowMs() + totalMs;
  let sharesLeft = parts.reduce((sum, { share }) => sum + share, 0);
  return parts.map(({ name, share, jobs }) => {
    const untilMs = nowMs() + ((endMs - nowMs()) * share) / sharesLeft;
    sharesLeft -= share;
    const result = { name, passed: [], failed: [] };
    for (const command of jobs) {
      (run(command, name) ? result.passed : result.failed).push(command);
      if (nowMs() >= untilMs) break;
    }
    return result;
  });
}
