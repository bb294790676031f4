/** Explains why a login or a TLS handshake with a reachable NATS server failed. */

/**
 * The server was reached, and the login or the TLS handshake failed. The message is the reason, and holds no secret.
 */
export class LoginRefused extends Error {
  /** The host and port of the server. The dialer sets this. */
  server: string | undefined;
}

/** The login did not reach the server in time, which says nothing about the credentials. */
export class LoginTimedOut extends Error {}

/** Converts an OpenSSL error to a readable reason. `offered` is true if the client has a certificate to present. */
export function tlsReason(code: string, message: string, offered: boolean): string {
  // Newer versions of OpenSSL have another prefix for the same alerts.
  switch (code.replace("SSL/TLS_ALERT", "SSLV3_ALERT")) {
    case "UNABLE_TO_VERIFY_LEAF_SIGNATURE":
    case "SELF_SIGNED_CERT_IN_CHAIN":
    case "DEPTH_ZERO_SELF_SIGNED_CERT":
    case "UNABLE_TO_GET_ISSUER_CERT_LOCALLY":
    case "UNABLE_TO_GET_ISSUER_CERT":
      return `its TLS certificate is signed by nobody that is trusted here (${code}): give the certificate of its CA as tls.caFile (--tlsca)`;
    case "CERT_HAS_EXPIRED":
      return `its TLS certificate has expired (${code})`;
    case "INVALID_PURPOSE":
      return `its TLS certificate may not be used by a server (${code})`;
    case "ERR_TLS_CERT_ALTNAME_INVALID":
      return `its TLS certificate is for another name (${message})`;
    case "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED":
      return `it asks for a TLS client certificate (${code})`;
    case "ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE":
      // Older servers also send this alert if the client presented no certificate.
      return offered ? refusedCertificate(code) : `it asks for a TLS client certificate (${code})`;
    case "ERR_SSL_TLSV1_ALERT_UNKNOWN_CA":
    case "ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED":
    case "ERR_SSL_SSLV3_ALERT_CERTIFICATE_UNKNOWN":
      return refusedCertificate(code);
    case "ERR_SSL_WRONG_VERSION_NUMBER":
    case "ERR_SSL_PACKET_LENGTH_TOO_LONG":
      return `it does not begin with TLS: do without tls.handshakeFirst (--tlsfirst), unless it has too many connections (${code})`;
    default:
      return `TLS failed: ${message} (${code})`;
  }
}

const refusedCertificate = (code: string): string => `it does not accept the TLS client certificate (${code})`;

/** The codes of a failed handshake, and all codes with which Node reports that it could not verify a certificate. */
const TLS_CODE =
  /^(ERR_SSL_|ERR_TLS_|CERT_|CRL_|UNABLE_TO_|ERROR_IN_|SELF_SIGNED_CERT|DEPTH_ZERO_)|^(INVALID_CA|INVALID_PURPOSE|PATH_LENGTH_EXCEEDED|HOSTNAME_MISMATCH|UNSPECIFIED)$/;

export const isTlsCode = (code: string): boolean => TLS_CODE.test(code);

export const MAY_DECLINE_TLS = "it also accepts plain text, for which set tls to null (--no-tls)";

export const WANTS_TLS_FIRST = "it wants TLS before anything else: set tls.handshakeFirst (--tlsfirst)";

/** Returns the first `-ERR` line that a server has sent, or null. The message is the server's text with its quotes. */
export function serverErrorIn(text: string): LoginRefused | LoginTimedOut | null {
  const reason = /(?:^|\r\n)-ERR ([^\r\n]*)\r\n/.exec(text)?.[1];
  if (reason === undefined) return null;
  return reason === "'Authentication Timeout'" ? new LoginTimedOut(reason) : new LoginRefused(reason);
}

/** Splits nats://host:port. An http URL normalises the host, but does not distinguish port 80 from a missing port. */
export function endpointOf(server: string): { readonly host: string; readonly port: number } {
  const { hostname } = new URL(server.replace(/^(nats|tls):/, "http:"));
  const { port } = new URL(server);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: port === "" ? 4222 : Number(port) };
}

/** Writes an endpoint as it appears in a URL, where an IPv6 address has brackets. */
export const endpointText = (host: string, port: number): string =>
  `${host.includes(":") ? `[${host}]` : host}:${port}`;
