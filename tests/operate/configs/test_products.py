"""Configurations as people have them become clusters that run: members, roles, time-outs and delays."""

from pathlib import Path

import pytest

from app.__main__ import main
from app.operate.configs.scenario import read_cluster, write_scenario
from app.sim.errors import Refused
from app.sim.expectations import run_scenario
from app.sim.scenario import load_scenario
from tests.sweeping import for_each

ZOO = """tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zookeeper
server.2=zoo2.london.example.com:2888:3888
server.1=zoo1.paris.example.com:2888:3888
server.3=zoo3.york.example.com:2888:3888
"""
THREE = ["n1", "n2", "n3"]
ETCD = {
    "YAML": """name: 'infra0'
heartbeat-interval: 250      # milliseconds
election-timeout: "2500"
initial-cluster: >-
  infra0=http://10.0.1.10:2380,
  infra1=http://10.0.1.11:2380,
  infra2=http://10.0.1.12:2380
""",
    "flags": """etcd --name infra0 \\
  --heartbeat-interval=250 --election-timeout 2500 \\
  --initial-cluster 'infra0=http://10.0.1.10:2380,infra1=http://10.0.1.11:2380,infra2=http://10.0.1.12:2380'
""",
    "environment": """ETCD_NAME="infra0"
ETCD_HEARTBEAT_INTERVAL="250"
export ETCD_ELECTION_TIMEOUT=2500
ETCD_INITIAL_CLUSTER="infra0=http://10.0.1.10:2380,infra1=http://10.0.1.11:2380,infra2=http://10.0.1.12:2380"
""",
    "a unit": """[Service]
Environment="ETCD_HEARTBEAT_INTERVAL=250" "ETCD_ELECTION_TIMEOUT=2500"
ExecStart=/usr/bin/etcd --initial-cluster infra0=http://a:2380,infra1=http://b:2380,infra2=http://c:2380
""",
    "a manifest": """spec:
  containers:
  - command:
    - etcd
    - --election-timeout
    - "2500"
    - --initial-cluster=infra0=http://a:2380,infra1=http://b:2380,infra2=http://c:2380
    env:
    - name: ETCD_HEARTBEAT_INTERVAL
      value: "250"
""",
    "a script": """NAME_1=infra0
NAME_2=infra1
HOST_1=10.0.1.10
CLUSTER=${NAME_1}=http://${HOST_1}:2380,${NAME_2}=http://${HOST_2:-b}:2380,infra2=http://c:2380
etcd --name ${NAME_1} --initial-cluster ${CLUSTER} --heartbeat-interval 250 --election-timeout 2500
""",
    "docker's JSON": """{"Cmd": ["etcd", "--heartbeat-interval=250", "--election-timeout", "2500"],
 "Env": ["ETCD_INITIAL_CLUSTER=infra0=http://a:2380,infra1=http://b:2380,infra2=http://c:2380"]}""",
}


@for_each("how", ETCD)
def test_etcd_is_read_however_it_is_configured(how: str) -> None:
    """An election timeout of ten ticks: followers wait for ten to nineteen."""
    cluster = read_cluster(ETCD[how])
    assert list(cluster.names) == ["infra0", "infra1", "infra2"]
    options = cluster.ensemble.options
    assert (options["heartbeat"], options["electionTimeout"]) == ("250ms", "2500ms..4750ms")
    assert not cluster.remarks


@pytest.mark.parametrize(
    "saved",
    [
        ZOO.encode("utf-8-sig"),
        ZOO.replace("\n", "\r\n").encode(),
        ZOO.encode("utf-16"),
        ("# 集群配置\n" + ZOO).encode("gb18030"),
        ZOO.replace("=", "\t=\t", 3).replace("2000", "2000   # Millisekunden").encode(),
        ("#server.9=old:2888:3888\n" + ZOO).encode(),
    ],
    ids=["a mark", "CRLF", "UTF-16", "GB 18030", "tabs and comments", "a line commented out"],
)
def test_the_same_file_saved_otherwise_is_the_same_cluster(
    saved: bytes, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "zoo.cfg").write_bytes(saved)
    assert main(["cluster", str(tmp_path / "zoo.cfg")]) == 0
    assert capsys.readouterr().out == write_scenario(read_cluster(ZOO))


