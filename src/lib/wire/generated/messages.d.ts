import * as $protobuf from "protobufjs/minimal.js";
import Long = require("long");

/** Namespace graft. */
export namespace graft {

    /** Namespace compat. */
    namespace compat {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a VoteRequest.
             * @deprecated Use graft.compat.v1.VoteRequest.$Properties instead.
             */
            interface IVoteRequest extends graft.compat.v1.VoteRequest.$Properties {
            }

            /** Represents a VoteRequest. */
            class VoteRequest {

                /**
                 * Constructs a new VoteRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.compat.v1.VoteRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VoteRequest Term. */
                Term: number;

                /** VoteRequest Candidate. */
                Candidate: string;

                /** VoteRequest CurrentState. */
                CurrentState: Uint8Array;

                /**
                 * Encodes the specified VoteRequest message. Does not implicitly {@link graft.compat.v1.VoteRequest.verify|verify} messages.
                 * @param message VoteRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.compat.v1.VoteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VoteRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.compat.v1.VoteRequest & graft.compat.v1.VoteRequest.$Shape} VoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.compat.v1.VoteRequest & graft.compat.v1.VoteRequest.$Shape;
            }

            namespace VoteRequest {

                /** Properties of a VoteRequest. */
                interface $Properties {

                    /** VoteRequest Term */
                    Term?: (number|null);

                    /** VoteRequest Candidate */
                    Candidate?: (string|null);

                    /** VoteRequest CurrentState */
                    CurrentState?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VoteRequest. */
                type $Shape = graft.compat.v1.VoteRequest.$Properties;
            }

            /**
             * Properties of a VoteResponse.
             * @deprecated Use graft.compat.v1.VoteResponse.$Properties instead.
             */
            interface IVoteResponse extends graft.compat.v1.VoteResponse.$Properties {
            }

            /** Represents a VoteResponse. */
            class VoteResponse {

                /**
                 * Constructs a new VoteResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.compat.v1.VoteResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VoteResponse Term. */
                Term: number;

                /** VoteResponse Granted. */
                Granted: boolean;

                /** VoteResponse voter. */
                voter: string;

                /**
                 * Encodes the specified VoteResponse message. Does not implicitly {@link graft.compat.v1.VoteResponse.verify|verify} messages.
                 * @param message VoteResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.compat.v1.VoteResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VoteResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.compat.v1.VoteResponse & graft.compat.v1.VoteResponse.$Shape} VoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.compat.v1.VoteResponse & graft.compat.v1.VoteResponse.$Shape;
            }

            namespace VoteResponse {

                /** Properties of a VoteResponse. */
                interface $Properties {

                    /** VoteResponse Term */
                    Term?: (number|null);

                    /** VoteResponse Granted */
                    Granted?: (boolean|null);

                    /** VoteResponse voter */
                    voter?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VoteResponse. */
                type $Shape = graft.compat.v1.VoteResponse.$Properties;
            }

            /**
             * Properties of a Heartbeat.
             * @deprecated Use graft.compat.v1.Heartbeat.$Properties instead.
             */
            interface IHeartbeat extends graft.compat.v1.Heartbeat.$Properties {
            }

            /** Represents a Heartbeat. */
            class Heartbeat {

                /**
                 * Constructs a new Heartbeat.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.compat.v1.Heartbeat.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Heartbeat Term. */
                Term: number;

                /** Heartbeat Leader. */
                Leader: string;

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link graft.compat.v1.Heartbeat.verify|verify} messages.
                 * @param message Heartbeat message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.compat.v1.Heartbeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.compat.v1.Heartbeat & graft.compat.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.compat.v1.Heartbeat & graft.compat.v1.Heartbeat.$Shape;
            }

            namespace Heartbeat {

                /** Properties of a Heartbeat. */
                interface $Properties {

                    /** Heartbeat Term */
                    Term?: (number|null);

                    /** Heartbeat Leader */
                    Leader?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Heartbeat. */
                type $Shape = graft.compat.v1.Heartbeat.$Properties;
            }
        }
    }

    /** Namespace raft. */
    namespace raft {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of an Envelope.
             * @deprecated Use graft.raft.v1.Envelope.$Properties instead.
             */
            interface IEnvelope extends graft.raft.v1.Envelope.$Properties {
            }

            /** Represents an Envelope. */
            class Envelope {

                /**
                 * Constructs a new Envelope.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Envelope.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Envelope version. */
                version: number;

                /** Envelope clusterId. */
                clusterId: string;

                /** Envelope from. */
                from: string;

                /** Envelope incarnation. */
                incarnation: string;

                /** Envelope boot. */
                boot: string;

                /** Envelope to. */
                to: string;

                /** Envelope term. */
                term: number;

                /** Envelope presence. */
                presence?: (graft.raft.v1.Presence.$Properties|null);

                /** Envelope preVoteRequest. */
                preVoteRequest?: (graft.raft.v1.PreVoteRequest.$Properties|null);

                /** Envelope preVoteResponse. */
                preVoteResponse?: (graft.raft.v1.PreVoteResponse.$Properties|null);

                /** Envelope voteRequest. */
                voteRequest?: (graft.raft.v1.VoteRequest.$Properties|null);

                /** Envelope voteResponse. */
                voteResponse?: (graft.raft.v1.VoteResponse.$Properties|null);

                /** Envelope heartbeat. */
                heartbeat?: (graft.raft.v1.Heartbeat.$Properties|null);

                /** Envelope heartbeatAck. */
                heartbeatAck?: (graft.raft.v1.HeartbeatAck.$Properties|null);

                /** Envelope timeoutNow. */
                timeoutNow?: (graft.raft.v1.TimeoutNow.$Properties|null);

                /** Envelope appendEntries. */
                appendEntries?: (graft.raft.v1.AppendEntries.$Properties|null);

                /** Envelope appendAck. */
                appendAck?: (graft.raft.v1.AppendAck.$Properties|null);

                /** Envelope appendRefusal. */
                appendRefusal?: (graft.raft.v1.AppendRefusal.$Properties|null);

                /** Envelope installSnapshot. */
                installSnapshot?: (graft.raft.v1.InstallSnapshot.$Properties|null);

                /** Envelope snapshotAck. */
                snapshotAck?: (graft.raft.v1.SnapshotAck.$Properties|null);

                /** Envelope readIndexRequest. */
                readIndexRequest?: (graft.raft.v1.ReadIndexRequest.$Properties|null);

                /** Envelope readIndexResponse. */
                readIndexResponse?: (graft.raft.v1.ReadIndexResponse.$Properties|null);

                /** Envelope body. */
                body?: ("presence"|"preVoteRequest"|"preVoteResponse"|"voteRequest"|"voteResponse"|"heartbeat"|"heartbeatAck"|"timeoutNow"|"appendEntries"|"appendAck"|"appendRefusal"|"installSnapshot"|"snapshotAck"|"readIndexRequest"|"readIndexResponse");

                /**
                 * Encodes the specified Envelope message. Does not implicitly {@link graft.raft.v1.Envelope.verify|verify} messages.
                 * @param message Envelope message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Envelope.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Envelope message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Envelope & graft.raft.v1.Envelope.$Shape} Envelope
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Envelope & graft.raft.v1.Envelope.$Shape;
            }

            namespace Envelope {

                /** Properties of an Envelope. */
                interface $Properties {

                    /** Envelope version */
                    version?: (number|null);

                    /** Envelope clusterId */
                    clusterId?: (string|null);

                    /** Envelope from */
                    from?: (string|null);

                    /** Envelope incarnation */
                    incarnation?: (string|null);

                    /** Envelope boot */
                    boot?: (string|null);

                    /** Envelope to */
                    to?: (string|null);

                    /** Envelope term */
                    term?: (number|null);

                    /** Envelope presence */
                    presence?: (graft.raft.v1.Presence.$Properties|null);

                    /** Envelope preVoteRequest */
                    preVoteRequest?: (graft.raft.v1.PreVoteRequest.$Properties|null);

                    /** Envelope preVoteResponse */
                    preVoteResponse?: (graft.raft.v1.PreVoteResponse.$Properties|null);

                    /** Envelope voteRequest */
                    voteRequest?: (graft.raft.v1.VoteRequest.$Properties|null);

                    /** Envelope voteResponse */
                    voteResponse?: (graft.raft.v1.VoteResponse.$Properties|null);

                    /** Envelope heartbeat */
                    heartbeat?: (graft.raft.v1.Heartbeat.$Properties|null);

                    /** Envelope heartbeatAck */
                    heartbeatAck?: (graft.raft.v1.HeartbeatAck.$Properties|null);

                    /** Envelope timeoutNow */
                    timeoutNow?: (graft.raft.v1.TimeoutNow.$Properties|null);

                    /** Envelope appendEntries */
                    appendEntries?: (graft.raft.v1.AppendEntries.$Properties|null);

                    /** Envelope appendAck */
                    appendAck?: (graft.raft.v1.AppendAck.$Properties|null);

                    /** Envelope appendRefusal */
                    appendRefusal?: (graft.raft.v1.AppendRefusal.$Properties|null);

                    /** Envelope installSnapshot */
                    installSnapshot?: (graft.raft.v1.InstallSnapshot.$Properties|null);

                    /** Envelope snapshotAck */
                    snapshotAck?: (graft.raft.v1.SnapshotAck.$Properties|null);

                    /** Envelope readIndexRequest */
                    readIndexRequest?: (graft.raft.v1.ReadIndexRequest.$Properties|null);

                    /** Envelope readIndexResponse */
                    readIndexResponse?: (graft.raft.v1.ReadIndexResponse.$Properties|null);

                    /** Envelope body */
                    body?: ("presence"|"preVoteRequest"|"preVoteResponse"|"voteRequest"|"voteResponse"|"heartbeat"|"heartbeatAck"|"timeoutNow"|"appendEntries"|"appendAck"|"appendRefusal"|"installSnapshot"|"snapshotAck"|"readIndexRequest"|"readIndexResponse");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of an Envelope. */
                type $Shape = {
                  version?: number|null;
                  clusterId?: string|null;
                  from?: string|null;
                  incarnation?: string|null;
                  boot?: string|null;
                  to?: string|null;
                  term?: number|null;
                  presence?: graft.raft.v1.Presence.$Shape|null;
                  preVoteRequest?: graft.raft.v1.PreVoteRequest.$Shape|null;
                  preVoteResponse?: graft.raft.v1.PreVoteResponse.$Shape|null;
                  voteRequest?: graft.raft.v1.VoteRequest.$Shape|null;
                  voteResponse?: graft.raft.v1.VoteResponse.$Shape|null;
                  heartbeat?: graft.raft.v1.Heartbeat.$Shape|null;
                  heartbeatAck?: graft.raft.v1.HeartbeatAck.$Shape|null;
                  timeoutNow?: graft.raft.v1.TimeoutNow.$Shape|null;
                  appendEntries?: graft.raft.v1.AppendEntries.$Shape|null;
                  appendAck?: graft.raft.v1.AppendAck.$Shape|null;
                  appendRefusal?: graft.raft.v1.AppendRefusal.$Shape|null;
                  installSnapshot?: graft.raft.v1.InstallSnapshot.$Shape|null;
                  snapshotAck?: graft.raft.v1.SnapshotAck.$Shape|null;
                  readIndexRequest?: graft.raft.v1.ReadIndexRequest.$Shape|null;
                  readIndexResponse?: graft.raft.v1.ReadIndexResponse.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "presence"; presence: graft.raft.v1.Presence.$Shape; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "preVoteRequest"; presence?: null; preVoteRequest: graft.raft.v1.PreVoteRequest.$Shape; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "preVoteResponse"; presence?: null; preVoteRequest?: null; preVoteResponse: graft.raft.v1.PreVoteResponse.$Shape; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "voteRequest"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest: graft.raft.v1.VoteRequest.$Shape; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "voteResponse"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse: graft.raft.v1.VoteResponse.$Shape; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "heartbeat"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat: graft.raft.v1.Heartbeat.$Shape; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "heartbeatAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck: graft.raft.v1.HeartbeatAck.$Shape; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "timeoutNow"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow: graft.raft.v1.TimeoutNow.$Shape; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendEntries"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries: graft.raft.v1.AppendEntries.$Shape; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck: graft.raft.v1.AppendAck.$Shape; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendRefusal"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal: graft.raft.v1.AppendRefusal.$Shape; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "installSnapshot"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot: graft.raft.v1.InstallSnapshot.$Shape; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "snapshotAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck: graft.raft.v1.SnapshotAck.$Shape; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "readIndexRequest"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest: graft.raft.v1.ReadIndexRequest.$Shape; readIndexResponse?: null }|{ body?: "readIndexResponse"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse: graft.raft.v1.ReadIndexResponse.$Shape })
                );
            }

            /**
             * Properties of a Presence.
             * @deprecated Use graft.raft.v1.Presence.$Properties instead.
             */
            interface IPresence extends graft.raft.v1.Presence.$Properties {
            }

            /** Represents a Presence. */
            class Presence {

                /**
                 * Constructs a new Presence.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Presence.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Presence answers. */
                answers: string;

                /**
                 * Encodes the specified Presence message. Does not implicitly {@link graft.raft.v1.Presence.verify|verify} messages.
                 * @param message Presence message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Presence.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Presence message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Presence & graft.raft.v1.Presence.$Shape} Presence
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Presence & graft.raft.v1.Presence.$Shape;
            }

            namespace Presence {

                /** Properties of a Presence. */
                interface $Properties {

                    /** Presence answers */
                    answers?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Presence. */
                type $Shape = graft.raft.v1.Presence.$Properties;
            }

            /**
             * Properties of a PreVoteRequest.
             * @deprecated Use graft.raft.v1.PreVoteRequest.$Properties instead.
             */
            interface IPreVoteRequest extends graft.raft.v1.PreVoteRequest.$Properties {
            }

            /** Represents a PreVoteRequest. */
            class PreVoteRequest {

                /**
                 * Constructs a new PreVoteRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.PreVoteRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PreVoteRequest nextTerm. */
                nextTerm: number;

                /** PreVoteRequest lastLogIndex. */
                lastLogIndex: number;

                /** PreVoteRequest lastLogTerm. */
                lastLogTerm: number;

                /** PreVoteRequest hinted. */
                hinted: boolean;

                /** PreVoteRequest tiebreaker. */
                tiebreaker: number;

                /**
                 * Encodes the specified PreVoteRequest message. Does not implicitly {@link graft.raft.v1.PreVoteRequest.verify|verify} messages.
                 * @param message PreVoteRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.PreVoteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PreVoteRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.PreVoteRequest & graft.raft.v1.PreVoteRequest.$Shape} PreVoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.PreVoteRequest & graft.raft.v1.PreVoteRequest.$Shape;
            }

            namespace PreVoteRequest {

                /** Properties of a PreVoteRequest. */
                interface $Properties {

                    /** PreVoteRequest nextTerm */
                    nextTerm?: (number|null);

                    /** PreVoteRequest lastLogIndex */
                    lastLogIndex?: (number|null);

                    /** PreVoteRequest lastLogTerm */
                    lastLogTerm?: (number|null);

                    /** PreVoteRequest hinted */
                    hinted?: (boolean|null);

                    /** PreVoteRequest tiebreaker */
                    tiebreaker?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PreVoteRequest. */
                type $Shape = graft.raft.v1.PreVoteRequest.$Properties;
            }

            /**
             * Properties of a PreVoteResponse.
             * @deprecated Use graft.raft.v1.PreVoteResponse.$Properties instead.
             */
            interface IPreVoteResponse extends graft.raft.v1.PreVoteResponse.$Properties {
            }

            /** Represents a PreVoteResponse. */
            class PreVoteResponse {

                /**
                 * Constructs a new PreVoteResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.PreVoteResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PreVoteResponse nextTerm. */
                nextTerm: number;

                /** PreVoteResponse granted. */
                granted: boolean;

                /**
                 * Encodes the specified PreVoteResponse message. Does not implicitly {@link graft.raft.v1.PreVoteResponse.verify|verify} messages.
                 * @param message PreVoteResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.PreVoteResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PreVoteResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.PreVoteResponse & graft.raft.v1.PreVoteResponse.$Shape} PreVoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.PreVoteResponse & graft.raft.v1.PreVoteResponse.$Shape;
            }

            namespace PreVoteResponse {

                /** Properties of a PreVoteResponse. */
                interface $Properties {

                    /** PreVoteResponse nextTerm */
                    nextTerm?: (number|null);

                    /** PreVoteResponse granted */
                    granted?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PreVoteResponse. */
                type $Shape = graft.raft.v1.PreVoteResponse.$Properties;
            }

            /**
             * Properties of a VoteRequest.
             * @deprecated Use graft.raft.v1.VoteRequest.$Properties instead.
             */
            interface IVoteRequest extends graft.raft.v1.VoteRequest.$Properties {
            }

            /** Represents a VoteRequest. */
            class VoteRequest {

                /**
                 * Constructs a new VoteRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.VoteRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VoteRequest lastLogIndex. */
                lastLogIndex: number;

                /** VoteRequest lastLogTerm. */
                lastLogTerm: number;

                /** VoteRequest transfer. */
                transfer: boolean;

                /**
                 * Encodes the specified VoteRequest message. Does not implicitly {@link graft.raft.v1.VoteRequest.verify|verify} messages.
                 * @param message VoteRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.VoteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VoteRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.VoteRequest & graft.raft.v1.VoteRequest.$Shape} VoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.VoteRequest & graft.raft.v1.VoteRequest.$Shape;
            }

            namespace VoteRequest {

                /** Properties of a VoteRequest. */
                interface $Properties {

                    /** VoteRequest lastLogIndex */
                    lastLogIndex?: (number|null);

                    /** VoteRequest lastLogTerm */
                    lastLogTerm?: (number|null);

                    /** VoteRequest transfer */
                    transfer?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VoteRequest. */
                type $Shape = graft.raft.v1.VoteRequest.$Properties;
            }

            /**
             * Properties of a VoteResponse.
             * @deprecated Use graft.raft.v1.VoteResponse.$Properties instead.
             */
            interface IVoteResponse extends graft.raft.v1.VoteResponse.$Properties {
            }

            /** Represents a VoteResponse. */
            class VoteResponse {

                /**
                 * Constructs a new VoteResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.VoteResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VoteResponse granted. */
                granted: boolean;

                /** VoteResponse onTime. */
                onTime: boolean;

                /** VoteResponse waivesLease. */
                waivesLease: boolean;

                /** VoteResponse candidate. */
                candidate: string;

                /**
                 * Encodes the specified VoteResponse message. Does not implicitly {@link graft.raft.v1.VoteResponse.verify|verify} messages.
                 * @param message VoteResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.VoteResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VoteResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.VoteResponse & graft.raft.v1.VoteResponse.$Shape} VoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.VoteResponse & graft.raft.v1.VoteResponse.$Shape;
            }

            namespace VoteResponse {

                /** Properties of a VoteResponse. */
                interface $Properties {

                    /** VoteResponse granted */
                    granted?: (boolean|null);

                    /** VoteResponse onTime */
                    onTime?: (boolean|null);

                    /** VoteResponse waivesLease */
                    waivesLease?: (boolean|null);

                    /** VoteResponse candidate */
                    candidate?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VoteResponse. */
                type $Shape = graft.raft.v1.VoteResponse.$Properties;
            }

            /**
             * Properties of a Heartbeat.
             * @deprecated Use graft.raft.v1.Heartbeat.$Properties instead.
             */
            interface IHeartbeat extends graft.raft.v1.Heartbeat.$Properties {
            }

            /** Represents a Heartbeat. */
            class Heartbeat {

                /**
                 * Constructs a new Heartbeat.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Heartbeat.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Heartbeat round. */
                round: number;

                /** Heartbeat commitIndex. */
                commitIndex: number;

                /** Heartbeat successor. */
                successor: string;

                /** Heartbeat connection. */
                connection: string;

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link graft.raft.v1.Heartbeat.verify|verify} messages.
                 * @param message Heartbeat message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Heartbeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Heartbeat & graft.raft.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Heartbeat & graft.raft.v1.Heartbeat.$Shape;
            }

            namespace Heartbeat {

                /** Properties of a Heartbeat. */
                interface $Properties {

                    /** Heartbeat round */
                    round?: (number|null);

                    /** Heartbeat commitIndex */
                    commitIndex?: (number|null);

                    /** Heartbeat successor */
                    successor?: (string|null);

                    /** Heartbeat connection */
                    connection?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Heartbeat. */
                type $Shape = graft.raft.v1.Heartbeat.$Properties;
            }

            /**
             * Properties of a HeartbeatAck.
             * @deprecated Use graft.raft.v1.HeartbeatAck.$Properties instead.
             */
            interface IHeartbeatAck extends graft.raft.v1.HeartbeatAck.$Properties {
            }

            /** Represents a HeartbeatAck. */
            class HeartbeatAck {

                /**
                 * Constructs a new HeartbeatAck.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.HeartbeatAck.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HeartbeatAck round. */
                round: number;

                /** HeartbeatAck verifiedIndex. */
                verifiedIndex: number;

                /** HeartbeatAck matchIndex. */
                matchIndex: number;

                /** HeartbeatAck priority. */
                priority: number;

                /** HeartbeatAck featureLevel. */
                featureLevel: number;

                /** HeartbeatAck leaseMs. */
                leaseMs: number;

