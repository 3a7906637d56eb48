# promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: Three members, the second of which leads, and nothing is wrong
    interval: 1m
    input_series:
      - series: 'stowage_leader{instance="a"}'
        values: "0x30"
      - series: 'stowage_leader{instance="b"}'
        values: "1x30"
      - series: 'stowage_ready{instance="a"}'
        values: "1x30"
      - series: 'stowage_em_missing_segments{em="1",may_lose="none"}'
        values: "0x30"
      - series: 'stowage_pool_new_bytes{pool="default",tier="capacity"}'
        values: "1000000000x30"
    alert_rule_test:
      - alertname: StowageHasNoLeader
        eval_time: 20m
        exp_alerts: []
      - alertname: StowageMemberNotReady
        eval_time: 20m
        exp_alerts: []
      - alertname: StowageDataAtRisk
        eval_time: 20m
        exp_alerts: []
      - alertname: StowagePoolFull
        eval_time: 20m
        exp_alerts: []

  - name: The leader is gone, and nobody follows
    interval: 1m
    input_series:
      - series: 'stowage_leader{instance="a"}'
        values: "0x10"
      - series: 'stowage_leader{instance="b"}'
        values: "1 1 1 _x7"
    alert_rule_test:
      - alertname: StowageHasNoLeader
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No server answers clients
              action: "Ask /readyz of each member what it waits for, and run: stowage cluster status"

  - name: All members of one cluster are down, and another cluster has a leader
    interval: 1m
    input_series:
      - series: 'up{job="stowage",cluster="east",instance="a"}'
        values: "0x10"
      - series: 'up{job="stowage",cluster="west",instance="b"}'
        values: "1x10"
      - series: 'stowage_leader{job="stowage",cluster="west",instance="b"}'
        values: "1x10"
      - series: 'up{job="stowage-chunks",cluster="west",instance="b"}'
        values: "1x10"
    alert_rule_test:
      - alertname: StowageHasNoLeader
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: stowage, cluster: east}
            exp_annotations:
              summary: No server answers clients
              action: "Ask /readyz of each member what it waits for, and run: stowage cluster status"

  - name: The leadership keeps changing
    interval: 1m
    input_series:
      - series: 'stowage_recent_elections{instance="a"}'
        values: "0 5 6"
    alert_rule_test:
      - alertname: StowageElectionsRepeated
        eval_time: 1m
        exp_alerts: []
      - alertname: StowageElectionsRepeated
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a has seen 6 elections in ten minutes
              action: "Run: stowage health"

  - name: A rack is lost
    interval: 1m
    input_series:
      - series: 'stowage_rack_health{zone="z1",rack="r7",pool="default",health="lost"}'
        values: "0 0 20x10"
      - series: 'stowage_em_missing_segments{em="1",may_lose="none"}'
        values: "0 0 3x10"
      - series: 'stowage_em_missing_segments{em="2",may_lose="none"}'
        values: "0 0 2x10"
    alert_rule_test:
      - alertname: StowageChunksLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, zone: z1, rack: r7}
            exp_annotations:
              summary: 20 chunks are lost in z1 r7
              action: "Run: stowage status"
      - alertname: StowageDataAtRisk
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 5 segments are missing of extents that may lose no other one
              action: "Run: stowage recover status"

  - name: Unreadable extents and refused spread repair name their pool, and a short gap in the reports is no alert
    interval: 1m
    input_series:
      - series: 'stowage_pool_unreadable_extents{pool="default",tier="capacity"}'
        values: "2x40"
      - series: 'stowage_pool_poorly_spread_extents{pool="default",tier="capacity",move="refused"}'
        values: "8x40"
      - series: 'stowage_finding{code="SPREAD_UNKNOWN",level="warn"}'
        values: "0 1 1 0x5 1x30"
    alert_rule_test:
      - alertname: StowageDataUnreadable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, pool: default, tier: capacity}
            exp_annotations:
              summary: 2 extents of pool default cannot be read
              action: "Run: stowage health, and bring back the chunks that it names"
      - alertname: StowageSpreadRepairRefused
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, pool: default, tier: capacity}
            exp_annotations:
              summary: 8 extents of pool default stay poorly spread
              action: "Run: stowage rebalance status, and add capacity in another failure domain"
      - alertname: StowageHealthWarning
        eval_time: 2m
      - alertname: StowageHealthWarning
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, code: SPREAD_UNKNOWN}
            exp_annotations:
              summary: Stowage finds SPREAD_UNKNOWN
              action: "Run: stowage health"

  - name: Each finding is an alert, and planned work only when it lasts
    interval: 1m
    input_series:
      - series: 'stowage_finding{code="CHUNK_TOO_SMALL",level="error"}'
        values: "1x730"
      - series: 'stowage_finding{code="EM_SILENT",level="warn"}'
        values: "1x730"
      - series: 'stowage_finding{code="CHUNK_LOST",level="warn"}'
        values: "0x730"
      - series: 'stowage_finding{code="CHUNK_REMOVING",level="warn"}'
        values: "1x730"
    alert_rule_test:
      - alertname: StowageHealthError
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, code: CHUNK_TOO_SMALL}
            exp_annotations:
              summary: Stowage finds CHUNK_TOO_SMALL
              action: "Run: stowage health"
      - alertname: StowageHealthWarning
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, code: EM_SILENT}
            exp_annotations:
              summary: Stowage finds EM_SILENT
              action: "Run: stowage health"
      - alertname: StowagePlannedWorkLasts
        eval_time: 725m
        exp_alerts:
          - exp_labels: {severity: warning, code: CHUNK_REMOVING}
            exp_annotations:
              summary: Stowage has found CHUNK_REMOVING for 12 hours
              action: "Run: stowage health"

  - name: Balance was paused, and forgotten
    interval: 5m
    input_series:
      - series: 'stowage_balance_state{pool="default",tier="capacity",state="paused"}'
        values: "1x900"
    alert_rule_test:
      - alertname: StowageBalancePaused
        eval_time: 1d
        exp_alerts: []
      - alertname: StowageBalancePaused
        eval_time: 73h
        exp_alerts:
          - exp_labels: {severity: warning, pool: default, tier: capacity}
            exp_annotations:
              summary: Pool default has been uneven on its capacity tier for three days, and balance is paused
              action: "Run: stowage rebalance preview, and then: stowage rebalance resume"

  - name: A disk fails
    interval: 1m
    input_series:
      - series: 'stowage_rack_ailing{zone="z1",rack="r1",pool="default"}'
        values: "2x20"
    alert_rule_test:
      - alertname: StowageDisksAiling
        eval_time: 5m
        exp_alerts: []
      - alertname: StowageDisksAiling
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, zone: z1, rack: r1}
            exp_annotations:
              summary: 2 chunks in z1 r1 have a poor disk or link
              action: "Run: stowage health, which names the disks and what helps"

  - name: The licence expires, and the pool is not blamed
    interval: 1m
    input_series:
      - series: 'stowage_licence_remaining_seconds'
        values: "604860-60x20 -60x20"
      - series: 'stowage_pool_new_bytes{pool="default",tier="capacity"}'
        values: "1000x20 0x20"
    alert_rule_test:
      - alertname: StowageLicenceEnds
        eval_time: 1m
        exp_alerts: []
      - alertname: StowageLicenceEnds
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: The licence expires within a week, or has expired; after that, new data is refused
              action: "Run: stowage licence show, and renew the licence"
      - alertname: StowagePoolFull
        eval_time: 40m
        exp_alerts: []

  - name: The licence fills up
    interval: 1m
    input_series:
      - series: 'stowage_licence_used_ratio{resource="nodes"}'
        values: "0.95x70"
      - series: 'stowage_licence_used_ratio{resource="capacity"}'
        values: "0.5x70"
    alert_rule_test:
      - alertname: StowageLicenceFillsUp
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, resource: nodes}
            exp_annotations:
              summary: 95% of the licensed nodes in use
              action: "Run: stowage licence show, and extend the licence before you add hardware"

  - name: The last backup gets old, and one member does not know of it
    interval: 1m
    input_series:
      - series: 'stowage_last_backup_timestamp_seconds{instance="a"}'
        values: "-93000x30" # The test's clock starts at 0, so this is 25 h 50 min ago.
      - series: 'stowage_last_backup_timestamp_seconds{instance="b"}'
        values: "-900000x30"
    alert_rule_test:
      - alertname: StowageBackupOld
        eval_time: 15m
        exp_alerts: []
      - alertname: StowageBackupOld
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: No backup has been verified in the last 26 hours
              action: "Check the job that runs: stowage cluster backup"
