# Scrapes a Proglog server on this machine: prometheus --config.file=prometheus.yml
# A node of chapter 10 needs a credential: see docs/guides/monitor.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - proglog.rules.yml
scrape_configs:
  - job_name: proglog
    static_configs:
      - targets: ['127.0.0.1:8403']
