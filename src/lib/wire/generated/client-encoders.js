/*eslint-disable block-scoped-var, id-length, no-control-regex, no-magic-numbers, no-mixed-operators, no-prototype-builtins, no-redeclare, no-shadow, no-var, sort-vars, default-case, jsdoc/require-param*/
import $protobuf from "protobufjs/minimal.js";

const $Writer = $protobuf.Writer, $util = $protobuf.util;
const $Object = $util.global.Object, $undefined = $util.global.undefined, $Error = $util.global.Error;

const $root = {};

const $toNumber = (value) => (typeof value === "number" ? value : value.toNumber());

export const graft = $root.graft = (() => {

    const graft = {};

    graft.raft = (function() {

        const raft = {};

        raft.v1 = (function() {

            const v1 = {};

            v1.ClientRequest = (function() {

                const ClientRequest = function () {
                };

                ClientRequest.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.register != null && $Object.hasOwnProperty.call(message, "register"))
                        $root.graft.raft.v1.Register.encode(message.register, writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.propose != null && $Object.hasOwnProperty.call(message, "propose"))
                        $root.graft.raft.v1.Propose.encode(message.propose, writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.read != null && $Object.hasOwnProperty.call(message, "read"))
                        $root.graft.raft.v1.Read.encode(message.read, writer.uint32(26).fork(), _depth + 1).ldelim();
                    if (message.batch != null && $Object.hasOwnProperty.call(message, "batch"))
                        $root.graft.raft.v1.Batch.encode(message.batch, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.submit != null && $Object.hasOwnProperty.call(message, "submit"))
                        $root.graft.raft.v1.Submit.encode(message.submit, writer.uint32(42).fork(), _depth + 1).ldelim();
                    if (message.storeRead != null && $Object.hasOwnProperty.call(message, "storeRead"))
                        $root.graft.raft.v1.StoreRead.encode(message.storeRead, writer.uint32(50).fork(), _depth + 1).ldelim();
                    if (message.submitExtended != null && $Object.hasOwnProperty.call(message, "submitExtended"))
                        $root.graft.raft.v1.SubmitExtended.encode(message.submitExtended, writer.uint32(58).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return ClientRequest;
            })();

            v1.Batch = (function() {

                const Batch = function () {
                    this.requests = [];
                };

                Batch.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.requests != null && message.requests.length)
                        for (let i = 0; i < message.requests.length; ++i)
                            writer.uint32(10).bytes(message.requests[i]);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Batch;
            })();

            v1.Register = (function() {

                const Register = function () {
                };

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

                return Register;
            })();

            v1.Propose = (function() {

                const Propose = function () {
                };

                Propose.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(16).uint64(message.sequence);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(26).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Propose;
            })();

            v1.Submit = (function() {

                const Submit = function () {
                };

                Submit.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(16).uint64(message.sequence);
                    if (message.floor != null && $Object.hasOwnProperty.call(message, "floor") && (typeof message.floor === "object" ? message.floor.low || message.floor.high : message.floor !== 0))
                        writer.uint32(24).uint64(message.floor);
                    if (message.store != null && $Object.hasOwnProperty.call(message, "store") && message.store !== false)
                        writer.uint32(32).bool(message.store);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(42).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Submit;
            })();

            v1.SubmitExtended = (function() {

                const SubmitExtended = function () {
                };

                SubmitExtended.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.clientId != null && $Object.hasOwnProperty.call(message, "clientId") && (typeof message.clientId === "object" ? message.clientId.low || message.clientId.high : message.clientId !== 0))
                        writer.uint32(8).uint64(message.clientId);
                    if (message.sequence != null && $Object.hasOwnProperty.call(message, "sequence") && (typeof message.sequence === "object" ? message.sequence.low || message.sequence.high : message.sequence !== 0))
                        writer.uint32(16).uint64(message.sequence);
                    if (message.floor != null && $Object.hasOwnProperty.call(message, "floor") && (typeof message.floor === "object" ? message.floor.low || message.floor.high : message.floor !== 0))
                        writer.uint32(24).uint64(message.floor);
                    if (message.command != null && $Object.hasOwnProperty.call(message, "command") && message.command.length)
                        writer.uint32(42).bytes(message.command);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return SubmitExtended;
            })();

            v1.StoreRead = (function() {

                const StoreRead = function () {
                };

                StoreRead.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.stale != null && $Object.hasOwnProperty.call(message, "stale") && message.stale !== false)
                        writer.uint32(8).bool(message.stale);
                    if (message.query != null && $Object.hasOwnProperty.call(message, "query") && message.query.length)
                        writer.uint32(18).bytes(message.query);
                    if (message.waitMs != null && $Object.hasOwnProperty.call(message, "waitMs") && (typeof message.waitMs === "object" ? message.waitMs.low || message.waitMs.high : message.waitMs !== 0))
                        writer.uint32(24).uint64(message.waitMs);
                    if (message.resultBytesMax != null && $Object.hasOwnProperty.call(message, "resultBytesMax") && (typeof message.resultBytesMax === "object" ? message.resultBytesMax.low || message.resultBytesMax.high : message.resultBytesMax !== 0))
                        writer.uint32(32).uint64(message.resultBytesMax);
                    if (message.creditBytes != null && $Object.hasOwnProperty.call(message, "creditBytes") && (typeof message.creditBytes === "object" ? message.creditBytes.low || message.creditBytes.high : message.creditBytes !== 0))
                        writer.uint32(40).uint64(message.creditBytes);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return StoreRead;
            })();

            v1.Read = (function() {

                const Read = function () {
                };

                Read.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.stale != null && $Object.hasOwnProperty.call(message, "stale") && message.stale !== false)
                        writer.uint32(8).bool(message.stale);
                    if (message.query != null && $Object.hasOwnProperty.call(message, "query") && message.query.length)
                        writer.uint32(18).bytes(message.query);
                    if (message.resultBytesMax != null && $Object.hasOwnProperty.call(message, "resultBytesMax") && (typeof message.resultBytesMax === "object" ? message.resultBytesMax.low || message.resultBytesMax.high : message.resultBytesMax !== 0))
                        writer.uint32(24).uint64(message.resultBytesMax);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Read;
            })();

            return v1;
        })();

        return raft;
    })();

    graft.store = (function() {

        const store = {};

        store.v1 = (function() {

            const v1 = {};

            v1.ExtendedCommand = (function() {

                const ExtendedCommand = function () {
                };

                ExtendedCommand.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.transaction != null && $Object.hasOwnProperty.call(message, "transaction"))
                        $root.graft.store.v1.Transaction.encode(message.transaction, writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.grantLease != null && $Object.hasOwnProperty.call(message, "grantLease"))
                        $root.graft.store.v1.GrantLease.encode(message.grantLease, writer.uint32(26).fork(), _depth + 1).ldelim();
                    if (message.revokeLease != null && $Object.hasOwnProperty.call(message, "revokeLease"))
                        $root.graft.store.v1.RevokeLease.encode(message.revokeLease, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.acquire != null && $Object.hasOwnProperty.call(message, "acquire"))
                        $root.graft.store.v1.Acquire.encode(message.acquire, writer.uint32(42).fork(), _depth + 1).ldelim();
                    if (message.release != null && $Object.hasOwnProperty.call(message, "release"))
                        $root.graft.store.v1.Release.encode(message.release, writer.uint32(50).fork(), _depth + 1).ldelim();
                    if (message.setLimits != null && $Object.hasOwnProperty.call(message, "setLimits"))
                        $root.graft.store.v1.SetLimits.encode(message.setLimits, writer.uint32(58).fork(), _depth + 1).ldelim();
                    if (message.increment != null && $Object.hasOwnProperty.call(message, "increment"))
                        $root.graft.store.v1.Increment.encode(message.increment, writer.uint32(82).fork(), _depth + 1).ldelim();
                    if (message.deletePrefix != null && $Object.hasOwnProperty.call(message, "deletePrefix"))
                        $root.graft.store.v1.DeletePrefix.encode(message.deletePrefix, writer.uint32(90).fork(), _depth + 1).ldelim();
                    if (message.acquireLocks != null && $Object.hasOwnProperty.call(message, "acquireLocks"))
                        $root.graft.store.v1.AcquireLocks.encode(message.acquireLocks, writer.uint32(122).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return ExtendedCommand;
            })();

            v1.StoreQuery = (function() {

                const StoreQuery = function () {
                };

                StoreQuery.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.get != null && $Object.hasOwnProperty.call(message, "get"))
                        $root.graft.store.v1.Get.encode(message.get, writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.watch != null && $Object.hasOwnProperty.call(message, "watch"))
                        $root.graft.store.v1.Watch.encode(message.watch, writer.uint32(26).fork(), _depth + 1).ldelim();
                    if (message.renewLease != null && $Object.hasOwnProperty.call(message, "renewLease"))
                        $root.graft.store.v1.RenewLease.encode(message.renewLease, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.awaitClaim != null && $Object.hasOwnProperty.call(message, "awaitClaim"))
                        $root.graft.store.v1.AwaitClaim.encode(message.awaitClaim, writer.uint32(42).fork(), _depth + 1).ldelim();
                    if (message.observeElection != null && $Object.hasOwnProperty.call(message, "observeElection"))
                        $root.graft.store.v1.ObserveElection.encode(message.observeElection, writer.uint32(50).fork(), _depth + 1).ldelim();
                    if (message.listLocks != null && $Object.hasOwnProperty.call(message, "listLocks"))
                        $root.graft.store.v1.ListLocks.encode(message.listLocks, writer.uint32(58).fork(), _depth + 1).ldelim();
                    if (message.getLimits != null && $Object.hasOwnProperty.call(message, "getLimits"))
                        $root.graft.store.v1.GetLimits.encode(message.getLimits, writer.uint32(66).fork(), _depth + 1).ldelim();
                    if (message.watchMany != null && $Object.hasOwnProperty.call(message, "watchMany"))
                        $root.graft.store.v1.WatchMany.encode(message.watchMany, writer.uint32(74).fork(), _depth + 1).ldelim();
                    if (message.listKeys != null && $Object.hasOwnProperty.call(message, "listKeys"))
                        $root.graft.store.v1.ListKeys.encode(message.listKeys, writer.uint32(82).fork(), _depth + 1).ldelim();
                    if (message.countKeys != null && $Object.hasOwnProperty.call(message, "countKeys"))
                        $root.graft.store.v1.CountKeys.encode(message.countKeys, writer.uint32(90).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return StoreQuery;
            })();

            v1.Get = (function() {

                const Get = function () {
                };

                Get.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(10).string(message.key);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Get;
            })();

            v1.ListKeys = (function() {

                const ListKeys = function () {
                };

                ListKeys.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(10).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after") && message.after !== "")
                        writer.uint32(18).string(message.after);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(24).uint64(message.limit);
                    if (message.keysOnly != null && $Object.hasOwnProperty.call(message, "keysOnly") && message.keysOnly !== false)
                        writer.uint32(32).bool(message.keysOnly);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return ListKeys;
            })();

            v1.CountKeys = (function() {

                const CountKeys = function () {
                };

                CountKeys.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(10).string(message.prefix);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return CountKeys;
            })();

            v1.Increment = (function() {

                const Increment = function () {
                };

                Increment.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(10).string(message.key);
                    if (message.by != null && $Object.hasOwnProperty.call(message, "by") && (typeof message.by === "object" ? message.by.low || message.by.high : message.by !== 0))
                        writer.uint32(16).sint64(message.by);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(24).uint64(message.ttlMs);
                    if (message.fence != null && $Object.hasOwnProperty.call(message, "fence"))
                        $root.graft.store.v1.Fence.encode(message.fence, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Increment;
            })();

            v1.DeletePrefix = (function() {

                const DeletePrefix = function () {
                };

                DeletePrefix.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(10).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after") && message.after !== "")
                        writer.uint32(18).string(message.after);
                    if (message.beforeRevision != null && $Object.hasOwnProperty.call(message, "beforeRevision") && (typeof message.beforeRevision === "object" ? message.beforeRevision.low || message.beforeRevision.high : message.beforeRevision !== 0))
                        writer.uint32(24).uint64(message.beforeRevision);
                    if (message.fence != null && $Object.hasOwnProperty.call(message, "fence"))
                        $root.graft.store.v1.Fence.encode(message.fence, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return DeletePrefix;
            })();

            v1.Transaction = (function() {

                const Transaction = function () {
                    this.conditions = [];
                    this.writes = [];
                };

                Transaction.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.conditions != null && message.conditions.length)
                        for (let i = 0; i < message.conditions.length; ++i)
                            $root.graft.store.v1.Condition.encode(message.conditions[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.writes != null && message.writes.length)
                        for (let i = 0; i < message.writes.length; ++i)
                            $root.graft.store.v1.Write.encode(message.writes[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(26).fork(), _depth + 1).ldelim();
                    if (message.fence != null && $Object.hasOwnProperty.call(message, "fence"))
                        $root.graft.store.v1.Fence.encode(message.fence, writer.uint32(34).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Transaction;
            })();

            v1.Condition = (function() {

                const Condition = function () {
                };

                Condition.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(10).string(message.key);
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(16).int32(message.kind);
                    if (message.revision != null && $Object.hasOwnProperty.call(message, "revision") && (typeof message.revision === "object" ? message.revision.low || message.revision.high : message.revision !== 0))
                        writer.uint32(24).uint64(message.revision);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(34).bytes(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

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

                const Write = function () {
                };

                Write.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                        writer.uint32(10).string(message.key);
                    if (message.remove != null && $Object.hasOwnProperty.call(message, "remove") && message.remove !== false)
                        writer.uint32(16).bool(message.remove);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(26).bytes(message.value);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(32).uint64(message.ttlMs);
                    if (message.ephemeral != null && $Object.hasOwnProperty.call(message, "ephemeral") && message.ephemeral !== false)
                        writer.uint32(40).bool(message.ephemeral);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Write;
            })();

            v1.Fence = (function() {

                const Fence = function () {
                };

                Fence.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.leaseId != null && $Object.hasOwnProperty.call(message, "leaseId") && message.leaseId !== "")
                        writer.uint32(10).string(message.leaseId);
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(16).uint64(message.claim);
                    if (message.token != null && $Object.hasOwnProperty.call(message, "token") && (typeof message.token === "object" ? message.token.low || message.token.high : message.token !== 0))
                        writer.uint32(24).uint64(message.token);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Fence;
            })();

            v1.GrantLease = (function() {

                const GrantLease = function () {
                };

                GrantLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(10).string(message.id);
                    if (message.ttlMs != null && $Object.hasOwnProperty.call(message, "ttlMs") && (typeof message.ttlMs === "object" ? message.ttlMs.low || message.ttlMs.high : message.ttlMs !== 0))
                        writer.uint32(16).uint64(message.ttlMs);
                    if (message.client != null && $Object.hasOwnProperty.call(message, "client") && message.client !== "")
                        writer.uint32(26).string(message.client);
                    if (message.presence != null && $Object.hasOwnProperty.call(message, "presence") && message.presence !== "")
                        writer.uint32(34).string(message.presence);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return GrantLease;
            })();

            v1.RevokeLease = (function() {

                const RevokeLease = function () {
                };

                RevokeLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(10).string(message.id);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return RevokeLease;
            })();

            v1.LeaseRef = (function() {

                const LeaseRef = function () {
                };

                LeaseRef.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(10).string(message.id);
                    if (message.version != null && $Object.hasOwnProperty.call(message, "version") && (typeof message.version === "object" ? message.version.low || message.version.high : message.version !== 0))
                        writer.uint32(16).uint64(message.version);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return LeaseRef;
            })();

            v1.RenewLease = (function() {

                const RenewLease = function () {
                };

                RenewLease.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return RenewLease;
            })();

            v1.LockKind = (function() {
                const valuesById = $Object.create(null), values = $Object.create(valuesById);
                values[valuesById[0] = "LOCK"] = 0;
                values[valuesById[1] = "ELECTION"] = 1;
                values[valuesById[2] = "ONCE"] = 2;
                return values;
            })();

            v1.Acquire = (function() {

                const Acquire = function () {
                };

                Acquire.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(16).uint64(message.claim);
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(24).int32(message.kind);
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(34).string(message.name);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(40).uint64(message.limit);
                    if (message.ifAvailable != null && $Object.hasOwnProperty.call(message, "ifAvailable") && message.ifAvailable !== false)
                        writer.uint32(48).bool(message.ifAvailable);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value.length)
                        writer.uint32(58).bytes(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Acquire;
            })();

            v1.AcquireLocks = (function() {

                const AcquireLocks = function () {
                    this.names = [];
                };

                AcquireLocks.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(16).uint64(message.claim);
                    if (message.names != null && message.names.length)
                        for (let i = 0; i < message.names.length; ++i)
                            writer.uint32(34).string(message.names[i]);
                    if (message.limit != null && $Object.hasOwnProperty.call(message, "limit") && (typeof message.limit === "object" ? message.limit.low || message.limit.high : message.limit !== 0))
                        writer.uint32(40).uint64(message.limit);
                    if (message.ifAvailable != null && $Object.hasOwnProperty.call(message, "ifAvailable") && message.ifAvailable !== false)
                        writer.uint32(48).bool(message.ifAvailable);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return AcquireLocks;
            })();

            v1.Release = (function() {

                const Release = function () {
                };

                Release.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.lease != null && $Object.hasOwnProperty.call(message, "lease"))
                        $root.graft.store.v1.LeaseRef.encode(message.lease, writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(16).uint64(message.claim);
                    if (message.keepMs != null && $Object.hasOwnProperty.call(message, "keepMs") && (typeof message.keepMs === "object" ? message.keepMs.low || message.keepMs.high : message.keepMs !== 0))
                        writer.uint32(24).uint64(message.keepMs);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Release;
            })();

            v1.AwaitClaim = (function() {

                const AwaitClaim = function () {
                    this.waiting = [];
                };

                AwaitClaim.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.leaseId != null && $Object.hasOwnProperty.call(message, "leaseId") && message.leaseId !== "")
                        writer.uint32(10).string(message.leaseId);
                    if (message.claim != null && $Object.hasOwnProperty.call(message, "claim") && (typeof message.claim === "object" ? message.claim.low || message.claim.high : message.claim !== 0))
                        writer.uint32(16).uint64(message.claim);
                    if (message.waiting != null && message.waiting.length)
                        writer.uint32(26).uint64s(message.waiting);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return AwaitClaim;
            })();

            v1.ObserveElection = (function() {

                const ObserveElection = function () {
                };

                ObserveElection.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(10).string(message.name);
                    if (message.knownToken != null && $Object.hasOwnProperty.call(message, "knownToken") && (typeof message.knownToken === "object" ? message.knownToken.low || message.knownToken.high : message.knownToken !== 0))
                        writer.uint32(16).uint64(message.knownToken);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return ObserveElection;
            })();

            v1.ListLocks = (function() {

                const ListLocks = function () {
                };

                ListLocks.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.kind != null && $Object.hasOwnProperty.call(message, "kind") && message.kind !== 0)
                        writer.uint32(8).int32(message.kind);
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(18).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after") && message.after !== "")
                        writer.uint32(26).string(message.after);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return ListLocks;
            })();

            v1.Cursor = (function() {

                const Cursor = function () {
                };

                Cursor.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.history != null && $Object.hasOwnProperty.call(message, "history") && message.history !== 0)
                        writer.uint32(13).fixed32(message.history);
                    if (message.position != null && $Object.hasOwnProperty.call(message, "position") && (typeof message.position === "object" ? message.position.low || message.position.high : message.position !== 0))
                        writer.uint32(16).uint64(message.position);
                    if (message.digest != null && $Object.hasOwnProperty.call(message, "digest") && message.digest !== 0)
                        writer.uint32(29).fixed32(message.digest);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Cursor;
            })();

            v1.Watch = (function() {

                const Watch = function () {
                };

                Watch.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefix != null && $Object.hasOwnProperty.call(message, "prefix") && message.prefix !== "")
                        writer.uint32(10).string(message.prefix);
                    if (message.after != null && $Object.hasOwnProperty.call(message, "after"))
                        $root.graft.store.v1.Cursor.encode(message.after, writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.listing != null && $Object.hasOwnProperty.call(message, "listing") && message.listing !== false)
                        writer.uint32(24).bool(message.listing);
                    if (message.listed != null && $Object.hasOwnProperty.call(message, "listed") && message.listed !== "")
                        writer.uint32(34).string(message.listed);
                    if (message.exact != null && $Object.hasOwnProperty.call(message, "exact") && message.exact !== false)
                        writer.uint32(40).bool(message.exact);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Watch;
            })();

            v1.WatchMany = (function() {

                const WatchMany = function () {
                    this.prefixes = [];
                    this.after = [];
                    this.keys = [];
                };

                WatchMany.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.prefixes != null && message.prefixes.length)
                        for (let i = 0; i < message.prefixes.length; ++i)
                            writer.uint32(10).string(message.prefixes[i]);
                    if (message.after != null && message.after.length)
                        for (let i = 0; i < message.after.length; ++i)
                            $root.graft.store.v1.Cursor.encode(message.after[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                    if (message.id != null && $Object.hasOwnProperty.call(message, "id") && message.id !== "")
                        writer.uint32(26).string(message.id);
                    if (message.keys != null && message.keys.length)
                        for (let i = 0; i < message.keys.length; ++i)
                            writer.uint32(34).string(message.keys[i]);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return WatchMany;
            })();

            v1.GetLimits = (function() {

                const GetLimits = function () {
                };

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

                return GetLimits;
            })();

            v1.SetLimits = (function() {

                const SetLimits = function () {
                    this.limits = [];
                };

                SetLimits.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.limits != null && message.limits.length)
                        for (let i = 0; i < message.limits.length; ++i)
                            $root.graft.store.v1.Limit.encode(message.limits[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return SetLimits;
            })();

            v1.Limit = (function() {

                const Limit = function () {
                };

                Limit.encode = function (message, writer, _depth) {
                    if (!writer)
                        writer = $Writer.create();
                    if (_depth === $undefined)
                        _depth = 0;
                    if (_depth > $util.recursionLimit)
                        throw $Error("max depth exceeded");
                    if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                        writer.uint32(10).string(message.name);
                    if (message.value != null && $Object.hasOwnProperty.call(message, "value") && (typeof message.value === "object" ? message.value.low || message.value.high : message.value !== 0))
                        writer.uint32(16).uint64(message.value);
                    if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                        for (let i = 0; i < message.$unknowns.length; ++i)
                            writer.raw(message.$unknowns[i]);
                    return writer;
                };

                return Limit;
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
