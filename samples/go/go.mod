module nomad.example/drainer

go 1.19
