# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Copies a Go program so that it starts faster. See docs/dev/test-speed.md.

A position-independent program is loaded at a random address, so each start rewrites all of its pointers: half a million
in OpenTofu, and three million in the AWS provider. Go's linker also stores their values for a fixed address. The copy
differs in two header fields, which make it load there. Any other kind of file is copied unchanged.
"""

import mmap
import shutil
import struct
import sys
from typing import NamedTuple

ELF64_LITTLE_ENDIAN = b"\x7fELF\x02\x01"
ET_EXEC, ET_DYN, EM_X86_64 = 2, 3, 62
PT_LOAD, PT_DYNAMIC = 1, 2
DT_NEEDED, DT_RELA, DT_RELASZ, DT_JMPREL, DT_RELR = 1, 7, 8, 23, 36
R_X86_64_RELATIVE = 8
TYPE_OFFSET = 16
WORD = struct.Struct("<Q")


class Segment(NamedTuple):
    """An entry of the ELF program header table."""

    kind: int
    offset: int
    address: int
    size: int


def segments_of(image: mmap.mmap) -> list[Segment]:
    table, entry_size, count = struct.unpack_from("<Q14xHH", image, 32)
    return [Segment(*struct.unpack_from("<I4xQQ8xQ", image, table + number * entry_size)) for number in range(count)]


def file_offset(loaded: list[Segment], address: int) -> int:
    for segment in loaded:
        if segment.address <= address < segment.address + segment.size:
            return segment.offset + address - segment.address
    raise ValueError(f"the address {address:#x} is not in the file")


def prelink(image: mmap.mmap) -> None:
    if image[:6] != ELF64_LITTLE_ENDIAN or struct.unpack_from("<HH", image, TYPE_OFFSET) != (ET_DYN, EM_X86_64):
        return
    segments = segments_of(image)
    loaded = [segment for segment in reversed(segments) if segment.kind == PT_LOAD]  # the pointers are in the last ones
    places = {  # of the value of each dynamic tag
        WORD.unpack_from(image, entry)[0]: entry + WORD.size
        for segment in segments
        if segment.kind == PT_DYNAMIC
        for entry in range(segment.offset, segment.offset + segment.size, 2 * WORD.size)
    }
    if loaded[-1].address == 0 or DT_RELA not in places or places.keys() & {DT_NEEDED, DT_JMPREL, DT_RELR}:
        return
    start = file_offset(loaded, WORD.unpack_from(image, places[DT_RELA])[0])
    (size,) = WORD.unpack_from(image, places[DT_RELASZ])
    for address, kind, value in struct.iter_unpack("<QQQ", image[start : start + size]):
        if kind != R_X86_64_RELATIVE or WORD.unpack_from(image, file_offset(loaded, address))[0] != value:
            return
    WORD.pack_into(image, places[DT_RELASZ], 0)
    struct.pack_into("<H", image, TYPE_OFFSET, ET_EXEC)


def main() -> None:
    source, copy = sys.argv[1:]
    with open(shutil.copy(source, copy), "r+b") as file, mmap.mmap(file.fileno(), 0) as image:
        prelink(image)


if __name__ == "__main__":
    main()
