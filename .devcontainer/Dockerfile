# Everything that the gate and the night tier need. They start their own Docker engine, which needs
# a privileged container, and a volume for its temporary files.
FROM debian:12

COPY --from=eclipse-temurin:25 /opt/java/openjdk /opt/java/openjdk
COPY --from=maven:3.10 /usr/share/maven /opt/maven
COPY --from=golang:1.27 /usr/local/go /usr/local/go
COPY --from=rust:1.100 /usr/local/rustup /usr/local/rustup
COPY --from=rust:1.100 /usr/local/cargo /usr/local/cargo
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
ENV JAVA_HOME=/opt/java/openjdk RUSTUP_HOME=/usr/local/rustup \
    PATH=/opt/maven/bin:/usr/local/go/bin:/usr/local/cargo/bin:$PATH
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates

COPY apt-packages.txt environment.yml /opt/setup/
COPY .ci/install .ci/lib.sh /opt/setup/.ci/
RUN /opt/setup/.ci/install && git config --system --add safe.directory '*'
