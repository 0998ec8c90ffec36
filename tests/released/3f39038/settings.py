#!/usr/bin/env python3
"""Does a later version still take 3f39038's settings, commands and flags, and does it print and end as scripts expect?

    settings.py PROGRAM [PART ...]

Starts the program some forty times, two at a time, on free ports of this machine. For appsettings.json it copies the program's folder.
The part `tls` needs openssl.
"""

import http.server
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading

from common.calls import JOB, MISSING, NUMBER, ROOT, TIME, UUID, A, B, Some
from common.processes import Server, free_port, given, has, line, main, run, same, until, with_file

STAMP = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z"
MEMORY = ["--Data:Directory", "", "--Http:Port", "0"]


def vault_job(server):
    task = {**JOB["TaskGroups"][0]["Tasks"][0], "Vault": {"Role": "r"}}
    return server.send("PUT", "/v1/jobs", {"Job": {"ID": "secretive", "TaskGroups": [{"Name": "g", "Tasks": [task]}]}})[0]


# Every setting, with a value that is not its default, and one that is refused (None: there is none).
SETTINGS = {
    "Http:Address": ("127.0.0.2" if sys.platform == "linux" else "localhost", "x"),
    "Http:Port": (0, 99999),
    "Http:Limits:MaxBodyBytes": (5000, 0),
    "Http:Limits:MaxConnections": (500, 0),
    "Http:Tls:CertFile": ("", "none.pem"),
    "Http:Tls:KeyFile": ("", None),
    "Http:Tls:CaFile": ("", None),
    "Http:Tls:VerifyClient": (False, "x"),
    "Data:Directory": ("kept", None),
    "Data:Synchronous": ("off", "x"),
    "Seed": ("mine", "nothing"),
    "Seeds:Directory": ("seeds", "nowhere"),
    "Acl:Enabled": (True, "x"),
    "Edition": ("community", "x"),
    "Integrations:Vault": (False, "x"),
    "Integrations:Consul": (False, "x"),
    "Agent:Name": ("n1", None),
    "Agent:Region": ("here", None),
    "Agent:Datacenter": ("dc9", None),
    "Agent:Version": ("1.10.5", "x"),
    "Client:Enabled": (True, "x"),
    "Client:NodePool": ("edge", "all"),
    "Client:NodeClass": ("small", None),
    "Client:Meta": (["rack=r1", "row=2"], ["x"]),
    "Simulation:Mode": ("auto", "x"),
    "Simulation:Seed": (7, "x"),
    "Simulation:SchedulingDelay": ("1ms", "x"),
    "Simulation:StartDelay": ("1m30s", "00:01:30"),
    "Simulation:HealthyDelay": ("2s", "x"),
    "Simulation:StopDelay": ("3s", "x"),
    "Simulation:DrainDelay": ("4s", "x"),
    "Simulation:BatchDuration": ("1h", "x"),
    "Simulation:Jitter": (0, 11),
    "Simulation:MinHeartbeatTtl": ("100s", "0s"),
    "Simulation:HeartbeatGrace": ("50s", "x"),
    "Simulation:MaxHeartbeatsPerSecond": (0.5, 0),
    "Clock:Mode": ("manual", "x"),
    "Clock:Scale": (2.5, 0),
    "Clock:Start": ("2027-03-01T01:00:00+01:00", "x"),
    "Clock:Waits": ("virtual", "x"),
    "Events:BufferSize": (5, 0),
    "Journal:Capacity": (2, -1),
    "Telemetry:PrometheusMetrics": (True, "x"),
    "Telemetry:PublishNodeMetrics": (True, "x"),
    "Telemetry:PublishAllocationMetrics": (True, "x"),
    "Control:Access": ("any", "x"),
    "Control:Token": ("hush", None),
    "Control:Hosts": (["one.example", "two.example"], None),
    "Control:MaxSnapshots": (0, -1),
    "Control:MaxClusters": (0, 10001),
    "Log:Level": ("debug", "x"),
    "Log:Json": (False, "x"),
    "Log:Form": ("plain", "x"),
}
LOGS = {"flag": {}, "environment": {"Log:Json": True}, "file": {"Log:Form": "nomad"}}


