# An image of the archive that `mvn package` leaves; docs/operating/install.md tells how to build and run it.
FROM eclipse-temurin:17-jdk
# target/ may also hold archives of other versions.
ARG VERSION=0.5.0
ADD target/tallystick-${VERSION}.tar.gz /opt/
# A new Docker volume takes its owner from the folder that it covers.
RUN ln -s /opt/tallystick-${VERSION}/bin/tally /usr/local/bin/tally \
    && groupadd --gid 10001 tally \
    && useradd --uid 10001 --gid 10001 --home-dir /data --no-create-home tally \
    && install -d -o tally -g tally /data /keys
# Numbers, so that Kubernetes can tell that the user is not root.
USER 10001:10001
WORKDIR /data
VOLUME /data
ENTRYPOINT ["tally"]
CMD ["demo"]
