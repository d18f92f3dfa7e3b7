# The same cluster for `storm-lab up`, which looks for this file in the folder that you are in.
name: three
target: ssh
hosts: [node1, node2, node3]
# Where the program lies on the machines, and the cluster below it.
home: /opt/storm-lab
