"""Plays a hostless game over its JSON session. Start with `connect`."""

from .room import ActionError, Room, SessionError, connect
from .values import Match, Notice, Player, State

__all__ = ["ActionError", "Match", "Notice", "Player", "Room", "SessionError", "State", "connect"]
