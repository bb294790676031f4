/**
 * The exported `NatsConnection` and that of `nats` 2.x are assignable to each other. `nats`
 * itself needs `skipLibCheck`.
 */
import type { NatsConnection } from "graft-ts";
import type { NatsConnection as Original } from "nats";

export const fromOriginal = (connection: Original): NatsConnection => connection;
export const toOriginal = (connection: NatsConnection): Original => connection;
