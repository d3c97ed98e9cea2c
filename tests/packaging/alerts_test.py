#!/usr/bin/env python3
"""Tests the alert rules, the dashboard's queries and a node's metrics with Prometheus' own tool.

alerts_test.py PROMTOOL; SYNOD_CALCULATOR and SYNOD_COMMAND name the programs.
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/integration"))
from secure_cluster import SecureCluster

PROMTOOL = sys.argv.pop(1)
RULES = ROOT / "docs/operations/alerts.yml"
DASHBOARD = json.loads((ROOT / "docs/operations/dashboard.json").read_text())
QUERIES = [target["expr"] for panel in DASHBOARD["panels"] for target in panel["targets"]]

# For each alert: its series, with their values in good and in bad times. "0+2" grows by 2 a minute.
CASES = {
    "SynodNodeDown": {'up{job="synod"}': (1, 0)},
    "SynodNodeHangs": {'synod_status_timestamp_seconds': ('0+60', 5)},
    "SynodProgramHangs": {'synod_stall_timestamp_seconds': (0, 60)},
    "SynodEntryFails": {'synod_failed_round': (0, 7)},
    "SynodStatesDiffer": {'synod_diverged_round': (0, 7)},
    "SynodNoLeader": {'synod_leader_id': (1, 0)},
    "SynodTwoClusters": {'synod_info{cluster_id="a"}': (1, 1),
                         'synod_info{cluster_id="b"}': ('_', 1)},
    "SynodNoNodeToSpare": {'synod_tolerated_losses': (1, 0),
                           'synod_voters': (3, 3)},
    "SynodStateStuck": {'synod_is_state_stuck': (0, 1)},
    "SynodNodeUnsure": {'synod_is_unsure': (0, 1)},
    "SynodNodePassive": {'synod_is_active': (1, 0)},
    "SynodPeerBehind": {'synod_peer_caught_up{peer="2"}': (1, 0),
                        'synod_is_leader': (1, 1)},
    "SynodLinkDown": {'synod_peer_up{peer="2"}': (1, 0)},
    "SynodLinkFallsSilentOften": {'synod_peer_redials_total{peer="2"}': (3, '0+1')},
    "SynodMemberSlow": {'synod_member_is_slow{member="2"}': (0, 1)},
    "SynodLeaderChangesOften": {'synod_leader_changes_total': (1, '0+2')},
    "SynodAppendsFail": {'synod_appends_total{outcome="ok"}': ('0+100', '0+100'),
                         'synod_appends_total{outcome="unknown"}': (0, '0+5')},
    "SynodKeysAreForgottenEarly": {'synod_keys_held_from_timestamp_seconds': (0, '1+60')},
    "SynodDiskSlow": {'synod_pending_write_seconds': (0, 9)},
    "SynodDiskNearlyFull": {'synod_storage_free_bytes': (1000000000, 200000000),
                            'synod_snapshot_size_bytes': (100000000, 100000000)},
    "SynodDiskHadDamage": {'synod_damage_found_total': (2, '_x15 1')},
    "SynodDamageRemains": {'synod_damage_found_total': (1, 1),
                           'synod_damage_repaired_total': (1, 0)},
    "SynodSnapshotsFail": {'synod_snapshots_total{outcome="failed"}': (0, '0+1')},
    "SynodBackupIsOld": {'synod_backup_timestamp_seconds{node="scheduled"}': ('0+60', 0),
                         'synod_backup_interval_seconds{node="scheduled"}': (60, 60),
                         'synod_backup_timestamp_seconds{node="other"}': (0, 0),
                         'synod_backup_interval_seconds{node="other"}': (0, 0)},
    "SynodBackupsFail": {'synod_backups_total{outcome="failed"}': (0, '0+1')},
    "SynodLogDropsLines": {'synod_dropped_log_lines_total': (3, '0+1')},
    "SynodStateEjected": {'synod_ejections_total': (0, '0+1')},
    "SynodCertificateExpires": {'synod_certificate_expiry_timestamp_seconds': (10000000, 100000)},
    "SynodRenewalFails": {'synod_certificate_renewal_failing': (0, 1)},
    "SynodConnectionsRefused": {'synod_refused_connections_total': (3, '0+1')},
    "SynodGroupsFail": {'synod_groups_here{condition="no-quorum"}': (0, 1),
                        'synod_groups_here{condition="resting"}': (9, 8)},
    "SynodGroupsStuck": {'synod_groups_here{condition="lagging"}': (0, 1),
                         'synod_groups_here{condition="resting"}': (9, 8)},
    "SynodGroupAppendsFail": {'synod_groups_appends_total{outcome="ok"}': ('0+100', '0+100'),
                              'synod_groups_appends_total{outcome="unknown"}': (0, '0+5')},
    "SynodSharedJournalStalls": {'synod_groups_journal_is_nearly_full': (0, 1)},
    "SynodSharedJournalDamaged": {'synod_groups_journal_damage_found_total': (1, 1),
                                  'synod_groups_journal_damage_repaired_total': (1, 0)},
}


def case_of(alert, fires):
    return {"interval": "1m",
            "input_series": [{"series": name, "values": f"{values[fires]}x20"} for name, values in CASES[alert].items()],
            "promql_expr_test": [{"expr": 'count by (alertname) (ALERTS{alertstate="firing"})', "eval_time": "20m",
                                  "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}] * fires}]}


def promtool(verb, content):
    with tempfile.NamedTemporaryFile("w") as file:
        print(json.dumps(content), file=file, flush=True)
        subprocess.run([PROMTOOL, verb, "rules", file.name], check=True)


class Alerts(unittest.TestCase):
    def test_each_alert_fires_only_in_bad_times(self):
        self.assertCountEqual(re.findall(r"alert: (\w+)", RULES.read_text()), CASES)
        promtool("test", {"rule_files": [str(RULES)],
                          "tests": [case_of(alert, fires) for alert in CASES for fires in (False, True)]})

    def test_one_stall_keeps_its_alert_while_its_cause_changes(self):
        name = 'synod_stall_timestamp_seconds{place="apply",round="7",cause="%s"}'
        series = [{"series": name % "computes", "values": " ".join(["60 stale"] * 6)},
                  {"series": name % "sleeps", "values": " ".join(["stale 60"] * 6)}]
        looks = [{"expr": 'count by (alertname, round) (ALERTS{alertstate="firing"})', "eval_time": f"{seconds}s",
                  "exp_samples": [{"labels": '{alertname="SynodProgramHangs",round="7"}', "value": 1}]}
                 for seconds in range(20, 120, 10)]
        promtool("test", {"rule_files": [str(RULES)], "evaluation_interval": "10s",
                          "tests": [{"interval": "10s", "input_series": series, "promql_expr_test": looks}]})

    def test_the_queries_of_the_dashboard_parse(self):
        rules = [{"record": f"query{i}", "expr": query.replace("$__rate_interval", "1m")} for i, query in enumerate(QUERIES)]
        promtool("check", {"groups": [{"name": "dashboard", "rules": rules}]})

    def test_a_node_has_all_their_metrics_and_follows_the_conventions(self):
        # tests/unit/groups/operate checks that a host has the others.
        used = set(re.findall(r"synod_(?!groups_)\w+", RULES.read_text() + " ".join(QUERIES)))
        with SecureCluster() as cluster:
            cluster.wait_for_metric(1, "synod_peer_round_trip_seconds")
            text = cluster.fetch(1, "/metrics")
        self.assertEqual(used - set(re.findall(r"synod_\w+", text)), set())
        subprocess.run([PROMTOOL, "check", "metrics"], input=text, text=True, check=True)


if __name__ == "__main__":
    unittest.main()
