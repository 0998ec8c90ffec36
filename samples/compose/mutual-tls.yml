# Mutual TLS between the server and your service. Copy this file into your project, which has the clone in the folder nomadnodes.
services:
  nomadnodes:
    build: ./nomadnodes
    # The alias is a name that the server's certificate contains.
    networks: {default: {aliases: [server.global.nomad]}}
    environment:
      NOMADNODES_Data__Directory: ""
      # Keep the folder below /data, because a new volume at another path belongs to root.
      NOMADNODES_Http__Tls__Directory: /data/certs
      NOMADNODES_Http__Tls__VerifyClient: "true"
      NOMADNODES_Control__Hosts: server.global.nomad
    volumes: ["nomad:/data"]
  my-service:
    build: .
    user: "1654" # Only the server's user can read the keys.
    environment:
      NOMAD_ADDR: https://server.global.nomad:4646
      NOMAD_CACERT: /nomad/certs/nomad-agent-ca.pem
      NOMAD_CLIENT_CERT: /nomad/certs/global-cli-nomad.pem
      NOMAD_CLIENT_KEY: /nomad/certs/global-cli-nomad-key.pem
    volumes: ["nomad:/nomad:ro"]
    depends_on: {nomadnodes: {condition: service_healthy}}
volumes: {nomad: {}}
