/**
 * The names under which recordings store some properties of the core. A recording's checksums and hashes cover the
 * property names, so these must stay as format 1 has them, whatever the code calls the properties.
 */
const STORED_KEYS: ReadonlyMap<string, string> = new Map([
  ["successor", "heir"],
  ["tiebreaker", "lot"],
  ["requestCount", "asked"],
  ["timeoutNowSent", "asked"],
  ["targetSetAtMs", "heardAtMs"],
  ["leaderContactAtMs", "heardLeaderAtMs"],
  ["applyingIndex", "handedIndex"],
]);

const PROPERTIES: ReadonlyMap<string, string> = new Map([...STORED_KEYS].map(([property, key]) => [key, property]));

export const storedKeyOf = (property: string): string => STORED_KEYS.get(property) ?? property;

/**
 * Returns the property names for the stored keys of one object. "asked" is a count in a campaign,
 * and a flag in a transfer.
 */
export const propertiesOf = (keys: readonly string[]): string[] =>
  keys.map((key) => (key === "asked" && keys.includes("granted") ? "requestCount" : (PROPERTIES.get(key) ?? key)));
