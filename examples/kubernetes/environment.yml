# The programs of the cluster that cluster.sh starts. They are large, and only it installs them.
name: labrys-kubernetes
channels: [conda-forge, nodefaults]
dependencies:
  - kubernetes-server=1.34.3
  - kubernetes-client=1.34.3
  - coredns=1.8.4
