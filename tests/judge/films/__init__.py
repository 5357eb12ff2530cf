"""A film is the frames of one story, claim or lesson, in order. The judge checks them against each other."""