def test_zookeepers_servers_stand_in_the_order_of_their_numbers() -> None:
    """It decides elections. Observers have no vote, and ticks are the unit of the limits."""
    cluster = read_cluster(ZOO + "server.4=zoo4:2888:3888:observer;2181\n")
    scenario = load_scenario(write_scenario(cluster), "zoo").config
    assert scenario.nodes == ["zoo1", "zoo2", "zoo3", "zoo4"]
    options = scenario.options_of("zookeeper")
    assert (options.tick.low, options.sync_limit, options.observers) == (2_000_000, 5, ("zoo4",))
    assert options.max_session_timeout.low == 40_000_000


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("ZOO_SERVERS=server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181\nZOO_TICK_TIME=1000", 1_000),
        ("ZOOKEEPER_SERVERS: zoo1:2888:3888;zoo2:2888:3888\nZOOKEEPER_TICK_TIME: 1000", 1_000),
        ("server.1=zoo1:2888:3888\nserver.2=zoo2:2888:3888", 3_000),
        ("ZOO_MY_ID=1\nZOO_SERVERS=server.1=zoo1:2888:3888 server.2=zoo2:2888:3888", 2_000),
        ("zookeeper_hosts:\n- {host: zoo2, id: 2}\n- {host: zoo1, id: 1}", 3_000),
        ("zookeeper_hosts: [zoo1, zoo2]", 3_000),
    ],
)
def test_images_set_zookeeper_by_variables(text: str, expected: int) -> None:
    cluster = read_cluster(text)
    assert (list(cluster.names), cluster.ensemble.options["tick"]) == (["zoo1", "zoo2"], f"{expected}ms")


@pytest.mark.parametrize(
    "text",
    [
        "server.1=zoo1:2888:3888:participant;0.0.0.0:2181\nserver.2=zoo2:2888:3888:participant;0.0.0.0:2181\n",
        "server.1=zoo1:2888:3888|zoo1-b:2889:3889\nserver.2=zoo2:2888:3888|zoo2-b:2889:3889\n",
        "zoo1:\n  ZOO_SERVERS: server.1=0.0.0.0:2888:3888 server.2=zoo2:2888:3888\n"
        "zoo2:\n  ZOO_SERVERS: server.1=zoo1:2888:3888 server.2=0.0.0.0:2888:3888\n",
    ],
    ids=["a dynamic file", "several addresses", "containers"],
)
def test_a_zookeeper_server_has_the_name_of_its_host(text: str) -> None:
    assert list(read_cluster(text).names) == ["zoo1", "zoo2"]


@pytest.mark.parametrize(
    ("text", "said"), [("server.1=zoo1:2888:3888", 0), ("tickTime=2000\ninitLimit=5", 1)]
)
def test_a_zookeeper_server_alone_is_an_oversight_unless_it_is_listed(text: str, said: int) -> None:
    assert len(read_cluster(text).remarks) == said


def test_settings_within_a_variable_count() -> None:
    cluster = read_cluster('ZOO_TICK_TIME=4000\nZOO_CFG_EXTRA="maxSessionTimeout=60000 syncLimit=3"\n')
    assert (cluster.ensemble.options["maxSessionTimeout"], cluster.ensemble.options["syncLimit"]) == (
        "60000ms",
        3,
    )


