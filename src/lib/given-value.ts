/** Describes a value that a caller has given, for an error or a log. No secret is shown, and nothing here throws. */

/** An error message shows at most this many characters of a value. */
export const SHOWN_CHARACTERS_MAX = 400;
const HIDDEN = "(hidden)";
const SECRET_OPTION = /(^|\.)(pass|password|token)$/;
/** Options to which a caller may pass a server address, with or without a scheme. */
const ADDRESS_OPTION = /(^|\.)(options|nats|servers|connection)$/;
/** An nkey seed, a JWT, a PEM block or a cluster key: the content of a file, passed where its path belongs. */
const SECRET_CONTENT = /S[UAO][A-Z2-7]{56}|eyJ[\w-]{8,200}\.eyJ|-----BEGIN|^\s*[0-9a-fA-F]{64}/;
const SERVER_URL = /\b(nats|tls|wss?|https?):\/\//i;

/**
 * Returns a rejected value in a form that is safe to log. Objects and functions are named by their type, so none of the
 * caller's code runs and none of their content is shown. Strings lose their credentials and are cut to 400 characters.
 */
export function shownValue(option: string, given: unknown): string | number {
  if (given === undefined || given === null) return String(given);
  if (SECRET_OPTION.test(option)) return HIDDEN;
  if (typeof given === "number") return given;
  if (typeof given === "function") return "a function";
  if (typeof given === "object") return objectType(given);
  const text = withoutSecrets(option, typeof given === "bigint" ? `${given}n` : String(given));
  if (text.length <= SHOWN_CHARACTERS_MAX) return text;
  return `${text.slice(0, SHOWN_CHARACTERS_MAX)}... (${text.length} characters)`;
}

function withoutSecrets(option: string, text: string): string {
  if (SECRET_CONTENT.test(text)) return HIDDEN;
  if (ADDRESS_OPTION.test(option)) return withoutCredentials(text);
  const urlStart = text.search(SERVER_URL);
  return urlStart < 0 ? text : text.slice(0, urlStart) + withoutCredentials(text.slice(urlStart));
}

/** Names only the type of a rejected value, such as "a string", for an option whose value may be a secret. */
export function typeName(given: unknown): string {
  if (given === undefined || given === null) return String(given);
  return typeof given === "object" ? objectType(given) : `a ${typeof given}`;
}

function objectType(given: object): string {
  try {
    if (Array.isArray(given)) return "an array";
    if (ArrayBuffer.isView(given)) return "a byte array";
    return given instanceof Promise ? "a promise" : "an object";
  } catch {
    return "an object"; // A revoked proxy throws when it is inspected.
  }
}

/**
 * Converts a string that spells a number, such as the value of an environment variable. Other
 * values are returned unchanged.
 */
export const numberIfNumeric = (value: unknown): unknown =>
  typeof value === "string" && value.trim() !== "" && !Number.isNaN(Number(value)) ? Number(value) : value;

/**
 * Removes the credentials from an address, even a malformed one. Everything before the last `@` goes, because a
 * password may contain `@`.
 */
export const withoutCredentials = (address: string): string => address.replace(/^([a-z+]+:\/\/)?.*@/is, "$1");
