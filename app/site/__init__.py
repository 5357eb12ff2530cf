"""Quorumscope without a server: a site of static files (`folder`), whose pages run the application in a
worker of the browser (`worker`), with its database there (`storage`)."""
