/**
 * The part of a scenario's syntax tree that concerns named clients. A named client is a process without a disk that
 * uses locks, elections, keys with a TTL, transactions and watches.
 */
import type { KeyValue } from "../../workload/clients/recorded-client.ts";

/** `client alice, ttl 2s` starts the process. */
export interface ClientStart {
  readonly type: "client";
  readonly client: string;
  /** The TTL of the client's lease, or null for the default. */
  readonly ttlMs: number | null;
  readonly releaseOnDisconnect: boolean;
  /** Absent if the client is near to all sites. */
  readonly site?: string;
}

/** A claim is a lock or an election, identified by its name. */
export type ClientCall =
  /** A `limit` above 1 makes the lock a semaphore. */
  | { readonly type: "lock"; readonly claim: string; readonly limit: number; readonly ifAvailable: boolean }
  | { readonly type: "campaign"; readonly claim: string }
  /** Releases the claim, or stops waiting for it. */
  | { readonly type: "giveUp"; readonly claim: string }
  | {
      readonly type: "put";
      readonly key: string;
      readonly value: string;
      readonly ttlMs: number | null;
      readonly isEphemeral: boolean;
      /** The claim that fences the write, or null. */
      readonly under: string | null;
    }
  | {
      readonly type: "transact";
      readonly writes: readonly KeyValue[];
      readonly expected: readonly KeyValue[];
      readonly under: string | null;
    }
  | { readonly type: "watch"; readonly prefix: string };

export interface ClientOperation {
  readonly type: "byClient";
  readonly client: string;
  readonly call: ClientCall;
}

export const CLIENT_FATES = ["crash", "stop", "resume"] as const;
export const CLIENT_INTERRUPTIONS = ["pause", "suspend", "clog", "disconnect"] as const;

/** The words mean the same as for a node. */
export interface ClientFaultStep {
  readonly type: "clientFault";
  readonly client: string;
  readonly fault: (typeof CLIENT_FATES)[number] | (typeof CLIENT_INTERRUPTIONS)[number];
  readonly forMs: number | null;
}

export type ClientCondition =
  /** "holds" and "lost" are what the client has been told. "waits" is what the queue of a lock says. */
  | {
      readonly type: "claim";
      readonly client: string;
      readonly claim: string;
      readonly state: "holds" | "waits" | "lost";
      readonly is: boolean;
    }
  /** The cluster has granted the lock to no client. */
  | { readonly type: "unclaimed"; readonly claim: string }
  /** The client's watches have delivered this change at some time. */
  | { readonly type: "saw"; readonly client: string; readonly key: string; readonly change: ExpectedChange }
  /** The state that the client has built from its watches holds this value now. */
  | ({ readonly type: "sees"; readonly client: string } & KeyValue);

export type ExpectedChange =
  | { readonly type: "put"; readonly value: string }
  | { readonly type: "deleted" | "expired" };
