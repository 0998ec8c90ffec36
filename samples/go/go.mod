module nomad.example/drainer

go 1.19

require git.nomad.example/nomadnodes.git/fixtures/go v0.0.0

replace git.nomad.example/nomadnodes.git/fixtures/go => ../../fixtures/go
