module nomad.example/poller

go 1.25

require git.nomad.example/nomadnodes.git/fixtures/go v0.0.0

replace git.nomad.example/nomadnodes.git/fixtures/go => ../../fixtures/go
