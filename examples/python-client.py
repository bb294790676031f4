"""A lock and a watch from Python, as docs/reference/protocol.md describes them. Start `npx graft cluster --port 4222`, then:

    pip install -r examples/python-requirements.txt
    python -m grpc_tools.protoc -I proto --python_out=examples raft.proto store.proto
    python examples/python-client.py watch invoice/
    python examples/python-client.py lock invoice/42        in another terminal
"""

import asyncio
import contextlib
import os
import secrets
import signal
import sys
import time

import nats
import raft_pb2 as raft
import store_pb2 as store

CLUSTER = "graft"
TTL_MS = 5000
HOLD_MS = 3000
FINAL = ("TOO_LARGE", "INVALID_REQUEST", "SESSION_EXPIRED", "FEATURE_NOT_ENABLED")


class Client:
    def __init__(self, connection):
        self.connection = connection
        self.client_id = self.sequence = 0
        self.cluster_id = ""  # An empty id asks the cluster for its own.

    async def request(self, subject, wait_ms=0, **body):
        """Sends the same request until the leader answers. The session executes a repeated command only once."""
        while True:
            data = raft.ClientRequest(cluster_id=self.cluster_id, **body).SerializeToString()
            try:
                reply = await self.connection.request(f"graft.{CLUSTER}.{subject}", data, timeout=1 + wait_ms / 1000)
                response = raft.ClientResponse.FromString(reply.data)
                if response.HasField("done"):
                    # Stay with the first cluster that serves a request. Any other of its name then answers NOT_LEADER.
                    self.cluster_id = self.cluster_id or response.cluster_id
                    if response.cluster_id in ("", self.cluster_id):
                        return response.done
                if response.failure.code in [raft.Failure.Code.Value(name) for name in FINAL]:
                    raise RuntimeError(response.failure.message)
            except (nats.errors.NoRespondersError, nats.errors.TimeoutError):
                pass
            await asyncio.sleep(0.1)

    async def submit(self, **command):
        """Executes a StoreCommand. Await each one before the next."""
        self.client_id = self.client_id or (await self.request("propose", register={})).index
        self.sequence += 1
        session = {"client_id": self.client_id, "sequence": self.sequence, "floor": self.sequence}
        data = store.StoreCommand(**command).SerializeToString()
        return result_of(await self.request("propose", submit={**session, "store": True, "command": data}))

    async def read(self, wait_ms=0, **query):
        data = store.StoreQuery(**query).SerializeToString()
        return result_of(await self.request("read", wait_ms, store_read={"query": data, "wait_ms": wait_ms}))


def result_of(done):
    result = store.StoreResult.FromString(done.result)
    if result.HasField("refusal"):
        raise RuntimeError(store.Refusal.Code.Name(result.refusal.code))
    return result


async def with_lock(client, name, work):
    """Runs `work(fence)` under the lock, and cancels it before the lock can pass to another client."""
    lease = {"id": secrets.token_hex(16), "version": 0}
    valid_for = 0.9 * TTL_MS / 1000  # The rest allows for a clock that is being corrected.
    renewed_at = time.monotonic()  # Validity counts from the sending of the request.

    def noted(result):
        lease["version"] = max(lease["version"], result.lease_version)
        return result

    async def renew():
        """Ends with an error when the lease stops being valid."""
        nonlocal renewed_at
        while True:
            await asyncio.sleep(renewed_at + TTL_MS / 6000 - time.monotonic())
            sent_at = time.monotonic()
            noted(await asyncio.wait_for(client.read(renew_lease={"lease": lease}), renewed_at + valid_for - sent_at))
            renewed_at = sent_at

    async def hold():
        result = noted(await client.submit(acquire={"lease": lease, "claim": 1, "name": name}))
        while result.claim.state == store.ClaimStatus.WAITING:
            result = noted(await client.read(HOLD_MS, await_claim={"lease_id": lease["id"], "claim": 1}))
        if result.claim.state != store.ClaimStatus.HELD or time.monotonic() >= renewed_at + valid_for:
            raise RuntimeError("LEASE_EXPIRED")
        return await work({"lease_id": lease["id"], "claim": 1, "token": result.claim.token})

    noted(await client.submit(grant_lease={"id": lease["id"], "ttl_ms": TTL_MS, "client": "python"}))
    renewing, holding = asyncio.create_task(renew()), asyncio.create_task(hold())
    try:
        await asyncio.wait([renewing, holding], return_when=asyncio.FIRST_COMPLETED)
        if not holding.done():
            raise RuntimeError("LOCK_LOST") from renewing.exception()
        return holding.result()
    finally:
        renewing.cancel()
        holding.cancel()
        await asyncio.gather(renewing, holding, return_exceptions=True)
        # The claim ends with its lease. If the cluster does not answer, the lease runs out by itself.
        with contextlib.suppress(asyncio.TimeoutError):
            await asyncio.wait_for(client.submit(revoke_lease={"id": lease["id"]}), TTL_MS / 1000)


async def watch(client, prefix):
    """Yields the keys and values of a prefix, at first and after each change."""
    state, query, listed, has_changed = {}, {}, "", False
    while True:
        page = (await client.read(HOLD_MS, watch={"prefix": prefix, **query})).watch
        if page.reset:
            state, listed = {}, ""
        for change in page.changes:
            if change.kind == store.Change.PUT:
                state[change.key] = change.value
            else:
                state.pop(change.key, None)
        for entry in page.entries:
            state[entry.key] = entry.value
            listed = entry.key
        has_changed = has_changed or page.reset or len(page.changes) > 0
        query = {"after": page.cursor}
        if page.more_entries:
            query.update(listing=True, listed=listed)
        elif has_changed:
            has_changed = False
            yield state


async def main(command, name):
    connection = await nats.connect(os.environ.get("NATS_URL", "nats://127.0.0.1:4222"))
    client = Client(connection)
    # A cancellation releases the lock. Windows has no such handlers.
    with contextlib.suppress(NotImplementedError):
        for number in (signal.SIGINT, signal.SIGTERM):
            asyncio.get_running_loop().add_signal_handler(number, asyncio.current_task().cancel)

    async def pay(fence):
        await client.submit(transaction={"writes": [{"key": f"{name}/state", "value": b"paid"}], "fence": fence})
        print(f"paid {name} with fencing token {fence['token']}")

    try:
        if command == "lock":
            await with_lock(client, name, pay)
        else:
            async for state in watch(client, name):
                print(state, flush=True)
    except asyncio.CancelledError:
        pass
    finally:
        await connection.close()


if len(sys.argv) != 3 or sys.argv[1] not in ("lock", "watch"):
    sys.exit("usage: python-client.py lock NAME | watch PREFIX")
asyncio.run(main(*sys.argv[1:]))