def by(source, folder):
    wrong = {name: pair[1] for name, pair in SETTINGS.items() if pair[1] is not None}
    arguments, options = given(source, folder, {**wrong, "Http:Prot": 1})
    ended = run(folder, *arguments, **options)
    same(f"wrong settings by {source}", {"code": 1, "out": "", "err": line(r" *Http:Prot: .*Http:Port.*")}, ended)
    for name in wrong:
        same(f"a wrong {name} by {source} is named", True, bool(re.search(rf"^ *{name}\b", ended["err"], re.MULTILINE)))

    # With a token, every host name works, so only a server without one shows this setting.
    arguments, options = given(source, folder, {"Http:Port": 0, "Data:Directory": "", "Control:Hosts": SETTINGS["Control:Hosts"][0]})
    with Server(folder, *arguments, **options) as server:
        pages = [{"Host": host, "Origin": f"http://{host}"} for host in ("two.example", "three.example")]
        statuses = [server.send("GET", "/_emulator/health", headers=page)[0] for page in pages]
        same(f"Control:Hosts without a token, by {source}", [200, 403], statuses)

    (folder / "seeds").mkdir()
    (folder / "seeds/mine.json").write_text(
        json.dumps(
            {"Nodes": [{"ID": A, "Status": "ready"}], "Fill": True, "ACL": {"Tokens": [{"Type": "management", "SecretID": ROOT}]}}
        )
    )
    arguments, options = given(source, folder, {**{name: pair[0] for name, pair in SETTINGS.items()}, **LOGS[source]})
    with Server(folder, *arguments, **options) as server:
        check = lambda names, want, got: same(f"{names} by {source}", want, got)
        check("Http:Address, Http:Port", re.compile(rf"http://127\.0\.0\.{2 if sys.platform == 'linux' else 1}:(?!4646$)\d+"), server.url)
        check("Control:Token, Acl:Enabled", [403, 403], [server.send("GET", path)[0] for path in ("/_emulator", "/v1/nodes")])
        server.headers = {"X-Emulator-Token": "hush", "X-Nomad-Token": ROOT}
        check("Data:Directory is relative to the current folder", True, (folder / "kept/nomadnodes.db").exists())
        check(
            "Edition, Clock:*",
            {"Edition": "community", "Clock": {"Mode": "manual", "Now": re.compile(r"2027-03-01T0(0:00:00\+00|1:00:00\+01):00")}},
            server.get("/_emulator"),
        )
        check("Seed, Seeds:Directory", {"Seeds": Some("mine"), "Default": "mine"}, server.get("/_emulator/seeds"))
        check("Agent:*", {"Members": [{"Name": "n1.here", "Tags": {"dc": "dc9", "build": "1.10.5"}}]}, server.get("/v1/agent/members"))
        check(
            "Agent:Version, Integrations:*",
            {"Attributes": {"nomad.version": "1.10.5", "consul.version": MISSING, "vault.version": MISSING}},
            server.get(f"/v1/node/{A}"),
        )
        check("Integrations:Vault", 500, vault_job(server))
        check("Http:Limits:MaxBodyBytes", 413, server.send("PUT", "/v1/node/pools", b" " * 5001)[0])
        check(
            "Control:MaxSnapshots, Control:MaxClusters",
            [409, 409],
            [server.send("PUT", "/_emulator/snapshots/a")[0], server.send("POST", "/_emulator/clusters/a")[0]],
        )
        check(
            "Control:Hosts",
            [200, 403],
            [
                server.send("GET", "/_emulator/health", headers={"Host": host, "Origin": f"http://{host}"})[0]
                for host in ("two.example", "three.example")
            ],
        )
        server.send("PUT", "/v1/jobs", {"Job": JOB})
        server.send("POST", "/_emulator/clock/advance", {"By": "89s"})
        early = server.get("/v1/job/web/allocations")
        server.send("POST", "/_emulator/clock/advance", {"By": "2s"})
        check(
            "Simulation:StartDelay",
            [[{"ClientStatus": "pending"}] * 2, [{"ClientStatus": "running"}] * 2],
            [early, server.get("/v1/job/web/allocations")],
        )
        check(
            "Client:*",
            [{"Name": "n1", "NodePool": "edge", "NodeClass": "small"}],
            server.get("/v1/nodes?filter=Meta.rack==r1%20and%20Meta.row==%222%22"),
        )
        check("Journal:Capacity", {"Requests": [dict, dict]}, server.get("/_emulator/requests"))
        check("Telemetry:*", has("nomad_client_host_", "nomad_client_allocs_"), server.get("/v1/metrics?format=prometheus"))
        server.send("GET", "/v1/node/pools?filter=Name==hidden")
        server.send("PUT", "/_emulator/nodes", {"Staus": "ready"})
        ended = server.stop()
    check("Control:Access", line(r"  control  \S+/_emulator \(open to ANY machine.*X-Emulator-Token\)"), ended["out"])
    check(
        "the log is on standard output, without secrets and queries",
        {"code": 0, "err": "", "secrets": []},
        {**ended, "secrets": [one for one in ("hush", ROOT, "hidden") if one in ended["out"]]},
    )
    request, warning = r"GET /v1/node/pools 200 \d+\.\d\d ms index \d+", r"PUT /_emulator/nodes: Staus: .*"
    if source == "flag":
        same(
            "a plain log line",
            [
                line(rf"{STAMP} \[DBUG\] {request}"),
                line(rf"{STAMP} \[WARN\] {warning}"),
                line(rf"{STAMP} \[INFO\] node registration complete: node_id=\S+"),
            ],
            [ended["out"]] * 3,
        )
    elif source == "file":
        same(
            "a log line in Nomad's form",
            [line(rf"    {STAMP} \[DEBUG\] http: {request}"), line(rf"    {STAMP} \[WARN\]  emulator: {warning}")],
            [ended["out"]] * 2,
        )
    else:
        head = {"Timestamp": TIME, "MessageTemplate": str, "RenderedMessage": str}
        same(
            "a JSON log line",
            Some(
                {
                    **head,
                    "Level": "Debug",
                    "Properties": {
                        "Method": "GET",
                        "Path": "/v1/node/pools",
                        "Status": 200,
                        "Milliseconds": NUMBER,
                        "Index": re.compile(r"\d+"),
                        "SourceContext": str,
                    },
                },
                {**head, "Level": "Warning", "Properties": {"Warning": has("Staus")}},
            ),
            [json.loads(one) for one in ended["out"].splitlines() if one.startswith("{")],
        )


