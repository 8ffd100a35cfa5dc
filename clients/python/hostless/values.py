"""The values that a room hands to a program. They are plain JSON, with the field names of the JSON session."""

from typing import Any, Literal, NamedTuple, TypedDict


class Player(TypedDict):
    seat: int
    name: str
    color: str
    away: bool
    bot: bool
    ready: bool


class Match(TypedDict):
    stage: Literal["lobby", "starting", "countdown", "playing", "frozen", "resuming", "over"]
    round: int
    players: list[int]
    awaited: list[int]
    secondsLeft: int | None


class Timer(TypedDict):
    name: str
    key: str | float | None
    msLeft: int


class TeamPlayer(TypedDict, total=False):
    team: int


class ResultPlayer(TeamPlayer):
    seat: int
    name: str
    bot: bool
    place: int
    score: float | None
    exit: Literal["finished", "resigned", "left", "replaced"] | None
    left: bool
    ratingChange: int | None


class ResultData(TypedDict, total=False):
    data: Any


class Result(ResultData):
    winner: int | None
    winners: list[int]
    rated: bool
    voided: bool
    players: list[ResultPlayer]


class Turn(TypedDict):
    seats: list[int] | None
    mine: bool
    msLeft: int | None


class StateWithTurns(TypedDict, total=False):
    turn: Turn | None


class State(StateWithTurns):
    """The room as this player sees it. Successive states share their unchanged parts, so do not modify one."""

    room: str
    code: str | None
    seat: int | None
    seq: int
    tick: int
    status: Literal["connected", "waiting", "unavailable", "suspended"]
    fault: str | None
    view: Any
    privateView: Any
    players: list[Player]
    match: Match | None
    options: dict[str, bool | float | str | list[bool | float | str]]
    lobby: Any
    result: Result | None
    timers: list[Timer]


class Notice(NamedTuple):
    """Something that has happened once.

    `value` is the game's event for "event", the new host's name for "host-changed", the seconds that were undone for
    "rollback", and a text for "error". "events-missed" has none.
    """

    kind: Literal["event", "events-missed", "host-changed", "rollback", "error"]
    value: Any = None


def patched(document: Any, operation: dict[str, Any]) -> Any:
    """Applies one operation of a JSON Patch to a copy, because another thread may be drawing the original."""

    def apply(value: Any, path: list[str]) -> Any:
        if not path:
            return operation["value"]
        copy = value.copy()
        key: Any = int(path[0]) if isinstance(copy, list) else path[0].replace("~1", "/").replace("~0", "~")
        if len(path) > 1:
            copy[key] = apply(copy[key], path[1:])
        elif operation["op"] == "remove":
            del copy[key]
        elif operation["op"] == "add" and isinstance(copy, list):
            copy.insert(key, operation["value"])
        else:
            copy[key] = operation["value"]
        return copy

    return apply(document, operation["path"].split("/")[1:])
