"""What visitors ask to be computed: the queue, the processes that do it, and work that only they do."""