def flags(folder):
    by("flag", folder)


def variables(folder):
    by("environment", folder)


def file(folder):
    by("file", folder)
    program = with_file(
        folder, '{"Agent": {"Name": "file", "Region": "file", "Datacenter": "file", "Version": "1.0.0"}, "Edition": "enterprise"}'
    )
    env = {"NOMADNODES_Agent__Name": "env", "NOMADNODES_Agent__Region": "env", "NOMADNODES_Agent__Datacenter": "env"}
    (folder / "a.hcl").write_text(f"ports {{ serf = {free_port()} }}")
    with Server(
        folder,
        "agent",
        "-dev",
        "-config",
        "a.hcl",
        "-node",
        "flag",
        "-region",
        "flag",
        "--Agent:Name",
        "setting",
        "--Http:Port",
        "0",
        env=env,
        program=program,
    ) as server:
        same(
            "file < environment < flags of agent < settings",
            {"Members": [{"Name": "setting.flag", "Tags": {"dc": "env", "build": "1.0.0"}}]},
            server.get("/v1/agent/members"),
        )
        same("the defaults of agent outrank the file", {"Edition": "community"}, server.get("/_emulator"))
    same(
        "a file that is no JSON",
        {"code": 1, "err": re.compile(r"(?!.*   at ).*appsettings\.json.*", re.DOTALL)},
        run(folder, program=with_file(folder, "{")),
    )


