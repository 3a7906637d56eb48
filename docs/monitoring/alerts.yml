# Alerts for Stowage. Each rule names the command that helps.
# Only the leader exports cluster-wide metrics. The rules aggregate over the members, so that an alert continues after a failover.
# They keep the labels 'job' and 'cluster', so that each cluster in one Prometheus has its own alerts.
groups:
  - name: stowage
    rules:
      # A target is a server if its job is called 'stowage', or if it has exported stowage_leader in the last day.
      - alert: StowageHasNoLeader
        expr: |
          (
            group by (job, cluster) (up{job="stowage"} or (up and last_over_time(stowage_leader[1d])))
            unless on (job, cluster) stowage_leader == 1
          )
          or on () absent(stowage_leader == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No server answers clients"
          action: "Ask /readyz of each member what it waits for, and run: stowage cluster status"
      - alert: StowageMemberDown
        expr: (up{job="stowage"} or (up and last_over_time(stowage_leader[1d]))) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: "Look at its service or pod: systemctl status stowage, or kubectl describe pod"
      - alert: StowageMemberNotReady
        expr: stowage_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not serve"
          action: "Ask its /readyz what it waits for"
      - alert: StowageElectionsRepeated
        expr: stowage_recent_elections >= 6
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value }} elections in ten minutes"
          action: "Run: stowage health"
      - alert: StowageJournalDiskFull
        expr: stowage_journal_disk_full == 1
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} is full: a server refuses commands, a member is about to stop"
          action: "Make room on the disk of its data directory"
      # Whatever 'stowage health' finds. The rules after these add figures, and the place, to some findings.
      - alert: StowageHealthError
        expr: max by (job, cluster, code) (stowage_finding{level="error"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Stowage finds {{ $labels.code }}"
          action: "Run: stowage health"
      # SPREAD_UNKNOWN briefly follows each change of the topology, so keep a delay here.
      - alert: StowageHealthWarning
        expr: max by (job, cluster, code) (stowage_finding{level="warn",code!~"MAINTENANCE|NODE_MAINTENANCE|CHUNK_REMOVING"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Stowage finds {{ $labels.code }}"
          action: "Run: stowage health"
      - alert: StowagePlannedWorkLasts
        expr: max by (job, cluster, code) (stowage_finding{code=~"MAINTENANCE|NODE_MAINTENANCE|CHUNK_REMOVING"}) == 1
        for: 12h
        labels:
          severity: warning
        annotations:
          summary: "Stowage has found {{ $labels.code }} for 12 hours"
          action: "Run: stowage health"
      - alert: StowageDataAtRisk
        expr: sum by (job, cluster) (stowage_em_missing_segments{may_lose="none"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} segments are missing of extents that may lose no other one"
          action: "Run: stowage recover status"
      - alert: StowageDataUnreadable
        expr: max by (job, cluster, pool, tier) (stowage_pool_unreadable_extents) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} extents of pool {{ $labels.pool }} cannot be read"
          action: "Run: stowage health, and bring back the chunks that it names"
      - alert: StowageSpreadRepairRefused
        expr: max by (job, cluster, pool, tier) (stowage_pool_poorly_spread_extents{move="refused"}) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} extents of pool {{ $labels.pool }} stay poorly spread"
          action: "Run: stowage rebalance status, and add capacity in another failure domain"
      - alert: StowageRebuildNeedsSpace
        expr: sum by (job, cluster) (stowage_em_waiting_segments{for="space"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} segments find no place to be rebuilt"
          action: "Run: stowage recover status, and add chunks or racks"
      - alert: StowageChunksLost
        expr: sum by (job, cluster, zone, rack) (stowage_rack_health{health="lost"}) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} chunks are lost in {{ $labels.zone }} {{ $labels.rack }}"
          action: "Run: stowage status"
      - alert: StowageChunksSilent
        expr: sum by (job, cluster, zone, rack) (stowage_rack_health{health="disconnected"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} chunks are silent in {{ $labels.zone }} {{ $labels.rack }}"
          action: "Run: stowage status, which says when they count as lost"
      - alert: StowagePoolFull
        expr: max by (job, cluster, pool, tier) (stowage_pool_new_bytes) == 0 unless on (job, cluster) stowage_licence_remaining_seconds < 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Pool {{ $labels.pool }} takes no new data on its {{ $labels.tier }} tier"
          action: "Run: stowage status, and add chunks"
      - alert: StowagePoolFillsUp
        expr: stowage_pool_new_bytes > 0 and predict_linear(stowage_pool_new_bytes[6h], 7 * 86400) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Pool {{ $labels.pool }} will be full within a week"
          action: "Add chunks"
      - alert: StowageLicenceEnds
        expr: min by (job, cluster) (stowage_licence_remaining_seconds) < 7 * 86400
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The licence expires within a week, or has expired; after that, new data is refused"
          action: "Run: stowage licence show, and renew the licence"
      - alert: StowageLicenceFillsUp
        expr: max by (job, cluster, resource) (stowage_licence_used_ratio) >= 0.9
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the licensed {{ $labels.resource }} in use"
          action: "Run: stowage licence show, and extend the licence before you add hardware"
      # A pause is no finding, and is easily forgotten.
      - alert: StowageBalancePaused
        expr: max by (job, cluster, pool, tier) (stowage_balance_state{state="paused"}) == 1
        for: 3d
        labels:
          severity: warning
        annotations:
          summary: "Pool {{ $labels.pool }} has been uneven on its {{ $labels.tier }} tier for three days, and balance is paused"
          action: "Run: stowage rebalance preview, and then: stowage rebalance resume"
      - alert: StowageDisksAiling
        expr: sum by (job, cluster, zone, rack) (stowage_rack_ailing) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} chunks in {{ $labels.zone }} {{ $labels.rack }} have a poor disk or link"
          action: "Run: stowage health, which names the disks and what helps"
      - alert: StowageNetworkPoor
        expr: max by (job, cluster) (stowage_nodes_poor + stowage_nodes_behind_uplinks) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} nodes are hardly reached"
          action: "Run: stowage status, and look at switches and uplinks"
      - alert: StowageExtentManagerSilent
        expr: max by (job, cluster, em) (stowage_em_silence_seconds) > 60 and on (job, cluster, em) max by (job, cluster, em) (stowage_em_reported_bytes) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Extent manager {{ $labels.em }} has been unresponsive for {{ $value | humanizeDuration }}"
          action: "Run: stowage em list"
      - alert: StowageReservationsNotReported
        expr: max by (job, cluster, em) (stowage_em_oldest_reservation_seconds) > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Extent manager {{ $labels.em }} has not reported what it reserved {{ $value | humanizeDuration }} ago"
          action: "Run: stowage em show {{ $labels.em }}; what was reserved by hand goes with: stowage em remove {{ $labels.em }}"
      - alert: StowageWaitsForReports
        expr: max by (job, cluster) (stowage_reports_owed) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Nothing is placed before {{ $value }} extent managers have reported"
          action: "Start them, or remove those that are gone: stowage em remove"
      - alert: StowageSlow
        expr: histogram_quantile(0.99, sum by (job, cluster, le, instance) (rate(stowage_batch_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} takes longer than 0.1 s for one batch in a hundred"
          action: "Look at its disk and processors, and at the events of Flight Recorder"
      - alert: StowageErrors
        expr: increase(stowage_errors_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has met {{ $value }} errors"
          action: "Run there: stowage errors"
      - alert: StowageBackupOld
        expr: time() - max by (job, cluster) (stowage_last_backup_timestamp_seconds) > 26 * 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: No backup has been verified in the last 26 hours
          action: "Check the job that runs: stowage cluster backup"
