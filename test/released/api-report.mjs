/** Reads names from the text of an API report in scripts/api. */

export function exportedTypes(report) {
  const exports = report.matchAll(/^export (?:(?:abstract )?class |interface |type |\{ (?:\w+ as )?)(\w+)/gm);
  return [...new Set([...exports].map(([, name]) => name))].sort();
}

export function errorCodes(report) {
  const [union = ""] = /^export type ErrorCode =.*?";$/ms.exec(report) ?? [];
  return [...union.matchAll(/^(?:\| )?"(\w+)"/gm)].map(([, code]) => code);
}
