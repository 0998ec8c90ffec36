"""Each test has a known difference, and similar mistakes that must count."""

from argparse import Namespace

from outcomes import Outcomes
from permissions import compare
from read_operations import read_operations
from write_operations import write_operations

OPERATIONS = {str(operation): operation for operation in read_operations() + write_operations()}


def is_excused(operation, token, real, ours):
    options = Namespace(program="nomadnodes", table=False, documented=False)
    counts = compare(OPERATIONS[operation], Outcomes("200", {token: real}), Outcomes("200", {token: ours}), options)
    assert counts["expected"] + counts["differ"] == 1
    return counts["expected"] == 1


def test_search_that_leaks_nodes_is_not_excused():
    assert is_excused("POST /v1/search (all)", "read-job", real="allowed [jobs scaling_policy]", ours="allowed [jobs]")
    assert not is_excused("POST /v1/search (all)", "read-job", real="allowed [jobs scaling_policy]", ours="allowed [jobs nodes]")
    assert not is_excused("POST /v1/search (all)", "no token", real="denied", ours="allowed [nodes]")
    assert not is_excused("POST /v1/search (nodes)", "read-job", real="denied", ours="allowed [nodes]")


def test_search_may_lack_only_variables_that_the_token_cannot_list():
    assert is_excused("POST /v1/search (vars)", "variables:write", real="allowed [vars]", ours="allowed []")
    assert not is_excused("POST /v1/search (vars)", "variables:list", real="allowed [vars]", ours="allowed []")
    assert not is_excused("POST /v1/search (vars)", "variables:write", real="allowed []", ours="allowed [vars]")


def test_read_that_leaks_another_namespace_is_not_excused():
    policy = "GET /v1/scaling/policy/{prod.scaling}"

    assert is_excused(policy, "prod:read", real="denied", ours="allowed")
    assert not is_excused(policy, "no token", real="denied", ours="allowed")
    assert not is_excused(policy + "?namespace=prod", "prod:read", real="denied", ours="allowed")
    assert not is_excused("GET /v1/allocation/{prod.alloc}", "prod:read", real="denied", ours="allowed")


def test_reload_that_nomad_denies_is_not_excused():
    assert is_excused("PUT /v1/agent/reload", "no token", real="allowed", ours="denied")
    assert not is_excused("PUT /v1/agent/reload", "no token", real="denied", ours="allowed")
