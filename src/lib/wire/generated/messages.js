/*eslint-disable block-scoped-var, id-length, no-control-regex, no-magic-numbers, no-mixed-operators, no-prototype-builtins, no-redeclare, no-shadow, no-var, sort-vars, default-case, jsdoc/require-param*/
import $protobuf from "protobufjs/minimal.js";

// Common aliases
const $Reader = $protobuf.Reader, $Writer = $protobuf.Writer, $util = $protobuf.util;
const $Object = $util.global.Object, $undefined = $util.global.undefined, $Error = $util.global.Error, $RangeError = $util.global.RangeError;

// Exported root namespace
const $root = $protobuf.roots["graft-ts"] || ($protobuf.roots["graft-ts"] = {});

export const graft = $root.graft = (() => {

    /**
     * Namespace graft.
     * @exports graft
     * @namespace
     */
    const graft = {};

    graft.compat = (function() {

        /**
         * Namespace compat.
         * @memberof graft
         * @namespace
         */
        const compat = {};

        compat.v1 = (function() {

            /**
             * Namespace v1.
             * @memberof graft.compat
             * @namespace
             */
            const v1 = {};

            v1.VoteRequest = (function() {

                /**
                 * Properties of a VoteRequest.
                 * @typedef {Object} graft.compat.v1.VoteRequest.$Properties
                 * @property {number|null} [Term] VoteRequest Term
                 * @property {string|null} [Candidate] VoteRequest Candidate
                 * @property {Uint8Array|null} [CurrentState] VoteRequest CurrentState
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a VoteRequest.
                 * @memberof graft.compat.v1
                 * @interface IVoteRequest
                 * @augments graft.compat.v1.VoteRequest.$Properties
                 * @deprecated Use graft.compat.v1.VoteRequest.$Properties instead.
                 */

                /**
                 * Shape of a VoteRequest.
                 * @typedef {graft.compat.v1.VoteRequest.$Properties} graft.compat.v1.VoteRequest.$Shape
                 */

                /**
                 * Constructs a new VoteRequest.
                 * @memberof graft.compat.v1
                 * @classdesc Represents a VoteRequest.
                 * @constructor
                 * @param {graft.compat.v1.VoteRequest.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const VoteRequest = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * VoteRequest Term.
                 * @member {number} Term
                 * @memberof graft.compat.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.Term = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * VoteRequest Candidate.
                 * @member {string} Candidate
                 * @memberof graft.compat.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.Candidate = "";

                /**
                 * VoteRequest CurrentState.
                 * @member {Uint8Array} CurrentState
                 * @memberof graft.compat.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.CurrentState = $util.newBuffer([]);

                /**
                 * Creates a new VoteRequest instance using the specified properties.
                 * @function create
                 * @memberof graft.compat.v1.VoteRequest
                 * @static
                 * @param {graft.compat.v1.VoteRequest.$Properties=} [properties] Properties to set
                 * @returns {graft.compat.v1.VoteRequest} VoteRequest instance
                 * @type {{
                 *   (properties: graft.compat.v1.VoteRequest.$Shape): graft.compat.v1.VoteRequest & graft.compat.v1.VoteRequest.$Shape;
                 *   (properties?: graft.compat.v1.VoteRequest.$Properties): graft.compat.v1.VoteRequest;
                 * }}
                 */
                VoteRequest.create = function(properties) {
                    return new VoteRequest(properties);
                };

                /**
                 * Encodes the specified VoteRequest message. Does not implicitly {@link graft.compat.v1.VoteRequest.verify|verify} messages.
                 * @function encode
                 * @memberof graft.compat.v1.VoteRequest
                 * @static
                 * @param {graft.compat.v1.VoteRequest.$Properties} message VoteRequest message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                VoteRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.Term != null && $Object.hasOwnProperty.call(message, "Term") && (typeof message.Term === "object" ? message.Term.low || message.Term.high : message.Term !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.Term);
                    if (message.Candidate != null && $Object.hasOwnProperty.call(message, "Candidate") && message.Candidate !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.Candidate);
                    if (message.CurrentState != null && $Object.hasOwnProperty.call(message, "CurrentState") && message.CurrentState.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.CurrentState);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a VoteRequest message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.compat.v1.VoteRequest
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.compat.v1.VoteRequest & graft.compat.v1.VoteRequest.$Shape} VoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                VoteRequest.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.compat.v1.VoteRequest();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.Term = value;
                                else
                                    delete message.Term;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.Candidate = value;
                                else
                                    delete message.Candidate;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.CurrentState = value;
                                else
                                    delete message.CurrentState;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return VoteRequest;
            })();

            v1.VoteResponse = (function() {

                /**
                 * Properties of a VoteResponse.
                 * @typedef {Object} graft.compat.v1.VoteResponse.$Properties
                 * @property {number|null} [Term] VoteResponse Term
                 * @property {boolean|null} [Granted] VoteResponse Granted
                 * @property {string|null} [voter] VoteResponse voter
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a VoteResponse.
                 * @memberof graft.compat.v1
                 * @interface IVoteResponse
                 * @augments graft.compat.v1.VoteResponse.$Properties
                 * @deprecated Use graft.compat.v1.VoteResponse.$Properties instead.
                 */

                /**
                 * Shape of a VoteResponse.
                 * @typedef {graft.compat.v1.VoteResponse.$Properties} graft.compat.v1.VoteResponse.$Shape
                 */

                /**
                 * Constructs a new VoteResponse.
                 * @memberof graft.compat.v1
                 * @classdesc Represents a VoteResponse.
                 * @constructor
                 * @param {graft.compat.v1.VoteResponse.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const VoteResponse = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * VoteResponse Term.
                 * @member {number} Term
                 * @memberof graft.compat.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.Term = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * VoteResponse Granted.
                 * @member {boolean} Granted
                 * @memberof graft.compat.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.Granted = false;

                /**
                 * VoteResponse voter.
                 * @member {string} voter
                 * @memberof graft.compat.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.voter = "";

                /**
                 * Creates a new VoteResponse instance using the specified properties.
                 * @function create
                 * @memberof graft.compat.v1.VoteResponse
                 * @static
                 * @param {graft.compat.v1.VoteResponse.$Properties=} [properties] Properties to set
                 * @returns {graft.compat.v1.VoteResponse} VoteResponse instance
                 * @type {{
                 *   (properties: graft.compat.v1.VoteResponse.$Shape): graft.compat.v1.VoteResponse & graft.compat.v1.VoteResponse.$Shape;
                 *   (properties?: graft.compat.v1.VoteResponse.$Properties): graft.compat.v1.VoteResponse;
                 * }}
                 */
                VoteResponse.create = function(properties) {
                    return new VoteResponse(properties);
                };

                /**
                 * Encodes the specified VoteResponse message. Does not implicitly {@link graft.compat.v1.VoteResponse.verify|verify} messages.
                 * @function encode
                 * @memberof graft.compat.v1.VoteResponse
                 * @static
                 * @param {graft.compat.v1.VoteResponse.$Properties} message VoteResponse message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                VoteResponse.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.Term != null && $Object.hasOwnProperty.call(message, "Term") && (typeof message.Term === "object" ? message.Term.low || message.Term.high : message.Term !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.Term);
                    if (message.Granted != null && $Object.hasOwnProperty.call(message, "Granted") && message.Granted !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.Granted);
                    if (message.voter != null && $Object.hasOwnProperty.call(message, "voter") && message.voter !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.voter);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a VoteResponse message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.compat.v1.VoteResponse
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.compat.v1.VoteResponse & graft.compat.v1.VoteResponse.$Shape} VoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                VoteResponse.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.compat.v1.VoteResponse();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.Term = value;
                                else
                                    delete message.Term;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.Granted = value;
                                else
                                    delete message.Granted;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.voter = value;
                                else
                                    delete message.voter;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return VoteResponse;
            })();

            v1.Heartbeat = (function() {

                /**
                 * Properties of a Heartbeat.
                 * @typedef {Object} graft.compat.v1.Heartbeat.$Properties
                 * @property {number|null} [Term] Heartbeat Term
                 * @property {string|null} [Leader] Heartbeat Leader
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Heartbeat.
                 * @memberof graft.compat.v1
                 * @interface IHeartbeat
                 * @augments graft.compat.v1.Heartbeat.$Properties
                 * @deprecated Use graft.compat.v1.Heartbeat.$Properties instead.
                 */

                /**
                 * Shape of a Heartbeat.
                 * @typedef {graft.compat.v1.Heartbeat.$Properties} graft.compat.v1.Heartbeat.$Shape
                 */

                /**
                 * Constructs a new Heartbeat.
                 * @memberof graft.compat.v1
                 * @classdesc Represents a Heartbeat.
                 * @constructor
                 * @param {graft.compat.v1.Heartbeat.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Heartbeat = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Heartbeat Term.
                 * @member {number} Term
                 * @memberof graft.compat.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.Term = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Heartbeat Leader.
                 * @member {string} Leader
                 * @memberof graft.compat.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.Leader = "";

                /**
                 * Creates a new Heartbeat instance using the specified properties.
                 * @function create
                 * @memberof graft.compat.v1.Heartbeat
                 * @static
                 * @param {graft.compat.v1.Heartbeat.$Properties=} [properties] Properties to set
                 * @returns {graft.compat.v1.Heartbeat} Heartbeat instance
                 * @type {{
                 *   (properties: graft.compat.v1.Heartbeat.$Shape): graft.compat.v1.Heartbeat & graft.compat.v1.Heartbeat.$Shape;
                 *   (properties?: graft.compat.v1.Heartbeat.$Properties): graft.compat.v1.Heartbeat;
                 * }}
                 */
                Heartbeat.create = function(properties) {
                    return new Heartbeat(properties);
                };

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link graft.compat.v1.Heartbeat.verify|verify} messages.
                 * @function encode
                 * @memberof graft.compat.v1.Heartbeat
                 * @static
                 * @param {graft.compat.v1.Heartbeat.$Properties} message Heartbeat message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Heartbeat.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.Term != null && $Object.hasOwnProperty.call(message, "Term") && (typeof message.Term === "object" ? message.Term.low || message.Term.high : message.Term !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.Term);
                    if (message.Leader != null && $Object.hasOwnProperty.call(message, "Leader") && message.Leader !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.Leader);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.compat.v1.Heartbeat
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.compat.v1.Heartbeat & graft.compat.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Heartbeat.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.compat.v1.Heartbeat();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.Term = value;
                                else
                                    delete message.Term;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.Leader = value;
                                else
                                    delete message.Leader;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Heartbeat;
            })();

            return v1;
        })();

        return compat;
    })();

    graft.raft = (function() {

        /**
         * Namespace raft.
         * @memberof graft
         * @namespace
         */
        const raft = {};

        raft.v1 = (function() {

            /**
             * Namespace v1.
             * @memberof graft.raft
             * @namespace
             */
            const v1 = {};

            v1.Envelope = (function() {

                /**
                 * Properties of an Envelope.
                 * @typedef {Object} graft.raft.v1.Envelope.$Properties
                 * @property {number|null} [version] Envelope version
                 * @property {string|null} [clusterId] Envelope clusterId
                 * @property {string|null} [from] Envelope from
                 * @property {string|null} [incarnation] Envelope incarnation
                 * @property {string|null} [boot] Envelope boot
                 * @property {string|null} [to] Envelope to
                 * @property {number|null} [term] Envelope term
                 * @property {graft.raft.v1.Presence.$Properties|null} [presence] Envelope presence
                 * @property {graft.raft.v1.PreVoteRequest.$Properties|null} [preVoteRequest] Envelope preVoteRequest
                 * @property {graft.raft.v1.PreVoteResponse.$Properties|null} [preVoteResponse] Envelope preVoteResponse
                 * @property {graft.raft.v1.VoteRequest.$Properties|null} [voteRequest] Envelope voteRequest
                 * @property {graft.raft.v1.VoteResponse.$Properties|null} [voteResponse] Envelope voteResponse
                 * @property {graft.raft.v1.Heartbeat.$Properties|null} [heartbeat] Envelope heartbeat
                 * @property {graft.raft.v1.HeartbeatAck.$Properties|null} [heartbeatAck] Envelope heartbeatAck
                 * @property {graft.raft.v1.TimeoutNow.$Properties|null} [timeoutNow] Envelope timeoutNow
                 * @property {graft.raft.v1.AppendEntries.$Properties|null} [appendEntries] Envelope appendEntries
                 * @property {graft.raft.v1.AppendAck.$Properties|null} [appendAck] Envelope appendAck
                 * @property {graft.raft.v1.AppendRefusal.$Properties|null} [appendRefusal] Envelope appendRefusal
                 * @property {graft.raft.v1.InstallSnapshot.$Properties|null} [installSnapshot] Envelope installSnapshot
                 * @property {graft.raft.v1.SnapshotAck.$Properties|null} [snapshotAck] Envelope snapshotAck
                 * @property {graft.raft.v1.ReadIndexRequest.$Properties|null} [readIndexRequest] Envelope readIndexRequest
                 * @property {graft.raft.v1.ReadIndexResponse.$Properties|null} [readIndexResponse] Envelope readIndexResponse
                 * @property {"presence"|"preVoteRequest"|"preVoteResponse"|"voteRequest"|"voteResponse"|"heartbeat"|"heartbeatAck"|"timeoutNow"|"appendEntries"|"appendAck"|"appendRefusal"|"installSnapshot"|"snapshotAck"|"readIndexRequest"|"readIndexResponse"} [body] Envelope body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Envelope.
                 * @memberof graft.raft.v1
                 * @interface IEnvelope
                 * @augments graft.raft.v1.Envelope.$Properties
                 * @deprecated Use graft.raft.v1.Envelope.$Properties instead.
                 */

                /**
                 * Narrowed shape of an Envelope.
                 * @typedef {{
                 *   version?: number|null;
                 *   clusterId?: string|null;
                 *   from?: string|null;
                 *   incarnation?: string|null;
                 *   boot?: string|null;
                 *   to?: string|null;
                 *   term?: number|null;
                 *   presence?: graft.raft.v1.Presence.$Shape|null;
                 *   preVoteRequest?: graft.raft.v1.PreVoteRequest.$Shape|null;
                 *   preVoteResponse?: graft.raft.v1.PreVoteResponse.$Shape|null;
                 *   voteRequest?: graft.raft.v1.VoteRequest.$Shape|null;
                 *   voteResponse?: graft.raft.v1.VoteResponse.$Shape|null;
                 *   heartbeat?: graft.raft.v1.Heartbeat.$Shape|null;
                 *   heartbeatAck?: graft.raft.v1.HeartbeatAck.$Shape|null;
                 *   timeoutNow?: graft.raft.v1.TimeoutNow.$Shape|null;
                 *   appendEntries?: graft.raft.v1.AppendEntries.$Shape|null;
                 *   appendAck?: graft.raft.v1.AppendAck.$Shape|null;
                 *   appendRefusal?: graft.raft.v1.AppendRefusal.$Shape|null;
                 *   installSnapshot?: graft.raft.v1.InstallSnapshot.$Shape|null;
                 *   snapshotAck?: graft.raft.v1.SnapshotAck.$Shape|null;
                 *   readIndexRequest?: graft.raft.v1.ReadIndexRequest.$Shape|null;
                 *   readIndexResponse?: graft.raft.v1.ReadIndexResponse.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "presence"; presence: graft.raft.v1.Presence.$Shape; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "preVoteRequest"; presence?: null; preVoteRequest: graft.raft.v1.PreVoteRequest.$Shape; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "preVoteResponse"; presence?: null; preVoteRequest?: null; preVoteResponse: graft.raft.v1.PreVoteResponse.$Shape; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "voteRequest"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest: graft.raft.v1.VoteRequest.$Shape; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "voteResponse"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse: graft.raft.v1.VoteResponse.$Shape; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "heartbeat"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat: graft.raft.v1.Heartbeat.$Shape; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "heartbeatAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck: graft.raft.v1.HeartbeatAck.$Shape; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "timeoutNow"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow: graft.raft.v1.TimeoutNow.$Shape; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendEntries"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries: graft.raft.v1.AppendEntries.$Shape; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck: graft.raft.v1.AppendAck.$Shape; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "appendRefusal"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal: graft.raft.v1.AppendRefusal.$Shape; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "installSnapshot"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot: graft.raft.v1.InstallSnapshot.$Shape; snapshotAck?: null; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "snapshotAck"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck: graft.raft.v1.SnapshotAck.$Shape; readIndexRequest?: null; readIndexResponse?: null }|{ body?: "readIndexRequest"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest: graft.raft.v1.ReadIndexRequest.$Shape; readIndexResponse?: null }|{ body?: "readIndexResponse"; presence?: null; preVoteRequest?: null; preVoteResponse?: null; voteRequest?: null; voteResponse?: null; heartbeat?: null; heartbeatAck?: null; timeoutNow?: null; appendEntries?: null; appendAck?: null; appendRefusal?: null; installSnapshot?: null; snapshotAck?: null; readIndexRequest?: null; readIndexResponse: graft.raft.v1.ReadIndexResponse.$Shape })
                 * )} graft.raft.v1.Envelope.$Shape
                 */

                /**
                 * Constructs a new Envelope.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an Envelope.
                 * @constructor
                 * @param {graft.raft.v1.Envelope.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Envelope = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Envelope version.
                 * @member {number} version
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.version = 0;

                /**
                 * Envelope clusterId.
                 * @member {string} clusterId
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.clusterId = "";

                /**
                 * Envelope from.
                 * @member {string} from
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.from = "";

                /**
                 * Envelope incarnation.
                 * @member {string} incarnation
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.incarnation = "";

                /**
                 * Envelope boot.
                 * @member {string} boot
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.boot = "";

                /**
                 * Envelope to.
                 * @member {string} to
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.to = "";

                /**
                 * Envelope term.
                 * @member {number} term
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.term = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Envelope presence.
                 * @member {graft.raft.v1.Presence.$Properties|null|undefined} presence
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.presence = null;

                /**
                 * Envelope preVoteRequest.
                 * @member {graft.raft.v1.PreVoteRequest.$Properties|null|undefined} preVoteRequest
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.preVoteRequest = null;

                /**
                 * Envelope preVoteResponse.
                 * @member {graft.raft.v1.PreVoteResponse.$Properties|null|undefined} preVoteResponse
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.preVoteResponse = null;

                /**
                 * Envelope voteRequest.
                 * @member {graft.raft.v1.VoteRequest.$Properties|null|undefined} voteRequest
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.voteRequest = null;

                /**
                 * Envelope voteResponse.
                 * @member {graft.raft.v1.VoteResponse.$Properties|null|undefined} voteResponse
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.voteResponse = null;

                /**
                 * Envelope heartbeat.
                 * @member {graft.raft.v1.Heartbeat.$Properties|null|undefined} heartbeat
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.heartbeat = null;

                /**
                 * Envelope heartbeatAck.
                 * @member {graft.raft.v1.HeartbeatAck.$Properties|null|undefined} heartbeatAck
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.heartbeatAck = null;

                /**
                 * Envelope timeoutNow.
                 * @member {graft.raft.v1.TimeoutNow.$Properties|null|undefined} timeoutNow
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.timeoutNow = null;

                /**
                 * Envelope appendEntries.
                 * @member {graft.raft.v1.AppendEntries.$Properties|null|undefined} appendEntries
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.appendEntries = null;

                /**
                 * Envelope appendAck.
                 * @member {graft.raft.v1.AppendAck.$Properties|null|undefined} appendAck
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.appendAck = null;

                /**
                 * Envelope appendRefusal.
                 * @member {graft.raft.v1.AppendRefusal.$Properties|null|undefined} appendRefusal
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.appendRefusal = null;

                /**
                 * Envelope installSnapshot.
                 * @member {graft.raft.v1.InstallSnapshot.$Properties|null|undefined} installSnapshot
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.installSnapshot = null;

                /**
                 * Envelope snapshotAck.
                 * @member {graft.raft.v1.SnapshotAck.$Properties|null|undefined} snapshotAck
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.snapshotAck = null;

                /**
                 * Envelope readIndexRequest.
                 * @member {graft.raft.v1.ReadIndexRequest.$Properties|null|undefined} readIndexRequest
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.readIndexRequest = null;

                /**
                 * Envelope readIndexResponse.
                 * @member {graft.raft.v1.ReadIndexResponse.$Properties|null|undefined} readIndexResponse
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                Envelope.prototype.readIndexResponse = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * Envelope body.
                 * @member {"presence"|"preVoteRequest"|"preVoteResponse"|"voteRequest"|"voteResponse"|"heartbeat"|"heartbeatAck"|"timeoutNow"|"appendEntries"|"appendAck"|"appendRefusal"|"installSnapshot"|"snapshotAck"|"readIndexRequest"|"readIndexResponse"|undefined} body
                 * @memberof graft.raft.v1.Envelope
                 * @instance
                 */
                $Object.defineProperty(Envelope.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["presence", "preVoteRequest", "preVoteResponse", "voteRequest", "voteResponse", "heartbeat", "heartbeatAck", "timeoutNow", "appendEntries", "appendAck", "appendRefusal", "installSnapshot", "snapshotAck", "readIndexRequest", "readIndexResponse"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new Envelope instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Envelope
                 * @static
                 * @param {graft.raft.v1.Envelope.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Envelope} Envelope instance
                 * @type {{
                 *   (properties: graft.raft.v1.Envelope.$Shape): graft.raft.v1.Envelope & graft.raft.v1.Envelope.$Shape;
                 *   (properties?: graft.raft.v1.Envelope.$Properties): graft.raft.v1.Envelope;
                 * }}
                 */
                Envelope.create = function(properties) {
                    return new Envelope(properties);
                };

                /**
                 * Encodes the specified Envelope message. Does not implicitly {@link graft.raft.v1.Envelope.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Envelope
                 * @static
                 * @param {graft.raft.v1.Envelope.$Properties} message Envelope message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Envelope.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.version != null && $Object.hasOwnProperty.call(message, "version") && message.version !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).uint32(message.version);
                    if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.clusterId);
                    if (message.from != null && $Object.hasOwnProperty.call(message, "from") && message.from !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.from);
                    if (message.incarnation != null && $Object.hasOwnProperty.call(message, "incarnation") && message.incarnation !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.incarnation);
                    if (message.boot != null && $Object.hasOwnProperty.call(message, "boot") && message.boot !== "")
                        writer.uint32(/* id 5, wireType 2 =*/42).string(message.boot);
                    if (message.to != null && $Object.hasOwnProperty.call(message, "to") && message.to !== "")
                        writer.uint32(/* id 6, wireType 2 =*/50).string(message.to);
                    if (message.term != null && $Object.hasOwnProperty.call(message, "term") && (typeof message.term === "object" ? message.term.low || message.term.high : message.term !== 0))
                        writer.uint32(/* id 7, wireType 0 =*/56).uint64(message.term);
                    if (message.presence != null && $Object.hasOwnProperty.call(message, "presence"))
                        $root.graft.raft.v1.Presence.encode(message.presence, writer.uint32(/* id 16, wireType 2 =*/130).fork(), _depth + 1).ldelim();
                    if (message.preVoteRequest != null && $Object.hasOwnProperty.call(message, "preVoteRequest"))
                        $root.graft.raft.v1.PreVoteRequest.encode(message.preVoteRequest, writer.uint32(/* id 17, wireType 2 =*/138).fork(), _depth + 1).ldelim();
                    if (message.preVoteResponse != null && $Object.hasOwnProperty.call(message, "preVoteResponse"))
                        $root.graft.raft.v1.PreVoteResponse.encode(message.preVoteResponse, writer.uint32(/* id 18, wireType 2 =*/146).fork(), _depth + 1).ldelim();
                    if (message.voteRequest != null && $Object.hasOwnProperty.call(message, "voteRequest"))
                        $root.graft.raft.v1.VoteRequest.encode(message.voteRequest, writer.uint32(/* id 19, wireType 2 =*/154).fork(), _depth + 1).ldelim();
                    if (message.voteResponse != null && $Object.hasOwnProperty.call(message, "voteResponse"))
                        $root.graft.raft.v1.VoteResponse.encode(message.voteResponse, writer.uint32(/* id 20, wireType 2 =*/162).fork(), _depth + 1).ldelim();
                    if (message.heartbeat != null && $Object.hasOwnProperty.call(message, "heartbeat"))
                        $root.graft.raft.v1.Heartbeat.encode(message.heartbeat, writer.uint32(/* id 21, wireType 2 =*/170).fork(), _depth + 1).ldelim();
                    if (message.heartbeatAck != null && $Object.hasOwnProperty.call(message, "heartbeatAck"))
                        $root.graft.raft.v1.HeartbeatAck.encode(message.heartbeatAck, writer.uint32(/* id 22, wireType 2 =*/178).fork(), _depth + 1).ldelim();
                    if (message.timeoutNow != null && $Object.hasOwnProperty.call(message, "timeoutNow"))
                        $root.graft.raft.v1.TimeoutNow.encode(message.timeoutNow, writer.uint32(/* id 23, wireType 2 =*/186).fork(), _depth + 1).ldelim();
                    if (message.appendEntries != null && $Object.hasOwnProperty.call(message, "appendEntries"))
                        $root.graft.raft.v1.AppendEntries.encode(message.appendEntries, writer.uint32(/* id 32, wireType 2 =*/258).fork(), _depth + 1).ldelim();
                    if (message.appendAck != null && $Object.hasOwnProperty.call(message, "appendAck"))
                        $root.graft.raft.v1.AppendAck.encode(message.appendAck, writer.uint32(/* id 33, wireType 2 =*/266).fork(), _depth + 1).ldelim();
                    if (message.appendRefusal != null && $Object.hasOwnProperty.call(message, "appendRefusal"))
                        $root.graft.raft.v1.AppendRefusal.encode(message.appendRefusal, writer.uint32(/* id 34, wireType 2 =*/274).fork(), _depth + 1).ldelim();
                    if (message.installSnapshot != null && $Object.hasOwnProperty.call(message, "installSnapshot"))
                        $root.graft.raft.v1.InstallSnapshot.encode(message.installSnapshot, writer.uint32(/* id 35, wireType 2 =*/282).fork(), _depth + 1).ldelim();
                    if (message.snapshotAck != null && $Object.hasOwnProperty.call(message, "snapshotAck"))
                        $root.graft.raft.v1.SnapshotAck.encode(message.snapshotAck, writer.uint32(/* id 36, wireType 2 =*/290).fork(), _depth + 1).ldelim();
                    if (message.readIndexRequest != null && $Object.hasOwnProperty.call(message, "readIndexRequest"))
                        $root.graft.raft.v1.ReadIndexRequest.encode(message.readIndexRequest, writer.uint32(/* id 37, wireType 2 =*/298).fork(), _depth + 1).ldelim();
                    if (message.readIndexResponse != null && $Object.hasOwnProperty.call(message, "readIndexResponse"))
                        $root.graft.raft.v1.ReadIndexResponse.encode(message.readIndexResponse, writer.uint32(/* id 38, wireType 2 =*/306).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Envelope message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Envelope
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Envelope & graft.raft.v1.Envelope.$Shape} Envelope
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Envelope.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Envelope();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.uint32())
                                    message.version = value;
                                else
                                    delete message.version;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.clusterId = value;
                                else
                                    delete message.clusterId;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.from = value;
                                else
                                    delete message.from;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.incarnation = value;
                                else
                                    delete message.incarnation;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.boot = value;
                                else
                                    delete message.boot;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.to = value;
                                else
                                    delete message.to;
                                continue;
                            }
                        case 7: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.term = value;
                                else
                                    delete message.term;
                                continue;
                            }
                        case 16: {
                                if (wireType !== 2)
                                    break;
                                message.presence = $root.graft.raft.v1.Presence.decode(reader, reader.size(), $undefined, _depth + 1, message.presence);
                                message.body = "presence";
                                continue;
                            }
                        case 17: {
                                if (wireType !== 2)
                                    break;
                                message.preVoteRequest = $root.graft.raft.v1.PreVoteRequest.decode(reader, reader.size(), $undefined, _depth + 1, message.preVoteRequest);
                                message.body = "preVoteRequest";
                                continue;
                            }
                        case 18: {
                                if (wireType !== 2)
                                    break;
                                message.preVoteResponse = $root.graft.raft.v1.PreVoteResponse.decode(reader, reader.size(), $undefined, _depth + 1, message.preVoteResponse);
                                message.body = "preVoteResponse";
                                continue;
                            }
                        case 19: {
                                if (wireType !== 2)
                                    break;
                                message.voteRequest = $root.graft.raft.v1.VoteRequest.decode(reader, reader.size(), $undefined, _depth + 1, message.voteRequest);
                                message.body = "voteRequest";
                                continue;
                            }
                        case 20: {
                                if (wireType !== 2)
                                    break;
                                message.voteResponse = $root.graft.raft.v1.VoteResponse.decode(reader, reader.size(), $undefined, _depth + 1, message.voteResponse);
                                message.body = "voteResponse";
                                continue;
                            }
                        case 21: {
                                if (wireType !== 2)
                                    break;
                                message.heartbeat = $root.graft.raft.v1.Heartbeat.decode(reader, reader.size(), $undefined, _depth + 1, message.heartbeat);
                                message.body = "heartbeat";
                                continue;
                            }
                        case 22: {
                                if (wireType !== 2)
                                    break;
                                message.heartbeatAck = $root.graft.raft.v1.HeartbeatAck.decode(reader, reader.size(), $undefined, _depth + 1, message.heartbeatAck);
                                message.body = "heartbeatAck";
                                continue;
                            }
                        case 23: {
                                if (wireType !== 2)
                                    break;
                                message.timeoutNow = $root.graft.raft.v1.TimeoutNow.decode(reader, reader.size(), $undefined, _depth + 1, message.timeoutNow);
                                message.body = "timeoutNow";
                                continue;
                            }
                        case 32: {
                                if (wireType !== 2)
                                    break;
                                message.appendEntries = $root.graft.raft.v1.AppendEntries.decode(reader, reader.size(), $undefined, _depth + 1, message.appendEntries);
                                message.body = "appendEntries";
                                continue;
                            }
                        case 33: {
                                if (wireType !== 2)
                                    break;
                                message.appendAck = $root.graft.raft.v1.AppendAck.decode(reader, reader.size(), $undefined, _depth + 1, message.appendAck);
                                message.body = "appendAck";
                                continue;
                            }
                        case 34: {
                                if (wireType !== 2)
                                    break;
                                message.appendRefusal = $root.graft.raft.v1.AppendRefusal.decode(reader, reader.size(), $undefined, _depth + 1, message.appendRefusal);
                                message.body = "appendRefusal";
                                continue;
                            }
                        case 35: {
                                if (wireType !== 2)
                                    break;
                                message.installSnapshot = $root.graft.raft.v1.InstallSnapshot.decode(reader, reader.size(), $undefined, _depth + 1, message.installSnapshot);
                                message.body = "installSnapshot";
                                continue;
                            }
                        case 36: {
                                if (wireType !== 2)
                                    break;
                                message.snapshotAck = $root.graft.raft.v1.SnapshotAck.decode(reader, reader.size(), $undefined, _depth + 1, message.snapshotAck);
                                message.body = "snapshotAck";
                                continue;
                            }
                        case 37: {
                                if (wireType !== 2)
                                    break;
                                message.readIndexRequest = $root.graft.raft.v1.ReadIndexRequest.decode(reader, reader.size(), $undefined, _depth + 1, message.readIndexRequest);
                                message.body = "readIndexRequest";
                                continue;
                            }
                        case 38: {
                                if (wireType !== 2)
                                    break;
                                message.readIndexResponse = $root.graft.raft.v1.ReadIndexResponse.decode(reader, reader.size(), $undefined, _depth + 1, message.readIndexResponse);
                                message.body = "readIndexResponse";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Envelope;
            })();

            v1.Presence = (function() {

                /**
                 * Properties of a Presence.
                 * @typedef {Object} graft.raft.v1.Presence.$Properties
                 * @property {string|null} [answers] Presence answers
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Presence.
                 * @memberof graft.raft.v1
                 * @interface IPresence
                 * @augments graft.raft.v1.Presence.$Properties
                 * @deprecated Use graft.raft.v1.Presence.$Properties instead.
                 */

                /**
                 * Shape of a Presence.
                 * @typedef {graft.raft.v1.Presence.$Properties} graft.raft.v1.Presence.$Shape
                 */

                /**
                 * Constructs a new Presence.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Presence.
                 * @constructor
                 * @param {graft.raft.v1.Presence.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Presence = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Presence answers.
                 * @member {string} answers
                 * @memberof graft.raft.v1.Presence
                 * @instance
                 */
                Presence.prototype.answers = "";

                /**
                 * Creates a new Presence instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Presence
                 * @static
                 * @param {graft.raft.v1.Presence.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Presence} Presence instance
                 * @type {{
                 *   (properties: graft.raft.v1.Presence.$Shape): graft.raft.v1.Presence & graft.raft.v1.Presence.$Shape;
                 *   (properties?: graft.raft.v1.Presence.$Properties): graft.raft.v1.Presence;
                 * }}
                 */
                Presence.create = function(properties) {
                    return new Presence(properties);
                };

                /**
                 * Encodes the specified Presence message. Does not implicitly {@link graft.raft.v1.Presence.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Presence
                 * @static
                 * @param {graft.raft.v1.Presence.$Properties} message Presence message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Presence.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.answers != null && $Object.hasOwnProperty.call(message, "answers") && message.answers !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.answers);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Presence message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Presence
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Presence & graft.raft.v1.Presence.$Shape} Presence
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Presence.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Presence();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.answers = value;
                                else
                                    delete message.answers;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Presence;
            })();

            v1.PreVoteRequest = (function() {

                /**
                 * Properties of a PreVoteRequest.
                 * @typedef {Object} graft.raft.v1.PreVoteRequest.$Properties
                 * @property {number|null} [nextTerm] PreVoteRequest nextTerm
                 * @property {number|null} [lastLogIndex] PreVoteRequest lastLogIndex
                 * @property {number|null} [lastLogTerm] PreVoteRequest lastLogTerm
                 * @property {boolean|null} [hinted] PreVoteRequest hinted
                 * @property {number|null} [tiebreaker] PreVoteRequest tiebreaker
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a PreVoteRequest.
                 * @memberof graft.raft.v1
                 * @interface IPreVoteRequest
                 * @augments graft.raft.v1.PreVoteRequest.$Properties
                 * @deprecated Use graft.raft.v1.PreVoteRequest.$Properties instead.
                 */

                /**
                 * Shape of a PreVoteRequest.
                 * @typedef {graft.raft.v1.PreVoteRequest.$Properties} graft.raft.v1.PreVoteRequest.$Shape
                 */

                /**
                 * Constructs a new PreVoteRequest.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a PreVoteRequest.
                 * @constructor
                 * @param {graft.raft.v1.PreVoteRequest.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const PreVoteRequest = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * PreVoteRequest nextTerm.
                 * @member {number} nextTerm
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @instance
                 */
                PreVoteRequest.prototype.nextTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * PreVoteRequest lastLogIndex.
                 * @member {number} lastLogIndex
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @instance
                 */
                PreVoteRequest.prototype.lastLogIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * PreVoteRequest lastLogTerm.
                 * @member {number} lastLogTerm
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @instance
                 */
                PreVoteRequest.prototype.lastLogTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * PreVoteRequest hinted.
                 * @member {boolean} hinted
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @instance
                 */
                PreVoteRequest.prototype.hinted = false;

                /**
                 * PreVoteRequest tiebreaker.
                 * @member {number} tiebreaker
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @instance
                 */
                PreVoteRequest.prototype.tiebreaker = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new PreVoteRequest instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @static
                 * @param {graft.raft.v1.PreVoteRequest.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.PreVoteRequest} PreVoteRequest instance
                 * @type {{
                 *   (properties: graft.raft.v1.PreVoteRequest.$Shape): graft.raft.v1.PreVoteRequest & graft.raft.v1.PreVoteRequest.$Shape;
                 *   (properties?: graft.raft.v1.PreVoteRequest.$Properties): graft.raft.v1.PreVoteRequest;
                 * }}
                 */
                PreVoteRequest.create = function(properties) {
                    return new PreVoteRequest(properties);
                };

                /**
                 * Encodes the specified PreVoteRequest message. Does not implicitly {@link graft.raft.v1.PreVoteRequest.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @static
                 * @param {graft.raft.v1.PreVoteRequest.$Properties} message PreVoteRequest message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                PreVoteRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.nextTerm != null && $Object.hasOwnProperty.call(message, "nextTerm") && (typeof message.nextTerm === "object" ? message.nextTerm.low || message.nextTerm.high : message.nextTerm !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.nextTerm);
                    if (message.lastLogIndex != null && $Object.hasOwnProperty.call(message, "lastLogIndex") && (typeof message.lastLogIndex === "object" ? message.lastLogIndex.low || message.lastLogIndex.high : message.lastLogIndex !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.lastLogIndex);
                    if (message.lastLogTerm != null && $Object.hasOwnProperty.call(message, "lastLogTerm") && (typeof message.lastLogTerm === "object" ? message.lastLogTerm.low || message.lastLogTerm.high : message.lastLogTerm !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.lastLogTerm);
                    if (message.hinted != null && $Object.hasOwnProperty.call(message, "hinted") && message.hinted !== false)
                        writer.uint32(/* id 4, wireType 0 =*/32).bool(message.hinted);
                    if (message.tiebreaker != null && $Object.hasOwnProperty.call(message, "tiebreaker") && (typeof message.tiebreaker === "object" ? message.tiebreaker.low || message.tiebreaker.high : message.tiebreaker !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.tiebreaker);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a PreVoteRequest message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.PreVoteRequest
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.PreVoteRequest & graft.raft.v1.PreVoteRequest.$Shape} PreVoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                PreVoteRequest.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.PreVoteRequest();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.nextTerm = value;
                                else
                                    delete message.nextTerm;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastLogIndex = value;
                                else
                                    delete message.lastLogIndex;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastLogTerm = value;
                                else
                                    delete message.lastLogTerm;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.hinted = value;
                                else
                                    delete message.hinted;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.tiebreaker = value;
                                else
                                    delete message.tiebreaker;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return PreVoteRequest;
            })();

            v1.PreVoteResponse = (function() {

                /**
                 * Properties of a PreVoteResponse.
                 * @typedef {Object} graft.raft.v1.PreVoteResponse.$Properties
                 * @property {number|null} [nextTerm] PreVoteResponse nextTerm
                 * @property {boolean|null} [granted] PreVoteResponse granted
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a PreVoteResponse.
                 * @memberof graft.raft.v1
                 * @interface IPreVoteResponse
                 * @augments graft.raft.v1.PreVoteResponse.$Properties
                 * @deprecated Use graft.raft.v1.PreVoteResponse.$Properties instead.
                 */

                /**
                 * Shape of a PreVoteResponse.
                 * @typedef {graft.raft.v1.PreVoteResponse.$Properties} graft.raft.v1.PreVoteResponse.$Shape
                 */

                /**
                 * Constructs a new PreVoteResponse.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a PreVoteResponse.
                 * @constructor
                 * @param {graft.raft.v1.PreVoteResponse.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const PreVoteResponse = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * PreVoteResponse nextTerm.
                 * @member {number} nextTerm
                 * @memberof graft.raft.v1.PreVoteResponse
                 * @instance
                 */
                PreVoteResponse.prototype.nextTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * PreVoteResponse granted.
                 * @member {boolean} granted
                 * @memberof graft.raft.v1.PreVoteResponse
                 * @instance
                 */
                PreVoteResponse.prototype.granted = false;

                /**
                 * Creates a new PreVoteResponse instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.PreVoteResponse
                 * @static
                 * @param {graft.raft.v1.PreVoteResponse.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.PreVoteResponse} PreVoteResponse instance
                 * @type {{
                 *   (properties: graft.raft.v1.PreVoteResponse.$Shape): graft.raft.v1.PreVoteResponse & graft.raft.v1.PreVoteResponse.$Shape;
                 *   (properties?: graft.raft.v1.PreVoteResponse.$Properties): graft.raft.v1.PreVoteResponse;
                 * }}
                 */
                PreVoteResponse.create = function(properties) {
                    return new PreVoteResponse(properties);
                };

                /**
                 * Encodes the specified PreVoteResponse message. Does not implicitly {@link graft.raft.v1.PreVoteResponse.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.PreVoteResponse
                 * @static
                 * @param {graft.raft.v1.PreVoteResponse.$Properties} message PreVoteResponse message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                PreVoteResponse.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.nextTerm != null && $Object.hasOwnProperty.call(message, "nextTerm") && (typeof message.nextTerm === "object" ? message.nextTerm.low || message.nextTerm.high : message.nextTerm !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.nextTerm);
                    if (message.granted != null && $Object.hasOwnProperty.call(message, "granted") && message.granted !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.granted);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a PreVoteResponse message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.PreVoteResponse
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.PreVoteResponse & graft.raft.v1.PreVoteResponse.$Shape} PreVoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                PreVoteResponse.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.PreVoteResponse();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.nextTerm = value;
                                else
                                    delete message.nextTerm;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.granted = value;
                                else
                                    delete message.granted;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return PreVoteResponse;
            })();

            v1.VoteRequest = (function() {

                /**
                 * Properties of a VoteRequest.
                 * @typedef {Object} graft.raft.v1.VoteRequest.$Properties
                 * @property {number|null} [lastLogIndex] VoteRequest lastLogIndex
                 * @property {number|null} [lastLogTerm] VoteRequest lastLogTerm
                 * @property {boolean|null} [transfer] VoteRequest transfer
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a VoteRequest.
                 * @memberof graft.raft.v1
                 * @interface IVoteRequest
                 * @augments graft.raft.v1.VoteRequest.$Properties
                 * @deprecated Use graft.raft.v1.VoteRequest.$Properties instead.
                 */

                /**
                 * Shape of a VoteRequest.
                 * @typedef {graft.raft.v1.VoteRequest.$Properties} graft.raft.v1.VoteRequest.$Shape
                 */

                /**
                 * Constructs a new VoteRequest.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a VoteRequest.
                 * @constructor
                 * @param {graft.raft.v1.VoteRequest.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const VoteRequest = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * VoteRequest lastLogIndex.
                 * @member {number} lastLogIndex
                 * @memberof graft.raft.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.lastLogIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * VoteRequest lastLogTerm.
                 * @member {number} lastLogTerm
                 * @memberof graft.raft.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.lastLogTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * VoteRequest transfer.
                 * @member {boolean} transfer
                 * @memberof graft.raft.v1.VoteRequest
                 * @instance
                 */
                VoteRequest.prototype.transfer = false;

                /**
                 * Creates a new VoteRequest instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.VoteRequest
                 * @static
                 * @param {graft.raft.v1.VoteRequest.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.VoteRequest} VoteRequest instance
                 * @type {{
                 *   (properties: graft.raft.v1.VoteRequest.$Shape): graft.raft.v1.VoteRequest & graft.raft.v1.VoteRequest.$Shape;
                 *   (properties?: graft.raft.v1.VoteRequest.$Properties): graft.raft.v1.VoteRequest;
                 * }}
                 */
                VoteRequest.create = function(properties) {
                    return new VoteRequest(properties);
                };

                /**
                 * Encodes the specified VoteRequest message. Does not implicitly {@link graft.raft.v1.VoteRequest.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.VoteRequest
                 * @static
                 * @param {graft.raft.v1.VoteRequest.$Properties} message VoteRequest message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                VoteRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lastLogIndex != null && $Object.hasOwnProperty.call(message, "lastLogIndex") && (typeof message.lastLogIndex === "object" ? message.lastLogIndex.low || message.lastLogIndex.high : message.lastLogIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.lastLogIndex);
                    if (message.lastLogTerm != null && $Object.hasOwnProperty.call(message, "lastLogTerm") && (typeof message.lastLogTerm === "object" ? message.lastLogTerm.low || message.lastLogTerm.high : message.lastLogTerm !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.lastLogTerm);
                    if (message.transfer != null && $Object.hasOwnProperty.call(message, "transfer") && message.transfer !== false)
                        writer.uint32(/* id 3, wireType 0 =*/24).bool(message.transfer);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a VoteRequest message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.VoteRequest
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.VoteRequest & graft.raft.v1.VoteRequest.$Shape} VoteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                VoteRequest.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.VoteRequest();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastLogIndex = value;
                                else
                                    delete message.lastLogIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastLogTerm = value;
                                else
                                    delete message.lastLogTerm;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.transfer = value;
                                else
                                    delete message.transfer;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return VoteRequest;
            })();

            v1.VoteResponse = (function() {

                /**
                 * Properties of a VoteResponse.
                 * @typedef {Object} graft.raft.v1.VoteResponse.$Properties
                 * @property {boolean|null} [granted] VoteResponse granted
                 * @property {boolean|null} [onTime] VoteResponse onTime
                 * @property {boolean|null} [waivesLease] VoteResponse waivesLease
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a VoteResponse.
                 * @memberof graft.raft.v1
                 * @interface IVoteResponse
                 * @augments graft.raft.v1.VoteResponse.$Properties
                 * @deprecated Use graft.raft.v1.VoteResponse.$Properties instead.
                 */

                /**
                 * Shape of a VoteResponse.
                 * @typedef {graft.raft.v1.VoteResponse.$Properties} graft.raft.v1.VoteResponse.$Shape
                 */

                /**
                 * Constructs a new VoteResponse.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a VoteResponse.
                 * @constructor
                 * @param {graft.raft.v1.VoteResponse.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const VoteResponse = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * VoteResponse granted.
                 * @member {boolean} granted
                 * @memberof graft.raft.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.granted = false;

                /**
                 * VoteResponse onTime.
                 * @member {boolean} onTime
                 * @memberof graft.raft.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.onTime = false;

                /**
                 * VoteResponse waivesLease.
                 * @member {boolean} waivesLease
                 * @memberof graft.raft.v1.VoteResponse
                 * @instance
                 */
                VoteResponse.prototype.waivesLease = false;

                /**
                 * Creates a new VoteResponse instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.VoteResponse
                 * @static
                 * @param {graft.raft.v1.VoteResponse.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.VoteResponse} VoteResponse instance
                 * @type {{
                 *   (properties: graft.raft.v1.VoteResponse.$Shape): graft.raft.v1.VoteResponse & graft.raft.v1.VoteResponse.$Shape;
                 *   (properties?: graft.raft.v1.VoteResponse.$Properties): graft.raft.v1.VoteResponse;
                 * }}
                 */
                VoteResponse.create = function(properties) {
                    return new VoteResponse(properties);
                };

                /**
                 * Encodes the specified VoteResponse message. Does not implicitly {@link graft.raft.v1.VoteResponse.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.VoteResponse
                 * @static
                 * @param {graft.raft.v1.VoteResponse.$Properties} message VoteResponse message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                VoteResponse.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.granted != null && $Object.hasOwnProperty.call(message, "granted") && message.granted !== false)
                        writer.uint32(/* id 1, wireType 0 =*/8).bool(message.granted);
                    if (message.onTime != null && $Object.hasOwnProperty.call(message, "onTime") && message.onTime !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.onTime);
                    if (message.waivesLease != null && $Object.hasOwnProperty.call(message, "waivesLease") && message.waivesLease !== false)
                        writer.uint32(/* id 3, wireType 0 =*/24).bool(message.waivesLease);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a VoteResponse message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.VoteResponse
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.VoteResponse & graft.raft.v1.VoteResponse.$Shape} VoteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                VoteResponse.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.VoteResponse();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.granted = value;
                                else
                                    delete message.granted;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.onTime = value;
                                else
                                    delete message.onTime;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.waivesLease = value;
                                else
                                    delete message.waivesLease;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return VoteResponse;
            })();

            v1.Heartbeat = (function() {

                /**
                 * Properties of a Heartbeat.
                 * @typedef {Object} graft.raft.v1.Heartbeat.$Properties
                 * @property {number|null} [round] Heartbeat round
                 * @property {number|null} [commitIndex] Heartbeat commitIndex
                 * @property {string|null} [successor] Heartbeat successor
                 * @property {string|null} [connection] Heartbeat connection
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Heartbeat.
                 * @memberof graft.raft.v1
                 * @interface IHeartbeat
                 * @augments graft.raft.v1.Heartbeat.$Properties
                 * @deprecated Use graft.raft.v1.Heartbeat.$Properties instead.
                 */

                /**
                 * Shape of a Heartbeat.
                 * @typedef {graft.raft.v1.Heartbeat.$Properties} graft.raft.v1.Heartbeat.$Shape
                 */

                /**
                 * Constructs a new Heartbeat.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Heartbeat.
                 * @constructor
                 * @param {graft.raft.v1.Heartbeat.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Heartbeat = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Heartbeat round.
                 * @member {number} round
                 * @memberof graft.raft.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.round = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Heartbeat commitIndex.
                 * @member {number} commitIndex
                 * @memberof graft.raft.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.commitIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Heartbeat successor.
                 * @member {string} successor
                 * @memberof graft.raft.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.successor = "";

                /**
                 * Heartbeat connection.
                 * @member {string} connection
                 * @memberof graft.raft.v1.Heartbeat
                 * @instance
                 */
                Heartbeat.prototype.connection = "";

                /**
                 * Creates a new Heartbeat instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Heartbeat
                 * @static
                 * @param {graft.raft.v1.Heartbeat.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Heartbeat} Heartbeat instance
                 * @type {{
                 *   (properties: graft.raft.v1.Heartbeat.$Shape): graft.raft.v1.Heartbeat & graft.raft.v1.Heartbeat.$Shape;
                 *   (properties?: graft.raft.v1.Heartbeat.$Properties): graft.raft.v1.Heartbeat;
                 * }}
                 */
                Heartbeat.create = function(properties) {
                    return new Heartbeat(properties);
                };

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link graft.raft.v1.Heartbeat.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Heartbeat
                 * @static
                 * @param {graft.raft.v1.Heartbeat.$Properties} message Heartbeat message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Heartbeat.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.round != null && $Object.hasOwnProperty.call(message, "round") && (typeof message.round === "object" ? message.round.low || message.round.high : message.round !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.round);
                    if (message.commitIndex != null && $Object.hasOwnProperty.call(message, "commitIndex") && (typeof message.commitIndex === "object" ? message.commitIndex.low || message.commitIndex.high : message.commitIndex !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.commitIndex);
                    if (message.successor != null && $Object.hasOwnProperty.call(message, "successor") && message.successor !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.successor);
                    if (message.connection != null && $Object.hasOwnProperty.call(message, "connection") && message.connection !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.connection);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Heartbeat
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Heartbeat & graft.raft.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Heartbeat.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Heartbeat();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.round = value;
                                else
                                    delete message.round;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.commitIndex = value;
                                else
                                    delete message.commitIndex;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.successor = value;
                                else
                                    delete message.successor;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.connection = value;
                                else
                                    delete message.connection;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Heartbeat;
            })();

            v1.HeartbeatAck = (function() {

                /**
                 * Properties of a HeartbeatAck.
                 * @typedef {Object} graft.raft.v1.HeartbeatAck.$Properties
                 * @property {number|null} [round] HeartbeatAck round
                 * @property {number|null} [verifiedIndex] HeartbeatAck verifiedIndex
                 * @property {number|null} [matchIndex] HeartbeatAck matchIndex
                 * @property {number|null} [priority] HeartbeatAck priority
                 * @property {number|null} [featureLevel] HeartbeatAck featureLevel
                 * @property {number|null} [leaseMs] HeartbeatAck leaseMs
                 * @property {number|null} [appliedIndex] HeartbeatAck appliedIndex
                 * @property {boolean|null} [replaying] HeartbeatAck replaying
                 * @property {string|null} [commands] HeartbeatAck commands
                 * @property {number|null} [memoryPercent] HeartbeatAck memoryPercent
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a HeartbeatAck.
                 * @memberof graft.raft.v1
                 * @interface IHeartbeatAck
                 * @augments graft.raft.v1.HeartbeatAck.$Properties
                 * @deprecated Use graft.raft.v1.HeartbeatAck.$Properties instead.
                 */

                /**
                 * Shape of a HeartbeatAck.
                 * @typedef {graft.raft.v1.HeartbeatAck.$Properties} graft.raft.v1.HeartbeatAck.$Shape
                 */

                /**
                 * Constructs a new HeartbeatAck.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a HeartbeatAck.
                 * @constructor
                 * @param {graft.raft.v1.HeartbeatAck.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const HeartbeatAck = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * HeartbeatAck round.
                 * @member {number} round
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.round = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck verifiedIndex.
                 * @member {number} verifiedIndex
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.verifiedIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck matchIndex.
                 * @member {number} matchIndex
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.matchIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck priority.
                 * @member {number} priority
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.priority = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck featureLevel.
                 * @member {number} featureLevel
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.featureLevel = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck leaseMs.
                 * @member {number} leaseMs
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.leaseMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck appliedIndex.
                 * @member {number} appliedIndex
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.appliedIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * HeartbeatAck replaying.
                 * @member {boolean} replaying
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.replaying = false;

                /**
                 * HeartbeatAck commands.
                 * @member {string} commands
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.commands = "";

                /**
                 * HeartbeatAck memoryPercent.
                 * @member {number} memoryPercent
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @instance
                 */
                HeartbeatAck.prototype.memoryPercent = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new HeartbeatAck instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @static
                 * @param {graft.raft.v1.HeartbeatAck.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.HeartbeatAck} HeartbeatAck instance
                 * @type {{
                 *   (properties: graft.raft.v1.HeartbeatAck.$Shape): graft.raft.v1.HeartbeatAck & graft.raft.v1.HeartbeatAck.$Shape;
                 *   (properties?: graft.raft.v1.HeartbeatAck.$Properties): graft.raft.v1.HeartbeatAck;
                 * }}
                 */
                HeartbeatAck.create = function(properties) {
                    return new HeartbeatAck(properties);
                };

                /**
                 * Encodes the specified HeartbeatAck message. Does not implicitly {@link graft.raft.v1.HeartbeatAck.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @static
                 * @param {graft.raft.v1.HeartbeatAck.$Properties} message HeartbeatAck message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                HeartbeatAck.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.round != null && $Object.hasOwnProperty.call(message, "round") && (typeof message.round === "object" ? message.round.low || message.round.high : message.round !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.round);
                    if (message.verifiedIndex != null && $Object.hasOwnProperty.call(message, "verifiedIndex") && (typeof message.verifiedIndex === "object" ? message.verifiedIndex.low || message.verifiedIndex.high : message.verifiedIndex !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.verifiedIndex);
                    if (message.matchIndex != null && $Object.hasOwnProperty.call(message, "matchIndex") && (typeof message.matchIndex === "object" ? message.matchIndex.low || message.matchIndex.high : message.matchIndex !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.matchIndex);
                    if (message.priority != null && $Object.hasOwnProperty.call(message, "priority") && (typeof message.priority === "object" ? message.priority.low || message.priority.high : message.priority !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.priority);
                    if (message.featureLevel != null && $Object.hasOwnProperty.call(message, "featureLevel") && (typeof message.featureLevel === "object" ? message.featureLevel.low || message.featureLevel.high : message.featureLevel !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.featureLevel);
                    if (message.leaseMs != null && $Object.hasOwnProperty.call(message, "leaseMs") && (typeof message.leaseMs === "object" ? message.leaseMs.low || message.leaseMs.high : message.leaseMs !== 0))
                        writer.uint32(/* id 6, wireType 0 =*/48).uint64(message.leaseMs);
                    if (message.appliedIndex != null && $Object.hasOwnProperty.call(message, "appliedIndex") && (typeof message.appliedIndex === "object" ? message.appliedIndex.low || message.appliedIndex.high : message.appliedIndex !== 0))
                        writer.uint32(/* id 7, wireType 0 =*/56).uint64(message.appliedIndex);
                    if (message.replaying != null && $Object.hasOwnProperty.call(message, "replaying") && message.replaying !== false)
                        writer.uint32(/* id 8, wireType 0 =*/64).bool(message.replaying);
                    if (message.commands != null && $Object.hasOwnProperty.call(message, "commands") && message.commands !== "")
                        writer.uint32(/* id 9, wireType 2 =*/74).string(message.commands);
                    if (message.memoryPercent != null && $Object.hasOwnProperty.call(message, "memoryPercent") && (typeof message.memoryPercent === "object" ? message.memoryPercent.low || message.memoryPercent.high : message.memoryPercent !== 0))
                        writer.uint32(/* id 10, wireType 0 =*/80).uint64(message.memoryPercent);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a HeartbeatAck message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.HeartbeatAck
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.HeartbeatAck & graft.raft.v1.HeartbeatAck.$Shape} HeartbeatAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                HeartbeatAck.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.HeartbeatAck();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.round = value;
                                else
                                    delete message.round;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.verifiedIndex = value;
                                else
                                    delete message.verifiedIndex;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.matchIndex = value;
                                else
                                    delete message.matchIndex;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.priority = value;
                                else
                                    delete message.priority;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.featureLevel = value;
                                else
                                    delete message.featureLevel;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.leaseMs = value;
                                else
                                    delete message.leaseMs;
                                continue;
                            }
                        case 7: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.appliedIndex = value;
                                else
                                    delete message.appliedIndex;
                                continue;
                            }
                        case 8: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.replaying = value;
                                else
                                    delete message.replaying;
                                continue;
                            }
                        case 9: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.commands = value;
                                else
                                    delete message.commands;
                                continue;
                            }
                        case 10: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.memoryPercent = value;
                                else
                                    delete message.memoryPercent;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return HeartbeatAck;
            })();

            v1.TimeoutNow = (function() {

                /**
                 * Properties of a TimeoutNow.
                 * @typedef {Object} graft.raft.v1.TimeoutNow.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a TimeoutNow.
                 * @memberof graft.raft.v1
                 * @interface ITimeoutNow
                 * @augments graft.raft.v1.TimeoutNow.$Properties
                 * @deprecated Use graft.raft.v1.TimeoutNow.$Properties instead.
                 */

                /**
                 * Shape of a TimeoutNow.
                 * @typedef {graft.raft.v1.TimeoutNow.$Properties} graft.raft.v1.TimeoutNow.$Shape
                 */

                /**
                 * Constructs a new TimeoutNow.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a TimeoutNow.
                 * @constructor
                 * @param {graft.raft.v1.TimeoutNow.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const TimeoutNow = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new TimeoutNow instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.TimeoutNow
                 * @static
                 * @param {graft.raft.v1.TimeoutNow.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.TimeoutNow} TimeoutNow instance
                 * @type {{
                 *   (properties: graft.raft.v1.TimeoutNow.$Shape): graft.raft.v1.TimeoutNow & graft.raft.v1.TimeoutNow.$Shape;
                 *   (properties?: graft.raft.v1.TimeoutNow.$Properties): graft.raft.v1.TimeoutNow;
                 * }}
                 */
                TimeoutNow.create = function(properties) {
                    return new TimeoutNow(properties);
                };

                /**
                 * Encodes the specified TimeoutNow message. Does not implicitly {@link graft.raft.v1.TimeoutNow.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.TimeoutNow
                 * @static
                 * @param {graft.raft.v1.TimeoutNow.$Properties} message TimeoutNow message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                TimeoutNow.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a TimeoutNow message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.TimeoutNow
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.TimeoutNow & graft.raft.v1.TimeoutNow.$Shape} TimeoutNow
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                TimeoutNow.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.TimeoutNow();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return TimeoutNow;
            })();

            v1.Member = (function() {

                /**
                 * Properties of a Member.
                 * @typedef {Object} graft.raft.v1.Member.$Properties
                 * @property {string|null} [id] Member id
                 * @property {string|null} [incarnation] Member incarnation
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Member.
                 * @memberof graft.raft.v1
                 * @interface IMember
                 * @augments graft.raft.v1.Member.$Properties
                 * @deprecated Use graft.raft.v1.Member.$Properties instead.
                 */

                /**
                 * Shape of a Member.
                 * @typedef {graft.raft.v1.Member.$Properties} graft.raft.v1.Member.$Shape
                 */

                /**
                 * Constructs a new Member.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Member.
                 * @constructor
                 * @param {graft.raft.v1.Member.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Member = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Member id.
                 * @member {string} id
                 * @memberof graft.raft.v1.Member
                 * @instance
                 */
                Member.prototype.id = "";

                /**
                 * Member incarnation.
                 * @member {string} incarnation
                 * @memberof graft.raft.v1.Member
                 * @instance
                 */
                Member.prototype.incarnation = "";

                /**
                 * Creates a new Member instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Member
                 * @static
                 * @param {graft.raft.v1.Member.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Member} Member instance
                 * @type {{
                 *   (properties: graft.raft.v1.Member.$Shape): graft.raft.v1.Member & graft.raft.v1.Member.$Shape;
                 *   (properties?: graft.raft.v1.Member.$Properties): graft.raft.v1.Member;
                 * }}
                 */
                Member.create = function(properties) {
                    return new Member(properties);
                };

                /**
                 * Encodes the specified Member message. Does not implicitly {@link graft.raft.v1.Member.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Member
                 * @static
                 * @param {graft.raft.v1.Member.$Properties} message Member message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Member.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.id);
                    if (message.incarnation != null && $Object.hasOwnProperty.call(message, "incarnation") && message.incarnation !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.incarnation);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Member message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Member
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Member & graft.raft.v1.Member.$Shape} Member
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Member.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Member();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.id = value;
                                else
                                    delete message.id;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.incarnation = value;
                                else
                                    delete message.incarnation;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Member;
            })();

            v1.Configuration = (function() {

                /**
                 * Properties of a Configuration.
                 * @typedef {Object} graft.raft.v1.Configuration.$Properties
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [voters] Configuration voters
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [outgoing] Configuration outgoing
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [learners] Configuration learners
                 * @property {number|null} [leaseMs] Configuration leaseMs
                 * @property {number|null} [featureLevel] Configuration featureLevel
                 * @property {number|null} [nextLeaseMs] Configuration nextLeaseMs
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Configuration.
                 * @memberof graft.raft.v1
                 * @interface IConfiguration
                 * @augments graft.raft.v1.Configuration.$Properties
                 * @deprecated Use graft.raft.v1.Configuration.$Properties instead.
                 */

                /**
                 * Shape of a Configuration.
                 * @typedef {graft.raft.v1.Configuration.$Properties} graft.raft.v1.Configuration.$Shape
                 */

                /**
                 * Constructs a new Configuration.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Configuration.
                 * @constructor
                 * @param {graft.raft.v1.Configuration.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Configuration = function (properties) {
                    this.voters = [];
                    this.outgoing = [];
                    this.learners = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Configuration voters.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} voters
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.voters = $util.emptyArray;

                /**
                 * Configuration outgoing.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} outgoing
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.outgoing = $util.emptyArray;

                /**
                 * Configuration learners.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} learners
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.learners = $util.emptyArray;

                /**
                 * Configuration leaseMs.
                 * @member {number} leaseMs
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.leaseMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Configuration featureLevel.
                 * @member {number} featureLevel
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.featureLevel = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Configuration nextLeaseMs.
                 * @member {number|null|undefined} nextLeaseMs
                 * @memberof graft.raft.v1.Configuration
                 * @instance
                 */
                Configuration.prototype.nextLeaseMs = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                // Virtual OneOf for proto3 optional field
                $Object.defineProperty(Configuration.prototype, "_nextLeaseMs", {
                    get: $util.oneOfGetter($oneOfFields = ["nextLeaseMs"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new Configuration instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Configuration
                 * @static
                 * @param {graft.raft.v1.Configuration.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Configuration} Configuration instance
                 * @type {{
                 *   (properties: graft.raft.v1.Configuration.$Shape): graft.raft.v1.Configuration & graft.raft.v1.Configuration.$Shape;
                 *   (properties?: graft.raft.v1.Configuration.$Properties): graft.raft.v1.Configuration;
                 * }}
                 */
                Configuration.create = function(properties) {
                    return new Configuration(properties);
                };

                /**
                 * Encodes the specified Configuration message. Does not implicitly {@link graft.raft.v1.Configuration.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Configuration
                 * @static
                 * @param {graft.raft.v1.Configuration.$Properties} message Configuration message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Configuration.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.voters != null && message.voters.length)
                        for (let i = 0; i < message.voters.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.voters[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.outgoing != null && message.outgoing.length)
                        for (let i = 0; i < message.outgoing.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.outgoing[i], writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.learners != null && message.learners.length)
                        for (let i = 0; i < message.learners.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.learners[i], writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.leaseMs != null && $Object.hasOwnProperty.call(message, "leaseMs") && (typeof message.leaseMs === "object" ? message.leaseMs.low || message.leaseMs.high : message.leaseMs !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.leaseMs);
                    if (message.featureLevel != null && $Object.hasOwnProperty.call(message, "featureLevel") && (typeof message.featureLevel === "object" ? message.featureLevel.low || message.featureLevel.high : message.featureLevel !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.featureLevel);
                    if (message.nextLeaseMs != null && $Object.hasOwnProperty.call(message, "nextLeaseMs"))
                        writer.uint32(/* id 6, wireType 0 =*/48).uint64(message.nextLeaseMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Configuration message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Configuration
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Configuration & graft.raft.v1.Configuration.$Shape} Configuration
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Configuration.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Configuration();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.voters && message.voters.length))
                                    message.voters = [];
                                message.voters.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.outgoing && message.outgoing.length))
                                    message.outgoing = [];
                                message.outgoing.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.learners && message.learners.length))
                                    message.learners = [];
                                message.learners.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.leaseMs = value;
                                else
                                    delete message.leaseMs;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.featureLevel = value;
                                else
                                    delete message.featureLevel;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                message.nextLeaseMs = reader.uint64();
                                message._nextLeaseMs = "nextLeaseMs";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Configuration;
            })();

            v1.Entry = (function() {

                /**
                 * Properties of an Entry.
                 * @typedef {Object} graft.raft.v1.Entry.$Properties
                 * @property {number|null} [term] Entry term
                 * @property {graft.raft.v1.NoOp.$Properties|null} [noOp] Entry noOp
                 * @property {Uint8Array|null} [command] Entry command
                 * @property {graft.raft.v1.Configuration.$Properties|null} [configuration] Entry configuration
                 * @property {"noOp"|"command"|"configuration"} [kind] Entry kind
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Entry.
                 * @memberof graft.raft.v1
                 * @interface IEntry
                 * @augments graft.raft.v1.Entry.$Properties
                 * @deprecated Use graft.raft.v1.Entry.$Properties instead.
                 */

                /**
                 * Narrowed shape of an Entry.
                 * @typedef {{
                 *   term?: number|null;
                 *   noOp?: graft.raft.v1.NoOp.$Shape|null;
                 *   command?: Uint8Array|null;
                 *   configuration?: graft.raft.v1.Configuration.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ kind?: undefined; noOp?: null; command?: null; configuration?: null }|{ kind?: "noOp"; noOp: graft.raft.v1.NoOp.$Shape; command?: null; configuration?: null }|{ kind?: "command"; noOp?: null; command: Uint8Array; configuration?: null }|{ kind?: "configuration"; noOp?: null; command?: null; configuration: graft.raft.v1.Configuration.$Shape })
                 * )} graft.raft.v1.Entry.$Shape
                 */

                /**
                 * Constructs a new Entry.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an Entry.
                 * @constructor
                 * @param {graft.raft.v1.Entry.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Entry = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Entry term.
                 * @member {number} term
                 * @memberof graft.raft.v1.Entry
                 * @instance
                 */
                Entry.prototype.term = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Entry noOp.
                 * @member {graft.raft.v1.NoOp.$Properties|null|undefined} noOp
                 * @memberof graft.raft.v1.Entry
                 * @instance
                 */
                Entry.prototype.noOp = null;

                /**
                 * Entry command.
                 * @member {Uint8Array|null|undefined} command
                 * @memberof graft.raft.v1.Entry
                 * @instance
                 */
                Entry.prototype.command = null;

                /**
                 * Entry configuration.
                 * @member {graft.raft.v1.Configuration.$Properties|null|undefined} configuration
                 * @memberof graft.raft.v1.Entry
                 * @instance
                 */
                Entry.prototype.configuration = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * Entry kind.
                 * @member {"noOp"|"command"|"configuration"|undefined} kind
                 * @memberof graft.raft.v1.Entry
                 * @instance
                 */
                $Object.defineProperty(Entry.prototype, "kind", {
                    get: $util.oneOfGetter($oneOfFields = ["noOp", "command", "configuration"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new Entry instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Entry
                 * @static
                 * @param {graft.raft.v1.Entry.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Entry} Entry instance
                 * @type {{
                 *   (properties: graft.raft.v1.Entry.$Shape): graft.raft.v1.Entry & graft.raft.v1.Entry.$Shape;
                 *   (properties?: graft.raft.v1.Entry.$Properties): graft.raft.v1.Entry;
                 * }}
                 */
                Entry.create = function(properties) {
                    return new Entry(properties);
                };

                /**
                 * Encodes the specified Entry message. Does not implicitly {@link graft.raft.v1.Entry.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Entry
                 * @static
                 * @param {graft.raft.v1.Entry.$Properties} message Entry message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Entry.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.term != null && $Object.hasOwnProperty.call(message, "term") && (typeof message.term === "object" ? message.term.low || message.term.high : message.term !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.term);
                    if (message.noOp != null && $Object.hasOwnProperty.call(message, "noOp"))
                        $root.graft.raft.v1.NoOp.encode(message.noOp, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command"))
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.command);
                    if (message.configuration != null && $Object.hasOwnProperty.call(message, "configuration"))
                        $root.graft.raft.v1.Configuration.encode(message.configuration, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Entry message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Entry
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Entry & graft.raft.v1.Entry.$Shape} Entry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Entry.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Entry();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.term = value;
                                else
                                    delete message.term;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.noOp = $root.graft.raft.v1.NoOp.decode(reader, reader.size(), $undefined, _depth + 1, message.noOp);
                                message.kind = "noOp";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.command = reader.bytes();
                                message.kind = "command";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.configuration = $root.graft.raft.v1.Configuration.decode(reader, reader.size(), $undefined, _depth + 1, message.configuration);
                                message.kind = "configuration";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Entry;
            })();

            v1.NoOp = (function() {

                /**
                 * Properties of a NoOp.
                 * @typedef {Object} graft.raft.v1.NoOp.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a NoOp.
                 * @memberof graft.raft.v1
                 * @interface INoOp
                 * @augments graft.raft.v1.NoOp.$Properties
                 * @deprecated Use graft.raft.v1.NoOp.$Properties instead.
                 */

                /**
                 * Shape of a NoOp.
                 * @typedef {graft.raft.v1.NoOp.$Properties} graft.raft.v1.NoOp.$Shape
                 */

                /**
                 * Constructs a new NoOp.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a NoOp.
                 * @constructor
                 * @param {graft.raft.v1.NoOp.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const NoOp = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new NoOp instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.NoOp
                 * @static
                 * @param {graft.raft.v1.NoOp.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.NoOp} NoOp instance
                 * @type {{
                 *   (properties: graft.raft.v1.NoOp.$Shape): graft.raft.v1.NoOp & graft.raft.v1.NoOp.$Shape;
                 *   (properties?: graft.raft.v1.NoOp.$Properties): graft.raft.v1.NoOp;
                 * }}
                 */
                NoOp.create = function(properties) {
                    return new NoOp(properties);
                };

                /**
                 * Encodes the specified NoOp message. Does not implicitly {@link graft.raft.v1.NoOp.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.NoOp
                 * @static
                 * @param {graft.raft.v1.NoOp.$Properties} message NoOp message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                NoOp.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a NoOp message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.NoOp
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.NoOp & graft.raft.v1.NoOp.$Shape} NoOp
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                NoOp.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.NoOp();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return NoOp;
            })();

            v1.AppendEntries = (function() {

                /**
                 * Properties of an AppendEntries.
                 * @typedef {Object} graft.raft.v1.AppendEntries.$Properties
                 * @property {number|null} [prevIndex] AppendEntries prevIndex
                 * @property {number|null} [prevTerm] AppendEntries prevTerm
                 * @property {number|null} [commitIndex] AppendEntries commitIndex
                 * @property {Array.<graft.raft.v1.Entry.$Properties>|null} [entries] AppendEntries entries
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an AppendEntries.
                 * @memberof graft.raft.v1
                 * @interface IAppendEntries
                 * @augments graft.raft.v1.AppendEntries.$Properties
                 * @deprecated Use graft.raft.v1.AppendEntries.$Properties instead.
                 */

                /**
                 * Shape of an AppendEntries.
                 * @typedef {{
                 *   prevIndex?: number|null;
                 *   prevTerm?: number|null;
                 *   commitIndex?: number|null;
                 *   entries?: Array.<graft.raft.v1.Entry.$Shape>|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * }} graft.raft.v1.AppendEntries.$Shape
                 */

                /**
                 * Constructs a new AppendEntries.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an AppendEntries.
                 * @constructor
                 * @param {graft.raft.v1.AppendEntries.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const AppendEntries = function (properties) {
                    this.entries = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * AppendEntries prevIndex.
                 * @member {number} prevIndex
                 * @memberof graft.raft.v1.AppendEntries
                 * @instance
                 */
                AppendEntries.prototype.prevIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AppendEntries prevTerm.
                 * @member {number} prevTerm
                 * @memberof graft.raft.v1.AppendEntries
                 * @instance
                 */
                AppendEntries.prototype.prevTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AppendEntries commitIndex.
                 * @member {number} commitIndex
                 * @memberof graft.raft.v1.AppendEntries
                 * @instance
                 */
                AppendEntries.prototype.commitIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AppendEntries entries.
                 * @member {Array.<graft.raft.v1.Entry.$Properties>} entries
                 * @memberof graft.raft.v1.AppendEntries
                 * @instance
                 */
                AppendEntries.prototype.entries = $util.emptyArray;

                /**
                 * Creates a new AppendEntries instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.AppendEntries
                 * @static
                 * @param {graft.raft.v1.AppendEntries.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.AppendEntries} AppendEntries instance
                 * @type {{
                 *   (properties: graft.raft.v1.AppendEntries.$Shape): graft.raft.v1.AppendEntries & graft.raft.v1.AppendEntries.$Shape;
                 *   (properties?: graft.raft.v1.AppendEntries.$Properties): graft.raft.v1.AppendEntries;
                 * }}
                 */
                AppendEntries.create = function(properties) {
                    return new AppendEntries(properties);
                };

                /**
                 * Encodes the specified AppendEntries message. Does not implicitly {@link graft.raft.v1.AppendEntries.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.AppendEntries
                 * @static
                 * @param {graft.raft.v1.AppendEntries.$Properties} message AppendEntries message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                AppendEntries.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prevIndex != null && $Object.hasOwnProperty.call(message, "prevIndex") && (typeof message.prevIndex === "object" ? message.prevIndex.low || message.prevIndex.high : message.prevIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.prevIndex);
                    if (message.prevTerm != null && $Object.hasOwnProperty.call(message, "prevTerm") && (typeof message.prevTerm === "object" ? message.prevTerm.low || message.prevTerm.high : message.prevTerm !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.prevTerm);
                    if (message.commitIndex != null && $Object.hasOwnProperty.call(message, "commitIndex") && (typeof message.commitIndex === "object" ? message.commitIndex.low || message.commitIndex.high : message.commitIndex !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.commitIndex);
                    if (message.entries != null && message.entries.length)
                        for (let i = 0; i < message.entries.length; ++i)
                            $root.graft.raft.v1.Entry.encode(message.entries[i], writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an AppendEntries message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.AppendEntries
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendEntries & graft.raft.v1.AppendEntries.$Shape} AppendEntries
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                AppendEntries.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.AppendEntries();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.prevIndex = value;
                                else
                                    delete message.prevIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.prevTerm = value;
                                else
                                    delete message.prevTerm;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.commitIndex = value;
                                else
                                    delete message.commitIndex;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.entries && message.entries.length))
                                    message.entries = [];
                                message.entries.push($root.graft.raft.v1.Entry.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return AppendEntries;
            })();

            v1.AppendAck = (function() {

                /**
                 * Properties of an AppendAck.
                 * @typedef {Object} graft.raft.v1.AppendAck.$Properties
                 * @property {number|null} [matchIndex] AppendAck matchIndex
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an AppendAck.
                 * @memberof graft.raft.v1
                 * @interface IAppendAck
                 * @augments graft.raft.v1.AppendAck.$Properties
                 * @deprecated Use graft.raft.v1.AppendAck.$Properties instead.
                 */

                /**
                 * Shape of an AppendAck.
                 * @typedef {graft.raft.v1.AppendAck.$Properties} graft.raft.v1.AppendAck.$Shape
                 */

                /**
                 * Constructs a new AppendAck.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an AppendAck.
                 * @constructor
                 * @param {graft.raft.v1.AppendAck.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const AppendAck = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * AppendAck matchIndex.
                 * @member {number} matchIndex
                 * @memberof graft.raft.v1.AppendAck
                 * @instance
                 */
                AppendAck.prototype.matchIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new AppendAck instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.AppendAck
                 * @static
                 * @param {graft.raft.v1.AppendAck.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.AppendAck} AppendAck instance
                 * @type {{
                 *   (properties: graft.raft.v1.AppendAck.$Shape): graft.raft.v1.AppendAck & graft.raft.v1.AppendAck.$Shape;
                 *   (properties?: graft.raft.v1.AppendAck.$Properties): graft.raft.v1.AppendAck;
                 * }}
                 */
                AppendAck.create = function(properties) {
                    return new AppendAck(properties);
                };

                /**
                 * Encodes the specified AppendAck message. Does not implicitly {@link graft.raft.v1.AppendAck.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.AppendAck
                 * @static
                 * @param {graft.raft.v1.AppendAck.$Properties} message AppendAck message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                AppendAck.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.matchIndex != null && $Object.hasOwnProperty.call(message, "matchIndex") && (typeof message.matchIndex === "object" ? message.matchIndex.low || message.matchIndex.high : message.matchIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.matchIndex);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an AppendAck message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.AppendAck
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendAck & graft.raft.v1.AppendAck.$Shape} AppendAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                AppendAck.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.AppendAck();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.matchIndex = value;
                                else
                                    delete message.matchIndex;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return AppendAck;
            })();

            v1.AppendRefusal = (function() {

                /**
                 * Properties of an AppendRefusal.
                 * @typedef {Object} graft.raft.v1.AppendRefusal.$Properties
                 * @property {number|null} [prevIndex] AppendRefusal prevIndex
                 * @property {number|null} [hintIndex] AppendRefusal hintIndex
                 * @property {number|null} [hintTerm] AppendRefusal hintTerm
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an AppendRefusal.
                 * @memberof graft.raft.v1
                 * @interface IAppendRefusal
                 * @augments graft.raft.v1.AppendRefusal.$Properties
                 * @deprecated Use graft.raft.v1.AppendRefusal.$Properties instead.
                 */

                /**
                 * Shape of an AppendRefusal.
                 * @typedef {graft.raft.v1.AppendRefusal.$Properties} graft.raft.v1.AppendRefusal.$Shape
                 */

                /**
                 * Constructs a new AppendRefusal.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an AppendRefusal.
                 * @constructor
                 * @param {graft.raft.v1.AppendRefusal.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const AppendRefusal = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * AppendRefusal prevIndex.
                 * @member {number} prevIndex
                 * @memberof graft.raft.v1.AppendRefusal
                 * @instance
                 */
                AppendRefusal.prototype.prevIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AppendRefusal hintIndex.
                 * @member {number} hintIndex
                 * @memberof graft.raft.v1.AppendRefusal
                 * @instance
                 */
                AppendRefusal.prototype.hintIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AppendRefusal hintTerm.
                 * @member {number} hintTerm
                 * @memberof graft.raft.v1.AppendRefusal
                 * @instance
                 */
                AppendRefusal.prototype.hintTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new AppendRefusal instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.AppendRefusal
                 * @static
                 * @param {graft.raft.v1.AppendRefusal.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.AppendRefusal} AppendRefusal instance
                 * @type {{
                 *   (properties: graft.raft.v1.AppendRefusal.$Shape): graft.raft.v1.AppendRefusal & graft.raft.v1.AppendRefusal.$Shape;
                 *   (properties?: graft.raft.v1.AppendRefusal.$Properties): graft.raft.v1.AppendRefusal;
                 * }}
                 */
                AppendRefusal.create = function(properties) {
                    return new AppendRefusal(properties);
                };

                /**
                 * Encodes the specified AppendRefusal message. Does not implicitly {@link graft.raft.v1.AppendRefusal.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.AppendRefusal
                 * @static
                 * @param {graft.raft.v1.AppendRefusal.$Properties} message AppendRefusal message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                AppendRefusal.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prevIndex != null && $Object.hasOwnProperty.call(message, "prevIndex") && (typeof message.prevIndex === "object" ? message.prevIndex.low || message.prevIndex.high : message.prevIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.prevIndex);
                    if (message.hintIndex != null && $Object.hasOwnProperty.call(message, "hintIndex") && (typeof message.hintIndex === "object" ? message.hintIndex.low || message.hintIndex.high : message.hintIndex !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.hintIndex);
                    if (message.hintTerm != null && $Object.hasOwnProperty.call(message, "hintTerm") && (typeof message.hintTerm === "object" ? message.hintTerm.low || message.hintTerm.high : message.hintTerm !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.hintTerm);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an AppendRefusal message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.AppendRefusal
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.AppendRefusal & graft.raft.v1.AppendRefusal.$Shape} AppendRefusal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                AppendRefusal.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.AppendRefusal();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.prevIndex = value;
                                else
                                    delete message.prevIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.hintIndex = value;
                                else
                                    delete message.hintIndex;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.hintTerm = value;
                                else
                                    delete message.hintTerm;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return AppendRefusal;
            })();

            v1.InstallSnapshot = (function() {

                /**
                 * Properties of an InstallSnapshot.
                 * @typedef {Object} graft.raft.v1.InstallSnapshot.$Properties
                 * @property {number|null} [lastIndex] InstallSnapshot lastIndex
                 * @property {number|null} [lastTerm] InstallSnapshot lastTerm
                 * @property {graft.raft.v1.Configuration.$Properties|null} [configuration] InstallSnapshot configuration
                 * @property {number|null} [totalBytes] InstallSnapshot totalBytes
                 * @property {number|null} [offset] InstallSnapshot offset
                 * @property {Uint8Array|null} [data] InstallSnapshot data
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an InstallSnapshot.
                 * @memberof graft.raft.v1
                 * @interface IInstallSnapshot
                 * @augments graft.raft.v1.InstallSnapshot.$Properties
                 * @deprecated Use graft.raft.v1.InstallSnapshot.$Properties instead.
                 */

                /**
                 * Shape of an InstallSnapshot.
                 * @typedef {graft.raft.v1.InstallSnapshot.$Properties} graft.raft.v1.InstallSnapshot.$Shape
                 */

                /**
                 * Constructs a new InstallSnapshot.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an InstallSnapshot.
                 * @constructor
                 * @param {graft.raft.v1.InstallSnapshot.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const InstallSnapshot = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * InstallSnapshot lastIndex.
                 * @member {number} lastIndex
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.lastIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * InstallSnapshot lastTerm.
                 * @member {number} lastTerm
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.lastTerm = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * InstallSnapshot configuration.
                 * @member {graft.raft.v1.Configuration.$Properties|null|undefined} configuration
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.configuration = null;

                /**
                 * InstallSnapshot totalBytes.
                 * @member {number} totalBytes
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.totalBytes = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * InstallSnapshot offset.
                 * @member {number} offset
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.offset = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * InstallSnapshot data.
                 * @member {Uint8Array} data
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @instance
                 */
                InstallSnapshot.prototype.data = $util.newBuffer([]);

                /**
                 * Creates a new InstallSnapshot instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @static
                 * @param {graft.raft.v1.InstallSnapshot.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.InstallSnapshot} InstallSnapshot instance
                 * @type {{
                 *   (properties: graft.raft.v1.InstallSnapshot.$Shape): graft.raft.v1.InstallSnapshot & graft.raft.v1.InstallSnapshot.$Shape;
                 *   (properties?: graft.raft.v1.InstallSnapshot.$Properties): graft.raft.v1.InstallSnapshot;
                 * }}
                 */
                InstallSnapshot.create = function(properties) {
                    return new InstallSnapshot(properties);
                };

                /**
                 * Encodes the specified InstallSnapshot message. Does not implicitly {@link graft.raft.v1.InstallSnapshot.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @static
                 * @param {graft.raft.v1.InstallSnapshot.$Properties} message InstallSnapshot message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                InstallSnapshot.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lastIndex != null && $Object.hasOwnProperty.call(message, "lastIndex") && (typeof message.lastIndex === "object" ? message.lastIndex.low || message.lastIndex.high : message.lastIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.lastIndex);
                    if (message.lastTerm != null && $Object.hasOwnProperty.call(message, "lastTerm") && (typeof message.lastTerm === "object" ? message.lastTerm.low || message.lastTerm.high : message.lastTerm !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.lastTerm);
                    if (message.configuration != null && $Object.hasOwnProperty.call(message, "configuration"))
                        $root.graft.raft.v1.Configuration.encode(message.configuration, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.totalBytes != null && $Object.hasOwnProperty.call(message, "totalBytes") && (typeof message.totalBytes === "object" ? message.totalBytes.low || message.totalBytes.high : message.totalBytes !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.totalBytes);
                    if (message.offset != null && $Object.hasOwnProperty.call(message, "offset") && (typeof message.offset === "object" ? message.offset.low || message.offset.high : message.offset !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.offset);
                    if (message.data != null && $Object.hasOwnProperty.call(message, "data") && message.data.length)
                        writer.uint32(/* id 6, wireType 2 =*/50).bytes(message.data);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an InstallSnapshot message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.InstallSnapshot
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.InstallSnapshot & graft.raft.v1.InstallSnapshot.$Shape} InstallSnapshot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                InstallSnapshot.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.InstallSnapshot();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastIndex = value;
                                else
                                    delete message.lastIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastTerm = value;
                                else
                                    delete message.lastTerm;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.configuration = $root.graft.raft.v1.Configuration.decode(reader, reader.size(), $undefined, _depth + 1, message.configuration);
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.totalBytes = value;
                                else
                                    delete message.totalBytes;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.offset = value;
                                else
                                    delete message.offset;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.data = value;
                                else
                                    delete message.data;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return InstallSnapshot;
            })();

            v1.SnapshotAck = (function() {

                /**
                 * Properties of a SnapshotAck.
                 * @typedef {Object} graft.raft.v1.SnapshotAck.$Properties
                 * @property {number|null} [lastIndex] SnapshotAck lastIndex
                 * @property {number|null} [offset] SnapshotAck offset
                 * @property {boolean|null} [installed] SnapshotAck installed
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a SnapshotAck.
                 * @memberof graft.raft.v1
                 * @interface ISnapshotAck
                 * @augments graft.raft.v1.SnapshotAck.$Properties
                 * @deprecated Use graft.raft.v1.SnapshotAck.$Properties instead.
                 */

                /**
                 * Shape of a SnapshotAck.
                 * @typedef {graft.raft.v1.SnapshotAck.$Properties} graft.raft.v1.SnapshotAck.$Shape
                 */

                /**
                 * Constructs a new SnapshotAck.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a SnapshotAck.
                 * @constructor
                 * @param {graft.raft.v1.SnapshotAck.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const SnapshotAck = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * SnapshotAck lastIndex.
                 * @member {number} lastIndex
                 * @memberof graft.raft.v1.SnapshotAck
                 * @instance
                 */
                SnapshotAck.prototype.lastIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SnapshotAck offset.
                 * @member {number} offset
                 * @memberof graft.raft.v1.SnapshotAck
                 * @instance
                 */
                SnapshotAck.prototype.offset = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SnapshotAck installed.
                 * @member {boolean} installed
                 * @memberof graft.raft.v1.SnapshotAck
                 * @instance
                 */
                SnapshotAck.prototype.installed = false;

                /**
                 * Creates a new SnapshotAck instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.SnapshotAck
                 * @static
                 * @param {graft.raft.v1.SnapshotAck.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.SnapshotAck} SnapshotAck instance
                 * @type {{
                 *   (properties: graft.raft.v1.SnapshotAck.$Shape): graft.raft.v1.SnapshotAck & graft.raft.v1.SnapshotAck.$Shape;
                 *   (properties?: graft.raft.v1.SnapshotAck.$Properties): graft.raft.v1.SnapshotAck;
                 * }}
                 */
                SnapshotAck.create = function(properties) {
                    return new SnapshotAck(properties);
                };

                /**
                 * Encodes the specified SnapshotAck message. Does not implicitly {@link graft.raft.v1.SnapshotAck.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.SnapshotAck
                 * @static
                 * @param {graft.raft.v1.SnapshotAck.$Properties} message SnapshotAck message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                SnapshotAck.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lastIndex != null && $Object.hasOwnProperty.call(message, "lastIndex") && (typeof message.lastIndex === "object" ? message.lastIndex.low || message.lastIndex.high : message.lastIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.lastIndex);
                    if (message.offset != null && $Object.hasOwnProperty.call(message, "offset") && (typeof message.offset === "object" ? message.offset.low || message.offset.high : message.offset !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.offset);
                    if (message.installed != null && $Object.hasOwnProperty.call(message, "installed") && message.installed !== false)
                        writer.uint32(/* id 3, wireType 0 =*/24).bool(message.installed);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a SnapshotAck message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.SnapshotAck
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.SnapshotAck & graft.raft.v1.SnapshotAck.$Shape} SnapshotAck
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                SnapshotAck.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.SnapshotAck();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.lastIndex = value;
                                else
                                    delete message.lastIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.offset = value;
                                else
                                    delete message.offset;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.installed = value;
                                else
                                    delete message.installed;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return SnapshotAck;
            })();

            v1.ReadIndexRequest = (function() {

                /**
                 * Properties of a ReadIndexRequest.
                 * @typedef {Object} graft.raft.v1.ReadIndexRequest.$Properties
                 * @property {number|null} [requestId] ReadIndexRequest requestId
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ReadIndexRequest.
                 * @memberof graft.raft.v1
                 * @interface IReadIndexRequest
                 * @augments graft.raft.v1.ReadIndexRequest.$Properties
                 * @deprecated Use graft.raft.v1.ReadIndexRequest.$Properties instead.
                 */

                /**
                 * Shape of a ReadIndexRequest.
                 * @typedef {graft.raft.v1.ReadIndexRequest.$Properties} graft.raft.v1.ReadIndexRequest.$Shape
                 */

                /**
                 * Constructs a new ReadIndexRequest.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a ReadIndexRequest.
                 * @constructor
                 * @param {graft.raft.v1.ReadIndexRequest.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ReadIndexRequest = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ReadIndexRequest requestId.
                 * @member {number} requestId
                 * @memberof graft.raft.v1.ReadIndexRequest
                 * @instance
                 */
                ReadIndexRequest.prototype.requestId = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ReadIndexRequest instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.ReadIndexRequest
                 * @static
                 * @param {graft.raft.v1.ReadIndexRequest.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.ReadIndexRequest} ReadIndexRequest instance
                 * @type {{
                 *   (properties: graft.raft.v1.ReadIndexRequest.$Shape): graft.raft.v1.ReadIndexRequest & graft.raft.v1.ReadIndexRequest.$Shape;
                 *   (properties?: graft.raft.v1.ReadIndexRequest.$Properties): graft.raft.v1.ReadIndexRequest;
                 * }}
                 */
                ReadIndexRequest.create = function(properties) {
                    return new ReadIndexRequest(properties);
                };

                /**
                 * Encodes the specified ReadIndexRequest message. Does not implicitly {@link graft.raft.v1.ReadIndexRequest.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.ReadIndexRequest
                 * @static
                 * @param {graft.raft.v1.ReadIndexRequest.$Properties} message ReadIndexRequest message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ReadIndexRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.requestId != null && $Object.hasOwnProperty.call(message, "requestId") && (typeof message.requestId === "object" ? message.requestId.low || message.requestId.high : message.requestId !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.requestId);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ReadIndexRequest message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.ReadIndexRequest
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ReadIndexRequest & graft.raft.v1.ReadIndexRequest.$Shape} ReadIndexRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ReadIndexRequest.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.ReadIndexRequest();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.requestId = value;
                                else
                                    delete message.requestId;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ReadIndexRequest;
            })();

            v1.ReadIndexResponse = (function() {

                /**
                 * Properties of a ReadIndexResponse.
                 * @typedef {Object} graft.raft.v1.ReadIndexResponse.$Properties
                 * @property {number|null} [requestId] ReadIndexResponse requestId
                 * @property {number|null} [index] ReadIndexResponse index
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ReadIndexResponse.
                 * @memberof graft.raft.v1
                 * @interface IReadIndexResponse
                 * @augments graft.raft.v1.ReadIndexResponse.$Properties
                 * @deprecated Use graft.raft.v1.ReadIndexResponse.$Properties instead.
                 */

                /**
                 * Shape of a ReadIndexResponse.
                 * @typedef {graft.raft.v1.ReadIndexResponse.$Properties} graft.raft.v1.ReadIndexResponse.$Shape
                 */

                /**
                 * Constructs a new ReadIndexResponse.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a ReadIndexResponse.
                 * @constructor
                 * @param {graft.raft.v1.ReadIndexResponse.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ReadIndexResponse = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ReadIndexResponse requestId.
                 * @member {number} requestId
                 * @memberof graft.raft.v1.ReadIndexResponse
                 * @instance
                 */
                ReadIndexResponse.prototype.requestId = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * ReadIndexResponse index.
                 * @member {number} index
                 * @memberof graft.raft.v1.ReadIndexResponse
                 * @instance
                 */
                ReadIndexResponse.prototype.index = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ReadIndexResponse instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.ReadIndexResponse
                 * @static
                 * @param {graft.raft.v1.ReadIndexResponse.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.ReadIndexResponse} ReadIndexResponse instance
                 * @type {{
                 *   (properties: graft.raft.v1.ReadIndexResponse.$Shape): graft.raft.v1.ReadIndexResponse & graft.raft.v1.ReadIndexResponse.$Shape;
                 *   (properties?: graft.raft.v1.ReadIndexResponse.$Properties): graft.raft.v1.ReadIndexResponse;
                 * }}
                 */
                ReadIndexResponse.create = function(properties) {
                    return new ReadIndexResponse(properties);
                };

                /**
                 * Encodes the specified ReadIndexResponse message. Does not implicitly {@link graft.raft.v1.ReadIndexResponse.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.ReadIndexResponse
                 * @static
                 * @param {graft.raft.v1.ReadIndexResponse.$Properties} message ReadIndexResponse message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ReadIndexResponse.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.requestId != null && $Object.hasOwnProperty.call(message, "requestId") && (typeof message.requestId === "object" ? message.requestId.low || message.requestId.high : message.requestId !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.requestId);
                    if (message.index != null && $Object.hasOwnProperty.call(message, "index") && (typeof message.index === "object" ? message.index.low || message.index.high : message.index !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.index);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ReadIndexResponse message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.ReadIndexResponse
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ReadIndexResponse & graft.raft.v1.ReadIndexResponse.$Shape} ReadIndexResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ReadIndexResponse.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.ReadIndexResponse();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.requestId = value;
                                else
                                    delete message.requestId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.index = value;
                                else
                                    delete message.index;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ReadIndexResponse;
            })();

            v1.FormationMessage = (function() {

                /**
                 * Properties of a FormationMessage.
                 * @typedef {Object} graft.raft.v1.FormationMessage.$Properties
                 * @property {number|null} [version] FormationMessage version
                 * @property {string|null} [cluster] FormationMessage cluster
                 * @property {string|null} [from] FormationMessage from
                 * @property {string|null} [incarnation] FormationMessage incarnation
                 * @property {number|null} [size] FormationMessage size
                 * @property {number|null} [leaseMs] FormationMessage leaseMs
                 * @property {graft.raft.v1.FormationFree.$Properties|null} [free] FormationMessage free
                 * @property {graft.raft.v1.FormationBound.$Properties|null} [bound] FormationMessage bound
                 * @property {graft.raft.v1.FormationProposal.$Properties|null} [proposing] FormationMessage proposing
                 * @property {graft.raft.v1.FormationFormed.$Properties|null} [formed] FormationMessage formed
                 * @property {graft.raft.v1.FormationAbandoned.$Properties|null} [abandoned] FormationMessage abandoned
                 * @property {graft.raft.v1.FormationJoining.$Properties|null} [joining] FormationMessage joining
                 * @property {"free"|"bound"|"proposing"|"formed"|"abandoned"|"joining"} [body] FormationMessage body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationMessage.
                 * @memberof graft.raft.v1
                 * @interface IFormationMessage
                 * @augments graft.raft.v1.FormationMessage.$Properties
                 * @deprecated Use graft.raft.v1.FormationMessage.$Properties instead.
                 */

                /**
                 * Narrowed shape of a FormationMessage.
                 * @typedef {{
                 *   version?: number|null;
                 *   cluster?: string|null;
                 *   from?: string|null;
                 *   incarnation?: string|null;
                 *   size?: number|null;
                 *   leaseMs?: number|null;
                 *   free?: graft.raft.v1.FormationFree.$Shape|null;
                 *   bound?: graft.raft.v1.FormationBound.$Shape|null;
                 *   proposing?: graft.raft.v1.FormationProposal.$Shape|null;
                 *   formed?: graft.raft.v1.FormationFormed.$Shape|null;
                 *   abandoned?: graft.raft.v1.FormationAbandoned.$Shape|null;
                 *   joining?: graft.raft.v1.FormationJoining.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; free?: null; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "free"; free: graft.raft.v1.FormationFree.$Shape; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "bound"; free?: null; bound: graft.raft.v1.FormationBound.$Shape; proposing?: null; formed?: null; abandoned?: null; joining?: null }|{ body?: "proposing"; free?: null; bound?: null; proposing: graft.raft.v1.FormationProposal.$Shape; formed?: null; abandoned?: null; joining?: null }|{ body?: "formed"; free?: null; bound?: null; proposing?: null; formed: graft.raft.v1.FormationFormed.$Shape; abandoned?: null; joining?: null }|{ body?: "abandoned"; free?: null; bound?: null; proposing?: null; formed?: null; abandoned: graft.raft.v1.FormationAbandoned.$Shape; joining?: null }|{ body?: "joining"; free?: null; bound?: null; proposing?: null; formed?: null; abandoned?: null; joining: graft.raft.v1.FormationJoining.$Shape })
                 * )} graft.raft.v1.FormationMessage.$Shape
                 */

                /**
                 * Constructs a new FormationMessage.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationMessage.
                 * @constructor
                 * @param {graft.raft.v1.FormationMessage.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationMessage = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationMessage version.
                 * @member {number} version
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.version = 0;

                /**
                 * FormationMessage cluster.
                 * @member {string} cluster
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.cluster = "";

                /**
                 * FormationMessage from.
                 * @member {string} from
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.from = "";

                /**
                 * FormationMessage incarnation.
                 * @member {string} incarnation
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.incarnation = "";

                /**
                 * FormationMessage size.
                 * @member {number} size
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.size = 0;

                /**
                 * FormationMessage leaseMs.
                 * @member {number} leaseMs
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.leaseMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * FormationMessage free.
                 * @member {graft.raft.v1.FormationFree.$Properties|null|undefined} free
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.free = null;

                /**
                 * FormationMessage bound.
                 * @member {graft.raft.v1.FormationBound.$Properties|null|undefined} bound
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.bound = null;

                /**
                 * FormationMessage proposing.
                 * @member {graft.raft.v1.FormationProposal.$Properties|null|undefined} proposing
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.proposing = null;

                /**
                 * FormationMessage formed.
                 * @member {graft.raft.v1.FormationFormed.$Properties|null|undefined} formed
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.formed = null;

                /**
                 * FormationMessage abandoned.
                 * @member {graft.raft.v1.FormationAbandoned.$Properties|null|undefined} abandoned
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.abandoned = null;

                /**
                 * FormationMessage joining.
                 * @member {graft.raft.v1.FormationJoining.$Properties|null|undefined} joining
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                FormationMessage.prototype.joining = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * FormationMessage body.
                 * @member {"free"|"bound"|"proposing"|"formed"|"abandoned"|"joining"|undefined} body
                 * @memberof graft.raft.v1.FormationMessage
                 * @instance
                 */
                $Object.defineProperty(FormationMessage.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["free", "bound", "proposing", "formed", "abandoned", "joining"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new FormationMessage instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationMessage
                 * @static
                 * @param {graft.raft.v1.FormationMessage.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationMessage} FormationMessage instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationMessage.$Shape): graft.raft.v1.FormationMessage & graft.raft.v1.FormationMessage.$Shape;
                 *   (properties?: graft.raft.v1.FormationMessage.$Properties): graft.raft.v1.FormationMessage;
                 * }}
                 */
                FormationMessage.create = function(properties) {
                    return new FormationMessage(properties);
                };

                /**
                 * Encodes the specified FormationMessage message. Does not implicitly {@link graft.raft.v1.FormationMessage.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationMessage
                 * @static
                 * @param {graft.raft.v1.FormationMessage.$Properties} message FormationMessage message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationMessage.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.version != null && $Object.hasOwnProperty.call(message, "version") && message.version !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).uint32(message.version);
                    if (message.cluster != null && $Object.hasOwnProperty.call(message, "cluster") && message.cluster !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.cluster);
                    if (message.from != null && $Object.hasOwnProperty.call(message, "from") && message.from !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.from);
                    if (message.incarnation != null && $Object.hasOwnProperty.call(message, "incarnation") && message.incarnation !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.incarnation);
                    if (message.size != null && $Object.hasOwnProperty.call(message, "size") && message.size !== 0)
                        writer.uint32(/* id 5, wireType 0 =*/40).uint32(message.size);
                    if (message.leaseMs != null && $Object.hasOwnProperty.call(message, "leaseMs") && (typeof message.leaseMs === "object" ? message.leaseMs.low || message.leaseMs.high : message.leaseMs !== 0))
                        writer.uint32(/* id 6, wireType 0 =*/48).uint64(message.leaseMs);
                    if (message.free != null && $Object.hasOwnProperty.call(message, "free"))
                        $root.graft.raft.v1.FormationFree.encode(message.free, writer.uint32(/* id 8, wireType 2 =*/66).fork(), _depth + 1).ldelim();
                    if (message.bound != null && $Object.hasOwnProperty.call(message, "bound"))
                        $root.graft.raft.v1.FormationBound.encode(message.bound, writer.uint32(/* id 9, wireType 2 =*/74).fork(), _depth + 1).ldelim();
                    if (message.proposing != null && $Object.hasOwnProperty.call(message, "proposing"))
                        $root.graft.raft.v1.FormationProposal.encode(message.proposing, writer.uint32(/* id 10, wireType 2 =*/82).fork(), _depth + 1).ldelim();
                    if (message.formed != null && $Object.hasOwnProperty.call(message, "formed"))
                        $root.graft.raft.v1.FormationFormed.encode(message.formed, writer.uint32(/* id 11, wireType 2 =*/90).fork(), _depth + 1).ldelim();
                    if (message.abandoned != null && $Object.hasOwnProperty.call(message, "abandoned"))
                        $root.graft.raft.v1.FormationAbandoned.encode(message.abandoned, writer.uint32(/* id 12, wireType 2 =*/98).fork(), _depth + 1).ldelim();
                    if (message.joining != null && $Object.hasOwnProperty.call(message, "joining"))
                        $root.graft.raft.v1.FormationJoining.encode(message.joining, writer.uint32(/* id 13, wireType 2 =*/106).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationMessage message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationMessage
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationMessage & graft.raft.v1.FormationMessage.$Shape} FormationMessage
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationMessage.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationMessage();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.uint32())
                                    message.version = value;
                                else
                                    delete message.version;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.cluster = value;
                                else
                                    delete message.cluster;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.from = value;
                                else
                                    delete message.from;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.incarnation = value;
                                else
                                    delete message.incarnation;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.uint32())
                                    message.size = value;
                                else
                                    delete message.size;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.leaseMs = value;
                                else
                                    delete message.leaseMs;
                                continue;
                            }
                        case 8: {
                                if (wireType !== 2)
                                    break;
                                message.free = $root.graft.raft.v1.FormationFree.decode(reader, reader.size(), $undefined, _depth + 1, message.free);
                                message.body = "free";
                                continue;
                            }
                        case 9: {
                                if (wireType !== 2)
                                    break;
                                message.bound = $root.graft.raft.v1.FormationBound.decode(reader, reader.size(), $undefined, _depth + 1, message.bound);
                                message.body = "bound";
                                continue;
                            }
                        case 10: {
                                if (wireType !== 2)
                                    break;
                                message.proposing = $root.graft.raft.v1.FormationProposal.decode(reader, reader.size(), $undefined, _depth + 1, message.proposing);
                                message.body = "proposing";
                                continue;
                            }
                        case 11: {
                                if (wireType !== 2)
                                    break;
                                message.formed = $root.graft.raft.v1.FormationFormed.decode(reader, reader.size(), $undefined, _depth + 1, message.formed);
                                message.body = "formed";
                                continue;
                            }
                        case 12: {
                                if (wireType !== 2)
                                    break;
                                message.abandoned = $root.graft.raft.v1.FormationAbandoned.decode(reader, reader.size(), $undefined, _depth + 1, message.abandoned);
                                message.body = "abandoned";
                                continue;
                            }
                        case 13: {
                                if (wireType !== 2)
                                    break;
                                message.joining = $root.graft.raft.v1.FormationJoining.decode(reader, reader.size(), $undefined, _depth + 1, message.joining);
                                message.body = "joining";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationMessage;
            })();

            v1.FormationFree = (function() {

                /**
                 * Properties of a FormationFree.
                 * @typedef {Object} graft.raft.v1.FormationFree.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationFree.
                 * @memberof graft.raft.v1
                 * @interface IFormationFree
                 * @augments graft.raft.v1.FormationFree.$Properties
                 * @deprecated Use graft.raft.v1.FormationFree.$Properties instead.
                 */

                /**
                 * Shape of a FormationFree.
                 * @typedef {graft.raft.v1.FormationFree.$Properties} graft.raft.v1.FormationFree.$Shape
                 */

                /**
                 * Constructs a new FormationFree.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationFree.
                 * @constructor
                 * @param {graft.raft.v1.FormationFree.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationFree = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new FormationFree instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationFree
                 * @static
                 * @param {graft.raft.v1.FormationFree.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationFree} FormationFree instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationFree.$Shape): graft.raft.v1.FormationFree & graft.raft.v1.FormationFree.$Shape;
                 *   (properties?: graft.raft.v1.FormationFree.$Properties): graft.raft.v1.FormationFree;
                 * }}
                 */
                FormationFree.create = function(properties) {
                    return new FormationFree(properties);
                };

                /**
                 * Encodes the specified FormationFree message. Does not implicitly {@link graft.raft.v1.FormationFree.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationFree
                 * @static
                 * @param {graft.raft.v1.FormationFree.$Properties} message FormationFree message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationFree.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationFree message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationFree
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationFree & graft.raft.v1.FormationFree.$Shape} FormationFree
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationFree.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationFree();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationFree;
            })();

            v1.FormationJoining = (function() {

                /**
                 * Properties of a FormationJoining.
                 * @typedef {Object} graft.raft.v1.FormationJoining.$Properties
                 * @property {number|null} [changeIndex] FormationJoining changeIndex
                 * @property {number|null} [featureLevel] FormationJoining featureLevel
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationJoining.
                 * @memberof graft.raft.v1
                 * @interface IFormationJoining
                 * @augments graft.raft.v1.FormationJoining.$Properties
                 * @deprecated Use graft.raft.v1.FormationJoining.$Properties instead.
                 */

                /**
                 * Shape of a FormationJoining.
                 * @typedef {graft.raft.v1.FormationJoining.$Properties} graft.raft.v1.FormationJoining.$Shape
                 */

                /**
                 * Constructs a new FormationJoining.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationJoining.
                 * @constructor
                 * @param {graft.raft.v1.FormationJoining.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationJoining = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationJoining changeIndex.
                 * @member {number} changeIndex
                 * @memberof graft.raft.v1.FormationJoining
                 * @instance
                 */
                FormationJoining.prototype.changeIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * FormationJoining featureLevel.
                 * @member {number} featureLevel
                 * @memberof graft.raft.v1.FormationJoining
                 * @instance
                 */
                FormationJoining.prototype.featureLevel = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new FormationJoining instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationJoining
                 * @static
                 * @param {graft.raft.v1.FormationJoining.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationJoining} FormationJoining instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationJoining.$Shape): graft.raft.v1.FormationJoining & graft.raft.v1.FormationJoining.$Shape;
                 *   (properties?: graft.raft.v1.FormationJoining.$Properties): graft.raft.v1.FormationJoining;
                 * }}
                 */
                FormationJoining.create = function(properties) {
                    return new FormationJoining(properties);
                };

                /**
                 * Encodes the specified FormationJoining message. Does not implicitly {@link graft.raft.v1.FormationJoining.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationJoining
                 * @static
                 * @param {graft.raft.v1.FormationJoining.$Properties} message FormationJoining message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationJoining.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.changeIndex != null && $Object.hasOwnProperty.call(message, "changeIndex") && (typeof message.changeIndex === "object" ? message.changeIndex.low || message.changeIndex.high : message.changeIndex !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.changeIndex);
                    if (message.featureLevel != null && $Object.hasOwnProperty.call(message, "featureLevel") && (typeof message.featureLevel === "object" ? message.featureLevel.low || message.featureLevel.high : message.featureLevel !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.featureLevel);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationJoining message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationJoining
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationJoining & graft.raft.v1.FormationJoining.$Shape} FormationJoining
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationJoining.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationJoining();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.changeIndex = value;
                                else
                                    delete message.changeIndex;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.featureLevel = value;
                                else
                                    delete message.featureLevel;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationJoining;
            })();

            v1.FormationBound = (function() {

                /**
                 * Properties of a FormationBound.
                 * @typedef {Object} graft.raft.v1.FormationBound.$Properties
                 * @property {string|null} [clusterId] FormationBound clusterId
                 * @property {graft.raft.v1.Member.$Properties|null} [proposer] FormationBound proposer
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationBound.
                 * @memberof graft.raft.v1
                 * @interface IFormationBound
                 * @augments graft.raft.v1.FormationBound.$Properties
                 * @deprecated Use graft.raft.v1.FormationBound.$Properties instead.
                 */

                /**
                 * Shape of a FormationBound.
                 * @typedef {graft.raft.v1.FormationBound.$Properties} graft.raft.v1.FormationBound.$Shape
                 */

                /**
                 * Constructs a new FormationBound.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationBound.
                 * @constructor
                 * @param {graft.raft.v1.FormationBound.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationBound = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationBound clusterId.
                 * @member {string} clusterId
                 * @memberof graft.raft.v1.FormationBound
                 * @instance
                 */
                FormationBound.prototype.clusterId = "";

                /**
                 * FormationBound proposer.
                 * @member {graft.raft.v1.Member.$Properties|null|undefined} proposer
                 * @memberof graft.raft.v1.FormationBound
                 * @instance
                 */
                FormationBound.prototype.proposer = null;

                /**
                 * Creates a new FormationBound instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationBound
                 * @static
                 * @param {graft.raft.v1.FormationBound.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationBound} FormationBound instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationBound.$Shape): graft.raft.v1.FormationBound & graft.raft.v1.FormationBound.$Shape;
                 *   (properties?: graft.raft.v1.FormationBound.$Properties): graft.raft.v1.FormationBound;
                 * }}
                 */
                FormationBound.create = function(properties) {
                    return new FormationBound(properties);
                };

                /**
                 * Encodes the specified FormationBound message. Does not implicitly {@link graft.raft.v1.FormationBound.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationBound
                 * @static
                 * @param {graft.raft.v1.FormationBound.$Properties} message FormationBound message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationBound.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.clusterId);
                    if (message.proposer != null && $Object.hasOwnProperty.call(message, "proposer"))
                        $root.graft.raft.v1.Member.encode(message.proposer, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationBound message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationBound
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationBound & graft.raft.v1.FormationBound.$Shape} FormationBound
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationBound.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationBound();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.clusterId = value;
                                else
                                    delete message.clusterId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.proposer = $root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1, message.proposer);
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationBound;
            })();

            v1.FormationProposal = (function() {

                /**
                 * Properties of a FormationProposal.
                 * @typedef {Object} graft.raft.v1.FormationProposal.$Properties
                 * @property {string|null} [clusterId] FormationProposal clusterId
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [members] FormationProposal members
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationProposal.
                 * @memberof graft.raft.v1
                 * @interface IFormationProposal
                 * @augments graft.raft.v1.FormationProposal.$Properties
                 * @deprecated Use graft.raft.v1.FormationProposal.$Properties instead.
                 */

                /**
                 * Shape of a FormationProposal.
                 * @typedef {graft.raft.v1.FormationProposal.$Properties} graft.raft.v1.FormationProposal.$Shape
                 */

                /**
                 * Constructs a new FormationProposal.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationProposal.
                 * @constructor
                 * @param {graft.raft.v1.FormationProposal.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationProposal = function (properties) {
                    this.members = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationProposal clusterId.
                 * @member {string} clusterId
                 * @memberof graft.raft.v1.FormationProposal
                 * @instance
                 */
                FormationProposal.prototype.clusterId = "";

                /**
                 * FormationProposal members.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} members
                 * @memberof graft.raft.v1.FormationProposal
                 * @instance
                 */
                FormationProposal.prototype.members = $util.emptyArray;

                /**
                 * Creates a new FormationProposal instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationProposal
                 * @static
                 * @param {graft.raft.v1.FormationProposal.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationProposal} FormationProposal instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationProposal.$Shape): graft.raft.v1.FormationProposal & graft.raft.v1.FormationProposal.$Shape;
                 *   (properties?: graft.raft.v1.FormationProposal.$Properties): graft.raft.v1.FormationProposal;
                 * }}
                 */
                FormationProposal.create = function(properties) {
                    return new FormationProposal(properties);
                };

                /**
                 * Encodes the specified FormationProposal message. Does not implicitly {@link graft.raft.v1.FormationProposal.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationProposal
                 * @static
                 * @param {graft.raft.v1.FormationProposal.$Properties} message FormationProposal message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationProposal.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.clusterId);
                    if (message.members != null && message.members.length)
                        for (let i = 0; i < message.members.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.members[i], writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationProposal message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationProposal
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationProposal & graft.raft.v1.FormationProposal.$Shape} FormationProposal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationProposal.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationProposal();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.clusterId = value;
                                else
                                    delete message.clusterId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.members && message.members.length))
                                    message.members = [];
                                message.members.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationProposal;
            })();

            v1.FormationFormed = (function() {

                /**
                 * Properties of a FormationFormed.
                 * @typedef {Object} graft.raft.v1.FormationFormed.$Properties
                 * @property {string|null} [clusterId] FormationFormed clusterId
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [members] FormationFormed members
                 * @property {Array.<graft.raft.v1.Member.$Properties>|null} [learners] FormationFormed learners
                 * @property {boolean|null} [closed] FormationFormed closed
                 * @property {number|null} [changeIndex] FormationFormed changeIndex
                 * @property {boolean|null} [leaving] FormationFormed leaving
                 * @property {string|null} [mustStay] FormationFormed mustStay
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationFormed.
                 * @memberof graft.raft.v1
                 * @interface IFormationFormed
                 * @augments graft.raft.v1.FormationFormed.$Properties
                 * @deprecated Use graft.raft.v1.FormationFormed.$Properties instead.
                 */

                /**
                 * Shape of a FormationFormed.
                 * @typedef {graft.raft.v1.FormationFormed.$Properties} graft.raft.v1.FormationFormed.$Shape
                 */

                /**
                 * Constructs a new FormationFormed.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationFormed.
                 * @constructor
                 * @param {graft.raft.v1.FormationFormed.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationFormed = function (properties) {
                    this.members = [];
                    this.learners = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationFormed clusterId.
                 * @member {string} clusterId
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.clusterId = "";

                /**
                 * FormationFormed members.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} members
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.members = $util.emptyArray;

                /**
                 * FormationFormed learners.
                 * @member {Array.<graft.raft.v1.Member.$Properties>} learners
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.learners = $util.emptyArray;

                /**
                 * FormationFormed closed.
                 * @member {boolean} closed
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.closed = false;

                /**
                 * FormationFormed changeIndex.
                 * @member {number} changeIndex
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.changeIndex = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * FormationFormed leaving.
                 * @member {boolean} leaving
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.leaving = false;

                /**
                 * FormationFormed mustStay.
                 * @member {string} mustStay
                 * @memberof graft.raft.v1.FormationFormed
                 * @instance
                 */
                FormationFormed.prototype.mustStay = "";

                /**
                 * Creates a new FormationFormed instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationFormed
                 * @static
                 * @param {graft.raft.v1.FormationFormed.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationFormed} FormationFormed instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationFormed.$Shape): graft.raft.v1.FormationFormed & graft.raft.v1.FormationFormed.$Shape;
                 *   (properties?: graft.raft.v1.FormationFormed.$Properties): graft.raft.v1.FormationFormed;
                 * }}
                 */
                FormationFormed.create = function(properties) {
                    return new FormationFormed(properties);
                };

                /**
                 * Encodes the specified FormationFormed message. Does not implicitly {@link graft.raft.v1.FormationFormed.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationFormed
                 * @static
                 * @param {graft.raft.v1.FormationFormed.$Properties} message FormationFormed message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationFormed.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.clusterId);
                    if (message.members != null && message.members.length)
                        for (let i = 0; i < message.members.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.members[i], writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.learners != null && message.learners.length)
                        for (let i = 0; i < message.learners.length; ++i)
                            $root.graft.raft.v1.Member.encode(message.learners[i], writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.closed != null && $Object.hasOwnProperty.call(message, "closed") && message.closed !== false)
                        writer.uint32(/* id 4, wireType 0 =*/32).bool(message.closed);
                    if (message.changeIndex != null && $Object.hasOwnProperty.call(message, "changeIndex") && (typeof message.changeIndex === "object" ? message.changeIndex.low || message.changeIndex.high : message.changeIndex !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.changeIndex);
                    if (message.leaving != null && $Object.hasOwnProperty.call(message, "leaving") && message.leaving !== false)
                        writer.uint32(/* id 6, wireType 0 =*/48).bool(message.leaving);
                    if (message.mustStay != null && $Object.hasOwnProperty.call(message, "mustStay") && message.mustStay !== "")
                        writer.uint32(/* id 7, wireType 2 =*/58).string(message.mustStay);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationFormed message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationFormed
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationFormed & graft.raft.v1.FormationFormed.$Shape} FormationFormed
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationFormed.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationFormed();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.clusterId = value;
                                else
                                    delete message.clusterId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.members && message.members.length))
                                    message.members = [];
                                message.members.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.learners && message.learners.length))
                                    message.learners = [];
                                message.learners.push($root.graft.raft.v1.Member.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.closed = value;
                                else
                                    delete message.closed;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.changeIndex = value;
                                else
                                    delete message.changeIndex;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.leaving = value;
                                else
                                    delete message.leaving;
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.mustStay = value;
                                else
                                    delete message.mustStay;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationFormed;
            })();

            v1.FormationAbandoned = (function() {

                /**
                 * Properties of a FormationAbandoned.
                 * @typedef {Object} graft.raft.v1.FormationAbandoned.$Properties
                 * @property {string|null} [clusterId] FormationAbandoned clusterId
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a FormationAbandoned.
                 * @memberof graft.raft.v1
                 * @interface IFormationAbandoned
                 * @augments graft.raft.v1.FormationAbandoned.$Properties
                 * @deprecated Use graft.raft.v1.FormationAbandoned.$Properties instead.
                 */

                /**
                 * Shape of a FormationAbandoned.
                 * @typedef {graft.raft.v1.FormationAbandoned.$Properties} graft.raft.v1.FormationAbandoned.$Shape
                 */

                /**
                 * Constructs a new FormationAbandoned.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a FormationAbandoned.
                 * @constructor
                 * @param {graft.raft.v1.FormationAbandoned.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const FormationAbandoned = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * FormationAbandoned clusterId.
                 * @member {string} clusterId
                 * @memberof graft.raft.v1.FormationAbandoned
                 * @instance
                 */
                FormationAbandoned.prototype.clusterId = "";

                /**
                 * Creates a new FormationAbandoned instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.FormationAbandoned
                 * @static
                 * @param {graft.raft.v1.FormationAbandoned.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.FormationAbandoned} FormationAbandoned instance
                 * @type {{
                 *   (properties: graft.raft.v1.FormationAbandoned.$Shape): graft.raft.v1.FormationAbandoned & graft.raft.v1.FormationAbandoned.$Shape;
                 *   (properties?: graft.raft.v1.FormationAbandoned.$Properties): graft.raft.v1.FormationAbandoned;
                 * }}
                 */
                FormationAbandoned.create = function(properties) {
                    return new FormationAbandoned(properties);
                };

                /**
                 * Encodes the specified FormationAbandoned message. Does not implicitly {@link graft.raft.v1.FormationAbandoned.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.FormationAbandoned
                 * @static
                 * @param {graft.raft.v1.FormationAbandoned.$Properties} message FormationAbandoned message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                FormationAbandoned.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.clusterId);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a FormationAbandoned message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.FormationAbandoned
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.FormationAbandoned & graft.raft.v1.FormationAbandoned.$Shape} FormationAbandoned
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                FormationAbandoned.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.FormationAbandoned();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.clusterId = value;
                                else
                                    delete message.clusterId;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return FormationAbandoned;
            })();

            v1.ClientRequest = (function() {

                /**
                 * Properties of a ClientRequest.
                 * @typedef {Object} graft.raft.v1.ClientRequest.$Properties
                 * @property {graft.raft.v1.Register.$Properties|null} [register] ClientRequest register
                 * @property {graft.raft.v1.Propose.$Properties|null} [propose] ClientRequest propose
                 * @property {graft.raft.v1.Read.$Properties|null} [read] ClientRequest read
                 * @property {graft.raft.v1.Batch.$Properties|null} [batch] ClientRequest batch
                 * @property {graft.raft.v1.Submit.$Properties|null} [submit] ClientRequest submit
                 * @property {graft.raft.v1.StoreRead.$Properties|null} [storeRead] ClientRequest storeRead
                 * @property {graft.raft.v1.SubmitExtended.$Properties|null} [submitExtended] ClientRequest submitExtended
                 * @property {"register"|"propose"|"read"|"batch"|"submit"|"storeRead"|"submitExtended"} [body] ClientRequest body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ClientRequest.
                 * @memberof graft.raft.v1
                 * @interface IClientRequest
                 * @augments graft.raft.v1.ClientRequest.$Properties
                 * @deprecated Use graft.raft.v1.ClientRequest.$Properties instead.
                 */

                /**
                 * Narrowed shape of a ClientRequest.
                 * @typedef {{
                 *   register?: graft.raft.v1.Register.$Shape|null;
                 *   propose?: graft.raft.v1.Propose.$Shape|null;
                 *   read?: graft.raft.v1.Read.$Shape|null;
                 *   batch?: graft.raft.v1.Batch.$Shape|null;
                 *   submit?: graft.raft.v1.Submit.$Shape|null;
                 *   storeRead?: graft.raft.v1.StoreRead.$Shape|null;
                 *   submitExtended?: graft.raft.v1.SubmitExtended.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "register"; register: graft.raft.v1.Register.$Shape; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "propose"; register?: null; propose: graft.raft.v1.Propose.$Shape; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "read"; register?: null; propose?: null; read: graft.raft.v1.Read.$Shape; batch?: null; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "batch"; register?: null; propose?: null; read?: null; batch: graft.raft.v1.Batch.$Shape; submit?: null; storeRead?: null; submitExtended?: null }|{ body?: "submit"; register?: null; propose?: null; read?: null; batch?: null; submit: graft.raft.v1.Submit.$Shape; storeRead?: null; submitExtended?: null }|{ body?: "storeRead"; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead: graft.raft.v1.StoreRead.$Shape; submitExtended?: null }|{ body?: "submitExtended"; register?: null; propose?: null; read?: null; batch?: null; submit?: null; storeRead?: null; submitExtended: graft.raft.v1.SubmitExtended.$Shape })
                 * )} graft.raft.v1.ClientRequest.$Shape
                 */

                /**
                 * Constructs a new ClientRequest.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a ClientRequest.
                 * @constructor
                 * @param {graft.raft.v1.ClientRequest.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ClientRequest = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ClientRequest register.
                 * @member {graft.raft.v1.Register.$Properties|null|undefined} register
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.register = null;

                /**
                 * ClientRequest propose.
                 * @member {graft.raft.v1.Propose.$Properties|null|undefined} propose
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.propose = null;

                /**
                 * ClientRequest read.
                 * @member {graft.raft.v1.Read.$Properties|null|undefined} read
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.read = null;

                /**
                 * ClientRequest batch.
                 * @member {graft.raft.v1.Batch.$Properties|null|undefined} batch
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.batch = null;

                /**
                 * ClientRequest submit.
                 * @member {graft.raft.v1.Submit.$Properties|null|undefined} submit
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.submit = null;

                /**
                 * ClientRequest storeRead.
                 * @member {graft.raft.v1.StoreRead.$Properties|null|undefined} storeRead
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.storeRead = null;

                /**
                 * ClientRequest submitExtended.
                 * @member {graft.raft.v1.SubmitExtended.$Properties|null|undefined} submitExtended
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                ClientRequest.prototype.submitExtended = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * ClientRequest body.
                 * @member {"register"|"propose"|"read"|"batch"|"submit"|"storeRead"|"submitExtended"|undefined} body
                 * @memberof graft.raft.v1.ClientRequest
                 * @instance
                 */
                $Object.defineProperty(ClientRequest.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["register", "propose", "read", "batch", "submit", "storeRead", "submitExtended"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new ClientRequest instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.ClientRequest
                 * @static
                 * @param {graft.raft.v1.ClientRequest.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.ClientRequest} ClientRequest instance
                 * @type {{
                 *   (properties: graft.raft.v1.ClientRequest.$Shape): graft.raft.v1.ClientRequest & graft.raft.v1.ClientRequest.$Shape;
                 *   (properties?: graft.raft.v1.ClientRequest.$Properties): graft.raft.v1.ClientRequest;
                 * }}
                 */
                ClientRequest.create = function(properties) {
                    return new ClientRequest(properties);
                };

                /**
                 * Encodes the specified ClientRequest message. Does not implicitly {@link graft.raft.v1.ClientRequest.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.ClientRequest
                 * @static
                 * @param {graft.raft.v1.ClientRequest.$Properties} message ClientRequest message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ClientRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.register != null && $Object.hasOwnProperty.call(message, "register"))
                        $root.graft.raft.v1.Register.encode(message.register, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.propose != null && $Object.hasOwnProperty.call(message, "propose"))
                        $root.graft.raft.v1.Propose.encode(message.propose, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.read != null && $Object.hasOwnProperty.call(message, "read"))
                        $root.graft.raft.v1.Read.encode(message.read, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.batch != null && $Object.hasOwnProperty.call(message, "batch"))
                        $root.graft.raft.v1.Batch.encode(message.batch, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.submit != null && $Object.hasOwnProperty.call(message, "submit"))
                        $root.graft.raft.v1.Submit.encode(message.submit, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.storeRead != null && $Object.hasOwnProperty.call(message, "storeRead"))
                        $root.graft.raft.v1.StoreRead.encode(message.storeRead, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.submitExtended != null && $Object.hasOwnProperty.call(message, "submitExtended"))
                        $root.graft.raft.v1.SubmitExtended.encode(message.submitExtended, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ClientRequest message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.ClientRequest
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ClientRequest & graft.raft.v1.ClientRequest.$Shape} ClientRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ClientRequest.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.ClientRequest();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.register = $root.graft.raft.v1.Register.decode(reader, reader.size(), $undefined, _depth + 1, message.register);
                                message.body = "register";
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.propose = $root.graft.raft.v1.Propose.decode(reader, reader.size(), $undefined, _depth + 1, message.propose);
                                message.body = "propose";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.read = $root.graft.raft.v1.Read.decode(reader, reader.size(), $undefined, _depth + 1, message.read);
                                message.body = "read";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.batch = $root.graft.raft.v1.Batch.decode(reader, reader.size(), $undefined, _depth + 1, message.batch);
                                message.body = "batch";
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.submit = $root.graft.raft.v1.Submit.decode(reader, reader.size(), $undefined, _depth + 1, message.submit);
                                message.body = "submit";
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.storeRead = $root.graft.raft.v1.StoreRead.decode(reader, reader.size(), $undefined, _depth + 1, message.storeRead);
                                message.body = "storeRead";
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.submitExtended = $root.graft.raft.v1.SubmitExtended.decode(reader, reader.size(), $undefined, _depth + 1, message.submitExtended);
                                message.body = "submitExtended";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ClientRequest;
            })();

            v1.Batch = (function() {

                /**
                 * Properties of a Batch.
                 * @typedef {Object} graft.raft.v1.Batch.$Properties
                 * @property {Array.<Uint8Array>|null} [requests] Batch requests
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Batch.
                 * @memberof graft.raft.v1
                 * @interface IBatch
                 * @augments graft.raft.v1.Batch.$Properties
                 * @deprecated Use graft.raft.v1.Batch.$Properties instead.
                 */

                /**
                 * Shape of a Batch.
                 * @typedef {graft.raft.v1.Batch.$Properties} graft.raft.v1.Batch.$Shape
                 */

                /**
                 * Constructs a new Batch.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Batch.
                 * @constructor
                 * @param {graft.raft.v1.Batch.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Batch = function (properties) {
                    this.requests = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Batch requests.
                 * @member {Array.<Uint8Array>} requests
                 * @memberof graft.raft.v1.Batch
                 * @instance
                 */
                Batch.prototype.requests = $util.emptyArray;

                /**
                 * Creates a new Batch instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Batch
                 * @static
                 * @param {graft.raft.v1.Batch.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Batch} Batch instance
                 * @type {{
                 *   (properties: graft.raft.v1.Batch.$Shape): graft.raft.v1.Batch & graft.raft.v1.Batch.$Shape;
                 *   (properties?: graft.raft.v1.Batch.$Properties): graft.raft.v1.Batch;
                 * }}
                 */
                Batch.create = function(properties) {
                    return new Batch(properties);
                };

                /**
                 * Encodes the specified Batch message. Does not implicitly {@link graft.raft.v1.Batch.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Batch
                 * @static
                 * @param {graft.raft.v1.Batch.$Properties} message Batch message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Batch.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.requests != null && message.requests.length)
                        for (let i = 0; i < message.requests.length; ++i)
                            writer.uint32(/* id 1, wireType 2 =*/10).bytes(message.requests[i]);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Batch message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Batch
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Batch & graft.raft.v1.Batch.$Shape} Batch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Batch.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Batch();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.requests && message.requests.length))
                                    message.requests = [];
                                message.requests.push(reader.bytes());
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Batch;
            })();

            v1.Register = (function() {

                /**
                 * Properties of a Register.
                 * @typedef {Object} graft.raft.v1.Register.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Register.
                 * @memberof graft.raft.v1
                 * @interface IRegister
                 * @augments graft.raft.v1.Register.$Properties
                 * @deprecated Use graft.raft.v1.Register.$Properties instead.
                 */

                /**
                 * Shape of a Register.
                 * @typedef {graft.raft.v1.Register.$Properties} graft.raft.v1.Register.$Shape
                 */

                /**
                 * Constructs a new Register.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Register.
                 * @constructor
                 * @param {graft.raft.v1.Register.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Register = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new Register instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Register
                 * @static
                 * @param {graft.raft.v1.Register.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Register} Register instance
                 * @type {{
                 *   (properties: graft.raft.v1.Register.$Shape): graft.raft.v1.Register & graft.raft.v1.Register.$Shape;
                 *   (properties?: graft.raft.v1.Register.$Properties): graft.raft.v1.Register;
                 * }}
                 */
                Register.create = function(properties) {
                    return new Register(properties);
                };

                /**
                 * Encodes the specified Register message. Does not implicitly {@link graft.raft.v1.Register.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Register
                 * @static
                 * @param {graft.raft.v1.Register.$Properties} message Register message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Register.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Register message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Register
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Register & graft.raft.v1.Register.$Shape} Register
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Register.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Register();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Register;
            })();

            v1.Propose = (function() {

                /**
                 * Properties of a Propose.
                 * @typedef {Object} graft.raft.v1.Propose.$Properties
                 * @property {number|null} [clientId] Propose clientId
                 * @property {number|null} [sequence] Propose sequence
                 * @property {Uint8Array|null} [command] Propose command
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Propose.
                 * @memberof graft.raft.v1
                 * @interface IPropose
                 * @augments graft.raft.v1.Propose.$Properties
                 * @deprecated Use graft.raft.v1.Propose.$Properties instead.
                 */

                /**
                 * Shape of a Propose.
                 * @typedef {graft.raft.v1.Propose.$Properties} graft.raft.v1.Propose.$Shape
                 */

                /**
                 * Constructs a new Propose.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Propose.
                 * @constructor
                 * @param {graft.raft.v1.Propose.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Propose = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Propose clientId.
                 * @member {number} clientId
                 * @memberof graft.raft.v1.Propose
                 * @instance
                 */
                Propose.prototype.clientId = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Propose sequence.
                 * @member {number} sequence
                 * @memberof graft.raft.v1.Propose
                 * @instance
                 */
                Propose.prototype.sequence = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Propose command.
                 * @member {Uint8Array} command
                 * @memberof graft.raft.v1.Propose
                 * @instance
                 */
                Propose.prototype.command = $util.newBuffer([]);

                /**
                 * Creates a new Propose instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Propose
                 * @static
                 * @param {graft.raft.v1.Propose.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Propose} Propose instance
                 * @type {{
                 *   (properties: graft.raft.v1.Propose.$Shape): graft.raft.v1.Propose & graft.raft.v1.Propose.$Shape;
                 *   (properties?: graft.raft.v1.Propose.$Properties): graft.raft.v1.Propose;
                 * }}
                 */
                Propose.create = function(properties) {
                    return new Propose(properties);
                };

                /**
                 * Encodes the specified Propose message. Does not implicitly {@link graft.raft.v1.Propose.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Propose
                 * @static
                 * @param {graft.raft.v1.Propose.$Properties} message Propose message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Propose.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.sequence);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Propose message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Propose
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Propose & graft.raft.v1.Propose.$Shape} Propose
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Propose.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Propose();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.clientId = value;
                                else
                                    delete message.clientId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.sequence = value;
                                else
                                    delete message.sequence;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.command = value;
                                else
                                    delete message.command;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Propose;
            })();

            v1.Submit = (function() {

                /**
                 * Properties of a Submit.
                 * @typedef {Object} graft.raft.v1.Submit.$Properties
                 * @property {number|null} [clientId] Submit clientId
                 * @property {number|null} [sequence] Submit sequence
                 * @property {number|null} [floor] Submit floor
                 * @property {boolean|null} [store] Submit store
                 * @property {Uint8Array|null} [command] Submit command
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Submit.
                 * @memberof graft.raft.v1
                 * @interface ISubmit
                 * @augments graft.raft.v1.Submit.$Properties
                 * @deprecated Use graft.raft.v1.Submit.$Properties instead.
                 */

                /**
                 * Shape of a Submit.
                 * @typedef {graft.raft.v1.Submit.$Properties} graft.raft.v1.Submit.$Shape
                 */

                /**
                 * Constructs a new Submit.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Submit.
                 * @constructor
                 * @param {graft.raft.v1.Submit.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Submit = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Submit clientId.
                 * @member {number} clientId
                 * @memberof graft.raft.v1.Submit
                 * @instance
                 */
                Submit.prototype.clientId = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Submit sequence.
                 * @member {number} sequence
                 * @memberof graft.raft.v1.Submit
                 * @instance
                 */
                Submit.prototype.sequence = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Submit floor.
                 * @member {number} floor
                 * @memberof graft.raft.v1.Submit
                 * @instance
                 */
                Submit.prototype.floor = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Submit store.
                 * @member {boolean} store
                 * @memberof graft.raft.v1.Submit
                 * @instance
                 */
                Submit.prototype.store = false;

                /**
                 * Submit command.
                 * @member {Uint8Array} command
                 * @memberof graft.raft.v1.Submit
                 * @instance
                 */
                Submit.prototype.command = $util.newBuffer([]);

                /**
                 * Creates a new Submit instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Submit
                 * @static
                 * @param {graft.raft.v1.Submit.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Submit} Submit instance
                 * @type {{
                 *   (properties: graft.raft.v1.Submit.$Shape): graft.raft.v1.Submit & graft.raft.v1.Submit.$Shape;
                 *   (properties?: graft.raft.v1.Submit.$Properties): graft.raft.v1.Submit;
                 * }}
                 */
                Submit.create = function(properties) {
                    return new Submit(properties);
                };

                /**
                 * Encodes the specified Submit message. Does not implicitly {@link graft.raft.v1.Submit.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Submit
                 * @static
                 * @param {graft.raft.v1.Submit.$Properties} message Submit message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Submit.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.sequence);
                    if (message.floor != null && $Object.hasOwnProperty.call(message, "floor") && (typeof message.floor === "object" ? message.floor.low || message.floor.high : message.floor !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.floor);
                    if (message.store != null && $Object.hasOwnProperty.call(message, "store") && message.store !== false)
                        writer.uint32(/* id 4, wireType 0 =*/32).bool(message.store);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(/* id 5, wireType 2 =*/42).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Submit message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Submit
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Submit & graft.raft.v1.Submit.$Shape} Submit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Submit.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Submit();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.clientId = value;
                                else
                                    delete message.clientId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.sequence = value;
                                else
                                    delete message.sequence;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.floor = value;
                                else
                                    delete message.floor;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.store = value;
                                else
                                    delete message.store;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.command = value;
                                else
                                    delete message.command;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Submit;
            })();

            v1.SubmitExtended = (function() {

                /**
                 * Properties of a SubmitExtended.
                 * @typedef {Object} graft.raft.v1.SubmitExtended.$Properties
                 * @property {number|null} [clientId] SubmitExtended clientId
                 * @property {number|null} [sequence] SubmitExtended sequence
                 * @property {number|null} [floor] SubmitExtended floor
                 * @property {Uint8Array|null} [command] SubmitExtended command
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a SubmitExtended.
                 * @memberof graft.raft.v1
                 * @interface ISubmitExtended
                 * @augments graft.raft.v1.SubmitExtended.$Properties
                 * @deprecated Use graft.raft.v1.SubmitExtended.$Properties instead.
                 */

                /**
                 * Shape of a SubmitExtended.
                 * @typedef {graft.raft.v1.SubmitExtended.$Properties} graft.raft.v1.SubmitExtended.$Shape
                 */

                /**
                 * Constructs a new SubmitExtended.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a SubmitExtended.
                 * @constructor
                 * @param {graft.raft.v1.SubmitExtended.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const SubmitExtended = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * SubmitExtended clientId.
                 * @member {number} clientId
                 * @memberof graft.raft.v1.SubmitExtended
                 * @instance
                 */
                SubmitExtended.prototype.clientId = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SubmitExtended sequence.
                 * @member {number} sequence
                 * @memberof graft.raft.v1.SubmitExtended
                 * @instance
                 */
                SubmitExtended.prototype.sequence = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SubmitExtended floor.
                 * @member {number} floor
                 * @memberof graft.raft.v1.SubmitExtended
                 * @instance
                 */
                SubmitExtended.prototype.floor = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SubmitExtended command.
                 * @member {Uint8Array} command
                 * @memberof graft.raft.v1.SubmitExtended
                 * @instance
                 */
                SubmitExtended.prototype.command = $util.newBuffer([]);

                /**
                 * Creates a new SubmitExtended instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.SubmitExtended
                 * @static
                 * @param {graft.raft.v1.SubmitExtended.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.SubmitExtended} SubmitExtended instance
                 * @type {{
                 *   (properties: graft.raft.v1.SubmitExtended.$Shape): graft.raft.v1.SubmitExtended & graft.raft.v1.SubmitExtended.$Shape;
                 *   (properties?: graft.raft.v1.SubmitExtended.$Properties): graft.raft.v1.SubmitExtended;
                 * }}
                 */
                SubmitExtended.create = function(properties) {
                    return new SubmitExtended(properties);
                };

                /**
                 * Encodes the specified SubmitExtended message. Does not implicitly {@link graft.raft.v1.SubmitExtended.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.SubmitExtended
                 * @static
                 * @param {graft.raft.v1.SubmitExtended.$Properties} message SubmitExtended message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                SubmitExtended.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.sequence);
                    if (message.floor != null && $Object.hasOwnProperty.call(message, "floor") && (typeof message.floor === "object" ? message.floor.low || message.floor.high : message.floor !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.floor);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(/* id 5, wireType 2 =*/42).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a SubmitExtended message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.SubmitExtended
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.SubmitExtended & graft.raft.v1.SubmitExtended.$Shape} SubmitExtended
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                SubmitExtended.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.SubmitExtended();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.clientId = value;
                                else
                                    delete message.clientId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.sequence = value;
                                else
                                    delete message.sequence;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.floor = value;
                                else
                                    delete message.floor;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.command = value;
                                else
                                    delete message.command;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return SubmitExtended;
            })();

            v1.StoreRead = (function() {

                /**
                 * Properties of a StoreRead.
                 * @typedef {Object} graft.raft.v1.StoreRead.$Properties
                 * @property {boolean|null} [stale] StoreRead stale
                 * @property {Uint8Array|null} [query] StoreRead query
                 * @property {number|null} [waitMs] StoreRead waitMs
                 * @property {number|null} [resultBytesMax] StoreRead resultBytesMax
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a StoreRead.
                 * @memberof graft.raft.v1
                 * @interface IStoreRead
                 * @augments graft.raft.v1.StoreRead.$Properties
                 * @deprecated Use graft.raft.v1.StoreRead.$Properties instead.
                 */

                /**
                 * Shape of a StoreRead.
                 * @typedef {graft.raft.v1.StoreRead.$Properties} graft.raft.v1.StoreRead.$Shape
                 */

                /**
                 * Constructs a new StoreRead.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a StoreRead.
                 * @constructor
                 * @param {graft.raft.v1.StoreRead.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const StoreRead = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * StoreRead stale.
                 * @member {boolean} stale
                 * @memberof graft.raft.v1.StoreRead
                 * @instance
                 */
                StoreRead.prototype.stale = false;

                /**
                 * StoreRead query.
                 * @member {Uint8Array} query
                 * @memberof graft.raft.v1.StoreRead
                 * @instance
                 */
                StoreRead.prototype.query = $util.newBuffer([]);

                /**
                 * StoreRead waitMs.
                 * @member {number} waitMs
                 * @memberof graft.raft.v1.StoreRead
                 * @instance
                 */
                StoreRead.prototype.waitMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * StoreRead resultBytesMax.
                 * @member {number} resultBytesMax
                 * @memberof graft.raft.v1.StoreRead
                 * @instance
                 */
                StoreRead.prototype.resultBytesMax = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new StoreRead instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.StoreRead
                 * @static
                 * @param {graft.raft.v1.StoreRead.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.StoreRead} StoreRead instance
                 * @type {{
                 *   (properties: graft.raft.v1.StoreRead.$Shape): graft.raft.v1.StoreRead & graft.raft.v1.StoreRead.$Shape;
                 *   (properties?: graft.raft.v1.StoreRead.$Properties): graft.raft.v1.StoreRead;
                 * }}
                 */
                StoreRead.create = function(properties) {
                    return new StoreRead(properties);
                };

                /**
                 * Encodes the specified StoreRead message. Does not implicitly {@link graft.raft.v1.StoreRead.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.StoreRead
                 * @static
                 * @param {graft.raft.v1.StoreRead.$Properties} message StoreRead message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                StoreRead.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.stale != null && $Object.hasOwnProperty.call(message, "stale") && message.stale !== false)
                        writer.uint32(/* id 1, wireType 0 =*/8).bool(message.stale);
                    if (message.query != null && $Object.hasOwnProperty.call(message, "query") && message.query.length)
                        writer.uint32(/* id 2, wireType 2 =*/18).bytes(message.query);
                    if (message.waitMs != null && $Object.hasOwnProperty.call(message, "waitMs") && (typeof message.waitMs === "object" ? message.waitMs.low || message.waitMs.high : message.waitMs !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.waitMs);
                    if (message.resultBytesMax != null && $Object.hasOwnProperty.call(message, "resultBytesMax") && (typeof message.resultBytesMax === "object" ? message.resultBytesMax.low || message.resultBytesMax.high : message.resultBytesMax !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.resultBytesMax);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a StoreRead message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.StoreRead
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.StoreRead & graft.raft.v1.StoreRead.$Shape} StoreRead
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                StoreRead.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.StoreRead();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.stale = value;
                                else
                                    delete message.stale;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.query = value;
                                else
                                    delete message.query;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.waitMs = value;
                                else
                                    delete message.waitMs;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.resultBytesMax = value;
                                else
                                    delete message.resultBytesMax;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return StoreRead;
            })();

            v1.Read = (function() {

                /**
                 * Properties of a Read.
                 * @typedef {Object} graft.raft.v1.Read.$Properties
                 * @property {boolean|null} [stale] Read stale
                 * @property {Uint8Array|null} [query] Read query
                 * @property {number|null} [resultBytesMax] Read resultBytesMax
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Read.
                 * @memberof graft.raft.v1
                 * @interface IRead
                 * @augments graft.raft.v1.Read.$Properties
                 * @deprecated Use graft.raft.v1.Read.$Properties instead.
                 */

                /**
                 * Shape of a Read.
                 * @typedef {graft.raft.v1.Read.$Properties} graft.raft.v1.Read.$Shape
                 */

                /**
                 * Constructs a new Read.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Read.
                 * @constructor
                 * @param {graft.raft.v1.Read.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Read = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Read stale.
                 * @member {boolean} stale
                 * @memberof graft.raft.v1.Read
                 * @instance
                 */
                Read.prototype.stale = false;

                /**
                 * Read query.
                 * @member {Uint8Array} query
                 * @memberof graft.raft.v1.Read
                 * @instance
                 */
                Read.prototype.query = $util.newBuffer([]);

                /**
                 * Read resultBytesMax.
                 * @member {number} resultBytesMax
                 * @memberof graft.raft.v1.Read
                 * @instance
                 */
                Read.prototype.resultBytesMax = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Read instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Read
                 * @static
                 * @param {graft.raft.v1.Read.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Read} Read instance
                 * @type {{
                 *   (properties: graft.raft.v1.Read.$Shape): graft.raft.v1.Read & graft.raft.v1.Read.$Shape;
                 *   (properties?: graft.raft.v1.Read.$Properties): graft.raft.v1.Read;
                 * }}
                 */
                Read.create = function(properties) {
                    return new Read(properties);
                };

                /**
                 * Encodes the specified Read message. Does not implicitly {@link graft.raft.v1.Read.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Read
                 * @static
                 * @param {graft.raft.v1.Read.$Properties} message Read message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Read.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.stale != null && $Object.hasOwnProperty.call(message, "stale") && message.stale !== false)
                        writer.uint32(/* id 1, wireType 0 =*/8).bool(message.stale);
                    if (message.query != null && $Object.hasOwnProperty.call(message, "query") && message.query.length)
                        writer.uint32(/* id 2, wireType 2 =*/18).bytes(message.query);
                    if (message.resultBytesMax != null && $Object.hasOwnProperty.call(message, "resultBytesMax") && (typeof message.resultBytesMax === "object" ? message.resultBytesMax.low || message.resultBytesMax.high : message.resultBytesMax !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.resultBytesMax);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Read message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Read
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Read & graft.raft.v1.Read.$Shape} Read
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Read.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Read();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.stale = value;
                                else
                                    delete message.stale;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.query = value;
                                else
                                    delete message.query;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.resultBytesMax = value;
                                else
                                    delete message.resultBytesMax;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Read;
            })();

            v1.ClientResponse = (function() {

                /**
                 * Properties of a ClientResponse.
                 * @typedef {Object} graft.raft.v1.ClientResponse.$Properties
                 * @property {graft.raft.v1.Done.$Properties|null} [done] ClientResponse done
                 * @property {graft.raft.v1.Failure.$Properties|null} [failure] ClientResponse failure
                 * @property {graft.raft.v1.Answers.$Properties|null} [answers] ClientResponse answers
                 * @property {"done"|"failure"|"answers"} [body] ClientResponse body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ClientResponse.
                 * @memberof graft.raft.v1
                 * @interface IClientResponse
                 * @augments graft.raft.v1.ClientResponse.$Properties
                 * @deprecated Use graft.raft.v1.ClientResponse.$Properties instead.
                 */

                /**
                 * Narrowed shape of a ClientResponse.
                 * @typedef {{
                 *   done?: graft.raft.v1.Done.$Shape|null;
                 *   failure?: graft.raft.v1.Failure.$Shape|null;
                 *   answers?: graft.raft.v1.Answers.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; done?: null; failure?: null; answers?: null }|{ body?: "done"; done: graft.raft.v1.Done.$Shape; failure?: null; answers?: null }|{ body?: "failure"; done?: null; failure: graft.raft.v1.Failure.$Shape; answers?: null }|{ body?: "answers"; done?: null; failure?: null; answers: graft.raft.v1.Answers.$Shape })
                 * )} graft.raft.v1.ClientResponse.$Shape
                 */

                /**
                 * Constructs a new ClientResponse.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a ClientResponse.
                 * @constructor
                 * @param {graft.raft.v1.ClientResponse.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ClientResponse = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ClientResponse done.
                 * @member {graft.raft.v1.Done.$Properties|null|undefined} done
                 * @memberof graft.raft.v1.ClientResponse
                 * @instance
                 */
                ClientResponse.prototype.done = null;

                /**
                 * ClientResponse failure.
                 * @member {graft.raft.v1.Failure.$Properties|null|undefined} failure
                 * @memberof graft.raft.v1.ClientResponse
                 * @instance
                 */
                ClientResponse.prototype.failure = null;

                /**
                 * ClientResponse answers.
                 * @member {graft.raft.v1.Answers.$Properties|null|undefined} answers
                 * @memberof graft.raft.v1.ClientResponse
                 * @instance
                 */
                ClientResponse.prototype.answers = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * ClientResponse body.
                 * @member {"done"|"failure"|"answers"|undefined} body
                 * @memberof graft.raft.v1.ClientResponse
                 * @instance
                 */
                $Object.defineProperty(ClientResponse.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["done", "failure", "answers"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new ClientResponse instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.ClientResponse
                 * @static
                 * @param {graft.raft.v1.ClientResponse.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.ClientResponse} ClientResponse instance
                 * @type {{
                 *   (properties: graft.raft.v1.ClientResponse.$Shape): graft.raft.v1.ClientResponse & graft.raft.v1.ClientResponse.$Shape;
                 *   (properties?: graft.raft.v1.ClientResponse.$Properties): graft.raft.v1.ClientResponse;
                 * }}
                 */
                ClientResponse.create = function(properties) {
                    return new ClientResponse(properties);
                };

                /**
                 * Encodes the specified ClientResponse message. Does not implicitly {@link graft.raft.v1.ClientResponse.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.ClientResponse
                 * @static
                 * @param {graft.raft.v1.ClientResponse.$Properties} message ClientResponse message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ClientResponse.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.done != null && $Object.hasOwnProperty.call(message, "done"))
                        $root.graft.raft.v1.Done.encode(message.done, writer.uint32(/* id 8, wireType 2 =*/66).fork(), _depth + 1).ldelim();
                    if (message.failure != null && $Object.hasOwnProperty.call(message, "failure"))
                        $root.graft.raft.v1.Failure.encode(message.failure, writer.uint32(/* id 9, wireType 2 =*/74).fork(), _depth + 1).ldelim();
                    if (message.answers != null && $Object.hasOwnProperty.call(message, "answers"))
                        $root.graft.raft.v1.Answers.encode(message.answers, writer.uint32(/* id 10, wireType 2 =*/82).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ClientResponse message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.ClientResponse
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.ClientResponse & graft.raft.v1.ClientResponse.$Shape} ClientResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ClientResponse.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.ClientResponse();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 8: {
                                if (wireType !== 2)
                                    break;
                                message.done = $root.graft.raft.v1.Done.decode(reader, reader.size(), $undefined, _depth + 1, message.done);
                                message.body = "done";
                                continue;
                            }
                        case 9: {
                                if (wireType !== 2)
                                    break;
                                message.failure = $root.graft.raft.v1.Failure.decode(reader, reader.size(), $undefined, _depth + 1, message.failure);
                                message.body = "failure";
                                continue;
                            }
                        case 10: {
                                if (wireType !== 2)
                                    break;
                                message.answers = $root.graft.raft.v1.Answers.decode(reader, reader.size(), $undefined, _depth + 1, message.answers);
                                message.body = "answers";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ClientResponse;
            })();

            v1.Answers = (function() {

                /**
                 * Properties of an Answers.
                 * @typedef {Object} graft.raft.v1.Answers.$Properties
                 * @property {Array.<graft.raft.v1.Answer.$Properties>|null} [answers] Answers answers
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Answers.
                 * @memberof graft.raft.v1
                 * @interface IAnswers
                 * @augments graft.raft.v1.Answers.$Properties
                 * @deprecated Use graft.raft.v1.Answers.$Properties instead.
                 */

                /**
                 * Shape of an Answers.
                 * @typedef {graft.raft.v1.Answers.$Properties} graft.raft.v1.Answers.$Shape
                 */

                /**
                 * Constructs a new Answers.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an Answers.
                 * @constructor
                 * @param {graft.raft.v1.Answers.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Answers = function (properties) {
                    this.answers = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Answers answers.
                 * @member {Array.<graft.raft.v1.Answer.$Properties>} answers
                 * @memberof graft.raft.v1.Answers
                 * @instance
                 */
                Answers.prototype.answers = $util.emptyArray;

                /**
                 * Creates a new Answers instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Answers
                 * @static
                 * @param {graft.raft.v1.Answers.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Answers} Answers instance
                 * @type {{
                 *   (properties: graft.raft.v1.Answers.$Shape): graft.raft.v1.Answers & graft.raft.v1.Answers.$Shape;
                 *   (properties?: graft.raft.v1.Answers.$Properties): graft.raft.v1.Answers;
                 * }}
                 */
                Answers.create = function(properties) {
                    return new Answers(properties);
                };

                /**
                 * Encodes the specified Answers message. Does not implicitly {@link graft.raft.v1.Answers.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Answers
                 * @static
                 * @param {graft.raft.v1.Answers.$Properties} message Answers message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Answers.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.answers != null && message.answers.length)
                        for (let i = 0; i < message.answers.length; ++i)
                            $root.graft.raft.v1.Answer.encode(message.answers[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Answers message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Answers
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Answers & graft.raft.v1.Answers.$Shape} Answers
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Answers.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Answers();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.answers && message.answers.length))
                                    message.answers = [];
                                message.answers.push($root.graft.raft.v1.Answer.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Answers;
            })();

            v1.Answer = (function() {

                /**
                 * Properties of an Answer.
                 * @typedef {Object} graft.raft.v1.Answer.$Properties
                 * @property {number|null} [position] Answer position
                 * @property {Uint8Array|null} [response] Answer response
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Answer.
                 * @memberof graft.raft.v1
                 * @interface IAnswer
                 * @augments graft.raft.v1.Answer.$Properties
                 * @deprecated Use graft.raft.v1.Answer.$Properties instead.
                 */

                /**
                 * Shape of an Answer.
                 * @typedef {graft.raft.v1.Answer.$Properties} graft.raft.v1.Answer.$Shape
                 */

                /**
                 * Constructs a new Answer.
                 * @memberof graft.raft.v1
                 * @classdesc Represents an Answer.
                 * @constructor
                 * @param {graft.raft.v1.Answer.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Answer = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Answer position.
                 * @member {number|null|undefined} position
                 * @memberof graft.raft.v1.Answer
                 * @instance
                 */
                Answer.prototype.position = null;

                /**
                 * Answer response.
                 * @member {Uint8Array} response
                 * @memberof graft.raft.v1.Answer
                 * @instance
                 */
                Answer.prototype.response = $util.newBuffer([]);

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                // Virtual OneOf for proto3 optional field
                $Object.defineProperty(Answer.prototype, "_position", {
                    get: $util.oneOfGetter($oneOfFields = ["position"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new Answer instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Answer
                 * @static
                 * @param {graft.raft.v1.Answer.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Answer} Answer instance
                 * @type {{
                 *   (properties: graft.raft.v1.Answer.$Shape): graft.raft.v1.Answer & graft.raft.v1.Answer.$Shape;
                 *   (properties?: graft.raft.v1.Answer.$Properties): graft.raft.v1.Answer;
                 * }}
                 */
                Answer.create = function(properties) {
                    return new Answer(properties);
                };

                /**
                 * Encodes the specified Answer message. Does not implicitly {@link graft.raft.v1.Answer.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Answer
                 * @static
                 * @param {graft.raft.v1.Answer.$Properties} message Answer message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Answer.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.position != null && $Object.hasOwnProperty.call(message, "position"))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint32(message.position);
                    if (message.response != null && $Object.hasOwnProperty.call(message, "response") && message.response.length)
                        writer.uint32(/* id 2, wireType 2 =*/18).bytes(message.response);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Answer message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Answer
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Answer & graft.raft.v1.Answer.$Shape} Answer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Answer.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Answer();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                message.position = reader.uint32();
                                message._position = "position";
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.response = value;
                                else
                                    delete message.response;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Answer;
            })();

            v1.Done = (function() {

                /**
                 * Properties of a Done.
                 * @typedef {Object} graft.raft.v1.Done.$Properties
                 * @property {number|null} [index] Done index
                 * @property {Uint8Array|null} [result] Done result
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Done.
                 * @memberof graft.raft.v1
                 * @interface IDone
                 * @augments graft.raft.v1.Done.$Properties
                 * @deprecated Use graft.raft.v1.Done.$Properties instead.
                 */

                /**
                 * Shape of a Done.
                 * @typedef {graft.raft.v1.Done.$Properties} graft.raft.v1.Done.$Shape
                 */

                /**
                 * Constructs a new Done.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Done.
                 * @constructor
                 * @param {graft.raft.v1.Done.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Done = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Done index.
                 * @member {number} index
                 * @memberof graft.raft.v1.Done
                 * @instance
                 */
                Done.prototype.index = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Done result.
                 * @member {Uint8Array} result
                 * @memberof graft.raft.v1.Done
                 * @instance
                 */
                Done.prototype.result = $util.newBuffer([]);

                /**
                 * Creates a new Done instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Done
                 * @static
                 * @param {graft.raft.v1.Done.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Done} Done instance
                 * @type {{
                 *   (properties: graft.raft.v1.Done.$Shape): graft.raft.v1.Done & graft.raft.v1.Done.$Shape;
                 *   (properties?: graft.raft.v1.Done.$Properties): graft.raft.v1.Done;
                 * }}
                 */
                Done.create = function(properties) {
                    return new Done(properties);
                };

                /**
                 * Encodes the specified Done message. Does not implicitly {@link graft.raft.v1.Done.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Done
                 * @static
                 * @param {graft.raft.v1.Done.$Properties} message Done message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Done.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.index != null && $Object.hasOwnProperty.call(message, "index") && (typeof message.index === "object" ? message.index.low || message.index.high : message.index !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.index);
                    if (message.result != null && $Object.hasOwnProperty.call(message, "result") && message.result.length)
                        writer.uint32(/* id 2, wireType 2 =*/18).bytes(message.result);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Done message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Done
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Done & graft.raft.v1.Done.$Shape} Done
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Done.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Done();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.index = value;
                                else
                                    delete message.index;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.result = value;
                                else
                                    delete message.result;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Done;
            })();

            v1.Failure = (function() {

                /**
                 * Properties of a Failure.
                 * @typedef {Object} graft.raft.v1.Failure.$Properties
                 * @property {graft.raft.v1.Failure.Code|null} [code] Failure code
                 * @property {string|null} [message] Failure message
                 * @property {boolean|null} [notExecuted] Failure notExecuted
                 * @property {string|null} [leader] Failure leader
                 * @property {string|null} [nodes] Failure nodes
                 * @property {string|null} [command] Failure command
                 * @property {number|null} [resultBytes] Failure resultBytes
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Failure.
                 * @memberof graft.raft.v1
                 * @interface IFailure
                 * @augments graft.raft.v1.Failure.$Properties
                 * @deprecated Use graft.raft.v1.Failure.$Properties instead.
                 */

                /**
                 * Shape of a Failure.
                 * @typedef {graft.raft.v1.Failure.$Properties} graft.raft.v1.Failure.$Shape
                 */

                /**
                 * Constructs a new Failure.
                 * @memberof graft.raft.v1
                 * @classdesc Represents a Failure.
                 * @constructor
                 * @param {graft.raft.v1.Failure.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Failure = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Failure code.
                 * @member {graft.raft.v1.Failure.Code} code
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.code = 0;

                /**
                 * Failure message.
                 * @member {string} message
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.message = "";

                /**
                 * Failure notExecuted.
                 * @member {boolean} notExecuted
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.notExecuted = false;

                /**
                 * Failure leader.
                 * @member {string} leader
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.leader = "";

                /**
                 * Failure nodes.
                 * @member {string} nodes
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.nodes = "";

                /**
                 * Failure command.
                 * @member {string} command
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.command = "";

                /**
                 * Failure resultBytes.
                 * @member {number} resultBytes
                 * @memberof graft.raft.v1.Failure
                 * @instance
                 */
                Failure.prototype.resultBytes = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Failure instance using the specified properties.
                 * @function create
                 * @memberof graft.raft.v1.Failure
                 * @static
                 * @param {graft.raft.v1.Failure.$Properties=} [properties] Properties to set
                 * @returns {graft.raft.v1.Failure} Failure instance
                 * @type {{
                 *   (properties: graft.raft.v1.Failure.$Shape): graft.raft.v1.Failure & graft.raft.v1.Failure.$Shape;
                 *   (properties?: graft.raft.v1.Failure.$Properties): graft.raft.v1.Failure;
                 * }}
                 */
                Failure.create = function(properties) {
                    return new Failure(properties);
                };

                /**
                 * Encodes the specified Failure message. Does not implicitly {@link graft.raft.v1.Failure.verify|verify} messages.
                 * @function encode
                 * @memberof graft.raft.v1.Failure
                 * @static
                 * @param {graft.raft.v1.Failure.$Properties} message Failure message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Failure.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.code != null && $Object.hasOwnProperty.call(message, "code") && message.code !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).int32(message.code);
                    if (message.message != null && $Object.hasOwnProperty.call(message, "message") && message.message !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.message);
                    if (message.notExecuted != null && $Object.hasOwnProperty.call(message, "notExecuted") && message.notExecuted !== false)
                        writer.uint32(/* id 3, wireType 0 =*/24).bool(message.notExecuted);
                    if (message.leader != null && $Object.hasOwnProperty.call(message, "leader") && message.leader !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.leader);
                    if (message.nodes != null && $Object.hasOwnProperty.call(message, "nodes") && message.nodes !== "")
                        writer.uint32(/* id 5, wireType 2 =*/42).string(message.nodes);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command !== "")
                        writer.uint32(/* id 6, wireType 2 =*/50).string(message.command);
                    if (message.resultBytes != null && $Object.hasOwnProperty.call(message, "resultBytes") && (typeof message.resultBytes === "object" ? message.resultBytes.low || message.resultBytes.high : message.resultBytes !== 0))
                        writer.uint32(/* id 7, wireType 0 =*/56).uint64(message.resultBytes);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Failure message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.raft.v1.Failure
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.raft.v1.Failure & graft.raft.v1.Failure.$Shape} Failure
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Failure.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.raft.v1.Failure();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.code = value;
                                else
                                    delete message.code;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.message = value;
                                else
                                    delete message.message;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.notExecuted = value;
                                else
                                    delete message.notExecuted;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.leader = value;
                                else
                                    delete message.leader;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.nodes = value;
                                else
                                    delete message.nodes;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.command = value;
                                else
                                    delete message.command;
                                continue;
                            }
                        case 7: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.resultBytes = value;
                                else
                                    delete message.resultBytes;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                /**
                 * Code enum.
                 * @name graft.raft.v1.Failure.Code
                 * @enum {number}
                 * @property {number} CODE_UNSPECIFIED=0 CODE_UNSPECIFIED value
                 * @property {number} NOT_LEADER=1 NOT_LEADER value
                 * @property {number} OVERLOADED=2 OVERLOADED value
                 * @property {number} TOO_LARGE=3 TOO_LARGE value
                 * @property {number} SESSION_EXPIRED=4 SESSION_EXPIRED value
                 * @property {number} UNCERTAIN=5 UNCERTAIN value
                 * @property {number} INVALID_REQUEST=6 INVALID_REQUEST value
                 * @property {number} NODE_STOPPED=7 NODE_STOPPED value
                 * @property {number} FEATURE_NOT_ENABLED=8 FEATURE_NOT_ENABLED value
                 * @property {number} OUT_OF_ORDER=9 OUT_OF_ORDER value
                 */
                Failure.Code = (function() {
                    const valuesById = $Object.create(null), values = $Object.create(valuesById);
                    values[valuesById[0] = "CODE_UNSPECIFIED"] = 0;
                    values[valuesById[1] = "NOT_LEADER"] = 1;
                    values[valuesById[2] = "OVERLOADED"] = 2;
                    values[valuesById[3] = "TOO_LARGE"] = 3;
                    values[valuesById[4] = "SESSION_EXPIRED"] = 4;
                    values[valuesById[5] = "UNCERTAIN"] = 5;
                    values[valuesById[6] = "INVALID_REQUEST"] = 6;
                    values[valuesById[7] = "NODE_STOPPED"] = 7;
                    values[valuesById[8] = "FEATURE_NOT_ENABLED"] = 8;
                    values[valuesById[9] = "OUT_OF_ORDER"] = 9;
                    return values;
                })();

                return Failure;
            })();

            return v1;
        })();

        return raft;
    })();

    graft.store = (function() {

        /**
         * Namespace store.
         * @memberof graft
         * @namespace
         */
        const store = {};

        store.v1 = (function() {

            /**
             * Namespace v1.
             * @memberof graft.store
             * @namespace
             */
            const v1 = {};

            v1.StoreCommand = (function() {

                /**
                 * Properties of a StoreCommand.
                 * @typedef {Object} graft.store.v1.StoreCommand.$Properties
                 * @property {graft.store.v1.Transaction.$Properties|null} [transaction] StoreCommand transaction
                 * @property {graft.store.v1.GrantLease.$Properties|null} [grantLease] StoreCommand grantLease
                 * @property {graft.store.v1.RevokeLease.$Properties|null} [revokeLease] StoreCommand revokeLease
                 * @property {graft.store.v1.Acquire.$Properties|null} [acquire] StoreCommand acquire
                 * @property {graft.store.v1.Release.$Properties|null} [release] StoreCommand release
                 * @property {graft.store.v1.SetLimits.$Properties|null} [setLimits] StoreCommand setLimits
                 * @property {"transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"} [body] StoreCommand body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a StoreCommand.
                 * @memberof graft.store.v1
                 * @interface IStoreCommand
                 * @augments graft.store.v1.StoreCommand.$Properties
                 * @deprecated Use graft.store.v1.StoreCommand.$Properties instead.
                 */

                /**
                 * Narrowed shape of a StoreCommand.
                 * @typedef {{
                 *   transaction?: graft.store.v1.Transaction.$Shape|null;
                 *   grantLease?: graft.store.v1.GrantLease.$Shape|null;
                 *   revokeLease?: graft.store.v1.RevokeLease.$Shape|null;
                 *   acquire?: graft.store.v1.Acquire.$Shape|null;
                 *   release?: graft.store.v1.Release.$Shape|null;
                 *   setLimits?: graft.store.v1.SetLimits.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "transaction"; transaction: graft.store.v1.Transaction.$Shape; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "grantLease"; transaction?: null; grantLease: graft.store.v1.GrantLease.$Shape; revokeLease?: null; acquire?: null; release?: null; setLimits?: null }|{ body?: "revokeLease"; transaction?: null; grantLease?: null; revokeLease: graft.store.v1.RevokeLease.$Shape; acquire?: null; release?: null; setLimits?: null }|{ body?: "acquire"; transaction?: null; grantLease?: null; revokeLease?: null; acquire: graft.store.v1.Acquire.$Shape; release?: null; setLimits?: null }|{ body?: "release"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release: graft.store.v1.Release.$Shape; setLimits?: null }|{ body?: "setLimits"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits: graft.store.v1.SetLimits.$Shape })
                 * )} graft.store.v1.StoreCommand.$Shape
                 */

                /**
                 * Constructs a new StoreCommand.
                 * @memberof graft.store.v1
                 * @classdesc Represents a StoreCommand.
                 * @constructor
                 * @param {graft.store.v1.StoreCommand.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const StoreCommand = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * StoreCommand transaction.
                 * @member {graft.store.v1.Transaction.$Properties|null|undefined} transaction
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.transaction = null;

                /**
                 * StoreCommand grantLease.
                 * @member {graft.store.v1.GrantLease.$Properties|null|undefined} grantLease
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.grantLease = null;

                /**
                 * StoreCommand revokeLease.
                 * @member {graft.store.v1.RevokeLease.$Properties|null|undefined} revokeLease
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.revokeLease = null;

                /**
                 * StoreCommand acquire.
                 * @member {graft.store.v1.Acquire.$Properties|null|undefined} acquire
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.acquire = null;

                /**
                 * StoreCommand release.
                 * @member {graft.store.v1.Release.$Properties|null|undefined} release
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.release = null;

                /**
                 * StoreCommand setLimits.
                 * @member {graft.store.v1.SetLimits.$Properties|null|undefined} setLimits
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                StoreCommand.prototype.setLimits = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * StoreCommand body.
                 * @member {"transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"|undefined} body
                 * @memberof graft.store.v1.StoreCommand
                 * @instance
                 */
                $Object.defineProperty(StoreCommand.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["transaction", "grantLease", "revokeLease", "acquire", "release", "setLimits"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new StoreCommand instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.StoreCommand
                 * @static
                 * @param {graft.store.v1.StoreCommand.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.StoreCommand} StoreCommand instance
                 * @type {{
                 *   (properties: graft.store.v1.StoreCommand.$Shape): graft.store.v1.StoreCommand & graft.store.v1.StoreCommand.$Shape;
                 *   (properties?: graft.store.v1.StoreCommand.$Properties): graft.store.v1.StoreCommand;
                 * }}
                 */
                StoreCommand.create = function(properties) {
                    return new StoreCommand(properties);
                };

                /**
                 * Encodes the specified StoreCommand message. Does not implicitly {@link graft.store.v1.StoreCommand.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.StoreCommand
                 * @static
                 * @param {graft.store.v1.StoreCommand.$Properties} message StoreCommand message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                StoreCommand.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.transaction != null && $Object.hasOwnProperty.call(message, "transaction"))
                        $root.graft.store.v1.Transaction.encode(message.transaction, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.grantLease != null && $Object.hasOwnProperty.call(message, "grantLease"))
                        $root.graft.store.v1.GrantLease.encode(message.grantLease, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.revokeLease != null && $Object.hasOwnProperty.call(message, "revokeLease"))
                        $root.graft.store.v1.RevokeLease.encode(message.revokeLease, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.acquire != null && $Object.hasOwnProperty.call(message, "acquire"))
                        $root.graft.store.v1.Acquire.encode(message.acquire, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.release != null && $Object.hasOwnProperty.call(message, "release"))
                        $root.graft.store.v1.Release.encode(message.release, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.setLimits != null && $Object.hasOwnProperty.call(message, "setLimits"))
                        $root.graft.store.v1.SetLimits.encode(message.setLimits, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a StoreCommand message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.StoreCommand
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreCommand & graft.store.v1.StoreCommand.$Shape} StoreCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                StoreCommand.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.StoreCommand();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.transaction = $root.graft.store.v1.Transaction.decode(reader, reader.size(), $undefined, _depth + 1, message.transaction);
                                message.body = "transaction";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.grantLease = $root.graft.store.v1.GrantLease.decode(reader, reader.size(), $undefined, _depth + 1, message.grantLease);
                                message.body = "grantLease";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.revokeLease = $root.graft.store.v1.RevokeLease.decode(reader, reader.size(), $undefined, _depth + 1, message.revokeLease);
                                message.body = "revokeLease";
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.acquire = $root.graft.store.v1.Acquire.decode(reader, reader.size(), $undefined, _depth + 1, message.acquire);
                                message.body = "acquire";
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.release = $root.graft.store.v1.Release.decode(reader, reader.size(), $undefined, _depth + 1, message.release);
                                message.body = "release";
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.setLimits = $root.graft.store.v1.SetLimits.decode(reader, reader.size(), $undefined, _depth + 1, message.setLimits);
                                message.body = "setLimits";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return StoreCommand;
            })();

            v1.ExtendedCommand = (function() {

                /**
                 * Properties of an ExtendedCommand.
                 * @typedef {Object} graft.store.v1.ExtendedCommand.$Properties
                 * @property {graft.store.v1.Transaction.$Properties|null} [transaction] ExtendedCommand transaction
                 * @property {graft.store.v1.GrantLease.$Properties|null} [grantLease] ExtendedCommand grantLease
                 * @property {graft.store.v1.RevokeLease.$Properties|null} [revokeLease] ExtendedCommand revokeLease
                 * @property {graft.store.v1.Acquire.$Properties|null} [acquire] ExtendedCommand acquire
                 * @property {graft.store.v1.Release.$Properties|null} [release] ExtendedCommand release
                 * @property {graft.store.v1.SetLimits.$Properties|null} [setLimits] ExtendedCommand setLimits
                 * @property {graft.store.v1.AcquireLocks.$Properties|null} [acquireLocks] ExtendedCommand acquireLocks
                 * @property {"transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"|"acquireLocks"} [body] ExtendedCommand body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an ExtendedCommand.
                 * @memberof graft.store.v1
                 * @interface IExtendedCommand
                 * @augments graft.store.v1.ExtendedCommand.$Properties
                 * @deprecated Use graft.store.v1.ExtendedCommand.$Properties instead.
                 */

                /**
                 * Narrowed shape of an ExtendedCommand.
                 * @typedef {{
                 *   transaction?: graft.store.v1.Transaction.$Shape|null;
                 *   grantLease?: graft.store.v1.GrantLease.$Shape|null;
                 *   revokeLease?: graft.store.v1.RevokeLease.$Shape|null;
                 *   acquire?: graft.store.v1.Acquire.$Shape|null;
                 *   release?: graft.store.v1.Release.$Shape|null;
                 *   setLimits?: graft.store.v1.SetLimits.$Shape|null;
                 *   acquireLocks?: graft.store.v1.AcquireLocks.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; acquireLocks?: null }|{ body?: "transaction"; transaction: graft.store.v1.Transaction.$Shape; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; acquireLocks?: null }|{ body?: "grantLease"; transaction?: null; grantLease: graft.store.v1.GrantLease.$Shape; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; acquireLocks?: null }|{ body?: "revokeLease"; transaction?: null; grantLease?: null; revokeLease: graft.store.v1.RevokeLease.$Shape; acquire?: null; release?: null; setLimits?: null; acquireLocks?: null }|{ body?: "acquire"; transaction?: null; grantLease?: null; revokeLease?: null; acquire: graft.store.v1.Acquire.$Shape; release?: null; setLimits?: null; acquireLocks?: null }|{ body?: "release"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release: graft.store.v1.Release.$Shape; setLimits?: null; acquireLocks?: null }|{ body?: "setLimits"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits: graft.store.v1.SetLimits.$Shape; acquireLocks?: null }|{ body?: "acquireLocks"; transaction?: null; grantLease?: null; revokeLease?: null; acquire?: null; release?: null; setLimits?: null; acquireLocks: graft.store.v1.AcquireLocks.$Shape })
                 * )} graft.store.v1.ExtendedCommand.$Shape
                 */

                /**
                 * Constructs a new ExtendedCommand.
                 * @memberof graft.store.v1
                 * @classdesc Represents an ExtendedCommand.
                 * @constructor
                 * @param {graft.store.v1.ExtendedCommand.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ExtendedCommand = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ExtendedCommand transaction.
                 * @member {graft.store.v1.Transaction.$Properties|null|undefined} transaction
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.transaction = null;

                /**
                 * ExtendedCommand grantLease.
                 * @member {graft.store.v1.GrantLease.$Properties|null|undefined} grantLease
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.grantLease = null;

                /**
                 * ExtendedCommand revokeLease.
                 * @member {graft.store.v1.RevokeLease.$Properties|null|undefined} revokeLease
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.revokeLease = null;

                /**
                 * ExtendedCommand acquire.
                 * @member {graft.store.v1.Acquire.$Properties|null|undefined} acquire
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.acquire = null;

                /**
                 * ExtendedCommand release.
                 * @member {graft.store.v1.Release.$Properties|null|undefined} release
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.release = null;

                /**
                 * ExtendedCommand setLimits.
                 * @member {graft.store.v1.SetLimits.$Properties|null|undefined} setLimits
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.setLimits = null;

                /**
                 * ExtendedCommand acquireLocks.
                 * @member {graft.store.v1.AcquireLocks.$Properties|null|undefined} acquireLocks
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                ExtendedCommand.prototype.acquireLocks = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * ExtendedCommand body.
                 * @member {"transaction"|"grantLease"|"revokeLease"|"acquire"|"release"|"setLimits"|"acquireLocks"|undefined} body
                 * @memberof graft.store.v1.ExtendedCommand
                 * @instance
                 */
                $Object.defineProperty(ExtendedCommand.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["transaction", "grantLease", "revokeLease", "acquire", "release", "setLimits", "acquireLocks"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new ExtendedCommand instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ExtendedCommand
                 * @static
                 * @param {graft.store.v1.ExtendedCommand.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ExtendedCommand} ExtendedCommand instance
                 * @type {{
                 *   (properties: graft.store.v1.ExtendedCommand.$Shape): graft.store.v1.ExtendedCommand & graft.store.v1.ExtendedCommand.$Shape;
                 *   (properties?: graft.store.v1.ExtendedCommand.$Properties): graft.store.v1.ExtendedCommand;
                 * }}
                 */
                ExtendedCommand.create = function(properties) {
                    return new ExtendedCommand(properties);
                };

                /**
                 * Encodes the specified ExtendedCommand message. Does not implicitly {@link graft.store.v1.ExtendedCommand.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ExtendedCommand
                 * @static
                 * @param {graft.store.v1.ExtendedCommand.$Properties} message ExtendedCommand message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ExtendedCommand.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.transaction != null && $Object.hasOwnProperty.call(message, "transaction"))
                        $root.graft.store.v1.Transaction.encode(message.transaction, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.grantLease != null && $Object.hasOwnProperty.call(message, "grantLease"))
                        $root.graft.store.v1.GrantLease.encode(message.grantLease, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.revokeLease != null && $Object.hasOwnProperty.call(message, "revokeLease"))
                        $root.graft.store.v1.RevokeLease.encode(message.revokeLease, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.acquire != null && $Object.hasOwnProperty.call(message, "acquire"))
                        $root.graft.store.v1.Acquire.encode(message.acquire, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.release != null && $Object.hasOwnProperty.call(message, "release"))
                        $root.graft.store.v1.Release.encode(message.release, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.setLimits != null && $Object.hasOwnProperty.call(message, "setLimits"))
                        $root.graft.store.v1.SetLimits.encode(message.setLimits, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.acquireLocks != null && $Object.hasOwnProperty.call(message, "acquireLocks"))
                        $root.graft.store.v1.AcquireLocks.encode(message.acquireLocks, writer.uint32(/* id 15, wireType 2 =*/122).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an ExtendedCommand message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ExtendedCommand
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ExtendedCommand & graft.store.v1.ExtendedCommand.$Shape} ExtendedCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ExtendedCommand.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ExtendedCommand();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.transaction = $root.graft.store.v1.Transaction.decode(reader, reader.size(), $undefined, _depth + 1, message.transaction);
                                message.body = "transaction";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.grantLease = $root.graft.store.v1.GrantLease.decode(reader, reader.size(), $undefined, _depth + 1, message.grantLease);
                                message.body = "grantLease";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.revokeLease = $root.graft.store.v1.RevokeLease.decode(reader, reader.size(), $undefined, _depth + 1, message.revokeLease);
                                message.body = "revokeLease";
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.acquire = $root.graft.store.v1.Acquire.decode(reader, reader.size(), $undefined, _depth + 1, message.acquire);
                                message.body = "acquire";
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.release = $root.graft.store.v1.Release.decode(reader, reader.size(), $undefined, _depth + 1, message.release);
                                message.body = "release";
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.setLimits = $root.graft.store.v1.SetLimits.decode(reader, reader.size(), $undefined, _depth + 1, message.setLimits);
                                message.body = "setLimits";
                                continue;
                            }
                        case 15: {
                                if (wireType !== 2)
                                    break;
                                message.acquireLocks = $root.graft.store.v1.AcquireLocks.decode(reader, reader.size(), $undefined, _depth + 1, message.acquireLocks);
                                message.body = "acquireLocks";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ExtendedCommand;
            })();

            v1.StoreQuery = (function() {

                /**
                 * Properties of a StoreQuery.
                 * @typedef {Object} graft.store.v1.StoreQuery.$Properties
                 * @property {graft.store.v1.Get.$Properties|null} [get] StoreQuery get
                 * @property {graft.store.v1.Watch.$Properties|null} [watch] StoreQuery watch
                 * @property {graft.store.v1.RenewLease.$Properties|null} [renewLease] StoreQuery renewLease
                 * @property {graft.store.v1.AwaitClaim.$Properties|null} [awaitClaim] StoreQuery awaitClaim
                 * @property {graft.store.v1.ObserveElection.$Properties|null} [observeElection] StoreQuery observeElection
                 * @property {graft.store.v1.ListLocks.$Properties|null} [listLocks] StoreQuery listLocks
                 * @property {graft.store.v1.GetLimits.$Properties|null} [getLimits] StoreQuery getLimits
                 * @property {graft.store.v1.WatchMany.$Properties|null} [watchMany] StoreQuery watchMany
                 * @property {"get"|"watch"|"renewLease"|"awaitClaim"|"observeElection"|"listLocks"|"getLimits"|"watchMany"} [body] StoreQuery body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a StoreQuery.
                 * @memberof graft.store.v1
                 * @interface IStoreQuery
                 * @augments graft.store.v1.StoreQuery.$Properties
                 * @deprecated Use graft.store.v1.StoreQuery.$Properties instead.
                 */

                /**
                 * Narrowed shape of a StoreQuery.
                 * @typedef {{
                 *   get?: graft.store.v1.Get.$Shape|null;
                 *   watch?: graft.store.v1.Watch.$Shape|null;
                 *   renewLease?: graft.store.v1.RenewLease.$Shape|null;
                 *   awaitClaim?: graft.store.v1.AwaitClaim.$Shape|null;
                 *   observeElection?: graft.store.v1.ObserveElection.$Shape|null;
                 *   listLocks?: graft.store.v1.ListLocks.$Shape|null;
                 *   getLimits?: graft.store.v1.GetLimits.$Shape|null;
                 *   watchMany?: graft.store.v1.WatchMany.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "get"; get: graft.store.v1.Get.$Shape; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "watch"; get?: null; watch: graft.store.v1.Watch.$Shape; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "renewLease"; get?: null; watch?: null; renewLease: graft.store.v1.RenewLease.$Shape; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "awaitClaim"; get?: null; watch?: null; renewLease?: null; awaitClaim: graft.store.v1.AwaitClaim.$Shape; observeElection?: null; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "observeElection"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection: graft.store.v1.ObserveElection.$Shape; listLocks?: null; getLimits?: null; watchMany?: null }|{ body?: "listLocks"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks: graft.store.v1.ListLocks.$Shape; getLimits?: null; watchMany?: null }|{ body?: "getLimits"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits: graft.store.v1.GetLimits.$Shape; watchMany?: null }|{ body?: "watchMany"; get?: null; watch?: null; renewLease?: null; awaitClaim?: null; observeElection?: null; listLocks?: null; getLimits?: null; watchMany: graft.store.v1.WatchMany.$Shape })
                 * )} graft.store.v1.StoreQuery.$Shape
                 */

                /**
                 * Constructs a new StoreQuery.
                 * @memberof graft.store.v1
                 * @classdesc Represents a StoreQuery.
                 * @constructor
                 * @param {graft.store.v1.StoreQuery.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const StoreQuery = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * StoreQuery get.
                 * @member {graft.store.v1.Get.$Properties|null|undefined} get
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.get = null;

                /**
                 * StoreQuery watch.
                 * @member {graft.store.v1.Watch.$Properties|null|undefined} watch
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.watch = null;

                /**
                 * StoreQuery renewLease.
                 * @member {graft.store.v1.RenewLease.$Properties|null|undefined} renewLease
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.renewLease = null;

                /**
                 * StoreQuery awaitClaim.
                 * @member {graft.store.v1.AwaitClaim.$Properties|null|undefined} awaitClaim
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.awaitClaim = null;

                /**
                 * StoreQuery observeElection.
                 * @member {graft.store.v1.ObserveElection.$Properties|null|undefined} observeElection
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.observeElection = null;

                /**
                 * StoreQuery listLocks.
                 * @member {graft.store.v1.ListLocks.$Properties|null|undefined} listLocks
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.listLocks = null;

                /**
                 * StoreQuery getLimits.
                 * @member {graft.store.v1.GetLimits.$Properties|null|undefined} getLimits
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.getLimits = null;

                /**
                 * StoreQuery watchMany.
                 * @member {graft.store.v1.WatchMany.$Properties|null|undefined} watchMany
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                StoreQuery.prototype.watchMany = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * StoreQuery body.
                 * @member {"get"|"watch"|"renewLease"|"awaitClaim"|"observeElection"|"listLocks"|"getLimits"|"watchMany"|undefined} body
                 * @memberof graft.store.v1.StoreQuery
                 * @instance
                 */
                $Object.defineProperty(StoreQuery.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["get", "watch", "renewLease", "awaitClaim", "observeElection", "listLocks", "getLimits", "watchMany"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new StoreQuery instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.StoreQuery
                 * @static
                 * @param {graft.store.v1.StoreQuery.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.StoreQuery} StoreQuery instance
                 * @type {{
                 *   (properties: graft.store.v1.StoreQuery.$Shape): graft.store.v1.StoreQuery & graft.store.v1.StoreQuery.$Shape;
                 *   (properties?: graft.store.v1.StoreQuery.$Properties): graft.store.v1.StoreQuery;
                 * }}
                 */
                StoreQuery.create = function(properties) {
                    return new StoreQuery(properties);
                };

                /**
                 * Encodes the specified StoreQuery message. Does not implicitly {@link graft.store.v1.StoreQuery.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.StoreQuery
                 * @static
                 * @param {graft.store.v1.StoreQuery.$Properties} message StoreQuery message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                StoreQuery.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.get != null && $Object.hasOwnProperty.call(message, "get"))
                        $root.graft.store.v1.Get.encode(message.get, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.watch != null && $Object.hasOwnProperty.call(message, "watch"))
                        $root.graft.store.v1.Watch.encode(message.watch, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.renewLease != null && $Object.hasOwnProperty.call(message, "renewLease"))
                        $root.graft.store.v1.RenewLease.encode(message.renewLease, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.awaitClaim != null && $Object.hasOwnProperty.call(message, "awaitClaim"))
                        $root.graft.store.v1.AwaitClaim.encode(message.awaitClaim, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.observeElection != null && $Object.hasOwnProperty.call(message, "observeElection"))
                        $root.graft.store.v1.ObserveElection.encode(message.observeElection, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.listLocks != null && $Object.hasOwnProperty.call(message, "listLocks"))
                        $root.graft.store.v1.ListLocks.encode(message.listLocks, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.getLimits != null && $Object.hasOwnProperty.call(message, "getLimits"))
                        $root.graft.store.v1.GetLimits.encode(message.getLimits, writer.uint32(/* id 8, wireType 2 =*/66).fork(), _depth + 1).ldelim();
                    if (message.watchMany != null && $Object.hasOwnProperty.call(message, "watchMany"))
                        $root.graft.store.v1.WatchMany.encode(message.watchMany, writer.uint32(/* id 9, wireType 2 =*/74).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a StoreQuery message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.StoreQuery
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreQuery & graft.store.v1.StoreQuery.$Shape} StoreQuery
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                StoreQuery.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.StoreQuery();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.get = $root.graft.store.v1.Get.decode(reader, reader.size(), $undefined, _depth + 1, message.get);
                                message.body = "get";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.watch = $root.graft.store.v1.Watch.decode(reader, reader.size(), $undefined, _depth + 1, message.watch);
                                message.body = "watch";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.renewLease = $root.graft.store.v1.RenewLease.decode(reader, reader.size(), $undefined, _depth + 1, message.renewLease);
                                message.body = "renewLease";
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.awaitClaim = $root.graft.store.v1.AwaitClaim.decode(reader, reader.size(), $undefined, _depth + 1, message.awaitClaim);
                                message.body = "awaitClaim";
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.observeElection = $root.graft.store.v1.ObserveElection.decode(reader, reader.size(), $undefined, _depth + 1, message.observeElection);
                                message.body = "observeElection";
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.listLocks = $root.graft.store.v1.ListLocks.decode(reader, reader.size(), $undefined, _depth + 1, message.listLocks);
                                message.body = "listLocks";
                                continue;
                            }
                        case 8: {
                                if (wireType !== 2)
                                    break;
                                message.getLimits = $root.graft.store.v1.GetLimits.decode(reader, reader.size(), $undefined, _depth + 1, message.getLimits);
                                message.body = "getLimits";
                                continue;
                            }
                        case 9: {
                                if (wireType !== 2)
                                    break;
                                message.watchMany = $root.graft.store.v1.WatchMany.decode(reader, reader.size(), $undefined, _depth + 1, message.watchMany);
                                message.body = "watchMany";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return StoreQuery;
            })();

            v1.StoreResult = (function() {

                /**
                 * Properties of a StoreResult.
                 * @typedef {Object} graft.store.v1.StoreResult.$Properties
                 * @property {graft.store.v1.Refusal.$Properties|null} [refusal] StoreResult refusal
                 * @property {number|null} [leaseVersion] StoreResult leaseVersion
                 * @property {graft.store.v1.TransactionResult.$Properties|null} [transaction] StoreResult transaction
                 * @property {graft.store.v1.ClaimStatus.$Properties|null} [claim] StoreResult claim
                 * @property {graft.store.v1.Entry.$Properties|null} [entry] StoreResult entry
                 * @property {graft.store.v1.WatchResult.$Properties|null} [watch] StoreResult watch
                 * @property {graft.store.v1.Claim.$Properties|null} [leader] StoreResult leader
                 * @property {graft.store.v1.LockList.$Properties|null} [locks] StoreResult locks
                 * @property {graft.store.v1.Limits.$Properties|null} [limits] StoreResult limits
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a StoreResult.
                 * @memberof graft.store.v1
                 * @interface IStoreResult
                 * @augments graft.store.v1.StoreResult.$Properties
                 * @deprecated Use graft.store.v1.StoreResult.$Properties instead.
                 */

                /**
                 * Shape of a StoreResult.
                 * @typedef {graft.store.v1.StoreResult.$Properties} graft.store.v1.StoreResult.$Shape
                 */

                /**
                 * Constructs a new StoreResult.
                 * @memberof graft.store.v1
                 * @classdesc Represents a StoreResult.
                 * @constructor
                 * @param {graft.store.v1.StoreResult.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const StoreResult = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * StoreResult refusal.
                 * @member {graft.store.v1.Refusal.$Properties|null|undefined} refusal
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.refusal = null;

                /**
                 * StoreResult leaseVersion.
                 * @member {number} leaseVersion
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.leaseVersion = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * StoreResult transaction.
                 * @member {graft.store.v1.TransactionResult.$Properties|null|undefined} transaction
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.transaction = null;

                /**
                 * StoreResult claim.
                 * @member {graft.store.v1.ClaimStatus.$Properties|null|undefined} claim
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.claim = null;

                /**
                 * StoreResult entry.
                 * @member {graft.store.v1.Entry.$Properties|null|undefined} entry
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.entry = null;

                /**
                 * StoreResult watch.
                 * @member {graft.store.v1.WatchResult.$Properties|null|undefined} watch
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.watch = null;

                /**
                 * StoreResult leader.
                 * @member {graft.store.v1.Claim.$Properties|null|undefined} leader
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.leader = null;

                /**
                 * StoreResult locks.
                 * @member {graft.store.v1.LockList.$Properties|null|undefined} locks
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.locks = null;

                /**
                 * StoreResult limits.
                 * @member {graft.store.v1.Limits.$Properties|null|undefined} limits
                 * @memberof graft.store.v1.StoreResult
                 * @instance
                 */
                StoreResult.prototype.limits = null;

                /**
                 * Creates a new StoreResult instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.StoreResult
                 * @static
                 * @param {graft.store.v1.StoreResult.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.StoreResult} StoreResult instance
                 * @type {{
                 *   (properties: graft.store.v1.StoreResult.$Shape): graft.store.v1.StoreResult & graft.store.v1.StoreResult.$Shape;
                 *   (properties?: graft.store.v1.StoreResult.$Properties): graft.store.v1.StoreResult;
                 * }}
                 */
                StoreResult.create = function(properties) {
                    return new StoreResult(properties);
                };

                /**
                 * Encodes the specified StoreResult message. Does not implicitly {@link graft.store.v1.StoreResult.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.StoreResult
                 * @static
                 * @param {graft.store.v1.StoreResult.$Properties} message StoreResult message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                StoreResult.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.refusal != null && $Object.hasOwnProperty.call(message, "refusal"))
                        $root.graft.store.v1.Refusal.encode(message.refusal, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.leaseVersion != null && $Object.hasOwnProperty.call(message, "leaseVersion") && (typeof message.leaseVersion === "object" ? message.leaseVersion.low || message.leaseVersion.high : message.leaseVersion !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.leaseVersion);
                    if (message.transaction != null && $Object.hasOwnProperty.call(message, "transaction"))
                        $root.graft.store.v1.TransactionResult.encode(message.transaction, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim"))
                        $root.graft.store.v1.ClaimStatus.encode(message.claim, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.entry != null && $Object.hasOwnProperty.call(message, "entry"))
                        $root.graft.store.v1.Entry.encode(message.entry, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.watch != null && $Object.hasOwnProperty.call(message, "watch"))
                        $root.graft.store.v1.WatchResult.encode(message.watch, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.leader != null && $Object.hasOwnProperty.call(message, "leader"))
                        $root.graft.store.v1.Claim.encode(message.leader, writer.uint32(/* id 8, wireType 2 =*/66).fork(), _depth + 1).ldelim();
                    if (message.locks != null && $Object.hasOwnProperty.call(message, "locks"))
                        $root.graft.store.v1.LockList.encode(message.locks, writer.uint32(/* id 9, wireType 2 =*/74).fork(), _depth + 1).ldelim();
                    if (message.limits != null && $Object.hasOwnProperty.call(message, "limits"))
                        $root.graft.store.v1.Limits.encode(message.limits, writer.uint32(/* id 10, wireType 2 =*/82).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a StoreResult message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.StoreResult
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreResult & graft.store.v1.StoreResult.$Shape} StoreResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                StoreResult.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.StoreResult();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.refusal = $root.graft.store.v1.Refusal.decode(reader, reader.size(), $undefined, _depth + 1, message.refusal);
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.leaseVersion = value;
                                else
                                    delete message.leaseVersion;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.transaction = $root.graft.store.v1.TransactionResult.decode(reader, reader.size(), $undefined, _depth + 1, message.transaction);
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.claim = $root.graft.store.v1.ClaimStatus.decode(reader, reader.size(), $undefined, _depth + 1, message.claim);
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.entry = $root.graft.store.v1.Entry.decode(reader, reader.size(), $undefined, _depth + 1, message.entry);
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.watch = $root.graft.store.v1.WatchResult.decode(reader, reader.size(), $undefined, _depth + 1, message.watch);
                                continue;
                            }
                        case 8: {
                                if (wireType !== 2)
                                    break;
                                message.leader = $root.graft.store.v1.Claim.decode(reader, reader.size(), $undefined, _depth + 1, message.leader);
                                continue;
                            }
                        case 9: {
                                if (wireType !== 2)
                                    break;
                                message.locks = $root.graft.store.v1.LockList.decode(reader, reader.size(), $undefined, _depth + 1, message.locks);
                                continue;
                            }
                        case 10: {
                                if (wireType !== 2)
                                    break;
                                message.limits = $root.graft.store.v1.Limits.decode(reader, reader.size(), $undefined, _depth + 1, message.limits);
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return StoreResult;
            })();

            v1.Refusal = (function() {

                /**
                 * Properties of a Refusal.
                 * @typedef {Object} graft.store.v1.Refusal.$Properties
                 * @property {graft.store.v1.Refusal.Code|null} [code] Refusal code
                 * @property {string|null} [name] Refusal name
                 * @property {string|null} [value] Refusal value
                 * @property {string|null} [allowed] Refusal allowed
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Refusal.
                 * @memberof graft.store.v1
                 * @interface IRefusal
                 * @augments graft.store.v1.Refusal.$Properties
                 * @deprecated Use graft.store.v1.Refusal.$Properties instead.
                 */

                /**
                 * Shape of a Refusal.
                 * @typedef {graft.store.v1.Refusal.$Properties} graft.store.v1.Refusal.$Shape
                 */

                /**
                 * Constructs a new Refusal.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Refusal.
                 * @constructor
                 * @param {graft.store.v1.Refusal.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Refusal = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Refusal code.
                 * @member {graft.store.v1.Refusal.Code} code
                 * @memberof graft.store.v1.Refusal
                 * @instance
                 */
                Refusal.prototype.code = 0;

                /**
                 * Refusal name.
                 * @member {string} name
                 * @memberof graft.store.v1.Refusal
                 * @instance
                 */
                Refusal.prototype.name = "";

                /**
                 * Refusal value.
                 * @member {string} value
                 * @memberof graft.store.v1.Refusal
                 * @instance
                 */
                Refusal.prototype.value = "";

                /**
                 * Refusal allowed.
                 * @member {string} allowed
                 * @memberof graft.store.v1.Refusal
                 * @instance
                 */
                Refusal.prototype.allowed = "";

                /**
                 * Creates a new Refusal instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Refusal
                 * @static
                 * @param {graft.store.v1.Refusal.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Refusal} Refusal instance
                 * @type {{
                 *   (properties: graft.store.v1.Refusal.$Shape): graft.store.v1.Refusal & graft.store.v1.Refusal.$Shape;
                 *   (properties?: graft.store.v1.Refusal.$Properties): graft.store.v1.Refusal;
                 * }}
                 */
                Refusal.create = function(properties) {
                    return new Refusal(properties);
                };

                /**
                 * Encodes the specified Refusal message. Does not implicitly {@link graft.store.v1.Refusal.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Refusal
                 * @static
                 * @param {graft.store.v1.Refusal.$Properties} message Refusal message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Refusal.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.code != null && $Object.hasOwnProperty.call(message, "code") && message.code !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).int32(message.code);
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.name);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.value);
                    if (message.allowed != null && $Object.hasOwnProperty.call(message, "allowed") && message.allowed !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.allowed);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Refusal message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Refusal
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Refusal & graft.store.v1.Refusal.$Shape} Refusal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Refusal.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Refusal();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.code = value;
                                else
                                    delete message.code;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.allowed = value;
                                else
                                    delete message.allowed;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                /**
                 * Code enum.
                 * @name graft.store.v1.Refusal.Code
                 * @enum {number}
                 * @property {number} CODE_UNSPECIFIED=0 CODE_UNSPECIFIED value
                 * @property {number} INVALID=1 INVALID value
                 * @property {number} LEASE_EXPIRED=2 LEASE_EXPIRED value
                 * @property {number} LOCK_LOST=3 LOCK_LOST value
                 * @property {number} LIMIT_EXCEEDED=4 LIMIT_EXCEEDED value
                 */
                Refusal.Code = (function() {
                    const valuesById = $Object.create(null), values = $Object.create(valuesById);
                    values[valuesById[0] = "CODE_UNSPECIFIED"] = 0;
                    values[valuesById[1] = "INVALID"] = 1;
                    values[valuesById[2] = "LEASE_EXPIRED"] = 2;
                    values[valuesById[3] = "LOCK_LOST"] = 3;
                    values[valuesById[4] = "LIMIT_EXCEEDED"] = 4;
                    return values;
                })();

                return Refusal;
            })();

            v1.Get = (function() {

                /**
                 * Properties of a Get.
                 * @typedef {Object} graft.store.v1.Get.$Properties
                 * @property {string|null} [key] Get key
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Get.
                 * @memberof graft.store.v1
                 * @interface IGet
                 * @augments graft.store.v1.Get.$Properties
                 * @deprecated Use graft.store.v1.Get.$Properties instead.
                 */

                /**
                 * Shape of a Get.
                 * @typedef {graft.store.v1.Get.$Properties} graft.store.v1.Get.$Shape
                 */

                /**
                 * Constructs a new Get.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Get.
                 * @constructor
                 * @param {graft.store.v1.Get.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Get = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Get key.
                 * @member {string} key
                 * @memberof graft.store.v1.Get
                 * @instance
                 */
                Get.prototype.key = "";

                /**
                 * Creates a new Get instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Get
                 * @static
                 * @param {graft.store.v1.Get.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Get} Get instance
                 * @type {{
                 *   (properties: graft.store.v1.Get.$Shape): graft.store.v1.Get & graft.store.v1.Get.$Shape;
                 *   (properties?: graft.store.v1.Get.$Properties): graft.store.v1.Get;
                 * }}
                 */
                Get.create = function(properties) {
                    return new Get(properties);
                };

                /**
                 * Encodes the specified Get message. Does not implicitly {@link graft.store.v1.Get.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Get
                 * @static
                 * @param {graft.store.v1.Get.$Properties} message Get message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Get.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.key);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Get message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Get
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Get & graft.store.v1.Get.$Shape} Get
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Get.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Get();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Get;
            })();

            v1.Entry = (function() {

                /**
                 * Properties of an Entry.
                 * @typedef {Object} graft.store.v1.Entry.$Properties
                 * @property {string|null} [key] Entry key
                 * @property {number|null} [revision] Entry revision
                 * @property {Uint8Array|null} [value] Entry value
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Entry.
                 * @memberof graft.store.v1
                 * @interface IEntry
                 * @augments graft.store.v1.Entry.$Properties
                 * @deprecated Use graft.store.v1.Entry.$Properties instead.
                 */

                /**
                 * Shape of an Entry.
                 * @typedef {graft.store.v1.Entry.$Properties} graft.store.v1.Entry.$Shape
                 */

                /**
                 * Constructs a new Entry.
                 * @memberof graft.store.v1
                 * @classdesc Represents an Entry.
                 * @constructor
                 * @param {graft.store.v1.Entry.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Entry = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Entry key.
                 * @member {string} key
                 * @memberof graft.store.v1.Entry
                 * @instance
                 */
                Entry.prototype.key = "";

                /**
                 * Entry revision.
                 * @member {number} revision
                 * @memberof graft.store.v1.Entry
                 * @instance
                 */
                Entry.prototype.revision = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Entry value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Entry
                 * @instance
                 */
                Entry.prototype.value = $util.newBuffer([]);

                /**
                 * Creates a new Entry instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Entry
                 * @static
                 * @param {graft.store.v1.Entry.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Entry} Entry instance
                 * @type {{
                 *   (properties: graft.store.v1.Entry.$Shape): graft.store.v1.Entry & graft.store.v1.Entry.$Shape;
                 *   (properties?: graft.store.v1.Entry.$Properties): graft.store.v1.Entry;
                 * }}
                 */
                Entry.create = function(properties) {
                    return new Entry(properties);
                };

                /**
                 * Encodes the specified Entry message. Does not implicitly {@link graft.store.v1.Entry.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Entry
                 * @static
                 * @param {graft.store.v1.Entry.$Properties} message Entry message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Entry.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.key);
                    if (message.revision != null && $Object.hasOwnProperty.call(message, "revision") && (typeof message.revision === "object" ? message.revision.low || message.revision.high : message.revision !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.revision);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Entry message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Entry
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Entry & graft.store.v1.Entry.$Shape} Entry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Entry.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Entry();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.revision = value;
                                else
                                    delete message.revision;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Entry;
            })();

            v1.Transaction = (function() {

                /**
                 * Properties of a Transaction.
                 * @typedef {Object} graft.store.v1.Transaction.$Properties
                 * @property {Array.<graft.store.v1.Condition.$Properties>|null} [conditions] Transaction conditions
                 * @property {Array.<graft.store.v1.Write.$Properties>|null} [writes] Transaction writes
                 * @property {graft.store.v1.LeaseRef.$Properties|null} [lease] Transaction lease
                 * @property {graft.store.v1.Fence.$Properties|null} [fence] Transaction fence
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Transaction.
                 * @memberof graft.store.v1
                 * @interface ITransaction
                 * @augments graft.store.v1.Transaction.$Properties
                 * @deprecated Use graft.store.v1.Transaction.$Properties instead.
                 */

                /**
                 * Shape of a Transaction.
                 * @typedef {graft.store.v1.Transaction.$Properties} graft.store.v1.Transaction.$Shape
                 */

                /**
                 * Constructs a new Transaction.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Transaction.
                 * @constructor
                 * @param {graft.store.v1.Transaction.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Transaction = function (properties) {
                    this.conditions = [];
                    this.writes = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Transaction conditions.
                 * @member {Array.<graft.store.v1.Condition.$Properties>} conditions
                 * @memberof graft.store.v1.Transaction
                 * @instance
                 */
                Transaction.prototype.conditions = $util.emptyArray;

                /**
                 * Transaction writes.
                 * @member {Array.<graft.store.v1.Write.$Properties>} writes
                 * @memberof graft.store.v1.Transaction
                 * @instance
                 */
                Transaction.prototype.writes = $util.emptyArray;

                /**
                 * Transaction lease.
                 * @member {graft.store.v1.LeaseRef.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.Transaction
                 * @instance
                 */
                Transaction.prototype.lease = null;

                /**
                 * Transaction fence.
                 * @member {graft.store.v1.Fence.$Properties|null|undefined} fence
                 * @memberof graft.store.v1.Transaction
                 * @instance
                 */
                Transaction.prototype.fence = null;

                /**
                 * Creates a new Transaction instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Transaction
                 * @static
                 * @param {graft.store.v1.Transaction.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Transaction} Transaction instance
                 * @type {{
                 *   (properties: graft.store.v1.Transaction.$Shape): graft.store.v1.Transaction & graft.store.v1.Transaction.$Shape;
                 *   (properties?: graft.store.v1.Transaction.$Properties): graft.store.v1.Transaction;
                 * }}
                 */
                Transaction.create = function(properties) {
                    return new Transaction(properties);
                };

                /**
                 * Encodes the specified Transaction message. Does not implicitly {@link graft.store.v1.Transaction.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Transaction
                 * @static
                 * @param {graft.store.v1.Transaction.$Properties} message Transaction message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Transaction.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.conditions != null && message.conditions.length)
                        for (let i = 0; i < message.conditions.length; ++i)
                            $root.graft.store.v1.Condition.encode(message.conditions[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.writes != null && message.writes.length)
                        for (let i = 0; i < message.writes.length; ++i)
                            $root.graft.store.v1.Write.encode(message.writes[i], writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.fence != null && $Object.hasOwnProperty.call(message, "fence"))
                        $root.graft.store.v1.Fence.encode(message.fence, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Transaction message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Transaction
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Transaction & graft.store.v1.Transaction.$Shape} Transaction
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Transaction.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Transaction();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.conditions && message.conditions.length))
                                    message.conditions = [];
                                message.conditions.push($root.graft.store.v1.Condition.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.writes && message.writes.length))
                                    message.writes = [];
                                message.writes.push($root.graft.store.v1.Write.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRef.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.fence = $root.graft.store.v1.Fence.decode(reader, reader.size(), $undefined, _depth + 1, message.fence);
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Transaction;
            })();

            v1.Condition = (function() {

                /**
                 * Properties of a Condition.
                 * @typedef {Object} graft.store.v1.Condition.$Properties
                 * @property {string|null} [key] Condition key
                 * @property {graft.store.v1.Condition.Kind|null} [kind] Condition kind
                 * @property {number|null} [revision] Condition revision
                 * @property {Uint8Array|null} [value] Condition value
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Condition.
                 * @memberof graft.store.v1
                 * @interface ICondition
                 * @augments graft.store.v1.Condition.$Properties
                 * @deprecated Use graft.store.v1.Condition.$Properties instead.
                 */

                /**
                 * Shape of a Condition.
                 * @typedef {graft.store.v1.Condition.$Properties} graft.store.v1.Condition.$Shape
                 */

                /**
                 * Constructs a new Condition.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Condition.
                 * @constructor
                 * @param {graft.store.v1.Condition.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Condition = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Condition key.
                 * @member {string} key
                 * @memberof graft.store.v1.Condition
                 * @instance
                 */
                Condition.prototype.key = "";

                /**
                 * Condition kind.
                 * @member {graft.store.v1.Condition.Kind} kind
                 * @memberof graft.store.v1.Condition
                 * @instance
                 */
                Condition.prototype.kind = 0;

                /**
                 * Condition revision.
                 * @member {number} revision
                 * @memberof graft.store.v1.Condition
                 * @instance
                 */
                Condition.prototype.revision = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Condition value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Condition
                 * @instance
                 */
                Condition.prototype.value = $util.newBuffer([]);

                /**
                 * Creates a new Condition instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Condition
                 * @static
                 * @param {graft.store.v1.Condition.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Condition} Condition instance
                 * @type {{
                 *   (properties: graft.store.v1.Condition.$Shape): graft.store.v1.Condition & graft.store.v1.Condition.$Shape;
                 *   (properties?: graft.store.v1.Condition.$Properties): graft.store.v1.Condition;
                 * }}
                 */
                Condition.create = function(properties) {
                    return new Condition(properties);
                };

                /**
                 * Encodes the specified Condition message. Does not implicitly {@link graft.store.v1.Condition.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Condition
                 * @static
                 * @param {graft.store.v1.Condition.$Properties} message Condition message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Condition.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.key);
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(/* id 2, wireType 0 =*/16).int32(message.kind);
                    if (message.revision != null && $Object.hasOwnProperty.call(message, "revision") && (typeof message.revision === "object" ? message.revision.low || message.revision.high : message.revision !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.revision);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 4, wireType 2 =*/34).bytes(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Condition message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Condition
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Condition & graft.store.v1.Condition.$Shape} Condition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Condition.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Condition();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.kind = value;
                                else
                                    delete message.kind;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.revision = value;
                                else
                                    delete message.revision;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                /**
                 * Kind enum.
                 * @name graft.store.v1.Condition.Kind
                 * @enum {number}
                 * @property {number} KIND_UNSPECIFIED=0 KIND_UNSPECIFIED value
                 * @property {number} ABSENT=1 ABSENT value
                 * @property {number} REVISION=2 REVISION value
                 * @property {number} VALUE=3 VALUE value
                 */
                Condition.Kind = (function() {
                    const valuesById = $Object.create(null), values = $Object.create(valuesById);
                    values[valuesById[0] = "KIND_UNSPECIFIED"] = 0;
                    values[valuesById[1] = "ABSENT"] = 1;
                    values[valuesById[2] = "REVISION"] = 2;
                    values[valuesById[3] = "VALUE"] = 3;
                    return values;
                })();

                return Condition;
            })();

            v1.Write = (function() {

                /**
                 * Properties of a Write.
                 * @typedef {Object} graft.store.v1.Write.$Properties
                 * @property {string|null} [key] Write key
                 * @property {boolean|null} [remove] Write remove
                 * @property {Uint8Array|null} [value] Write value
                 * @property {number|null} [ttlMs] Write ttlMs
                 * @property {boolean|null} [ephemeral] Write ephemeral
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Write.
                 * @memberof graft.store.v1
                 * @interface IWrite
                 * @augments graft.store.v1.Write.$Properties
                 * @deprecated Use graft.store.v1.Write.$Properties instead.
                 */

                /**
                 * Shape of a Write.
                 * @typedef {graft.store.v1.Write.$Properties} graft.store.v1.Write.$Shape
                 */

                /**
                 * Constructs a new Write.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Write.
                 * @constructor
                 * @param {graft.store.v1.Write.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Write = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Write key.
                 * @member {string} key
                 * @memberof graft.store.v1.Write
                 * @instance
                 */
                Write.prototype.key = "";

                /**
                 * Write remove.
                 * @member {boolean} remove
                 * @memberof graft.store.v1.Write
                 * @instance
                 */
                Write.prototype.remove = false;

                /**
                 * Write value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Write
                 * @instance
                 */
                Write.prototype.value = $util.newBuffer([]);

                /**
                 * Write ttlMs.
                 * @member {number} ttlMs
                 * @memberof graft.store.v1.Write
                 * @instance
                 */
                Write.prototype.ttlMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Write ephemeral.
                 * @member {boolean} ephemeral
                 * @memberof graft.store.v1.Write
                 * @instance
                 */
                Write.prototype.ephemeral = false;

                /**
                 * Creates a new Write instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Write
                 * @static
                 * @param {graft.store.v1.Write.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Write} Write instance
                 * @type {{
                 *   (properties: graft.store.v1.Write.$Shape): graft.store.v1.Write & graft.store.v1.Write.$Shape;
                 *   (properties?: graft.store.v1.Write.$Properties): graft.store.v1.Write;
                 * }}
                 */
                Write.create = function(properties) {
                    return new Write(properties);
                };

                /**
                 * Encodes the specified Write message. Does not implicitly {@link graft.store.v1.Write.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Write
                 * @static
                 * @param {graft.store.v1.Write.$Properties} message Write message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Write.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.key);
                    if (message.remove != null && $Object.hasOwnProperty.call(message, "remove") && message.remove !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.remove);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.value);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.ttlMs);
                    if (message.ephemeral != null && $Object.hasOwnProperty.call(message, "ephemeral") && message.ephemeral !== false)
                        writer.uint32(/* id 5, wireType 0 =*/40).bool(message.ephemeral);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Write message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Write
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Write & graft.store.v1.Write.$Shape} Write
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Write.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Write();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.remove = value;
                                else
                                    delete message.remove;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.ttlMs = value;
                                else
                                    delete message.ttlMs;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.ephemeral = value;
                                else
                                    delete message.ephemeral;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Write;
            })();

            v1.Fence = (function() {

                /**
                 * Properties of a Fence.
                 * @typedef {Object} graft.store.v1.Fence.$Properties
                 * @property {string|null} [leaseId] Fence leaseId
                 * @property {number|null} [claim] Fence claim
                 * @property {number|null} [token] Fence token
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Fence.
                 * @memberof graft.store.v1
                 * @interface IFence
                 * @augments graft.store.v1.Fence.$Properties
                 * @deprecated Use graft.store.v1.Fence.$Properties instead.
                 */

                /**
                 * Shape of a Fence.
                 * @typedef {graft.store.v1.Fence.$Properties} graft.store.v1.Fence.$Shape
                 */

                /**
                 * Constructs a new Fence.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Fence.
                 * @constructor
                 * @param {graft.store.v1.Fence.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Fence = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Fence leaseId.
                 * @member {string} leaseId
                 * @memberof graft.store.v1.Fence
                 * @instance
                 */
                Fence.prototype.leaseId = "";

                /**
                 * Fence claim.
                 * @member {number} claim
                 * @memberof graft.store.v1.Fence
                 * @instance
                 */
                Fence.prototype.claim = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Fence token.
                 * @member {number} token
                 * @memberof graft.store.v1.Fence
                 * @instance
                 */
                Fence.prototype.token = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Fence instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Fence
                 * @static
                 * @param {graft.store.v1.Fence.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Fence} Fence instance
                 * @type {{
                 *   (properties: graft.store.v1.Fence.$Shape): graft.store.v1.Fence & graft.store.v1.Fence.$Shape;
                 *   (properties?: graft.store.v1.Fence.$Properties): graft.store.v1.Fence;
                 * }}
                 */
                Fence.create = function(properties) {
                    return new Fence(properties);
                };

                /**
                 * Encodes the specified Fence message. Does not implicitly {@link graft.store.v1.Fence.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Fence
                 * @static
                 * @param {graft.store.v1.Fence.$Properties} message Fence message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Fence.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.leaseId != null && $Object.hasOwnProperty.call(message, "leaseId") && message.leaseId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.leaseId);
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.claim);
                    if (message.token != null && $Object.hasOwnProperty.call(message, "token") && (typeof message.token === "object" ? message.token.low || message.token.high : message.token !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.token);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Fence message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Fence
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Fence & graft.store.v1.Fence.$Shape} Fence
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Fence.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Fence();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.leaseId = value;
                                else
                                    delete message.leaseId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.claim = value;
                                else
                                    delete message.claim;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.token = value;
                                else
                                    delete message.token;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Fence;
            })();

            v1.TransactionResult = (function() {

                /**
                 * Properties of a TransactionResult.
                 * @typedef {Object} graft.store.v1.TransactionResult.$Properties
                 * @property {boolean|null} [done] TransactionResult done
                 * @property {number|null} [revision] TransactionResult revision
                 * @property {Array.<number>|null} [previous] TransactionResult previous
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a TransactionResult.
                 * @memberof graft.store.v1
                 * @interface ITransactionResult
                 * @augments graft.store.v1.TransactionResult.$Properties
                 * @deprecated Use graft.store.v1.TransactionResult.$Properties instead.
                 */

                /**
                 * Shape of a TransactionResult.
                 * @typedef {graft.store.v1.TransactionResult.$Properties} graft.store.v1.TransactionResult.$Shape
                 */

                /**
                 * Constructs a new TransactionResult.
                 * @memberof graft.store.v1
                 * @classdesc Represents a TransactionResult.
                 * @constructor
                 * @param {graft.store.v1.TransactionResult.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const TransactionResult = function (properties) {
                    this.previous = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * TransactionResult done.
                 * @member {boolean} done
                 * @memberof graft.store.v1.TransactionResult
                 * @instance
                 */
                TransactionResult.prototype.done = false;

                /**
                 * TransactionResult revision.
                 * @member {number} revision
                 * @memberof graft.store.v1.TransactionResult
                 * @instance
                 */
                TransactionResult.prototype.revision = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * TransactionResult previous.
                 * @member {Array.<number>} previous
                 * @memberof graft.store.v1.TransactionResult
                 * @instance
                 */
                TransactionResult.prototype.previous = $util.emptyArray;

                /**
                 * Creates a new TransactionResult instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.TransactionResult
                 * @static
                 * @param {graft.store.v1.TransactionResult.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.TransactionResult} TransactionResult instance
                 * @type {{
                 *   (properties: graft.store.v1.TransactionResult.$Shape): graft.store.v1.TransactionResult & graft.store.v1.TransactionResult.$Shape;
                 *   (properties?: graft.store.v1.TransactionResult.$Properties): graft.store.v1.TransactionResult;
                 * }}
                 */
                TransactionResult.create = function(properties) {
                    return new TransactionResult(properties);
                };

                /**
                 * Encodes the specified TransactionResult message. Does not implicitly {@link graft.store.v1.TransactionResult.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.TransactionResult
                 * @static
                 * @param {graft.store.v1.TransactionResult.$Properties} message TransactionResult message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                TransactionResult.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.done != null && $Object.hasOwnProperty.call(message, "done") && message.done !== false)
                        writer.uint32(/* id 1, wireType 0 =*/8).bool(message.done);
                    if (message.revision != null && $Object.hasOwnProperty.call(message, "revision") && (typeof message.revision === "object" ? message.revision.low || message.revision.high : message.revision !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.revision);
                    if (message.previous != null && message.previous.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).uint64s(message.previous);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a TransactionResult message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.TransactionResult
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.TransactionResult & graft.store.v1.TransactionResult.$Shape} TransactionResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                TransactionResult.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.TransactionResult();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.done = value;
                                else
                                    delete message.done;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.revision = value;
                                else
                                    delete message.revision;
                                continue;
                            }
                        case 3: {
                                if (wireType === 2) {
                                    if (!(message.previous && message.previous.length))
                                        message.previous = [];
                                    reader.uint64s(message.previous);
                                    continue;
                                }
                                if (wireType !== 0)
                                    break;
                                if (!(message.previous && message.previous.length))
                                    message.previous = [];
                                message.previous.push(reader.uint64());
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return TransactionResult;
            })();

            v1.GrantLease = (function() {

                /**
                 * Properties of a GrantLease.
                 * @typedef {Object} graft.store.v1.GrantLease.$Properties
                 * @property {string|null} [id] GrantLease id
                 * @property {number|null} [ttlMs] GrantLease ttlMs
                 * @property {string|null} [client] GrantLease client
                 * @property {string|null} [presence] GrantLease presence
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a GrantLease.
                 * @memberof graft.store.v1
                 * @interface IGrantLease
                 * @augments graft.store.v1.GrantLease.$Properties
                 * @deprecated Use graft.store.v1.GrantLease.$Properties instead.
                 */

                /**
                 * Shape of a GrantLease.
                 * @typedef {graft.store.v1.GrantLease.$Properties} graft.store.v1.GrantLease.$Shape
                 */

                /**
                 * Constructs a new GrantLease.
                 * @memberof graft.store.v1
                 * @classdesc Represents a GrantLease.
                 * @constructor
                 * @param {graft.store.v1.GrantLease.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const GrantLease = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * GrantLease id.
                 * @member {string} id
                 * @memberof graft.store.v1.GrantLease
                 * @instance
                 */
                GrantLease.prototype.id = "";

                /**
                 * GrantLease ttlMs.
                 * @member {number} ttlMs
                 * @memberof graft.store.v1.GrantLease
                 * @instance
                 */
                GrantLease.prototype.ttlMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * GrantLease client.
                 * @member {string} client
                 * @memberof graft.store.v1.GrantLease
                 * @instance
                 */
                GrantLease.prototype.client = "";

                /**
                 * GrantLease presence.
                 * @member {string} presence
                 * @memberof graft.store.v1.GrantLease
                 * @instance
                 */
                GrantLease.prototype.presence = "";

                /**
                 * Creates a new GrantLease instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.GrantLease
                 * @static
                 * @param {graft.store.v1.GrantLease.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.GrantLease} GrantLease instance
                 * @type {{
                 *   (properties: graft.store.v1.GrantLease.$Shape): graft.store.v1.GrantLease & graft.store.v1.GrantLease.$Shape;
                 *   (properties?: graft.store.v1.GrantLease.$Properties): graft.store.v1.GrantLease;
                 * }}
                 */
                GrantLease.create = function(properties) {
                    return new GrantLease(properties);
                };

                /**
                 * Encodes the specified GrantLease message. Does not implicitly {@link graft.store.v1.GrantLease.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.GrantLease
                 * @static
                 * @param {graft.store.v1.GrantLease.$Properties} message GrantLease message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                GrantLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.id);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.ttlMs);
                    if (message.client != null && $Object.hasOwnProperty.call(message, "client") && message.client !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.client);
                    if (message.presence != null && $Object.hasOwnProperty.call(message, "presence") && message.presence !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.presence);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a GrantLease message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.GrantLease
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.GrantLease & graft.store.v1.GrantLease.$Shape} GrantLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                GrantLease.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.GrantLease();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.id = value;
                                else
                                    delete message.id;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.ttlMs = value;
                                else
                                    delete message.ttlMs;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.client = value;
                                else
                                    delete message.client;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.presence = value;
                                else
                                    delete message.presence;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return GrantLease;
            })();

            v1.RevokeLease = (function() {

                /**
                 * Properties of a RevokeLease.
                 * @typedef {Object} graft.store.v1.RevokeLease.$Properties
                 * @property {string|null} [id] RevokeLease id
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a RevokeLease.
                 * @memberof graft.store.v1
                 * @interface IRevokeLease
                 * @augments graft.store.v1.RevokeLease.$Properties
                 * @deprecated Use graft.store.v1.RevokeLease.$Properties instead.
                 */

                /**
                 * Shape of a RevokeLease.
                 * @typedef {graft.store.v1.RevokeLease.$Properties} graft.store.v1.RevokeLease.$Shape
                 */

                /**
                 * Constructs a new RevokeLease.
                 * @memberof graft.store.v1
                 * @classdesc Represents a RevokeLease.
                 * @constructor
                 * @param {graft.store.v1.RevokeLease.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const RevokeLease = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * RevokeLease id.
                 * @member {string} id
                 * @memberof graft.store.v1.RevokeLease
                 * @instance
                 */
                RevokeLease.prototype.id = "";

                /**
                 * Creates a new RevokeLease instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.RevokeLease
                 * @static
                 * @param {graft.store.v1.RevokeLease.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.RevokeLease} RevokeLease instance
                 * @type {{
                 *   (properties: graft.store.v1.RevokeLease.$Shape): graft.store.v1.RevokeLease & graft.store.v1.RevokeLease.$Shape;
                 *   (properties?: graft.store.v1.RevokeLease.$Properties): graft.store.v1.RevokeLease;
                 * }}
                 */
                RevokeLease.create = function(properties) {
                    return new RevokeLease(properties);
                };

                /**
                 * Encodes the specified RevokeLease message. Does not implicitly {@link graft.store.v1.RevokeLease.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.RevokeLease
                 * @static
                 * @param {graft.store.v1.RevokeLease.$Properties} message RevokeLease message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                RevokeLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.id);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a RevokeLease message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.RevokeLease
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.RevokeLease & graft.store.v1.RevokeLease.$Shape} RevokeLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                RevokeLease.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.RevokeLease();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.id = value;
                                else
                                    delete message.id;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return RevokeLease;
            })();

            v1.LeaseRef = (function() {

                /**
                 * Properties of a LeaseRef.
                 * @typedef {Object} graft.store.v1.LeaseRef.$Properties
                 * @property {string|null} [id] LeaseRef id
                 * @property {number|null} [version] LeaseRef version
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a LeaseRef.
                 * @memberof graft.store.v1
                 * @interface ILeaseRef
                 * @augments graft.store.v1.LeaseRef.$Properties
                 * @deprecated Use graft.store.v1.LeaseRef.$Properties instead.
                 */

                /**
                 * Shape of a LeaseRef.
                 * @typedef {graft.store.v1.LeaseRef.$Properties} graft.store.v1.LeaseRef.$Shape
                 */

                /**
                 * Constructs a new LeaseRef.
                 * @memberof graft.store.v1
                 * @classdesc Represents a LeaseRef.
                 * @constructor
                 * @param {graft.store.v1.LeaseRef.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const LeaseRef = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * LeaseRef id.
                 * @member {string} id
                 * @memberof graft.store.v1.LeaseRef
                 * @instance
                 */
                LeaseRef.prototype.id = "";

                /**
                 * LeaseRef version.
                 * @member {number} version
                 * @memberof graft.store.v1.LeaseRef
                 * @instance
                 */
                LeaseRef.prototype.version = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new LeaseRef instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.LeaseRef
                 * @static
                 * @param {graft.store.v1.LeaseRef.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.LeaseRef} LeaseRef instance
                 * @type {{
                 *   (properties: graft.store.v1.LeaseRef.$Shape): graft.store.v1.LeaseRef & graft.store.v1.LeaseRef.$Shape;
                 *   (properties?: graft.store.v1.LeaseRef.$Properties): graft.store.v1.LeaseRef;
                 * }}
                 */
                LeaseRef.create = function(properties) {
                    return new LeaseRef(properties);
                };

                /**
                 * Encodes the specified LeaseRef message. Does not implicitly {@link graft.store.v1.LeaseRef.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.LeaseRef
                 * @static
                 * @param {graft.store.v1.LeaseRef.$Properties} message LeaseRef message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                LeaseRef.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.id);
                    if (message.version != null && $Object.hasOwnProperty.call(message, "version") && (typeof message.version === "object" ? message.version.low || message.version.high : message.version !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.version);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a LeaseRef message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.LeaseRef
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaseRef & graft.store.v1.LeaseRef.$Shape} LeaseRef
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                LeaseRef.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.LeaseRef();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.id = value;
                                else
                                    delete message.id;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.version = value;
                                else
                                    delete message.version;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return LeaseRef;
            })();

            v1.RenewLease = (function() {

                /**
                 * Properties of a RenewLease.
                 * @typedef {Object} graft.store.v1.RenewLease.$Properties
                 * @property {graft.store.v1.LeaseRef.$Properties|null} [lease] RenewLease lease
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a RenewLease.
                 * @memberof graft.store.v1
                 * @interface IRenewLease
                 * @augments graft.store.v1.RenewLease.$Properties
                 * @deprecated Use graft.store.v1.RenewLease.$Properties instead.
                 */

                /**
                 * Shape of a RenewLease.
                 * @typedef {graft.store.v1.RenewLease.$Properties} graft.store.v1.RenewLease.$Shape
                 */

                /**
                 * Constructs a new RenewLease.
                 * @memberof graft.store.v1
                 * @classdesc Represents a RenewLease.
                 * @constructor
                 * @param {graft.store.v1.RenewLease.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const RenewLease = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * RenewLease lease.
                 * @member {graft.store.v1.LeaseRef.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.RenewLease
                 * @instance
                 */
                RenewLease.prototype.lease = null;

                /**
                 * Creates a new RenewLease instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.RenewLease
                 * @static
                 * @param {graft.store.v1.RenewLease.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.RenewLease} RenewLease instance
                 * @type {{
                 *   (properties: graft.store.v1.RenewLease.$Shape): graft.store.v1.RenewLease & graft.store.v1.RenewLease.$Shape;
                 *   (properties?: graft.store.v1.RenewLease.$Properties): graft.store.v1.RenewLease;
                 * }}
                 */
                RenewLease.create = function(properties) {
                    return new RenewLease(properties);
                };

                /**
                 * Encodes the specified RenewLease message. Does not implicitly {@link graft.store.v1.RenewLease.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.RenewLease
                 * @static
                 * @param {graft.store.v1.RenewLease.$Properties} message RenewLease message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                RenewLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a RenewLease message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.RenewLease
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.RenewLease & graft.store.v1.RenewLease.$Shape} RenewLease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                RenewLease.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.RenewLease();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRef.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return RenewLease;
            })();

            /**
             * LockKind enum.
             * @name graft.store.v1.LockKind
             * @enum {number}
             * @property {number} LOCK=0 LOCK value
             * @property {number} ELECTION=1 ELECTION value
             * @property {number} ONCE=2 ONCE value
             */
            v1.LockKind = (function() {
                const valuesById = $Object.create(null), values = $Object.create(valuesById);
                values[valuesById[0] = "LOCK"] = 0;
                values[valuesById[1] = "ELECTION"] = 1;
                values[valuesById[2] = "ONCE"] = 2;
                return values;
            })();

            v1.Acquire = (function() {

                /**
                 * Properties of an Acquire.
                 * @typedef {Object} graft.store.v1.Acquire.$Properties
                 * @property {graft.store.v1.LeaseRef.$Properties|null} [lease] Acquire lease
                 * @property {number|null} [claim] Acquire claim
                 * @property {graft.store.v1.LockKind|null} [kind] Acquire kind
                 * @property {string|null} [name] Acquire name
                 * @property {number|null} [limit] Acquire limit
                 * @property {boolean|null} [ifAvailable] Acquire ifAvailable
                 * @property {Uint8Array|null} [value] Acquire value
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an Acquire.
                 * @memberof graft.store.v1
                 * @interface IAcquire
                 * @augments graft.store.v1.Acquire.$Properties
                 * @deprecated Use graft.store.v1.Acquire.$Properties instead.
                 */

                /**
                 * Shape of an Acquire.
                 * @typedef {graft.store.v1.Acquire.$Properties} graft.store.v1.Acquire.$Shape
                 */

                /**
                 * Constructs a new Acquire.
                 * @memberof graft.store.v1
                 * @classdesc Represents an Acquire.
                 * @constructor
                 * @param {graft.store.v1.Acquire.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Acquire = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Acquire lease.
                 * @member {graft.store.v1.LeaseRef.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.lease = null;

                /**
                 * Acquire claim.
                 * @member {number} claim
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.claim = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Acquire kind.
                 * @member {graft.store.v1.LockKind} kind
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.kind = 0;

                /**
                 * Acquire name.
                 * @member {string} name
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.name = "";

                /**
                 * Acquire limit.
                 * @member {number} limit
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.limit = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Acquire ifAvailable.
                 * @member {boolean} ifAvailable
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.ifAvailable = false;

                /**
                 * Acquire value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Acquire
                 * @instance
                 */
                Acquire.prototype.value = $util.newBuffer([]);

                /**
                 * Creates a new Acquire instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Acquire
                 * @static
                 * @param {graft.store.v1.Acquire.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Acquire} Acquire instance
                 * @type {{
                 *   (properties: graft.store.v1.Acquire.$Shape): graft.store.v1.Acquire & graft.store.v1.Acquire.$Shape;
                 *   (properties?: graft.store.v1.Acquire.$Properties): graft.store.v1.Acquire;
                 * }}
                 */
                Acquire.create = function(properties) {
                    return new Acquire(properties);
                };

                /**
                 * Encodes the specified Acquire message. Does not implicitly {@link graft.store.v1.Acquire.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Acquire
                 * @static
                 * @param {graft.store.v1.Acquire.$Properties} message Acquire message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Acquire.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.claim);
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(/* id 3, wireType 0 =*/24).int32(message.kind);
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.name);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.limit);
                    if (message.ifAvailable != null && $Object.hasOwnProperty.call(message, "ifAvailable") && message.ifAvailable !== false)
                        writer.uint32(/* id 6, wireType 0 =*/48).bool(message.ifAvailable);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 7, wireType 2 =*/58).bytes(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an Acquire message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Acquire
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Acquire & graft.store.v1.Acquire.$Shape} Acquire
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Acquire.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Acquire();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRef.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.claim = value;
                                else
                                    delete message.claim;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.kind = value;
                                else
                                    delete message.kind;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.limit = value;
                                else
                                    delete message.limit;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.ifAvailable = value;
                                else
                                    delete message.ifAvailable;
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Acquire;
            })();

            v1.AcquireLocks = (function() {

                /**
                 * Properties of an AcquireLocks.
                 * @typedef {Object} graft.store.v1.AcquireLocks.$Properties
                 * @property {graft.store.v1.LeaseRef.$Properties|null} [lease] AcquireLocks lease
                 * @property {number|null} [claim] AcquireLocks claim
                 * @property {Array.<string>|null} [names] AcquireLocks names
                 * @property {number|null} [limit] AcquireLocks limit
                 * @property {boolean|null} [ifAvailable] AcquireLocks ifAvailable
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an AcquireLocks.
                 * @memberof graft.store.v1
                 * @interface IAcquireLocks
                 * @augments graft.store.v1.AcquireLocks.$Properties
                 * @deprecated Use graft.store.v1.AcquireLocks.$Properties instead.
                 */

                /**
                 * Shape of an AcquireLocks.
                 * @typedef {graft.store.v1.AcquireLocks.$Properties} graft.store.v1.AcquireLocks.$Shape
                 */

                /**
                 * Constructs a new AcquireLocks.
                 * @memberof graft.store.v1
                 * @classdesc Represents an AcquireLocks.
                 * @constructor
                 * @param {graft.store.v1.AcquireLocks.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const AcquireLocks = function (properties) {
                    this.names = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * AcquireLocks lease.
                 * @member {graft.store.v1.LeaseRef.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.AcquireLocks
                 * @instance
                 */
                AcquireLocks.prototype.lease = null;

                /**
                 * AcquireLocks claim.
                 * @member {number} claim
                 * @memberof graft.store.v1.AcquireLocks
                 * @instance
                 */
                AcquireLocks.prototype.claim = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AcquireLocks names.
                 * @member {Array.<string>} names
                 * @memberof graft.store.v1.AcquireLocks
                 * @instance
                 */
                AcquireLocks.prototype.names = $util.emptyArray;

                /**
                 * AcquireLocks limit.
                 * @member {number} limit
                 * @memberof graft.store.v1.AcquireLocks
                 * @instance
                 */
                AcquireLocks.prototype.limit = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * AcquireLocks ifAvailable.
                 * @member {boolean} ifAvailable
                 * @memberof graft.store.v1.AcquireLocks
                 * @instance
                 */
                AcquireLocks.prototype.ifAvailable = false;

                /**
                 * Creates a new AcquireLocks instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.AcquireLocks
                 * @static
                 * @param {graft.store.v1.AcquireLocks.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.AcquireLocks} AcquireLocks instance
                 * @type {{
                 *   (properties: graft.store.v1.AcquireLocks.$Shape): graft.store.v1.AcquireLocks & graft.store.v1.AcquireLocks.$Shape;
                 *   (properties?: graft.store.v1.AcquireLocks.$Properties): graft.store.v1.AcquireLocks;
                 * }}
                 */
                AcquireLocks.create = function(properties) {
                    return new AcquireLocks(properties);
                };

                /**
                 * Encodes the specified AcquireLocks message. Does not implicitly {@link graft.store.v1.AcquireLocks.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.AcquireLocks
                 * @static
                 * @param {graft.store.v1.AcquireLocks.$Properties} message AcquireLocks message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                AcquireLocks.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.claim);
                    if (message.names != null && message.names.length)
                        for (let i = 0; i < message.names.length; ++i)
                            writer.uint32(/* id 4, wireType 2 =*/34).string(message.names[i]);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.limit);
                    if (message.ifAvailable != null && $Object.hasOwnProperty.call(message, "ifAvailable") && message.ifAvailable !== false)
                        writer.uint32(/* id 6, wireType 0 =*/48).bool(message.ifAvailable);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an AcquireLocks message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.AcquireLocks
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.AcquireLocks & graft.store.v1.AcquireLocks.$Shape} AcquireLocks
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                AcquireLocks.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.AcquireLocks();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRef.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.claim = value;
                                else
                                    delete message.claim;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.names && message.names.length))
                                    message.names = [];
                                message.names.push(reader.stringVerify());
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.limit = value;
                                else
                                    delete message.limit;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.ifAvailable = value;
                                else
                                    delete message.ifAvailable;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return AcquireLocks;
            })();

            v1.Release = (function() {

                /**
                 * Properties of a Release.
                 * @typedef {Object} graft.store.v1.Release.$Properties
                 * @property {graft.store.v1.LeaseRef.$Properties|null} [lease] Release lease
                 * @property {number|null} [claim] Release claim
                 * @property {number|null} [keepMs] Release keepMs
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Release.
                 * @memberof graft.store.v1
                 * @interface IRelease
                 * @augments graft.store.v1.Release.$Properties
                 * @deprecated Use graft.store.v1.Release.$Properties instead.
                 */

                /**
                 * Shape of a Release.
                 * @typedef {graft.store.v1.Release.$Properties} graft.store.v1.Release.$Shape
                 */

                /**
                 * Constructs a new Release.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Release.
                 * @constructor
                 * @param {graft.store.v1.Release.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Release = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Release lease.
                 * @member {graft.store.v1.LeaseRef.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.Release
                 * @instance
                 */
                Release.prototype.lease = null;

                /**
                 * Release claim.
                 * @member {number} claim
                 * @memberof graft.store.v1.Release
                 * @instance
                 */
                Release.prototype.claim = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Release keepMs.
                 * @member {number} keepMs
                 * @memberof graft.store.v1.Release
                 * @instance
                 */
                Release.prototype.keepMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Release instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Release
                 * @static
                 * @param {graft.store.v1.Release.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Release} Release instance
                 * @type {{
                 *   (properties: graft.store.v1.Release.$Shape): graft.store.v1.Release & graft.store.v1.Release.$Shape;
                 *   (properties?: graft.store.v1.Release.$Properties): graft.store.v1.Release;
                 * }}
                 */
                Release.create = function(properties) {
                    return new Release(properties);
                };

                /**
                 * Encodes the specified Release message. Does not implicitly {@link graft.store.v1.Release.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Release
                 * @static
                 * @param {graft.store.v1.Release.$Properties} message Release message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Release.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.claim);
                    if (message.keepMs != null && $Object.hasOwnProperty.call(message, "keepMs") && (typeof message.keepMs === "object" ? message.keepMs.low || message.keepMs.high : message.keepMs !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.keepMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Release message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Release
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Release & graft.store.v1.Release.$Shape} Release
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Release.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Release();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRef.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.claim = value;
                                else
                                    delete message.claim;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.keepMs = value;
                                else
                                    delete message.keepMs;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Release;
            })();

            v1.AwaitClaim = (function() {

                /**
                 * Properties of an AwaitClaim.
                 * @typedef {Object} graft.store.v1.AwaitClaim.$Properties
                 * @property {string|null} [leaseId] AwaitClaim leaseId
                 * @property {number|null} [claim] AwaitClaim claim
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an AwaitClaim.
                 * @memberof graft.store.v1
                 * @interface IAwaitClaim
                 * @augments graft.store.v1.AwaitClaim.$Properties
                 * @deprecated Use graft.store.v1.AwaitClaim.$Properties instead.
                 */

                /**
                 * Shape of an AwaitClaim.
                 * @typedef {graft.store.v1.AwaitClaim.$Properties} graft.store.v1.AwaitClaim.$Shape
                 */

                /**
                 * Constructs a new AwaitClaim.
                 * @memberof graft.store.v1
                 * @classdesc Represents an AwaitClaim.
                 * @constructor
                 * @param {graft.store.v1.AwaitClaim.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const AwaitClaim = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * AwaitClaim leaseId.
                 * @member {string} leaseId
                 * @memberof graft.store.v1.AwaitClaim
                 * @instance
                 */
                AwaitClaim.prototype.leaseId = "";

                /**
                 * AwaitClaim claim.
                 * @member {number} claim
                 * @memberof graft.store.v1.AwaitClaim
                 * @instance
                 */
                AwaitClaim.prototype.claim = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new AwaitClaim instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.AwaitClaim
                 * @static
                 * @param {graft.store.v1.AwaitClaim.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.AwaitClaim} AwaitClaim instance
                 * @type {{
                 *   (properties: graft.store.v1.AwaitClaim.$Shape): graft.store.v1.AwaitClaim & graft.store.v1.AwaitClaim.$Shape;
                 *   (properties?: graft.store.v1.AwaitClaim.$Properties): graft.store.v1.AwaitClaim;
                 * }}
                 */
                AwaitClaim.create = function(properties) {
                    return new AwaitClaim(properties);
                };

                /**
                 * Encodes the specified AwaitClaim message. Does not implicitly {@link graft.store.v1.AwaitClaim.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.AwaitClaim
                 * @static
                 * @param {graft.store.v1.AwaitClaim.$Properties} message AwaitClaim message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                AwaitClaim.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.leaseId != null && $Object.hasOwnProperty.call(message, "leaseId") && message.leaseId !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.leaseId);
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.claim);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an AwaitClaim message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.AwaitClaim
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.AwaitClaim & graft.store.v1.AwaitClaim.$Shape} AwaitClaim
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                AwaitClaim.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.AwaitClaim();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.leaseId = value;
                                else
                                    delete message.leaseId;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.claim = value;
                                else
                                    delete message.claim;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return AwaitClaim;
            })();

            v1.ClaimStatus = (function() {

                /**
                 * Properties of a ClaimStatus.
                 * @typedef {Object} graft.store.v1.ClaimStatus.$Properties
                 * @property {graft.store.v1.ClaimStatus.State|null} [state] ClaimStatus state
                 * @property {number|null} [token] ClaimStatus token
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ClaimStatus.
                 * @memberof graft.store.v1
                 * @interface IClaimStatus
                 * @augments graft.store.v1.ClaimStatus.$Properties
                 * @deprecated Use graft.store.v1.ClaimStatus.$Properties instead.
                 */

                /**
                 * Shape of a ClaimStatus.
                 * @typedef {graft.store.v1.ClaimStatus.$Properties} graft.store.v1.ClaimStatus.$Shape
                 */

                /**
                 * Constructs a new ClaimStatus.
                 * @memberof graft.store.v1
                 * @classdesc Represents a ClaimStatus.
                 * @constructor
                 * @param {graft.store.v1.ClaimStatus.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ClaimStatus = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ClaimStatus state.
                 * @member {graft.store.v1.ClaimStatus.State} state
                 * @memberof graft.store.v1.ClaimStatus
                 * @instance
                 */
                ClaimStatus.prototype.state = 0;

                /**
                 * ClaimStatus token.
                 * @member {number} token
                 * @memberof graft.store.v1.ClaimStatus
                 * @instance
                 */
                ClaimStatus.prototype.token = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ClaimStatus instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ClaimStatus
                 * @static
                 * @param {graft.store.v1.ClaimStatus.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ClaimStatus} ClaimStatus instance
                 * @type {{
                 *   (properties: graft.store.v1.ClaimStatus.$Shape): graft.store.v1.ClaimStatus & graft.store.v1.ClaimStatus.$Shape;
                 *   (properties?: graft.store.v1.ClaimStatus.$Properties): graft.store.v1.ClaimStatus;
                 * }}
                 */
                ClaimStatus.create = function(properties) {
                    return new ClaimStatus(properties);
                };

                /**
                 * Encodes the specified ClaimStatus message. Does not implicitly {@link graft.store.v1.ClaimStatus.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ClaimStatus
                 * @static
                 * @param {graft.store.v1.ClaimStatus.$Properties} message ClaimStatus message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ClaimStatus.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.state != null && $Object.hasOwnProperty.call(message, "state") && message.state !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).int32(message.state);
                    if (message.token != null && $Object.hasOwnProperty.call(message, "token") && (typeof message.token === "object" ? message.token.low || message.token.high : message.token !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.token);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ClaimStatus message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ClaimStatus
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ClaimStatus & graft.store.v1.ClaimStatus.$Shape} ClaimStatus
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ClaimStatus.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ClaimStatus();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.state = value;
                                else
                                    delete message.state;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.token = value;
                                else
                                    delete message.token;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                /**
                 * State enum.
                 * @name graft.store.v1.ClaimStatus.State
                 * @enum {number}
                 * @property {number} GONE=0 GONE value
                 * @property {number} WAITING=1 WAITING value
                 * @property {number} HELD=2 HELD value
                 * @property {number} BUSY=3 BUSY value
                 * @property {number} COMPLETE=4 COMPLETE value
                 */
                ClaimStatus.State = (function() {
                    const valuesById = $Object.create(null), values = $Object.create(valuesById);
                    values[valuesById[0] = "GONE"] = 0;
                    values[valuesById[1] = "WAITING"] = 1;
                    values[valuesById[2] = "HELD"] = 2;
                    values[valuesById[3] = "BUSY"] = 3;
                    values[valuesById[4] = "COMPLETE"] = 4;
                    return values;
                })();

                return ClaimStatus;
            })();

            v1.ObserveElection = (function() {

                /**
                 * Properties of an ObserveElection.
                 * @typedef {Object} graft.store.v1.ObserveElection.$Properties
                 * @property {string|null} [name] ObserveElection name
                 * @property {number|null} [knownToken] ObserveElection knownToken
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an ObserveElection.
                 * @memberof graft.store.v1
                 * @interface IObserveElection
                 * @augments graft.store.v1.ObserveElection.$Properties
                 * @deprecated Use graft.store.v1.ObserveElection.$Properties instead.
                 */

                /**
                 * Shape of an ObserveElection.
                 * @typedef {graft.store.v1.ObserveElection.$Properties} graft.store.v1.ObserveElection.$Shape
                 */

                /**
                 * Constructs a new ObserveElection.
                 * @memberof graft.store.v1
                 * @classdesc Represents an ObserveElection.
                 * @constructor
                 * @param {graft.store.v1.ObserveElection.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ObserveElection = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ObserveElection name.
                 * @member {string} name
                 * @memberof graft.store.v1.ObserveElection
                 * @instance
                 */
                ObserveElection.prototype.name = "";

                /**
                 * ObserveElection knownToken.
                 * @member {number} knownToken
                 * @memberof graft.store.v1.ObserveElection
                 * @instance
                 */
                ObserveElection.prototype.knownToken = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ObserveElection instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ObserveElection
                 * @static
                 * @param {graft.store.v1.ObserveElection.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ObserveElection} ObserveElection instance
                 * @type {{
                 *   (properties: graft.store.v1.ObserveElection.$Shape): graft.store.v1.ObserveElection & graft.store.v1.ObserveElection.$Shape;
                 *   (properties?: graft.store.v1.ObserveElection.$Properties): graft.store.v1.ObserveElection;
                 * }}
                 */
                ObserveElection.create = function(properties) {
                    return new ObserveElection(properties);
                };

                /**
                 * Encodes the specified ObserveElection message. Does not implicitly {@link graft.store.v1.ObserveElection.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ObserveElection
                 * @static
                 * @param {graft.store.v1.ObserveElection.$Properties} message ObserveElection message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ObserveElection.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.name);
                    if (message.knownToken != null && $Object.hasOwnProperty.call(message, "knownToken") && (typeof message.knownToken === "object" ? message.knownToken.low || message.knownToken.high : message.knownToken !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.knownToken);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an ObserveElection message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ObserveElection
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ObserveElection & graft.store.v1.ObserveElection.$Shape} ObserveElection
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ObserveElection.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ObserveElection();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.knownToken = value;
                                else
                                    delete message.knownToken;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ObserveElection;
            })();

            v1.Claim = (function() {

                /**
                 * Properties of a Claim.
                 * @typedef {Object} graft.store.v1.Claim.$Properties
                 * @property {string|null} [client] Claim client
                 * @property {number|null} [token] Claim token
                 * @property {Uint8Array|null} [value] Claim value
                 * @property {number|null} [limit] Claim limit
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Claim.
                 * @memberof graft.store.v1
                 * @interface IClaim
                 * @augments graft.store.v1.Claim.$Properties
                 * @deprecated Use graft.store.v1.Claim.$Properties instead.
                 */

                /**
                 * Shape of a Claim.
                 * @typedef {graft.store.v1.Claim.$Properties} graft.store.v1.Claim.$Shape
                 */

                /**
                 * Constructs a new Claim.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Claim.
                 * @constructor
                 * @param {graft.store.v1.Claim.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Claim = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Claim client.
                 * @member {string} client
                 * @memberof graft.store.v1.Claim
                 * @instance
                 */
                Claim.prototype.client = "";

                /**
                 * Claim token.
                 * @member {number} token
                 * @memberof graft.store.v1.Claim
                 * @instance
                 */
                Claim.prototype.token = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Claim value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Claim
                 * @instance
                 */
                Claim.prototype.value = $util.newBuffer([]);

                /**
                 * Claim limit.
                 * @member {number} limit
                 * @memberof graft.store.v1.Claim
                 * @instance
                 */
                Claim.prototype.limit = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Claim instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Claim
                 * @static
                 * @param {graft.store.v1.Claim.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Claim} Claim instance
                 * @type {{
                 *   (properties: graft.store.v1.Claim.$Shape): graft.store.v1.Claim & graft.store.v1.Claim.$Shape;
                 *   (properties?: graft.store.v1.Claim.$Properties): graft.store.v1.Claim;
                 * }}
                 */
                Claim.create = function(properties) {
                    return new Claim(properties);
                };

                /**
                 * Encodes the specified Claim message. Does not implicitly {@link graft.store.v1.Claim.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Claim
                 * @static
                 * @param {graft.store.v1.Claim.$Properties} message Claim message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Claim.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.client != null && $Object.hasOwnProperty.call(message, "client") && message.client !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.client);
                    if (message.token != null && $Object.hasOwnProperty.call(message, "token") && (typeof message.token === "object" ? message.token.low || message.token.high : message.token !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.token);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.value);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(/* id 4, wireType 0 =*/32).uint64(message.limit);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Claim message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Claim
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Claim & graft.store.v1.Claim.$Shape} Claim
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Claim.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Claim();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.client = value;
                                else
                                    delete message.client;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.token = value;
                                else
                                    delete message.token;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.limit = value;
                                else
                                    delete message.limit;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Claim;
            })();

            v1.ListLocks = (function() {

                /**
                 * Properties of a ListLocks.
                 * @typedef {Object} graft.store.v1.ListLocks.$Properties
                 * @property {graft.store.v1.LockKind|null} [kind] ListLocks kind
                 * @property {string|null} [prefix] ListLocks prefix
                 * @property {string|null} [after] ListLocks after
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ListLocks.
                 * @memberof graft.store.v1
                 * @interface IListLocks
                 * @augments graft.store.v1.ListLocks.$Properties
                 * @deprecated Use graft.store.v1.ListLocks.$Properties instead.
                 */

                /**
                 * Shape of a ListLocks.
                 * @typedef {graft.store.v1.ListLocks.$Properties} graft.store.v1.ListLocks.$Shape
                 */

                /**
                 * Constructs a new ListLocks.
                 * @memberof graft.store.v1
                 * @classdesc Represents a ListLocks.
                 * @constructor
                 * @param {graft.store.v1.ListLocks.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ListLocks = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ListLocks kind.
                 * @member {graft.store.v1.LockKind} kind
                 * @memberof graft.store.v1.ListLocks
                 * @instance
                 */
                ListLocks.prototype.kind = 0;

                /**
                 * ListLocks prefix.
                 * @member {string} prefix
                 * @memberof graft.store.v1.ListLocks
                 * @instance
                 */
                ListLocks.prototype.prefix = "";

                /**
                 * ListLocks after.
                 * @member {string} after
                 * @memberof graft.store.v1.ListLocks
                 * @instance
                 */
                ListLocks.prototype.after = "";

                /**
                 * Creates a new ListLocks instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ListLocks
                 * @static
                 * @param {graft.store.v1.ListLocks.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ListLocks} ListLocks instance
                 * @type {{
                 *   (properties: graft.store.v1.ListLocks.$Shape): graft.store.v1.ListLocks & graft.store.v1.ListLocks.$Shape;
                 *   (properties?: graft.store.v1.ListLocks.$Properties): graft.store.v1.ListLocks;
                 * }}
                 */
                ListLocks.create = function(properties) {
                    return new ListLocks(properties);
                };

                /**
                 * Encodes the specified ListLocks message. Does not implicitly {@link graft.store.v1.ListLocks.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ListLocks
                 * @static
                 * @param {graft.store.v1.ListLocks.$Properties} message ListLocks message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ListLocks.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).int32(message.kind);
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after") && message.after !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.after);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ListLocks message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ListLocks
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ListLocks & graft.store.v1.ListLocks.$Shape} ListLocks
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ListLocks.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ListLocks();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.kind = value;
                                else
                                    delete message.kind;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.prefix = value;
                                else
                                    delete message.prefix;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.after = value;
                                else
                                    delete message.after;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ListLocks;
            })();

            v1.LockList = (function() {

                /**
                 * Properties of a LockList.
                 * @typedef {Object} graft.store.v1.LockList.$Properties
                 * @property {Array.<graft.store.v1.Lock.$Properties>|null} [locks] LockList locks
                 * @property {boolean|null} [more] LockList more
                 * @property {number|null} [pausedMs] LockList pausedMs
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a LockList.
                 * @memberof graft.store.v1
                 * @interface ILockList
                 * @augments graft.store.v1.LockList.$Properties
                 * @deprecated Use graft.store.v1.LockList.$Properties instead.
                 */

                /**
                 * Shape of a LockList.
                 * @typedef {graft.store.v1.LockList.$Properties} graft.store.v1.LockList.$Shape
                 */

                /**
                 * Constructs a new LockList.
                 * @memberof graft.store.v1
                 * @classdesc Represents a LockList.
                 * @constructor
                 * @param {graft.store.v1.LockList.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const LockList = function (properties) {
                    this.locks = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * LockList locks.
                 * @member {Array.<graft.store.v1.Lock.$Properties>} locks
                 * @memberof graft.store.v1.LockList
                 * @instance
                 */
                LockList.prototype.locks = $util.emptyArray;

                /**
                 * LockList more.
                 * @member {boolean} more
                 * @memberof graft.store.v1.LockList
                 * @instance
                 */
                LockList.prototype.more = false;

                /**
                 * LockList pausedMs.
                 * @member {number} pausedMs
                 * @memberof graft.store.v1.LockList
                 * @instance
                 */
                LockList.prototype.pausedMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new LockList instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.LockList
                 * @static
                 * @param {graft.store.v1.LockList.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.LockList} LockList instance
                 * @type {{
                 *   (properties: graft.store.v1.LockList.$Shape): graft.store.v1.LockList & graft.store.v1.LockList.$Shape;
                 *   (properties?: graft.store.v1.LockList.$Properties): graft.store.v1.LockList;
                 * }}
                 */
                LockList.create = function(properties) {
                    return new LockList(properties);
                };

                /**
                 * Encodes the specified LockList message. Does not implicitly {@link graft.store.v1.LockList.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.LockList
                 * @static
                 * @param {graft.store.v1.LockList.$Properties} message LockList message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                LockList.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.locks != null && message.locks.length)
                        for (let i = 0; i < message.locks.length; ++i)
                            $root.graft.store.v1.Lock.encode(message.locks[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.more != null && $Object.hasOwnProperty.call(message, "more") && message.more !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.more);
                    if (message.pausedMs != null && $Object.hasOwnProperty.call(message, "pausedMs") && (typeof message.pausedMs === "object" ? message.pausedMs.low || message.pausedMs.high : message.pausedMs !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.pausedMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a LockList message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.LockList
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.LockList & graft.store.v1.LockList.$Shape} LockList
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                LockList.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.LockList();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.locks && message.locks.length))
                                    message.locks = [];
                                message.locks.push($root.graft.store.v1.Lock.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.more = value;
                                else
                                    delete message.more;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.pausedMs = value;
                                else
                                    delete message.pausedMs;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return LockList;
            })();

            v1.Lock = (function() {

                /**
                 * Properties of a Lock.
                 * @typedef {Object} graft.store.v1.Lock.$Properties
                 * @property {string|null} [name] Lock name
                 * @property {number|null} [limit] Lock limit
                 * @property {Array.<graft.store.v1.Claim.$Properties>|null} [holders] Lock holders
                 * @property {Array.<graft.store.v1.Claim.$Properties>|null} [waiters] Lock waiters
                 * @property {number|null} [holderCount] Lock holderCount
                 * @property {number|null} [waiterCount] Lock waiterCount
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Lock.
                 * @memberof graft.store.v1
                 * @interface ILock
                 * @augments graft.store.v1.Lock.$Properties
                 * @deprecated Use graft.store.v1.Lock.$Properties instead.
                 */

                /**
                 * Shape of a Lock.
                 * @typedef {graft.store.v1.Lock.$Properties} graft.store.v1.Lock.$Shape
                 */

                /**
                 * Constructs a new Lock.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Lock.
                 * @constructor
                 * @param {graft.store.v1.Lock.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Lock = function (properties) {
                    this.holders = [];
                    this.waiters = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Lock name.
                 * @member {string} name
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.name = "";

                /**
                 * Lock limit.
                 * @member {number} limit
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.limit = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Lock holders.
                 * @member {Array.<graft.store.v1.Claim.$Properties>} holders
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.holders = $util.emptyArray;

                /**
                 * Lock waiters.
                 * @member {Array.<graft.store.v1.Claim.$Properties>} waiters
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.waiters = $util.emptyArray;

                /**
                 * Lock holderCount.
                 * @member {number} holderCount
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.holderCount = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Lock waiterCount.
                 * @member {number} waiterCount
                 * @memberof graft.store.v1.Lock
                 * @instance
                 */
                Lock.prototype.waiterCount = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Lock instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Lock
                 * @static
                 * @param {graft.store.v1.Lock.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Lock} Lock instance
                 * @type {{
                 *   (properties: graft.store.v1.Lock.$Shape): graft.store.v1.Lock & graft.store.v1.Lock.$Shape;
                 *   (properties?: graft.store.v1.Lock.$Properties): graft.store.v1.Lock;
                 * }}
                 */
                Lock.create = function(properties) {
                    return new Lock(properties);
                };

                /**
                 * Encodes the specified Lock message. Does not implicitly {@link graft.store.v1.Lock.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Lock
                 * @static
                 * @param {graft.store.v1.Lock.$Properties} message Lock message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Lock.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.name);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.limit);
                    if (message.holders != null && message.holders.length)
                        for (let i = 0; i < message.holders.length; ++i)
                            $root.graft.store.v1.Claim.encode(message.holders[i], writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.waiters != null && message.waiters.length)
                        for (let i = 0; i < message.waiters.length; ++i)
                            $root.graft.store.v1.Claim.encode(message.waiters[i], writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.holderCount != null && $Object.hasOwnProperty.call(message, "holderCount") && (typeof message.holderCount === "object" ? message.holderCount.low || message.holderCount.high : message.holderCount !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.holderCount);
                    if (message.waiterCount != null && $Object.hasOwnProperty.call(message, "waiterCount") && (typeof message.waiterCount === "object" ? message.waiterCount.low || message.waiterCount.high : message.waiterCount !== 0))
                        writer.uint32(/* id 6, wireType 0 =*/48).uint64(message.waiterCount);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Lock message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Lock
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Lock & graft.store.v1.Lock.$Shape} Lock
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Lock.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Lock();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.limit = value;
                                else
                                    delete message.limit;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.holders && message.holders.length))
                                    message.holders = [];
                                message.holders.push($root.graft.store.v1.Claim.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.waiters && message.waiters.length))
                                    message.waiters = [];
                                message.waiters.push($root.graft.store.v1.Claim.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.holderCount = value;
                                else
                                    delete message.holderCount;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.waiterCount = value;
                                else
                                    delete message.waiterCount;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Lock;
            })();

            v1.Cursor = (function() {

                /**
                 * Properties of a Cursor.
                 * @typedef {Object} graft.store.v1.Cursor.$Properties
                 * @property {number|null} [history] Cursor history
                 * @property {number|null} [position] Cursor position
                 * @property {number|null} [digest] Cursor digest
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Cursor.
                 * @memberof graft.store.v1
                 * @interface ICursor
                 * @augments graft.store.v1.Cursor.$Properties
                 * @deprecated Use graft.store.v1.Cursor.$Properties instead.
                 */

                /**
                 * Shape of a Cursor.
                 * @typedef {graft.store.v1.Cursor.$Properties} graft.store.v1.Cursor.$Shape
                 */

                /**
                 * Constructs a new Cursor.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Cursor.
                 * @constructor
                 * @param {graft.store.v1.Cursor.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Cursor = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Cursor history.
                 * @member {number} history
                 * @memberof graft.store.v1.Cursor
                 * @instance
                 */
                Cursor.prototype.history = 0;

                /**
                 * Cursor position.
                 * @member {number} position
                 * @memberof graft.store.v1.Cursor
                 * @instance
                 */
                Cursor.prototype.position = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Cursor digest.
                 * @member {number} digest
                 * @memberof graft.store.v1.Cursor
                 * @instance
                 */
                Cursor.prototype.digest = 0;

                /**
                 * Creates a new Cursor instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Cursor
                 * @static
                 * @param {graft.store.v1.Cursor.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Cursor} Cursor instance
                 * @type {{
                 *   (properties: graft.store.v1.Cursor.$Shape): graft.store.v1.Cursor & graft.store.v1.Cursor.$Shape;
                 *   (properties?: graft.store.v1.Cursor.$Properties): graft.store.v1.Cursor;
                 * }}
                 */
                Cursor.create = function(properties) {
                    return new Cursor(properties);
                };

                /**
                 * Encodes the specified Cursor message. Does not implicitly {@link graft.store.v1.Cursor.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Cursor
                 * @static
                 * @param {graft.store.v1.Cursor.$Properties} message Cursor message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Cursor.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.history != null && $Object.hasOwnProperty.call(message, "history") && message.history !== 0)
                        writer.uint32(/* id 1, wireType 5 =*/13).fixed32(message.history);
                    if (message.position != null && $Object.hasOwnProperty.call(message, "position") && (typeof message.position === "object" ? message.position.low || message.position.high : message.position !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.position);
                    if (message.digest != null && $Object.hasOwnProperty.call(message, "digest") && message.digest !== 0)
                        writer.uint32(/* id 3, wireType 5 =*/29).fixed32(message.digest);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Cursor message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Cursor
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Cursor & graft.store.v1.Cursor.$Shape} Cursor
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Cursor.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Cursor();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 5)
                                    break;
                                if (value = reader.fixed32())
                                    message.history = value;
                                else
                                    delete message.history;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.position = value;
                                else
                                    delete message.position;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 5)
                                    break;
                                if (value = reader.fixed32())
                                    message.digest = value;
                                else
                                    delete message.digest;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Cursor;
            })();

            v1.Watch = (function() {

                /**
                 * Properties of a Watch.
                 * @typedef {Object} graft.store.v1.Watch.$Properties
                 * @property {string|null} [prefix] Watch prefix
                 * @property {graft.store.v1.Cursor.$Properties|null} [after] Watch after
                 * @property {boolean|null} [listing] Watch listing
                 * @property {string|null} [listed] Watch listed
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Watch.
                 * @memberof graft.store.v1
                 * @interface IWatch
                 * @augments graft.store.v1.Watch.$Properties
                 * @deprecated Use graft.store.v1.Watch.$Properties instead.
                 */

                /**
                 * Shape of a Watch.
                 * @typedef {graft.store.v1.Watch.$Properties} graft.store.v1.Watch.$Shape
                 */

                /**
                 * Constructs a new Watch.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Watch.
                 * @constructor
                 * @param {graft.store.v1.Watch.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Watch = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Watch prefix.
                 * @member {string} prefix
                 * @memberof graft.store.v1.Watch
                 * @instance
                 */
                Watch.prototype.prefix = "";

                /**
                 * Watch after.
                 * @member {graft.store.v1.Cursor.$Properties|null|undefined} after
                 * @memberof graft.store.v1.Watch
                 * @instance
                 */
                Watch.prototype.after = null;

                /**
                 * Watch listing.
                 * @member {boolean} listing
                 * @memberof graft.store.v1.Watch
                 * @instance
                 */
                Watch.prototype.listing = false;

                /**
                 * Watch listed.
                 * @member {string} listed
                 * @memberof graft.store.v1.Watch
                 * @instance
                 */
                Watch.prototype.listed = "";

                /**
                 * Creates a new Watch instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Watch
                 * @static
                 * @param {graft.store.v1.Watch.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Watch} Watch instance
                 * @type {{
                 *   (properties: graft.store.v1.Watch.$Shape): graft.store.v1.Watch & graft.store.v1.Watch.$Shape;
                 *   (properties?: graft.store.v1.Watch.$Properties): graft.store.v1.Watch;
                 * }}
                 */
                Watch.create = function(properties) {
                    return new Watch(properties);
                };

                /**
                 * Encodes the specified Watch message. Does not implicitly {@link graft.store.v1.Watch.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Watch
                 * @static
                 * @param {graft.store.v1.Watch.$Properties} message Watch message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Watch.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after"))
                        $root.graft.store.v1.Cursor.encode(message.after, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.listing != null && $Object.hasOwnProperty.call(message, "listing") && message.listing !== false)
                        writer.uint32(/* id 3, wireType 0 =*/24).bool(message.listing);
                    if (message.listed != null && $Object.hasOwnProperty.call(message, "listed") && message.listed !== "")
                        writer.uint32(/* id 4, wireType 2 =*/34).string(message.listed);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Watch message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Watch
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Watch & graft.store.v1.Watch.$Shape} Watch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Watch.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Watch();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.prefix = value;
                                else
                                    delete message.prefix;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.after = $root.graft.store.v1.Cursor.decode(reader, reader.size(), $undefined, _depth + 1, message.after);
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.listing = value;
                                else
                                    delete message.listing;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.listed = value;
                                else
                                    delete message.listed;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Watch;
            })();

            v1.WatchMany = (function() {

                /**
                 * Properties of a WatchMany.
                 * @typedef {Object} graft.store.v1.WatchMany.$Properties
                 * @property {Array.<string>|null} [prefixes] WatchMany prefixes
                 * @property {Array.<graft.store.v1.Cursor.$Properties>|null} [after] WatchMany after
                 * @property {string|null} [id] WatchMany id
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a WatchMany.
                 * @memberof graft.store.v1
                 * @interface IWatchMany
                 * @augments graft.store.v1.WatchMany.$Properties
                 * @deprecated Use graft.store.v1.WatchMany.$Properties instead.
                 */

                /**
                 * Shape of a WatchMany.
                 * @typedef {graft.store.v1.WatchMany.$Properties} graft.store.v1.WatchMany.$Shape
                 */

                /**
                 * Constructs a new WatchMany.
                 * @memberof graft.store.v1
                 * @classdesc Represents a WatchMany.
                 * @constructor
                 * @param {graft.store.v1.WatchMany.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const WatchMany = function (properties) {
                    this.prefixes = [];
                    this.after = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * WatchMany prefixes.
                 * @member {Array.<string>} prefixes
                 * @memberof graft.store.v1.WatchMany
                 * @instance
                 */
                WatchMany.prototype.prefixes = $util.emptyArray;

                /**
                 * WatchMany after.
                 * @member {Array.<graft.store.v1.Cursor.$Properties>} after
                 * @memberof graft.store.v1.WatchMany
                 * @instance
                 */
                WatchMany.prototype.after = $util.emptyArray;

                /**
                 * WatchMany id.
                 * @member {string} id
                 * @memberof graft.store.v1.WatchMany
                 * @instance
                 */
                WatchMany.prototype.id = "";

                /**
                 * Creates a new WatchMany instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.WatchMany
                 * @static
                 * @param {graft.store.v1.WatchMany.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.WatchMany} WatchMany instance
                 * @type {{
                 *   (properties: graft.store.v1.WatchMany.$Shape): graft.store.v1.WatchMany & graft.store.v1.WatchMany.$Shape;
                 *   (properties?: graft.store.v1.WatchMany.$Properties): graft.store.v1.WatchMany;
                 * }}
                 */
                WatchMany.create = function(properties) {
                    return new WatchMany(properties);
                };

                /**
                 * Encodes the specified WatchMany message. Does not implicitly {@link graft.store.v1.WatchMany.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.WatchMany
                 * @static
                 * @param {graft.store.v1.WatchMany.$Properties} message WatchMany message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                WatchMany.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefixes != null && message.prefixes.length)
                        for (let i = 0; i < message.prefixes.length; ++i)
                            writer.uint32(/* id 1, wireType 2 =*/10).string(message.prefixes[i]);
                    if (message.after != null && message.after.length)
                        for (let i = 0; i < message.after.length; ++i)
                            $root.graft.store.v1.Cursor.encode(message.after[i], writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(/* id 3, wireType 2 =*/26).string(message.id);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a WatchMany message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.WatchMany
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.WatchMany & graft.store.v1.WatchMany.$Shape} WatchMany
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                WatchMany.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.WatchMany();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.prefixes && message.prefixes.length))
                                    message.prefixes = [];
                                message.prefixes.push(reader.stringVerify());
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.after && message.after.length))
                                    message.after = [];
                                message.after.push($root.graft.store.v1.Cursor.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.id = value;
                                else
                                    delete message.id;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return WatchMany;
            })();

            v1.WatchResult = (function() {

                /**
                 * Properties of a WatchResult.
                 * @typedef {Object} graft.store.v1.WatchResult.$Properties
                 * @property {graft.store.v1.Cursor.$Properties|null} [cursor] WatchResult cursor
                 * @property {boolean|null} [reset] WatchResult reset
                 * @property {Array.<graft.store.v1.Change.$Properties>|null} [changes] WatchResult changes
                 * @property {Array.<graft.store.v1.Entry.$Properties>|null} [entries] WatchResult entries
                 * @property {boolean|null} [moreEntries] WatchResult moreEntries
                 * @property {boolean|null} [moreChanges] WatchResult moreChanges
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a WatchResult.
                 * @memberof graft.store.v1
                 * @interface IWatchResult
                 * @augments graft.store.v1.WatchResult.$Properties
                 * @deprecated Use graft.store.v1.WatchResult.$Properties instead.
                 */

                /**
                 * Shape of a WatchResult.
                 * @typedef {graft.store.v1.WatchResult.$Properties} graft.store.v1.WatchResult.$Shape
                 */

                /**
                 * Constructs a new WatchResult.
                 * @memberof graft.store.v1
                 * @classdesc Represents a WatchResult.
                 * @constructor
                 * @param {graft.store.v1.WatchResult.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const WatchResult = function (properties) {
                    this.changes = [];
                    this.entries = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * WatchResult cursor.
                 * @member {graft.store.v1.Cursor.$Properties|null|undefined} cursor
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.cursor = null;

                /**
                 * WatchResult reset.
                 * @member {boolean} reset
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.reset = false;

                /**
                 * WatchResult changes.
                 * @member {Array.<graft.store.v1.Change.$Properties>} changes
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.changes = $util.emptyArray;

                /**
                 * WatchResult entries.
                 * @member {Array.<graft.store.v1.Entry.$Properties>} entries
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.entries = $util.emptyArray;

                /**
                 * WatchResult moreEntries.
                 * @member {boolean} moreEntries
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.moreEntries = false;

                /**
                 * WatchResult moreChanges.
                 * @member {boolean} moreChanges
                 * @memberof graft.store.v1.WatchResult
                 * @instance
                 */
                WatchResult.prototype.moreChanges = false;

                /**
                 * Creates a new WatchResult instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.WatchResult
                 * @static
                 * @param {graft.store.v1.WatchResult.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.WatchResult} WatchResult instance
                 * @type {{
                 *   (properties: graft.store.v1.WatchResult.$Shape): graft.store.v1.WatchResult & graft.store.v1.WatchResult.$Shape;
                 *   (properties?: graft.store.v1.WatchResult.$Properties): graft.store.v1.WatchResult;
                 * }}
                 */
                WatchResult.create = function(properties) {
                    return new WatchResult(properties);
                };

                /**
                 * Encodes the specified WatchResult message. Does not implicitly {@link graft.store.v1.WatchResult.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.WatchResult
                 * @static
                 * @param {graft.store.v1.WatchResult.$Properties} message WatchResult message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                WatchResult.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.cursor != null && $Object.hasOwnProperty.call(message, "cursor"))
                        $root.graft.store.v1.Cursor.encode(message.cursor, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.reset != null && $Object.hasOwnProperty.call(message, "reset") && message.reset !== false)
                        writer.uint32(/* id 2, wireType 0 =*/16).bool(message.reset);
                    if (message.changes != null && message.changes.length)
                        for (let i = 0; i < message.changes.length; ++i)
                            $root.graft.store.v1.Change.encode(message.changes[i], writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.entries != null && message.entries.length)
                        for (let i = 0; i < message.entries.length; ++i)
                            $root.graft.store.v1.Entry.encode(message.entries[i], writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.moreEntries != null && $Object.hasOwnProperty.call(message, "moreEntries") && message.moreEntries !== false)
                        writer.uint32(/* id 5, wireType 0 =*/40).bool(message.moreEntries);
                    if (message.moreChanges != null && $Object.hasOwnProperty.call(message, "moreChanges") && message.moreChanges !== false)
                        writer.uint32(/* id 6, wireType 0 =*/48).bool(message.moreChanges);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a WatchResult message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.WatchResult
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.WatchResult & graft.store.v1.WatchResult.$Shape} WatchResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                WatchResult.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.WatchResult();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.cursor = $root.graft.store.v1.Cursor.decode(reader, reader.size(), $undefined, _depth + 1, message.cursor);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.reset = value;
                                else
                                    delete message.reset;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.changes && message.changes.length))
                                    message.changes = [];
                                message.changes.push($root.graft.store.v1.Change.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.entries && message.entries.length))
                                    message.entries = [];
                                message.entries.push($root.graft.store.v1.Entry.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.moreEntries = value;
                                else
                                    delete message.moreEntries;
                                continue;
                            }
                        case 6: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.bool())
                                    message.moreChanges = value;
                                else
                                    delete message.moreChanges;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return WatchResult;
            })();

            v1.Change = (function() {

                /**
                 * Properties of a Change.
                 * @typedef {Object} graft.store.v1.Change.$Properties
                 * @property {graft.store.v1.Change.Kind|null} [kind] Change kind
                 * @property {string|null} [key] Change key
                 * @property {number|null} [revision] Change revision
                 * @property {Uint8Array|null} [value] Change value
                 * @property {number|null} [position] Change position
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Change.
                 * @memberof graft.store.v1
                 * @interface IChange
                 * @augments graft.store.v1.Change.$Properties
                 * @deprecated Use graft.store.v1.Change.$Properties instead.
                 */

                /**
                 * Shape of a Change.
                 * @typedef {graft.store.v1.Change.$Properties} graft.store.v1.Change.$Shape
                 */

                /**
                 * Constructs a new Change.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Change.
                 * @constructor
                 * @param {graft.store.v1.Change.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Change = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Change kind.
                 * @member {graft.store.v1.Change.Kind} kind
                 * @memberof graft.store.v1.Change
                 * @instance
                 */
                Change.prototype.kind = 0;

                /**
                 * Change key.
                 * @member {string} key
                 * @memberof graft.store.v1.Change
                 * @instance
                 */
                Change.prototype.key = "";

                /**
                 * Change revision.
                 * @member {number} revision
                 * @memberof graft.store.v1.Change
                 * @instance
                 */
                Change.prototype.revision = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Change value.
                 * @member {Uint8Array} value
                 * @memberof graft.store.v1.Change
                 * @instance
                 */
                Change.prototype.value = $util.newBuffer([]);

                /**
                 * Change position.
                 * @member {number} position
                 * @memberof graft.store.v1.Change
                 * @instance
                 */
                Change.prototype.position = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Change instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Change
                 * @static
                 * @param {graft.store.v1.Change.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Change} Change instance
                 * @type {{
                 *   (properties: graft.store.v1.Change.$Shape): graft.store.v1.Change & graft.store.v1.Change.$Shape;
                 *   (properties?: graft.store.v1.Change.$Properties): graft.store.v1.Change;
                 * }}
                 */
                Change.create = function(properties) {
                    return new Change(properties);
                };

                /**
                 * Encodes the specified Change message. Does not implicitly {@link graft.store.v1.Change.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Change
                 * @static
                 * @param {graft.store.v1.Change.$Properties} message Change message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Change.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(/* id 1, wireType 0 =*/8).int32(message.kind);
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.key);
                    if (message.revision != null && $Object.hasOwnProperty.call(message, "revision") && (typeof message.revision === "object" ? message.revision.low || message.revision.high : message.revision !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.revision);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(/* id 4, wireType 2 =*/34).bytes(message.value);
                    if (message.position != null && $Object.hasOwnProperty.call(message, "position") && (typeof message.position === "object" ? message.position.low || message.position.high : message.position !== 0))
                        writer.uint32(/* id 5, wireType 0 =*/40).uint64(message.position);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Change message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Change
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Change & graft.store.v1.Change.$Shape} Change
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Change.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Change();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (value = reader.int32())
                                    message.kind = value;
                                else
                                    delete message.kind;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.revision = value;
                                else
                                    delete message.revision;
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.bytes()).length)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        case 5: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.position = value;
                                else
                                    delete message.position;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                /**
                 * Kind enum.
                 * @name graft.store.v1.Change.Kind
                 * @enum {number}
                 * @property {number} PUT=0 PUT value
                 * @property {number} DELETED=1 DELETED value
                 * @property {number} EXPIRED=2 EXPIRED value
                 * @property {number} REVOKED=3 REVOKED value
                 */
                Change.Kind = (function() {
                    const valuesById = $Object.create(null), values = $Object.create(valuesById);
                    values[valuesById[0] = "PUT"] = 0;
                    values[valuesById[1] = "DELETED"] = 1;
                    values[valuesById[2] = "EXPIRED"] = 2;
                    values[valuesById[3] = "REVOKED"] = 3;
                    return values;
                })();

                return Change;
            })();

            v1.GetLimits = (function() {

                /**
                 * Properties of a GetLimits.
                 * @typedef {Object} graft.store.v1.GetLimits.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a GetLimits.
                 * @memberof graft.store.v1
                 * @interface IGetLimits
                 * @augments graft.store.v1.GetLimits.$Properties
                 * @deprecated Use graft.store.v1.GetLimits.$Properties instead.
                 */

                /**
                 * Shape of a GetLimits.
                 * @typedef {graft.store.v1.GetLimits.$Properties} graft.store.v1.GetLimits.$Shape
                 */

                /**
                 * Constructs a new GetLimits.
                 * @memberof graft.store.v1
                 * @classdesc Represents a GetLimits.
                 * @constructor
                 * @param {graft.store.v1.GetLimits.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const GetLimits = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new GetLimits instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.GetLimits
                 * @static
                 * @param {graft.store.v1.GetLimits.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.GetLimits} GetLimits instance
                 * @type {{
                 *   (properties: graft.store.v1.GetLimits.$Shape): graft.store.v1.GetLimits & graft.store.v1.GetLimits.$Shape;
                 *   (properties?: graft.store.v1.GetLimits.$Properties): graft.store.v1.GetLimits;
                 * }}
                 */
                GetLimits.create = function(properties) {
                    return new GetLimits(properties);
                };

                /**
                 * Encodes the specified GetLimits message. Does not implicitly {@link graft.store.v1.GetLimits.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.GetLimits
                 * @static
                 * @param {graft.store.v1.GetLimits.$Properties} message GetLimits message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                GetLimits.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a GetLimits message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.GetLimits
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.GetLimits & graft.store.v1.GetLimits.$Shape} GetLimits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                GetLimits.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.GetLimits();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return GetLimits;
            })();

            v1.SetLimits = (function() {

                /**
                 * Properties of a SetLimits.
                 * @typedef {Object} graft.store.v1.SetLimits.$Properties
                 * @property {Array.<graft.store.v1.Limit.$Properties>|null} [limits] SetLimits limits
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a SetLimits.
                 * @memberof graft.store.v1
                 * @interface ISetLimits
                 * @augments graft.store.v1.SetLimits.$Properties
                 * @deprecated Use graft.store.v1.SetLimits.$Properties instead.
                 */

                /**
                 * Shape of a SetLimits.
                 * @typedef {graft.store.v1.SetLimits.$Properties} graft.store.v1.SetLimits.$Shape
                 */

                /**
                 * Constructs a new SetLimits.
                 * @memberof graft.store.v1
                 * @classdesc Represents a SetLimits.
                 * @constructor
                 * @param {graft.store.v1.SetLimits.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const SetLimits = function (properties) {
                    this.limits = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * SetLimits limits.
                 * @member {Array.<graft.store.v1.Limit.$Properties>} limits
                 * @memberof graft.store.v1.SetLimits
                 * @instance
                 */
                SetLimits.prototype.limits = $util.emptyArray;

                /**
                 * Creates a new SetLimits instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.SetLimits
                 * @static
                 * @param {graft.store.v1.SetLimits.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.SetLimits} SetLimits instance
                 * @type {{
                 *   (properties: graft.store.v1.SetLimits.$Shape): graft.store.v1.SetLimits & graft.store.v1.SetLimits.$Shape;
                 *   (properties?: graft.store.v1.SetLimits.$Properties): graft.store.v1.SetLimits;
                 * }}
                 */
                SetLimits.create = function(properties) {
                    return new SetLimits(properties);
                };

                /**
                 * Encodes the specified SetLimits message. Does not implicitly {@link graft.store.v1.SetLimits.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.SetLimits
                 * @static
                 * @param {graft.store.v1.SetLimits.$Properties} message SetLimits message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                SetLimits.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.limits != null && message.limits.length)
                        for (let i = 0; i < message.limits.length; ++i)
                            $root.graft.store.v1.Limit.encode(message.limits[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a SetLimits message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.SetLimits
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.SetLimits & graft.store.v1.SetLimits.$Shape} SetLimits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                SetLimits.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.SetLimits();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.limits && message.limits.length))
                                    message.limits = [];
                                message.limits.push($root.graft.store.v1.Limit.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return SetLimits;
            })();

            v1.Limits = (function() {

                /**
                 * Properties of a Limits.
                 * @typedef {Object} graft.store.v1.Limits.$Properties
                 * @property {Array.<graft.store.v1.Limit.$Properties>|null} [limits] Limits limits
                 * @property {number|null} [usedBytes] Limits usedBytes
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Limits.
                 * @memberof graft.store.v1
                 * @interface ILimits
                 * @augments graft.store.v1.Limits.$Properties
                 * @deprecated Use graft.store.v1.Limits.$Properties instead.
                 */

                /**
                 * Shape of a Limits.
                 * @typedef {graft.store.v1.Limits.$Properties} graft.store.v1.Limits.$Shape
                 */

                /**
                 * Constructs a new Limits.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Limits.
                 * @constructor
                 * @param {graft.store.v1.Limits.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Limits = function (properties) {
                    this.limits = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Limits limits.
                 * @member {Array.<graft.store.v1.Limit.$Properties>} limits
                 * @memberof graft.store.v1.Limits
                 * @instance
                 */
                Limits.prototype.limits = $util.emptyArray;

                /**
                 * Limits usedBytes.
                 * @member {number} usedBytes
                 * @memberof graft.store.v1.Limits
                 * @instance
                 */
                Limits.prototype.usedBytes = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Limits instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Limits
                 * @static
                 * @param {graft.store.v1.Limits.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Limits} Limits instance
                 * @type {{
                 *   (properties: graft.store.v1.Limits.$Shape): graft.store.v1.Limits & graft.store.v1.Limits.$Shape;
                 *   (properties?: graft.store.v1.Limits.$Properties): graft.store.v1.Limits;
                 * }}
                 */
                Limits.create = function(properties) {
                    return new Limits(properties);
                };

                /**
                 * Encodes the specified Limits message. Does not implicitly {@link graft.store.v1.Limits.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Limits
                 * @static
                 * @param {graft.store.v1.Limits.$Properties} message Limits message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Limits.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.limits != null && message.limits.length)
                        for (let i = 0; i < message.limits.length; ++i)
                            $root.graft.store.v1.Limit.encode(message.limits[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.usedBytes != null && $Object.hasOwnProperty.call(message, "usedBytes") && (typeof message.usedBytes === "object" ? message.usedBytes.low || message.usedBytes.high : message.usedBytes !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.usedBytes);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Limits message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Limits
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Limits & graft.store.v1.Limits.$Shape} Limits
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Limits.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Limits();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.limits && message.limits.length))
                                    message.limits = [];
                                message.limits.push($root.graft.store.v1.Limit.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.usedBytes = value;
                                else
                                    delete message.usedBytes;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Limits;
            })();

            v1.Limit = (function() {

                /**
                 * Properties of a Limit.
                 * @typedef {Object} graft.store.v1.Limit.$Properties
                 * @property {string|null} [name] Limit name
                 * @property {number|null} [value] Limit value
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a Limit.
                 * @memberof graft.store.v1
                 * @interface ILimit
                 * @augments graft.store.v1.Limit.$Properties
                 * @deprecated Use graft.store.v1.Limit.$Properties instead.
                 */

                /**
                 * Shape of a Limit.
                 * @typedef {graft.store.v1.Limit.$Properties} graft.store.v1.Limit.$Shape
                 */

                /**
                 * Constructs a new Limit.
                 * @memberof graft.store.v1
                 * @classdesc Represents a Limit.
                 * @constructor
                 * @param {graft.store.v1.Limit.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const Limit = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Limit name.
                 * @member {string} name
                 * @memberof graft.store.v1.Limit
                 * @instance
                 */
                Limit.prototype.name = "";

                /**
                 * Limit value.
                 * @member {number} value
                 * @memberof graft.store.v1.Limit
                 * @instance
                 */
                Limit.prototype.value = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new Limit instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.Limit
                 * @static
                 * @param {graft.store.v1.Limit.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.Limit} Limit instance
                 * @type {{
                 *   (properties: graft.store.v1.Limit.$Shape): graft.store.v1.Limit & graft.store.v1.Limit.$Shape;
                 *   (properties?: graft.store.v1.Limit.$Properties): graft.store.v1.Limit;
                 * }}
                 */
                Limit.create = function(properties) {
                    return new Limit(properties);
                };

                /**
                 * Encodes the specified Limit message. Does not implicitly {@link graft.store.v1.Limit.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.Limit
                 * @static
                 * @param {graft.store.v1.Limit.$Properties} message Limit message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                Limit.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.name);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && (typeof message.value === "object" ? message.value.low || message.value.high : message.value !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a Limit message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.Limit
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.Limit & graft.store.v1.Limit.$Shape} Limit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                Limit.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.Limit();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.value = value;
                                else
                                    delete message.value;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return Limit;
            })();

            v1.LeaderCommand = (function() {

                /**
                 * Properties of a LeaderCommand.
                 * @typedef {Object} graft.store.v1.LeaderCommand.$Properties
                 * @property {number|null} [elapsedMs] LeaderCommand elapsedMs
                 * @property {Array.<string>|null} [expiredLeases] LeaderCommand expiredLeases
                 * @property {number|null} [history] LeaderCommand history
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a LeaderCommand.
                 * @memberof graft.store.v1
                 * @interface ILeaderCommand
                 * @augments graft.store.v1.LeaderCommand.$Properties
                 * @deprecated Use graft.store.v1.LeaderCommand.$Properties instead.
                 */

                /**
                 * Shape of a LeaderCommand.
                 * @typedef {graft.store.v1.LeaderCommand.$Properties} graft.store.v1.LeaderCommand.$Shape
                 */

                /**
                 * Constructs a new LeaderCommand.
                 * @memberof graft.store.v1
                 * @classdesc Represents a LeaderCommand.
                 * @constructor
                 * @param {graft.store.v1.LeaderCommand.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const LeaderCommand = function (properties) {
                    this.expiredLeases = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * LeaderCommand elapsedMs.
                 * @member {number} elapsedMs
                 * @memberof graft.store.v1.LeaderCommand
                 * @instance
                 */
                LeaderCommand.prototype.elapsedMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * LeaderCommand expiredLeases.
                 * @member {Array.<string>} expiredLeases
                 * @memberof graft.store.v1.LeaderCommand
                 * @instance
                 */
                LeaderCommand.prototype.expiredLeases = $util.emptyArray;

                /**
                 * LeaderCommand history.
                 * @member {number} history
                 * @memberof graft.store.v1.LeaderCommand
                 * @instance
                 */
                LeaderCommand.prototype.history = 0;

                /**
                 * Creates a new LeaderCommand instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.LeaderCommand
                 * @static
                 * @param {graft.store.v1.LeaderCommand.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.LeaderCommand} LeaderCommand instance
                 * @type {{
                 *   (properties: graft.store.v1.LeaderCommand.$Shape): graft.store.v1.LeaderCommand & graft.store.v1.LeaderCommand.$Shape;
                 *   (properties?: graft.store.v1.LeaderCommand.$Properties): graft.store.v1.LeaderCommand;
                 * }}
                 */
                LeaderCommand.create = function(properties) {
                    return new LeaderCommand(properties);
                };

                /**
                 * Encodes the specified LeaderCommand message. Does not implicitly {@link graft.store.v1.LeaderCommand.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.LeaderCommand
                 * @static
                 * @param {graft.store.v1.LeaderCommand.$Properties} message LeaderCommand message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                LeaderCommand.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.elapsedMs != null && $Object.hasOwnProperty.call(message, "elapsedMs") && (typeof message.elapsedMs === "object" ? message.elapsedMs.low || message.elapsedMs.high : message.elapsedMs !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.elapsedMs);
                    if (message.expiredLeases != null && message.expiredLeases.length)
                        for (let i = 0; i < message.expiredLeases.length; ++i)
                            writer.uint32(/* id 2, wireType 2 =*/18).string(message.expiredLeases[i]);
                    if (message.history != null && $Object.hasOwnProperty.call(message, "history") && message.history !== 0)
                        writer.uint32(/* id 3, wireType 5 =*/29).fixed32(message.history);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a LeaderCommand message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.LeaderCommand
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaderCommand & graft.store.v1.LeaderCommand.$Shape} LeaderCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                LeaderCommand.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.LeaderCommand();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.elapsedMs = value;
                                else
                                    delete message.elapsedMs;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.expiredLeases && message.expiredLeases.length))
                                    message.expiredLeases = [];
                                message.expiredLeases.push(reader.stringVerify());
                                continue;
                            }
                        case 3: {
                                if (wireType !== 5)
                                    break;
                                if (value = reader.fixed32())
                                    message.history = value;
                                else
                                    delete message.history;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return LeaderCommand;
            })();

            v1.LoggedCommand = (function() {

                /**
                 * Properties of a LoggedCommand.
                 * @typedef {Object} graft.store.v1.LoggedCommand.$Properties
                 * @property {graft.store.v1.MemoryAlarm.$Properties|null} [raiseMemoryAlarm] LoggedCommand raiseMemoryAlarm
                 * @property {graft.store.v1.EndMemoryAlarm.$Properties|null} [endMemoryAlarm] LoggedCommand endMemoryAlarm
                 * @property {Uint8Array|null} [clientCommand] LoggedCommand clientCommand
                 * @property {graft.store.v1.RegisterClient.$Properties|null} [registerClient] LoggedCommand registerClient
                 * @property {"raiseMemoryAlarm"|"endMemoryAlarm"|"clientCommand"|"registerClient"} [body] LoggedCommand body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a LoggedCommand.
                 * @memberof graft.store.v1
                 * @interface ILoggedCommand
                 * @augments graft.store.v1.LoggedCommand.$Properties
                 * @deprecated Use graft.store.v1.LoggedCommand.$Properties instead.
                 */

                /**
                 * Narrowed shape of a LoggedCommand.
                 * @typedef {{
                 *   raiseMemoryAlarm?: graft.store.v1.MemoryAlarm.$Shape|null;
                 *   endMemoryAlarm?: graft.store.v1.EndMemoryAlarm.$Shape|null;
                 *   clientCommand?: Uint8Array|null;
                 *   registerClient?: graft.store.v1.RegisterClient.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null }|{ body?: "raiseMemoryAlarm"; raiseMemoryAlarm: graft.store.v1.MemoryAlarm.$Shape; endMemoryAlarm?: null; clientCommand?: null; registerClient?: null }|{ body?: "endMemoryAlarm"; raiseMemoryAlarm?: null; endMemoryAlarm: graft.store.v1.EndMemoryAlarm.$Shape; clientCommand?: null; registerClient?: null }|{ body?: "clientCommand"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand: Uint8Array; registerClient?: null }|{ body?: "registerClient"; raiseMemoryAlarm?: null; endMemoryAlarm?: null; clientCommand?: null; registerClient: graft.store.v1.RegisterClient.$Shape })
                 * )} graft.store.v1.LoggedCommand.$Shape
                 */

                /**
                 * Constructs a new LoggedCommand.
                 * @memberof graft.store.v1
                 * @classdesc Represents a LoggedCommand.
                 * @constructor
                 * @param {graft.store.v1.LoggedCommand.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const LoggedCommand = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * LoggedCommand raiseMemoryAlarm.
                 * @member {graft.store.v1.MemoryAlarm.$Properties|null|undefined} raiseMemoryAlarm
                 * @memberof graft.store.v1.LoggedCommand
                 * @instance
                 */
                LoggedCommand.prototype.raiseMemoryAlarm = null;

                /**
                 * LoggedCommand endMemoryAlarm.
                 * @member {graft.store.v1.EndMemoryAlarm.$Properties|null|undefined} endMemoryAlarm
                 * @memberof graft.store.v1.LoggedCommand
                 * @instance
                 */
                LoggedCommand.prototype.endMemoryAlarm = null;

                /**
                 * LoggedCommand clientCommand.
                 * @member {Uint8Array|null|undefined} clientCommand
                 * @memberof graft.store.v1.LoggedCommand
                 * @instance
                 */
                LoggedCommand.prototype.clientCommand = null;

                /**
                 * LoggedCommand registerClient.
                 * @member {graft.store.v1.RegisterClient.$Properties|null|undefined} registerClient
                 * @memberof graft.store.v1.LoggedCommand
                 * @instance
                 */
                LoggedCommand.prototype.registerClient = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * LoggedCommand body.
                 * @member {"raiseMemoryAlarm"|"endMemoryAlarm"|"clientCommand"|"registerClient"|undefined} body
                 * @memberof graft.store.v1.LoggedCommand
                 * @instance
                 */
                $Object.defineProperty(LoggedCommand.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["raiseMemoryAlarm", "endMemoryAlarm", "clientCommand", "registerClient"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new LoggedCommand instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.LoggedCommand
                 * @static
                 * @param {graft.store.v1.LoggedCommand.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.LoggedCommand} LoggedCommand instance
                 * @type {{
                 *   (properties: graft.store.v1.LoggedCommand.$Shape): graft.store.v1.LoggedCommand & graft.store.v1.LoggedCommand.$Shape;
                 *   (properties?: graft.store.v1.LoggedCommand.$Properties): graft.store.v1.LoggedCommand;
                 * }}
                 */
                LoggedCommand.create = function(properties) {
                    return new LoggedCommand(properties);
                };

                /**
                 * Encodes the specified LoggedCommand message. Does not implicitly {@link graft.store.v1.LoggedCommand.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.LoggedCommand
                 * @static
                 * @param {graft.store.v1.LoggedCommand.$Properties} message LoggedCommand message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                LoggedCommand.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.raiseMemoryAlarm != null && $Object.hasOwnProperty.call(message, "raiseMemoryAlarm"))
                        $root.graft.store.v1.MemoryAlarm.encode(message.raiseMemoryAlarm, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.endMemoryAlarm != null && $Object.hasOwnProperty.call(message, "endMemoryAlarm"))
                        $root.graft.store.v1.EndMemoryAlarm.encode(message.endMemoryAlarm, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.clientCommand != null && $Object.hasOwnProperty.call(message, "clientCommand"))
                        writer.uint32(/* id 3, wireType 2 =*/26).bytes(message.clientCommand);
                    if (message.registerClient != null && $Object.hasOwnProperty.call(message, "registerClient"))
                        $root.graft.store.v1.RegisterClient.encode(message.registerClient, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a LoggedCommand message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.LoggedCommand
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.LoggedCommand & graft.store.v1.LoggedCommand.$Shape} LoggedCommand
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                LoggedCommand.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.LoggedCommand();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.raiseMemoryAlarm = $root.graft.store.v1.MemoryAlarm.decode(reader, reader.size(), $undefined, _depth + 1, message.raiseMemoryAlarm);
                                message.body = "raiseMemoryAlarm";
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.endMemoryAlarm = $root.graft.store.v1.EndMemoryAlarm.decode(reader, reader.size(), $undefined, _depth + 1, message.endMemoryAlarm);
                                message.body = "endMemoryAlarm";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.clientCommand = reader.bytes();
                                message.body = "clientCommand";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.registerClient = $root.graft.store.v1.RegisterClient.decode(reader, reader.size(), $undefined, _depth + 1, message.registerClient);
                                message.body = "registerClient";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return LoggedCommand;
            })();

            v1.RegisterClient = (function() {

                /**
                 * Properties of a RegisterClient.
                 * @typedef {Object} graft.store.v1.RegisterClient.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a RegisterClient.
                 * @memberof graft.store.v1
                 * @interface IRegisterClient
                 * @augments graft.store.v1.RegisterClient.$Properties
                 * @deprecated Use graft.store.v1.RegisterClient.$Properties instead.
                 */

                /**
                 * Shape of a RegisterClient.
                 * @typedef {graft.store.v1.RegisterClient.$Properties} graft.store.v1.RegisterClient.$Shape
                 */

                /**
                 * Constructs a new RegisterClient.
                 * @memberof graft.store.v1
                 * @classdesc Represents a RegisterClient.
                 * @constructor
                 * @param {graft.store.v1.RegisterClient.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const RegisterClient = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new RegisterClient instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.RegisterClient
                 * @static
                 * @param {graft.store.v1.RegisterClient.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.RegisterClient} RegisterClient instance
                 * @type {{
                 *   (properties: graft.store.v1.RegisterClient.$Shape): graft.store.v1.RegisterClient & graft.store.v1.RegisterClient.$Shape;
                 *   (properties?: graft.store.v1.RegisterClient.$Properties): graft.store.v1.RegisterClient;
                 * }}
                 */
                RegisterClient.create = function(properties) {
                    return new RegisterClient(properties);
                };

                /**
                 * Encodes the specified RegisterClient message. Does not implicitly {@link graft.store.v1.RegisterClient.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.RegisterClient
                 * @static
                 * @param {graft.store.v1.RegisterClient.$Properties} message RegisterClient message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                RegisterClient.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a RegisterClient message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.RegisterClient
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.RegisterClient & graft.store.v1.RegisterClient.$Shape} RegisterClient
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                RegisterClient.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.RegisterClient();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return RegisterClient;
            })();

            v1.MemoryAlarm = (function() {

                /**
                 * Properties of a MemoryAlarm.
                 * @typedef {Object} graft.store.v1.MemoryAlarm.$Properties
                 * @property {string|null} [node] MemoryAlarm node
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a MemoryAlarm.
                 * @memberof graft.store.v1
                 * @interface IMemoryAlarm
                 * @augments graft.store.v1.MemoryAlarm.$Properties
                 * @deprecated Use graft.store.v1.MemoryAlarm.$Properties instead.
                 */

                /**
                 * Shape of a MemoryAlarm.
                 * @typedef {graft.store.v1.MemoryAlarm.$Properties} graft.store.v1.MemoryAlarm.$Shape
                 */

                /**
                 * Constructs a new MemoryAlarm.
                 * @memberof graft.store.v1
                 * @classdesc Represents a MemoryAlarm.
                 * @constructor
                 * @param {graft.store.v1.MemoryAlarm.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const MemoryAlarm = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * MemoryAlarm node.
                 * @member {string} node
                 * @memberof graft.store.v1.MemoryAlarm
                 * @instance
                 */
                MemoryAlarm.prototype.node = "";

                /**
                 * Creates a new MemoryAlarm instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.MemoryAlarm
                 * @static
                 * @param {graft.store.v1.MemoryAlarm.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.MemoryAlarm} MemoryAlarm instance
                 * @type {{
                 *   (properties: graft.store.v1.MemoryAlarm.$Shape): graft.store.v1.MemoryAlarm & graft.store.v1.MemoryAlarm.$Shape;
                 *   (properties?: graft.store.v1.MemoryAlarm.$Properties): graft.store.v1.MemoryAlarm;
                 * }}
                 */
                MemoryAlarm.create = function(properties) {
                    return new MemoryAlarm(properties);
                };

                /**
                 * Encodes the specified MemoryAlarm message. Does not implicitly {@link graft.store.v1.MemoryAlarm.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.MemoryAlarm
                 * @static
                 * @param {graft.store.v1.MemoryAlarm.$Properties} message MemoryAlarm message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                MemoryAlarm.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.node != null && $Object.hasOwnProperty.call(message, "node") && message.node !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.node);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a MemoryAlarm message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.MemoryAlarm
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.MemoryAlarm & graft.store.v1.MemoryAlarm.$Shape} MemoryAlarm
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                MemoryAlarm.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.MemoryAlarm();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.node = value;
                                else
                                    delete message.node;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return MemoryAlarm;
            })();

            v1.EndMemoryAlarm = (function() {

                /**
                 * Properties of an EndMemoryAlarm.
                 * @typedef {Object} graft.store.v1.EndMemoryAlarm.$Properties
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an EndMemoryAlarm.
                 * @memberof graft.store.v1
                 * @interface IEndMemoryAlarm
                 * @augments graft.store.v1.EndMemoryAlarm.$Properties
                 * @deprecated Use graft.store.v1.EndMemoryAlarm.$Properties instead.
                 */

                /**
                 * Shape of an EndMemoryAlarm.
                 * @typedef {graft.store.v1.EndMemoryAlarm.$Properties} graft.store.v1.EndMemoryAlarm.$Shape
                 */

                /**
                 * Constructs a new EndMemoryAlarm.
                 * @memberof graft.store.v1
                 * @classdesc Represents an EndMemoryAlarm.
                 * @constructor
                 * @param {graft.store.v1.EndMemoryAlarm.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const EndMemoryAlarm = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * Creates a new EndMemoryAlarm instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.EndMemoryAlarm
                 * @static
                 * @param {graft.store.v1.EndMemoryAlarm.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.EndMemoryAlarm} EndMemoryAlarm instance
                 * @type {{
                 *   (properties: graft.store.v1.EndMemoryAlarm.$Shape): graft.store.v1.EndMemoryAlarm & graft.store.v1.EndMemoryAlarm.$Shape;
                 *   (properties?: graft.store.v1.EndMemoryAlarm.$Properties): graft.store.v1.EndMemoryAlarm;
                 * }}
                 */
                EndMemoryAlarm.create = function(properties) {
                    return new EndMemoryAlarm(properties);
                };

                /**
                 * Encodes the specified EndMemoryAlarm message. Does not implicitly {@link graft.store.v1.EndMemoryAlarm.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.EndMemoryAlarm
                 * @static
                 * @param {graft.store.v1.EndMemoryAlarm.$Properties} message EndMemoryAlarm message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                EndMemoryAlarm.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an EndMemoryAlarm message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.EndMemoryAlarm
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.EndMemoryAlarm & graft.store.v1.EndMemoryAlarm.$Shape} EndMemoryAlarm
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                EndMemoryAlarm.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.EndMemoryAlarm();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        reader.skipType(tag & 7, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return EndMemoryAlarm;
            })();

            v1.StoreRecord = (function() {

                /**
                 * Properties of a StoreRecord.
                 * @typedef {Object} graft.store.v1.StoreRecord.$Properties
                 * @property {graft.store.v1.SettingsRecord.$Properties|null} [settings] StoreRecord settings
                 * @property {graft.store.v1.LeaseRecord.$Properties|null} [lease] StoreRecord lease
                 * @property {graft.store.v1.ClaimRecord.$Properties|null} [claim] StoreRecord claim
                 * @property {graft.store.v1.EphemeralRecord.$Properties|null} [ephemeral] StoreRecord ephemeral
                 * @property {graft.store.v1.ExpiryRecord.$Properties|null} [keyExpiry] StoreRecord keyExpiry
                 * @property {graft.store.v1.ExpiryRecord.$Properties|null} [completion] StoreRecord completion
                 * @property {graft.store.v1.PauseRecord.$Properties|null} [pause] StoreRecord pause
                 * @property {graft.store.v1.MemoryAlarm.$Properties|null} [memoryAlarm] StoreRecord memoryAlarm
                 * @property {graft.store.v1.ClaimRecord.$Properties|null} [extendedClaim] StoreRecord extendedClaim
                 * @property {"settings"|"lease"|"claim"|"ephemeral"|"keyExpiry"|"completion"|"pause"|"memoryAlarm"|"extendedClaim"} [body] StoreRecord body
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a StoreRecord.
                 * @memberof graft.store.v1
                 * @interface IStoreRecord
                 * @augments graft.store.v1.StoreRecord.$Properties
                 * @deprecated Use graft.store.v1.StoreRecord.$Properties instead.
                 */

                /**
                 * Narrowed shape of a StoreRecord.
                 * @typedef {{
                 *   settings?: graft.store.v1.SettingsRecord.$Shape|null;
                 *   lease?: graft.store.v1.LeaseRecord.$Shape|null;
                 *   claim?: graft.store.v1.ClaimRecord.$Shape|null;
                 *   ephemeral?: graft.store.v1.EphemeralRecord.$Shape|null;
                 *   keyExpiry?: graft.store.v1.ExpiryRecord.$Shape|null;
                 *   completion?: graft.store.v1.ExpiryRecord.$Shape|null;
                 *   pause?: graft.store.v1.PauseRecord.$Shape|null;
                 *   memoryAlarm?: graft.store.v1.MemoryAlarm.$Shape|null;
                 *   extendedClaim?: graft.store.v1.ClaimRecord.$Shape|null;
                 *   $unknowns?: Array.<Uint8Array>;
                 * } & (
                 *   ({ body?: undefined; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "settings"; settings: graft.store.v1.SettingsRecord.$Shape; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "lease"; settings?: null; lease: graft.store.v1.LeaseRecord.$Shape; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "claim"; settings?: null; lease?: null; claim: graft.store.v1.ClaimRecord.$Shape; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "ephemeral"; settings?: null; lease?: null; claim?: null; ephemeral: graft.store.v1.EphemeralRecord.$Shape; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "keyExpiry"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry: graft.store.v1.ExpiryRecord.$Shape; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "completion"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion: graft.store.v1.ExpiryRecord.$Shape; pause?: null; memoryAlarm?: null; extendedClaim?: null }|{ body?: "pause"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause: graft.store.v1.PauseRecord.$Shape; memoryAlarm?: null; extendedClaim?: null }|{ body?: "memoryAlarm"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm: graft.store.v1.MemoryAlarm.$Shape; extendedClaim?: null }|{ body?: "extendedClaim"; settings?: null; lease?: null; claim?: null; ephemeral?: null; keyExpiry?: null; completion?: null; pause?: null; memoryAlarm?: null; extendedClaim: graft.store.v1.ClaimRecord.$Shape })
                 * )} graft.store.v1.StoreRecord.$Shape
                 */

                /**
                 * Constructs a new StoreRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents a StoreRecord.
                 * @constructor
                 * @param {graft.store.v1.StoreRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const StoreRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * StoreRecord settings.
                 * @member {graft.store.v1.SettingsRecord.$Properties|null|undefined} settings
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.settings = null;

                /**
                 * StoreRecord lease.
                 * @member {graft.store.v1.LeaseRecord.$Properties|null|undefined} lease
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.lease = null;

                /**
                 * StoreRecord claim.
                 * @member {graft.store.v1.ClaimRecord.$Properties|null|undefined} claim
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.claim = null;

                /**
                 * StoreRecord ephemeral.
                 * @member {graft.store.v1.EphemeralRecord.$Properties|null|undefined} ephemeral
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.ephemeral = null;

                /**
                 * StoreRecord keyExpiry.
                 * @member {graft.store.v1.ExpiryRecord.$Properties|null|undefined} keyExpiry
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.keyExpiry = null;

                /**
                 * StoreRecord completion.
                 * @member {graft.store.v1.ExpiryRecord.$Properties|null|undefined} completion
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.completion = null;

                /**
                 * StoreRecord pause.
                 * @member {graft.store.v1.PauseRecord.$Properties|null|undefined} pause
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.pause = null;

                /**
                 * StoreRecord memoryAlarm.
                 * @member {graft.store.v1.MemoryAlarm.$Properties|null|undefined} memoryAlarm
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.memoryAlarm = null;

                /**
                 * StoreRecord extendedClaim.
                 * @member {graft.store.v1.ClaimRecord.$Properties|null|undefined} extendedClaim
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                StoreRecord.prototype.extendedClaim = null;

                // OneOf field names bound to virtual getters and setters
                let $oneOfFields;

                /**
                 * StoreRecord body.
                 * @member {"settings"|"lease"|"claim"|"ephemeral"|"keyExpiry"|"completion"|"pause"|"memoryAlarm"|"extendedClaim"|undefined} body
                 * @memberof graft.store.v1.StoreRecord
                 * @instance
                 */
                $Object.defineProperty(StoreRecord.prototype, "body", {
                    get: $util.oneOfGetter($oneOfFields = ["settings", "lease", "claim", "ephemeral", "keyExpiry", "completion", "pause", "memoryAlarm", "extendedClaim"]),
                    set: $util.oneOfSetter($oneOfFields)
                });

                /**
                 * Creates a new StoreRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.StoreRecord
                 * @static
                 * @param {graft.store.v1.StoreRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.StoreRecord} StoreRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.StoreRecord.$Shape): graft.store.v1.StoreRecord & graft.store.v1.StoreRecord.$Shape;
                 *   (properties?: graft.store.v1.StoreRecord.$Properties): graft.store.v1.StoreRecord;
                 * }}
                 */
                StoreRecord.create = function(properties) {
                    return new StoreRecord(properties);
                };

                /**
                 * Encodes the specified StoreRecord message. Does not implicitly {@link graft.store.v1.StoreRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.StoreRecord
                 * @static
                 * @param {graft.store.v1.StoreRecord.$Properties} message StoreRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                StoreRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.settings != null && $Object.hasOwnProperty.call(message, "settings"))
                        $root.graft.store.v1.SettingsRecord.encode(message.settings, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRecord.encode(message.lease, writer.uint32(/* id 2, wireType 2 =*/18).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim"))
                        $root.graft.store.v1.ClaimRecord.encode(message.claim, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.ephemeral != null && $Object.hasOwnProperty.call(message, "ephemeral"))
                        $root.graft.store.v1.EphemeralRecord.encode(message.ephemeral, writer.uint32(/* id 4, wireType 2 =*/34).fork(), _depth + 1).ldelim();
                    if (message.keyExpiry != null && $Object.hasOwnProperty.call(message, "keyExpiry"))
                        $root.graft.store.v1.ExpiryRecord.encode(message.keyExpiry, writer.uint32(/* id 5, wireType 2 =*/42).fork(), _depth + 1).ldelim();
                    if (message.completion != null && $Object.hasOwnProperty.call(message, "completion"))
                        $root.graft.store.v1.ExpiryRecord.encode(message.completion, writer.uint32(/* id 6, wireType 2 =*/50).fork(), _depth + 1).ldelim();
                    if (message.pause != null && $Object.hasOwnProperty.call(message, "pause"))
                        $root.graft.store.v1.PauseRecord.encode(message.pause, writer.uint32(/* id 7, wireType 2 =*/58).fork(), _depth + 1).ldelim();
                    if (message.memoryAlarm != null && $Object.hasOwnProperty.call(message, "memoryAlarm"))
                        $root.graft.store.v1.MemoryAlarm.encode(message.memoryAlarm, writer.uint32(/* id 8, wireType 2 =*/66).fork(), _depth + 1).ldelim();
                    if (message.extendedClaim != null && $Object.hasOwnProperty.call(message, "extendedClaim"))
                        $root.graft.store.v1.ClaimRecord.encode(message.extendedClaim, writer.uint32(/* id 15, wireType 2 =*/122).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a StoreRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.StoreRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.StoreRecord & graft.store.v1.StoreRecord.$Shape} StoreRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                StoreRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.StoreRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.settings = $root.graft.store.v1.SettingsRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.settings);
                                message.body = "settings";
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                message.lease = $root.graft.store.v1.LeaseRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.lease);
                                message.body = "lease";
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.claim = $root.graft.store.v1.ClaimRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.claim);
                                message.body = "claim";
                                continue;
                            }
                        case 4: {
                                if (wireType !== 2)
                                    break;
                                message.ephemeral = $root.graft.store.v1.EphemeralRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.ephemeral);
                                message.body = "ephemeral";
                                continue;
                            }
                        case 5: {
                                if (wireType !== 2)
                                    break;
                                message.keyExpiry = $root.graft.store.v1.ExpiryRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.keyExpiry);
                                message.body = "keyExpiry";
                                continue;
                            }
                        case 6: {
                                if (wireType !== 2)
                                    break;
                                message.completion = $root.graft.store.v1.ExpiryRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.completion);
                                message.body = "completion";
                                continue;
                            }
                        case 7: {
                                if (wireType !== 2)
                                    break;
                                message.pause = $root.graft.store.v1.PauseRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.pause);
                                message.body = "pause";
                                continue;
                            }
                        case 8: {
                                if (wireType !== 2)
                                    break;
                                message.memoryAlarm = $root.graft.store.v1.MemoryAlarm.decode(reader, reader.size(), $undefined, _depth + 1, message.memoryAlarm);
                                message.body = "memoryAlarm";
                                continue;
                            }
                        case 15: {
                                if (wireType !== 2)
                                    break;
                                message.extendedClaim = $root.graft.store.v1.ClaimRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.extendedClaim);
                                message.body = "extendedClaim";
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return StoreRecord;
            })();

            v1.PauseRecord = (function() {

                /**
                 * Properties of a PauseRecord.
                 * @typedef {Object} graft.store.v1.PauseRecord.$Properties
                 * @property {number|null} [untilMs] PauseRecord untilMs
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a PauseRecord.
                 * @memberof graft.store.v1
                 * @interface IPauseRecord
                 * @augments graft.store.v1.PauseRecord.$Properties
                 * @deprecated Use graft.store.v1.PauseRecord.$Properties instead.
                 */

                /**
                 * Shape of a PauseRecord.
                 * @typedef {graft.store.v1.PauseRecord.$Properties} graft.store.v1.PauseRecord.$Shape
                 */

                /**
                 * Constructs a new PauseRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents a PauseRecord.
                 * @constructor
                 * @param {graft.store.v1.PauseRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const PauseRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * PauseRecord untilMs.
                 * @member {number} untilMs
                 * @memberof graft.store.v1.PauseRecord
                 * @instance
                 */
                PauseRecord.prototype.untilMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new PauseRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.PauseRecord
                 * @static
                 * @param {graft.store.v1.PauseRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.PauseRecord} PauseRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.PauseRecord.$Shape): graft.store.v1.PauseRecord & graft.store.v1.PauseRecord.$Shape;
                 *   (properties?: graft.store.v1.PauseRecord.$Properties): graft.store.v1.PauseRecord;
                 * }}
                 */
                PauseRecord.create = function(properties) {
                    return new PauseRecord(properties);
                };

                /**
                 * Encodes the specified PauseRecord message. Does not implicitly {@link graft.store.v1.PauseRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.PauseRecord
                 * @static
                 * @param {graft.store.v1.PauseRecord.$Properties} message PauseRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                PauseRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.untilMs != null && $Object.hasOwnProperty.call(message, "untilMs") && (typeof message.untilMs === "object" ? message.untilMs.low || message.untilMs.high : message.untilMs !== 0))
                        writer.uint32(/* id 1, wireType 0 =*/8).uint64(message.untilMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a PauseRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.PauseRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.PauseRecord & graft.store.v1.PauseRecord.$Shape} PauseRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                PauseRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.PauseRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.untilMs = value;
                                else
                                    delete message.untilMs;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return PauseRecord;
            })();

            v1.SettingsRecord = (function() {

                /**
                 * Properties of a SettingsRecord.
                 * @typedef {Object} graft.store.v1.SettingsRecord.$Properties
                 * @property {Array.<graft.store.v1.Limit.$Properties>|null} [limits] SettingsRecord limits
                 * @property {number|null} [clockMs] SettingsRecord clockMs
                 * @property {graft.store.v1.Cursor.$Properties|null} [cursor] SettingsRecord cursor
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a SettingsRecord.
                 * @memberof graft.store.v1
                 * @interface ISettingsRecord
                 * @augments graft.store.v1.SettingsRecord.$Properties
                 * @deprecated Use graft.store.v1.SettingsRecord.$Properties instead.
                 */

                /**
                 * Shape of a SettingsRecord.
                 * @typedef {graft.store.v1.SettingsRecord.$Properties} graft.store.v1.SettingsRecord.$Shape
                 */

                /**
                 * Constructs a new SettingsRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents a SettingsRecord.
                 * @constructor
                 * @param {graft.store.v1.SettingsRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const SettingsRecord = function (properties) {
                    this.limits = [];
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * SettingsRecord limits.
                 * @member {Array.<graft.store.v1.Limit.$Properties>} limits
                 * @memberof graft.store.v1.SettingsRecord
                 * @instance
                 */
                SettingsRecord.prototype.limits = $util.emptyArray;

                /**
                 * SettingsRecord clockMs.
                 * @member {number} clockMs
                 * @memberof graft.store.v1.SettingsRecord
                 * @instance
                 */
                SettingsRecord.prototype.clockMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * SettingsRecord cursor.
                 * @member {graft.store.v1.Cursor.$Properties|null|undefined} cursor
                 * @memberof graft.store.v1.SettingsRecord
                 * @instance
                 */
                SettingsRecord.prototype.cursor = null;

                /**
                 * Creates a new SettingsRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.SettingsRecord
                 * @static
                 * @param {graft.store.v1.SettingsRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.SettingsRecord} SettingsRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.SettingsRecord.$Shape): graft.store.v1.SettingsRecord & graft.store.v1.SettingsRecord.$Shape;
                 *   (properties?: graft.store.v1.SettingsRecord.$Properties): graft.store.v1.SettingsRecord;
                 * }}
                 */
                SettingsRecord.create = function(properties) {
                    return new SettingsRecord(properties);
                };

                /**
                 * Encodes the specified SettingsRecord message. Does not implicitly {@link graft.store.v1.SettingsRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.SettingsRecord
                 * @static
                 * @param {graft.store.v1.SettingsRecord.$Properties} message SettingsRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                SettingsRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.limits != null && message.limits.length)
                        for (let i = 0; i < message.limits.length; ++i)
                            $root.graft.store.v1.Limit.encode(message.limits[i], writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.clockMs != null && $Object.hasOwnProperty.call(message, "clockMs") && (typeof message.clockMs === "object" ? message.clockMs.low || message.clockMs.high : message.clockMs !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.clockMs);
                    if (message.cursor != null && $Object.hasOwnProperty.call(message, "cursor"))
                        $root.graft.store.v1.Cursor.encode(message.cursor, writer.uint32(/* id 3, wireType 2 =*/26).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a SettingsRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.SettingsRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.SettingsRecord & graft.store.v1.SettingsRecord.$Shape} SettingsRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                SettingsRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.SettingsRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if (!(message.limits && message.limits.length))
                                    message.limits = [];
                                message.limits.push($root.graft.store.v1.Limit.decode(reader, reader.size(), $undefined, _depth + 1));
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.clockMs = value;
                                else
                                    delete message.clockMs;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 2)
                                    break;
                                message.cursor = $root.graft.store.v1.Cursor.decode(reader, reader.size(), $undefined, _depth + 1, message.cursor);
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return SettingsRecord;
            })();

            v1.LeaseRecord = (function() {

                /**
                 * Properties of a LeaseRecord.
                 * @typedef {Object} graft.store.v1.LeaseRecord.$Properties
                 * @property {graft.store.v1.GrantLease.$Properties|null} [grant] LeaseRecord grant
                 * @property {number|null} [version] LeaseRecord version
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a LeaseRecord.
                 * @memberof graft.store.v1
                 * @interface ILeaseRecord
                 * @augments graft.store.v1.LeaseRecord.$Properties
                 * @deprecated Use graft.store.v1.LeaseRecord.$Properties instead.
                 */

                /**
                 * Shape of a LeaseRecord.
                 * @typedef {graft.store.v1.LeaseRecord.$Properties} graft.store.v1.LeaseRecord.$Shape
                 */

                /**
                 * Constructs a new LeaseRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents a LeaseRecord.
                 * @constructor
                 * @param {graft.store.v1.LeaseRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const LeaseRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * LeaseRecord grant.
                 * @member {graft.store.v1.GrantLease.$Properties|null|undefined} grant
                 * @memberof graft.store.v1.LeaseRecord
                 * @instance
                 */
                LeaseRecord.prototype.grant = null;

                /**
                 * LeaseRecord version.
                 * @member {number} version
                 * @memberof graft.store.v1.LeaseRecord
                 * @instance
                 */
                LeaseRecord.prototype.version = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new LeaseRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.LeaseRecord
                 * @static
                 * @param {graft.store.v1.LeaseRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.LeaseRecord} LeaseRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.LeaseRecord.$Shape): graft.store.v1.LeaseRecord & graft.store.v1.LeaseRecord.$Shape;
                 *   (properties?: graft.store.v1.LeaseRecord.$Properties): graft.store.v1.LeaseRecord;
                 * }}
                 */
                LeaseRecord.create = function(properties) {
                    return new LeaseRecord(properties);
                };

                /**
                 * Encodes the specified LeaseRecord message. Does not implicitly {@link graft.store.v1.LeaseRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.LeaseRecord
                 * @static
                 * @param {graft.store.v1.LeaseRecord.$Properties} message LeaseRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                LeaseRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.grant != null && $Object.hasOwnProperty.call(message, "grant"))
                        $root.graft.store.v1.GrantLease.encode(message.grant, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.version != null && $Object.hasOwnProperty.call(message, "version") && (typeof message.version === "object" ? message.version.low || message.version.high : message.version !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.version);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a LeaseRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.LeaseRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.LeaseRecord & graft.store.v1.LeaseRecord.$Shape} LeaseRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                LeaseRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.LeaseRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.grant = $root.graft.store.v1.GrantLease.decode(reader, reader.size(), $undefined, _depth + 1, message.grant);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.version = value;
                                else
                                    delete message.version;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return LeaseRecord;
            })();

            v1.ClaimRecord = (function() {

                /**
                 * Properties of a ClaimRecord.
                 * @typedef {Object} graft.store.v1.ClaimRecord.$Properties
                 * @property {graft.store.v1.Acquire.$Properties|null} [acquire] ClaimRecord acquire
                 * @property {number|null} [token] ClaimRecord token
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of a ClaimRecord.
                 * @memberof graft.store.v1
                 * @interface IClaimRecord
                 * @augments graft.store.v1.ClaimRecord.$Properties
                 * @deprecated Use graft.store.v1.ClaimRecord.$Properties instead.
                 */

                /**
                 * Shape of a ClaimRecord.
                 * @typedef {graft.store.v1.ClaimRecord.$Properties} graft.store.v1.ClaimRecord.$Shape
                 */

                /**
                 * Constructs a new ClaimRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents a ClaimRecord.
                 * @constructor
                 * @param {graft.store.v1.ClaimRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ClaimRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ClaimRecord acquire.
                 * @member {graft.store.v1.Acquire.$Properties|null|undefined} acquire
                 * @memberof graft.store.v1.ClaimRecord
                 * @instance
                 */
                ClaimRecord.prototype.acquire = null;

                /**
                 * ClaimRecord token.
                 * @member {number} token
                 * @memberof graft.store.v1.ClaimRecord
                 * @instance
                 */
                ClaimRecord.prototype.token = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ClaimRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ClaimRecord
                 * @static
                 * @param {graft.store.v1.ClaimRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ClaimRecord} ClaimRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.ClaimRecord.$Shape): graft.store.v1.ClaimRecord & graft.store.v1.ClaimRecord.$Shape;
                 *   (properties?: graft.store.v1.ClaimRecord.$Properties): graft.store.v1.ClaimRecord;
                 * }}
                 */
                ClaimRecord.create = function(properties) {
                    return new ClaimRecord(properties);
                };

                /**
                 * Encodes the specified ClaimRecord message. Does not implicitly {@link graft.store.v1.ClaimRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ClaimRecord
                 * @static
                 * @param {graft.store.v1.ClaimRecord.$Properties} message ClaimRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ClaimRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.acquire != null && $Object.hasOwnProperty.call(message, "acquire"))
                        $root.graft.store.v1.Acquire.encode(message.acquire, writer.uint32(/* id 1, wireType 2 =*/10).fork(), _depth + 1).ldelim();
                    if (message.token != null && $Object.hasOwnProperty.call(message, "token") && (typeof message.token === "object" ? message.token.low || message.token.high : message.token !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.token);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes a ClaimRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ClaimRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ClaimRecord & graft.store.v1.ClaimRecord.$Shape} ClaimRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ClaimRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ClaimRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                message.acquire = $root.graft.store.v1.Acquire.decode(reader, reader.size(), $undefined, _depth + 1, message.acquire);
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.token = value;
                                else
                                    delete message.token;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ClaimRecord;
            })();

            v1.EphemeralRecord = (function() {

                /**
                 * Properties of an EphemeralRecord.
                 * @typedef {Object} graft.store.v1.EphemeralRecord.$Properties
                 * @property {string|null} [key] EphemeralRecord key
                 * @property {string|null} [leaseId] EphemeralRecord leaseId
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an EphemeralRecord.
                 * @memberof graft.store.v1
                 * @interface IEphemeralRecord
                 * @augments graft.store.v1.EphemeralRecord.$Properties
                 * @deprecated Use graft.store.v1.EphemeralRecord.$Properties instead.
                 */

                /**
                 * Shape of an EphemeralRecord.
                 * @typedef {graft.store.v1.EphemeralRecord.$Properties} graft.store.v1.EphemeralRecord.$Shape
                 */

                /**
                 * Constructs a new EphemeralRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents an EphemeralRecord.
                 * @constructor
                 * @param {graft.store.v1.EphemeralRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const EphemeralRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * EphemeralRecord key.
                 * @member {string} key
                 * @memberof graft.store.v1.EphemeralRecord
                 * @instance
                 */
                EphemeralRecord.prototype.key = "";

                /**
                 * EphemeralRecord leaseId.
                 * @member {string} leaseId
                 * @memberof graft.store.v1.EphemeralRecord
                 * @instance
                 */
                EphemeralRecord.prototype.leaseId = "";

                /**
                 * Creates a new EphemeralRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.EphemeralRecord
                 * @static
                 * @param {graft.store.v1.EphemeralRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.EphemeralRecord} EphemeralRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.EphemeralRecord.$Shape): graft.store.v1.EphemeralRecord & graft.store.v1.EphemeralRecord.$Shape;
                 *   (properties?: graft.store.v1.EphemeralRecord.$Properties): graft.store.v1.EphemeralRecord;
                 * }}
                 */
                EphemeralRecord.create = function(properties) {
                    return new EphemeralRecord(properties);
                };

                /**
                 * Encodes the specified EphemeralRecord message. Does not implicitly {@link graft.store.v1.EphemeralRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.EphemeralRecord
                 * @static
                 * @param {graft.store.v1.EphemeralRecord.$Properties} message EphemeralRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                EphemeralRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.key);
                    if (message.leaseId != null && $Object.hasOwnProperty.call(message, "leaseId") && message.leaseId !== "")
                        writer.uint32(/* id 2, wireType 2 =*/18).string(message.leaseId);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an EphemeralRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.EphemeralRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.EphemeralRecord & graft.store.v1.EphemeralRecord.$Shape} EphemeralRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                EphemeralRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.EphemeralRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.key = value;
                                else
                                    delete message.key;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.leaseId = value;
                                else
                                    delete message.leaseId;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return EphemeralRecord;
            })();

            v1.ExpiryRecord = (function() {

                /**
                 * Properties of an ExpiryRecord.
                 * @typedef {Object} graft.store.v1.ExpiryRecord.$Properties
                 * @property {string|null} [name] ExpiryRecord name
                 * @property {number|null} [ttlMs] ExpiryRecord ttlMs
                 * @property {number|null} [expiresAtMs] ExpiryRecord expiresAtMs
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */

                /**
                 * Properties of an ExpiryRecord.
                 * @memberof graft.store.v1
                 * @interface IExpiryRecord
                 * @augments graft.store.v1.ExpiryRecord.$Properties
                 * @deprecated Use graft.store.v1.ExpiryRecord.$Properties instead.
                 */

                /**
                 * Shape of an ExpiryRecord.
                 * @typedef {graft.store.v1.ExpiryRecord.$Properties} graft.store.v1.ExpiryRecord.$Shape
                 */

                /**
                 * Constructs a new ExpiryRecord.
                 * @memberof graft.store.v1
                 * @classdesc Represents an ExpiryRecord.
                 * @constructor
                 * @param {graft.store.v1.ExpiryRecord.$Properties=} [properties] Properties to set
                 * @property {Array.<Uint8Array>} [$unknowns] Unknown fields preserved while decoding when enabled
                 */
                const ExpiryRecord = function (properties) {
                    if (properties)
                        for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                            if (properties[keys[i]] != null && keys[i] !== "__proto__")
                                this[keys[i]] = properties[keys[i]];
                };

                /**
                 * ExpiryRecord name.
                 * @member {string} name
                 * @memberof graft.store.v1.ExpiryRecord
                 * @instance
                 */
                ExpiryRecord.prototype.name = "";

                /**
                 * ExpiryRecord ttlMs.
                 * @member {number} ttlMs
                 * @memberof graft.store.v1.ExpiryRecord
                 * @instance
                 */
                ExpiryRecord.prototype.ttlMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * ExpiryRecord expiresAtMs.
                 * @member {number} expiresAtMs
                 * @memberof graft.store.v1.ExpiryRecord
                 * @instance
                 */
                ExpiryRecord.prototype.expiresAtMs = $util.Long ? $util.Long.fromBits(0,0,true) : 0;

                /**
                 * Creates a new ExpiryRecord instance using the specified properties.
                 * @function create
                 * @memberof graft.store.v1.ExpiryRecord
                 * @static
                 * @param {graft.store.v1.ExpiryRecord.$Properties=} [properties] Properties to set
                 * @returns {graft.store.v1.ExpiryRecord} ExpiryRecord instance
                 * @type {{
                 *   (properties: graft.store.v1.ExpiryRecord.$Shape): graft.store.v1.ExpiryRecord & graft.store.v1.ExpiryRecord.$Shape;
                 *   (properties?: graft.store.v1.ExpiryRecord.$Properties): graft.store.v1.ExpiryRecord;
                 * }}
                 */
                ExpiryRecord.create = function(properties) {
                    return new ExpiryRecord(properties);
                };

                /**
                 * Encodes the specified ExpiryRecord message. Does not implicitly {@link graft.store.v1.ExpiryRecord.verify|verify} messages.
                 * @function encode
                 * @memberof graft.store.v1.ExpiryRecord
                 * @static
                 * @param {graft.store.v1.ExpiryRecord.$Properties} message ExpiryRecord message or plain object to encode
                 * @param {$protobuf.Writer} [writer] Writer to encode to
                 * @returns {$protobuf.Writer} Writer
                 */
                ExpiryRecord.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(/* id 1, wireType 2 =*/10).string(message.name);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(/* id 2, wireType 0 =*/16).uint64(message.ttlMs);
                    if (message.expiresAtMs != null && $Object.hasOwnProperty.call(message, "expiresAtMs") && (typeof message.expiresAtMs === "object" ? message.expiresAtMs.low || message.expiresAtMs.high : message.expiresAtMs !== 0))
                        writer.uint32(/* id 3, wireType 0 =*/24).uint64(message.expiresAtMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                /**
                 * Decodes an ExpiryRecord message from the specified reader or buffer.
                 * @function decode
                 * @memberof graft.store.v1.ExpiryRecord
                 * @static
                 * @param {$protobuf.Reader|Uint8Array} reader Reader or buffer to decode from
                 * @param {number} [length] Message length if known beforehand
                 * @returns {graft.store.v1.ExpiryRecord & graft.store.v1.ExpiryRecord.$Shape} ExpiryRecord
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                ExpiryRecord.decode = function (reader, length, _end, _depth, _target) {
                    if (!(reader instanceof $Reader))
                        reader = $Reader.create(reader);
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $Reader.recursionLimit)
                        throw $Error("max depth exceeded");
                    let end, message, value;
                    if (length === $undefined)
                        end = reader.len;
                    else {
                        end = reader.pos + length;
                        if (end > reader.len)
                            throw $RangeError("index out of range");
                        length = reader.len;
                        reader.len = end;
                    }
                    message = _target || new $root.graft.store.v1.ExpiryRecord();
                    while (reader.pos < end) {
                        let start = reader.pos;
                        let tag = reader.tag();
                        if (tag === _end) {
                            _end = $undefined;
                            break;
                        }
                        let wireType = tag & 7;
                        switch (tag >>>= 3) {
                        case 1: {
                                if (wireType !== 2)
                                    break;
                                if ((value = reader.stringVerify()).length)
                                    message.name = value;
                                else
                                    delete message.name;
                                continue;
                            }
                        case 2: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.ttlMs = value;
                                else
                                    delete message.ttlMs;
                                continue;
                            }
                        case 3: {
                                if (wireType !== 0)
                                    break;
                                if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                    message.expiresAtMs = value;
                                else
                                    delete message.expiresAtMs;
                                continue;
                            }
                        }
                        reader.skipType(wireType, _depth, tag);
                        if (!reader.discardUnknown) {
                            $util.makeProp(message, "$unknowns", false);
                            (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                        }
                    }
                    if (length !== $undefined) {
                        if (reader.pos !== end)
                            throw $RangeError("index out of range");
                        reader.len = length;
                    }
                    if (_end !== $undefined)
                        throw $Error("missing end group");
                    return message;
                };

                return ExpiryRecord;
            })();

            return v1;
        })();

        return store;
    })();

    return graft;
})();

export {
  $root as default
};
