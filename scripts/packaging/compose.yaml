# A test consortium of four voters; see docs/operations/packages.md.
x-common: &common
  image: localhost/circula
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]

x-node: &node
  <<: *common
  depends_on:
    found:
      condition: service_completed_successfully
  restart: on-failure:5
  stop_grace_period: 60s

services:
  found:
    <<: *common
    entrypoint: [/opt/circula/share/circula/found-consortium]
    volumes:
      - members:/var/lib/circula
      - node1:/nodes/1
      - node2:/nodes/2
      - node3:/nodes/3
      - node4:/nodes/4
  node1:
    <<: *node
    ports: ["127.0.0.1:8401:8401"]
    volumes: ["node1:/var/lib/circula"]
  node2:
    <<: *node
    ports: ["127.0.0.1:8402:8402"]
    volumes: ["node2:/var/lib/circula"]
  node3:
    <<: *node
    ports: ["127.0.0.1:8403:8403"]
    volumes: ["node3:/var/lib/circula"]
  node4:
    <<: *node
    ports: ["127.0.0.1:8404:8404"]
    volumes: ["node4:/var/lib/circula"]
  cli:
    <<: *common
    profiles: [tools]
    command: [status]
    environment:
      SSL_CERT_FILE: /var/lib/circula/nodes.pem
    volumes: ["members:/var/lib/circula"]

volumes:
  members:
  node1:
  node2:
  node3:
  node4:
