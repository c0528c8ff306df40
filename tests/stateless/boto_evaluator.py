# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Evaluates one expression per input line, because loading boto3 and its models for each would take a second."""

import functools
import json
import os
import sys
import traceback

import boto3

client = functools.cache(boto3.client)
for line in sys.stdin:
    expression, folder = json.loads(line)
    os.chdir(folder)
    try:
        reply = {"value": eval(expression, {"client": client, "json": json})}
    except Exception:
        reply = {"error": traceback.format_exc()}
    print(json.dumps(reply, default=str), flush=True)