@pytest.mark.parametrize(("joined", "count"), [((), 3), (("b", "c"), 3), (("a", "b", "c"), 3)])
def test_vault_is_read_like_consul(joined: tuple[str, ...], count: int) -> None:
    """Some list the server itself among those that it joins, and some do not."""
    joins = "".join(
        f'  retry_join {{\n    leader_api_addr = "https://{host}:8200"\n  }}\n' for host in joined
    )
    text = f'storage "raft" {{\n  node_id = "a"\n  performance_multiplier = 1\n{joins}}}\napi_addr = "https://a:8200"'
    cluster = read_cluster(text)
    assert (cluster.product, len(cluster.names)) == ("vault", count)
    assert cluster.ensemble.options["electionTimeout"] == "1000ms..2000ms"


@pytest.mark.parametrize(
    ("text", "names", "timeout"),
    [
        ("server = true\nbootstrap_expect = 3\n", THREE, "5000ms..10000ms"),
        ('{"bootstrap_expect": 3, "performance": {"raft_multiplier": 3}}', THREE, "3000ms..6000ms"),
        ("server {\n  enabled = true\n  bootstrap_expect = 3\n}\n", THREE, "1000ms..2000ms"),  # Nomad
        (
            'performance { raft_multiplier = 2 } // quick\nretry_join = ["consul-0.dc1",\n  "consul-1.dc1",]',
            ["self", "consul0", "consul1"],
            "2000ms..4000ms",
        ),
        (
            "consul agent -server -retry-join=a1 -retry-join=a2 -retry-join=a3",
            ["a1", "a2", "a3"],
            "5000ms..10000ms",
        ),
        (
            'server:\n  replicas: 3\n  extraConfig: |\n    {"performance": {\n      "raft_multiplier": 1}}\n',
            THREE,
            "1000ms..2000ms",
        ),
    ],
)
def test_consul_multiplies_all_its_time_outs(text: str, names: list[str], timeout: str) -> None:
    cluster = read_cluster(text)
    assert list(cluster.names) == names
    assert cluster.ensemble.options["electionTimeout"] == timeout
    factor = int(timeout.partition("000ms")[0])
    assert cluster.ensemble.options["quorumTimeout"] == f"{500 * factor}ms"


def test_consul_removes_dead_servers_and_gives_them_their_vote_again_unless_told_otherwise() -> None:
    text = "bootstrap_expect = 5\nautopilot {{\n  {}\n}}\n"
    asked = ("min_quorum = 3", 'server_stabilization_time = "30s"', "cleanup_dead_servers = false")
    options = [read_cluster(text.format(line)).ensemble.options for line in asked]
    ours = ("removeDeadAfter", "promoteAfter", "minQuorum")
    assert [[each.get(name) for name in ours] for each in options] == [
        ["10000ms", "10000ms", 3],
        ["10000ms", "30000ms", 0],
        [None, None, None],
    ]


def test_consul_can_do_without_pre_votes() -> None:
    options = read_cluster("bootstrap_expect = 3\nraft_prevote_disabled = true").ensemble.options
    assert options["preVote"] is False


def test_kafkas_followers_wait_equally_long_and_its_candidates_do_not() -> None:
    voters = "controller.quorum.voters=1@kafka-a:9093,2@kafka-b:9093,\\\n  3@kafka-c:9093\n"
    cluster = read_cluster(f"process.roles=broker,controller\nnode.id=1\n{voters}")
    assert list(cluster.names) == ["kafkaa", "kafkab", "kafkac"]
    options = cluster.ensemble.options
    assert (options["electionTimeout"], options["candidateTimeout"]) == ("2000ms", "1000ms..2000ms")


NAMENODES = "".join(
    f"<property><name>dfs.namenode.rpc-address.big.nn{n}</name><value>m{n}:8020</value></property>"
    for n in (1, 2)
)
HDFS = f"""<configuration>
<property><name>dfs.nameservices</name><value>big</value></property>
<property><name>dfs.ha.namenodes.big</name><value>nn1,nn2</value></property>{NAMENODES}
<property>
  <name>dfs.namenode.shared.edits.dir</name>
  <value>qjournal://jn1:8485;jn2:8485;jn3:8485/big</value>
</property>
<!-- <property><name>dfs.ha.fencing.methods</name><value>none</value></property> -->
<property><name>dfs.ha.fencing.methods</name><value>sshfence</value></property>
<property><name>dfs.ha.automatic-failover.enabled.big</name><value>true</value></property>
</configuration>
<configuration>
<property><name>ha.zookeeper.session-timeout.ms</name><value>6000</value></property>
</configuration>
"""


