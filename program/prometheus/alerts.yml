# Prometheus alert rules for runners and gateways. Scrape them in a job named "hostless".
# docs/run-a-cluster.md says what to do about each alert.
groups:
  - name: hostless
    rules:
      - alert: HostlessDown
        expr: up{job="hostless"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
      - alert: HostlessAllDown
        expr: max by (job) (up{job="hostless"}) == 0 or absent(up{job="hostless"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape any runner or gateway."
      # A dead gateway reports nothing. It still counts for an hour, and for up to 15 days while it is a target.
      - alert: HostlessNoGatewayReady
        expr: |
          count by (cluster) (
            last_over_time(hostless_ready{role="gateway"}[1h])
            or (last_over_time(hostless_ready{role="gateway"}[15d]) and on (job, instance) up == 0)
          )
          unless on (cluster) hostless_ready{role="gateway"} == 1
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "No gateway of {{ $labels.cluster }} can serve players."
      - alert: HostlessNotReady
        expr: hostless_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is not ready. Its /ready says why."
      - alert: HostlessStorageFailing
        expr: hostless_storage_up == 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} cannot read or write the cluster storage."
      - alert: HostlessPeerUnreachable
        expr: hostless_peers_unreachable > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} has no route to a peer."
      - alert: HostlessLinkRelayed
        expr: hostless_peers_relayed > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} only reaches a peer through others."
      - alert: HostlessRoomsWithoutStandby
        expr: hostless_runner_rooms_without_standby > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Rooms on {{ $labels.node }} have no standby."
      - alert: HostlessStandbyLagging
        expr: hostless_standby_lag_seconds > 0.5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Rooms on {{ $labels.node }} are waiting for a slow standby."
      - alert: HostlessRoomSuspended
        # A process retries suspended rooms as it starts, so a new series may already be above zero.
        expr: >-
          increase(hostless_rule_errors_total{result="suspended"}[1h]) > 0
          or (hostless_rule_errors_total{result="suspended"} > 0 unless hostless_rule_errors_total offset 1h)
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} has suspended a room, because the game's rules failed."
