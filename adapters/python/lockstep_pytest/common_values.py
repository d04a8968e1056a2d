"""Notices that several processes send a fixture's random value or host name. Real instances would have their own."""

import base64
import linecache
import sys
from collections import defaultdict
from typing import Iterator

from lockstep_adapter import randomness
from lockstep_adapter.channel import Message

from . import places
from .journal import Journal
from .phases import Phases

_LENGTH_MIN = 6  # a shorter text would be found by chance


def _spellings(value: object) -> list[str]:
    """Of its beginning, which neither a UUID's version nor a slice changes."""
    if isinstance(value, bytes):
        return [value[:4].hex(), value[:6].decode("latin-1"), base64.b64encode(value[:6]).decode(),
                base64.urlsafe_b64encode(value[:6]).decode()]
    if isinstance(value, list) and all(isinstance(item, str) and len(item) == 1 for item in value):
        return ["".join(value[:8])]
    return [str(value)[:10]] if isinstance(value, (int, float)) else []


class CommonValues:
    journal: Journal  # of the search

    def __init__(self, phases: Phases) -> None:
        self._phases = phases
        self._unsent: dict[str, str] = {}  # by spelling, the place of the draw
        randomness.observers.append(self._note_draw)
        randomness.host_observers.append(lambda name: self._watch([name]))

    def _note_draw(self, value: object) -> None:
        if self._phases.is_in_fixture:
            self._watch([text for text in _spellings(value) if len(text) >= _LENGTH_MIN])

    def _watch(self, texts: list[str]) -> None:
        if self._phases.is_in_fixture and (place := places.own_place(sys._getframe())) and not any(
                places.is_own(frame) and "lockstep: ignore" in linecache.getline(frame.f_code.co_filename, line)
                for frame, line in places.callers()):
            self._unsent.update(dict.fromkeys(texts, place))

    def note_sent(self, name: str, actions: list[Message]) -> None:
        """In a fork."""
        if self._unsent and actions:
            sent = " ".join(action.get(field) or "" for action in actions for field in ("bytes", "details", "key"))
            for text in [text for text in self._unsent if text in sent]:
                self.journal.add([self._unsent.pop(text), text, name])

    def doubts(self) -> Iterator[tuple[str, str]]:
        senders: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
        for place, text, name in self.journal.news():
            senders[place, text].add(name)
        for (place, _), names in sorted(senders.items()):
            if len(names) > 1:
                yield place, (f"{' and '.join(sorted(names)[:2])} send the same random value or host name, which a "
                              "fixture has got here. If each instance has its own, the verdict may be wrong: get it "
                              "in the process's function. If it is test data, add the comment `lockstep: ignore`.")
