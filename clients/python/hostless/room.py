"""A room and the thread that keeps it connected. The program's thread only changes its requests, and the other one sends them."""

import asyncio
import functools
import inspect
import ipaddress
import json
import secrets
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable
from concurrent.futures import Future
from typing import Any, NamedTuple
from urllib.parse import parse_qs, urlsplit

import websockets
import websockets.exceptions

from .values import Notice, State, patched

BATCH_ACTIONS_MAX = 16
MESSAGE_BYTES_MAX = 16 * 1024
# Leaves room for the other fields of a message.
VALUE_BYTES_MAX = MESSAGE_BYTES_MAX - 256
# A server that is silent for this long is pinged, and given up if it does not answer within the patience.
QUIET_SECONDS = 1.0
PATIENCE_SECONDS = 2.5
PATIENCE_SECONDS_MAX = 60.0
# Keeps a loop without a frame limit well below the server's rate limit.
SEND_EVERY_SECONDS = 1 / 60
NOTICES_MAX = 10_000

# Old versions of websockets define this name lazily, where a type checker cannot see it.
open_socket = getattr(websockets, "connect")

Options = dict[str, bool | float | str | list[Any]]


class SessionError(Exception):
    """The session has ended. `reason` is that of the server's `end`, or "unreachable", "key" or "closed"."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason


class ActionError(Exception):
    """An action was "refused", "late" or "cancelled", or its `status` is "unknown": it was applied at most once."""

    def __init__(self, status: str, message: str) -> None:
        super().__init__(message)
        self.status = status


class Server(NamedTuple):
    url: str
    key: str


class Pending(NamedTuple):
    text: str
    result: "Future[None]"
    # The last event that the program could see when it made the move.
    seen: int | None


def server_of(link: str, key: str) -> Server:
    parts = urlsplit(link.strip())
    if parts.scheme not in ("http", "https", "ws", "wss") or not parts.netloc:
        raise ValueError(f"{link.partition('#')[0]!r} is not a server's link. Use the one that it printed: http://HOST:PORT/#key=...")
    scheme = "wss" if parts.scheme in ("https", "wss") else "ws"
    folder = parts.path.removesuffix("/session").rstrip("/")
    return Server(f"{scheme}://{parts.netloc}{folder}/session?json=1", parse_qs(parts.fragment).get("key", [key])[0])


def proxy_options(url: str) -> dict[str, None]:
    """From version 15 on, websockets uses the system's web proxy, which cannot reach this machine's own addresses."""
    host = urlsplit(url).hostname or ""
    try:
        is_own = ipaddress.ip_address(host).is_loopback
    except ValueError:
        is_own = f".{host}".rstrip(".").endswith(".localhost")
    return {"proxy": None} if is_own and "proxy" in inspect.signature(open_socket).parameters else {}


def encode(value: Any) -> str:
    """Raises in the caller's thread if the value cannot be sent."""
    text = json.dumps(value, allow_nan=False, separators=(",", ":"))
    if len(text) > VALUE_BYTES_MAX:
        raise ValueError(f"The value takes {len(text)} bytes as JSON, but at most {VALUE_BYTES_MAX} can be sent.")
    return text