KAFKA = "kind: Kafka\nspec:\n  config:\n    min.insync.replicas: 2"
POOL = "kind: KafkaNodePool\nmetadata:\n  labels:\n    strimzi.io/cluster: mine\nspec:\n  replicas: "
SERVERS = "".join(f"<server><id>{n}</id><hostname>ch{n}</hostname></server>" for n in (1, 2, 3))
KEEPER = f"""<clickhouse><keeper_server>
  <coordination_settings><election_timeout_upper_bound_ms>3000</election_timeout_upper_bound_ms></coordination_settings>
  <raft_configuration>{SERVERS}</raft_configuration>
</keeper_server></clickhouse>"""


@for_each(
    ("text", "product", "count", "option"),
    [
        ("extraArgs:\n- name: heartbeat-interval\n  value: '500'", "etcd", 3, ("heartbeat", "500ms")),
        ("etcd-arg: ['heartbeat-interval=500', \"a=b\"]", "etcd", 3, ("heartbeat", "500ms")),
        ("etcd_heartbeat_interval: 500\nleaderElectionTimeout: 2s", "etcd", 3, ("quorumTimeout", "2000ms")),
        ("k3s server --etcd-arg=heartbeat-interval=500", "etcd", 3, ("heartbeat", "500ms")),
        ("etcd:\n  external:\n    endpoints: [https://a:2379, https://b:2379]", "etcd", 2, ("preVote", True)),
        (
            "command: consul agent -bootstrap-expect=5 -hcl 'performance { raft_multiplier = 1 }'",
            "consul",
            5,
            ("quorumTimeout", "500ms"),
        ),
        (
            "bootstrapExpect: null\nserver:\n  replicas: 5\nclient:\n  replicas: 2",
            "consul",
            5,
            ("minQuorum", 0),
        ),
        (
            'bootstrap_expect = 3\nserver_stabilization_time = "1m30s"',
            "consul",
            3,
            ("promoteAfter", "90000ms"),
        ),
        ('{"server": {"enabled": true, "bootstrap_expect": 3}}', "nomad", 3, ("quorumTimeout", "500ms")),
        (
            'server:\n  ha:\n    replicas: 5\n    config: |\n      storage "raft" {\n        retry_join {\n'
            '          leader_api_addr = "http://a"\n        }\n      }',
            "vault",
            5,
            ("preVote", True),
        ),
        ("tickTime: 500\nreplicaCount: 5", "zookeeper", 5, ("tick", "500ms")),
        (
            'command:\n- sh\n- -c\n- "start-zookeeper \\\n  --servers=3 \\\n  --tick_time=500"',
            "zookeeper",
            3,
            ("tick", "500ms"),
        ),
        (
            "- ZOO_SERVERS=0.0.0.0:2888:3888::1 b:2888:3888::3 c:2888:3888::2",
            "zookeeper",
            3,
            ("initLimit", 10),
        ),
        (
            "data:\n  zoo.cfg: |\n    # server.9=old:1:2\n    server.1=a:1:2\n    server.2=b:1:2",
            "zookeeper",
            2,
            ("syncLimit", 5),
        ),
        (
            "controller:\n  replicaCount: 5\n  extraConfig: |\n    controller.quorum.fetch.timeout.ms=900\n"
            "broker:\n  replicaCount: 9",
            "kafka",
            5,
            ("electionTimeout", "900ms"),
        ),
        (HDFS, "hdfs", 5, ("namenodes", 2)),
        (f"{POOL}3\n  roles: [controller]\n---\n{POOL}6\n  roles: [broker]", "kafka", 3, ("preVote", True)),
        (f"{KAFKA}\n  kafka:\n    replicas: 5\n  zookeeper:\n    replicas: 3", "kafka", 3, ("tick", "2s")),
        (
            'for i in 0 1 2; do PEERS="${PEERS},etcd-${i}=http://etcd-${i}:2380"; done\n'
            "etcd --initial-cluster ${PEERS} --heartbeat-interval=500",
            "etcd",
            3,
            ("heartbeat", "500ms"),
        ),
        (
            "beat: 500\nETCD_HEARTBEAT_INTERVAL={{ beat }}\nETCDCTL_ENDPOINTS=https://127.0.0.1:2379",
            "etcd",
            3,
            ("heartbeat", "500ms"),
        ),
        (KEEPER, "keeper", 3, ("electionTimeout", "1000ms..3000ms")),
    ],
)
def test_a_configuration_may_stand_within_another(
    text: str, product: str, count: int, option: tuple[str, object]
) -> None:
    cluster = read_cluster(text)
    assert (cluster.product, len(cluster.names)) == (product, count)
    assert cluster.ensemble.options[option[0]] == option[1]


