/** Words that are said as JSON, so that any tool for NATS understands them. Law: what is none, or too long, is null; nothing throws. */
export function objectIn(
  bytes: Uint8Array,
  bytesMax = Number.POSITIVE_INFINITY,
): Readonly<Record<string, unknown>> | null {
  if (bytes.length > bytesMax) return null;
  try {
    const value: unknown = JSON.parse(new TextDecoder().decode(bytes));
    return typeof value === "object" && value !== null ? { ...value } : null;
  } catch {
    return null;
  }
}
