"""The course *ZooKeeper, from theory to practice*."""
