"""Dynamic registration: a platform and this server learn each other's addresses, if the operator allows."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlencode

import pytest

from app.teach.lti.platforms import read_platforms
from tests.serving import Served
from tests.teach.lti.platform import Platform
from tests.teach.lti.test_lti import Visitor


def register(served: Served, configuration: str, token: str = "may") -> dict[str, str]:
    new = {"configuration": configuration, "token": token}
    answer: dict[str, str] = served.http.post("/api/lti/register", json=new).json()
    return answer


def test_a_platform_that_has_registered_launches_links(served: Served, platform: Platform) -> None:
    assert register(served, f"{platform.address}/openid") == {"platform": platform.address}
    told = platform.tools[-1]
    assert told["redirect_uris"] == [f"{served.address}/lti/launch", f"{served.address}/embed/lti/choose"]
    client = f"given-{len(platform.tools)}"
    served.state.lti.platforms.pop(f"{platform.address} {client}")  # as on another server
    teacher = Visitor(served, platform, "1", "registered", client=client)
    assert "ticket" in teacher.enter()


def test_only_whom_the_operator_has_named_registers_and_is_sent_anything(
    served: Served, platform: Platform
) -> None:
    before = len(platform.tools)
    other = platform.address.replace("localhost", "127.0.0.1")
    assert register(served, f"{other}/openid")["code"] == "lti-register-unknown"
    assert register(served, f"{platform.address}/openid", "may not")["code"] == "lti-register-failed"
    for name in platform.configuration():
        elsewhere = urlencode({name: f"{other}/register"})
        assert register(served, f"{platform.address}/openid?{elsewhere}")["code"] == "lti-register-failed"
    assert len(platform.tools) == before


@pytest.mark.parametrize(
    "configuration",
    ["http://[::1", "http://\0", "https://" + "x" * 300, "", "file:///a", "http://a:99999999/"],
)
def test_what_is_no_address_is_refused_in_a_sentence(served: Served, configuration: str) -> None:
    assert register(served, configuration)["code"] == "lti-register-unknown"


def test_a_platform_on_several_hosts_registers_if_the_operator_has_named_each(
    served: Served, platform: Platform, monkeypatch: pytest.MonkeyPatch
) -> None:
    """As Canvas, which signs people in on a host of its own."""
    other = platform.address.replace("localhost", "127.0.0.1")
    asked = urlencode({"authorization_endpoint": f"{other}/auth", "jwks_uri": f"{other}/keys"})
    tool = served.state.lti
    for hosts, told in (
        ([(platform.address,), (other,)], {"code": "lti-register-failed"}),  # another platform's
        ([(platform.address, other)], {"platform": platform.address}),
    ):
        monkeypatch.setattr(tool, "register_with", hosts)
        assert told.items() <= register(served, f"{platform.address}/openid?{asked}").items()
    known = tool.platforms[f"{platform.address} given-{len(platform.tools)}"]
    assert known.login == f"{other}/auth"
    elsewhere = urlencode({"issuer": other})
    assert register(served, f"{platform.address}/openid?{elsewhere}")["code"] == "lti-register-failed"


def test_hosts_of_one_platform_are_a_list_in_the_file(tmp_path: Path) -> None:
    file = tmp_path / "platforms.toml"
    file.write_text('register = ["https://a.example/", ["https://b.example", "https://sso.example"]]')
    named = read_platforms(file).may_register()
    assert named == [("https://a.example",), ("https://b.example", "https://sso.example")]
