# An image of Labrys. After `mvn -Prelease package`:
#   docker build -t labrys -f tools/release/src/Dockerfile tools/release/target
# BASE is any image with a shell and the GNU C library. Choose one with ssh or kubectl if your
# cluster is reached by them.
ARG BASE=debian:trixie-slim
FROM ${BASE}
ADD labrys-*-linux-*.tar.gz /opt/
RUN ln -s /opt/labrys-*/bin/labrys /usr/local/bin/labrys
WORKDIR /runs
ENTRYPOINT ["labrys"]