                /** HeartbeatAck appliedIndex. */
                appliedIndex: number;

                /** HeartbeatAck replaying. */
                replaying: boolean;

                /** HeartbeatAck commands. */
                commands: string;

                /** HeartbeatAck memoryPercent. */
                memoryPercent: number;

                /** HeartbeatAck syncMs. */
                syncMs: number;

                /**
                 * Encodes the specified HeartbeatAck message. Does not implicitly {@link graft.raft.v1.HeartbeatAck.verify|verify} messages.
                 * @param message HeartbeatAck message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.HeartbeatAck.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HeartbeatAck message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.HeartbeatAck & graft.raft.v1.HeartbeatAck.$Shape} HeartbeatAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.HeartbeatAck & graft.raft.v1.HeartbeatAck.$Shape;
            }

            namespace HeartbeatAck {

                /** Properties of a HeartbeatAck. */
                interface $Properties {

                    /** HeartbeatAck round */
                    round?: (number|null);

                    /** HeartbeatAck verifiedIndex */
                    verifiedIndex?: (number|null);

                    /** HeartbeatAck matchIndex */
                    matchIndex?: (number|null);

                    /** HeartbeatAck priority */
                    priority?: (number|null);

                    /** HeartbeatAck featureLevel */
                    featureLevel?: (number|null);

                    /** HeartbeatAck leaseMs */
                    leaseMs?: (number|null);

                    /** HeartbeatAck appliedIndex */
                    appliedIndex?: (number|null);

                    /** HeartbeatAck replaying */
                    replaying?: (boolean|null);

                    /** HeartbeatAck commands */
                    commands?: (string|null);

                    /** HeartbeatAck memoryPercent */
                    memoryPercent?: (number|null);

                    /** HeartbeatAck syncMs */
                    syncMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HeartbeatAck. */
                type $Shape = graft.raft.v1.HeartbeatAck.$Properties;
            }

            /**
             * Properties of a TimeoutNow.
             * @deprecated Use graft.raft.v1.TimeoutNow.$Properties instead.
             */
            interface ITimeoutNow extends graft.raft.v1.TimeoutNow.$Properties {
            }

            /** Represents a TimeoutNow. */
            class TimeoutNow {

                /**
                 * Constructs a new TimeoutNow.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.TimeoutNow.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified TimeoutNow message. Does not implicitly {@link graft.raft.v1.TimeoutNow.verify|verify} messages.
                 * @param message TimeoutNow message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.TimeoutNow.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TimeoutNow message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.TimeoutNow & graft.raft.v1.TimeoutNow.$Shape} TimeoutNow
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.TimeoutNow & graft.raft.v1.TimeoutNow.$Shape;
            }

            namespace TimeoutNow {

                /** Properties of a TimeoutNow. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TimeoutNow. */
                type $Shape = graft.raft.v1.TimeoutNow.$Properties;
            }

            /**
             * Properties of a Member.
             * @deprecated Use graft.raft.v1.Member.$Properties instead.
             */
            interface IMember extends graft.raft.v1.Member.$Properties {
            }

            /** Represents a Member. */
            class Member {

                /**
                 * Constructs a new Member.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Member.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Member id. */
                id: string;

                /** Member incarnation. */
                incarnation: string;

                /**
                 * Encodes the specified Member message. Does not implicitly {@link graft.raft.v1.Member.verify|verify} messages.
                 * @param message Member message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Member.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Member message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Member & graft.raft.v1.Member.$Shape} Member
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Member & graft.raft.v1.Member.$Shape;
            }

            namespace Member {

                /** Properties of a Member. */
                interface $Properties {

                    /** Member id */
                    id?: (string|null);

                    /** Member incarnation */
                    incarnation?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Member. */
                type $Shape = graft.raft.v1.Member.$Properties;
            }

            /**
             * Properties of a Configuration.
             * @deprecated Use graft.raft.v1.Configuration.$Properties instead.
             */
            interface IConfiguration extends graft.raft.v1.Configuration.$Properties {
            }

            /** Represents a Configuration. */
            class Configuration {

                /**
                 * Constructs a new Configuration.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Configuration.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Configuration voters. */
                voters: graft.raft.v1.Member.$Properties[];

                /** Configuration outgoing. */
                outgoing: graft.raft.v1.Member.$Properties[];

                /** Configuration learners. */
                learners: graft.raft.v1.Member.$Properties[];

                /** Configuration leaseMs. */
                leaseMs: number;

                /** Configuration featureLevel. */
                featureLevel: number;

                /** Configuration nextLeaseMs. */
                nextLeaseMs?: (number|null);

                /**
                 * Encodes the specified Configuration message. Does not implicitly {@link graft.raft.v1.Configuration.verify|verify} messages.
                 * @param message Configuration message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Configuration.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Configuration message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Configuration & graft.raft.v1.Configuration.$Shape} Configuration
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Configuration & graft.raft.v1.Configuration.$Shape;
            }

            namespace Configuration {

                /** Properties of a Configuration. */
                interface $Properties {

                    /** Configuration voters */
                    voters?: (graft.raft.v1.Member.$Properties[]|null);

                    /** Configuration outgoing */
                    outgoing?: (graft.raft.v1.Member.$Properties[]|null);

                    /** Configuration learners */
                    learners?: (graft.raft.v1.Member.$Properties[]|null);

                    /** Configuration leaseMs */
                    leaseMs?: (number|null);

                    /** Configuration featureLevel */
                    featureLevel?: (number|null);

                    /** Configuration nextLeaseMs */
                    nextLeaseMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Configuration. */
                type $Shape = graft.raft.v1.Configuration.$Properties;
            }

            /**
             * Properties of an Entry.
             * @deprecated Use graft.raft.v1.Entry.$Properties instead.
             */
            interface IEntry extends graft.raft.v1.Entry.$Properties {
            }

            /** Represents an Entry. */
            class Entry {

                /**
                 * Constructs a new Entry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Entry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Entry term. */
                term: number;

                /** Entry noOp. */
                noOp?: (graft.raft.v1.NoOp.$Properties|null);

                /** Entry command. */
                command?: (Uint8Array|null);

                /** Entry configuration. */
                configuration?: (graft.raft.v1.Configuration.$Properties|null);

                /** Entry kind. */
                kind?: ("noOp"|"command"|"configuration");

                /**
                 * Encodes the specified Entry message. Does not implicitly {@link graft.raft.v1.Entry.verify|verify} messages.
                 * @param message Entry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Entry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Entry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Entry & graft.raft.v1.Entry.$Shape} Entry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Entry & graft.raft.v1.Entry.$Shape;
            }

            namespace Entry {

                /** Properties of an Entry. */
                interface $Properties {

                    /** Entry term */
                    term?: (number|null);

                    /** Entry noOp */
                    noOp?: (graft.raft.v1.NoOp.$Properties|null);

                    /** Entry command */
                    command?: (Uint8Array|null);

                    /** Entry configuration */
                    configuration?: (graft.raft.v1.Configuration.$Properties|null);

                    /** Entry kind */
                    kind?: ("noOp"|"command"|"configuration");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of an Entry. */
                type $Shape = {
                  term?: number|null;
                  noOp?: graft.raft.v1.NoOp.$Shape|null;
                  command?: Uint8Array|null;
                  configuration?: graft.raft.v1.Configuration.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ kind?: undefined; noOp?: null; command?: null; configuration?: null }|{ kind?: "noOp"; noOp: graft.raft.v1.NoOp.$Shape; command?: null; configuration?: null }|{ kind?: "command"; noOp?: null; command: Uint8Array; configuration?: null }|{ kind?: "configuration"; noOp?: null; command?: null; configuration: graft.raft.v1.Configuration.$Shape })
                );
            }

            /**
             * Properties of a NoOp.
             * @deprecated Use graft.raft.v1.NoOp.$Properties instead.
             */
            interface INoOp extends graft.raft.v1.NoOp.$Properties {
            }

            /** Represents a NoOp. */
            class NoOp {

                /**
                 * Constructs a new NoOp.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.NoOp.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified NoOp message. Does not implicitly {@link graft.raft.v1.NoOp.verify|verify} messages.
                 * @param message NoOp message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.NoOp.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NoOp message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.NoOp & graft.raft.v1.NoOp.$Shape} NoOp
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.NoOp & graft.raft.v1.NoOp.$Shape;
            }

            namespace NoOp {

                /** Properties of a NoOp. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NoOp. */
                type $Shape = graft.raft.v1.NoOp.$Properties;
            }

            /**
             * Properties of an AppendEntries.
             * @deprecated Use graft.raft.v1.AppendEntries.$Properties instead.
             */
            interface IAppendEntries extends graft.raft.v1.AppendEntries.$Properties {
            }

            /** Represents an AppendEntries. */
            class AppendEntries {

                /**
                 * Constructs a new AppendEntries.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.AppendEntries.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AppendEntries prevIndex. */
                prevIndex: number;

                /** AppendEntries prevTerm. */
                prevTerm: number;

                /** AppendEntries commitIndex. */
                commitIndex: number;

                /** AppendEntries entries. */
                entries: graft.raft.v1.Entry.$Properties[];

                /**
                 * Encodes the specified AppendEntries message. Does not implicitly {@link graft.raft.v1.AppendEntries.verify|verify} messages.
                 * @param message AppendEntries message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.AppendEntries.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AppendEntries message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendEntries & graft.raft.v1.AppendEntries.$Shape} AppendEntries
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.AppendEntries & graft.raft.v1.AppendEntries.$Shape;
            }

            namespace AppendEntries {

                /** Properties of an AppendEntries. */
                interface $Properties {

                    /** AppendEntries prevIndex */
                    prevIndex?: (number|null);

                    /** AppendEntries prevTerm */
                    prevTerm?: (number|null);

                    /** AppendEntries commitIndex */
                    commitIndex?: (number|null);

                    /** AppendEntries entries */
                    entries?: (graft.raft.v1.Entry.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AppendEntries. */
                type $Shape = {
                  prevIndex?: number|null;
                  prevTerm?: number|null;
                  commitIndex?: number|null;
                  entries?: graft.raft.v1.Entry.$Shape[]|null;
                  $unknowns?: Uint8Array[];
                };
            }

            /**
             * Properties of an AppendAck.
             * @deprecated Use graft.raft.v1.AppendAck.$Properties instead.
             */
            interface IAppendAck extends graft.raft.v1.AppendAck.$Properties {
            }

            /** Represents an AppendAck. */
            class AppendAck {

                /**
                 * Constructs a new AppendAck.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.AppendAck.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AppendAck matchIndex. */
                matchIndex: number;

                /**
                 * Encodes the specified AppendAck message. Does not implicitly {@link graft.raft.v1.AppendAck.verify|verify} messages.
                 * @param message AppendAck message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.AppendAck.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AppendAck message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendAck & graft.raft.v1.AppendAck.$Shape} AppendAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.AppendAck & graft.raft.v1.AppendAck.$Shape;
            }

            namespace AppendAck {

                /** Properties of an AppendAck. */
                interface $Properties {

                    /** AppendAck matchIndex */
                    matchIndex?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AppendAck. */
                type $Shape = graft.raft.v1.AppendAck.$Properties;
            }

            /**
             * Properties of an AppendRefusal.
             * @deprecated Use graft.raft.v1.AppendRefusal.$Properties instead.
             */
            interface IAppendRefusal extends graft.raft.v1.AppendRefusal.$Properties {
            }

            /** Represents an AppendRefusal. */
            class AppendRefusal {

                /**
                 * Constructs a new AppendRefusal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.AppendRefusal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AppendRefusal prevIndex. */
                prevIndex: number;

                /** AppendRefusal hintIndex. */
                hintIndex: number;

                /** AppendRefusal hintTerm. */
                hintTerm: number;

                /**
                 * Encodes the specified AppendRefusal message. Does not implicitly {@link graft.raft.v1.AppendRefusal.verify|verify} messages.
                 * @param message AppendRefusal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.AppendRefusal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AppendRefusal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendRefusal & graft.raft.v1.AppendRefusal.$Shape} AppendRefusal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.AppendRefusal & graft.raft.v1.AppendRefusal.$Shape;
            }

            namespace AppendRefusal {

                /** Properties of an AppendRefusal. */
                interface $Properties {

                    /** AppendRefusal prevIndex */
                    prevIndex?: (number|null);

                    /** AppendRefusal hintIndex */
                    hintIndex?: (number|null);

                    /** AppendRefusal hintTerm */
                    hintTerm?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AppendRefusal. */
                type $Shape = graft.raft.v1.AppendRefusal.$Properties;
            }

            /**
             * Properties of an InstallSnapshot.
             * @deprecated Use graft.raft.v1.InstallSnapshot.$Properties instead.
             */
            interface IInstallSnapshot extends graft.raft.v1.InstallSnapshot.$Properties {
            }

            /** Represents an InstallSnapshot. */
            class InstallSnapshot {

                /**
                 * Constructs a new InstallSnapshot.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.InstallSnapshot.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InstallSnapshot lastIndex. */
                lastIndex: number;

                /** InstallSnapshot lastTerm. */
                lastTerm: number;

                /** InstallSnapshot configuration. */
                configuration?: (graft.raft.v1.Configuration.$Properties|null);

                /** InstallSnapshot totalBytes. */
                totalBytes: number;

                /** InstallSnapshot offset. */
                offset: number;

                /** InstallSnapshot data. */
                data: Uint8Array;

                /**
                 * Encodes the specified InstallSnapshot message. Does not implicitly {@link graft.raft.v1.InstallSnapshot.verify|verify} messages.
                 * @param message InstallSnapshot message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.InstallSnapshot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InstallSnapshot message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.InstallSnapshot & graft.raft.v1.InstallSnapshot.$Shape} InstallSnapshot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.InstallSnapshot & graft.raft.v1.InstallSnapshot.$Shape;
            }

            namespace InstallSnapshot {

                /** Properties of an InstallSnapshot. */
                interface $Properties {

                    /** InstallSnapshot lastIndex */
                    lastIndex?: (number|null);

                    /** InstallSnapshot lastTerm */
                    lastTerm?: (number|null);

                    /** InstallSnapshot configuration */
                    configuration?: (graft.raft.v1.Configuration.$Properties|null);

                    /** InstallSnapshot totalBytes */
                    totalBytes?: (number|null);

                    /** InstallSnapshot offset */
                    offset?: (number|null);

                    /** InstallSnapshot data */
                    data?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InstallSnapshot. */
                type $Shape = graft.raft.v1.InstallSnapshot.$Properties;
            }

            /**
             * Properties of a SnapshotAck.
             * @deprecated Use graft.raft.v1.SnapshotAck.$Properties instead.
             */
            interface ISnapshotAck extends graft.raft.v1.SnapshotAck.$Properties {
            }

            /** Represents a SnapshotAck. */
            class SnapshotAck {

                /**
                 * Constructs a new SnapshotAck.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.SnapshotAck.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SnapshotAck lastIndex. */
                lastIndex: number;

                /** SnapshotAck offset. */
                offset: number;

                /** SnapshotAck installed. */
                installed: boolean;

                /**
                 * Encodes the specified SnapshotAck message. Does not implicitly {@link graft.raft.v1.SnapshotAck.verify|verify} messages.
                 * @param message SnapshotAck message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.SnapshotAck.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SnapshotAck message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.SnapshotAck & graft.raft.v1.SnapshotAck.$Shape} SnapshotAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.SnapshotAck & graft.raft.v1.SnapshotAck.$Shape;
            }

            namespace SnapshotAck {

                /** Properties of a SnapshotAck. */
                interface $Properties {

                    /** SnapshotAck lastIndex */
                    lastIndex?: (number|null);

                    /** SnapshotAck offset */
                    offset?: (number|null);

                    /** SnapshotAck installed */
                    installed?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SnapshotAck. */
                type $Shape = graft.raft.v1.SnapshotAck.$Properties;
            }

            /**
             * Properties of a ReadIndexRequest.
             * @deprecated Use graft.raft.v1.ReadIndexRequest.$Properties instead.
             */
            interface IReadIndexRequest extends graft.raft.v1.ReadIndexRequest.$Properties {
            }

            /** Represents a ReadIndexRequest. */
            class ReadIndexRequest {

                /**
                 * Constructs a new ReadIndexRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.ReadIndexRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadIndexRequest requestId. */
                requestId: number;

                /**
                 * Encodes the specified ReadIndexRequest message. Does not implicitly {@link graft.raft.v1.ReadIndexRequest.verify|verify} messages.
                 * @param message ReadIndexRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.ReadIndexRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadIndexRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ReadIndexRequest & graft.raft.v1.ReadIndexRequest.$Shape} ReadIndexRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.ReadIndexRequest & graft.raft.v1.ReadIndexRequest.$Shape;
            }

            namespace ReadIndexRequest {

                /** Properties of a ReadIndexRequest. */
                interface $Properties {

                    /** ReadIndexRequest requestId */
                    requestId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadIndexRequest. */
                type $Shape = graft.raft.v1.ReadIndexRequest.$Properties;
            }

            /**
             * Properties of a ReadIndexResponse.
             * @deprecated Use graft.raft.v1.ReadIndexResponse.$Properties instead.
             */
            interface IReadIndexResponse extends graft.raft.v1.ReadIndexResponse.$Properties {
            }

            /** Represents a ReadIndexResponse. */
            class ReadIndexResponse {

                /**
                 * Constructs a new ReadIndexResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.ReadIndexResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadIndexResponse requestId. */
                requestId: number;

                /** ReadIndexResponse index. */
                index: number;

                /**
                 * Encodes the specified ReadIndexResponse message. Does not implicitly {@link graft.raft.v1.ReadIndexResponse.verify|verify} messages.
                 * @param message ReadIndexResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.ReadIndexResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadIndexResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ReadIndexResponse & graft.raft.v1.ReadIndexResponse.$Shape} ReadIndexResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.ReadIndexResponse & graft.raft.v1.ReadIndexResponse.$Shape;
            }

            namespace ReadIndexResponse {

                /** Properties of a ReadIndexResponse. */
                interface $Properties {

                    /** ReadIndexResponse requestId */
                    requestId?: (number|null);

                    /** ReadIndexResponse index */
                    index?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadIndexResponse. */
                type $Shape = graft.raft.v1.ReadIndexResponse.$Properties;
            }

            /**
             * Properties of a FormationMessage.
             * @deprecated Use graft.raft.v1.FormationMessage.$Properties instead.
             */
            interface IFormationMessage extends graft.raft.v1.FormationMessage.$Properties {
            }

            /** Represents a FormationMessage. */
            class FormationMessage {

                /**
                 * Constructs a new FormationMessage.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationMessage.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationMessage version. */
                version: number;

                /** FormationMessage cluster. */
                cluster: string;

                /** FormationMessage from. */
                from: string;

                /** FormationMessage incarnation. */
                incarnation: string;

                /** FormationMessage size. */
                size: number;

                /** FormationMessage leaseMs. */
                leaseMs: number;

                /** FormationMessage free. */
                free?: (graft.raft.v1.FormationFree.$Properties|null);

                /** FormationMessage bound. */
                bound?: (graft.raft.v1.FormationBound.$Properties|null);

                /** FormationMessage proposing. */
                proposing?: (graft.raft.v1.FormationProposal.$Properties|null);

                /** FormationMessage formed. */
                formed?: (graft.raft.v1.FormationFormed.$Properties|null);

                /** FormationMessage abandoned. */
                abandoned?: (graft.raft.v1.FormationAbandoned.$Properties|null);

                /** FormationMessage joining. */
                joining?: (graft.raft.v1.FormationJoining.$Properties|null);

                /** FormationMessage body. */
                body?: ("free"|"bound"|"proposing"|"formed"|"abandoned"|"joining");

                /**
                 * Encodes the specified FormationMessage message. Does not implicitly {@link graft.raft.v1.FormationMessage.verify|verify} messages.
                 * @param message FormationMessage message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationMessage.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationMessage message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationMessage & graft.raft.v1.FormationMessage.$Shape} FormationMessage
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationMessage & graft.raft.v1.FormationMessage.$Shape;
            }

            namespace FormationMessage {

                /** Properties of a FormationMessage. */
                interface $Properties {

                    /** FormationMessage version */
                    version?: (number|null);

                    /** FormationMessage cluster */
                    cluster?: (string|null);

                    /** FormationMessage from */
                    from?: (string|null);

                    /** FormationMessage incarnation */
                    incarnation?: (string|null);

                    /** FormationMessage size */
                    size?: (number|null);

                    /** FormationMessage leaseMs */
                    leaseMs?: (number|null);

                    /** FormationMessage free */
                    free?: (graft.raft.v1.FormationFree.$Properties|null);

                    /** FormationMessage bound */
                    bound?: (graft.raft.v1.FormationBound.$Properties|null);

                    /** FormationMessage proposing */
                    proposing?: (graft.raft.v1.FormationProposal.$Properties|null);

                    /** FormationMessage formed */
                    formed?: (graft.raft.v1.FormationFormed.$Properties|null);

                    /** FormationMessage abandoned */
                    abandoned?: (graft.raft.v1.FormationAbandoned.$Properties|null);

                    /** FormationMessage joining */
                    joining?: (graft.raft.v1.FormationJoining.$Properties|null);