class Room:
    """A seat in a room, or a spectator's place. No method blocks, apart from `wait`, `leave` and `close`."""

    def __init__(self, servers: list[Server], join: dict[str, Any], token: Callable[[], str | None], timeout: float) -> None:
        #: The latest state. It is None until the player has joined.
        self.state: State | None = None
        #: Why the session has ended, or None while it lasts.
        self.error: SessionError | None = None
        #: False while the room is looking for a server.
        self.is_connected = False
        #: Pass it to `connect` to return to this seat after a restart.
        self.seat_token: str = join["seatToken"]
        self._given = servers
        self._advertised: list[Server] = []
        self._join = join
        self._token = token
        self._timeout = timeout
        self._ticket = ""
        self._complaint = ""
        self._patience = PATIENCE_SECONDS
        # The program's requests. `_changed` guards them and everything that `wait` may look at.
        self._changed = threading.Condition()
        self._notices: deque[Notice] = deque()
        self._input: str | None = None
        self._ready: tuple[int, dict[str, Any]] | None = None
        self._ready_calls = 0
        self._bots: deque[str] = deque()
        self._waiting: deque[Pending] = deque()
        self._is_leaving = False
        # The batch in flight is repeated, unchanged, on every new connection.
        self._batch: list[Pending] = []
        self._batch_text: str | None = None
        self._number = 0
        self._loop = asyncio.new_event_loop()
        self._wished = asyncio.Event()
        self._task = self._loop.create_task(self._run())
        self._thread = threading.Thread(target=self._main, name="hostless", daemon=True)
        self._thread.start()

    def poll(self) -> list[Notice]:
        """Returns what has happened since the last call, for a game loop. Raises SessionError once the session has ended."""
        with self._changed:
            notices = list(self._notices)
            self._notices.clear()
            if self.error is not None and not notices:
                raise self.error
        return notices

    def wait(self, holds: Callable[[State], object] = lambda _: True, timeout: float | None = None) -> State:
        """Blocks until there is a state for which `holds` is true. Raises TimeoutError or SessionError."""
        with self._changed:
            if self.error is not None:
                raise self.error
            end = None if timeout is None else time.monotonic() + timeout
            while self.state is None or not holds(self.state):
                if self.error is not None:
                    raise self.error
                if not self._changed.wait(None if end is None else end - time.monotonic()):
                    raise TimeoutError(f"The room did not reach that state within {timeout} s.")
            return self.state

    def send(self, action: Any) -> "Future[None]":
        """Applies an action exactly once and in order. The future completes when `state` shows it, or fails with ActionError."""
        pending = Pending(encode(action), Future(), None if self.state is None else self.state["seq"])
        # An action may be on its way at any moment, so it cannot be cancelled.
        pending.result.set_running_or_notify_cancel()
        with self._changed:
            if self.error is None:
                self._waiting.append(pending)
            else:
                pending.result.set_exception(ActionError("cancelled", f"The session has ended. {self.error}"))
        self._wake()
        return pending.result

    def move(self, name: str, *arg: Any) -> "Future[None]":
        """Like `send`, for a named move of a game from `game()`. A move has at most one argument."""
        if len(arg) > 1:
            raise TypeError("A move has at most one argument. Put several values into a dict or a list.")
        return self.send({"move": name, "arg": arg[0]} if arg else {"move": name})

    def set_input(self, value: Any) -> None:
        """Sets the input that the player holds, such as a direction. Call it as often as you like."""
        text = encode(value)
        if text != self._input:
            self._input = text
            self._wake()

    def set_ready(self, ready: bool = True) -> None:
        """Sets whether the player wants the next match to begin, with the options that `state` shows."""
        with self._changed:
            self._ready_calls += 1
            seen = {} if self.state is None else {"options": self.state["options"]}
            self._ready = (self._ready_calls, {"type": "ready", "ready": bool(ready), **seen})
        self._wake()

    def add_bot(self, level: str = "medium") -> None:
        self._bots.append(encode({"type": "add-bot", "level": level}))
        self._wake()

    def leave(self, timeout: float = 10) -> None:
        """Gives up the seat once the pending actions have their results, and closes the room."""
        self._is_leaving = True
        self._wake()
        if threading.current_thread() is not self._thread:
            self._thread.join(timeout)
            self.close()

    def close(self) -> None:
        """Disconnects. The seat is kept for a while, as for any player who is away."""
        self._call(self._task.cancel)
        if threading.current_thread() is not self._thread:
            self._thread.join()

    def __enter__(self) -> "Room":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _wake(self) -> None:
        self._call(self._wished.set)

    def _call(self, task: Callable[[], object]) -> None:
        with self._changed:
            if self.error is None:
                self._loop.call_soon_threadsafe(task)

    # ------------------------------------------------------------------ in the room's thread

    def _main(self) -> None:
        error = SessionError("closed", "The room was closed.")
        try:
            self._loop.run_until_complete(self._task)
        except SessionError as ended:
            error = ended
        except asyncio.CancelledError:
            pass
        except Exception as cause:
            error = SessionError("closed", f"The room's thread has failed: {cause!r}")
            error.__cause__ = cause
        with self._changed:
            self.error = error
            self.is_connected = False
            self._changed.notify_all()
        for pending in self._batch:
            pending.result.set_exception(ActionError("unknown", f"The session ended before the result came. {error}"))
        for pending in self._waiting:
            pending.result.set_exception(ActionError("cancelled", f"The session has ended. {error}"))
        rest = asyncio.all_tasks(self._loop)
        for task in rest:
            task.cancel()
        if rest:
            self._loop.run_until_complete(asyncio.wait(rest))
        self._loop.close()

    async def _run(self) -> None:
        """Tries the servers in turn. Once the player has joined, it does so for ever."""
        deadline = time.monotonic() + self._timeout
        failures: dict[Server, SessionError] = {}
        tried_at: dict[Server, float] = {}
        while True:
            servers = list(dict.fromkeys(self._given + self._advertised))
            server = min(servers, key=lambda one: tried_at.get(one, -1.0))
            await asyncio.sleep(max(0.0, tried_at.get(server, -1.0) + 0.5 - time.monotonic()))
            failures[server] = await self._attempt(server)
            tried_at[server] = time.monotonic()
            self.is_connected = False
            if all(one in failures and failures[one].reason == "key" for one in servers):
                raise failures[server]
            if self.state is None and time.monotonic() > deadline:
                raise SessionError("unreachable", " ".join(str(failure) for failure in failures.values()))

    async def _attempt(self, server: Server) -> SessionError:
        """Runs one connection, and returns why it has ended. Raises if the whole session has."""
        address = urlsplit(server.url).netloc
        protocols: Any = ["hostless", f"key.{server.key}"] if server.key else ["hostless"]
        try:
            socket = await open_socket(
                server.url,
                subprotocols=protocols,
                open_timeout=self._patience,
                close_timeout=0.2,
                ping_interval=None,
                max_size=None,
                **proxy_options(server.url),
            )
        except (OSError, EOFError, asyncio.TimeoutError, websockets.exceptions.WebSocketException) as cause:
            if getattr(getattr(cause, "response", cause), "status_code", None) == 401:
                return SessionError("key", f"The key for {address} is wrong or missing. Use the full link that the server printed.")
            return SessionError("unreachable", f"Cannot connect to {address}: {str(cause) or 'no answer'}.")
        sender = asyncio.ensure_future(self._send_wishes(socket))
        receiver = asyncio.ensure_future(self._receive(socket))
        try:
            await asyncio.wait([sender, receiver], return_when=asyncio.FIRST_COMPLETED)
            # The server's last messages may still be unread when a write fails.
            if sender.done() and not isinstance(sender.exception(), websockets.exceptions.ConnectionClosed):
                sender.result()
            await receiver
        except (asyncio.TimeoutError, websockets.exceptions.ConnectionClosed):
            pass
        finally:
            sender.cancel()
            receiver.cancel()
            await asyncio.gather(sender, receiver, socket.close(), return_exceptions=True)
        return SessionError("unreachable", f"{address} accepts connections, but has not let this player in. {self._complaint}".strip())

    async def _send_wishes(self, socket: Any) -> None:
        token = self._token()
        join: dict[str, Any] = {**self._join, "token": token}
        if self.state is not None:
            join["resume"] = {"ticket": self._ticket, "seq": self.state["seq"], "tick": self.state["tick"]}
        await socket.send(json.dumps({name: value for name, value in join.items() if value is not None}))
        sent: dict[str, object] = {"token": token and encode({"type": "token", "token": token})}
        sent_ready = None
        while True:
            self._wished.clear()
            ready = self._ready
            if ready is not None and ready != sent_ready:
                await socket.send(encode(ready[1]))
            sent_ready = ready
            token = self._token()
            requests: dict[str, str | None] = {
                "token": token and encode({"type": "token", "token": token}),
                "input": self._input and f'{{"type":"input","input":{self._input}}}',
                "actions": self._next_batch(),
                "leave": '{"type":"leave"}' if self._is_leaving and not self._batch and not self._waiting else None,
            }
            for name, text in requests.items():
                if text and text != sent.get(name):
                    await socket.send(text)
                sent[name] = text
            while self._bots and self.is_connected:
                await socket.send(self._bots.popleft())
            await asyncio.sleep(SEND_EVERY_SECONDS)
            timer = self._loop.call_later(QUIET_SECONDS, self._wished.set)
            await self._wished.wait()
            timer.cancel()

    def _next_batch(self) -> str | None:
        if self._batch or not self._waiting or self.state is None:
            return self._batch_text
        size = 0
        while self._waiting and len(self._batch) < BATCH_ACTIONS_MAX and size + len(self._waiting[0].text) <= VALUE_BYTES_MAX:
            size += len(self._waiting[0].text)
            self._batch.append(self._waiting.popleft())
        self._number += 1
        actions = ",".join(pending.text for pending in self._batch)
        since = self.state["seq"]
        seen = [since if pending.seen is None else pending.seen for pending in self._batch]
        self._batch_text = f'{{"type":"actions","number":{self._number},"since":{since},"seen":{seen},"actions":[{actions}]}}'
        return self._batch_text

    async def _receive(self, socket: Any) -> None:
        while True:
            # A timeout must not cancel `recv`, which would lose the part of a message that has arrived.
            message = asyncio.ensure_future(socket.recv())
            try:
                await self._await_message(socket, message)
            finally:
                message.cancel()
                await asyncio.gather(message, return_exceptions=True)
            text = message.result()
            if not isinstance(text, str):
                raise SessionError("version", "The server has no JSON session. It needs hostless 0.6.0 or later.")
            self._handle(json.loads(text))

    async def _await_message(self, socket: Any, message: "asyncio.Future[Any]") -> None:
        await asyncio.wait([message], timeout=QUIET_SECONDS)
        if not message.done():
            await socket.send('{"type":"ping"}')
            await asyncio.wait([message], timeout=self._patience)
        if not message.done():
            # A large state on a slow link looks like silence, and would never arrive with the same patience.
            self._patience = min(PATIENCE_SECONDS_MAX, 2 * self._patience)
            raise asyncio.TimeoutError

    def _handle(self, message: dict[str, Any]) -> None:
        kind = message["type"]
        if kind in ("state", "patch"):
            self._show(message)
        elif kind == "results" and self._batch and message["number"] == self._number:
            batch, self._batch, self._batch_text = self._batch, [], None
            for pending, result in zip(batch, message["results"]):
                if result["status"] == "applied":
                    pending.result.set_result(None)
                else:
                    pending.result.set_exception(ActionError("late" if result.get("late") else result["status"], result["message"]))
            self._wished.set()
        elif kind == "servers":
            known = [Server(one["url"], one["key"]) for one in message["servers"]] + self._advertised
            self._advertised = list(dict.fromkeys(known))[:32]
        elif kind == "host-changed":
            self._notify([Notice("host-changed", message["host"])])
        elif kind == "rollback":
            self._notify([Notice("rollback", message["seconds"])])
        elif kind == "error":
            self._complaint = message["message"]
            self._notify([Notice("error", message["message"])])
        elif kind == "end":
            raise SessionError(message["reason"], message["message"])

    def _show(self, message: dict[str, Any]) -> None:
        before: Any = self.state
        state = message["state"] if message["type"] == "state" else functools.reduce(patched, message["patch"], before)
        self._ticket = message.get("ticket", self._ticket)
        notices = [Notice("events-missed")] if message.get("eventsMissed") else []
        notices += [Notice("event", one["event"]) for one in message.get("events", [])]
        with self._changed:
            # A request to play applies to one match, and to the options that it was made for.
            is_same = before and before["match"] and state["match"] and before["match"]["round"] == state["match"]["round"]
            if before and before["match"] and not (is_same and before["options"] == state["options"]):
                self._ready = None
                self._wished.set()
            if not self.is_connected:
                self._wished.set()
            elif message["type"] == "patch":
                self._patience = max(PATIENCE_SECONDS, 0.99 * self._patience)
            self.state = state
            self.is_connected = True
            self._notify(notices)

    def _notify(self, notices: list[Notice]) -> None:
        with self._changed:
            if len(self._notices) > NOTICES_MAX:
                self._notices.clear()
                self._notices.append(Notice("events-missed"))
            self._notices.extend(notices)
            self._changed.notify_all()


