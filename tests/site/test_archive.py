"""The archive of the program that browsers load."""

from app.rendering.program import APP, ELSEWHERE


def test_what_is_left_out_has_not_been_renamed() -> None:
    assert [name for name in ELSEWHERE if not (APP / name).is_file()] == []
