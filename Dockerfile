FROM debian:trixie-slim AS build
RUN apt-get update \
	&& apt-get install -y --no-install-recommends openjdk-25-jdk-headless maven \
	&& rm -rf /var/lib/apt/lists/*
# Debian's Maven is too old for the build, so it only fetches a newer one.
RUN --mount=type=cache,target=/root/.m2/repository,sharing=locked \
	mvn -B -ntp dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=/tmp \
	&& tar -xzf /tmp/apache-maven-*.tar.gz -C /usr/local --strip-components=1
WORKDIR /build
COPY pom.xml ./
COPY .mvn .mvn
COPY rules rules
COPY docs docs
COPY src/main src/main
COPY src/bundle src/bundle
COPY src/lab/records/*.md src/lab/records/
# These goals replace the "package" phase, which would download libraries for tests that don't run here.
# Maven's downloads stay in the build cache, so they are fetched once and kept out of the image.
RUN --mount=type=cache,target=/root/.m2/repository,sharing=locked \
	MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn -B -ntp compile jar:jar spring-boot:repackage@repackage \
	&& mv target/pg-ha-advisor.jar application.jar \
	&& java -Djarmode=tools -jar application.jar extract --layers --destination layers

FROM debian:trixie-slim
RUN apt-get update \
	&& apt-get install -y --no-install-recommends openjdk-25-jre-headless \
	&& rm -rf /var/lib/apt/lists/* \
	&& groupadd --gid 10001 advisor \
	&& useradd --uid 10001 --gid advisor --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin advisor \
	&& install -d -o advisor -g advisor -m 0700 /data
WORKDIR /application
# Layers that change least come first, so that updates are small. Java's AOT cache would save a third of the
# start's work, but add 130 MB to every update.
COPY --from=build /build/layers/dependencies/ ./
COPY --from=build /build/layers/snapshot-dependencies/ ./
COPY --from=build /build/layers/application/ ./
# These settings are environment variables, so you can override them with "docker run -e". A published port
# doesn't reach the container's loopback address.
ENV ADVISOR_DATA=/data/advisor \
	SERVER_ADDRESS=0.0.0.0 \
	MALLOC_ARENA_MAX=2 \
	JDK_JAVA_OPTIONS="-XX:ReservedCodeCacheSize=48m -XX:TrimNativeHeapInterval=5000 -XX:+UseCompactObjectHeaders -XX:+ExitOnOutOfMemoryError"
# Use a numeric ID, because Kubernetes can't verify that a named user isn't root.
USER 10001:10001
VOLUME /data
EXPOSE 8080
# Bash opens the connection, so the check needs no extra package. The check covers only liveness, because
# recommendations work without the database and a restart wouldn't bring the database back.
HEALTHCHECK --interval=30s --timeout=5s --start-period=60s --retries=3 \
	CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/${SERVER_PORT:-8080} && printf 'GET /actuator/health/liveness HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [ \"$status\" = 200 ]"]
ENTRYPOINT ["java", "-jar", "application.jar"]