def plain(folder):
    """An ordinary start among what a host of ASP.NET Core would read, and this program does not."""
    other, port = free_port(), free_port()
    (folder / "appsettings.json").write_text('{"Seed": "empty", "Nothing": 1}')
    foreign = {
        "ASPNETCORE_URLS": f"http://127.0.0.1:{other}",
        "ASPNETCORE_HTTP_PORTS": str(other),
        "Kestrel__Endpoints__a__Url": f"http://127.0.0.1:{other}",
        "ASPNETCORE_ENVIRONMENT": "Development",
        "DOTNET_ENVIRONMENT": "Development",
        "Logging__LogLevel__Default": "Trace",
        "Seed": "empty",
        "Edition": "community",
        "Acl__Enabled": "true",
    }
    # As `nomadnodes &` in a script: SIGINT is ignored at the start.
    with Server(
        folder, f"--Http:Port={port}", env=foreign, ready=["--ready-file={}"], before=["sh", "-c", 'trap "" INT; exec "$@"', "sh"]
    ) as server:
        url = f"http://127.0.0.1:{port}"
        same("the ready file", url + "\n", server.ready.read_text())
        same(
            "other programs' variables, and appsettings.json in the current folder, do not count",
            {"Edition": "enterprise", "Acl": False, "Counts": {"Nodes": 12}},
            server.get("/_emulator"),
        )
        with socket.socket() as one:
            same("ASPNETCORE_URLS opens no port", True, one.connect_ex(("127.0.0.1", other)) != 0)
        server.send("PUT", "/_emulator/nodes", {"Nodes": [{"ID": A}], "Fill": True})
        same(
            "defaults: Agent:Version, Integrations:*",
            {"Attributes": {"nomad.version": "2.0.6", "consul.version": str, "vault.version": str}},
            server.get(f"/v1/node/{A}"),
        )
        same("default: Integrations:Vault", 200, vault_job(server))
        (folder / "stale").write_text("http://127.0.0.1:1\n")
        same(
            "a port in use",
            {"code": 1, "err": re.compile(rf"[^\n]*{port}[^\n]*Http:Port[^\n]*\n")},
            run(folder, "--Data:Directory", "", "--Http:Port", str(port), "-ready-file", "stale"),
        )
        same("a start that fails removes an earlier ready file", False, (folder / "stale").exists())
        same(
            "agent: a port in use",
            {"code": 1, "err": has("==> Error starting http server", "address already in use")},
            run(folder, "agent", "-dev", "--Http:Port", str(port)),
        )
        same(
            "probe finds the port in the environment",
            {"code": 0, "out": "", "err": ""},
            run(folder, "probe", env={"NOMADNODES_Http__Port": str(port), "HTTP_PROXY": f"http://127.0.0.1:{other}"}),
        )
        exported = run(folder, "export", "--from", url)
        same(
            "export writes the seed alone to standard output",
            {"code": 0, "seed": {"Nodes": [dict] * 13}},
            {**exported, "seed": json.loads(exported["out"])},
        )
        index, waited = server.send("GET", "/v1/node/pools")[1]["X-Nomad-Index"], []
        waiting = threading.Thread(target=lambda: waited.append(server.send("GET", f"/v1/node/pools?index={index}&wait=5m")[0]))
        waiting.start()
        server.get("/_emulator/requests/watchers")
        ended = server.stop(signal.SIGINT)
        waiting.join()
    same("a stop answers blocking queries", [200], waited)
    banner = [
        rf"NomadNodes \d+\.\d+\.\d+\S* answers at {url}",
        r"  data     12 nodes from the demo fleet, stored in \./data",
        f"  nodes    {url}/v1/nodes",
        rf"  control  {url}/_emulator \(for this machine only\)",
        f"  browser  {url}/_emulator/ui/ .*",
        "  edition  enterprise, ACLs off",
        r"Stopping\.",
    ]
    same(
        "SIGINT in the background; the banner and nothing else",
        {"code": 0, "err": "", "out": [re.compile(one) for one in banner]},
        {**ended, "out": ended["out"].splitlines()},
    )
    same(
        "a stop leaves the database and the lock",
        [["lock", "nomadnodes.db"], False],
        [sorted(os.listdir(folder / "data")), server.ready.exists()],
    )
    same("probe: nobody answers", {"code": 1, "out": "", "err": has(str(port))}, run(folder, "probe", "--Http:Port", str(port)))
    with Server(folder, "--Http:Port", str(port), "--Control:Access", "off", "--Log:Level", "off") as server:
        same("probe without the control API", {"code": 0}, run(folder, "probe", "--Http:Port", str(port), "--Control:Access", "off"))
        same(
            "the banner of stored data, also with Log:Level off",
            [line(r"  data     13 nodes from \./data \(stored earlier\)"), line("  control  off")],
            [server.printed()] * 2,
        )