def test_a_namenode_takes_over_if_the_old_one_can_be_fenced() -> None:
    """`sshfence` cannot log in to a machine that is off."""
    assert read_cluster(HDFS).ensemble.client == {"sessionTimeout": "6000ms"}
    for methods, goes_on in ("sshfence", False), ("sshfence\nshell(/bin/true)", True):
        cluster = read_cluster(HDFS.replace("<value>sshfence<", f"<value>{methods}<"))
        assert (cluster.goes_on, cluster.remarks) == (goes_on, [])
        run = run_scenario(load_scenario(write_scenario(cluster), "mine").config)
        assert not run.failed


@pytest.mark.parametrize(
    "text",
    [
        *(ZOO, ETCD["flags"], ETCD["flags"].partition(",infra1")[0] + "'"),
        "raft_multiplier = 1\nbootstrap_expect = 5",
        "raft_multiplier = 3\nbootstrap_expect = 5",  # the run ends during a write
        "broker.id=0\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181/kafka\nzookeeper.session.timeout.ms=6000",
        "controller.quorum.bootstrap.servers=a:9093,b:9093,c:9093",
    ],
    ids=["ZooKeeper", "etcd", "etcd alone", "Consul", "slow Consul", "Kafka with ZooKeeper", "Kafka"],
)  # fmt: skip
def test_the_leader_crashes_and_what_is_expected_happens(text: str) -> None:
    scenario = load_scenario(write_scenario(read_cluster(text)), "mine")
    run = run_scenario(scenario.config)
    assert not run.failed
    assert sum(event.kind == "crash" for event in run.events)


def test_a_setting_without_its_capitals_is_named() -> None:
    (remark,) = read_cluster(ZOO.replace("tickTime", "ticktime")).remarks
    assert remark.message() == "“ticktime” is not a known setting. Did you mean “tickTime”?"


def test_what_cannot_be_followed_is_named_and_what_changes_nothing_is_not() -> None:
    odd = "group.1=1:2\nweight.1=3\ndynamicConfigFile=/conf/zoo.dynamic\nmaxClientCnxns=60\ninitLimitt=4\n"
    said = [remark.message() for remark in read_cluster(ZOO + odd).remarks]
    assert [text.partition("”")[0].strip("“") for text in said] == [
        "group.1", "weight.1", "initLimitt",
    ]  # fmt: skip
    assert "server has exactly one vote" in said[0]
    assert "Did you mean “initLimit”?" in said[2]