                    /** FormationMessage body */
                    body?: ("free"|"bound"|"proposing"|"formed"|"abandoned"|"joining");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a FormationMessage. */
                type $Shape = {
                  version?: number|null;
                  cluster?: string|null;
                  from?: string|null;
                  incarnation?: string|null;
                  size?: number|null;
                  leaseMs?: number|null;
                  free?: graft.raft.v1.FormationFree.$Shape|null;
                  bound?: graft.raft.v1.FormationBound.$Shape|null;
                  proposing?: graft.raft.v1.FormationProposal.$Shape|null;
                  formed?: graft.raft.v1.FormationFormed.$Shape|null;
                  abandoned?: graft.raft.v1.FormationAbandoned.$Shape|null;
                  joining?: graft.raft.v1.FormationJoining.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; free?: null; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "free"; free: graft.raft.v1.FormationFree.$Shape; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "bound"; free?: null; bound: graft.raft.v1.FormationBound.$Shape; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "proposing"; free?: null; bound?: null; proposing: graft.raft.v1.FormationProposal.$Shape; formed?: null; abandoned?: null; joining?: null }|{ body?: "formed"; free?: null; bound?: null; proposing?: null; formed: graft.raft.v1.FormationFormed.$Shape; abandoned?: null; joining?: null }|{ body?: "abandoned"; free?: null; bound?: null; proposing?: null; formed?: null; abandoned: graft.raft.v1.FormationAbandoned.$Shape; joining?: null }|{ body?: "joining"; free?: null; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining: graft.raft.v1.FormationJoining.$Shape })
                );
            }

            /**
             * Properties of a FormationFree.
             * @deprecated Use graft.raft.v1.FormationFree.$Properties instead.
             */
            interface IFormationFree extends graft.raft.v1.FormationFree.$Properties {
            }

            /** Represents a FormationFree. */
            class FormationFree {

                /**
                 * Constructs a new FormationFree.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationFree.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified FormationFree message. Does not implicitly {@link graft.raft.v1.FormationFree.verify|verify} messages.
                 * @param message FormationFree message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationFree.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationFree message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationFree & graft.raft.v1.FormationFree.$Shape} FormationFree
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationFree & graft.raft.v1.FormationFree.$Shape;
            }

            namespace FormationFree {

                /** Properties of a FormationFree. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationFree. */
                type $Shape = graft.raft.v1.FormationFree.$Properties;
            }

            /**
             * Properties of a FormationJoining.
             * @deprecated Use graft.raft.v1.FormationJoining.$Properties instead.
             */
            interface IFormationJoining extends graft.raft.v1.FormationJoining.$Properties {
            }

            /** Represents a FormationJoining. */
            class FormationJoining {

                /**
                 * Constructs a new FormationJoining.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationJoining.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationJoining changeIndex. */
                changeIndex: number;

                /** FormationJoining featureLevel. */
                featureLevel: number;

                /**
                 * Encodes the specified FormationJoining message. Does not implicitly {@link graft.raft.v1.FormationJoining.verify|verify} messages.
                 * @param message FormationJoining message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationJoining.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationJoining message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationJoining & graft.raft.v1.FormationJoining.$Shape} FormationJoining
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationJoining & graft.raft.v1.FormationJoining.$Shape;
            }

            namespace FormationJoining {

                /** Properties of a FormationJoining. */
                interface $Properties {

                    /** FormationJoining changeIndex */
                    changeIndex?: (number|null);

                    /** FormationJoining featureLevel */
                    featureLevel?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationJoining. */
                type $Shape = graft.raft.v1.FormationJoining.$Properties;
            }

            /**
             * Properties of a FormationBound.
             * @deprecated Use graft.raft.v1.FormationBound.$Properties instead.
             */
            interface IFormationBound extends graft.raft.v1.FormationBound.$Properties {
            }

            /** Represents a FormationBound. */
            class FormationBound {

                /**
                 * Constructs a new FormationBound.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationBound.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationBound clusterId. */
                clusterId: string;

                /** FormationBound proposer. */
                proposer?: (graft.raft.v1.Member.$Properties|null);

                /**
                 * Encodes the specified FormationBound message. Does not implicitly {@link graft.raft.v1.FormationBound.verify|verify} messages.
                 * @param message FormationBound message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationBound.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationBound message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationBound & graft.raft.v1.FormationBound.$Shape} FormationBound
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationBound & graft.raft.v1.FormationBound.$Shape;
            }

            namespace FormationBound {

                /** Properties of a FormationBound. */
                interface $Properties {

                    /** FormationBound clusterId */
                    clusterId?: (string|null);

                    /** FormationBound proposer */
                    proposer?: (graft.raft.v1.Member.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationBound. */
                type $Shape = graft.raft.v1.FormationBound.$Properties;
            }

            /**
             * Properties of a FormationProposal.
             * @deprecated Use graft.raft.v1.FormationProposal.$Properties instead.
             */
            interface IFormationProposal extends graft.raft.v1.FormationProposal.$Properties {
            }

            /** Represents a FormationProposal. */
            class FormationProposal {

                /**
                 * Constructs a new FormationProposal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationProposal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationProposal clusterId. */
                clusterId: string;

                /** FormationProposal members. */
                members: graft.raft.v1.Member.$Properties[];

                /**
                 * Encodes the specified FormationProposal message. Does not implicitly {@link graft.raft.v1.FormationProposal.verify|verify} messages.
                 * @param message FormationProposal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationProposal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationProposal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationProposal & graft.raft.v1.FormationProposal.$Shape} FormationProposal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationProposal & graft.raft.v1.FormationProposal.$Shape;
            }

            namespace FormationProposal {

                /** Properties of a FormationProposal. */
                interface $Properties {

                    /** FormationProposal clusterId */
                    clusterId?: (string|null);

                    /** FormationProposal members */
                    members?: (graft.raft.v1.Member.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationProposal. */
                type $Shape = graft.raft.v1.FormationProposal.$Properties;
            }

            /**
             * Properties of a FormationFormed.
             * @deprecated Use graft.raft.v1.FormationFormed.$Properties instead.
             */
            interface IFormationFormed extends graft.raft.v1.FormationFormed.$Properties {
            }

            /** Represents a FormationFormed. */
            class FormationFormed {

                /**
                 * Constructs a new FormationFormed.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationFormed.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationFormed clusterId. */
                clusterId: string;

                /** FormationFormed members. */
                members: graft.raft.v1.Member.$Properties[];

                /** FormationFormed learners. */
                learners: graft.raft.v1.Member.$Properties[];

                /** FormationFormed closed. */
                closed: boolean;

                /** FormationFormed changeIndex. */
                changeIndex: number;

                /** FormationFormed leaving. */
                leaving: boolean;

                /** FormationFormed mustStay. */
                mustStay: string;

                /** FormationFormed leaveAttempt. */
                leaveAttempt: string;

                /** FormationFormed leaveTimeoutMs. */
                leaveTimeoutMs: number;

                /** FormationFormed leaveLeader. */
                leaveLeader: string;

                /**
                 * Encodes the specified FormationFormed message. Does not implicitly {@link graft.raft.v1.FormationFormed.verify|verify} messages.
                 * @param message FormationFormed message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationFormed.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationFormed message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationFormed & graft.raft.v1.FormationFormed.$Shape} FormationFormed
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationFormed & graft.raft.v1.FormationFormed.$Shape;
            }

            namespace FormationFormed {

                /** Properties of a FormationFormed. */
                interface $Properties {

                    /** FormationFormed clusterId */
                    clusterId?: (string|null);

                    /** FormationFormed members */
                    members?: (graft.raft.v1.Member.$Properties[]|null);

                    /** FormationFormed learners */
                    learners?: (graft.raft.v1.Member.$Properties[]|null);

                    /** FormationFormed closed */
                    closed?: (boolean|null);

                    /** FormationFormed changeIndex */
                    changeIndex?: (number|null);

                    /** FormationFormed leaving */
                    leaving?: (boolean|null);

                    /** FormationFormed mustStay */
                    mustStay?: (string|null);

                    /** FormationFormed leaveAttempt */
                    leaveAttempt?: (string|null);

                    /** FormationFormed leaveTimeoutMs */
                    leaveTimeoutMs?: (number|null);

                    /** FormationFormed leaveLeader */
                    leaveLeader?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationFormed. */
                type $Shape = graft.raft.v1.FormationFormed.$Properties;
            }

            /**
             * Properties of a FormationAbandoned.
             * @deprecated Use graft.raft.v1.FormationAbandoned.$Properties instead.
             */
            interface IFormationAbandoned extends graft.raft.v1.FormationAbandoned.$Properties {
            }

            /** Represents a FormationAbandoned. */
            class FormationAbandoned {

                /**
                 * Constructs a new FormationAbandoned.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.FormationAbandoned.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FormationAbandoned clusterId. */
                clusterId: string;

                /**
                 * Encodes the specified FormationAbandoned message. Does not implicitly {@link graft.raft.v1.FormationAbandoned.verify|verify} messages.
                 * @param message FormationAbandoned message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.FormationAbandoned.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FormationAbandoned message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationAbandoned & graft.raft.v1.FormationAbandoned.$Shape} FormationAbandoned
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.FormationAbandoned & graft.raft.v1.FormationAbandoned.$Shape;
            }

            namespace FormationAbandoned {

                /** Properties of a FormationAbandoned. */
                interface $Properties {

                    /** FormationAbandoned clusterId */
                    clusterId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FormationAbandoned. */
                type $Shape = graft.raft.v1.FormationAbandoned.$Properties;
            }

            /**
             * Properties of a ClientRequest.
             * @deprecated Use graft.raft.v1.ClientRequest.$Properties instead.
             */
            interface IClientRequest extends graft.raft.v1.ClientRequest.$Properties {
            }

            /** Represents a ClientRequest. */
            class ClientRequest {

                /**
                 * Constructs a new ClientRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.ClientRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClientRequest register. */
                register?: (graft.raft.v1.Register.$Properties|null);

                /** ClientRequest propose. */
                propose?: (graft.raft.v1.Propose.$Properties|null);

                /** ClientRequest read. */
                read?: (graft.raft.v1.Read.$Properties|null);

                /** ClientRequest batch. */
                batch?: (graft.raft.v1.Batch.$Properties|null);

                /** ClientRequest submit. */
                submit?: (graft.raft.v1.Submit.$Properties|null);

                /** ClientRequest storeRead. */
                storeRead?: (graft.raft.v1.StoreRead.$Properties|null);

                /** ClientRequest submitExtended. */
                submitExtended?: (graft.raft.v1.SubmitExtended.$Properties|null);

                /** ClientRequest body. */
                body?: ("register"|"propose"|"read"|"batch"|"submit"|"storeRead"|"submitExtended");

                /**
                 * Encodes the specified ClientRequest message. Does not implicitly {@link graft.raft.v1.ClientRequest.verify|verify} messages.
                 * @param message ClientRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.ClientRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClientRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ClientRequest & graft.raft.v1.ClientRequest.$Shape} ClientRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.ClientRequest & graft.raft.v1.ClientRequest.$Shape;
            }

            namespace ClientRequest {

                /** Properties of a ClientRequest. */
                interface $Properties {

                    /** ClientRequest register */
                    register?: (graft.raft.v1.Register.$Properties|null);

                    /** ClientRequest propose */
                    propose?: (graft.raft.v1.Propose.$Properties|null);

                    /** ClientRequest read */
                    read?: (graft.raft.v1.Read.$Properties|null);

                    /** ClientRequest batch */
                    batch?: (graft.raft.v1.Batch.$Properties|null);

                    /** ClientRequest submit */
                    submit?: (graft.raft.v1.Submit.$Properties|null);

                    /** ClientRequest storeRead */
                    storeRead?: (graft.raft.v1.StoreRead.$Properties|null);

                    /** ClientRequest submitExtended */
                    submitExtended?: (graft.raft.v1.SubmitExtended.$Properties|null);

                    /** ClientRequest body */
                    body?: ("register"|"propose"|"read"|"batch"|"submit"|"storeRead"|"submitExtended");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a ClientRequest. */
                type $Shape = {
                  register?: graft.raft.v1.Register.$Shape|null;
                  propose?: graft.raft.v1.Propose.$Shape|null;
                  read?: graft.raft.v1.Read.$Shape|null;
                  batch?: graft.raft.v1.Batch.$Shape|null;
                  submit?: graft.raft.v1.Submit.$Shape|null;
                  storeRead?: graft.raft.v1.StoreRead.$Shape|null;
                  submitExtended?: graft.raft.v1.SubmitExtended.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "register"; register: graft.raft.v1.Register.$Shape; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "propose"; register?: null; propose: graft.raft.v1.Propose.$Shape; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "read"; register?: null; propose?: null; read: graft.raft.v1.Read.$Shape; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "batch"; register?: null; propose?: null; read?: null; batch: graft.raft.v1.Batch.$Shape; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "submit"; register?: null; propose?: null; read?: null; batch?: null; submit: graft.raft.v1.Submit.$Shape; storeRead?: null; submitExtended?: null }|{ body?: "storeRead"; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead: graft.raft.v1.StoreRead.$Shape; submitExtended?: null }|{ body?: "submitExtended"; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended: graft.raft.v1.SubmitExtended.$Shape })
                );
            }

            /**
             * Properties of a Batch.
             * @deprecated Use graft.raft.v1.Batch.$Properties instead.
             */
            interface IBatch extends graft.raft.v1.Batch.$Properties {
            }

            /** Represents a Batch. */
            class Batch {

                /**
                 * Constructs a new Batch.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Batch.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Batch requests. */
                requests: Uint8Array[];

                /**
                 * Encodes the specified Batch message. Does not implicitly {@link graft.raft.v1.Batch.verify|verify} messages.
                 * @param message Batch message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Batch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Batch message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Batch & graft.raft.v1.Batch.$Shape} Batch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Batch & graft.raft.v1.Batch.$Shape;
            }

            namespace Batch {

                /** Properties of a Batch. */
                interface $Properties {