def commands(folder):
    same(
        "help",
        {"code": 0, "err": "", "out": has(*(f"nomadnodes {one}" for one in ("agent", "probe", "export", "rehearse", "version")))},
        run(folder, "help"),
    )
    same("a misspelled command", {"code": 127, "err": has("nomadnodes agent")}, run(folder, "agnt"))
    same("a setting without its value", {"code": 1, "err": has("--Seed")}, run(folder, "--Seed", "--Http:Port", "0"))
    same("a flag of agent without agent", {"code": 1, "err": has("nomadnodes agent -dev")}, run(folder, "-dev"))
    system = {**JOB, "ID": "sys", "Type": "system", "TaskGroups": [{**JOB["TaskGroups"][0], "Count": 1}]}
    (folder / "c.json").write_text(
        json.dumps(
            {
                "Nodes": [{"ID": A, "Name": "a", "Status": "ready"}, {"ID": B, "Name": "b", "Status": "ready"}],
                "Fill": True,
                "Jobs": [JOB, system],
                "Allocs": [{"JobID": "web", "NodeID": A, "ClientStatus": "running"}] * 2,
            }
        )
    )
    rehearse = lambda *more: run(folder, "rehearse", "--seed", "c.json", "--drain", *more)
    same(
        "rehearse --ignore-system",
        {
            "code": 0,
            "err": "",
            "out": re.compile(
                r"1 node drained in \S+\nJOB +GROUP +BEFORE +LOWEST +AFTER +TIME BELOW\n(.*\n)*web +g +2 +\d +2 +\S+\n(.*\n)*"
            ),
        },
        rehearse("Name == a", "--ignore-system"),
    )
    ended = rehearse("Status == ready", "--deadline", "1m", "--json")
    same(
        "rehearse --deadline --json: no place",
        {
            "code": 2,
            "report": {
                "Nodes": 2,
                "Duration": re.compile(r"1m.*"),
                "Jobs": Some({"JobID": "web", "Before": 2, "After": 0}),
                "Timeline": list,
            },
        },
        {**ended, "report": json.loads(ended["out"])},
    )
    same("rehearse: no node", {"code": 1, "out": "", "err": has("Filter")}, rehearse("Name == none"))
    same("rehearse: no options", {"code": 1, "err": has("--seed", "--drain")}, run(folder, "rehearse"))
    same("rehearse stores nothing", ["c.json"], os.listdir(folder))

    seen = []

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            seen.append(self.headers["Authorization"])
            self.send_error(401)

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        ended = run(folder, "export", "--from", f"http://127.0.0.1:{proxy.server_port}", env={"NOMAD_HTTP_AUTH": "me:hush"})
        proxy.shutdown()
    same(
        "export: NOMAD_HTTP_AUTH",
        {"code": 1, "out": "", "seen": Some("Basic bWU6aHVzaA=="), "told": False},
        {**ended, "seen": seen, "told": "hush" in ended["err"]},
    )


