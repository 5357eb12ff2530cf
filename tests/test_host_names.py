"""A host or an origin in a setting matches what browsers send, or the start is refused."""

import pytest

from app.settings import BadSettings, load_settings


@pytest.mark.parametrize(
    ("setting", "written", "read"),
    [
        ("allowed_hosts", "Quorum.Example:8000, https://b.example/", ["quorum.example", "b.example"]),
        ("allowed_hosts", "*,*.example.org:443,example.org.", ["*", "*.example.org", "example.org"]),
        ("allowed_hosts", "10.0.0.7:80,[FD00::7]:80,fd00::8", ["10.0.0.7", "fd00::7", "fd00::8"]),
        ("allowed_hosts", "bücher.example,my_service", ["xn--bcher-kva.example", "my_service"]),
        ("allowed_origins", "https://A.example:443/,http://b:81", ["https://a.example", "http://b:81"]),
        ("allowed_origins", "null,capacitor://localhost", ["null", "capacitor://localhost"]),
    ],
)
def test_usual_forms_work(setting, written, read, monkeypatch):
    monkeypatch.setenv(f"QUORUMSCOPE_{setting.upper()}", written)
    assert getattr(load_settings(), setting) == read


@pytest.mark.parametrize(
    ("setting", "written"),
    [
        *(("HOSTS", it) for it in ("a b", "a;b", "10.0.0.0/8", ".example.org", "a*.org", '["a"]', "a:port")),
        *(("ORIGINS", it) for it in ("*", "example.org", "https://*.example.org", "https://a.org/path")),
    ],
)
def test_a_form_that_would_match_nothing_is_refused(setting, written, monkeypatch):
    monkeypatch.setenv(f"QUORUMSCOPE_ALLOWED_{setting}", written)
    with pytest.raises(BadSettings, match=f"QUORUMSCOPE_ALLOWED_{setting} .* is written"):
        load_settings()
