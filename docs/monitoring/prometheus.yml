# Scrapes a cluster: name every member. A server that stands alone is one target.
# SECRET is the text after READ_ONLY= in the file secrets.read-only.
rule_files:
  - alerts.yml

scrape_configs:
  - job_name: stowage
    scrape_interval: 15s
    authorization: {credentials: SECRET}
    static_configs:
      - targets: ["localhost:5707"]
      # A second cluster needs a label, so that it gets its own alerts.
      # - targets: ["delta:5710", "epsilon:5710", "zeta:5710"]
      #   labels: {cluster: west}

  # Each chunk for itself: fifteen to thirty series a chunk, so less often. Leave it out if racks and pools are enough.
  - job_name: stowage-chunks
    metrics_path: /metrics/chunks
    scrape_interval: 60s
    authorization: {credentials: SECRET}
    static_configs:
      - targets: ["localhost:5707"]
