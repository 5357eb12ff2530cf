"""How people operate the pages. Simulated pages and real browsers share these helpers."""
