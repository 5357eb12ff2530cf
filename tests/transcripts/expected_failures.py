"""For each transcript, the ways of running in which it differs from its file."""

DIFFERING = {
    "buttons-raft": "250ms 1000ms reload",
    "claim-start-over": "250ms 1000ms reload",
}