                    /** Batch requests */
                    requests?: (Uint8Array[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Batch. */
                type $Shape = graft.raft.v1.Batch.$Properties;
            }

            /**
             * Properties of a Register.
             * @deprecated Use graft.raft.v1.Register.$Properties instead.
             */
            interface IRegister extends graft.raft.v1.Register.$Properties {
            }

            /** Represents a Register. */
            class Register {

                /**
                 * Constructs a new Register.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Register.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified Register message. Does not implicitly {@link graft.raft.v1.Register.verify|verify} messages.
                 * @param message Register message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Register.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Register message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Register & graft.raft.v1.Register.$Shape} Register
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Register & graft.raft.v1.Register.$Shape;
            }

            namespace Register {

                /** Properties of a Register. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Register. */
                type $Shape = graft.raft.v1.Register.$Properties;
            }

            /**
             * Properties of a Propose.
             * @deprecated Use graft.raft.v1.Propose.$Properties instead.
             */
            interface IPropose extends graft.raft.v1.Propose.$Properties {
            }

            /** Represents a Propose. */
            class Propose {

                /**
                 * Constructs a new Propose.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Propose.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Propose clientId. */
                clientId: number;

                /** Propose sequence. */
                sequence: number;

                /** Propose command. */
                command: Uint8Array;

                /**
                 * Encodes the specified Propose message. Does not implicitly {@link graft.raft.v1.Propose.verify|verify} messages.
                 * @param message Propose message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Propose.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Propose message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Propose & graft.raft.v1.Propose.$Shape} Propose
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Propose & graft.raft.v1.Propose.$Shape;
            }

            namespace Propose {

                /** Properties of a Propose. */
                interface $Properties {

                    /** Propose clientId */
                    clientId?: (number|null);

                    /** Propose sequence */
                    sequence?: (number|null);

                    /** Propose command */
                    command?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Propose. */
                type $Shape = graft.raft.v1.Propose.$Properties;
            }

            /**
             * Properties of a Submit.
             * @deprecated Use graft.raft.v1.Submit.$Properties instead.
             */
            interface ISubmit extends graft.raft.v1.Submit.$Properties {
            }

            /** Represents a Submit. */
            class Submit {

                /**
                 * Constructs a new Submit.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Submit.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Submit clientId. */
                clientId: number;

                /** Submit sequence. */
                sequence: number;

                /** Submit floor. */
                floor: number;

                /** Submit store. */
                store: boolean;

                /** Submit command. */
                command: Uint8Array;

                /**
                 * Encodes the specified Submit message. Does not implicitly {@link graft.raft.v1.Submit.verify|verify} messages.
                 * @param message Submit message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Submit.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Submit message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Submit & graft.raft.v1.Submit.$Shape} Submit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Submit & graft.raft.v1.Submit.$Shape;
            }

            namespace Submit {

                /** Properties of a Submit. */
                interface $Properties {

                    /** Submit clientId */
                    clientId?: (number|null);

                    /** Submit sequence */
                    sequence?: (number|null);

                    /** Submit floor */
                    floor?: (number|null);

                    /** Submit store */
                    store?: (boolean|null);

                    /** Submit command */
                    command?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Submit. */
                type $Shape = graft.raft.v1.Submit.$Properties;
            }

            /**
             * Properties of a SubmitExtended.
             * @deprecated Use graft.raft.v1.SubmitExtended.$Properties instead.
             */
            interface ISubmitExtended extends graft.raft.v1.SubmitExtended.$Properties {
            }

            /** Represents a SubmitExtended. */
            class SubmitExtended {

                /**
                 * Constructs a new SubmitExtended.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.SubmitExtended.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SubmitExtended clientId. */
                clientId: number;

                /** SubmitExtended sequence. */
                sequence: number;

                /** SubmitExtended floor. */
                floor: number;

                /** SubmitExtended command. */
                command: Uint8Array;

                /**
                 * Encodes the specified SubmitExtended message. Does not implicitly {@link graft.raft.v1.SubmitExtended.verify|verify} messages.
                 * @param message SubmitExtended message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.SubmitExtended.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SubmitExtended message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.SubmitExtended & graft.raft.v1.SubmitExtended.$Shape} SubmitExtended
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.SubmitExtended & graft.raft.v1.SubmitExtended.$Shape;
            }

            namespace SubmitExtended {

                /** Properties of a SubmitExtended. */
                interface $Properties {

                    /** SubmitExtended clientId */
                    clientId?: (number|null);

                    /** SubmitExtended sequence */
                    sequence?: (number|null);

                    /** SubmitExtended floor */
                    floor?: (number|null);

                    /** SubmitExtended command */
                    command?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SubmitExtended. */
                type $Shape = graft.raft.v1.SubmitExtended.$Properties;
            }

            /**
             * Properties of a StoreRead.
             * @deprecated Use graft.raft.v1.StoreRead.$Properties instead.
             */
            interface IStoreRead extends graft.raft.v1.StoreRead.$Properties {
            }

            /** Represents a StoreRead. */
            class StoreRead {

                /**
                 * Constructs a new StoreRead.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.StoreRead.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreRead stale. */
                stale: boolean;

                /** StoreRead query. */
                query: Uint8Array;

                /** StoreRead waitMs. */
                waitMs: number;

                /** StoreRead resultBytesMax. */
                resultBytesMax: number;

                /** StoreRead creditBytes. */
                creditBytes: number;

                /**
                 * Encodes the specified StoreRead message. Does not implicitly {@link graft.raft.v1.StoreRead.verify|verify} messages.
                 * @param message StoreRead message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.StoreRead.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreRead message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.StoreRead & graft.raft.v1.StoreRead.$Shape} StoreRead
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.StoreRead & graft.raft.v1.StoreRead.$Shape;
            }

            namespace StoreRead {

                /** Properties of a StoreRead. */
                interface $Properties {

                    /** StoreRead stale */
                    stale?: (boolean|null);

                    /** StoreRead query */
                    query?: (Uint8Array|null);

                    /** StoreRead waitMs */
                    waitMs?: (number|null);

                    /** StoreRead resultBytesMax */
                    resultBytesMax?: (number|null);

                    /** StoreRead creditBytes */
                    creditBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a StoreRead. */
                type $Shape = graft.raft.v1.StoreRead.$Properties;
            }

            /**
             * Properties of a Read.
             * @deprecated Use graft.raft.v1.Read.$Properties instead.
             */
            interface IRead extends graft.raft.v1.Read.$Properties {
            }

            /** Represents a Read. */
            class Read {

                /**
                 * Constructs a new Read.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Read.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Read stale. */
                stale: boolean;

                /** Read query. */
                query: Uint8Array;

                /** Read resultBytesMax. */
                resultBytesMax: number;

                /**
                 * Encodes the specified Read message. Does not implicitly {@link graft.raft.v1.Read.verify|verify} messages.
                 * @param message Read message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Read.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Read message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Read & graft.raft.v1.Read.$Shape} Read
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Read & graft.raft.v1.Read.$Shape;
            }

            namespace Read {

                /** Properties of a Read. */
                interface $Properties {

                    /** Read stale */
                    stale?: (boolean|null);

                    /** Read query */
                    query?: (Uint8Array|null);

                    /** Read resultBytesMax */
                    resultBytesMax?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Read. */
                type $Shape = graft.raft.v1.Read.$Properties;
            }

            /**
             * Properties of a ClientResponse.
             * @deprecated Use graft.raft.v1.ClientResponse.$Properties instead.
             */
            interface IClientResponse extends graft.raft.v1.ClientResponse.$Properties {
            }

            /** Represents a ClientResponse. */
            class ClientResponse {

                /**
                 * Constructs a new ClientResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.ClientResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClientResponse done. */
                done?: (graft.raft.v1.Done.$Properties|null);

                /** ClientResponse failure. */
                failure?: (graft.raft.v1.Failure.$Properties|null);

                /** ClientResponse answers. */
                answers?: (graft.raft.v1.Answers.$Properties|null);

                /** ClientResponse body. */
                body?: ("done"|"failure"|"answers");

                /**
                 * Encodes the specified ClientResponse message. Does not implicitly {@link graft.raft.v1.ClientResponse.verify|verify} messages.
                 * @param message ClientResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.ClientResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClientResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ClientResponse & graft.raft.v1.ClientResponse.$Shape} ClientResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.ClientResponse & graft.raft.v1.ClientResponse.$Shape;
            }

            namespace ClientResponse {

                /** Properties of a ClientResponse. */
                interface $Properties {

                    /** ClientResponse done */
                    done?: (graft.raft.v1.Done.$Properties|null);

                    /** ClientResponse failure */
                    failure?: (graft.raft.v1.Failure.$Properties|null);

                    /** ClientResponse answers */
                    answers?: (graft.raft.v1.Answers.$Properties|null);

                    /** ClientResponse body */
                    body?: ("done"|"failure"|"answers");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a ClientResponse. */
                type $Shape = {
                  done?: graft.raft.v1.Done.$Shape|null;
                  failure?: graft.raft.v1.Failure.$Shape|null;
                  answers?: graft.raft.v1.Answers.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; done?: null; failure?: null; answers?: null }|{ body?: "done"; done: graft.raft.v1.Done.$Shape; failure?: null; answers?: null }|{ body?: "failure"; done?: null; failure: graft.raft.v1.Failure.$Shape; answers?: null }|{ body?: "answers"; done?: null; failure?: null; answers: graft.raft.v1.Answers.$Shape })
                );
            }

            /**
             * Properties of an Answers.
             * @deprecated Use graft.raft.v1.Answers.$Properties instead.
             */
            interface IAnswers extends graft.raft.v1.Answers.$Properties {
            }

            /** Represents an Answers. */
            class Answers {

                /**
                 * Constructs a new Answers.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Answers.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Answers answers. */
                answers: graft.raft.v1.Answer.$Properties[];

                /**
                 * Encodes the specified Answers message. Does not implicitly {@link graft.raft.v1.Answers.verify|verify} messages.
                 * @param message Answers message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Answers.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Answers message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Answers & graft.raft.v1.Answers.$Shape} Answers
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Answers & graft.raft.v1.Answers.$Shape;
            }

            namespace Answers {

                /** Properties of an Answers. */
                interface $Properties {

                    /** Answers answers */
                    answers?: (graft.raft.v1.Answer.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Answers. */
                type $Shape = graft.raft.v1.Answers.$Properties;
            }

            /**
             * Properties of an Answer.
             * @deprecated Use graft.raft.v1.Answer.$Properties instead.
             */
            interface IAnswer extends graft.raft.v1.Answer.$Properties {
            }

            /** Represents an Answer. */
            class Answer {

                /**
                 * Constructs a new Answer.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Answer.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Answer position. */
                position?: (number|null);

                /** Answer response. */
                response: Uint8Array;

                /**
                 * Encodes the specified Answer message. Does not implicitly {@link graft.raft.v1.Answer.verify|verify} messages.
                 * @param message Answer message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Answer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Answer message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Answer & graft.raft.v1.Answer.$Shape} Answer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Answer & graft.raft.v1.Answer.$Shape;
            }

            namespace Answer {

                /** Properties of an Answer. */
                interface $Properties {

                    /** Answer position */
                    position?: (number|null);

                    /** Answer response */
                    response?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Answer. */
                type $Shape = graft.raft.v1.Answer.$Properties;
            }

            /**
             * Properties of a Done.
             * @deprecated Use graft.raft.v1.Done.$Properties instead.
             */
            interface IDone extends graft.raft.v1.Done.$Properties {
            }

            /** Represents a Done. */
            class Done {

                /**
                 * Constructs a new Done.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Done.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Done index. */
                index: number;

                /** Done result. */
                result: Uint8Array;

                /** Done follows. */
                follows: number;

                /** Done more. */
                more: boolean;

                /** Done electionTimeoutMaxMs. */
                electionTimeoutMaxMs: number;

                /**
                 * Encodes the specified Done message. Does not implicitly {@link graft.raft.v1.Done.verify|verify} messages.
                 * @param message Done message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Done.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Done message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Done & graft.raft.v1.Done.$Shape} Done
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Done & graft.raft.v1.Done.$Shape;
            }

            namespace Done {

                /** Properties of a Done. */
                interface $Properties {

                    /** Done index */
                    index?: (number|null);

                    /** Done result */
                    result?: (Uint8Array|null);

                    /** Done follows */
                    follows?: (number|null);

                    /** Done more */
                    more?: (boolean|null);

                    /** Done electionTimeoutMaxMs */
                    electionTimeoutMaxMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Done. */
                type $Shape = graft.raft.v1.Done.$Properties;
            }

            /**
             * Properties of a Failure.
             * @deprecated Use graft.raft.v1.Failure.$Properties instead.
             */
            interface IFailure extends graft.raft.v1.Failure.$Properties {
            }

            /** Represents a Failure. */
            class Failure {

                /**
                 * Constructs a new Failure.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.raft.v1.Failure.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Failure code. */
                code: graft.raft.v1.Failure.Code;

                /** Failure message. */
                message: string;

                /** Failure notExecuted. */
                notExecuted: boolean;

                /** Failure leader. */
                leader: string;

                /** Failure nodes. */
                nodes: string;

                /** Failure command. */
                command: string;

                /** Failure resultBytes. */
                resultBytes: number;

                /**
                 * Encodes the specified Failure message. Does not implicitly {@link graft.raft.v1.Failure.verify|verify} messages.
                 * @param message Failure message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.raft.v1.Failure.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Failure message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Failure & graft.raft.v1.Failure.$Shape} Failure
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.raft.v1.Failure & graft.raft.v1.Failure.$Shape;
            }

            namespace Failure {

                /** Properties of a Failure. */
                interface $Properties {

                    /** Failure code */
                    code?: (graft.raft.v1.Failure.Code|null);

                    /** Failure message */
                    message?: (string|null);

                    /** Failure notExecuted */
                    notExecuted?: (boolean|null);

                    /** Failure leader */
                    leader?: (string|null);

                    /** Failure nodes */
                    nodes?: (string|null);

                    /** Failure command */
                    command?: (string|null);

                    /** Failure resultBytes */
                    resultBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Failure. */
                type $Shape = graft.raft.v1.Failure.$Properties;

                /** Code enum. */
                enum Code {

                    /** CODE_UNSPECIFIED value */
                    CODE_UNSPECIFIED = 0,

                    /** NOT_LEADER value */
                    NOT_LEADER = 1,

                    /** OVERLOADED value */
                    OVERLOADED = 2,

                    /** TOO_LARGE value */
                    TOO_LARGE = 3,

                    /** SESSION_EXPIRED value */
                    SESSION_EXPIRED = 4,

                    /** UNCERTAIN value */
                    UNCERTAIN = 5,

                    /** INVALID_REQUEST value */
                    INVALID_REQUEST = 6,

                    /** NODE_STOPPED value */
                    NODE_STOPPED = 7,

                    /** FEATURE_NOT_ENABLED value */
                    FEATURE_NOT_ENABLED = 8,

                    /** OUT_OF_ORDER value */
                    OUT_OF_ORDER = 9,

                    /** UNKNOWN_NAMESPACE value */
                    UNKNOWN_NAMESPACE = 10
                }
            }
        }
    }

    /** Namespace store. */
    namespace store {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a StoreCommand.
             * @deprecated Use graft.store.v1.StoreCommand.$Properties instead.
             */
            interface IStoreCommand extends graft.store.v1.StoreCommand.$Properties {
            }

            /** Represents a StoreCommand. */
            class StoreCommand {

                /**
                 * Constructs a new StoreCommand.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.StoreCommand.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreCommand transaction. */
                transaction?: (graft.store.v1.Transaction.$Properties|null);

                /** StoreCommand grantLease. */
                grantLease?: (graft.store.v1.GrantLease.$Properties|null);

                /** StoreCommand revokeLease. */
                revokeLease?: (graft.store.v1.RevokeLease.$Properties|null);

                /** StoreCommand acquire. */
                acquire?: (graft.store.v1.Acquire.$Properties|null);

                /** StoreCommand release. */
                release?: (graft.store.v1.Release.$Properties|null);

                /** StoreCommand setLimits. */
                setLimits?: (graft.store.v1.SetLimits.$Properties|null);

                /** StoreCommand body. */
                body?: ("transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits");

                /**
                 * Encodes the specified StoreCommand message. Does not implicitly {@link graft.store.v1.StoreCommand.verify|verify} messages.
                 * @param message StoreCommand message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.StoreCommand.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreCommand message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreCommand & graft.store.v1.StoreCommand.$Shape} StoreCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.StoreCommand & graft.store.v1.StoreCommand.$Shape;
            }

            namespace StoreCommand {

                /** Properties of a StoreCommand. */
                interface $Properties {

                    /** StoreCommand transaction */
                    transaction?: (graft.store.v1.Transaction.$Properties|null);

                    /** StoreCommand grantLease */
                    grantLease?: (graft.store.v1.GrantLease.$Properties|null);

                    /** StoreCommand revokeLease */
                    revokeLease?: (graft.store.v1.RevokeLease.$Properties|null);

                    /** StoreCommand acquire */
                    acquire?: (graft.store.v1.Acquire.$Properties|null);

                    /** StoreCommand release */
                    release?: (graft.store.v1.Release.$Properties|null);

                    /** StoreCommand setLimits */
                    setLimits?: (graft.store.v1.SetLimits.$Properties|null);

                    /** StoreCommand body */
                    body?: ("transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a StoreCommand. */
                type $Shape = {
                  transaction?: graft.store.v1.Transaction.$Shape|null;
                  grantLease?: graft.store.v1.GrantLease.$Shape|null;
                  revokeLease?: graft.store.v1.RevokeLease.$Shape|null;
                  acquire?: graft.store.v1.Acquire.$Shape|null;
                  release?: graft.store.v1.Release.$Shape|null;
                  setLimits?: graft.store.v1.SetLimits.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "transaction"; transaction: graft.store.v1.Transaction.$Shape; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "grantLease"; transaction?: null; grantLease: graft.store.v1.GrantLease.$Shape; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "revokeLease"; transaction?: null; grantLease?: null; revokeLease: graft.store.v1.RevokeLease.$Shape; acquire?: null; release?: null; setLimits?: null }|{ body?: "acquire"; transaction?: null; grantLease?: null; revokeLease?: null; acquire: graft.store.v1.Acquire.$Shape; release?: null; setLimits?: null }|{ body?: "release"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release: graft.store.v1.Release.$Shape; setLimits?: null }|{ body?: "setLimits"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits: graft.store.v1.SetLimits.$Shape })
                );
            }

            /**
             * Properties of an ExtendedCommand.
             * @deprecated Use graft.store.v1.ExtendedCommand.$Properties instead.
             */
            interface IExtendedCommand extends graft.store.v1.ExtendedCommand.$Properties {
            }

            /** Represents an ExtendedCommand. */
            class ExtendedCommand {

                /**
                 * Constructs a new ExtendedCommand.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ExtendedCommand.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExtendedCommand transaction. */
                transaction?: (graft.store.v1.Transaction.$Properties|null);

                /** ExtendedCommand grantLease. */
                grantLease?: (graft.store.v1.GrantLease.$Properties|null);

                /** ExtendedCommand revokeLease. */
                revokeLease?: (graft.store.v1.RevokeLease.$Properties|null);

                /** ExtendedCommand acquire. */
                acquire?: (graft.store.v1.Acquire.$Properties|null);

                /** ExtendedCommand release. */
                release?: (graft.store.v1.Release.$Properties|null);

                /** ExtendedCommand setLimits. */
                setLimits?: (graft.store.v1.SetLimits.$Properties|null);

                /** ExtendedCommand increment. */
                increment?: (graft.store.v1.Increment.$Properties|null);

                /** ExtendedCommand deletePrefix. */
                deletePrefix?: (graft.store.v1.DeletePrefix.$Properties|null);

                /** ExtendedCommand acquireLocks. */
                acquireLocks?: (graft.store.v1.AcquireLocks.$Properties|null);

                /** ExtendedCommand body. */
                body?: ("transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"|"increment"|"deletePrefix"|"acquireLocks");

                /**
                 * Encodes the specified ExtendedCommand message. Does not implicitly {@link graft.store.v1.ExtendedCommand.verify|verify} messages.
                 * @param message ExtendedCommand message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ExtendedCommand.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExtendedCommand message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ExtendedCommand & graft.store.v1.ExtendedCommand.$Shape} ExtendedCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ExtendedCommand & graft.store.v1.ExtendedCommand.$Shape;
            }

            namespace ExtendedCommand {

                /** Properties of an ExtendedCommand. */
                interface $Properties {

                    /** ExtendedCommand transaction */
                    transaction?: (graft.store.v1.Transaction.$Properties|null);

                    /** ExtendedCommand grantLease */
                    grantLease?: (graft.store.v1.GrantLease.$Properties|null);

                    /** ExtendedCommand revokeLease */
                    revokeLease?: (graft.store.v1.RevokeLease.$Properties|null);

                    /** ExtendedCommand acquire */
                    acquire?: (graft.store.v1.Acquire.$Properties|null);

                    /** ExtendedCommand release */
                    release?: (graft.store.v1.Release.$Properties|null);

                    /** ExtendedCommand setLimits */
                    setLimits?: (graft.store.v1.SetLimits.$Properties|null);

                    /** ExtendedCommand increment */
                    increment?: (graft.store.v1.Increment.$Properties|null);

                    /** ExtendedCommand deletePrefix */
                    deletePrefix?: (graft.store.v1.DeletePrefix.$Properties|null);

                    /** ExtendedCommand acquireLocks */
                    acquireLocks?: (graft.store.v1.AcquireLocks.$Properties|null);

                    /** ExtendedCommand body */
                    body?: ("transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"|"increment"|"deletePrefix"|"acquireLocks");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of an ExtendedCommand. */
                type $Shape = {
                  transaction?: graft.store.v1.Transaction.$Shape|null;
                  grantLease?: graft.store.v1.GrantLease.$Shape|null;
                  revokeLease?: graft.store.v1.RevokeLease.$Shape|null;
                  acquire?: graft.store.v1.Acquire.$Shape|null;
                  release?: graft.store.v1.Release.$Shape|null;
                  setLimits?: graft.store.v1.SetLimits.$Shape|null;
                  increment?: graft.store.v1.Increment.$Shape|null;
                  deletePrefix?: graft.store.v1.DeletePrefix.$Shape|null;
                  acquireLocks?: graft.store.v1.AcquireLocks.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "transaction"; transaction: graft.store.v1.Transaction.$Shape; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "grantLease"; transaction?: null; grantLease: graft.store.v1.GrantLease.$Shape; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "revokeLease"; transaction?: null; grantLease?: null; revokeLease: graft.store.v1.RevokeLease.$Shape; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "acquire"; transaction?: null; grantLease?: null; revokeLease?: null; acquire: graft.store.v1.Acquire.$Shape; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "release"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release: graft.store.v1.Release.$Shape; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "setLimits"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits: graft.store.v1.SetLimits.$Shape; increment?: null; deletePrefix?: null; acquireLocks?: null }|{ body?: "increment"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment: graft.store.v1.Increment.$Shape; deletePrefix?: null; acquireLocks?: null }|{ body?: "deletePrefix"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix: graft.store.v1.DeletePrefix.$Shape; acquireLocks?: null }|{ body?: "acquireLocks"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; increment?: null; deletePrefix?: null; acquireLocks: graft.store.v1.AcquireLocks.$Shape })
                );
            }

            /**
             * Properties of a StoreQuery.
             * @deprecated Use graft.store.v1.StoreQuery.$Properties instead.
             */
            interface IStoreQuery extends graft.store.v1.StoreQuery.$Properties {
            }

            /** Represents a StoreQuery. */
            class StoreQuery {

                /**
                 * Constructs a new StoreQuery.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.StoreQuery.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreQuery get. */
                get?: (graft.store.v1.Get.$Properties|null);

                /** StoreQuery watch. */
                watch?: (graft.store.v1.Watch.$Properties|null);

                /** StoreQuery renewLease. */
                renewLease?: (graft.store.v1.RenewLease.$Properties|null);

                /** StoreQuery awaitClaim. */
                awaitClaim?: (graft.store.v1.AwaitClaim.$Properties|null);

                /** StoreQuery observeElection. */
                observeElection?: (graft.store.v1.ObserveElection.$Properties|null);

                /** StoreQuery listLocks. */
                listLocks?: (graft.store.v1.ListLocks.$Properties|null);

                /** StoreQuery getLimits. */
                getLimits?: (graft.store.v1.GetLimits.$Properties|null);

                /** StoreQuery watchMany. */
                watchMany?: (graft.store.v1.WatchMany.$Properties|null);

                /** StoreQuery listKeys. */
                listKeys?: (graft.store.v1.ListKeys.$Properties|null);

                /** StoreQuery countKeys. */
                countKeys?: (graft.store.v1.CountKeys.$Properties|null);

                /** StoreQuery body. */
                body?: ("get"|"watch"|"renewLease"|"awaitClaim"|"observeElection"|"listLocks"|"getLimits"|"watchMany"|"listKeys"|"countKeys");

                /**
                 * Encodes the specified StoreQuery message. Does not implicitly {@link graft.store.v1.StoreQuery.verify|verify} messages.
                 * @param message StoreQuery message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.StoreQuery.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreQuery message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreQuery & graft.store.v1.StoreQuery.$Shape} StoreQuery
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.StoreQuery & graft.store.v1.StoreQuery.$Shape;
            }

            namespace StoreQuery {

                /** Properties of a StoreQuery. */
                interface $Properties {

                    /** StoreQuery get */
                    get?: (graft.store.v1.Get.$Properties|null);

                    /** StoreQuery watch */
                    watch?: (graft.store.v1.Watch.$Properties|null);

                    /** StoreQuery renewLease */
                    renewLease?: (graft.store.v1.RenewLease.$Properties|null);

                    /** StoreQuery awaitClaim */
                    awaitClaim?: (graft.store.v1.AwaitClaim.$Properties|null);

                    /** StoreQuery observeElection */
                    observeElection?: (graft.store.v1.ObserveElection.$Properties|null);

                    /** StoreQuery listLocks */
                    listLocks?: (graft.store.v1.ListLocks.$Properties|null);

                    /** StoreQuery getLimits */
                    getLimits?: (graft.store.v1.GetLimits.$Properties|null);

                    /** StoreQuery watchMany */
                    watchMany?: (graft.store.v1.WatchMany.$Properties|null);

                    /** StoreQuery listKeys */
                    listKeys?: (graft.store.v1.ListKeys.$Properties|null);

                    /** StoreQuery countKeys */
                    countKeys?: (graft.store.v1.CountKeys.$Properties|null);

                    /** StoreQuery body */
                    body?: ("get"|"watch"|"renewLease"|"awaitClaim"|"observeElection"|"listLocks"|"getLimits"|"watchMany"|"listKeys"|"countKeys");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a StoreQuery. */
                type $Shape = {
                  get?: graft.store.v1.Get.$Shape|null;
                  watch?: graft.store.v1.Watch.$Shape|null;
                  renewLease?: graft.store.v1.RenewLease.$Shape|null;
                  awaitClaim?: graft.store.v1.AwaitClaim.$Shape|null;
                  observeElection?: graft.store.v1.ObserveElection.$Shape|null;
                  listLocks?: graft.store.v1.ListLocks.$Shape|null;
                  getLimits?: graft.store.v1.GetLimits.$Shape|null;
                  watchMany?: graft.store.v1.WatchMany.$Shape|null;
                  listKeys?: graft.store.v1.ListKeys.$Shape|null;
                  countKeys?: graft.store.v1.CountKeys.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "get"; get: graft.store.v1.Get.$Shape; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "watch"; get?: null; watch: graft.store.v1.Watch.$Shape; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "renewLease"; get?: null; watch?: null; renewLease: graft.store.v1.RenewLease.$Shape; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "awaitClaim"; get?: null; watch?: null; renewLease?: null; awaitClaim: graft.store.v1.AwaitClaim.$Shape; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "observeElection"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection: graft.store.v1.ObserveElection.$Shape; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "listLocks"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks: graft.store.v1.ListLocks.$Shape; getLimits?: null; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "getLimits"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits: graft.store.v1.GetLimits.$Shape; watchMany?: null; listKeys?: null; countKeys?: null }|{ body?: "watchMany"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany: graft.store.v1.WatchMany.$Shape; listKeys?: null; countKeys?: null }|{ body?: "listKeys"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys: graft.store.v1.ListKeys.$Shape; countKeys?: null }|{ body?: "countKeys"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null; listKeys?: null; countKeys: graft.store.v1.CountKeys.$Shape })
                );
            }

            /**
             * Properties of a StoreResult.
             * @deprecated Use graft.store.v1.StoreResult.$Properties instead.
             */
            interface IStoreResult extends graft.store.v1.StoreResult.$Properties {
            }

            /** Represents a StoreResult. */
            class StoreResult {

                /**
                 * Constructs a new StoreResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.StoreResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreResult refusal. */
                refusal?: (graft.store.v1.Refusal.$Properties|null);

                /** StoreResult leaseVersion. */
                leaseVersion: number;

                /** StoreResult transaction. */
                transaction?: (graft.store.v1.TransactionResult.$Properties|null);

                /** StoreResult claim. */
                claim?: (graft.store.v1.ClaimStatus.$Properties|null);

                /** StoreResult entry. */
                entry?: (graft.store.v1.Entry.$Properties|null);

                /** StoreResult watch. */
                watch?: (graft.store.v1.WatchResult.$Properties|null);

                /** StoreResult leader. */
                leader?: (graft.store.v1.Claim.$Properties|null);

                /** StoreResult locks. */
                locks?: (graft.store.v1.LockList.$Properties|null);

                /** StoreResult limits. */
                limits?: (graft.store.v1.Limits.$Properties|null);

                /** StoreResult counter. */
                counter?: (graft.store.v1.Counter.$Properties|null);

                /** StoreResult deletion. */
                deletion?: (graft.store.v1.Deletion.$Properties|null);

                /** StoreResult keys. */
                keys?: (graft.store.v1.KeyList.$Properties|null);

                /** StoreResult keyCount. */
                keyCount: number;

                /** StoreResult claimCount. */
                claimCount: number;

                /** StoreResult decisions. */
                decisions?: (graft.store.v1.Decisions.$Properties|null);

                /**
                 * Encodes the specified StoreResult message. Does not implicitly {@link graft.store.v1.StoreResult.verify|verify} messages.
                 * @param message StoreResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.StoreResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreResult & graft.store.v1.StoreResult.$Shape} StoreResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.StoreResult & graft.store.v1.StoreResult.$Shape;
            }

            namespace StoreResult {

                /** Properties of a StoreResult. */
                interface $Properties {

                    /** StoreResult refusal */
                    refusal?: (graft.store.v1.Refusal.$Properties|null);

                    /** StoreResult leaseVersion */
                    leaseVersion?: (number|null);

                    /** StoreResult transaction */
                    transaction?: (graft.store.v1.TransactionResult.$Properties|null);

                    /** StoreResult claim */
                    claim?: (graft.store.v1.ClaimStatus.$Properties|null);

                    /** StoreResult entry */
                    entry?: (graft.store.v1.Entry.$Properties|null);

                    /** StoreResult watch */
                    watch?: (graft.store.v1.WatchResult.$Properties|null);

                    /** StoreResult leader */
                    leader?: (graft.store.v1.Claim.$Properties|null);

                    /** StoreResult locks */
                    locks?: (graft.store.v1.LockList.$Properties|null);

                    /** StoreResult limits */
                    limits?: (graft.store.v1.Limits.$Properties|null);

                    /** StoreResult counter */
                    counter?: (graft.store.v1.Counter.$Properties|null);

                    /** StoreResult deletion */
                    deletion?: (graft.store.v1.Deletion.$Properties|null);

                    /** StoreResult keys */
                    keys?: (graft.store.v1.KeyList.$Properties|null);

                    /** StoreResult keyCount */
                    keyCount?: (number|null);

                    /** StoreResult claimCount */
                    claimCount?: (number|null);

                    /** StoreResult decisions */
                    decisions?: (graft.store.v1.Decisions.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a StoreResult. */
                type $Shape = graft.store.v1.StoreResult.$Properties;
            }

            /**
             * Properties of a Refusal.
             * @deprecated Use graft.store.v1.Refusal.$Properties instead.
             */
            interface IRefusal extends graft.store.v1.Refusal.$Properties {
            }

            /** Represents a Refusal. */
            class Refusal {

                /**
                 * Constructs a new Refusal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Refusal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Refusal code. */
                code: graft.store.v1.Refusal.Code;

                /** Refusal name. */
                name: string;

                /** Refusal value. */
                value: string;

                /** Refusal allowed. */
                allowed: string;

                /**
                 * Encodes the specified Refusal message. Does not implicitly {@link graft.store.v1.Refusal.verify|verify} messages.
                 * @param message Refusal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Refusal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Refusal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Refusal & graft.store.v1.Refusal.$Shape} Refusal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Refusal & graft.store.v1.Refusal.$Shape;
            }

            namespace Refusal {

                /** Properties of a Refusal. */
                interface $Properties {

                    /** Refusal code */
                    code?: (graft.store.v1.Refusal.Code|null);

                    /** Refusal name */
                    name?: (string|null);

                    /** Refusal value */
                    value?: (string|null);

                    /** Refusal allowed */
                    allowed?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Refusal. */
                type $Shape = graft.store.v1.Refusal.$Properties;

                /** Code enum. */
                enum Code {

                    /** CODE_UNSPECIFIED value */
                    CODE_UNSPECIFIED = 0,

                    /** INVALID value */
                    INVALID = 1,

                    /** LEASE_EXPIRED value */
                    LEASE_EXPIRED = 2,

                    /** LOCK_LOST value */
                    LOCK_LOST = 3,

                    /** LIMIT_EXCEEDED value */
                    LIMIT_EXCEEDED = 4,

                    /** NOT_A_COUNTER value */
                    NOT_A_COUNTER = 5,

                    /** UNKNOWN_NAMESPACE value */
                    UNKNOWN_NAMESPACE = 10,

                    /** NAMESPACE_EXISTS value */
                    NAMESPACE_EXISTS = 11,

                    /** NAMESPACE_DELETING value */
                    NAMESPACE_DELETING = 12
                }
            }

            /**
             * Properties of a Get.
             * @deprecated Use graft.store.v1.Get.$Properties instead.
             */
            interface IGet extends graft.store.v1.Get.$Properties {
            }

            /** Represents a Get. */
            class Get {

                /**
                 * Constructs a new Get.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Get.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Get key. */
                key: string;

                /**
                 * Encodes the specified Get message. Does not implicitly {@link graft.store.v1.Get.verify|verify} messages.
                 * @param message Get message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Get.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Get message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Get & graft.store.v1.Get.$Shape} Get
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Get & graft.store.v1.Get.$Shape;
            }

            namespace Get {

                /** Properties of a Get. */
                interface $Properties {

                    /** Get key */
                    key?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Get. */
                type $Shape = graft.store.v1.Get.$Properties;
            }

            /**
             * Properties of an Entry.
             * @deprecated Use graft.store.v1.Entry.$Properties instead.
             */
            interface IEntry extends graft.store.v1.Entry.$Properties {
            }

            /** Represents an Entry. */
            class Entry {

                /**
                 * Constructs a new Entry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Entry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Entry key. */
                key: string;

                /** Entry revision. */
                revision: number;

                /** Entry value. */
                value: Uint8Array;

                /** Entry ttlMs. */
                ttlMs: number;

                /** Entry ephemeral. */
                ephemeral: boolean;

                /**
                 * Encodes the specified Entry message. Does not implicitly {@link graft.store.v1.Entry.verify|verify} messages.
                 * @param message Entry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Entry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Entry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Entry & graft.store.v1.Entry.$Shape} Entry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Entry & graft.store.v1.Entry.$Shape;
            }

            namespace Entry {

                /** Properties of an Entry. */
                interface $Properties {

                    /** Entry key */
                    key?: (string|null);

                    /** Entry revision */
                    revision?: (number|null);

                    /** Entry value */
                    value?: (Uint8Array|null);

                    /** Entry ttlMs */
                    ttlMs?: (number|null);

                    /** Entry ephemeral */
                    ephemeral?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Entry. */
                type $Shape = graft.store.v1.Entry.$Properties;
            }

            /**
             * Properties of a ListKeys.
             * @deprecated Use graft.store.v1.ListKeys.$Properties instead.
             */
            interface IListKeys extends graft.store.v1.ListKeys.$Properties {
            }

            /** Represents a ListKeys. */
            class ListKeys {

                /**
                 * Constructs a new ListKeys.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ListKeys.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListKeys prefix. */
                prefix: string;

                /** ListKeys after. */
                after: string;

                /** ListKeys limit. */
                limit: number;

                /** ListKeys keysOnly. */
                keysOnly: boolean;

                /**
                 * Encodes the specified ListKeys message. Does not implicitly {@link graft.store.v1.ListKeys.verify|verify} messages.
                 * @param message ListKeys message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ListKeys.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListKeys message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ListKeys & graft.store.v1.ListKeys.$Shape} ListKeys
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ListKeys & graft.store.v1.ListKeys.$Shape;
            }

            namespace ListKeys {

                /** Properties of a ListKeys. */
                interface $Properties {

                    /** ListKeys prefix */
                    prefix?: (string|null);

                    /** ListKeys after */
                    after?: (string|null);

                    /** ListKeys limit */
                    limit?: (number|null);

                    /** ListKeys keysOnly */
                    keysOnly?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListKeys. */
                type $Shape = graft.store.v1.ListKeys.$Properties;
            }

            /**
             * Properties of a KeyList.
             * @deprecated Use graft.store.v1.KeyList.$Properties instead.
             */
            interface IKeyList extends graft.store.v1.KeyList.$Properties {
            }

            /** Represents a KeyList. */
            class KeyList {

                /**
                 * Constructs a new KeyList.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.KeyList.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** KeyList entries. */
                entries: graft.store.v1.Entry.$Properties[];

                /** KeyList more. */
                more: boolean;

                /** KeyList hasLifetimes. */
                hasLifetimes: boolean;

                /**
                 * Encodes the specified KeyList message. Does not implicitly {@link graft.store.v1.KeyList.verify|verify} messages.
                 * @param message KeyList message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.KeyList.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a KeyList message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.KeyList & graft.store.v1.KeyList.$Shape} KeyList
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.KeyList & graft.store.v1.KeyList.$Shape;
            }

            namespace KeyList {

                /** Properties of a KeyList. */
                interface $Properties {

                    /** KeyList entries */
                    entries?: (graft.store.v1.Entry.$Properties[]|null);

                    /** KeyList more */
                    more?: (boolean|null);

                    /** KeyList hasLifetimes */
                    hasLifetimes?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a KeyList. */
                type $Shape = graft.store.v1.KeyList.$Properties;
            }

            /**
             * Properties of a CountKeys.
             * @deprecated Use graft.store.v1.CountKeys.$Properties instead.
             */
            interface ICountKeys extends graft.store.v1.CountKeys.$Properties {
            }

            /** Represents a CountKeys. */
            class CountKeys {

                /**
                 * Constructs a new CountKeys.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.CountKeys.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CountKeys prefix. */
                prefix: string;

                /**
                 * Encodes the specified CountKeys message. Does not implicitly {@link graft.store.v1.CountKeys.verify|verify} messages.
                 * @param message CountKeys message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.CountKeys.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CountKeys message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.CountKeys & graft.store.v1.CountKeys.$Shape} CountKeys
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.CountKeys & graft.store.v1.CountKeys.$Shape;
            }

            namespace CountKeys {

                /** Properties of a CountKeys. */
                interface $Properties {

                    /** CountKeys prefix */
                    prefix?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CountKeys. */
                type $Shape = graft.store.v1.CountKeys.$Properties;
            }

            /**
             * Properties of an Increment.
             * @deprecated Use graft.store.v1.Increment.$Properties instead.
             */
            interface IIncrement extends graft.store.v1.Increment.$Properties {
            }

            /** Represents an Increment. */
            class Increment {

                /**
                 * Constructs a new Increment.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Increment.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Increment key. */
                key: string;

                /** Increment by. */
                by: number;

                /** Increment ttlMs. */
                ttlMs: number;

                /** Increment fence. */
                fence?: (graft.store.v1.Fence.$Properties|null);

                /**
                 * Encodes the specified Increment message. Does not implicitly {@link graft.store.v1.Increment.verify|verify} messages.
                 * @param message Increment message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Increment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Increment message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Increment & graft.store.v1.Increment.$Shape} Increment
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Increment & graft.store.v1.Increment.$Shape;
            }

            namespace Increment {

                /** Properties of an Increment. */
                interface $Properties {

                    /** Increment key */
                    key?: (string|null);

                    /** Increment by */
                    by?: (number|null);

                    /** Increment ttlMs */
                    ttlMs?: (number|null);

                    /** Increment fence */
                    fence?: (graft.store.v1.Fence.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Increment. */
                type $Shape = graft.store.v1.Increment.$Properties;
            }

            /**
             * Properties of a Counter.
             * @deprecated Use graft.store.v1.Counter.$Properties instead.
             */
            interface ICounter extends graft.store.v1.Counter.$Properties {
            }

            /** Represents a Counter. */
            class Counter {

                /**
                 * Constructs a new Counter.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Counter.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Counter value. */
                value: number;

                /** Counter revision. */
                revision: number;

                /**
                 * Encodes the specified Counter message. Does not implicitly {@link graft.store.v1.Counter.verify|verify} messages.
                 * @param message Counter message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Counter.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Counter message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Counter & graft.store.v1.Counter.$Shape} Counter
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Counter & graft.store.v1.Counter.$Shape;
            }

            namespace Counter {

                /** Properties of a Counter. */
                interface $Properties {

                    /** Counter value */
                    value?: (number|null);

                    /** Counter revision */
                    revision?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Counter. */
                type $Shape = graft.store.v1.Counter.$Properties;
            }

            /**
             * Properties of a DeletePrefix.
             * @deprecated Use graft.store.v1.DeletePrefix.$Properties instead.
             */
            interface IDeletePrefix extends graft.store.v1.DeletePrefix.$Properties {
            }

            /** Represents a DeletePrefix. */
            class DeletePrefix {

                /**
                 * Constructs a new DeletePrefix.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.DeletePrefix.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeletePrefix prefix. */
                prefix: string;

                /** DeletePrefix after. */
                after: string;

                /** DeletePrefix beforeRevision. */
                beforeRevision: number;

                /** DeletePrefix fence. */
                fence?: (graft.store.v1.Fence.$Properties|null);

                /**
                 * Encodes the specified DeletePrefix message. Does not implicitly {@link graft.store.v1.DeletePrefix.verify|verify} messages.
                 * @param message DeletePrefix message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.DeletePrefix.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeletePrefix message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.DeletePrefix & graft.store.v1.DeletePrefix.$Shape} DeletePrefix
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.DeletePrefix & graft.store.v1.DeletePrefix.$Shape;
            }

            namespace DeletePrefix {

                /** Properties of a DeletePrefix. */
                interface $Properties {

                    /** DeletePrefix prefix */
                    prefix?: (string|null);

                    /** DeletePrefix after */
                    after?: (string|null);

                    /** DeletePrefix beforeRevision */
                    beforeRevision?: (number|null);

                    /** DeletePrefix fence */
                    fence?: (graft.store.v1.Fence.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeletePrefix. */
                type $Shape = graft.store.v1.DeletePrefix.$Properties;
            }

            /**
             * Properties of a Deletion.
             * @deprecated Use graft.store.v1.Deletion.$Properties instead.
             */
            interface IDeletion extends graft.store.v1.Deletion.$Properties {
            }

            /** Represents a Deletion. */
            class Deletion {

                /**
                 * Constructs a new Deletion.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Deletion.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Deletion count. */
                count: number;

                /** Deletion more. */
                more: boolean;

                /** Deletion after. */
                after: string;

                /** Deletion beforeRevision. */
                beforeRevision: number;

                /**
                 * Encodes the specified Deletion message. Does not implicitly {@link graft.store.v1.Deletion.verify|verify} messages.
                 * @param message Deletion message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Deletion.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Deletion message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Deletion & graft.store.v1.Deletion.$Shape} Deletion
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Deletion & graft.store.v1.Deletion.$Shape;
            }

            namespace Deletion {

                /** Properties of a Deletion. */
                interface $Properties {

                    /** Deletion count */
                    count?: (number|null);

                    /** Deletion more */
                    more?: (boolean|null);

                    /** Deletion after */
                    after?: (string|null);

                    /** Deletion beforeRevision */
                    beforeRevision?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Deletion. */
                type $Shape = graft.store.v1.Deletion.$Properties;
            }

            /**
             * Properties of a Transaction.
             * @deprecated Use graft.store.v1.Transaction.$Properties instead.
             */
            interface ITransaction extends graft.store.v1.Transaction.$Properties {
            }

            /** Represents a Transaction. */
            class Transaction {

                /**
                 * Constructs a new Transaction.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Transaction.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Transaction conditions. */
                conditions: graft.store.v1.Condition.$Properties[];

                /** Transaction writes. */
                writes: graft.store.v1.Write.$Properties[];

                /** Transaction lease. */
                lease?: (graft.store.v1.LeaseRef.$Properties|null);

                /** Transaction fence. */
                fence?: (graft.store.v1.Fence.$Properties|null);

                /**
                 * Encodes the specified Transaction message. Does not implicitly {@link graft.store.v1.Transaction.verify|verify} messages.
                 * @param message Transaction message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Transaction.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Transaction message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Transaction & graft.store.v1.Transaction.$Shape} Transaction
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Transaction & graft.store.v1.Transaction.$Shape;
            }

            namespace Transaction {

                /** Properties of a Transaction. */
                interface $Properties {

                    /** Transaction conditions */
                    conditions?: (graft.store.v1.Condition.$Properties[]|null);

                    /** Transaction writes */
                    writes?: (graft.store.v1.Write.$Properties[]|null);

                    /** Transaction lease */
                    lease?: (graft.store.v1.LeaseRef.$Properties|null);

                    /** Transaction fence */
                    fence?: (graft.store.v1.Fence.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Transaction. */
                type $Shape = graft.store.v1.Transaction.$Properties;
            }

            /**
             * Properties of a Condition.
             * @deprecated Use graft.store.v1.Condition.$Properties instead.
             */
            interface ICondition extends graft.store.v1.Condition.$Properties {
            }

            /** Represents a Condition. */
            class Condition {

                /**
                 * Constructs a new Condition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Condition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Condition key. */
                key: string;

                /** Condition kind. */
                kind: graft.store.v1.Condition.Kind;

                /** Condition revision. */
                revision: number;

                /** Condition value. */
                value: Uint8Array;

                /**
                 * Encodes the specified Condition message. Does not implicitly {@link graft.store.v1.Condition.verify|verify} messages.
                 * @param message Condition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Condition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Condition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Condition & graft.store.v1.Condition.$Shape} Condition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Condition & graft.store.v1.Condition.$Shape;
            }

            namespace Condition {

                /** Properties of a Condition. */
                interface $Properties {

                    /** Condition key */
                    key?: (string|null);

                    /** Condition kind */
                    kind?: (graft.store.v1.Condition.Kind|null);

                    /** Condition revision */
                    revision?: (number|null);

                    /** Condition value */
                    value?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Condition. */
                type $Shape = graft.store.v1.Condition.$Properties;

                /** Kind enum. */
                enum Kind {

                    /** KIND_UNSPECIFIED value */
                    KIND_UNSPECIFIED = 0,

                    /** ABSENT value */
                    ABSENT = 1,

                    /** REVISION value */
                    REVISION = 2,

                    /** VALUE value */
                    VALUE = 3
                }
            }

            /**
             * Properties of a Write.
             * @deprecated Use graft.store.v1.Write.$Properties instead.
             */
            interface IWrite extends graft.store.v1.Write.$Properties {
            }

            /** Represents a Write. */
            class Write {

                /**
                 * Constructs a new Write.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Write.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Write key. */
                key: string;

                /** Write remove. */
                remove: boolean;

                /** Write value. */
                value: Uint8Array;

                /** Write ttlMs. */
                ttlMs: number;

                /** Write ephemeral. */
                ephemeral: boolean;

                /**
                 * Encodes the specified Write message. Does not implicitly {@link graft.store.v1.Write.verify|verify} messages.
                 * @param message Write message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Write.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Write message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Write & graft.store.v1.Write.$Shape} Write
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Write & graft.store.v1.Write.$Shape;
            }

            namespace Write {

                /** Properties of a Write. */
                interface $Properties {

                    /** Write key */
                    key?: (string|null);

                    /** Write remove */
                    remove?: (boolean|null);

                    /** Write value */
                    value?: (Uint8Array|null);

                    /** Write ttlMs */
                    ttlMs?: (number|null);

                    /** Write ephemeral */
                    ephemeral?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Write. */
                type $Shape = graft.store.v1.Write.$Properties;
            }

            /**
             * Properties of a Fence.
             * @deprecated Use graft.store.v1.Fence.$Properties instead.
             */
            interface IFence extends graft.store.v1.Fence.$Properties {
            }

            /** Represents a Fence. */
            class Fence {

                /**
                 * Constructs a new Fence.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Fence.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Fence leaseId. */
                leaseId: string;

                /** Fence claim. */
                claim: number;

                /** Fence token. */
                token: number;

                /**
                 * Encodes the specified Fence message. Does not implicitly {@link graft.store.v1.Fence.verify|verify} messages.
                 * @param message Fence message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Fence.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Fence message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Fence & graft.store.v1.Fence.$Shape} Fence
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Fence & graft.store.v1.Fence.$Shape;
            }

            namespace Fence {

                /** Properties of a Fence. */
                interface $Properties {

                    /** Fence leaseId */
                    leaseId?: (string|null);

                    /** Fence claim */
                    claim?: (number|null);

                    /** Fence token */
                    token?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Fence. */
                type $Shape = graft.store.v1.Fence.$Properties;
            }

            /**
             * Properties of a TransactionResult.
             * @deprecated Use graft.store.v1.TransactionResult.$Properties instead.
             */
            interface ITransactionResult extends graft.store.v1.TransactionResult.$Properties {
            }

            /** Represents a TransactionResult. */
            class TransactionResult {

                /**
                 * Constructs a new TransactionResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.TransactionResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TransactionResult done. */
                done: boolean;

                /** TransactionResult revision. */
                revision: number;

                /** TransactionResult previous. */
                previous: number[];

                /**
                 * Encodes the specified TransactionResult message. Does not implicitly {@link graft.store.v1.TransactionResult.verify|verify} messages.
                 * @param message TransactionResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.TransactionResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TransactionResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.TransactionResult & graft.store.v1.TransactionResult.$Shape} TransactionResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.TransactionResult & graft.store.v1.TransactionResult.$Shape;
            }

            namespace TransactionResult {

                /** Properties of a TransactionResult. */
                interface $Properties {

                    /** TransactionResult done */
                    done?: (boolean|null);

                    /** TransactionResult revision */
                    revision?: (number|null);

                    /** TransactionResult previous */
                    previous?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransactionResult. */
                type $Shape = graft.store.v1.TransactionResult.$Properties;
            }

            /**
             * Properties of a GrantLease.
             * @deprecated Use graft.store.v1.GrantLease.$Properties instead.
             */
            interface IGrantLease extends graft.store.v1.GrantLease.$Properties {
            }

            /** Represents a GrantLease. */
            class GrantLease {

                /**
                 * Constructs a new GrantLease.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.GrantLease.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GrantLease id. */
                id: string;

                /** GrantLease ttlMs. */
                ttlMs: number;

                /** GrantLease client. */
                client: string;

                /** GrantLease presence. */
                presence: string;

                /**
                 * Encodes the specified GrantLease message. Does not implicitly {@link graft.store.v1.GrantLease.verify|verify} messages.
                 * @param message GrantLease message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.GrantLease.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GrantLease message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.GrantLease & graft.store.v1.GrantLease.$Shape} GrantLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.GrantLease & graft.store.v1.GrantLease.$Shape;
            }

            namespace GrantLease {

                /** Properties of a GrantLease. */
                interface $Properties {

                    /** GrantLease id */
                    id?: (string|null);

                    /** GrantLease ttlMs */
                    ttlMs?: (number|null);

                    /** GrantLease client */
                    client?: (string|null);

                    /** GrantLease presence */
                    presence?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GrantLease. */
                type $Shape = graft.store.v1.GrantLease.$Properties;
            }

            /**
             * Properties of a RevokeLease.
             * @deprecated Use graft.store.v1.RevokeLease.$Properties instead.
             */
            interface IRevokeLease extends graft.store.v1.RevokeLease.$Properties {
            }

            /** Represents a RevokeLease. */
            class RevokeLease {

                /**
                 * Constructs a new RevokeLease.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.RevokeLease.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RevokeLease id. */
                id: string;

                /**
                 * Encodes the specified RevokeLease message. Does not implicitly {@link graft.store.v1.RevokeLease.verify|verify} messages.
                 * @param message RevokeLease message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.RevokeLease.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RevokeLease message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.RevokeLease & graft.store.v1.RevokeLease.$Shape} RevokeLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.RevokeLease & graft.store.v1.RevokeLease.$Shape;
            }

            namespace RevokeLease {

                /** Properties of a RevokeLease. */
                interface $Properties {

                    /** RevokeLease id */
                    id?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RevokeLease. */
                type $Shape = graft.store.v1.RevokeLease.$Properties;
            }

            /**
             * Properties of a LeaseRef.
             * @deprecated Use graft.store.v1.LeaseRef.$Properties instead.
             */
            interface ILeaseRef extends graft.store.v1.LeaseRef.$Properties {
            }

            /** Represents a LeaseRef. */
            class LeaseRef {

                /**
                 * Constructs a new LeaseRef.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.LeaseRef.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseRef id. */
                id: string;

                /** LeaseRef version. */
                version: number;

                /**
                 * Encodes the specified LeaseRef message. Does not implicitly {@link graft.store.v1.LeaseRef.verify|verify} messages.
                 * @param message LeaseRef message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.LeaseRef.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseRef message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaseRef & graft.store.v1.LeaseRef.$Shape} LeaseRef
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.LeaseRef & graft.store.v1.LeaseRef.$Shape;
            }

            namespace LeaseRef {

                /** Properties of a LeaseRef. */
                interface $Properties {

                    /** LeaseRef id */
                    id?: (string|null);

                    /** LeaseRef version */
                    version?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseRef. */
                type $Shape = graft.store.v1.LeaseRef.$Properties;
            }

            /**
             * Properties of a RenewLease.
             * @deprecated Use graft.store.v1.RenewLease.$Properties instead.
             */
            interface IRenewLease extends graft.store.v1.RenewLease.$Properties {
            }

            /** Represents a RenewLease. */
            class RenewLease {

                /**
                 * Constructs a new RenewLease.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.RenewLease.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RenewLease lease. */
                lease?: (graft.store.v1.LeaseRef.$Properties|null);

                /**
                 * Encodes the specified RenewLease message. Does not implicitly {@link graft.store.v1.RenewLease.verify|verify} messages.
                 * @param message RenewLease message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.RenewLease.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RenewLease message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.RenewLease & graft.store.v1.RenewLease.$Shape} RenewLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.RenewLease & graft.store.v1.RenewLease.$Shape;
            }

            namespace RenewLease {

                /** Properties of a RenewLease. */
                interface $Properties {

                    /** RenewLease lease */
                    lease?: (graft.store.v1.LeaseRef.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RenewLease. */
                type $Shape = graft.store.v1.RenewLease.$Properties;
            }

            /** LockKind enum. */
            enum LockKind {

                /** LOCK value */
                LOCK = 0,

                /** ELECTION value */
                ELECTION = 1,

                /** ONCE value */
                ONCE = 2
            }

            /**
             * Properties of an Acquire.
             * @deprecated Use graft.store.v1.Acquire.$Properties instead.
             */
            interface IAcquire extends graft.store.v1.Acquire.$Properties {
            }

            /** Represents an Acquire. */
            class Acquire {

                /**
                 * Constructs a new Acquire.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Acquire.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Acquire lease. */
                lease?: (graft.store.v1.LeaseRef.$Properties|null);

                /** Acquire claim. */
                claim: number;

                /** Acquire kind. */
                kind: graft.store.v1.LockKind;

                /** Acquire name. */
                name: string;

                /** Acquire limit. */
                limit: number;

                /** Acquire ifAvailable. */
                ifAvailable: boolean;

                /** Acquire value. */
                value: Uint8Array;

                /**
                 * Encodes the specified Acquire message. Does not implicitly {@link graft.store.v1.Acquire.verify|verify} messages.
                 * @param message Acquire message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Acquire.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Acquire message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Acquire & graft.store.v1.Acquire.$Shape} Acquire
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Acquire & graft.store.v1.Acquire.$Shape;
            }

            namespace Acquire {

                /** Properties of an Acquire. */
                interface $Properties {

                    /** Acquire lease */
                    lease?: (graft.store.v1.LeaseRef.$Properties|null);

                    /** Acquire claim */
                    claim?: (number|null);

                    /** Acquire kind */
                    kind?: (graft.store.v1.LockKind|null);

                    /** Acquire name */
                    name?: (string|null);

                    /** Acquire limit */
                    limit?: (number|null);

                    /** Acquire ifAvailable */
                    ifAvailable?: (boolean|null);

                    /** Acquire value */
                    value?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Acquire. */
                type $Shape = graft.store.v1.Acquire.$Properties;
            }

            /**
             * Properties of an AcquireLocks.
             * @deprecated Use graft.store.v1.AcquireLocks.$Properties instead.
             */
            interface IAcquireLocks extends graft.store.v1.AcquireLocks.$Properties {
            }

            /** Represents an AcquireLocks. */
            class AcquireLocks {

                /**
                 * Constructs a new AcquireLocks.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.AcquireLocks.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AcquireLocks lease. */
                lease?: (graft.store.v1.LeaseRef.$Properties|null);

                /** AcquireLocks claim. */
                claim: number;

                /** AcquireLocks names. */
                names: string[];

                /** AcquireLocks limit. */
                limit: number;

                /** AcquireLocks ifAvailable. */
                ifAvailable: boolean;

                /**
                 * Encodes the specified AcquireLocks message. Does not implicitly {@link graft.store.v1.AcquireLocks.verify|verify} messages.
                 * @param message AcquireLocks message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.AcquireLocks.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AcquireLocks message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.AcquireLocks & graft.store.v1.AcquireLocks.$Shape} AcquireLocks
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.AcquireLocks & graft.store.v1.AcquireLocks.$Shape;
            }

            namespace AcquireLocks {

                /** Properties of an AcquireLocks. */
                interface $Properties {

                    /** AcquireLocks lease */
                    lease?: (graft.store.v1.LeaseRef.$Properties|null);

                    /** AcquireLocks claim */
                    claim?: (number|null);

                    /** AcquireLocks names */
                    names?: (string[]|null);

                    /** AcquireLocks limit */
                    limit?: (number|null);

                    /** AcquireLocks ifAvailable */
                    ifAvailable?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AcquireLocks. */
                type $Shape = graft.store.v1.AcquireLocks.$Properties;
            }

            /**
             * Properties of a Release.
             * @deprecated Use graft.store.v1.Release.$Properties instead.
             */
            interface IRelease extends graft.store.v1.Release.$Properties {
            }

            /** Represents a Release. */
            class Release {

                /**
                 * Constructs a new Release.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Release.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Release lease. */
                lease?: (graft.store.v1.LeaseRef.$Properties|null);

                /** Release claim. */
                claim: number;

                /** Release keepMs. */
                keepMs: number;

                /**
                 * Encodes the specified Release message. Does not implicitly {@link graft.store.v1.Release.verify|verify} messages.
                 * @param message Release message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Release.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Release message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Release & graft.store.v1.Release.$Shape} Release
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Release & graft.store.v1.Release.$Shape;
            }

            namespace Release {

                /** Properties of a Release. */
                interface $Properties {

                    /** Release lease */
                    lease?: (graft.store.v1.LeaseRef.$Properties|null);

                    /** Release claim */
                    claim?: (number|null);

                    /** Release keepMs */
                    keepMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Release. */
                type $Shape = graft.store.v1.Release.$Properties;
            }

            /**
             * Properties of an AwaitClaim.
             * @deprecated Use graft.store.v1.AwaitClaim.$Properties instead.
             */
            interface IAwaitClaim extends graft.store.v1.AwaitClaim.$Properties {
            }

            /** Represents an AwaitClaim. */
            class AwaitClaim {

                /**
                 * Constructs a new AwaitClaim.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.AwaitClaim.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AwaitClaim leaseId. */
                leaseId: string;

                /** AwaitClaim claim. */
                claim: number;

                /** AwaitClaim waiting. */
                waiting: number[];

                /**
                 * Encodes the specified AwaitClaim message. Does not implicitly {@link graft.store.v1.AwaitClaim.verify|verify} messages.
                 * @param message AwaitClaim message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.AwaitClaim.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AwaitClaim message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.AwaitClaim & graft.store.v1.AwaitClaim.$Shape} AwaitClaim
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.AwaitClaim & graft.store.v1.AwaitClaim.$Shape;
            }

            namespace AwaitClaim {

                /** Properties of an AwaitClaim. */
                interface $Properties {

                    /** AwaitClaim leaseId */
                    leaseId?: (string|null);

                    /** AwaitClaim claim */
                    claim?: (number|null);

                    /** AwaitClaim waiting */
                    waiting?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AwaitClaim. */
                type $Shape = graft.store.v1.AwaitClaim.$Properties;
            }

            /**
             * Properties of a Decisions.
             * @deprecated Use graft.store.v1.Decisions.$Properties instead.
             */
            interface IDecisions extends graft.store.v1.Decisions.$Properties {
            }

            /** Represents a Decisions. */
            class Decisions {

                /**
                 * Constructs a new Decisions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Decisions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Decisions claims. */
                claims: graft.store.v1.Decision.$Properties[];

                /**
                 * Encodes the specified Decisions message. Does not implicitly {@link graft.store.v1.Decisions.verify|verify} messages.
                 * @param message Decisions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Decisions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Decisions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Decisions & graft.store.v1.Decisions.$Shape} Decisions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Decisions & graft.store.v1.Decisions.$Shape;
            }

            namespace Decisions {

                /** Properties of a Decisions. */
                interface $Properties {

                    /** Decisions claims */
                    claims?: (graft.store.v1.Decision.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Decisions. */
                type $Shape = graft.store.v1.Decisions.$Properties;
            }

            /**
             * Properties of a Decision.
             * @deprecated Use graft.store.v1.Decision.$Properties instead.
             */
            interface IDecision extends graft.store.v1.Decision.$Properties {
            }

            /** Represents a Decision. */
            class Decision {

                /**
                 * Constructs a new Decision.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Decision.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Decision claim. */
                claim: number;

                /** Decision token. */
                token: number;

                /**
                 * Encodes the specified Decision message. Does not implicitly {@link graft.store.v1.Decision.verify|verify} messages.
                 * @param message Decision message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Decision.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Decision message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Decision & graft.store.v1.Decision.$Shape} Decision
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Decision & graft.store.v1.Decision.$Shape;
            }

            namespace Decision {

                /** Properties of a Decision. */
                interface $Properties {

                    /** Decision claim */
                    claim?: (number|null);

                    /** Decision token */
                    token?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Decision. */
                type $Shape = graft.store.v1.Decision.$Properties;
            }

            /**
             * Properties of a ClaimStatus.
             * @deprecated Use graft.store.v1.ClaimStatus.$Properties instead.
             */
            interface IClaimStatus extends graft.store.v1.ClaimStatus.$Properties {
            }

            /** Represents a ClaimStatus. */
            class ClaimStatus {

                /**
                 * Constructs a new ClaimStatus.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ClaimStatus.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClaimStatus state. */
                state: graft.store.v1.ClaimStatus.State;

                /** ClaimStatus token. */
                token: number;

                /**
                 * Encodes the specified ClaimStatus message. Does not implicitly {@link graft.store.v1.ClaimStatus.verify|verify} messages.
                 * @param message ClaimStatus message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ClaimStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClaimStatus message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ClaimStatus & graft.store.v1.ClaimStatus.$Shape} ClaimStatus
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ClaimStatus & graft.store.v1.ClaimStatus.$Shape;
            }

            namespace ClaimStatus {

                /** Properties of a ClaimStatus. */
                interface $Properties {

                    /** ClaimStatus state */
                    state?: (graft.store.v1.ClaimStatus.State|null);

                    /** ClaimStatus token */
                    token?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ClaimStatus. */
                type $Shape = graft.store.v1.ClaimStatus.$Properties;

                /** State enum. */
                enum State {

                    /** GONE value */
                    GONE = 0,

                    /** WAITING value */
                    WAITING = 1,

                    /** HELD value */
                    HELD = 2,

                    /** BUSY value */
                    BUSY = 3,

                    /** COMPLETE value */
                    COMPLETE = 4
                }
            }

            /**
             * Properties of an ObserveElection.
             * @deprecated Use graft.store.v1.ObserveElection.$Properties instead.
             */
            interface IObserveElection extends graft.store.v1.ObserveElection.$Properties {
            }

            /** Represents an ObserveElection. */
            class ObserveElection {

                /**
                 * Constructs a new ObserveElection.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ObserveElection.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ObserveElection name. */
                name: string;

                /** ObserveElection knownToken. */
                knownToken: number;

                /**
                 * Encodes the specified ObserveElection message. Does not implicitly {@link graft.store.v1.ObserveElection.verify|verify} messages.
                 * @param message ObserveElection message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ObserveElection.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ObserveElection message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ObserveElection & graft.store.v1.ObserveElection.$Shape} ObserveElection
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ObserveElection & graft.store.v1.ObserveElection.$Shape;
            }

            namespace ObserveElection {

                /** Properties of an ObserveElection. */
                interface $Properties {

                    /** ObserveElection name */
                    name?: (string|null);

                    /** ObserveElection knownToken */
                    knownToken?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ObserveElection. */
                type $Shape = graft.store.v1.ObserveElection.$Properties;
            }

            /**
             * Properties of a Claim.
             * @deprecated Use graft.store.v1.Claim.$Properties instead.
             */
            interface IClaim extends graft.store.v1.Claim.$Properties {
            }

            /** Represents a Claim. */
            class Claim {

                /**
                 * Constructs a new Claim.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Claim.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Claim client. */
                client: string;

                /** Claim token. */
                token: number;

                /** Claim value. */
                value: Uint8Array;

                /** Claim limit. */
                limit: number;

                /**
                 * Encodes the specified Claim message. Does not implicitly {@link graft.store.v1.Claim.verify|verify} messages.
                 * @param message Claim message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Claim.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Claim message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Claim & graft.store.v1.Claim.$Shape} Claim
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Claim & graft.store.v1.Claim.$Shape;
            }

            namespace Claim {

                /** Properties of a Claim. */
                interface $Properties {

                    /** Claim client */
                    client?: (string|null);

                    /** Claim token */
                    token?: (number|null);

                    /** Claim value */
                    value?: (Uint8Array|null);

                    /** Claim limit */
                    limit?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Claim. */
                type $Shape = graft.store.v1.Claim.$Properties;
            }

            /**
             * Properties of a ListLocks.
             * @deprecated Use graft.store.v1.ListLocks.$Properties instead.
             */
            interface IListLocks extends graft.store.v1.ListLocks.$Properties {
            }

            /** Represents a ListLocks. */
            class ListLocks {

                /**
                 * Constructs a new ListLocks.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ListLocks.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListLocks kind. */
                kind: graft.store.v1.LockKind;

                /** ListLocks prefix. */
                prefix: string;

                /** ListLocks after. */
                after: string;

                /**
                 * Encodes the specified ListLocks message. Does not implicitly {@link graft.store.v1.ListLocks.verify|verify} messages.
                 * @param message ListLocks message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ListLocks.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListLocks message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ListLocks & graft.store.v1.ListLocks.$Shape} ListLocks
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ListLocks & graft.store.v1.ListLocks.$Shape;
            }

            namespace ListLocks {

                /** Properties of a ListLocks. */
                interface $Properties {

                    /** ListLocks kind */
                    kind?: (graft.store.v1.LockKind|null);

                    /** ListLocks prefix */
                    prefix?: (string|null);

                    /** ListLocks after */
                    after?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListLocks. */
                type $Shape = graft.store.v1.ListLocks.$Properties;
            }

            /**
             * Properties of a LockList.
             * @deprecated Use graft.store.v1.LockList.$Properties instead.
             */
            interface ILockList extends graft.store.v1.LockList.$Properties {
            }

            /** Represents a LockList. */
            class LockList {

                /**
                 * Constructs a new LockList.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.LockList.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LockList locks. */
                locks: graft.store.v1.Lock.$Properties[];

                /** LockList more. */
                more: boolean;

                /** LockList pausedMs. */
                pausedMs: number;

                /**
                 * Encodes the specified LockList message. Does not implicitly {@link graft.store.v1.LockList.verify|verify} messages.
                 * @param message LockList message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.LockList.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LockList message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.LockList & graft.store.v1.LockList.$Shape} LockList
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.LockList & graft.store.v1.LockList.$Shape;
            }

            namespace LockList {

                /** Properties of a LockList. */
                interface $Properties {

                    /** LockList locks */
                    locks?: (graft.store.v1.Lock.$Properties[]|null);

                    /** LockList more */
                    more?: (boolean|null);

                    /** LockList pausedMs */
                    pausedMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LockList. */
                type $Shape = graft.store.v1.LockList.$Properties;
            }

            /**
             * Properties of a Lock.
             * @deprecated Use graft.store.v1.Lock.$Properties instead.
             */
            interface ILock extends graft.store.v1.Lock.$Properties {
            }

            /** Represents a Lock. */
            class Lock {

                /**
                 * Constructs a new Lock.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Lock.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Lock name. */
                name: string;

                /** Lock limit. */
                limit: number;

                /** Lock holders. */
                holders: graft.store.v1.Claim.$Properties[];

                /** Lock waiters. */
                waiters: graft.store.v1.Claim.$Properties[];

                /** Lock holderCount. */
                holderCount: number;

                /** Lock waiterCount. */
                waiterCount: number;

                /**
                 * Encodes the specified Lock message. Does not implicitly {@link graft.store.v1.Lock.verify|verify} messages.
                 * @param message Lock message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Lock.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Lock message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Lock & graft.store.v1.Lock.$Shape} Lock
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Lock & graft.store.v1.Lock.$Shape;
            }

            namespace Lock {

                /** Properties of a Lock. */
                interface $Properties {

                    /** Lock name */
                    name?: (string|null);

                    /** Lock limit */
                    limit?: (number|null);

                    /** Lock holders */
                    holders?: (graft.store.v1.Claim.$Properties[]|null);

                    /** Lock waiters */
                    waiters?: (graft.store.v1.Claim.$Properties[]|null);

                    /** Lock holderCount */
                    holderCount?: (number|null);

                    /** Lock waiterCount */
                    waiterCount?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Lock. */
                type $Shape = graft.store.v1.Lock.$Properties;
            }

            /**
             * Properties of a Cursor.
             * @deprecated Use graft.store.v1.Cursor.$Properties instead.
             */
            interface ICursor extends graft.store.v1.Cursor.$Properties {
            }

            /** Represents a Cursor. */
            class Cursor {

                /**
                 * Constructs a new Cursor.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Cursor.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Cursor history. */
                history: number;

                /** Cursor position. */
                position: number;

                /** Cursor digest. */
                digest: number;

                /**
                 * Encodes the specified Cursor message. Does not implicitly {@link graft.store.v1.Cursor.verify|verify} messages.
                 * @param message Cursor message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Cursor.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Cursor message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Cursor & graft.store.v1.Cursor.$Shape} Cursor
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Cursor & graft.store.v1.Cursor.$Shape;
            }

            namespace Cursor {

                /** Properties of a Cursor. */
                interface $Properties {

                    /** Cursor history */
                    history?: (number|null);

                    /** Cursor position */
                    position?: (number|null);

                    /** Cursor digest */
                    digest?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Cursor. */
                type $Shape = graft.store.v1.Cursor.$Properties;
            }

            /**
             * Properties of a Watch.
             * @deprecated Use graft.store.v1.Watch.$Properties instead.
             */
            interface IWatch extends graft.store.v1.Watch.$Properties {
            }

            /** Represents a Watch. */
            class Watch {

                /**
                 * Constructs a new Watch.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Watch.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Watch prefix. */
                prefix: string;

                /** Watch after. */
                after?: (graft.store.v1.Cursor.$Properties|null);

                /** Watch listing. */
                listing: boolean;

                /** Watch listed. */
                listed: string;

                /** Watch exact. */
                exact: boolean;

                /**
                 * Encodes the specified Watch message. Does not implicitly {@link graft.store.v1.Watch.verify|verify} messages.
                 * @param message Watch message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Watch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Watch message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Watch & graft.store.v1.Watch.$Shape} Watch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Watch & graft.store.v1.Watch.$Shape;
            }

            namespace Watch {

                /** Properties of a Watch. */
                interface $Properties {

                    /** Watch prefix */
                    prefix?: (string|null);

                    /** Watch after */
                    after?: (graft.store.v1.Cursor.$Properties|null);

                    /** Watch listing */
                    listing?: (boolean|null);

                    /** Watch listed */
                    listed?: (string|null);

                    /** Watch exact */
                    exact?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Watch. */
                type $Shape = graft.store.v1.Watch.$Properties;
            }

            /**
             * Properties of a WatchMany.
             * @deprecated Use graft.store.v1.WatchMany.$Properties instead.
             */
            interface IWatchMany extends graft.store.v1.WatchMany.$Properties {
            }

            /** Represents a WatchMany. */
            class WatchMany {

                /**
                 * Constructs a new WatchMany.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.WatchMany.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** WatchMany prefixes. */
                prefixes: string[];

                /** WatchMany after. */
                after: graft.store.v1.Cursor.$Properties[];

                /** WatchMany id. */
                id: string;

                /** WatchMany keys. */
                keys: string[];

                /**
                 * Encodes the specified WatchMany message. Does not implicitly {@link graft.store.v1.WatchMany.verify|verify} messages.
                 * @param message WatchMany message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.WatchMany.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchMany message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.WatchMany & graft.store.v1.WatchMany.$Shape} WatchMany
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.WatchMany & graft.store.v1.WatchMany.$Shape;
            }

            namespace WatchMany {

                /** Properties of a WatchMany. */
                interface $Properties {

                    /** WatchMany prefixes */
                    prefixes?: (string[]|null);

                    /** WatchMany after */
                    after?: (graft.store.v1.Cursor.$Properties[]|null);

                    /** WatchMany id */
                    id?: (string|null);

                    /** WatchMany keys */
                    keys?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchMany. */
                type $Shape = graft.store.v1.WatchMany.$Properties;
            }

            /**
             * Properties of a WatchResult.
             * @deprecated Use graft.store.v1.WatchResult.$Properties instead.
             */
            interface IWatchResult extends graft.store.v1.WatchResult.$Properties {
            }

            /** Represents a WatchResult. */
            class WatchResult {

                /**
                 * Constructs a new WatchResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.WatchResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** WatchResult cursor. */
                cursor?: (graft.store.v1.Cursor.$Properties|null);

                /** WatchResult reset. */
                reset: boolean;

                /** WatchResult changes. */
                changes: graft.store.v1.Change.$Properties[];

                /** WatchResult entries. */
                entries: graft.store.v1.Entry.$Properties[];

                /** WatchResult moreEntries. */
                moreEntries: boolean;

                /** WatchResult moreChanges. */
                moreChanges: boolean;

                /**
                 * Encodes the specified WatchResult message. Does not implicitly {@link graft.store.v1.WatchResult.verify|verify} messages.
                 * @param message WatchResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.WatchResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.WatchResult & graft.store.v1.WatchResult.$Shape} WatchResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.WatchResult & graft.store.v1.WatchResult.$Shape;
            }

            namespace WatchResult {

                /** Properties of a WatchResult. */
                interface $Properties {

                    /** WatchResult cursor */
                    cursor?: (graft.store.v1.Cursor.$Properties|null);

                    /** WatchResult reset */
                    reset?: (boolean|null);

                    /** WatchResult changes */
                    changes?: (graft.store.v1.Change.$Properties[]|null);

                    /** WatchResult entries */
                    entries?: (graft.store.v1.Entry.$Properties[]|null);

                    /** WatchResult moreEntries */
                    moreEntries?: (boolean|null);

                    /** WatchResult moreChanges */
                    moreChanges?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchResult. */
                type $Shape = graft.store.v1.WatchResult.$Properties;
            }

            /**
             * Properties of a Change.
             * @deprecated Use graft.store.v1.Change.$Properties instead.
             */
            interface IChange extends graft.store.v1.Change.$Properties {
            }

            /** Represents a Change. */
            class Change {

                /**
                 * Constructs a new Change.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Change.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Change kind. */
                kind: graft.store.v1.Change.Kind;

                /** Change key. */
                key: string;

                /** Change revision. */
                revision: number;

                /** Change value. */
                value: Uint8Array;

                /** Change position. */
                position: number;

                /**
                 * Encodes the specified Change message. Does not implicitly {@link graft.store.v1.Change.verify|verify} messages.
                 * @param message Change message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Change.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Change message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Change & graft.store.v1.Change.$Shape} Change
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Change & graft.store.v1.Change.$Shape;
            }

            namespace Change {

                /** Properties of a Change. */
                interface $Properties {

                    /** Change kind */
                    kind?: (graft.store.v1.Change.Kind|null);

                    /** Change key */
                    key?: (string|null);

                    /** Change revision */
                    revision?: (number|null);

                    /** Change value */
                    value?: (Uint8Array|null);

                    /** Change position */
                    position?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Change. */
                type $Shape = graft.store.v1.Change.$Properties;

                /** Kind enum. */
                enum Kind {

                    /** PUT value */
                    PUT = 0,

                    /** DELETED value */
                    DELETED = 1,

                    /** EXPIRED value */
                    EXPIRED = 2,

                    /** REVOKED value */
                    REVOKED = 3
                }
            }

            /**
             * Properties of a GetLimits.
             * @deprecated Use graft.store.v1.GetLimits.$Properties instead.
             */
            interface IGetLimits extends graft.store.v1.GetLimits.$Properties {
            }

            /** Represents a GetLimits. */
            class GetLimits {

                /**
                 * Constructs a new GetLimits.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.GetLimits.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified GetLimits message. Does not implicitly {@link graft.store.v1.GetLimits.verify|verify} messages.
                 * @param message GetLimits message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.GetLimits.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GetLimits message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.GetLimits & graft.store.v1.GetLimits.$Shape} GetLimits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.GetLimits & graft.store.v1.GetLimits.$Shape;
            }

            namespace GetLimits {

                /** Properties of a GetLimits. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GetLimits. */
                type $Shape = graft.store.v1.GetLimits.$Properties;
            }

            /**
             * Properties of a SetLimits.
             * @deprecated Use graft.store.v1.SetLimits.$Properties instead.
             */
            interface ISetLimits extends graft.store.v1.SetLimits.$Properties {
            }

            /** Represents a SetLimits. */
            class SetLimits {

                /**
                 * Constructs a new SetLimits.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.SetLimits.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetLimits limits. */
                limits: graft.store.v1.Limit.$Properties[];

                /**
                 * Encodes the specified SetLimits message. Does not implicitly {@link graft.store.v1.SetLimits.verify|verify} messages.
                 * @param message SetLimits message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.SetLimits.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetLimits message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.SetLimits & graft.store.v1.SetLimits.$Shape} SetLimits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.SetLimits & graft.store.v1.SetLimits.$Shape;
            }

            namespace SetLimits {

                /** Properties of a SetLimits. */
                interface $Properties {

                    /** SetLimits limits */
                    limits?: (graft.store.v1.Limit.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetLimits. */
                type $Shape = graft.store.v1.SetLimits.$Properties;
            }

            /**
             * Properties of a Limits.
             * @deprecated Use graft.store.v1.Limits.$Properties instead.
             */
            interface ILimits extends graft.store.v1.Limits.$Properties {
            }

            /** Represents a Limits. */
            class Limits {

                /**
                 * Constructs a new Limits.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Limits.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Limits limits. */
                limits: graft.store.v1.Limit.$Properties[];

                /** Limits usedBytes. */
                usedBytes: number;

                /**
                 * Encodes the specified Limits message. Does not implicitly {@link graft.store.v1.Limits.verify|verify} messages.
                 * @param message Limits message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Limits.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Limits message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Limits & graft.store.v1.Limits.$Shape} Limits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Limits & graft.store.v1.Limits.$Shape;
            }

            namespace Limits {

                /** Properties of a Limits. */
                interface $Properties {

                    /** Limits limits */
                    limits?: (graft.store.v1.Limit.$Properties[]|null);

                    /** Limits usedBytes */
                    usedBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Limits. */
                type $Shape = graft.store.v1.Limits.$Properties;
            }

            /**
             * Properties of a Limit.
             * @deprecated Use graft.store.v1.Limit.$Properties instead.
             */
            interface ILimit extends graft.store.v1.Limit.$Properties {
            }

            /** Represents a Limit. */
            class Limit {

                /**
                 * Constructs a new Limit.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.Limit.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Limit name. */
                name: string;

                /** Limit value. */
                value: number;

                /**
                 * Encodes the specified Limit message. Does not implicitly {@link graft.store.v1.Limit.verify|verify} messages.
                 * @param message Limit message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.Limit.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Limit message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.Limit & graft.store.v1.Limit.$Shape} Limit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.Limit & graft.store.v1.Limit.$Shape;
            }

            namespace Limit {

                /** Properties of a Limit. */
                interface $Properties {

                    /** Limit name */
                    name?: (string|null);

                    /** Limit value */
                    value?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Limit. */
                type $Shape = graft.store.v1.Limit.$Properties;
            }

            /**
             * Properties of a LeaderCommand.
             * @deprecated Use graft.store.v1.LeaderCommand.$Properties instead.
             */
            interface ILeaderCommand extends graft.store.v1.LeaderCommand.$Properties {
            }

            /** Represents a LeaderCommand. */
            class LeaderCommand {

                /**
                 * Constructs a new LeaderCommand.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.LeaderCommand.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaderCommand elapsedMs. */
                elapsedMs: number;

                /** LeaderCommand expiredLeases. */
                expiredLeases: string[];

                /** LeaderCommand history. */
                history: number;

                /**
                 * Encodes the specified LeaderCommand message. Does not implicitly {@link graft.store.v1.LeaderCommand.verify|verify} messages.
                 * @param message LeaderCommand message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.LeaderCommand.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaderCommand message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaderCommand & graft.store.v1.LeaderCommand.$Shape} LeaderCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.LeaderCommand & graft.store.v1.LeaderCommand.$Shape;
            }

            namespace LeaderCommand {

                /** Properties of a LeaderCommand. */
                interface $Properties {

                    /** LeaderCommand elapsedMs */
                    elapsedMs?: (number|null);

                    /** LeaderCommand expiredLeases */
                    expiredLeases?: (string[]|null);

                    /** LeaderCommand history */
                    history?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaderCommand. */
                type $Shape = graft.store.v1.LeaderCommand.$Properties;
            }

            /**
             * Properties of a LoggedCommand.
             * @deprecated Use graft.store.v1.LoggedCommand.$Properties instead.
             */
            interface ILoggedCommand extends graft.store.v1.LoggedCommand.$Properties {
            }

            /** Represents a LoggedCommand. */
            class LoggedCommand {

                /**
                 * Constructs a new LoggedCommand.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.LoggedCommand.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LoggedCommand raiseMemoryAlarm. */
                raiseMemoryAlarm?: (graft.store.v1.MemoryAlarm.$Properties|null);

                /** LoggedCommand endMemoryAlarm. */
                endMemoryAlarm?: (graft.store.v1.EndMemoryAlarm.$Properties|null);

                /** LoggedCommand clientCommand. */
                clientCommand?: (Uint8Array|null);

                /** LoggedCommand registerClient. */
                registerClient?: (graft.store.v1.RegisterClient.$Properties|null);

                /** LoggedCommand namespaceCommand. */
                namespaceCommand?: (graft.store.v1.NamespaceCommand.$Properties|null);

                /** LoggedCommand createNamespace. */
                createNamespace?: (graft.store.v1.NamespaceChange.$Properties|null);

                /** LoggedCommand deleteNamespace. */
                deleteNamespace?: (graft.store.v1.DeleteNamespace.$Properties|null);

                /** LoggedCommand setNamespaceLimits. */
                setNamespaceLimits?: (graft.store.v1.NamespaceChange.$Properties|null);

                /** LoggedCommand evictClient. */
                evictClient?: (graft.store.v1.EvictClient.$Properties|null);

                /** LoggedCommand body. */
                body?: ("raiseMemoryAlarm"|"endMemoryAlarm"|"clientCommand"|"registerClient"|"namespaceCommand"|"createNamespace"|"deleteNamespace"|"setNamespaceLimits"|"evictClient");

                /**
                 * Encodes the specified LoggedCommand message. Does not implicitly {@link graft.store.v1.LoggedCommand.verify|verify} messages.
                 * @param message LoggedCommand message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.LoggedCommand.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LoggedCommand message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.LoggedCommand & graft.store.v1.LoggedCommand.$Shape} LoggedCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.LoggedCommand & graft.store.v1.LoggedCommand.$Shape;
            }

            namespace LoggedCommand {

                /** Properties of a LoggedCommand. */
                interface $Properties {

                    /** LoggedCommand raiseMemoryAlarm */
                    raiseMemoryAlarm?: (graft.store.v1.MemoryAlarm.$Properties|null);

                    /** LoggedCommand endMemoryAlarm */
                    endMemoryAlarm?: (graft.store.v1.EndMemoryAlarm.$Properties|null);

                    /** LoggedCommand clientCommand */
                    clientCommand?: (Uint8Array|null);

                    /** LoggedCommand registerClient */
                    registerClient?: (graft.store.v1.RegisterClient.$Properties|null);

                    /** LoggedCommand namespaceCommand */
                    namespaceCommand?: (graft.store.v1.NamespaceCommand.$Properties|null);

                    /** LoggedCommand createNamespace */
                    createNamespace?: (graft.store.v1.NamespaceChange.$Properties|null);

                    /** LoggedCommand deleteNamespace */
                    deleteNamespace?: (graft.store.v1.DeleteNamespace.$Properties|null);

                    /** LoggedCommand setNamespaceLimits */
                    setNamespaceLimits?: (graft.store.v1.NamespaceChange.$Properties|null);

                    /** LoggedCommand evictClient */
                    evictClient?: (graft.store.v1.EvictClient.$Properties|null);

                    /** LoggedCommand body */
                    body?: ("raiseMemoryAlarm"|"endMemoryAlarm"|"clientCommand"|"registerClient"|"namespaceCommand"|"createNamespace"|"deleteNamespace"|"setNamespaceLimits"|"evictClient");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a LoggedCommand. */
                type $Shape = {
                  raiseMemoryAlarm?: graft.store.v1.MemoryAlarm.$Shape|null;
                  endMemoryAlarm?: graft.store.v1.EndMemoryAlarm.$Shape|null;
                  clientCommand?: Uint8Array|null;
                  registerClient?: graft.store.v1.RegisterClient.$Shape|null;
                  namespaceCommand?: graft.store.v1.NamespaceCommand.$Shape|null;
                  createNamespace?: graft.store.v1.NamespaceChange.$Shape|null;
                  deleteNamespace?: graft.store.v1.DeleteNamespace.$Shape|null;
                  setNamespaceLimits?: graft.store.v1.NamespaceChange.$Shape|null;
                  evictClient?: graft.store.v1.EvictClient.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "raiseMemoryAlarm"; raiseMemoryAlarm: graft.store.v1.MemoryAlarm.$Shape; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "endMemoryAlarm"; raiseMemoryAlarm?: null; endMemoryAlarm: graft.store.v1.EndMemoryAlarm.$Shape; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "clientCommand"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand: Uint8Array; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "registerClient"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient: graft.store.v1.RegisterClient.$Shape; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "namespaceCommand"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand: graft.store.v1.NamespaceCommand.$Shape; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "createNamespace"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace: graft.store.v1.NamespaceChange.$Shape; deleteNamespace?: null; setNamespaceLimits?: null; evictClient?: null }|{ body?: "deleteNamespace"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace: graft.store.v1.DeleteNamespace.$Shape; setNamespaceLimits?: null; evictClient?: null }|{ body?: "setNamespaceLimits"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits: graft.store.v1.NamespaceChange.$Shape; evictClient?: null }|{ body?: "evictClient"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null; namespaceCommand?: null; createNamespace?: null; deleteNamespace?: null; setNamespaceLimits?: null; evictClient: graft.store.v1.EvictClient.$Shape })
                );
            }

            /**
             * Properties of a RegisterClient.
             * @deprecated Use graft.store.v1.RegisterClient.$Properties instead.
             */
            interface IRegisterClient extends graft.store.v1.RegisterClient.$Properties {
            }

            /** Represents a RegisterClient. */
            class RegisterClient {

                /**
                 * Constructs a new RegisterClient.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.RegisterClient.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified RegisterClient message. Does not implicitly {@link graft.store.v1.RegisterClient.verify|verify} messages.
                 * @param message RegisterClient message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.RegisterClient.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RegisterClient message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.RegisterClient & graft.store.v1.RegisterClient.$Shape} RegisterClient
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.RegisterClient & graft.store.v1.RegisterClient.$Shape;
            }

            namespace RegisterClient {

                /** Properties of a RegisterClient. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RegisterClient. */
                type $Shape = graft.store.v1.RegisterClient.$Properties;
            }

            /**
             * Properties of a NamespaceCommand.
             * @deprecated Use graft.store.v1.NamespaceCommand.$Properties instead.
             */
            interface INamespaceCommand extends graft.store.v1.NamespaceCommand.$Properties {
            }

            /** Represents a NamespaceCommand. */
            class NamespaceCommand {

                /**
                 * Constructs a new NamespaceCommand.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.NamespaceCommand.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NamespaceCommand namespace. */
                namespace: string;

                /** NamespaceCommand id. */
                id: number;

                /** NamespaceCommand command. */
                command?: (graft.store.v1.LeaderCommand.$Properties|null);

                /**
                 * Encodes the specified NamespaceCommand message. Does not implicitly {@link graft.store.v1.NamespaceCommand.verify|verify} messages.
                 * @param message NamespaceCommand message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.NamespaceCommand.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NamespaceCommand message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.NamespaceCommand & graft.store.v1.NamespaceCommand.$Shape} NamespaceCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.NamespaceCommand & graft.store.v1.NamespaceCommand.$Shape;
            }

            namespace NamespaceCommand {

                /** Properties of a NamespaceCommand. */
                interface $Properties {

                    /** NamespaceCommand namespace */
                    namespace?: (string|null);

                    /** NamespaceCommand id */
                    id?: (number|null);

                    /** NamespaceCommand command */
                    command?: (graft.store.v1.LeaderCommand.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NamespaceCommand. */
                type $Shape = graft.store.v1.NamespaceCommand.$Properties;
            }

            /**
             * Properties of a NamespaceChange.
             * @deprecated Use graft.store.v1.NamespaceChange.$Properties instead.
             */
            interface INamespaceChange extends graft.store.v1.NamespaceChange.$Properties {
            }

            /** Represents a NamespaceChange. */
            class NamespaceChange {

                /**
                 * Constructs a new NamespaceChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.NamespaceChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NamespaceChange namespace. */
                namespace: string;

                /** NamespaceChange limits. */
                limits: graft.store.v1.Limit.$Properties[];

                /**
                 * Encodes the specified NamespaceChange message. Does not implicitly {@link graft.store.v1.NamespaceChange.verify|verify} messages.
                 * @param message NamespaceChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.NamespaceChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NamespaceChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.NamespaceChange & graft.store.v1.NamespaceChange.$Shape} NamespaceChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.NamespaceChange & graft.store.v1.NamespaceChange.$Shape;
            }

            namespace NamespaceChange {

                /** Properties of a NamespaceChange. */
                interface $Properties {

                    /** NamespaceChange namespace */
                    namespace?: (string|null);

                    /** NamespaceChange limits */
                    limits?: (graft.store.v1.Limit.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NamespaceChange. */
                type $Shape = graft.store.v1.NamespaceChange.$Properties;
            }

            /**
             * Properties of a DeleteNamespace.
             * @deprecated Use graft.store.v1.DeleteNamespace.$Properties instead.
             */
            interface IDeleteNamespace extends graft.store.v1.DeleteNamespace.$Properties {
            }

            /** Represents a DeleteNamespace. */
            class DeleteNamespace {

                /**
                 * Constructs a new DeleteNamespace.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.DeleteNamespace.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteNamespace namespace. */
                namespace: string;

                /** DeleteNamespace id. */
                id: number;

                /**
                 * Encodes the specified DeleteNamespace message. Does not implicitly {@link graft.store.v1.DeleteNamespace.verify|verify} messages.
                 * @param message DeleteNamespace message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.DeleteNamespace.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteNamespace message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.DeleteNamespace & graft.store.v1.DeleteNamespace.$Shape} DeleteNamespace
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.DeleteNamespace & graft.store.v1.DeleteNamespace.$Shape;
            }

            namespace DeleteNamespace {

                /** Properties of a DeleteNamespace. */
                interface $Properties {

                    /** DeleteNamespace namespace */
                    namespace?: (string|null);

                    /** DeleteNamespace id */
                    id?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteNamespace. */
                type $Shape = graft.store.v1.DeleteNamespace.$Properties;
            }

            /**
             * Properties of an EvictClient.
             * @deprecated Use graft.store.v1.EvictClient.$Properties instead.
             */
            interface IEvictClient extends graft.store.v1.EvictClient.$Properties {
            }

            /** Represents an EvictClient. */
            class EvictClient {

                /**
                 * Constructs a new EvictClient.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.EvictClient.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EvictClient namespace. */
                namespace: string;

                /** EvictClient leaseId. */
                leaseId: string;

                /** EvictClient now. */
                now: boolean;

                /**
                 * Encodes the specified EvictClient message. Does not implicitly {@link graft.store.v1.EvictClient.verify|verify} messages.
                 * @param message EvictClient message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.EvictClient.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EvictClient message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.EvictClient & graft.store.v1.EvictClient.$Shape} EvictClient
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.EvictClient & graft.store.v1.EvictClient.$Shape;
            }

            namespace EvictClient {

                /** Properties of an EvictClient. */
                interface $Properties {

                    /** EvictClient namespace */
                    namespace?: (string|null);

                    /** EvictClient leaseId */
                    leaseId?: (string|null);

                    /** EvictClient now */
                    now?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EvictClient. */
                type $Shape = graft.store.v1.EvictClient.$Properties;
            }

            /**
             * Properties of a MemoryAlarm.
             * @deprecated Use graft.store.v1.MemoryAlarm.$Properties instead.
             */
            interface IMemoryAlarm extends graft.store.v1.MemoryAlarm.$Properties {
            }

            /** Represents a MemoryAlarm. */
            class MemoryAlarm {

                /**
                 * Constructs a new MemoryAlarm.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.MemoryAlarm.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** MemoryAlarm node. */
                node: string;

                /**
                 * Encodes the specified MemoryAlarm message. Does not implicitly {@link graft.store.v1.MemoryAlarm.verify|verify} messages.
                 * @param message MemoryAlarm message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.MemoryAlarm.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a MemoryAlarm message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.MemoryAlarm & graft.store.v1.MemoryAlarm.$Shape} MemoryAlarm
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.MemoryAlarm & graft.store.v1.MemoryAlarm.$Shape;
            }

            namespace MemoryAlarm {

                /** Properties of a MemoryAlarm. */
                interface $Properties {

                    /** MemoryAlarm node */
                    node?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a MemoryAlarm. */
                type $Shape = graft.store.v1.MemoryAlarm.$Properties;
            }

            /**
             * Properties of an EndMemoryAlarm.
             * @deprecated Use graft.store.v1.EndMemoryAlarm.$Properties instead.
             */
            interface IEndMemoryAlarm extends graft.store.v1.EndMemoryAlarm.$Properties {
            }

            /** Represents an EndMemoryAlarm. */
            class EndMemoryAlarm {

                /**
                 * Constructs a new EndMemoryAlarm.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.EndMemoryAlarm.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified EndMemoryAlarm message. Does not implicitly {@link graft.store.v1.EndMemoryAlarm.verify|verify} messages.
                 * @param message EndMemoryAlarm message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.EndMemoryAlarm.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EndMemoryAlarm message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.EndMemoryAlarm & graft.store.v1.EndMemoryAlarm.$Shape} EndMemoryAlarm
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.EndMemoryAlarm & graft.store.v1.EndMemoryAlarm.$Shape;
            }

            namespace EndMemoryAlarm {

                /** Properties of an EndMemoryAlarm. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EndMemoryAlarm. */
                type $Shape = graft.store.v1.EndMemoryAlarm.$Properties;
            }

            /**
             * Properties of a StoreRecord.
             * @deprecated Use graft.store.v1.StoreRecord.$Properties instead.
             */
            interface IStoreRecord extends graft.store.v1.StoreRecord.$Properties {
            }

            /** Represents a StoreRecord. */
            class StoreRecord {

                /**
                 * Constructs a new StoreRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.StoreRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** StoreRecord settings. */
                settings?: (graft.store.v1.SettingsRecord.$Properties|null);

                /** StoreRecord lease. */
                lease?: (graft.store.v1.LeaseRecord.$Properties|null);

                /** StoreRecord claim. */
                claim?: (graft.store.v1.ClaimRecord.$Properties|null);

                /** StoreRecord ephemeral. */
                ephemeral?: (graft.store.v1.EphemeralRecord.$Properties|null);

                /** StoreRecord keyExpiry. */
                keyExpiry?: (graft.store.v1.ExpiryRecord.$Properties|null);

                /** StoreRecord completion. */
                completion?: (graft.store.v1.ExpiryRecord.$Properties|null);

                /** StoreRecord pause. */
                pause?: (graft.store.v1.PauseRecord.$Properties|null);

                /** StoreRecord memoryAlarm. */
                memoryAlarm?: (graft.store.v1.MemoryAlarm.$Properties|null);

                /** StoreRecord namespace. */
                namespace?: (graft.store.v1.NamespaceRecord.$Properties|null);

                /** StoreRecord operatorLimits. */
                operatorLimits?: (graft.store.v1.SetLimits.$Properties|null);

                /** StoreRecord eviction. */
                eviction?: (graft.store.v1.EvictionRecord.$Properties|null);

                /** StoreRecord extendedClaim. */
                extendedClaim?: (graft.store.v1.ClaimRecord.$Properties|null);

                /** StoreRecord body. */
                body?: ("settings"|"lease"|"claim"|"ephemeral"|"keyExpiry"|"completion"|"pause"|"memoryAlarm"|"namespace"|"operatorLimits"|"eviction"|"extendedClaim");

                /**
                 * Encodes the specified StoreRecord message. Does not implicitly {@link graft.store.v1.StoreRecord.verify|verify} messages.
                 * @param message StoreRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.StoreRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StoreRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreRecord & graft.store.v1.StoreRecord.$Shape} StoreRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.StoreRecord & graft.store.v1.StoreRecord.$Shape;
            }

            namespace StoreRecord {

                /** Properties of a StoreRecord. */
                interface $Properties {

                    /** StoreRecord settings */
                    settings?: (graft.store.v1.SettingsRecord.$Properties|null);

                    /** StoreRecord lease */
                    lease?: (graft.store.v1.LeaseRecord.$Properties|null);

                    /** StoreRecord claim */
                    claim?: (graft.store.v1.ClaimRecord.$Properties|null);

                    /** StoreRecord ephemeral */
                    ephemeral?: (graft.store.v1.EphemeralRecord.$Properties|null);

                    /** StoreRecord keyExpiry */
                    keyExpiry?: (graft.store.v1.ExpiryRecord.$Properties|null);

                    /** StoreRecord completion */
                    completion?: (graft.store.v1.ExpiryRecord.$Properties|null);

                    /** StoreRecord pause */
                    pause?: (graft.store.v1.PauseRecord.$Properties|null);

                    /** StoreRecord memoryAlarm */
                    memoryAlarm?: (graft.store.v1.MemoryAlarm.$Properties|null);

                    /** StoreRecord namespace */
                    namespace?: (graft.store.v1.NamespaceRecord.$Properties|null);

                    /** StoreRecord operatorLimits */
                    operatorLimits?: (graft.store.v1.SetLimits.$Properties|null);

                    /** StoreRecord eviction */
                    eviction?: (graft.store.v1.EvictionRecord.$Properties|null);

                    /** StoreRecord extendedClaim */
                    extendedClaim?: (graft.store.v1.ClaimRecord.$Properties|null);

                    /** StoreRecord body */
                    body?: ("settings"|"lease"|"claim"|"ephemeral"|"keyExpiry"|"completion"|"pause"|"memoryAlarm"|"namespace"|"operatorLimits"|"eviction"|"extendedClaim");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a StoreRecord. */
                type $Shape = {
                  settings?: graft.store.v1.SettingsRecord.$Shape|null;
                  lease?: graft.store.v1.LeaseRecord.$Shape|null;
                  claim?: graft.store.v1.ClaimRecord.$Shape|null;
                  ephemeral?: graft.store.v1.EphemeralRecord.$Shape|null;
                  keyExpiry?: graft.store.v1.ExpiryRecord.$Shape|null;
                  completion?: graft.store.v1.ExpiryRecord.$Shape|null;
                  pause?: graft.store.v1.PauseRecord.$Shape|null;
                  memoryAlarm?: graft.store.v1.MemoryAlarm.$Shape|null;
                  namespace?: graft.store.v1.NamespaceRecord.$Shape|null;
                  operatorLimits?: graft.store.v1.SetLimits.$Shape|null;
                  eviction?: graft.store.v1.EvictionRecord.$Shape|null;
                  extendedClaim?: graft.store.v1.ClaimRecord.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "settings"; settings: graft.store.v1.SettingsRecord.$Shape; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "lease"; settings?: null; lease: graft.store.v1.LeaseRecord.$Shape; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "claim"; settings?: null; lease?: null; claim: graft.store.v1.ClaimRecord.$Shape; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "ephemeral"; settings?: null; lease?: null; claim?: null; ephemeral: graft.store.v1.EphemeralRecord.$Shape; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "keyExpiry"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry: graft.store.v1.ExpiryRecord.$Shape; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "completion"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion: graft.store.v1.ExpiryRecord.$Shape; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "pause"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause: graft.store.v1.PauseRecord.$Shape; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "memoryAlarm"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm: graft.store.v1.MemoryAlarm.$Shape; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "namespace"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace: graft.store.v1.NamespaceRecord.$Shape; operatorLimits?: null; eviction?: null; extendedClaim?: null }|{ body?: "operatorLimits"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits: graft.store.v1.SetLimits.$Shape; eviction?: null; extendedClaim?: null }|{ body?: "eviction"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction: graft.store.v1.EvictionRecord.$Shape; extendedClaim?: null }|{ body?: "extendedClaim"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; namespace?: null; operatorLimits?: null; eviction?: null; extendedClaim: graft.store.v1.ClaimRecord.$Shape })
                );
            }

            /**
             * Properties of a PauseRecord.
             * @deprecated Use graft.store.v1.PauseRecord.$Properties instead.
             */
            interface IPauseRecord extends graft.store.v1.PauseRecord.$Properties {
            }

            /** Represents a PauseRecord. */
            class PauseRecord {

                /**
                 * Constructs a new PauseRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.PauseRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PauseRecord untilMs. */
                untilMs: number;

                /**
                 * Encodes the specified PauseRecord message. Does not implicitly {@link graft.store.v1.PauseRecord.verify|verify} messages.
                 * @param message PauseRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.PauseRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PauseRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.PauseRecord & graft.store.v1.PauseRecord.$Shape} PauseRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.PauseRecord & graft.store.v1.PauseRecord.$Shape;
            }

            namespace PauseRecord {

                /** Properties of a PauseRecord. */
                interface $Properties {

                    /** PauseRecord untilMs */
                    untilMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PauseRecord. */
                type $Shape = graft.store.v1.PauseRecord.$Properties;
            }

            /**
             * Properties of a NamespaceRecord.
             * @deprecated Use graft.store.v1.NamespaceRecord.$Properties instead.
             */
            interface INamespaceRecord extends graft.store.v1.NamespaceRecord.$Properties {
            }

            /** Represents a NamespaceRecord. */
            class NamespaceRecord {

                /**
                 * Constructs a new NamespaceRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.NamespaceRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NamespaceRecord name. */
                name: string;

                /** NamespaceRecord id. */
                id: number;

                /** NamespaceRecord deleting. */
                deleting: boolean;

                /** NamespaceRecord keys. */
                keys: number;

                /**
                 * Encodes the specified NamespaceRecord message. Does not implicitly {@link graft.store.v1.NamespaceRecord.verify|verify} messages.
                 * @param message NamespaceRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.NamespaceRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NamespaceRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.NamespaceRecord & graft.store.v1.NamespaceRecord.$Shape} NamespaceRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.NamespaceRecord & graft.store.v1.NamespaceRecord.$Shape;
            }

            namespace NamespaceRecord {

                /** Properties of a NamespaceRecord. */
                interface $Properties {

                    /** NamespaceRecord name */
                    name?: (string|null);

                    /** NamespaceRecord id */
                    id?: (number|null);

                    /** NamespaceRecord deleting */
                    deleting?: (boolean|null);

                    /** NamespaceRecord keys */
                    keys?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NamespaceRecord. */
                type $Shape = graft.store.v1.NamespaceRecord.$Properties;
            }

            /**
             * Properties of an EvictionRecord.
             * @deprecated Use graft.store.v1.EvictionRecord.$Properties instead.
             */
            interface IEvictionRecord extends graft.store.v1.EvictionRecord.$Properties {
            }

            /** Represents an EvictionRecord. */
            class EvictionRecord {

                /**
                 * Constructs a new EvictionRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.EvictionRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EvictionRecord leaseId. */
                leaseId: string;

                /**
                 * Encodes the specified EvictionRecord message. Does not implicitly {@link graft.store.v1.EvictionRecord.verify|verify} messages.
                 * @param message EvictionRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.EvictionRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EvictionRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.EvictionRecord & graft.store.v1.EvictionRecord.$Shape} EvictionRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.EvictionRecord & graft.store.v1.EvictionRecord.$Shape;
            }

            namespace EvictionRecord {

                /** Properties of an EvictionRecord. */
                interface $Properties {

                    /** EvictionRecord leaseId */
                    leaseId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EvictionRecord. */
                type $Shape = graft.store.v1.EvictionRecord.$Properties;
            }

            /**
             * Properties of a SettingsRecord.
             * @deprecated Use graft.store.v1.SettingsRecord.$Properties instead.
             */
            interface ISettingsRecord extends graft.store.v1.SettingsRecord.$Properties {
            }

            /** Represents a SettingsRecord. */
            class SettingsRecord {

                /**
                 * Constructs a new SettingsRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.SettingsRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SettingsRecord limits. */
                limits: graft.store.v1.Limit.$Properties[];

                /** SettingsRecord clockMs. */
                clockMs: number;

                /** SettingsRecord cursor. */
                cursor?: (graft.store.v1.Cursor.$Properties|null);

                /**
                 * Encodes the specified SettingsRecord message. Does not implicitly {@link graft.store.v1.SettingsRecord.verify|verify} messages.
                 * @param message SettingsRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.SettingsRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SettingsRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.SettingsRecord & graft.store.v1.SettingsRecord.$Shape} SettingsRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.SettingsRecord & graft.store.v1.SettingsRecord.$Shape;
            }

            namespace SettingsRecord {

                /** Properties of a SettingsRecord. */
                interface $Properties {

                    /** SettingsRecord limits */
                    limits?: (graft.store.v1.Limit.$Properties[]|null);

                    /** SettingsRecord clockMs */
                    clockMs?: (number|null);

                    /** SettingsRecord cursor */
                    cursor?: (graft.store.v1.Cursor.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SettingsRecord. */
                type $Shape = graft.store.v1.SettingsRecord.$Properties;
            }

            /**
             * Properties of a LeaseRecord.
             * @deprecated Use graft.store.v1.LeaseRecord.$Properties instead.
             */
            interface ILeaseRecord extends graft.store.v1.LeaseRecord.$Properties {
            }

            /** Represents a LeaseRecord. */
            class LeaseRecord {

                /**
                 * Constructs a new LeaseRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.LeaseRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseRecord grant. */
                grant?: (graft.store.v1.GrantLease.$Properties|null);

                /** LeaseRecord version. */
                version: number;

                /**
                 * Encodes the specified LeaseRecord message. Does not implicitly {@link graft.store.v1.LeaseRecord.verify|verify} messages.
                 * @param message LeaseRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.LeaseRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaseRecord & graft.store.v1.LeaseRecord.$Shape} LeaseRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.LeaseRecord & graft.store.v1.LeaseRecord.$Shape;
            }

            namespace LeaseRecord {

                /** Properties of a LeaseRecord. */
                interface $Properties {

                    /** LeaseRecord grant */
                    grant?: (graft.store.v1.GrantLease.$Properties|null);

                    /** LeaseRecord version */
                    version?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseRecord. */
                type $Shape = graft.store.v1.LeaseRecord.$Properties;
            }

            /**
             * Properties of a ClaimRecord.
             * @deprecated Use graft.store.v1.ClaimRecord.$Properties instead.
             */
            interface IClaimRecord extends graft.store.v1.ClaimRecord.$Properties {
            }

            /** Represents a ClaimRecord. */
            class ClaimRecord {

                /**
                 * Constructs a new ClaimRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ClaimRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClaimRecord acquire. */
                acquire?: (graft.store.v1.Acquire.$Properties|null);

                /** ClaimRecord token. */
                token: number;

                /**
                 * Encodes the specified ClaimRecord message. Does not implicitly {@link graft.store.v1.ClaimRecord.verify|verify} messages.
                 * @param message ClaimRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ClaimRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClaimRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ClaimRecord & graft.store.v1.ClaimRecord.$Shape} ClaimRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ClaimRecord & graft.store.v1.ClaimRecord.$Shape;
            }

            namespace ClaimRecord {

                /** Properties of a ClaimRecord. */
                interface $Properties {

                    /** ClaimRecord acquire */
                    acquire?: (graft.store.v1.Acquire.$Properties|null);

                    /** ClaimRecord token */
                    token?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ClaimRecord. */
                type $Shape = graft.store.v1.ClaimRecord.$Properties;
            }

            /**
             * Properties of an EphemeralRecord.
             * @deprecated Use graft.store.v1.EphemeralRecord.$Properties instead.
             */
            interface IEphemeralRecord extends graft.store.v1.EphemeralRecord.$Properties {
            }

            /** Represents an EphemeralRecord. */
            class EphemeralRecord {

                /**
                 * Constructs a new EphemeralRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.EphemeralRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EphemeralRecord key. */
                key: string;

                /** EphemeralRecord leaseId. */
                leaseId: string;

                /**
                 * Encodes the specified EphemeralRecord message. Does not implicitly {@link graft.store.v1.EphemeralRecord.verify|verify} messages.
                 * @param message EphemeralRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.EphemeralRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EphemeralRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.EphemeralRecord & graft.store.v1.EphemeralRecord.$Shape} EphemeralRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.EphemeralRecord & graft.store.v1.EphemeralRecord.$Shape;
            }

            namespace EphemeralRecord {

                /** Properties of an EphemeralRecord. */
                interface $Properties {

                    /** EphemeralRecord key */
                    key?: (string|null);

                    /** EphemeralRecord leaseId */
                    leaseId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EphemeralRecord. */
                type $Shape = graft.store.v1.EphemeralRecord.$Properties;
            }

            /**
             * Properties of an ExpiryRecord.
             * @deprecated Use graft.store.v1.ExpiryRecord.$Properties instead.
             */
            interface IExpiryRecord extends graft.store.v1.ExpiryRecord.$Properties {
            }

            /** Represents an ExpiryRecord. */
            class ExpiryRecord {

                /**
                 * Constructs a new ExpiryRecord.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: graft.store.v1.ExpiryRecord.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExpiryRecord name. */
                name: string;

                /** ExpiryRecord ttlMs. */
                ttlMs: number;

                /** ExpiryRecord expiresAtMs. */
                expiresAtMs: number;

                /**
                 * Encodes the specified ExpiryRecord message. Does not implicitly {@link graft.store.v1.ExpiryRecord.verify|verify} messages.
                 * @param message ExpiryRecord message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: graft.store.v1.ExpiryRecord.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExpiryRecord message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {graft.store.v1.ExpiryRecord & graft.store.v1.ExpiryRecord.$Shape} ExpiryRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): graft.store.v1.ExpiryRecord & graft.store.v1.ExpiryRecord.$Shape;
            }

            namespace ExpiryRecord {

                /** Properties of an ExpiryRecord. */
                interface $Properties {

                    /** ExpiryRecord name */
                    name?: (string|null);

                    /** ExpiryRecord ttlMs */
                    ttlMs?: (number|null);

                    /** ExpiryRecord expiresAtMs */
                    expiresAtMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExpiryRecord. */
                type $Shape = graft.store.v1.ExpiryRecord.$Properties;
            }
        }
    }
}
