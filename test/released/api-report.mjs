/** Reads names from the text of an API report in scripts/api. */

export function exportedTypes(report) {
  const exports = report.matchAll(/^export (?:(?:abstract )?class |interface |type |\{ (?:\w+ as )?)(\w+)/gm);
  return [...new Set([...exports].map(([, name]) => name))].sort();
}

/** Returns the declaration of `ErrorCode`, with the comments that name the reasons of each code. */
export const errorCodeType = (report) => /^export type ErrorCode =.*?";$/ms.exec(report)?.[0] ?? "";

export const errorCodes = (report) => [...errorCodeType(report).matchAll(/^(?:\| )?"(\w+)"/gm)].map(([, code]) => code);
