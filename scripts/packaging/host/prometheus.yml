global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yml  # copy it from share/circula/monitoring
scrape_configs:
