# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps moto from repeating slow lookups whose results never change."""

import functools
import importlib


def cache_lookups() -> None:
    """Call it before a service is imported."""
    # Each new session would parse the service's whole model again.
    session = importlib.import_module("boto3").Session
    session.get_available_regions = session().get_available_regions
    # Each request would list moto's directories and its handler's methods.
    backends = importlib.import_module("moto.backends")
    services = list(backends.list_of_moto_modules())
    vars(backends)["list_of_moto_modules"] = lambda: services
    responses = importlib.import_module("moto.core.responses")
    vars(responses)["method_names_from_class"] = functools.cache(responses.method_names_from_class)
