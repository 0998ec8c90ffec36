"""Reads the code blocks of a page of the manual, for the scripts and tests that run its examples."""

import re
from pathlib import Path
from typing import NamedTuple

BLOCK = re.compile(r"(?:`([\w./]+)`:\n\n)?^```(\w+)[^\n]*\n(.*?)^```$", re.DOTALL | re.MULTILINE)


class CodeBlock(NamedTuple):
    """The file is the name before the block, as in "Save it as `FILE`:", or an empty string."""

    file: str
    language: str
    text: str


def code_blocks(page: Path) -> list[CodeBlock]:
    return [CodeBlock(*parts) for parts in BLOCK.findall(page.read_text("utf-8"))]
