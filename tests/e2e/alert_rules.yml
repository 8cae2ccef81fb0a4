# Input for `promtool test rules`, with one sample a minute. alert_rules.py generates the tests of the health findings.
rule_files: [../../monitoring/alerts.yml]
tests:
  - name: a busy chain, an idle chain and brief interruptions raise no alert
    interval: 1m
    input_series:
      - {series: 'up{job="circula", instance="busy"}', values: 1x9 0 1x20}
      - {series: 'up{job="postgres", instance="db"}', values: 0x30}
      - {series: 'circula_has_leader{job="circula", instance="busy"}', values: 1x9 0 1x20}
      - {series: 'circula_pool_envelopes{job="circula", instance="busy"}', values: 4x30}
      - {series: 'circula_survivable_failures{job="circula", instance="busy", of="finality"}', values: 1x9 0 1x20}
      - {series: 'circula_finding{job="circula", instance="busy", finding="unreachable", about="2"}', values: 1 stale}
      - {series: 'circula_executed_height{instance="busy"}', values: 5+100x30}
      - {series: 'circula_final_height{instance="busy"}', values: 0+100x30}
      - {series: 'circula_log_size{instance="busy"}', values: 500+1000x30}
      - {series: 'circula_witness_log_size{instance="busy", witness="w"}', values: 0+1000x30}
      - {series: 'circula_witness_submissions_total{instance="busy", witness="w", result="cosigned"}', values: 0+6x30}
      - {series: 'circula_has_leader{instance="idle"}', values: 0x30}
      - {series: 'circula_pool_envelopes{instance="idle"}', values: 0x30}
      - {series: 'circula_executed_height{instance="idle"}', values: 7x30}
      - {series: 'circula_final_height{instance="idle"}', values: 7x30}
      - {series: 'circula_log_size{instance="idle"}', values: 20x30}
      - {series: 'circula_witness_log_size{instance="idle", witness="w"}', values: 20x15 0 20x14}
      - {series: 'circula_evidence_kept{instance="idle"}', values: 3x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m, exp_samples: []}

  - name: voters fail
    interval: 1m
    input_series:
      - {series: 'up{job="circula", instance="b"}', values: 1 0x5}
      - {series: 'circula_has_leader{job="circula", instance="a"}', values: 1 0x5}
      - {series: 'circula_pool_envelopes{job="circula", instance="a"}', values: 1x6}
      - {series: 'circula_survivable_failures{job="circula", instance="a", of="ordering"}', values: 1x6}
      - {series: 'circula_survivable_failures{job="circula", instance="a", of="finality"}', values: 1 0x5}
      - {series: 'circula_executed_height{job="circula", instance="a"}', values: 7 8x5}
      - {series: 'circula_final_height{job="circula", instance="a"}', values: 7x6}
    promql_expr_test:
      - expr: &firing count by (alertname, instance, witness) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="CirculaNodeDown", instance="b"}', value: 1}
          - {labels: '{alertname="CirculaNoLeader", instance="a"}', value: 1}
          - {labels: '{alertname="CirculaNoFaultTolerance"}', value: 1}
          - {labels: '{alertname="CirculaFinalityStalled", instance="a"}', value: 1}

  - name: evidence and a conflict with a witness alert for an hour
    interval: 1m
    input_series:
      - {series: 'circula_evidence_kept{instance="a"}', values: 3 4x70}
      - {series: 'circula_witness_submissions_total{instance="a", witness="w", result="inconsistent"}', values: 0 1x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="CirculaNewEvidence", instance="a"}', value: 1}
          - {labels: '{alertname="CirculaWitnessInconsistent", instance="a", witness="w"}', value: 1}
      - {expr: *firing, eval_time: 62m, exp_samples: []}

  - name: one of two witnesses stops, then catches up
    interval: 1m
    input_series:
      - {series: 'circula_log_size{instance="a"}', values: 10 20x30}
      - {series: 'circula_witness_log_size{instance="a", witness="current"}', values: 10 20x30}
      - {series: 'circula_witness_log_size{instance="a", witness="stopped"}', values: 10x19 20x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CirculaWitnessLagging", instance="a", witness="stopped"}', value: 1}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a healthy connector, a restart and a brief problem raise no alert
    interval: 1m
    input_series:
      - {series: 'up{job="circula-connector", instance="c"}', values: 1x9 0 1x20}
      - {series: 'circula_connector_ready{instance="c"}', values: 1x10 0 1x19}
      - {series: 'circula_connector_problems{instance="c", kind="no_file"}', values: 0 1x8 0x20}
      - {series: 'circula_connector_problems{instance="c", kind="damaged_store"}', values: 0x30}
      - {series: 'circula_connector_certificate_end_seconds{instance="c"}', values: 1296000x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m, exp_samples: []}

  - name: each connector has another fault, and recovers
    interval: 1m
    input_series:
      - {series: 'up{job="circula-connector", instance="a"}', values: 0x10 1}
      - {series: 'circula_connector_ready{instance="b"}', values: 0x10 1}
      - {series: 'circula_connector_problems{instance="c", kind="damaged_store"}', values: 1x10 0}
      - {series: 'circula_connector_problems{instance="d", kind="uncounted"}', values: 2x10 0}
      - {series: 'circula_connector_problems{instance="f", kind="wrong_server"}', values: 1x10 0}
      - {series: 'circula_connector_certificate_end_seconds{instance="e"}', values: 1200000x10 9000000}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CirculaConnectorDown", instance="a"}', value: 1}
          - {labels: '{alertname="CirculaConnectorNotReady", instance="b"}', value: 1}
          - {labels: '{alertname="CirculaConnectorStoreDamaged", instance="c"}', value: 1}
          - {labels: '{alertname="CirculaConnectorProblem", instance="d"}', value: 1}
          - {labels: '{alertname="CirculaConnectorDeliveriesStopped", instance="f"}', value: 1}
          - {labels: '{alertname="CirculaConnectorCertificateExpiring", instance="e"}', value: 1}
      - {expr: *firing, eval_time: 11m, exp_samples: []}

  - name: a healthy portal, a restart and one member's broken channel raise no alert
    interval: 1m
    input_series:
      - {series: 'up{job="circula-portal", instance="p"}', values: 1x9 0 1x50}
      - {series: 'circula_portal_ready{instance="p"}', values: 1x10 0 1x49}
      - {series: 'circula_portal_followed_until_seconds{instance="p"}', values: 0+60x10 0 0 780+60x47}
      - {series: 'circula_portal_waiting_notices{instance="p"}', values: 3x60}
      - {series: 'circula_portal_sent_total{instance="p"}', values: 0+1x60}
      - {series: 'circula_portal_free_bytes{instance="p"}', values: 3000000000x60}
      - {series: 'circula_portal_certificate_end_seconds{instance="p"}', values: 1296000x60}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 1h, exp_samples: []}

  - name: each portal has another fault, and recovers
    interval: 1m
    input_series:
      - {series: 'up{job="circula-portal", instance="a"}', values: 0x40 1}
      - {series: 'circula_portal_ready{instance="b"}', values: 0x40 1}
      - {series: 'circula_portal_followed_until_seconds{instance="c"}', values: 0x40 2460}
      - {series: 'circula_portal_waiting_notices{instance="d"}', values: 3x40 0}
      - {series: 'circula_portal_sent_total{instance="d"}', values: 7x40 10}
      - {series: 'circula_portal_refused_notices{instance="d"}', values: 1x40 0}
      - {series: 'circula_portal_new_codes_left{instance="d"}', values: 0x40 1}
      - {series: 'circula_portal_free_bytes{instance="e"}', values: 2000000000x40 3000000000}
      - {series: 'circula_portal_certificate_end_seconds{instance="f"}', values: 1200000x40 9000000}
    promql_expr_test:
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="CirculaPortalDown", instance="a"}', value: 1}
          - {labels: '{alertname="CirculaPortalNotReady", instance="b"}', value: 1}
          - {labels: '{alertname="CirculaPortalLagging", instance="c"}', value: 1}
          - {labels: '{alertname="CirculaPortalNoticesStalled", instance="d"}', value: 1}
          - {labels: '{alertname="CirculaPortalNoticesRefused", instance="d"}', value: 1}
          - {labels: '{alertname="CirculaPortalCodesExhausted", instance="d"}', value: 1}
          - {labels: '{alertname="CirculaPortalDiskLow", instance="e"}', value: 1}
          - {labels: '{alertname="CirculaPortalCertificateExpiring", instance="f"}', value: 1}
      - {expr: *firing, eval_time: 41m, exp_samples: []}

  - name: a late backup, a host without a report and a certificate near its end
    interval: 1m
    input_series:
      - {series: 'circula_host_backup_began_seconds{instance="fine"}', values: 0+60x30}
      - {series: 'circula_host_backup_age_max_seconds{instance="fine"}', values: 300x30}
      - {series: 'circula_host_certificate_end_seconds{instance="fine"}', values: 1296000x30}
      - {series: 'circula_host_backup_began_seconds{instance="late"}', values: 0x30}
      - {series: 'circula_host_backup_age_max_seconds{instance="late"}', values: 300x30}
      - {series: 'circula_host_certificate_end_seconds{instance="late"}', values: 864000x30}
      - {series: 'up{job="circula-host", instance="silent"}', values: 0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CirculaBackupLate", instance="late"}', value: 1}
          - {labels: '{alertname="CirculaBackupLate", instance="silent"}', value: 1}
          - {labels: '{alertname="CirculaHostCertificateExpiring", instance="late"}', value: 1}

  - name: an audit with findings, an incomplete one, a missed night and a host without a report
    interval: 1m
    input_series:
      - {series: 'up{job="circula-audit", instance="fine"}', values: 1x2200}
      - {series: 'circula_audit_last_run_seconds{job="circula-audit", instance="fine"}', values: 0x1440 86400x760}
      - {series: 'circula_audit_findings{instance="fine"}', values: 0x2200}
      - {series: 'circula_audit_complete{instance="fine"}', values: 1x2200}
      - {series: 'circula_audit_findings{instance="found"}', values: _x2160 2x40}
      - {series: 'circula_audit_complete{instance="unsent"}', values: _x2160 0x40}
      - {series: 'circula_audit_last_run_seconds{instance="late"}', values: 0x2200}
      - {series: 'up{job="circula-audit", instance="silent"}', values: _x2160 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 35h59m, exp_samples: []}
      - expr: *firing
        eval_time: 36h10m
        exp_samples:
          - {labels: '{alertname="CirculaAuditFindings", instance="found"}', value: 1}
          - {labels: '{alertname="CirculaAuditIncomplete", instance="unsent"}', value: 1}
          - {labels: '{alertname="CirculaAuditLate", instance="late"}', value: 1}
          - {labels: '{alertname="CirculaAuditLate", instance="silent"}', value: 1}
