# The container image of a node. `./proglog image` builds it from a context with three archives:
#   third.tar   libraries, which rarely change, with their native libraries (see trim-libraries)
#   own.tar     our jars, the JVM flags with the class path (jvm.options, and dev.options for `dev`), the default access
#               list (acl/) and the default settings (proglog.yaml)
#   data.tar    the data directories
# They are archives because the builder would date new directories today. No step needs a shell, so the base image need
# not have one.
ARG BASE=eclipse-temurin:25-jre

FROM ${BASE} AS jars
ADD third.tar /
ADD own.tar /
ADD data.tar /

FROM jars AS training
# The training run starts a node as `serve` and as `dev`, writes, reads and stops it. It creates Java's ahead-of-time
# cache of parsed classes. Profiles and machine code are left out: they add 6 MB and do not speed up the start.
# Classes are linked when they are used: linked ones add 8 MB, and every JVM would load them all, also the first of `dev`.
WORKDIR /opt/proglog
ENV PROGLOG_CONTAINER=true
RUN ["java", "-XX:AOTMode=record", "-XX:-AOTClassLinking", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining", "-XX:AOTConfiguration=/tmp/proglog.aotconf", "@/opt/proglog/jvm.options", "proglog.cli.Rehearsal", "node"]
RUN ["java", "-XX:AOTMode=create", "-XX:-AOTClassLinking", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching", "-XX:AOTConfiguration=/tmp/proglog.aotconf", "-XX:AOTCache=/opt/proglog/proglog.aot", "@/opt/proglog/jvm.options"]

FROM jars
ARG BASE
ARG VERSION=unknown
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Proglog" \
      org.opencontainers.image.description="A distributed commit log" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.base.name="${BASE}" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
COPY --from=training /opt/proglog/proglog.aot /opt/proglog/

# Two malloc arenas instead of eight for each core save 50 MiB.
ENV MALLOC_ARENA_MAX=2
# JRaft handles the signal by which Java's Flight Recorder looks at threads: it would write files each time.
ENV _JAVA_SR_SIGNUM=40
# `dev` listens on all addresses, and expects the host's clients on a published port.
ENV PROGLOG_CONTAINER=true
USER 10001:10001
# the directory of proglog.yaml
WORKDIR /opt/proglog
# clients, gossip, Raft, admin, probes; Kafka's clients, of `dev` or of a listener
EXPOSE 8400 8401 8402 8403 8404 9092
VOLUME /var/lib/proglog
STOPSIGNAL SIGTERM
# Asks the node in this container over HTTP on loopback, with a small JVM that starts in 40 ms.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 \
    CMD ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx16m", "-XX:-UsePerfData", "-cp", "/opt/proglog/lib/ch10-deploy.jar", "proglog.agent.HealthProbe"]
# For `dev`, this JVM replaces itself with one that has dev.options.
ENTRYPOINT ["java", "-XX:AOTCache=/opt/proglog/proglog.aot", "-Dproglog.dev.options=/opt/proglog/dev.options", "@/opt/proglog/jvm.options", "proglog.cli.Main"]
CMD ["serve"]