@for_each(
    "table",
    [
        "\tparis\tlondon\tyork\nparis\t0\t8\t78\nlondon\t8\t0\t70\nyork\t78\t70\t0\n",
        "| | paris | london | york |\n|---|---|---|\n| paris | - | 8 ms | 78 ms |\n| london | | | 70 ms |\n",
        "        paris   london  york\nparis   -       8       78\nlondon          -       70\n",
        "        paris   london  york\nlondon  8\nyork    78      70\n",
        "zoo1,zoo2,8\nzoo1,zoo3,78ms\nzoo2,zoo3,0.07s\n",
        "from to rtt_ms\nzoo1 zoo2 8\nzoo3 zoo1 78\nzoo2 zoo3 70\n",
        "zoo1 -- zoo2 8ms\r\nzoo1 -- zoo3 78ms   # at night\r\nzoo2 -- zoo3 70ms\r\n",
        ";paris;london;york\nparis;;8,0;78,0\nlondon;8,0;;70,0\n",
        "RTT in ms;;;\r\n;paris;london;york\r\nparis;;8,0;78,0\r\nlondon;8,0;;70,0\r\n;;;\r\n",
        '"","paris","London","york"\n"paris","0","8,0","78,0"\n"london","8,0","0","70,0"\n',
        "paris -> london: 8 ms\nparis <-> york: 78 ms\nlondon to york = 70 ms\n",
        "zoo1 zoo2 7.9/8/9.1/0.2 ms\nzoo1 -> zoo3: rtt min/avg/max/mdev = 77/78/99/3 ms\nzoo2 zoo3 70",
        "source,target,max_us,avg_us\nparis,london,9000,8000\nparis,york,1e5,78000\nlondon,york,99,70000\n",
        "\tF (paris)\tGB (london)\tGB (york)\nF (paris)\t0\t8\t78\nGB (london)\t8\t0\t70",
        "RTT,F (C. Paris) 1,London 2,York 3\nF (C. Paris) 1,0,8,78\nLondon 2,8,0,70\nYork 3,78,70,0\n",
        "|from|to|ms|\n|Par is|London|8|\n|Par is|York|78|\n|London|York|70|\n",
        "paris london ８\nparis york ７８\nlondon york ７０\n",
        "from,to,latency_seconds\nparis,london,0.008\nparis,york,0.078\nlondon,york,0.07\n",
        "from to microseconds\nparis london 8000\nparis york 78000\nlondon york 70000\n",
        "  1 2 3\n1 0 8 78\n2 8 0 70\n3 78 70 0\n",
        ",1,2,3\n1,,8,78\n2,8,,70\n3,78,70,\n",
        "id;1;2;3\n1;;8,0;78,0\n2;;;70,0\n3;;;\n",
        "1 2 8\n1 3 78\n2 3 70\n",
        "Between our sites, in us\n,paris,london,york\nparis,,8000,78000\nlondon,,,70000\nyork,,,\n",
    ],
)
def test_half_a_round_trip_is_the_delay_of_a_link(table: str) -> None:
    """Rows are servers, or sites that their hosts' names have in them. The client is beside the first."""
    cluster = read_cluster(ZOO, table)
    links = {tuple(command.split()[1:4:2]): command.split()[-1] for command in cluster.delays}
    delay = {
        pair: links.get(pair, cluster.delay)
        for pair in [("zoo1", "zoo2"), ("zoo1", "zoo3"), ("zoo2", "zoo3")]
    }
    assert list(delay.values()) == ["4ms", "39ms", "35ms"]
    assert links["zoo3", "c1"] == "39ms"
    load_scenario(write_scenario(cluster), "mine")


@for_each("host", ["{name}.{site}", "{name}-{site}", "{name}_{site}", "{site}.{name}"])
def test_a_site_may_end_or_begin_a_host_s_name(host: str) -> None:
    hosts = [host.format(name=f"zoo{n}", site=site) for n, site in enumerate(["york", "paris", "london"], 1)]
    zoo = "".join(f"server.{n}={it}:2888:3888\n" for n, it in enumerate(hosts, 1))
    cluster = read_cluster(zoo, "paris london 8\nparis york 78\nlondon york 70\n")
    york, paris, london = cluster.names
    links = {tuple(command.split()[1:4:2]): command.split()[-1] for command in cluster.delays}
    assert [links.get((york, other), cluster.delay) for other in (paris, london)] == ["39ms", "35ms"]


