"""What every page is made of: its template, its scripts, its first picture, and the files that it loads."""
