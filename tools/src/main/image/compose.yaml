# Three Stowage members with TLS on one machine. Create ./files first, as docs/operating/containers.md describes.
# Each member records its first start there, so that it does not take lost volumes for a new cluster.
x-member: &member
  image: localhost/stowage:@VERSION@
  command: serve --config-dir /etc/stowage
  restart: always
  read_only: true
  # For jcmd and Flight Recorder.
  tmpfs: /tmp
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  # The memory limit includes the shared memory that is in use.
  mem_limit: 1g
  shm_size: 2g
  stop_grace_period: 30s
  healthcheck:
    test: stowage ready
    interval: 30s
    start_period: 2m

services:
  stowage-0:
    <<: *member
    container_name: stowage-0
    hostname: stowage-0
    ports: ["127.0.0.1:5709:5709"]
    volumes:
      - ./files/member-0:/etc/stowage:z
      - stowage-0:/var/lib/stowage
  stowage-1:
    <<: *member
    container_name: stowage-1
    hostname: stowage-1
    ports: ["127.0.0.1:5719:5709"]
    volumes:
      - ./files/member-1:/etc/stowage:z
      - stowage-1:/var/lib/stowage
  stowage-2:
    <<: *member
    container_name: stowage-2
    hostname: stowage-2
    ports: ["127.0.0.1:5729:5709"]
    volumes:
      - ./files/member-2:/etc/stowage:z
      - stowage-2:/var/lib/stowage

volumes:
  stowage-0: {name: stowage-0}
  stowage-1: {name: stowage-1}
  stowage-2: {name: stowage-2}

networks:
  default: {name: stowage}
