"""`make looks`: the first screen of every kind of page, from a commit and from the working tree."""
