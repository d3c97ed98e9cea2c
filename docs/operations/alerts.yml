# Alert rules for Prometheus: see ../how-to/monitoring.md.
groups:
  - name: synod
    rules:
      - alert: SynodNodeDown
        expr: up{job="synod"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot reach {{ $labels.instance }}. Check that the node runs.

      - alert: SynodNodeHangs
        expr: changes(synod_status_timestamp_seconds[3m]) == 0 and count_over_time(synod_status_timestamp_seconds[3m]) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node's thread is blocked. Look for a call of the state that does not return.

      - alert: SynodProgramHangs
        # The cause can change during one stall, and an alert whose labels change begins anew.
        expr: max without (cause) (synod_stall_timestamp_seconds) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: The program's code keeps a thread ({{ $labels.place }} {{ $labels.round }}). `synod status` says why, and what to do.

      - alert: SynodEntryFails
        expr: synod_failed_round > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: The node cannot apply round {{ $value | printf "%.0f" }}. `synod status` shows why. Restart it, correct the program, or see `synod help skip`.

      - alert: SynodStatesDiffer
        expr: synod_diverged_round > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: Round {{ $value | printf "%.0f" }} had different outcomes, so the state is not deterministic. `synod status` says what to do.

      - alert: SynodNoLeader
        expr: synod_leader_id == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node reaches no leader. Check that a quorum runs and can connect.

      - alert: SynodTwoClusters
        expr: count by (synod_cluster) (count by (synod_cluster, cluster_id) (synod_info{cluster_id!=""})) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Two clusters have this name. Delete nothing until you know which one has your data.

      - alert: SynodNoNodeToSpare
        expr: synod_tolerated_losses == 0 and synod_voters > 2
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: One more lost node stops the cluster. `synod members` shows which are down or passive.

      - alert: SynodNodeUnsure
        expr: synod_is_unsure == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A node may have lost votes, and the cluster has not admitted it again. `synod status` says for whom it waits.

      - alert: SynodStateStuck
        expr: synod_is_state_stuck == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A node's database refuses commits, or is very slow. The node's log says why.

      - alert: SynodNodePassive
        expr: synod_is_active == 0 or synod_has_state == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The node does not vote, or has no state. `synod status` says why.

      - alert: SynodPeerBehind
        expr: synod_peer_caught_up == 0 and ignoring (peer) synod_is_leader == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.peer }} does not keep up with the leader. Check its disk and its link.

      - alert: SynodLinkDown
        expr: synod_peer_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.peer }} does not answer {{ $labels.instance }}. If both run, check the network between them.

      - alert: SynodLinkFallsSilentOften
        expr: increase(synod_peer_redials_total[15m]) > 4
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The link to node {{ $labels.peer }} keeps falling silent. Check whether that node pauses, and the proxies, firewalls and NAT on the way.

      - alert: SynodMemberSlow
        expr: synod_member_is_slow == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.member }} is slow, so one more fault may slow down every append. The log says whether to check its disk, or its links and its processor.

      - alert: SynodLeaderChangesOften
        expr: increase(synod_leader_changes_total[15m]) > 8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The leader changes often. Check the disks and links, and that the nodes use delegation.

      - alert: SynodAppendsFail
        expr: sum without (outcome) (rate(synod_appends_total{outcome!="ok"}[5m])) > 0.01 * sum without (outcome) (rate(synod_appends_total[5m]))
        for: 6m
        labels: {severity: warning}
        annotations:
          summary: More than 1% of the appends do not succeed. Read the callers' errors.

      - alert: SynodKeysAreForgottenEarly
        expr: time() - synod_keys_held_from_timestamp_seconds < 600 and synod_keys_held_from_timestamp_seconds > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Dated keys reach back less than ten minutes, so a later repeat is refused, and its fate stays unknown.

      - alert: SynodDiskSlow
        expr: histogram_quantile(0.99, rate(synod_sync_duration_seconds_bucket[5m])) > 0.5 or synod_pending_write_seconds > 2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Syncs are slow, or hang. Check the disk.

      - alert: SynodDiskNearlyFull
        expr: synod_storage_free_bytes < 2 * synod_snapshot_size_bytes + 128 * 2^20
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The next snapshots may not fit. Free some space.

      - alert: SynodDiskHadDamage
        expr: increase(synod_damage_found_total[1h]) > 0 or (synod_damage_found_total > 0 unless synod_damage_found_total offset 10m > 0)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node found damage in its files. Its log names the file. Check the disk, and replace it if this repeats.

      - alert: SynodDamageRemains
        expr: synod_damage_found_total > synod_damage_repaired_total
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: The node cannot repair its files, and a restart may lose them. Read its log, and check the free space.

      - alert: SynodSnapshotsFail
        expr: increase(synod_snapshots_total{outcome="failed"}[15m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node cannot take snapshots, so its journal grows. Read its log.

      - alert: SynodBackupIsOld
        expr: time() - synod_backup_timestamp_seconds > 2 * (synod_backup_interval_seconds > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The node's newest complete backup is older than two intervals. Read its log, and check the disk of its backups.

      - alert: SynodBackupsFail
        expr: increase(synod_backups_total{outcome="failed"}[15m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A backup has failed. The node's log says why.

      - alert: SynodLogDropsLines
        expr: increase(synod_dropped_log_lines_total[15m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node cannot write its log. Check the program that reads it, or its disk.

      - alert: SynodStateEjected
        expr: increase(synod_ejections_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node dropped its state. Read its log, because the state may have a bug.

      - alert: SynodCertificateExpires
        expr: synod_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node's certificate or its authority expires within two weeks. Renew it.

      - alert: SynodRenewalFails
        expr: synod_certificate_renewal_failing == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The node cannot use its TLS files, and would not start again. `synod status` says why.

      - alert: SynodConnectionsRefused
        expr: rate(synod_refused_connections_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Connections keep failing ({{ $labels.reason }}). The node's log names the peer.

  # For hosts of many groups. The rules above watch their group 0.
  - name: synod-groups
    rules:
      - alert: SynodGroupsFail
        expr: synod_groups_here{condition=~"failed|no-quorum"} > 0 or synod_groups_unheard > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Groups cannot work, or none of their members is heard. `synod groups list {{ $labels.condition }}` names them.

      - alert: SynodGroupsStuck
        expr: sum without (condition) (synod_groups_here{condition=~"starting|passive|no-leader|lagging"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Groups of this machine do not start, vote, find a leader or catch up. `synod groups` shows the worst.

      - alert: SynodGroupAppendsFail
        expr: sum without (outcome) (rate(synod_groups_appends_total{outcome!="ok"}[5m])) > 0.01 * sum without (outcome) (rate(synod_groups_appends_total[5m]))
        for: 6m
        labels: {severity: warning}
        annotations:
          summary: More than 1% of the groups' appends do not succeed. Read the callers' errors.

      - alert: SynodSharedJournalStalls
        expr: synod_groups_journal_is_nearly_full == 1 or synod_groups_journal_pending_write_seconds > 2
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The disk of the shared journal is nearly full, or hangs. That stops all groups of this machine.

      - alert: SynodSharedJournalDamaged
        expr: synod_groups_journal_damage_found_total > synod_groups_journal_damage_repaired_total
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: The host cannot repair the shared journal, and a restart may lose it. Read its log, and check the free space.
