/**
 * The credentials and TLS settings for a NATS server. They are plain values, so they can be passed to a worker.
 *
 * Give at most one of `user` and `token`, and at most one of `nkeyFile` and `credsFile`. In `user`,
 * `inboxPrefix` and file names, `{node}` is replaced with the id of the connecting node, so each node of a
 * cluster can have its own NATS user.
 */
export interface NatsSecurity {
  readonly user?: string | undefined;
  /** The password for `user`. */
  readonly pass?: string | undefined;
  readonly token?: string | undefined;
  /** A file that holds a user's nkey seed (`SU…`). The file is read again for each connection. */
  readonly nkeyFile?: string | undefined;
  /** A file that holds a user's JWT and seed, as `nsc` writes it. The file is read again for each connection. */
  readonly credsFile?: string | undefined;
  /**
   * Without this option, TLS is used if the server offers it. With null, TLS is used only if the server or a
   * `tls://` URL requires it.
   */
  readonly tls?: NatsTls | null | undefined;
  /**
   * The prefix of the subjects on which this connection receives replies, for users that may not subscribe to all of
   * `_INBOX.>`. It is a subject without wildcards, of at most 128 characters, that does not start with `$`, `graft.` or
   * `graft-alive.`. Nodes need permission to publish under the prefixes of their clients. Default "_INBOX".
   */
  readonly inboxPrefix?: string | undefined;
}

/**
 * TLS settings. Files are in PEM format and are read again for each connection. If any field is set, a server without
 * TLS is refused.
 */
export interface NatsTls {
  /** The certificate authorities to trust, instead of the defaults of Node.js. */
  readonly caFile?: string | undefined;
  /** The client certificate, for a server that requires one. It needs `keyFile`. */
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
  /**
   * The servers expect the TLS handshake before they send INFO (`handshake_first` in their configuration). Default
   * false.
   */
  readonly handshakeFirst?: boolean | undefined;
}

/** The NATS servers to use, and the credentials for them. */
export interface NatsAccess extends NatsSecurity {
  /** URLs or host:port pairs, as a list or separated by commas. Each may include its own credentials. */
  readonly servers: string | readonly string[];
}
