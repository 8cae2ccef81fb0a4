"""The system clock of this process and its children, which the library shifted_clock lets the test move."""
import mmap
import os
import time
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any

from one_node import PATIENCE

CHINA = timezone(timedelta(hours=8))


def at(text: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=CHINA)


def now() -> datetime:
    return datetime.now(CHINA)


def day(days_ahead: int = 0) -> str:
    return f"{now() + timedelta(days_ahead):%F}"


def month() -> str:
    return f"{now():%Y-%m}"


def set_to(moment: datetime) -> None:
    with open(os.environ["SHIFTED_CLOCK"], "r+b") as file, mmap.mmap(file.fileno(), 8) as shared:
        with memoryview(shared).cast("q") as shift_ns:  # a single store, so no process reads half of it
            shift_ns[0] += int(moment.timestamp() * 1e9) - time.time_ns()


def advance(**duration: float) -> None:
    set_to(now() + timedelta(**duration))


def wait_until(description: str, condition: Callable[[], Any]) -> Any:
    """Waits in real time, and returns the condition's value."""
    deadline = time.monotonic() + PATIENCE
    while not (value := condition()):
        assert time.monotonic() < deadline, f"not within {PATIENCE} s: {description}"
        time.sleep(0.2)
    return value
