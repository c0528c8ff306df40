# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`aws login` saves the private key of a session without its leading zero bytes, and then cannot read it to renew the session.

That affects one login in 256. Run as a program, this file restores those bytes, so that no test fails by chance.
"""

import base64
import json
import pathlib

KEY_SIZE = 32


def resize_keys(home, size):
    for path in home.glob(".aws/login/cache/*.json"):
        token = json.loads(path.read_text())
        begin, *lines, end = token["dpopKey"].splitlines()
        # SEC 1 in DER: a sequence of the version, the private key, the curve and the public key. Each length is one byte.
        der = base64.b64decode("".join(lines))
        key, rest = der[7 : 7 + der[6]], der[7 + der[6] :]
        fields = der[2:6] + bytes([size]) + key.rjust(size, b"\0")[-size:] + rest
        token["dpopKey"] = f"{begin}\n{base64.encodebytes(der[:1] + bytes([len(fields)]) + fields).decode()}{end}\n"
        path.write_text(json.dumps(token))


if __name__ == "__main__":
    resize_keys(pathlib.Path.home(), KEY_SIZE)