def connect(
    url: str | Iterable[str],
    *,
    name: str | None = None,
    color: str | None = None,
    room: str | None = None,
    create: bool | None = None,
    code: str | None = None,
    unlisted: bool | None = None,
    quick_match: bool | None = None,
    options: Options | None = None,
    player_options: Options | None = None,
    spectate: bool | None = None,
    token: str | Callable[[], str | None] | None = None,
    key: str = "",
    seat_token: str | None = None,
    game_version: int | None = None,
    timeout: float = 15,
) -> Room:
    """Starts to join a room, and returns at once. `url` is the link that a server printed, or several.

    `token` is for the server's `onAuth`. If it is a function, it is called often from another thread, and must return
    the current token without blocking. `timeout` limits the search for a first server, in seconds.
    """
    servers = [server_of(link, key) for link in ([url] if isinstance(url, str) else url)]
    if not servers:
        raise ValueError("connect() needs the link of at least one server.")
    join = {
        "type": "join",
        "seatToken": seat_token or secrets.token_hex(16),
        "clientId": secrets.token_hex(16),
        "name": name,
        "color": color,
        "room": room,
        "create": create,
        "code": code,
        "unlisted": unlisted,
        "quickMatch": quick_match,
        "options": options,
        "playerOptions": player_options,
        "spectate": spectate,
        "gameVersion": game_version,
        "patches": True,
    }
    encode(join)
    fixed = None if callable(token) else token
    return Room(servers, join, token if callable(token) else lambda: fixed, timeout)