def test_regions_named_us_are_no_microseconds() -> None:
    zoo = ZOO.replace("paris", "us-east-1").replace("london", "us-west-2").replace("york", "eu-west-1")
    table = "us-east-1 us-west-2 64\neu-west-1 us-east-1 70\neu-west-1 us-west-2 124\n"
    assert "link zoo1 -- zoo2 delay 32ms" in read_cluster(zoo, table).delays


def test_a_table_with_other_names_is_taken_in_order_and_says_so() -> None:
    cluster = read_cluster(ZOO, "a b 10\na c 20\nb c 30-40\n")
    assert "a = 1, b = 2, c = 3" in cluster.remarks[-1].message()
    assert "link zoo2 -- zoo3 delay 15ms..20ms" in cluster.delays


@for_each(
    ("text", "table", "sentence"),
    [
        ("hello = 3", "", "doesn’t look like a configuration"),
        (ZOO.replace("2000", "soon"), "", "“tickTime” (line 1) cannot be “soon”"),
        (ZOO.replace("2000", "{{ tick }}"), "", "placeholders"),
        ("server.4=d:2888:3888:observer", "", "is an observer, but at least one"),
        ('storage "consul" {\n  path = "vault"\n}\ndisable_mlock = true', "", "uses “consul” as its storage"),
        (HDFS.replace("dfs.ha.namenodes", "dfs.other"), "", "With only one NameNode"),
        ("pre-vote: perhaps\nelection-timeout: 1", "", "true or false"),
        ("controller.quorum.voters=kafka@a:9093", "", "is not a valid controller"),
        ("\n".join(f"server.{n}=h{n}:1:2" for n in range(1, 31)), "", "30 nodes"),
        (ZOO, "paris london", "any latencies"),
        (ZOO, "paris london fast", "any latencies"),
        (ZOO, "paris london 8\nparis york quick", "“quick” on line 2"),
        (ZOO, "paris london 8\nparis york", "Line 2"),
        (ZOO, "paris london 8", "has no entry for zoo3.york"),
        (ZOO, "$ ping -c 5 zoo2\nPING zoo2 (10.0.0.2) 56(84) bytes of data.", "Line 1"),
        (ZOO, "paris london 8\nparis york 78", "a latency between london and york"),
    ],
)
def test_what_is_wrong_is_one_sentence(text: str, table: str, sentence: str) -> None:
    with pytest.raises(Refused) as refused:
        read_cluster(text, table)
    assert sentence in refused.value.message()
    assert refused.value.message("zh") != refused.value.message()


def test_the_command_says_remarks_beside_the_scenario(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "zoo.cfg").write_text(ZOO.partition("server")[0] + "dynamicConfigFile=zoo.dynamic\n")
    (tmp_path / "zoo.dynamic").write_text("server." + ZOO.partition("server.")[2])
    files = [str(tmp_path / name) for name in ("zoo.cfg", "zoo.dynamic")]
    assert main(["cluster", *files, "--lang", "zh"]) == 0
    said = capsys.readouterr()
    assert 'nodes = ["zoo1", "zoo2", "zoo3"]' in said.out
    assert said.err == ""
    assert main(["cluster", files[0], "--lang", "zh"]) == 0
    assert "dynamicConfigFile" in capsys.readouterr().err
    assert main(["cluster", str(tmp_path / "nothing")]) == 2
    assert capsys.readouterr().out == ""


def test_servers_of_one_host_are_told_by_their_ids() -> None:
    text = "process.roles=controller\ncontroller.quorum.voters=7@localhost:1,8@localhost:2,9@localhost:3\n"
    (remark,) = read_cluster(text).remarks
    assert "n1 = 7, n2 = 8, n3 = 9" in remark.message()
