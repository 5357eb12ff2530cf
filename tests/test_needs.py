"""Without a program that it needs, a test does not run, and whoever runs the tests is told how to get it."""

from functools import cache

import pytest

from tests import needs


def test_a_test_without_its_program_is_skipped_but_fails_in_continuous_integration(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(needs, "is_here", lambda name: name != "nginx")
    needs.need("Chromium", "PostgreSQL")
    monkeypatch.delenv("CI", raising=False)
    with pytest.raises(pytest.skip.Exception, match="lacks nginx"):
        needs.need("Chromium", "nginx")
    monkeypatch.setenv("CI", "true")
    with pytest.raises(pytest.fail.Exception, match="lacks nginx"):
        needs.need("Chromium", "nginx")


def test_the_last_line_says_how_many_tests_did_not_run_and_what_brings_them(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(needs.shutil, "which", lambda program: f"/usr/bin/{program}")
    assert needs.report(["Skipped: this is no checkout"]) == ""
    assert needs.report(["Skipped: lacks nginx", "Skipped: other", "Skipped: lacks Firefox"]) == (
        "2 tests did not run, for lack of Firefox, nginx. This installs what is missing: "
        "sudo .venv/bin/python -m tests.needs"
    )


def test_the_basic_tests_install_only_chromium(monkeypatch):
    installed = []
    monkeypatch.setattr(needs, "is_here", cache(lambda name: False))
    monkeypatch.setattr(needs.shutil, "which", lambda program: program)
    monkeypatch.setattr(needs, "_root", list)
    monkeypatch.setattr(needs, "_install", lambda root, missing: installed.extend(missing))
    needs.main(needs.BASIC)
    assert [it.packages for it in installed] == [("libatomic1",), ("chromium-headless-shell",)]
    assert needs.report(["Skipped: lacks Chromium"]).endswith("tests.needs basic")
