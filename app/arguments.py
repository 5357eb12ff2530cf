"""What the command line's options take: argparse tells in a sentence what is wrong with it."""

import re
from argparse import ArgumentTypeError
from contextlib import suppress
from ipaddress import ip_address
from math import inf
from typing import Any

import tomli


def positive_number(text: str) -> float:
    with suppress(ValueError):
        if 0 < float(text) < inf:
            return float(text)
    raise ArgumentTypeError(f"{text!r} is not a number above 0")


def positive_whole(text: str) -> int:
    if not (text.isascii() and text.isdecimal() and int(text)):
        raise ArgumentTypeError(f"{text!r} is not a whole number above 0")
    return int(text)


def host(text: str) -> str:
    """Return `text` if it is a computer's name or address, without a port. Raises ArgumentTypeError
    otherwise."""
    is_name = re.fullmatch(r"(?=.*[^\W\d])[\w-]+(\.[\w-]+)*\.?", text)
    if not is_name and not _is_address(text):
        raise ArgumentTypeError(f"{text!r} is not a computer's name or address, such as 192.168.1.20")
    return text


def host_or_nothing(text: str) -> str:
    """For a flag whose value is optional: argparse checks the "" that stands for no value, too."""
    return text and host(text)


def _is_address(text: str) -> bool:
    """Return whether the text is an IPv4 address, or an IPv6 address in brackets."""
    bracket = re.fullmatch(r"\[(.+)\]", text)
    try:
        return ip_address(bracket[1] if bracket else text).version == (6 if bracket else 4)
    except ValueError:
        return False


def whole_number(text: str) -> int:
    if not (text.isascii() and text.isdecimal()):
        raise ArgumentTypeError(f"{text!r} is not a whole number")
    return int(text)


def port(text: str) -> int:
    if whole_number(text) > 65535:
        raise ArgumentTypeError(f"{text!r} is not a port: the highest is 65535")
    return int(text)


def option(text: str) -> tuple[str, Any]:
    """Split `NAME=VALUE` into the name and its value, which is read as in a scenario file; a word needs no
    quotes."""
    name, sign, value = text.partition("=")
    if not (name and sign):
        raise ArgumentTypeError(f"{text!r} is not an option and its value, such as acks=false")
    with suppress(tomli.TOMLDecodeError):
        return name, tomli.loads(f"value = {value}")["value"]
    return name, value