def tls(folder):
    if not shutil.which("openssl"):
        return print("no openssl: NOMAD_CAPATH and NOMAD_TLS_SERVER_NAME were not looked at")
    (folder / "roots").mkdir()
    subprocess.run(
        [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "ec",
            "-pkeyopt",
            "ec_paramgen_curve:P-256",
            "-nodes",
            "-keyout",
            "one.key",
            "-out",
            "roots/one.pem",
            "-days",
            "2",
            "-subj",
            "/CN=one",
            "-addext",
            "subjectAltName=DNS:server.global.nomad",
        ],
        cwd=folder,
        capture_output=True,
        check=True,
    )
    settings = {
        f"NOMADNODES_Http__{name}": value
        for name, value in {
            "Port": str(free_port()),
            "Tls__CertFile": "roots/one.pem",
            "Tls__KeyFile": "one.key",
            "Tls__CaFile": "roots/one.pem",
            "Tls__VerifyClient": "true",
        }.items()
    }
    with Server(folder, "--Data:Directory", "", "--Control:Token", "hush", env=settings) as server:
        same(
            "Http:Tls:* by environment; probe finds TLS and the token",
            [re.compile("https://.*"), {"code": 0}],
            [server.url, run(folder, "probe", "--Control:Token", "hush", env=settings)],
        )
        same(
            "export: NOMAD_CAPATH, NOMAD_TLS_SERVER_NAME",
            {"code": 0},
            run(
                folder,
                "export",
                "--nodes-only",
                env={
                    "NOMAD_ADDR": server.url,
                    "NOMAD_CAPATH": "roots",
                    "NOMAD_TLS_SERVER_NAME": "server.global.nomad",
                    "NOMAD_CLIENT_CERT": "roots/one.pem",
                    "NOMAD_CLIENT_KEY": "one.key",
                },
            ),
        )


