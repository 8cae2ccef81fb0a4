# Prometheus alert rules for Circula. See docs/operations/prometheus.md.
groups:
  - name: circula-chain
    rules:
      - alert: CirculaNodeDown
        expr: up{job=~"circula.*", job!~"circula-(host|connector|portal|audit).*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}
          description: Check the node's service, its listen.operator setting and any tunnel to that port.

      - alert: CirculaFinalityStalled
        expr: circula_final_height < circula_executed_height offset 1m
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Executed blocks are not becoming final on {{ $labels.instance }}
          description: Run `circula status` to find the unavailable voters.

      # A restarted learner knows no leader until the next block, so an idle node must not alert.
      - alert: CirculaNoLeader
        expr: circula_has_leader == 0 and circula_pool_envelopes > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node at {{ $labels.instance }} has pending envelopes and no leader
          description: It is isolated, or ordering has stopped. Run `circula status` to find the unavailable voters.

      - alert: CirculaNoFaultTolerance
        expr: min by (job) (circula_survivable_failures) <= 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The chain cannot tolerate another voter failure
          description: Run `circula status`, and restore the unavailable voters.

      - alert: CirculaNewEvidence
        expr: circula_evidence_kept > min_over_time(circula_evidence_kept[1h])
        labels: {severity: critical}
        annotations:
          summary: The node at {{ $labels.instance }} has stored evidence of misbehaviour
          description: Run `circula evidence --config node.toml` on its machine.

  # Every node reports on all nodes, so these rules merge the reports into one alert.
  - name: circula-findings
    rules:
      - alert: CirculaKeyRecovery
        expr: max by (job, finding) (circula_finding{finding="key_recovery"}) == 1
        labels: {severity: critical}
        annotations:
          summary: An exchange has registered a recovery key for an institution
          description: Run `circula status`, and ask the institution to confirm or cancel the key before it is valid.

      - alert: CirculaNodeIsolated
        expr: max by (job, finding, about) (circula_finding{finding="isolated"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.about }} has no contact with any voter
          description: Check its network, and ask another node whether it is still a member.

      - alert: CirculaVoterIgnored
        expr: max by (job, finding, about) (circula_finding{finding="voter_ignored"}) == 1
        labels: {severity: critical}
        annotations:
          summary: Voter {{ $labels.about }} is listed in ignore_voters
          description: Remove the voter as the runbook describes, or delete the setting.

      - alert: CirculaRuleFault
        expr: max by (job, finding) (circula_finding{finding="rule_fault"}) == 1
        labels: {severity: critical}
        annotations:
          summary: A bug in a rule has failed a record or deadline in the last 7 days
          description: The chain continues. Report the log event rule_fault, and follow the runbook.

      - alert: CirculaVoterExcluded
        expr: max by (job, finding, about) (circula_finding{finding="does_not_count"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Voter {{ $labels.about }} has not passed its state-loss check
          description: Run `circula status`. Replace the voter if it lost state; otherwise start the other voters.

      - alert: CirculaDiskFull
        expr: max by (job, finding, about) (circula_finding{finding="disk_full"}) == 1
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.about }} has run out of disk space and accepts no blocks
          description: Free space under its data_dir. Never delete chain/ or meta/.

      - alert: CirculaNodeUnreachable
        expr: max by (job, finding, about) (circula_finding{finding="unreachable"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.about }} is unreachable
          description: Start the node, or correct its address.

      - alert: CirculaNodeBehind
        expr: max by (job, finding, about) (circula_finding{finding="behind"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.about }} is behind the chain
          description: Check its log and disk.

      - alert: CirculaChainDamaged
        expr: max by (job, finding, about) (circula_finding{finding="chain_damaged"}) == 1
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.about }} has a damaged copy of the chain
          description: Check its disk, and replace the node as the runbook describes.

      - alert: CirculaCertificateExpired
        expr: max by (job, finding, about) (circula_finding{finding="certificate_ended"}) == 1
        labels: {severity: critical}
        annotations:
          summary: The HTTPS certificate of node {{ $labels.about }} has expired
          description: Renew http.certificate.

      - alert: CirculaStoreRebuilt
        expr: max by (job, finding, about) (circula_finding{finding="store_rebuilt"}) == 1
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.about }} has rebuilt a damaged store
          description: Check its disk. The log event storage_damaged has the details.

      - alert: CirculaBudgetLow
        expr: max by (job, finding, about) (circula_finding{finding="budget_low"}) == 1
        labels: {severity: warning}
        annotations:
          summary: An organisation has used 80% of its budget on node {{ $labels.about }}
          description: The log event budget_low names it. If its use is legitimate, raise its limits.

      - alert: CirculaCalendarEnds
        expr: max by (job, finding) (circula_finding{finding="calendar_ends"}) == 1
        labels: {severity: warning}
        annotations:
          summary: The chain has no holidays for the coming year
          description: Propose them with circula decide holidays.

      - alert: CirculaDiskLow
        expr: max by (job, finding, about) (circula_finding{finding="disk_low"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.about }} is low on disk space
          description: Free space under its data_dir.

      - alert: CirculaDiskFullSoon
        expr: max by (job, finding, about) (circula_finding{finding="disk_full_soon"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The disk of node {{ $labels.about }} is expected to fill within 30 days
          description: Add capacity.

      - alert: CirculaCertificateExpiring
        expr: max by (job, finding, about) (circula_finding{finding="certificate_ends"}) == 1
        labels: {severity: warning}
        annotations:
          summary: The HTTPS certificate of node {{ $labels.about }} expires within 30 days
          description: Renew http.certificate.

      - alert: CirculaClockSkew
        expr: max by (job, finding, about) (circula_finding{finding="clock_off"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The clock of node {{ $labels.about }} differs from the voters' clocks
          description: Check NTP on its host.

      - alert: CirculaBinaryOutdated
        expr: max by (job, finding, about) (circula_finding{finding="program_too_old"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.about }} lacks a rules version
          description: Install the release that the other nodes run, and restart it.

  - name: circula-witnesses
    rules:
      - alert: CirculaWitnessLagging
        expr: circula_witness_log_size < ignoring (witness) group_left circula_log_size offset 10m
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Witness {{ $labels.witness }} is over 10 minutes behind {{ $labels.instance }}
          description: Recent records have no witnessed receipt. Check the node's log, and contact the witness.

      - alert: CirculaWitnessInconsistent
        expr: increase(circula_witness_submissions_total{result="inconsistent"}[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: Witness {{ $labels.witness }} reports a log that conflicts with {{ $labels.instance }}
          description: Either the log has forked or the witness is faulty. Obtain the witness's checkpoint and compare.

  - name: circula-connector
    rules:
      - alert: CirculaConnectorDown
        expr: up{job=~"circula-connector.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape the connector at {{ $labels.instance }}
          description: Buyers may have no access. Check the connector's service and its listen.operator setting.

      - alert: CirculaConnectorNotReady
        expr: circula_connector_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The connector at {{ $labels.instance }} serves nobody
          description: GET /v1/problems on its operator port gives the cause. Check its nodes, system key and certificate.

      - alert: CirculaConnectorDeliveriesStopped
        expr: circula_connector_problems{kind=~"certificate|wrong_server"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The connector at {{ $labels.instance }} records no deliveries, because buyers could not download
          description: Repair the certificate or proxy at http.origin. GET /v1/problems on its operator port gives the cause.

      - alert: CirculaConnectorStoreDamaged
        expr: circula_connector_problems{kind="damaged_store"} > 0
        labels: {severity: critical}
        annotations:
          summary: The connector at {{ $labels.instance }} has a damaged file, or cannot write to its store
          description: GET /v1/problems on its operator port names the file. Publish it again, or repair the disk.

      - alert: CirculaConnectorProblem
        expr: circula_connector_problems{kind!~"damaged_store|certificate|wrong_server"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The connector at {{ $labels.instance }} has a problem of the kind {{ $labels.kind }}
          description: GET /v1/problems on its operator port names the deal and the cause.

      - alert: CirculaConnectorCertificateExpiring
        expr: circula_connector_certificate_end_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The HTTPS certificate of the connector at {{ $labels.instance }} expires within 14 days
          description: Renew http.certificate. The connector loads it without a restart.

  - name: circula-portal
    rules:
      - alert: CirculaPortalDown
        expr: up{job=~"circula-portal.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape the portal at {{ $labels.instance }}
          description: Members may get no reminders. Check the portal's service and its listen.operator setting.

      - alert: CirculaPortalNotReady
        expr: circula_portal_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The portal at {{ $labels.instance }} refuses requests
          description: Its /readyz gives the cause. Check its nodes, system key, store and certificate.

      - alert: CirculaPortalLagging
        expr: time() - circula_portal_followed_until_seconds > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The portal at {{ $labels.instance }} is not reading the ledger's tasks, so reminders are late
          description: The log event ledger_not_followed gives the cause, such as a full disk or an exhausted budget.

      - alert: CirculaPortalNoticesStalled
        expr: min_over_time(circula_portal_waiting_notices[30m]) > 0 and increase(circula_portal_sent_total[30m]) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The portal at {{ $labels.instance }} has waiting notices, and has sent none for 30 minutes
          description: Check the mail server and the portal's log. On a quiet day, one member's broken channel can cause this.

      - alert: CirculaPortalNoticesRefused
        expr: circula_portal_refused_notices > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A mail server or robot refuses notices of the portal at {{ $labels.instance }}
          description: The portal's log has the server's reason. The notices are dropped after about 4 days.

      - alert: CirculaPortalCodesExhausted
        expr: circula_portal_new_codes_left == 0
        labels: {severity: warning}
        annotations:
          summary: The portal at {{ $labels.instance }} mails no more codes to new applicants today
          description: Customers still sign in. Block the abusive networks at the proxy, or raise limits.new_codes_per_day.

      - alert: CirculaPortalDiskLow
        expr: circula_portal_free_bytes < 2 * 1024 ^ 3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The portal at {{ $labels.instance }} has less than 2 GiB of free disk space
          description: Below limits.reserve_mib, it refuses uploads and applications.

      - alert: CirculaPortalCertificateExpiring
        expr: circula_portal_certificate_end_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The HTTPS certificate of the portal at {{ $labels.instance }} expires within 14 days
          description: Renew http.certificate. The portal loads it without a restart.

  # For hosts of `circula deploy`, where nginx has the certificates.
  - name: circula-host
    rules:
      - alert: CirculaBackupLate
        expr: time() - circula_host_backup_began_seconds > circula_host_backup_age_max_seconds or up{job="circula-host"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The service at {{ $labels.instance }} has no recent, complete backup
          description: Run `journalctl -u circula-backup` on its host.

      - alert: CirculaHostCertificateExpiring
        expr: circula_host_certificate_end_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The HTTPS certificate of {{ $labels.instance }} expires within 14 days
          description: Run `certbot renew` on its host, or replace your own certificate and install the host again.

  # From the file that `circula audit -o FILE.prom` writes.
  - name: circula-audit
    rules:
      - alert: CirculaAuditFindings
        expr: circula_audit_findings > 0
        labels: {severity: critical}
        annotations:
          summary: The audit at {{ $labels.instance }} has findings
          description: Read audit.html in its home. The alert lasts until an audit from genesis has no findings.

      - alert: CirculaAuditIncomplete
        expr: circula_audit_complete == 0
        labels: {severity: warning}
        annotations:
          summary: The audit at {{ $labels.instance }} could not classify turnover, write its report or send its notice
          description: Run `journalctl -u circula-audit` on its host.

      - alert: CirculaAuditLate
        expr: time() - circula_audit_last_run_seconds > 36 * 3600 or (up{job="circula-audit"} unless on (job, instance) circula_audit_last_run_seconds)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The host {{ $labels.instance }} reports no audit in the last 36 hours
          description: Run `journalctl -u circula-audit` on it.
