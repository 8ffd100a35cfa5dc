# For "promtool test rules". Each problem begins in minute 1 and is over by minute 11.
rule_files: [../../../../program/prometheus/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="hostless",instance="one:8080"}', values: 1 0x9 1x9 }
      - { series: 'hostless_ready{cluster="lan",role="gateway"}', values: 1 0x3 1x15 }
      - { series: 'hostless_ready{node="one"}', values: 1 0x9 1x9 }
      - { series: 'hostless_storage_up{node="one"}', values: 1 0x9 1x9 }
      - { series: 'hostless_peers_unreachable{node="one"}', values: 0 1x9 0x9 }
      - { series: 'hostless_peers_relayed{node="one"}', values: 0 1x9 0x9 }
      - { series: 'hostless_runner_rooms_without_standby{node="one"}', values: 0 3x9 0x9 }
      - { series: 'hostless_standby_lag_seconds{node="one"}', values: 0.01 2x9 0.01x9 }
      # One healthy gateway keeps its cluster out of the critical alerts.
      - { series: 'hostless_ready{cluster="other",role="gateway",node="a"}', values: 1 0x3 1x20 }
      - { series: 'hostless_ready{cluster="other",role="gateway",node="b"}', values: 1x20 }
    alert_rule_test:
      - { alertname: HostlessDown, eval_time: 1m }
      - alertname: HostlessDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: hostless, instance: "one:8080" }
            exp_annotations: { summary: "Prometheus cannot scrape one:8080." }
      - { alertname: HostlessDown, eval_time: 11m }
      - { alertname: HostlessNoGatewayReady, eval_time: 1m }
      - alertname: HostlessNoGatewayReady
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, cluster: lan }
            exp_annotations: { summary: "No gateway of lan can serve players." }
      - { alertname: HostlessNoGatewayReady, eval_time: 11m }
      - { alertname: HostlessNotReady, eval_time: 5m }
      - alertname: HostlessNotReady
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning, node: one }
            exp_annotations: { summary: "one is not ready. Its /ready says why." }
      - { alertname: HostlessNotReady, eval_time: 11m }
      - { alertname: HostlessStorageFailing, eval_time: 0m }
      - alertname: HostlessStorageFailing
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, node: one }
            exp_annotations: { summary: "one cannot read or write the cluster storage." }
      - { alertname: HostlessStorageFailing, eval_time: 11m }
      - { alertname: HostlessPeerUnreachable, eval_time: 0m }
      - alertname: HostlessPeerUnreachable
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, node: one }
            exp_annotations: { summary: "one has no route to a peer." }
      - { alertname: HostlessPeerUnreachable, eval_time: 11m }
      - { alertname: HostlessLinkRelayed, eval_time: 0m }
      - alertname: HostlessLinkRelayed
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, node: one }
            exp_annotations: { summary: "one only reaches a peer through others." }
      - { alertname: HostlessLinkRelayed, eval_time: 11m }
      - { alertname: HostlessRoomsWithoutStandby, eval_time: 2m }
      - alertname: HostlessRoomsWithoutStandby
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: warning, node: one }
            exp_annotations: { summary: "Rooms on one have no standby." }
      - { alertname: HostlessRoomsWithoutStandby, eval_time: 11m }
      - { alertname: HostlessStandbyLagging, eval_time: 1m }
      - alertname: HostlessStandbyLagging
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, node: one }
            exp_annotations: { summary: "Rooms on one are waiting for a slow standby." }
      - { alertname: HostlessStandbyLagging, eval_time: 11m }
  # Dead processes report nothing. The gateway of "kept" stays a target, and that of "gone" does not.
  - interval: 1m
    input_series:
      - { series: 'up{job="hostless",instance="a"}', values: 1 0x89 1x5 }
      - { series: 'hostless_ready{job="hostless",instance="a",cluster="kept",role="gateway"}', values: 1 stale _x89 1x5 }
      - { series: 'up{job="hostless",instance="b"}', values: 1 stale }
      - { series: 'hostless_ready{job="hostless",instance="b",cluster="gone",role="gateway"}', values: 1 stale }
      - { series: 'up{job="hostless",instance="c"}', values: 1 0x95 }
      - { series: 'hostless_ready{job="hostless",instance="c",cluster="spare",role="gateway"}', values: 1 stale }
      - { series: 'hostless_ready{job="other",instance="d",cluster="spare",role="gateway"}', values: 1x95 }
    alert_rule_test:
      - { alertname: HostlessNoGatewayReady, eval_time: 0m }
      - alertname: HostlessNoGatewayReady
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, cluster: kept }
            exp_annotations: { summary: "No gateway of kept can serve players." }
          - exp_labels: { severity: critical, cluster: gone }
            exp_annotations: { summary: "No gateway of gone can serve players." }
      - alertname: HostlessNoGatewayReady
        eval_time: 80m
        exp_alerts:
          - exp_labels: { severity: critical, cluster: kept }
            exp_annotations: { summary: "No gateway of kept can serve players." }
      - { alertname: HostlessNoGatewayReady, eval_time: 92m }
      - { alertname: HostlessAllDown, eval_time: 1m }
      - alertname: HostlessAllDown
        eval_time: 2m
        exp_alerts: &allDown
          - exp_labels: { severity: critical, job: hostless }
            exp_annotations: { summary: "Prometheus cannot scrape any runner or gateway." }
      - { alertname: HostlessAllDown, eval_time: 92m }
  # Service discovery has removed every target.
  - interval: 1m
    input_series:
      - { series: 'up{job="hostless",instance="a"}', values: 1 stale }
    alert_rule_test:
      - { alertname: HostlessAllDown, eval_time: 2m, exp_alerts: *allDown }
  # One process suspends a room before its first scrape, and another much later.
  - interval: 1m
    input_series:
      - { series: 'hostless_rule_errors_total{node="a",result="suspended"}', values: 1x150 }
      - { series: 'hostless_rule_errors_total{node="b",result="suspended"}', values: 0x70 1x80 }
      - { series: 'hostless_rule_errors_total{node="b",result="refused"}', values: 0+1x150 }
    alert_rule_test:
      - alertname: HostlessRoomSuspended
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, node: a, result: suspended }
            exp_annotations: { summary: "a has suspended a room, because the game's rules failed." }
      - alertname: HostlessRoomSuspended
        eval_time: 72m
        exp_alerts:
          - exp_labels: { severity: critical, node: b, result: suspended }
            exp_annotations: { summary: "b has suspended a room, because the game's rules failed." }
      - { alertname: HostlessRoomSuspended, eval_time: 140m }
