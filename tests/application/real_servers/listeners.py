"""Runs a command, and prints how many connections an abstract socket and how many datagrams a socket got meanwhile."""
import os
import select
import socket
import subprocess
import sys

folder = os.environ["COUNTED_POSTGRES_FOLDER"]
stream, datagrams = socket.socket(socket.AF_UNIX), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
stream.bind("\0" + folder)
stream.listen()
datagrams.bind(folder + "/datagrams")
command, count = subprocess.Popen(sys.argv[1:]), 0
while (ready := select.select([stream, datagrams], [], [], 0.1)[0]) or command.poll() is None:
    for one in ready:
        one.accept()[0].close() if one is stream else one.recv(1)
        count += 1
os.remove(folder + "/datagrams")
print(f"others reached: {count}.")
sys.exit(command.returncode)