def agent(folder):
    port, serf = free_port(), free_port()
    (folder / "a.hcl").write_text(f'''
        Name = "one"
        data_dir = "{folder}/d"
        bind_addr = "127.0.0.1"
        enable_debug = true
        leave_on_terminate = true
        ports {{ http = {port}, rpc = 14647, serf = {serf} }}
        advertise {{ http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }}
        http_api_response_headers {{ X-Mine = "yes" }}
        vault {{ enabled = true }}
        consul {{ }}
        server {{
          enabled = true
          job_max_count = 5
          job_max_priority = 200
          job_default_priority = 70
          default_scheduler_config {{ scheduler_algorithm = "spread", memory_oversubscription_enabled = true, \
preemption_config {{ batch_scheduler_enabled = true }} }}
        }}
        client {{
          enabled = true
          cpu_total_compute = 4321
          memory_total_mb = 2345
          disk_total_mb = 34567
          min_dynamic_port = 21000
          max_dynamic_port = 22000
          node_max_allocs = 9
          default_ineligible = true
          reserved {{ cpu = 100, memory = 200, disk = 300, reserved_ports = "22,80" }}
          host_volume "certs" {{ path = "{folder}", read_only = true }}
          host_network "inner" {{ cidr = "127.0.0.0/8" }}
        }}''')
    with Server(folder, "agent", "-config", "a.hcl") as server:
        node = server.get("/v1/node/" + until(lambda: server.get("/v1/nodes"))[0]["ID"])
        same(
            "agent: client { … }, consul, vault",
            {
                "Name": "one",
                "SchedulingEligibility": "ineligible",
                "NodeMaxAllocs": 9,
                "Attributes": {"consul.version": str, "vault.version": str},
                "HostVolumes": {"certs": {"ReadOnly": True}},
                "HostNetworks": {"inner": {"CIDR": "127.0.0.0/8"}},
                "NodeResources": {
                    "Cpu": {"CpuShares": 4321},
                    "Memory": {"MemoryMB": 2345},
                    "Disk": {"DiskMB": 34567},
                    "MinDynamicPort": 21000,
                    "MaxDynamicPort": 22000,
                },
                "ReservedResources": {
                    "Cpu": {"CpuShares": 100},
                    "Memory": {"MemoryMB": 200},
                    "Disk": {"DiskMB": 300},
                    "Networks": {"ReservedHostPorts": "22,80"},
                },
            },
            node,
        )
        same("agent: http_api_response_headers", "yes", server.send("GET", "/v1/nodes")[1].get("X-Mine"))
        same(
            "agent: default_scheduler_config",
            {
                "SchedulerConfig": {
                    "SchedulerAlgorithm": "spread",
                    "MemoryOversubscriptionEnabled": True,
                    "PreemptionConfig": {"BatchSchedulerEnabled": True},
                }
            },
            server.get("/v1/operator/scheduler/configuration"),
        )
        register = lambda **more: server.send("PUT", "/v1/jobs", {"Job": {**JOB, **more}})[0]
        same(
            "agent: job_max_count, job_max_priority",
            [500, 500, 200, 200],
            [register(TaskGroups=[{**JOB["TaskGroups"][0], "Count": 6}]), register(Priority=201), register(Priority=200), register()],
        )
        same("agent: job_default_priority", {"Priority": 70}, server.get("/v1/job/web"))
        same(
            "agent: advertise, ports, other keys",
            ["127.0.0.1:14647", {"config": {"EnableDebug": True}}],
            [server.get("/v1/status/leader"), server.get("/v1/agent/self")],
        )
        (folder / "b.json").write_text(json.dumps({"name": "two", "ports": {"serf": free_port()}}))
        with Server(folder, "agent", "-dev", "-config", "b.json", "-log-json", "--Http:Port", "0") as second:
            same(
                "agent: join",
                [{"num_joined": 1}, {"Members": Some({"Name": "one.global"}, {"Name": "two.global"})}],
                [second.send("PUT", f"/v1/agent/join?address=127.0.0.1:{serf}")[2], second.get("/v1/agent/members")],
            )
            same("agent -dev has no Vault", 500, vault_job(second))
            same(
                "agent -log-json; SIGINT",
                {
                    "code": 1,
                    "out": has('\n{"Timestamp":', '"RenderedMessage":"cluster leadership acquired"', "\n==> Caught signal: interrupt\n"),
                },
                second.stop(signal.SIGINT),
            )
        server.process.send_signal(signal.SIGHUP)
        same(
            "agent: SIGHUP",
            [True, 200],
            [until(lambda: "\n==> Reloading configuration...\n" in server.printed(), 20), server.send("GET", "/v1/nodes")[0]],
        )
        ended = server.stop()
    same("agent: leave_on_terminate", {"code": 0}, ended)
    for one in (
        r"==> Loaded configuration from .*a\.hcl",
        r"==> Starting Nomad agent\.\.\.",
        "==> Nomad agent configuration:",
        rf" +Advertise Addrs: HTTP: 127\.0\.0\.1:{port}; RPC: 127\.0\.0\.1:14647; Serf: 127\.0\.0\.1:{serf}",
        rf" +Bind Addrs: HTTP: \[127\.0\.0\.1:{port}\]; .*",
        " +Client: true",
        " +Log Level: INFO",
        f" +Node Id: {UUID.pattern}",
        r" +Region: global \(DC: dc1\)",
        " +Server: true",
        r" +Version: \d\S+",
        "==> Nomad agent started! Log data will stream in below:",
        rf"    {STAMP} \[INFO\]  nomad: cluster leadership acquired",
        rf"    {STAMP} \[INFO\]  client: node registration complete.*",
        "==> Caught signal: terminated",
        r"==> Gracefully shutting down agent\.\.\.",
    ):
        same(f"agent prints {one}", line(one), ended["out"])
    with Server(folder, "agent", "-dev-vault", "-dev-consul", "-config", "b.json", "--Http:Port", "0") as server:
        same(
            "agent -dev-vault -dev-consul",
            {"Attributes": {"consul.version": str, "vault.version": str}},
            server.get("/v1/node/" + until(lambda: server.get("/v1/nodes"))[0]["ID"]),
        )
    for text, arguments, said in [
        ("region = europe", ["-dev"], "==> Error loading configuration from"),
        ('client { colour = "red" }', ["-dev"], "unexpected keys colour"),
        ("", ["-server"], "data_dir"),
        ("", [], "==> Must specify either server, client or dev mode"),
    ]:
        (folder / "c.hcl").write_text(text)
        same(
            f"agent refuses: {said}",
            {"code": 1, "err": has(said)},
            run(folder, "agent", *arguments, "-config", "c.hcl", "--Http:Port", "0"),
        )


if __name__ == "__main__":
    sys.exit(main(agent, plain, file, commands, flags, variables, tls))
