/**
 * Exports the part of the generated code that a client needs: the encoders of requests and the decoders of answers. A
 * client must not load `schema.ts`, which would be half of a program that bundles it.
 */
import { graft as decoders } from "./generated/client-decoders.js";
import { graft as encoders } from "./generated/client-encoders.js";

type Encoder<Schema extends { encode: unknown }> = Pick<Schema, "encode">;
type Decoder<Schema extends { decode: unknown }> = Pick<Schema, "decode">;

export const requestEncoder: Encoder<typeof encoders.raft.v1.ClientRequest> = encoders.raft.v1.ClientRequest;
export const responseDecoder: Decoder<typeof decoders.raft.v1.ClientResponse> = decoders.raft.v1.ClientResponse;
/** Only the messages that are nested in a command or a query are here, and they only encode. */
export const storeEncoders = encoders.store.v1;
/** Only the messages that are nested in a result are here, and they only decode. */
export const storeDecoders = decoders.store.v1;
